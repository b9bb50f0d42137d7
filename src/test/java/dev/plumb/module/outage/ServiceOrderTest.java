package dev.plumb.module.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceOrderTest {

  /** A service that counts as stopped on purpose is no outage. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          starts UNIT,      systemctl %s a, start restart reload force-reload try-restart reload-or-restart try-reload-or-restart
          starts UNIT,      systemctl %s --now a, enable
          starts UNIT,      /usr/bin/%s a, systemd-run
          starts UNIT,      pkill %s a, -HUP -SIGHUP -USR1 -USR2
          stops UNIT,       systemctl %s --now a, stop kill disable mask
          stops UNIT,       %s a, pkill killall
          stops UNIT,       nginx -s %s, quit
          stops UNIT,       apt-get %s a, remove purge
          stops UNIT,       service docker %s, stop
          stops UNIT,       /etc/init.d/docker %s, stop
          starts CONTAINER, docker run %s a, -d --detach
          starts CONTAINER, docker-compose %s, up restart
          stops CONTAINER,  docker compose %s, rm down stop
          '',               systemctl %s a, enable disable mask status
          '',               %s -d a, rm
          """)
  void readsWhatACommandAsks(String expected, String line, String words) {
    assertThat(words.split(" "))
        .allSatisfy(word -> assertThat(orders(line.formatted(word))).isEqualTo(expected));
  }

  private static String orders(String line) {
    return ServiceOrder.of(List.of(line.split(" ")), true).stream()
        .map(order -> (order.starts() ? "starts " : "stops ") + order.kind())
        .collect(Collectors.joining());
  }
}
