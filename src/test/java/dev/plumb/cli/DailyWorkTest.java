package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of each day, typed in a project without any argument. */
class DailyWorkTest {

  private final Path folder;
  private final Project project;
  private String output = "";

  DailyWorkTest(@TempDir Path folder) {
    this.folder = folder;
    this.project = new Project(folder);
    String hosts = project.write("hosts.yml", "all: {hosts: {web: {ansible_connection: local}}}");
    project.write("plumb.yml", "inventory: " + hosts + "\nlock_timeout: 600\n");
    project.write(
        "site.yml",
        "- {hosts: all, tasks: [{name: note, copy: {dest: '%s/note', content: text}}]}"
            .formatted(folder));
  }

  private int plumb(String words) {
    return plumb(words, false);
  }

  private int plumb(String words, boolean isTerminal) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status =
        new Cli(
                ProcessEnvironment.of(
                    out,
                    out,
                    new ProcessEnvironment.Terminals(isTerminal, false),
                    Map.of(),
                    folder,
                    Optional.of(Path.of("").toAbsolutePath()),
                    Prompter.NONE))
            .run(words.split(" "));
    output = out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
    return status;
  }

  private String git(String script) throws IOException {
    Needs.programs("git");
    Process shell =
        new ProcessBuilder("sh", "-ec", "git init -q 2>/dev/null; " + script)
            .directory(folder.toFile())
            .start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  @Test
  void checksAndAppliesTheProjectsPlaybook() {
    assertThat(plumb("lint")).as(output).isZero();
    assertThat(plumb("check")).as(output).isEqualTo(2);
    assertThat(plumb("apply --limit web")).as(output).isZero();
    assertThat(folder.resolve("note")).hasContent("text");
    assertThat(plumb("prune --check")).as(output).isZero();

    project.write("note", "hot fix");

    assertThat(plumb("check")).as(output).isEqualTo(2);
    assertThat(output).contains("plumb apply site.yml", "plumb adopt site.yml --limit web");
  }

  @Test
  void savesAPlanUnderTheNameOfItsPlaybook() {
    assertThat(plumb("plan")).as(output).isEqualTo(2);
    assertThat(output).contains("plumb apply --plan site.plan");

    assertThat(plumb("apply --plan " + project.path("site.plan"))).as(output).isZero();
    assertThat(folder.resolve("note")).hasContent("text");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "apply", "plan", "prune", "lint"})
  void guessesNoOtherPlaybook(String command) throws IOException {
    Files.move(folder.resolve("site.yml"), folder.resolve("teardown.yml"));

    assertThat(plumb(command)).isEqualTo(5);
    assertThat(output).contains("Missing required parameter: 'PLAYBOOK'", "no site.yml");
  }

  @Test
  void namesTheProjectAboveASubdirectory(@TempDir Path top) {
    new Project(top).write("plumb.yml", "diff: true");
    Project role = new Project(top.resolve("roles/shop"));
    role.write("README.md", "");

    assertThat(role.plumb("check")).isEqualTo(5);
    assertThat(role.output()).contains("in the project's directory, after \"cd ../..\"");
  }

  @Test
  void appliesNoUnnamedPlaybookThatOthersCanWrite() throws IOException {
    Files.setPosixFilePermissions(
        folder.resolve("site.yml"), PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(plumb("apply")).isEqualTo(5);
    assertThat(output).contains("Playbook not named");
    assertThat(folder.resolve("note")).doesNotExist();
  }

  @Test
  void checksTheProjectForAStatusWithoutACluster() throws IOException {
    assertThat(plumb("status")).as(output).isEqualTo(2);
    assertThat(output).contains("has no cluster", "note").doesNotContain("Notebook", "plumb up");
    assertThat(folder.resolve("note")).doesNotExist();

    plumb("apply");
    assertThat(plumb("status")).as(output).isZero();

    Files.delete(folder.resolve("site.yml"));
    plumb("status");
    assertThat(output).contains("plumb check PLAYBOOK").doesNotContain("Notebook");
  }

  @Test
  void listsWhoChangedHowMuchFromWhichCommit() throws IOException {
    String commit =
        git("git add -A; git -c user.name=a -c user.email=a@b commit -qm a; git rev-parse HEAD")
            .substring(0, 8);
    String user = ProcessEnvironment.description().split(",", 2)[0];
    plumb("apply");
    project.write("site.yml", Files.readString(folder.resolve("site.yml")) + "\n# edited\n");
    plumb("apply");

    assertThat(plumb("runs")).isZero();
    assertThat(output.lines().map(line -> line.substring(22)))
        .hasSize(2)
        .allMatch(line -> line.startsWith("done          apply site.yml") && !line.contains("#"));

    assertThat(plumb("runs", true)).isZero();
    List<String> table = output.lines().toList();
    assertThat(table.getFirst().split(" {2,}", -1))
        .containsExactly("ID", "RESULT", "CHANGES", "BY", "COMMIT", "COMMAND");
    assertThat(table.get(1)).contains("none", commit + "+");
    assertThat(output.split("\\s+", -1))
        .containsSequence("done", "1", "on", "1", "host", user, commit, "apply", "site.yml");
  }

  @Test
  void describesTheCommonOptionsAndNamesAllOthers() {
    plumb("apply --help");

    assertThat(output.lines().count()).isLessThan(55);
    assertThat(output).contains("Limit the run", "plumb help apply --all").doesNotContain("nspawn");
    assertThat(Cli.parse(List.of("apply")).commandSpec().options())
        .filteredOn(option -> !option.hidden())
        .allMatch(option -> output.contains(option.longestName().replace("-file", "")));

    assertThat(plumb("help apply --all")).isZero();
    assertThat(output).contains("Limit the run", "nspawn");
  }

  @Test
  void keepsTheVaultPasswordOfANewProjectOutOfGit() throws IOException {
    assertThat(plumb("init new")).isZero();
    project.write("new/vault-password", "only for a test");

    assertThat(git("git add -A; git ls-files")).contains("site.yml").doesNotContain("password");
  }

  @Test
  void namesTheVariablesThatVarsFilesCanUse() {
    project.write("site.yml", "- {hosts: all, vars_files: ['${ansible_os_family}.yml']}");

    assertThat(plumb("check " + project.path("site.yml"))).isEqualTo(5);
    assertThat(output).contains("playbook_dir", "earlier files", "include_vars");
  }

  @Test
  void showsAWarningOfAPlanUnderItsOwnTitle() {
    project.write("site.yml", "- {hosts: nobody, tasks: [ping: {}]}\n- {hosts: all, tasks: []}");
    plumb("plan " + project.path("site.yml") + " -o " + project.path("a.plan"));

    assertThat(plumb("plan show " + project.path("a.plan"))).as(output).isZero();
    assertThat(output).contains("Warning: ").doesNotContain("Warning: Warning");
  }
}
