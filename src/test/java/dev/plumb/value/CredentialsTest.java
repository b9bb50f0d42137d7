package dev.plumb.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {

  static List<String> lines() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/credential-forms.txt"));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void masksWhatIsMarkedAndNothingElse(String line) {
    String expected = line.replaceAll("<<.*?>>", Secret.MASK);

    assertThat(Credentials.mask(line.replaceAll("<<(.*?)>>", "$1"))).isEqualTo(expected);
    assertThat(Credentials.mask(expected)).isEqualTo(expected);
  }

  /** With a quadratic cost, one of these would take minutes. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        " ",
        "token=",
        "token='",
        "token: a ",
        "token:",
        "mysql -p ",
        "a://b:",
        "curl -u",
        "pw=$(",
        "pw=,"
      })
  void readsALongLine(String part) {
    assertThat(Credentials.mask(part.repeat(200_000) + "\ntoken=x"))
        .endsWith("\ntoken=" + Secret.MASK);
  }

  @Test
  void leavesAPatternThatMatchesTheText() {
    List<String> parts =
        List.of(
            "token", "--token", "mysql", "curl", "-p", "-u", "=", ":", " ", "'", "\"", "\\", ",",
            "\n", "x", ")", "Cookie");
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      assertThat(Wildcards.match(Credentials.mask(text), text)).as(text).isTrue();
    }
  }
}
