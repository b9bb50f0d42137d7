package dev.plumb.engine.session;

import dev.plumb.engine.event.Event;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Reports hosts that take long to answer a probe. Any thread may call it. */
final class SlowHosts {

  private final BiConsumer<HostName, String> report;
  private final long patience;

  /** The hosts that are waited for and not reported yet, and since when. */
  private final Map<HostName, Long> awaited = new ConcurrentHashMap<>();

  private boolean isWatched;

  SlowHosts(BiConsumer<HostName, String> report, Duration patience) {
    this.report = report;
    this.patience = patience.toNanos();
  }

  <T> T await(HostName host, Supplier<T> answer) {
    awaited.put(host, System.nanoTime());
    watch();
    try {
      return answer.get();
    } finally {
      awaited.remove(host);
    }
  }

  private synchronized void watch() {
    if (!isWatched) {
      isWatched = true;
      Thread.ofPlatform().daemon().name("plumb-slow-hosts").start(this::watchUntilIdle);
    }
  }

  private void watchUntilIdle() {
    try {
      do {
        Thread.sleep(Duration.ofNanos(patience));
        long now = System.nanoTime();
        awaited.forEach((host, since) -> {
          if (now - since >= patience && awaited.remove(host, since)) {
            report.accept(host, Event.HostBusy.WAITS_FOR_ANSWER);
          }
        });
      } while (!isIdle());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean isIdle() {
    isWatched = !awaited.isEmpty();
    return !isWatched;
  }
}
