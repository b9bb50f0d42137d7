package dev.plumb.engine.session;

import dev.plumb.remote.RemoteHost;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whether the run is to stop. After the first request no step starts, and running ones have a grace
 * period to finish; after the second, or at its end, they are aborted. Any thread may call it.
 */
public final class Interruption {

  private static final Duration GRACE = Duration.ofSeconds(10);

  private final CountDownLatch requested = new CountDownLatch(1);
  private volatile boolean isAborted;
  private volatile boolean isDeferred;
  private final AtomicInteger requests = new AtomicInteger();
  private final Set<RemoteHost> inFlight = ConcurrentHashMap.newKeySet();

  public void request() {
    if (requests.incrementAndGet() == 1) {
      requested.countDown();
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            try {
              do {
                Thread.sleep(GRACE);
              } while (isDeferred);
              abort();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    } else {
      abort();
    }
  }

  public boolean isRequested() {
    return requested.getCount() == 0 && !(isDeferred && requests.get() == 1);
  }

  /** Does work without which a host would stay broken. Only a second request stops it. */
  public void deferring(Runnable work) {
    isDeferred = true;
    try {
      work.run();
    } finally {
      isDeferred = false;
    }
  }

  /** Returns whether the grace period is over. */
  public boolean isAborted() {
    return isAborted;
  }

  /** Waits, but no longer than until an interruption is requested. */
  void pause(Duration time) {
    try {
      boolean _ = requested.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void register(RemoteHost host) {
    inFlight.add(host);
  }

  void unregister(RemoteHost host) {
    inFlight.remove(host);
  }

  private void abort() {
    isAborted = true;
    inFlight.forEach(RemoteHost::abort);
  }
}
