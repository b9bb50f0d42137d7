package dev.plumb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimpleCommandTest {

  private static List<SimpleCommand> read(String line) {
    return SimpleCommand.in(List.of("/bin/sh", "-c", line));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      textBlock =
          """
          a 1 && b || c | d; e & => a b c d e
          sudo -u postgres env LANG=C /usr/bin/psql -l => psql
          if ! a; then b; fi => a b fi
          su -c 'nginx -T' => nginx
          bash -ec "a; b 'c d'" => a b
          echo "$(sshd -T) `nft list ruleset`" => echo sshd nft
          x=$(a | b) => a b
          (cd /srv && make) => cd make
          grep 'nginx started' log # sshd; nft => grep
          a "open; b => a b
          """)
  void findsThePrograms(String line, String programs) {
    assertThat(read(line).stream().flatMap(command -> command.program().stream()))
        .containsExactly(programs.split(" "));
  }

  @Test
  void removesQuotesAndJoinsContinuedLines() {
    assertThat(read("true\ncp '/srv/my file' \\\n  /etc/\"a \\\"b\"\\ c").getLast().words())
        .containsExactly("cp", "/srv/my file", "/etc/a \"b c");
  }

  @Test
  void continuesACommandAfterASubstitutionAndWithTheArgumentsOfItsShell() {
    assertThat(SimpleCommand.in(List.of("sh", "-c", "stop $(which it) now", "sh", "app")))
        .map(SimpleCommand::words)
        .containsExactly(
            List.of("sh", "-c", "stop", "$", "now", "sh", "app"), List.of("which", "it"));
  }

  @Test
  void separatesTheValuesOfOptionsAndTheWordsOfPhrases() {
    assertThat(SimpleCommand.in(List.of("run", "--name=app", "stop it")).getFirst().parts())
        .containsExactly("run", "--name", "app", "stop", "it");
  }

  @Test
  void findsPathsWithSpacesAndAfterVariables() {
    assertThat(SimpleCommand.names(List.of("-c", "cp '/srv/my file' \"$ROOT\"/etc/app/ >/log")))
        .contains("/srv/my file", "/etc/app", "/log");
  }

  @Test
  void rulesOutATextOnlyIfNoWordHasIt() {
    Random random = new Random(1);
    int hidden = 0;
    for (int i = 0; i < 20_000; i++) {
      String line =
          random
              .ints(8, 0, 14)
              .mapToObj("aabb '\"\\`$(;#\n"::charAt)
              .map(String::valueOf)
              .collect(Collectors.joining());
      if (read("true; " + line).stream().anyMatch(each -> each.words().toString().contains("ab"))) {
        assertThat(SimpleCommand.mayContain(List.of(line), List.of("ab"))).as(line).isTrue();
        hidden += line.contains("ab") ? 0 : 1;
      }
    }
    assertThat(hidden).as("lines in which quotes divide the text").isGreaterThan(100);
    assertThat(SimpleCommand.mayContain(List.of("a; b", "'a' b"), List.of("ab"))).isFalse();
  }

  @Test
  void readsLongAndMalformedLines() {
    assertThat(read("a \"" + "b\\c".repeat(100_000) + "\" " + "(".repeat(100_000))).hasSize(1);
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String line =
          random
              .ints(12, 0, 14)
              .mapToObj("a -c'\"\\`$();#\n"::charAt)
              .map(String::valueOf)
              .collect(Collectors.joining());
      assertThat(read("true; last " + line).get(1).program()).contains("last");
    }
  }
}
