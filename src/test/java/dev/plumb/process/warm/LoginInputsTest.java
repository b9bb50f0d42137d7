package dev.plumb.process.warm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginInputsTest {

  @ParameterizedTest
  @CsvSource({
    "older files and the same groups, 0, 5 1 2;5 2 1;1000;7;988, true",
    "a file that may be newer, 0, 5;5;1000;7;989, false",
    "a file of the future, 0, 5;5;1000;2000, false",
    "a further group, 0, 5;5 2;1000;7, false",
    "a withdrawn group, 0, 5 2;5;1000;7, false",
    "no stat, 0, 5;5;1000, false",
    "another stat, 0, 5;5;1000;%Z, false",
    "a failure, 1, 5;5;1000;7, false"
  })
  void trustsOnlyALoginThatIsNewerThanItsInputs(
      String situation, int status, String lines, boolean isTrusted) {
    Exec answer = Exec.Exited.of(status, lines.replace(';', '\n') + "\n", "");

    assertThat(LoginInputs.areUnchanged(answer, Duration.ofMillis(10_900)))
        .as(situation)
        .isEqualTo(isTrusted);
  }
}
