package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans of releases with private files, masks, assumptions and kept values, also as reviews. */
class ReleasedReviewsTest {

  private static final Path SAMPLES = Path.of("src/test/resources/released");
  private static final Path BASE = Path.of("/tmp/plumb-released-files");

  private final Project project;
  private final FileChannel lock;

  ReleasedReviewsTest(@TempDir Path folder) throws IOException {
    project = new Project(folder);
    project.variables.putAll(
        Map.of(
            "PLUMB_PLAN_KEY",
            "the key of the sample plan",
            "TEXT",
            "planned",
            "PROJECT_KEY",
            "webshop7",
            "DB_PASSWORD",
            "green-kettle-7"));
    // The plans name their paths, so tests of other checkouts use the same.
    lock =
        FileChannel.open(
            Path.of(BASE + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @BeforeEach
  void createWhatThePlansFound() throws IOException {
    lock.lock();
    Needs.root();
    sh(
        "rm -rf ./*; mkdir from to; echo other >to/other; umask 077; echo one >private; echo one >from/first");
  }

  @AfterEach
  void cleanUp() throws IOException {
    try (lock) {
      sh("rm -r $0");
    }
  }

  private void sh(String script) {
    Project shell = new Project(project.file(""));
    shell.launcher.addAll(List.of("sh", "-ec", "umask 022; mkdir -p $0; cd $0; " + script));
    assertThat(shell.plumb(BASE.toString())).as(shell::output).isZero();
  }

  private int check(String plan, String option) {
    return project.plumb("apply", "--check", option, "--plan", SAMPLES.resolve(plan).toString());
  }

  @ParameterizedTest
  @CsvSource({
    "0.7.0/files.plan, --diff",
    "0.7.0/files.plan, --allow-declared",
    "0.7.0/hidden.plan, --diff",
    "0.7.0/assuming.plan, --allow-declared"
  })
  void acceptsAPlan(String plan, String option) {
    assertThat(check(plan, option)).as(project::output).isEqualTo(2);
  }

  @Test
  void rendersTheValuesOfAPlan() {
    assertThat(check("0.7.0/values.plan", "--diff")).as(project::output).isEqualTo(2);
    assertThat(project.output())
        .contains("+2027-01-05T05:02:36.064152 1799125356 1799125356 158713199");
  }

  /** Makes a new plan, and checks it against a reviewed one. */
  private int deploy(String playbook, String reviewed) throws IOException {
    project.write("reviewed/plan", Files.readString(SAMPLES.resolve(reviewed)));
    project.plumb(
        "plan",
        SAMPLES.resolve(playbook).toString(),
        "--inventory=localhost,",
        "--connection=local",
        "--ansible",
        "-o",
        project.path("plan"));
    return project.plumb(
        "apply",
        "--check",
        "--allow-declared",
        "--reviewed=reviewed",
        "--plan",
        project.path("plan"));
  }

  @ParameterizedTest
  @CsvSource({"files.yml, 0.7.0/files.plan", "0.5.0/assuming.yml, 0.7.0/assuming.plan"})
  void countsAPlanAsReviewed(String playbook, String plan) throws IOException {
    assertThat(deploy(playbook, plan)).as(project::output).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"files.yml, 0.5.0", "files.yml, 0.6.0", "hidden.yml, 0.5.0"})
  void countsNoPlanWithOtherCommands(String playbook, String version) throws IOException {
    assertThat(deploy(playbook, version + "/" + playbook.replace("yml", "plan"))).isEqualTo(6);
    assertThat(project.output())
        .contains("Changes not reviewed", "A plan of plumb " + version, "Plan again");
  }

  @Test
  void countsNoOtherArgumentsAndNoOtherState() throws IOException {
    project.variables.putAll(Map.of("TEXT", "other", "DB_PASSWORD", "blue-kettle-8"));
    sh("echo edited >private; echo edited >b");

    assertThat(deploy("files.yml", "0.7.0/files.plan")).isEqualTo(6);
    assertThat(project.output())
        .contains("a new file", "a private file", "a template", "(item b)")
        .doesNotContain("a link", "a key", "(item a)");
  }

  @Test
  void countsNoOtherContentBehindAMask() throws IOException {
    String plan = "0.7.0/hidden.plan";
    assertThat(deploy("hidden.yml", plan)).as(project::output).isEqualTo(2);

    sh("echo edited | tee private to/other >from/first");

    assertThat(deploy("hidden.yml", plan)).isEqualTo(6);
    assertThat(project.output())
        .contains("a secret", "a guessed secret", "a hidden copy")
        .doesNotContain("a new secret", "a new hidden file");
  }

  @Test
  void appliesNoPlanOverOtherContentBehindAMask() {
    assertThat(check("0.7.0/hidden.plan", "--diff")).as(project::output).isEqualTo(2);

    sh("echo edited >private");

    assertThat(check("0.7.0/hidden.plan", "--diff")).isEqualTo(6);
  }
}
