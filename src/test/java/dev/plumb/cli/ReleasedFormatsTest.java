package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a released plumb stored opens; what a newer one stored, or what is cut, is refused. */
class ReleasedFormatsTest {

  private static final Path SAMPLES = Path.of("src/test/resources/released");
  private static final String RUN = "20260101-000000-000";

  @TempDir private Path folder;

  private Project project() {
    Project project = new Project(folder);
    project.variables.put("PLUMB_PLAN_KEY", "the key of the sample plan");
    return project;
  }

  @BeforeEach
  void createStateDirectory() throws IOException {
    Files.setPosixFilePermissions(
        Files.createDirectory(folder.resolve(".plumb")),
        PosixFilePermissions.fromString("rwx------"));
  }

  private static String sample(String name) throws IOException {
    return Files.readString(SAMPLES.resolve(name));
  }

  static List<String> plans() throws IOException {
    try (Stream<Path> files = Files.walk(SAMPLES)) {
      return files
          .map(file -> SAMPLES.relativize(file).toString())
          .filter(name -> name.endsWith(".plan"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("plans")
  void verifiesAndShowsAWholePlan(String name) throws IOException {
    Project project = project();

    assertThat(project.plumb("plan", "show", project.write("p", sample(name)), "--format", "jsonl"))
        .as(project::output)
        .isZero();
    assertThat(project.output()).doesNotContain("Plan not verified");
    assertThat(results(project.output())).isNotEmpty().isEqualTo(results(sample(name)));
  }

  /** Returns the status of each result, with the properties that it changes. */
  private static List<List<String>> results(String events) {
    Pattern field = Pattern.compile("\"(status|property)\":\"[^\"]*\"");
    return events
        .lines()
        .filter(line -> line.contains("\"task_ended\""))
        .map(line -> field.matcher(line).results().map(MatchResult::group).toList())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"0.7.0/site.plan, a directory", "0.7.0/ansible.plan, a greeting"})
  void acceptsAPlanWithEqualDigests(String name, String task) throws IOException {
    Project project = project();
    String plan = project.write("p", sample(name));

    assertThat(project.plumb("apply", "--check", "--allow-unknown", "--plan", plan))
        .as(project::output)
        .isEqualTo(2);
    assertThat(project.output()).contains(task);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"site", "0.2.0/ansible", "0.4.0/ansible", "0.5.0/site", "0.5.0/credentials"})
  void refusesAPlanWithOtherDigests(String name) throws IOException {
    Project project = project();
    String plan = project.write("p", sample(name + ".plan"));
    project.variables.putAll(Map.of("SAMPLE_TOKEN", "hush-one", "OTHER_TOKEN", "hush-two"));

    assertThat(project.plumb("apply", "--check", "--allow-unknown", "--plan", plan))
        .as(project::output)
        .isEqualTo(6);
    assertThat(project.output())
        .containsPattern("plumb 0\\.\\d\\.0 made the plan")
        .contains("Plan again")
        .doesNotContain("hush");
  }

  @Test
  void refusesANewerPlanByName() throws IOException {
    Project project = project();
    String plan =
        project.write("p", sample("site.plan").replace("plumb_plan\":1", "plumb_plan\":2"));

    assertThat(project.plumb("apply", "--plan", plan)).isEqualTo(6);
    assertThat(project.output()).contains("Plan of another version", "format 2");
  }

  @Test
  void refusesACutPlanAlsoWithoutItsKey() throws IOException {
    Project project = new Project(folder);
    String whole = sample("site.plan");

    for (String cut : new String[] {"", whole.substring(0, whole.lastIndexOf("\n{") + 1)}) {
      assertThat(project.plumb("plan", "show", project.write("p", cut)))
          .as(project::output)
          .isEqualTo(6);
    }
  }

  @Test
  void namesAnEmptyKeyOfPlans() throws IOException {
    Project project = new Project(folder);
    Files.setPosixFilePermissions(
        Path.of(project.write(".plumb/plan-key", "")),
        PosixFilePermissions.fromString("rw-------"));

    assertThat(project.run("plan", "- ping:", "-o", project.path("p"))).isEqualTo(5);
    assertThat(project.output()).contains(".plumb/plan-key is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.2.0/", "0.3.0/", "0.4.0/", "0.5.0/", "0.6.0/", "0.7.0/"})
  void showsARun(String release) throws IOException {
    Project project = project();
    project.write(".plumb/runs/" + RUN + "/events.jsonl", sample(release + "run.jsonl"));

    assertThat(project.plumb("runs", "show", RUN, "--format", "jsonl")).isZero();
    assertThat(project.output().lines().filter(line -> line.contains("\"task_ended\"")).count())
        .isEqualTo(
            sample(release + "run.jsonl")
                .lines()
                .filter(line -> line.contains("\"task_ended\""))
                .count());
    assertThat(project.output()).contains("a directory", "\"run_ended\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "jsonl", "html", "sarif"})
  void namesTheVersionThatMadeARunOrAPlan(String format) throws IOException {
    Project project = project();
    project.write(".plumb/runs/" + RUN + "/events.jsonl", sample("0.6.0/run.jsonl"));
    String plan = project.write("p", sample("0.6.0/site.plan"));

    for (List<String> stored : List.of(List.of("runs", RUN), List.of("plan", plan))) {
      assertThat(
              project.plumb(
                  stored.get(0),
                  "show",
                  stored.get(1),
                  "--report",
                  format + "=" + project.path("report")))
          .isZero();
      assertThat(Files.readString(project.file("report")))
          .contains("0.6.0")
          .doesNotContain(ProcessEnvironment.version(), ProcessEnvironment.description());
    }
  }

  @Test
  void namesWhoStartedARun() throws IOException {
    Project project = project();
    project.write(".plumb/runs/" + RUN + "/events.jsonl", sample("0.7.0/run.jsonl"));

    assertThat(project.plumb("runs", "show", RUN, "--format", "html")).isZero();
    assertThat(project.output()).contains("by root@sample");
  }

  @Test
  void refusesANewerRunByNameAndListsTheOthers() throws IOException {
    Project project = project();
    project.write(".plumb/runs/" + RUN + "/events.jsonl", sample("run.jsonl"));
    project.write(".plumb/runs/2/events.jsonl", "{\"plumb_run\":2}\n");

    assertThat(project.plumb("runs", "show", "2")).isEqualTo(5);
    assertThat(project.output()).contains("format 2");
    assertThat(project.plumb("runs")).isZero();
    assertThat(project.output()).contains("format 2", RUN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.2.0/", "0.3.0/", "0.4.0/", "0.5.0/", "0.6.0/", "0.7.0/"})
  void opensAVaultFileAndRefusesANewerOneByName(String release) throws IOException {
    Project project = project();
    String password = project.write("password", "sample\n");
    String vault = project.write("v", sample(release + "vault.yml"));

    assertThat(project.plumb("vault", "view", vault, "--vault-password-file", password)).isZero();
    assertThat(project.output()).isEqualTo("name: caf\u00e9\n");
    project.write("v", sample(release + "vault.yml").replace(";1.1;", ";2.0;"));
    assertThat(project.plumb("vault", "view", vault, "--vault-password-file", password))
        .isEqualTo(5);
    assertThat(project.output()).contains("\"2.0\"").doesNotContain("Restore");
  }

  @Test
  void restoresAScheduledBackup() throws IOException {
    String restore =
        """
        ETCD= bash "$0" unpack keep-ca <<<sample
        echo $(tar -xOf notebooks/incoming/*.tar ./thesis), $(cat notebooks/history/set-aside/*/notes), $(cat secrets/notebook)
        """;

    assertThat(withBackup("0.5.0", restore)).isEqualTo("saved, aside, sample token\n");
  }

  @Test
  void restoresABackupWithEtcd() throws IOException {
    String restore =
        """
        ETCD=$PWD/etcd bash "$0" unpack keep-ca <<<released
        tar -xOf notebooks/incoming/*.tar ./thesis.txt
        tar -xzOf etcd/restore.tar.gz | grep -ao 'kept-v[23]' | sort -u
        """;

    assertThat(withBackup("0.7.0", restore)).isEqualTo("etcd\nmy thesis\nkept-v2\nkept-v3\n");
  }

  /** Returns the output of a script whose $0 is the cluster's program for backups. */
  private String withBackup(String release, String script) throws IOException {
    Project host = new Project(folder);
    host.launcher.addAll(List.of("bash", "-ec"));
    Needs.programs("gpg");
    assumeTrue(host.plumb("[ $(id -u) = $(id -g) ]") == 0, "needs a group with the user's number");
    Files.copy(SAMPLES.resolve(release + "/backup.gpg"), folder.resolve("restore.gpg"));
    host.plumb(
        "export WORK=$PWD NOTEBOOKS=$PWD/notebooks SECRETS=$PWD/secrets NOTEBOOK_UID=$UID\n"
            + script,
        Path.of("playbooks/roles/backup/files/cluster-archive").toAbsolutePath().toString());
    return host.output();
  }

  @Test
  void advisesAnUpgradeForAnUnknownSetting() {
    Project project = project();
    project.write("plumb.yml", "quarantine: true");

    assertThat(project.run("check", "- ping:")).isEqualTo(5);
    assertThat(project.output()).contains("Unknown setting", "upgrade plumb");
  }

  /** A code review takes a finding with another fingerprint for a new one. */
  @ParameterizedTest
  @ValueSource(strings = {"sarif", "gitlab"})
  void keepsTheFingerprintsOfFindings(String format) throws IOException {
    Project project = project();

    project.plumb(
        "check", SAMPLES + "/site.yml", "-i", "localhost,", "-c", "local", "--format", format);

    assertThat(project.output()).contains(sample("0.6.0/fingerprints.txt").lines().toList());
  }
}
