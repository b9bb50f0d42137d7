package dev.plumb.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JacksonTest {

  private static boolean reads(String text) {
    return JsonReader.read(text).isPresent();
  }

  @Test
  void readsAThousandLevelsAndNoMore() {
    assertThat(reads("[".repeat(1000) + "]".repeat(1000))).isTrue();
    assertThat(reads("[".repeat(1001) + "]".repeat(1001))).isFalse();
  }

  @Test
  void readsTwentyMillionCharactersAndNoMore() {
    assertThat(reads('"' + "x".repeat(20_000_000) + '"')).isTrue();
    assertThat(reads('"' + "x".repeat(20_000_001) + '"')).isFalse();
  }
}
