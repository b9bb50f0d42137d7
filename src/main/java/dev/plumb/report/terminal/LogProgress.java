package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Prints a line at an interval while a command runs, for a log, which has no live area. A task that
 * only probes has a number in place of its name, because scripts take a name in the log for drift.
 */
public final class LogProgress implements EventSink, AutoCloseable {

  /** Leaves a busy machine some room below half a minute. */
  public static final int DEFAULT_SECONDS = 25;

  private final PrintStream out;
  private final long began = System.nanoTime();
  private final CountDownLatch closed = new CountDownLatch(1);
  private int taskCount;
  private String last = "";
  private String named = "";

  private LogProgress(PrintStream out) {
    this.out = out;
  }

  /** Prints a line after each interval, until it is closed. */
  public static LogProgress start(PrintStream out, Duration interval) {
    LogProgress progress = new LogProgress(out);
    Thread.ofPlatform().daemon().name("progress").start(() -> progress.printEach(interval));
    return progress;
  }

  private void printEach(Duration interval) {
    try {
      while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
        print();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void print() {
    if (closed.getCount() > 0) {
      long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
      out.print("Still working after " + seconds + " s" + last + ".\n");
      out.flush();
    }
  }

  @Override
  public synchronized void accept(Event event) {
    if (event instanceof Event.TaskStarted task) {
      taskCount++;
      String place = task.place().known() ? ", at " + task.place() : "";
      last = ": task " + taskCount + place;
      named = ": " + task.task().strip().replaceAll("[\\s\\p{Cc}]+", " ") + place;
    } else if (event instanceof Event.HostBusy busy && !busy.waitsForAnswer()) {
      last = named;
    } else if (event instanceof Event.RunEnded) {
      last = "";
      named = "";
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
  }
}
