package dev.plumb.builtin.docker.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SavedMacAddressTest {

  /** Returns a container as an undo reads it from its log. */
  private static SavedContainer saved(String mac) {
    String shown =
        """
        [{"Id": "1", "Name": "/dns", "NetworkSettings": {"Networks": {"back": {}, "lan": {"DNSNames": null, "IPAddress": "172.17.0.2", "MacAddress": "%s"}}}}]
        """
            .formatted(mac);
    String stored = Containers.parse(shown, "[]").orElseThrow().stored(Set.of());
    return Containers.read(JsonView.parseObject(stored).orElseThrow()).members().getFirst();
  }

  @Test
  void keepsAFixedAddressOutsideTheDigest() {
    SavedContainer fixed = saved("02:42:00:00:00:07");

    assertThat(JsonWriter.write(fixed.endpoint("lan"))).contains("02:42:00:00:00:07");
    assertThat(JsonWriter.write(fixed.creation())).contains("02:42:00:00:00:07");
    assertThat(fixed.settings()).isEqualTo(saved("").settings());
  }

  @Test
  void dropsAnAddressThatFollowsTheIpAddress() {
    assertThat(JsonWriter.write(saved("02:42:ac:11:00:02").creation()))
        .doesNotContain("MacAddress");
  }
}
