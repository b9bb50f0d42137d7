package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebianVersionTest {

  @ParameterizedTest
  @CsvSource({
    "1.9, 1.10",
    "1.0~rc1, 1.0",
    "1.0, 1.0a",
    "1.0a, 1.0+b1",
    "9.0, 1:0.1",
    "1.0-2, 1.0-10",
    "1.0, 1.0-1",
    "1.0-a-1, 1.0-b-1",
    "1.0, 1.0.0"
  })
  void ordersAsDpkgDoes(String older, String newer) {
    assertThat(DebianVersion.compare(older, newer)).isNegative();
    assertThat(DebianVersion.compare(newer, older)).isPositive();
  }

  @Test
  void ignoresZerosThatMeanNothing() {
    assertThat(DebianVersion.compare("0:1.01-0", "1.1")).isZero();
  }
}
