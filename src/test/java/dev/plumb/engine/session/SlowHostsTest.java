package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowHostsTest {

  private static final Duration PATIENCE = Duration.ofMillis(20);

  private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
  private final SlowHosts hosts =
      new SlowHosts((host, doing) -> reported.add(host + " " + doing), PATIENCE);

  private String await(String host) {
    return hosts.await(
        new HostName(host),
        () -> {
          try {
            return String.valueOf(reported.poll(2, TimeUnit.MINUTES));
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  @Test
  void reportsEachWaitOnce() {
    assertThat(await("a")).isEqualTo("a waiting for an answer");
    assertThat(await("b")).isEqualTo("b waiting for an answer");
    assertThat(reported).isEmpty();
  }

  @Test
  void reportsNoHostThatAnswers() {
    List<String> punctual = new ArrayList<>();
    for (int i = 0; punctual.size() < 100; i++) {
      long start = System.nanoTime();
      assertThat(hosts.<Integer>await(new HostName("quick" + i), () -> 1)).isEqualTo(1);
      // A busy machine can make any host slow.
      if (System.nanoTime() - start < PATIENCE.toNanos()) {
        punctual.add("quick" + i + " waiting for an answer");
      }
    }
    assertThat(await("slow")).endsWith("waiting for an answer").isNotIn(punctual);
  }
}
