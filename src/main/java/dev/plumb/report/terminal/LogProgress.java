package dev.plumb.report.terminal;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Prints a line at an interval while a command runs, for a log, which has no live area. */
public final class LogProgress implements EventSink, AutoCloseable {

  /** Leaves a busy machine some room below half a minute. */
  public static final int DEFAULT_SECONDS = 25;

  /** Most steps of a bring-up end sooner, and have their own lines. */
  public static final int BRING_UP_SECONDS = 60;

  private final PrintStream out;
  private final long began = System.nanoTime();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long lastLine = began;
  private boolean isApply;
  private boolean hasChanges;
  private String task = "";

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
      while (!closed.await(
          lastLine + interval.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        if (System.nanoTime() - lastLine >= interval.toNanos()) {
          print();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void print() {
    lastLine = System.nanoTime();
    if (closed.getCount() > 0) {
      long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
      out.print("Still working after " + seconds + " s" + task + ".\n");
      out.flush();
    }
  }

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.RunStarted started -> {
        isApply = !started.isCheck();
        task = isApply ? ": the check before the first change" : "";
      }
      case Event.TaskStarted started ->
          task =
              ": "
                  + started.task().strip().replaceAll("[\\s\\p{Cc}]+", " ")
                  + (started.place().known() ? ", at " + started.place() : "");
      case Event.TaskEnded ended -> hasChanges |= ended.result().status() == Status.CHANGED;
      // The report has just printed the changes of the last play.
      case Event.PlayStarted _ when isApply && hasChanges -> {
        lastLine = System.nanoTime();
        hasChanges = false;
      }
      case Event.RunEnded _ -> task = "";
      default -> {}
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
  }
}
