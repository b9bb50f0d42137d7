package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.shows;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The whole program on etcd and docker of three hosts: every part of {@code
 * system-tests/cluster/foundation} must hold. {@code killed} kills twice here, which takes two
 * minutes; by itself the script kills five times.
 */
@OnTheLab
@Tag("long")
class AcceptanceLabTest {

  @ParameterizedTest
  @ValueSource(strings = {"pristine", "bring_up", "again"})
  void holds(String part) {
    shows("cluster/foundation", part);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drift", "killed"})
  void holdsWhenDisturbed(String part) {
    shows(Map.of("KILLS", "2"), "cluster/foundation", part);
  }
}
