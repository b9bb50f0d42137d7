package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowHostsTest {

  private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
  private final SlowHosts hosts =
      new SlowHosts((host, doing) -> reported.add(host + " " + doing), Duration.ofMillis(20));

  private String await(String host) {
    return hosts.await(
        new HostName(host),
        () -> {
          try {
            return String.valueOf(reported.poll(10, TimeUnit.SECONDS));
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
    for (int i = 0; i < 100; i++) {
      assertThat(hosts.<Integer>await(new HostName("quick"), () -> 1)).isEqualTo(1);
    }
    assertThat(await("slow")).isEqualTo("slow waiting for an answer");
  }
}
