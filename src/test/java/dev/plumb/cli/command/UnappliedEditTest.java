package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit of an argument that acts only at creation is applied or refused. */
@Tag("slow")
class UnappliedEditTest {
  private static final String WARNING = "Edit not applied";
  private static final String AFTER_A = "lineinfile: {path: @/f, line: c, insertafter: ^a}";
  private static final String AFTER_B = "lineinfile: {path: @/f, line: c, insertafter: ^b}";
  private static final String BY_X = "replace: {path: @/f, regexp: '=1', replace: x}";
  private static final String BY_Y = "replace: {path: @/f, regexp: '=1', replace: y}";

  private final Path root;
  private final LocalCheckout project;

  UnappliedEditTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
    Files.writeString(root.resolve("f"), "a=1\nb=2\nend\n");
    Files.createSymbolicLink(root.resolve("link"), root.resolve("f"));
  }

  private void declare(String... tasks) throws IOException {
    project.declare(
        Stream.of(tasks).map(task -> task.replace("@", root.toString())).toArray(String[]::new));
  }

  private String output() {
    return project.output().replace(root.toString(), "@").replaceAll("\\s+", " ");
  }

  private String run(String command, String... tasks) throws IOException {
    declare(tasks);
    assertThat(project.run(command)).as(project::output).isZero();
    return output();
  }

  private String apply(String... tasks) throws IOException {
    return run("apply", tasks);
  }

  /** Returns the output of a run that fails. */
  private String refusal(String command, String... tasks) throws IOException {
    declare(tasks);
    assertThat(project.run(command)).as(project::output).isEqualTo(3);
    return output();
  }

  @Test
  void failsEachRunBeforeAnyChangeUntilTheEditIsAccepted() throws IOException {
    String detail =
        "so the edit of \"replace\" has no effect. Let \"regexp\" match the former replacement too.";
    String first = "copy: {dest: @/first, content: a}";
    apply(BY_X);

    assertThat(refusal("apply", first, BY_Y)).contains(WARNING, detail);
    assertThat(refusal("apply", first, BY_Y)).contains(WARNING, detail);
    assertThat(refusal("check", first, BY_Y)).contains(WARNING, detail);
    assertThat(root.resolve("first")).doesNotExist();
    assertThat(apply(BY_Y + " # noqa: unapplied-edit")).doesNotContain(WARNING);
    assertThat(apply(BY_Y)).doesNotContain(WARNING);
  }

  @Test
  void letsAnEarlierTaskBeTheRemedy() throws IOException {
    String task = "copy: {dest: @/d/f, content: a, parents: true, directory_mode: '%s'}";
    apply(task.formatted("0700"));

    apply("file: {path: @/d, state: absent}", task.formatted("0750"));

    assertThat(run("check", task.formatted("0750"))).doesNotContain(WARNING);
  }

  @Test
  void onlyWarnsInAnsibleContent() throws IOException {
    declare(AFTER_A);
    assertThat(project.run("apply", "--ansible")).isZero();
    declare(AFTER_B);

    assertThat(project.run("apply", "--ansible")).isZero();
    assertThat(output()).contains(WARNING);
    assertThat(root.resolve("f")).hasContent("a=1\nc\nb=2\nend\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lineinfile: {path: @/f, line: c%s}                          | ""        | ", insertbefore: BOF"
          lineinfile: {path: @/f, line: c, insertafter: %s}           | ^a        | ^b
          lineinfile: {path: @/f, regexp: ^x=, line: x=%1$s, insertafter: ^%1$s} | a | b
          lineinfile: {path: @/f, line: c, insertafter: '=', firstmatch: %s} | false | true
          blockinfile: {path: @/f, block: c, insertafter: %s}         | ^a        | ^b
          {name: n, lineinfile: {path: @/f, line: %s}}                | c         | d
          {name: n, lineinfile: {path: @/f, regexp: ^x, line: %s}}    | c         | d
          {name: n, lineinfile: {path: @/f, regexp: ^%1$s=, line: %1$s=1}} | c    | d
          {lineinfile: {path: @/f, line: '${v}'}, vars: {v: %s}}      | c         | d
          """)
  void leavesTheFileOfANewHost(String task, String first, String second) throws IOException {
    apply(task.formatted(first));
    // The edit follows another change, with which it could be sent early.
    assertThat(apply("copy: {dest: @/first, content: a}", task.formatted(second)))
        .doesNotContain(WARNING);
    assertThat(run("check", "copy: {dest: @/first, content: a}", task.formatted(second)))
        .doesNotContainIgnoringCase("leftover")
        .doesNotContain(WARNING);
    String edited = Files.readString(root.resolve("f"));

    Files.writeString(root.resolve("f"), "a=1\nb=2\nend\n");
    apply(task.formatted(second));

    assertThat(root.resolve("f")).hasContent(edited);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {name: n, lineinfile: {path: @/f, line: %s}}                     | a=1 | ""
          {name: n, lineinfile: {path: @/f, line: '${item}'}, loop: [%s]}  | c   | ""
          {name: %1$s, lineinfile: {path: @/f, line: %1$s}}                | c   | ""
          {name: n, lineinfile: {path: @/f, line: %s}}                     | c   | {name: n, lineinfile: {path: @/f, line: c}, when: false}
          """)
  void keepsALineThatMayNotBeTheTasksFormerOne(String task, String first, String other)
      throws IOException {
    apply(task.formatted(first));

    apply(task.formatted("d"), other.isEmpty() ? "debug: {msg: m}" : other);

    assertThat(Files.readAllLines(root.resolve("f"))).contains(first, "d");
  }

  @Test
  void appliesAPlanWithACorrectedLine() throws IOException {
    String task = "{name: n, lineinfile: {path: @/f, line: %s}}";
    String plan = root + "/p.plan";
    apply(task.formatted("c"));
    declare(task.formatted("d"));
    project.run("plan", "-o", plan);

    assertThat(project.plumb("apply", "--plan", plan)).as(project::output).isZero();
    assertThat(Files.readAllLines(root.resolve("f"))).contains("d");
  }

  @Test
  void keepsTheLineOfAnotherValueOnTheCommandLine() throws IOException {
    declare("{name: n, lineinfile: {path: @/f, line: 'allow ${who}'}}");

    assertThat(project.run("apply", "-e", "who=ann")).isZero();
    assertThat(project.run("apply", "-e", "who=bob")).isZero();

    assertThat(Files.readAllLines(root.resolve("f"))).contains("allow ann", "allow bob");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lineinfile: {path: @/f, regexp: ^a=, line: %s}              | c         | d          | "line"
          lineinfile: {path: @/f, regexp: %s, line: c}                | ^a        | ^b         | "regexp"
          replace: {path: @/f, regexp: '=1', replace: %s}             | x         | y          | "replace"
          copy: {dest: @/d/f, content: a, parents: true, directory_mode: '%s'} | 0700 | 0750   | "directory_mode"
          copy: {dest: @/link, content: a%s}                          | ""        | ", follow: true" | "follow"
          file: {path: @/new, src: @/f, state: %s}                    | link      | hard       | "state"
          ini_file: {path: @/i, section: s, option: x, values: [%s]}  | "1, 2"    | "2, 3"     | "values"
          """)
  void namesTheArgument(String task, String first, String second, String argument)
      throws IOException {
    assertThat(apply(task.formatted(first))).doesNotContain(WARNING);

    assertThat(refusal("apply", task.formatted(second)))
        .contains(WARNING, "the edit of \"%s\" has no effect".formatted(argument));
  }

  @Test
  void acceptsTheReturnToTheFirstValue() throws IOException {
    String task = "replace: {path: @/f, regexp: '=1', replace: %s}";
    apply(task.formatted("x"));
    refusal("apply", task.formatted("y"));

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
    apply(AFTER_A);
    assertThat(root.resolve("f")).hasContent("a=1\nc\nb=2\nend\n");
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
  void followsAnEditAlthoughAnotherArgumentComesFromALookup() throws IOException {
    String task = "lineinfile: {path: '${pipe(\"echo @/f\")}', line: c, insertafter: %s}";
    apply(task.formatted("^a"));

    apply(task.formatted("^b"));
    assertThat(root.resolve("f")).hasContent("a=1\nb=2\nc\nend\n");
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
    apply(AFTER_B, other);
    assertThat(root.resolve("f")).hasContent("a=1\nd\nb=2\nc\nend\n");
  }

  @Test
  void hashesAPasswordAgainWithAnEditedScheme() throws IOException {
    Needs.programs("openssl");
    String task = "htpasswd: {path: @/users, name: ann, password: secret%s}";
    apply(task.formatted(""));

    apply(task.formatted(", crypt_scheme: sha512_crypt"));
    String hashed = Files.readString(root.resolve("users"));
    assertThat(hashed).startsWith("ann:$6$");

    apply(task.formatted(", crypt_scheme: sha512_crypt"));
    apply(task.formatted(""));
    assertThat(root.resolve("users")).hasContent(hashed);
  }

  @ParameterizedTest
  @CsvSource({
    "selfsigned_not_after, +30d, +365d",
    "selfsigned_not_before, -1d, -2d",
    "selfsigned_digest, sha384, sha512"
  })
  void replacesACertificateForAnEditOnlyByForce(String argument, String first, String second)
      throws IOException {
    Needs.programs("openssl");
    String key = "openssl_privatekey: {path: @/key, size: 2048}";
    String task =
        "x509_certificate: {path: @/crt, provider: selfsigned, privatekey_path: @/key, "
            + argument
            + ": %s}";
    apply(key, task.formatted(first));
    String signed = Files.readString(root.resolve("crt"));

    assertThat(refusal("apply", key, task.formatted(second)))
        .contains(WARNING, argument, "force: true");
    assertThat(root.resolve("crt")).hasContent(signed);

    apply(key, task.formatted(second + ", force: true"));
    assertThat(Files.readString(root.resolve("crt"))).isNotEqualTo(signed);
    assertThat(run("check", key, task.formatted(second))).doesNotContain(WARNING);
  }

  @Test
  void givesAnEditedPeriodToACertificateWhoseRequestChanges() throws IOException {
    Needs.programs("openssl");
    String key = "openssl_privatekey: {path: @/key, size: 2048}";
    String request = "openssl_csr: {path: @/csr, privatekey_path: @/key, common_name: %s}";
    String task =
        "x509_certificate: {path: @/crt, csr_path: @/csr, provider: selfsigned, privatekey_path: @/key, selfsigned_not_after: %s}";
    apply(key, request.formatted("a"), task.formatted("+30d"));

    apply(key, request.formatted("b"), task.formatted("+90d"));

    assertThat(run("check", key, request.formatted("b"), task.formatted("+90d")))
        .doesNotContain(WARNING);
  }

  @Test
  void reportsAnEditedCommentOfAKey() throws IOException {
    Needs.programs("ssh-keygen");
    String task = "openssh_keypair: {path: @/key, type: ed25519, comment: %s}";
    apply(task.formatted("old"));

    assertThat(refusal("check", task.formatted("new"))).contains(WARNING, "ssh-keygen -c");
  }
}
