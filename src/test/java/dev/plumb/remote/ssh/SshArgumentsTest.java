package dev.plumb.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshArgumentsTest {

  private static List<String> parse(String text) {
    return SshArguments.parse(text, Place.NONE).stream()
        .map(option -> option.keyword() + " " + String.join("|", option.arguments()))
        .toList();
  }

  @Test
  void readsOptionsInEveryFormOfSsh() {
    assertThat(
            parse(
                "-C -o ControlMaster=auto -oPort=23 -4qp 24 -J a,b@c:5 -i '~/my key'"
                    + " -o 'ProxyCommand=ssh -W \"%h:%p\" gate' -o \"User me\""))
        .containsExactly(
            "compression yes",
            "controlmaster auto",
            "port 23",
            "addressfamily inet",
            "port 24",
            "proxyjump a,b@c:5",
            "identityfile ~/my key",
            "proxycommand ssh -W \"%h:%p\" gate",
            "user me");
    assertThat(parse("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      delimiter = '|',
      value = {
        "-L 1:a:2 | plumb does not support the ssh option \"-L\".",
        "host     | plumb does not support the ssh option \"host\".",
        "--x      | plumb does not support the ssh option \"--x\".",
        "-qN      | plumb does not support the ssh option \"-N\".",
        "-o       | The option -o has no value.",
        "-o Port  | \"Port\" must be a keyword and a value.",
        "-o 'User | A quote is not closed: -o 'User",
        "-oNoSuch=1 | \"nosuch\" is not an option of ssh that plumb supports.",
        "-B eth0  | plumb does not support \"bindinterface eth0\".",
      })
  void refusesOtherOptionsByName(String text, String problem) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining(problem);
  }
}
