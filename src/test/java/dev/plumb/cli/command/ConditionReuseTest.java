package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.MethodCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A condition is evaluated once for each host, unless its result can differ. */
class ConditionReuseTest {
  private static final String FREEMARKER = "dev.plumb.language.template.Rendering::holds";
  private static final String JINJA = "dev.plumb.language.template.JinjaRendering::holds";

  @TempDir private Path root;
  private LocalCheckout checkout;

  @BeforeEach
  void emptyProject() throws IOException {
    checkout = new LocalCheckout(root);
  }

  private static String block(String condition, int tasks) {
    return "{when: \"%s\", block: [%s]}".formatted(condition, "debug: {msg: x}, ".repeat(tasks));
  }

  private long evaluations(String method, String... options) throws Exception {
    return MethodCalls.during(
        method,
        () -> assertThat(checkout.run("check", options)).as(checkout::output).isZero(),
        root);
  }

  @Test
  void evaluatesTheConditionOfAnImportOnceForEachHost() throws Exception {
    Files.writeString(
        root.resolve("other.yml"),
        "- file: {path: '${undefined}'}\n".repeat(20) + "- {debug: {msg: x}, loop: [1, 2, 3]}\n");
    checkout.declare(
        "{import_tasks: other.yml, when: \"ansible_check_mode && inventory_hostname == 'none'\"}");

    assertThat(evaluations(FREEMARKER, "-i", "second,")).isEqualTo(2);
    assertThat(checkout.output()).contains("skipped=21");
    assertThat(evaluations(FREEMARKER, "--no-lookahead")).isGreaterThanOrEqualTo(23);
  }

  @Test
  void evaluatesAConditionOnAResultOnce() throws Exception {
    checkout.declare("{stat: {path: /}}", "set_fact: {done: true}", block("not (done | bool)", 20));

    // One that ends at an unknown value throws, which the flight recorder does not count.
    assertThat(evaluations(JINJA, "--ansible")).isOne();
    assertThat(checkout.output()).contains("skipped=20");
  }

  @Test
  void reusesAConditionOnOtherHostsOnlyForTheSameVariablesThere() throws Exception {
    Files.writeString(root.resolve("hosts.yml"), "all: {hosts: {other: {alias: '${level}'}}}");
    String play =
        "- {hosts: localhost, gather_facts: false, vars: {level: %d}, tasks: [import_tasks: tasks.yml]}\n";
    Files.writeString(root.resolve("tasks.yml"), "- " + block("hostvars.other.alias == 1", 5));
    Files.writeString(
        root.resolve("site.yml"), play.formatted(1) + play.formatted(2) + play.formatted(2));

    // Each of the 15 tasks is prepared at least twice.
    assertThat(evaluations(FREEMARKER, "-i", root + "/hosts.yml")).isBetween(2L, 7L);
    assertThat(checkout.output()).contains("ok=5 ", "skipped=10 ");
  }

  @Test
  void evaluatesForEachTaskWhatDependsOnMoreThanVariables() throws Exception {
    List<String> conditions =
        List.of(
            "9 | random < 9",
            "[1, 2] | shuffle | length == 2",
            "'52:54' | random_mac != ''",
            "lookup('random_choice', 1, 2) > 0",
            "'x' | password_hash('md5') != ''",
            "'x' | vault('y') != ''",
            "now().year > 0",
            "lookup('pipe', 'echo x') == 'x'");
    checkout.declare(conditions.stream().map(each -> block(each, 2)).toArray(String[]::new));

    assertThat(evaluations(JINJA, "--ansible")).isEqualTo(2L * conditions.size());

    checkout.declare(block(".now?long > 0", 2), block("random(9) < 9", 2));

    assertThat(evaluations(FREEMARKER)).isEqualTo(4);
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
