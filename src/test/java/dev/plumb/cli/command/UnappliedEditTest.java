package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit of an argument that acts only at creation gets a warning, and nothing else does. */
class UnappliedEditTest {
  private static final String WARNING = "Edit not applied";
  private static final String AFTER_A = "lineinfile: {path: @/f, line: c, insertafter: ^a}";
  private static final String AFTER_B = "lineinfile: {path: @/f, line: c, insertafter: ^b}";

  private final Path root;
  private final LocalCheckout project;

  UnappliedEditTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
    Files.writeString(root.resolve("f"), "a=1\nb=2\nend\n");
    Files.createSymbolicLink(root.resolve("link"), root.resolve("f"));
  }

  private String run(String command, String... tasks) throws IOException {
    project.declare(
        Stream.of(tasks).map(task -> task.replace("@", root.toString())).toArray(String[]::new));
    int status = project.run(command);
    assertThat(status).as(project.output()).isZero();
    return project.output().replace(root.toString(), "@").replaceAll("\\s+", " ");
  }

  private String apply(String... tasks) throws IOException {
    return run("apply", tasks);
  }

  @Test
  void warnsInEachCheckUntilAnApplyHasWarned() throws IOException {
    String detail =
        "@/f has the line already, so the edit of \"insertafter\" has no effect. To move the line, apply the task once with \"state: absent\".";
    assertThat(apply(AFTER_A)).doesNotContain(WARNING);

    assertThat(run("check", AFTER_B)).contains(WARNING, detail);
    assertThat(run("check", AFTER_B)).contains(WARNING, detail);
    assertThat(apply(AFTER_B)).contains(WARNING, detail);
    assertThat(apply(AFTER_B)).doesNotContain(WARNING);
    assertThat(root.resolve("f")).hasContent("a=1\nc\nb=2\nend\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lineinfile: {path: @/f, line: c%s}                          | ""        | ", insertbefore: BOF" | "insertbefore"
          lineinfile: {path: @/f, regexp: ^a=, line: %s}              | c         | d          | "line"
          lineinfile: {path: @/f, regexp: %s, line: c}                | ^a        | ^b         | "regexp"
          lineinfile: {path: @/f, regexp: ^x=, line: x=%1$s, insertafter: ^%1$s} | a | b       | "insertafter"
          replace: {path: @/f, regexp: '=1', replace: %s}             | x         | y          | "replace"
          blockinfile: {path: @/f, block: c, insertafter: %s}         | ^a        | ^b         | "insertafter"
          copy: {dest: @/d/f, content: a, parents: true, directory_mode: '%s'} | 0700 | 0750   | "directory_mode"
          copy: {dest: @/link, content: a%s}                          | ""        | ", follow: true" | "follow"
          file: {path: @/new, src: @/f, state: %s}                    | link      | hard       | "state"
          ini_file: {path: @/i, section: s, option: x, values: [%s]}  | "1, 2"    | "2, 3"     | "values"
          """)
  void namesTheArgument(String task, String first, String second, String argument)
      throws IOException {
    assertThat(apply(task.formatted(first))).doesNotContain(WARNING);

    assertThat(apply(task.formatted(second)))
        .contains(WARNING, "the edit of \"%s\" has no effect".formatted(argument));
  }

  @Test
  void acceptsTheReturnToTheFirstValue() throws IOException {
    String task = "replace: {path: @/f, regexp: '=1', replace: %s}";
    apply(task.formatted("x"));
    apply(task.formatted("y"));

    assertThat(apply(task.formatted("x"))).doesNotContain(WARNING);
  }

  @Test
  void acceptsAnEditThatTheHostAgreesWith() throws IOException {
    apply(AFTER_A);

    assertThat(apply(AFTER_A.replace("^a", "^a=1"))).doesNotContain(WARNING);
  }

  @Test
  void acceptsAnEditOfAThingThatIsMadeAnew() throws IOException {
    apply(AFTER_A);
    Files.writeString(root.resolve("f"), "a=1\nb=2\nend\n");

    assertThat(apply(AFTER_B)).doesNotContain(WARNING);
    assertThat(apply(AFTER_A)).contains(WARNING);
  }

  @Test
  void acceptsAThingThatWasThereAndTwoTasksThatDisagreeOnIt() throws IOException {
    Files.writeString(root.resolve("f"), "c\na=1\nb=2\n");

    assertThat(apply(AFTER_A)).doesNotContain(WARNING);
    assertThat(apply(AFTER_A, AFTER_B)).doesNotContain(WARNING);
    assertThat(apply(AFTER_A, AFTER_B)).doesNotContain(WARNING);
  }

  @Test
  void acceptsAValueThatDiffersInEachRun() throws IOException {
    String task = "replace: {path: @/f, regexp: a=1, replace: 'x${pipe(\"date +%N\")}'}";
    apply(task);

    assertThat(apply(task)).doesNotContain(WARNING);
  }

  @Test
  void warnsAlthoughAnotherArgumentComesFromALookup() throws IOException {
    String task = "lineinfile: {path: '${pipe(\"echo @/f\")}', line: c, insertafter: %s}";
    apply(task.formatted("^a"));

    assertThat(apply(task.formatted("^b"))).contains(WARNING);
  }

  @Test
  void acceptsAnItemThatDiffersInEachRun() throws IOException {
    String task =
        "{replace: {path: @/f, regexp: a=1, replace: 'x${item}'}, loop: ['${pipe(\"date +%N\")}']}";
    apply(task);

    assertThat(apply(task)).doesNotContain(WARNING);
  }

  @Test
  void acceptsAnOmittedArgument() throws IOException {
    apply(AFTER_A);

    assertThat(apply("lineinfile: {path: @/f, line: c}")).doesNotContain(WARNING);
  }

  @Test
  void acceptsAnEditOfAReplacementThatNeverHappened() throws IOException {
    apply("replace: {path: @/f, regexp: none, replace: x}");

    assertThat(apply("replace: {path: @/f, regexp: none, replace: y}")).doesNotContain(WARNING);
  }

  @Test
  void acceptsARecordWithoutNotesAlsoWithAnotherEdit() throws IOException {
    String other = "lineinfile: {path: @/f, line: d, insertafter: ^a}";
    apply(AFTER_A, other);
    Path record = LocalCheckout.STATE.resolve("managed");
    List<String> lines = Files.readAllLines(record);
    assertThat(lines).anyMatch(line -> line.contains(" made:"));
    Files.write(record, lines.stream().filter(line -> !line.contains(" made:")).toList());

    assertThat(apply(AFTER_A.replace("}", ", backup: true}"), other)).doesNotContain(WARNING);
    assertThat(apply(AFTER_B, other)).contains(WARNING);
  }
}
