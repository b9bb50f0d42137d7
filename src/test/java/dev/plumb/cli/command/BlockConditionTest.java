package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The condition of a block applies to each of its tasks and items. */
class BlockConditionTest {
  @TempDir private Path root;
  private LocalCheckout checkout;

  @BeforeEach
  void emptyProject() throws IOException {
    checkout = new LocalCheckout(root);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      textBlock =
          """
          go == 1     | SAY1, set_fact: {go: 0}, SAY2                             | 1
          alias == 1  | SAY1, set_fact: {go: 0}, SAY2                             | 1
          !later??    | SAY1, set_fact: {later: 0}, SAY2                          | 1
          found??     | SAY1, {stat: {path: /}, register: found}, SAY2            | 2
          alias == 0  | SAY1, {vars: {go: 0}, block: [SAY2]}, SAY3                | 2
          go == 1     | SAY1, {vars: {go: '${1 + 1}'}, block: [SAY2]}, SAY3       | 13
          (item!0) > 1 | SAY1, {debug: {msg: 'said ${item}'}, loop: [1, 2, 0, 3]}, SAY4 | 23
          !hostvars.localhost.later?? | SAY1, set_fact: {later: 0}, SAY2          | 1
          go == 1     | {set_fact: {go: '${item}'}, loop: [1, 0, 1]}, SAY1        | ``
          """)
  void followsVariablesThatChangeWithinTheBlock(String condition, String tasks, String said)
      throws IOException {
    Files.writeString(
        root.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          vars: {go: 1, alias: '${go}'}
          tasks:
            - stat: {path: /}
            - {when: "%s", block: [%s]}
        """
            .formatted(condition, tasks.replaceAll("SAY(.)", "debug: {msg: said $1}")));

    assertThat(said()).isEqualTo(said);
    assertThat(said("--no-lookahead")).isEqualTo(said);
  }

  private String said(String... options) {
    assertThat(checkout.run("check", options)).as(checkout::output).isZero();
    return Pattern.compile("said (\\d)")
        .matcher(checkout.output())
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.joining());
  }
}
