package dev.plumb.engine.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs work for hosts on the calling thread, and on helper threads once that thread has to wait. A
 * task whose hosts are all answered from the probe cache wakes no other thread.
 *
 * <p>If the work throws, the caller gets the exception of the first such item, whichever thread ran
 * it. Later items may be left out.
 */
public final class HostExecutor {

  /** With fewer hosts, their garbage is not worth the pause of a full collection. */
  private static final int MANY_HOSTS = 100;

  private final HeapGrowth heap = new HeapGrowth();

  /** Starts helpers for the work that the current thread shares, once it has to wait. */
  private final ThreadLocal<Runnable> onBlock = ThreadLocal.withInitial(() -> () -> {});

  private final int parallelism;
  private final Interruption interruption;
  private final ThreadPoolExecutor helpers;

  /**
   * Not virtual threads: such a thread starts a poller when it waits for a socket, and a JVM with a
   * poller takes 0.3 s longer to exit.
   *
   * @param parallelism the maximum number of hosts to work on at a time
   */
  public HostExecutor(int parallelism, Interruption interruption) {
    this.parallelism = parallelism;
    this.interruption = interruption;
    this.helpers =
        new ThreadPoolExecutor(
            parallelism, parallelism, 2, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads());
    // Idle threads end, because a worker and a warm process outlive their runs.
    helpers.allowCoreThreadTimeOut(true);
  }

  /** The platform's own factory of named threads makes classes at run time. */
  private static ThreadFactory threads() {
    AtomicInteger number = new AtomicInteger();
    return work -> {
      Thread thread = new Thread(work, "plumb-host-" + number.getAndIncrement());
      thread.setDaemon(true);
      return thread;
    };
  }

  public int parallelism() {
    return parallelism;
  }

  /** Must be called before the current thread waits: for a host's answer, or for time to pass. */
  void beforeBlocking() {
    onBlock.get().run();
  }

  /** Waits, but no longer than until an interruption is requested. */
  public void pause(Duration time) {
    beforeBlocking();
    interruption.pause(time);
  }

  /** Does the work for each item concurrently, up to the parallelism, and waits for all. */
  public <H> void runConcurrently(List<H> items, Consumer<H> work) {
    new SharedWork<>(items, work).run(true);
  }

  /** Does the work for one item after the other, and concurrently from the first wait on. */
  public <H> void runUntilBlocked(List<H> items, Consumer<H> work) {
    new SharedWork<>(items, work).run(false);
  }

  private final class SharedWork<H> {

    private final List<H> items;
    private final Consumer<H> work;
    private final AtomicInteger next = new AtomicInteger();
    private final List<Helper> started = new ArrayList<>();
    private @Nullable Throwable failure;
    private int failedItem = Integer.MAX_VALUE;

    /**
     * Another thread's share of the work.
     *
     * @param claimed whether it has begun, or has become unnecessary
     */
    private record Helper(AtomicBoolean claimed, Future<?> work) {}

    SharedWork(List<H> each, Consumer<H> work) {
      this.items = each;
      this.work = work;
    }

    void run(boolean atOnce) {
      Runnable outer = onBlock.get();
      onBlock.set(() -> {
        outer.run();
        startHelpers();
      });
      try {
        if (atOnce) {
          startHelpers();
        }
        drain();
      } finally {
        onBlock.set(outer);
        started.forEach(SharedWork::join);
      }
      throwFailure();
    }

    /** Submits the remaining items to helpers, one helper per item up to the parallelism. */
    private void startHelpers() {
      int left = Math.min(items.size() - next.get(), parallelism - 1);
      while (started.size() < left) {
        AtomicBoolean claimed = new AtomicBoolean();
        started.add(
            new Helper(
                claimed,
                helpers.submit(() -> {
                  if (!claimed.getAndSet(true)) {
                    drain();
                  }
                })));
      }
    }

    private void drain() {
      for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
        try {
          work.accept(items.get(i));
        } catch (RuntimeException | Error e) {
          fail(i, e);
          return;
        }
        if (items.size() >= MANY_HOSTS) {
          heap.collectIfGrown();
        }
      }
    }

    private synchronized void fail(int item, Throwable cause) {
      if (item < failedItem) {
        failedItem = item;
        failure = cause;
      }
    }

    private synchronized void throwFailure() {
      if (failure instanceof RuntimeException exception) {
        throw exception;
      }
      if (failure instanceof Error error) {
        throw error;
      }
    }

    private static void join(Helper helper) {
      if (!helper.claimed().getAndSet(true)) {
        // It waits for a free thread, perhaps for this one; nothing is left for it.
        return;
      }
      try {
        helper.work().get();
      } catch (ExecutionException e) {
        throw new IllegalStateException(e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
