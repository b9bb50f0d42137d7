package dev.plumb.host.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.RemotePath;
import java.math.BigDecimal;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartDigestsTest {

  @ParameterizedTest
  @CsvSource({
    "1000.1, /etc/same, true",
    "999.5, /etc/same, true",
    "990, /etc/same, false",
    "0, /etc/same, false",
    "1000.1, /etc/edited, false"
  })
  void countsOnlyForTheStartThatWroteThem(BigDecimal written, String file, boolean isSame) {
    StartDigests digests = new StartDigests(written, Set.of("/etc/same"));

    assertThat(digests.isSameAsAt(new BigDecimal(1000), RemotePath.of(file))).isEqualTo(isSame);
  }
}
