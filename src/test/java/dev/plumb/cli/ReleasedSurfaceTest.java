package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was written against a released plumb keeps working. */
class ReleasedSurfaceTest {

  @TempDir private Path folder;

  @Test
  void keepsEveryReleasedName() throws IOException, ReflectiveOperationException {
    Set<String> today = Surface.of(folder);

    assertThat(
            Files.readAllLines(Path.of("src/test/resources/released/surface.txt")).stream()
                .filter(line -> !today.contains(line))
                // An argument that takes any string today still takes its choices.
                .filter(line -> !today.contains(line.replaceFirst("^(choice .*) \\S+$", "$1 *"))))
        .as("Missing today. For a line \"digested\", see Canonical.Added and Canonical.StoredAs")
        .isEmpty();
  }

  @Test
  void validatesTheArgumentVariables() {
    Project project = new Project(folder);
    String task =
        "- validate_argument_spec: {argument_spec: {port: {type: int}}, variables: {port: [%s]}}";

    assertThat(project.run("check", task.formatted("80"))).as(project::output).isZero();
    assertThat(project.run("check", task.formatted("eighty"))).isEqualTo(5);
  }

  @Test
  void readsSkippedAsABooleanAndAsAKey() {
    Project project = new Project(folder);
    String tasks =
        """
        - {ping: {}, register: ran}
        - {ping: {}, register: left, when: false}
        - assert:
            that: ["!ran.skipped", "!(ran.skipped??)", "left.skipped", "ran.skipped == false"]
        - debug: {msg: "is ${ran.skipped?c}"}
        """;

    assertThat(project.run("check", tasks)).as(project::output).isZero();
    assertThat(project.output()).contains("is false");
  }

  @Test
  void acceptsTheNamedClassesOfJavaInPatterns() {
    Project project = new Project(folder);
    String task = "- debug:\n    msg: |-\n      ${regex_findall('aBcD', r'\\p{Upper}')?join('+')}";

    assertThat(project.run("check", task)).as(project::output).isZero();
    assertThat(project.output()).contains("B+D");
  }

  @Test
  void listsPlainVariablesAsTheyAreAndMasksEncryptedOnes() {
    Project project = new Project(folder);
    String password = project.write("password", "for the test\n");
    String hosts = project.write("hosts.ini", "web app_token=plain-value url=db://me:plain@db/\n");
    String vars = project.write("host_vars/web.yml", "other: encrypted-value\npin_password: x1z\n");
    assertThat(project.plumb("vault", "encrypt", vars, "--vault-password-file", password)).isZero();

    assertThat(project.plumb("inventory", "list", "-i", hosts, "--vault-password-file", password))
        .isZero();
    assertThat(project.output())
        .contains("plain-value", "db://me:plain@db/", "pin_password")
        .doesNotContain("encrypted-value", "x1z");
  }

  @Test
  void warnsOfAPrintedLoginPassword() {
    Project project = new Project(folder);
    String hosts = project.write("hosts.ini", "web ansible_become_password=plain-value\ndb\n");

    assertThat(project.plumb("inventory", "host", "web", "-i", hosts)).isZero();
    assertThat(project.output()).contains("plain-value", "Warning: Password printed");
    assertThat(project.plumb("inventory", "host", "db", "-i", hosts)).isZero();
    assertThat(project.output()).doesNotContain("Warning");
  }
}
