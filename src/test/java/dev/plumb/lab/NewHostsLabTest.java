package dev.plumb.lab;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the other tests rely on: every part of {@code lab/accept-hosts} must hold. */
@OnTheLab
class NewHostsLabTest {

  @ParameterizedTest
  @ValueSource(strings = {"fresh", "closed"})
  void holds(String part) {
    LabHosts.shows("accept-hosts", part);
  }
}
