package dev.plumb.engine.drift;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DigestsTest {

  @Test
  void givesTheSameSlowDigestFirstAndLater() {
    Digests used = new Digests();
    String other = used.slow("other", "salt");

    assertThat(used.slow("pässword", "copy[/ä]"))
        .isEqualTo(new Digests().slow("pässword", "copy[/ä]"))
        .isNotEqualTo(other);
  }
}
