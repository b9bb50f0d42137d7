package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command precedes the checkout, so the plan has only a preview of its commit. */
@Tag("slow")
class ShownReleasesTest {

  private static final String DEPLOY =
      """
      - {name: backup, command: sh DIR/backup DIR/app}
      - {name: code, git: {repo: DIR/repo, dest: DIR/app, version: main}}
      """;

  private PlanProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws Exception {
    Needs.programs("git");
    project = new PlanProject(folder);
    project.write("backup", "touch DIR/saved");
    project.write(
        "push",
        "cd DIR/repo; echo $1 >code; git add code; git -c user.name=t -c user.email=t@example.com commit -qm $1");
    sh("git init -qb main repo; sh push first; git clone -q $PWD/repo app");
  }

  private void sh(String script) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
    assertThat(shell.directory(project.file("").toFile()).start().waitFor()).isZero();
  }

  private void planAfter(String script) throws Exception {
    sh(script);
    assertThat(project.plan(DEPLOY)).as(project::output).isEqualTo(2);
  }

  @Test
  void deploysTheReviewedCommit() throws Exception {
    planAfter("sh push reviewed");
    sh("mkdir read; cp plan read");

    assertThat(applyReviewed()).as(project::output).isZero();
    assertThat(project.file("app/code")).hasContent("reviewed");
  }

  private int applyReviewed() {
    return project.apply("--allow-declared", "--reviewed", project.file("read").toString());
  }

  @ParameterizedTest
  @CsvSource({
    "sh push reviewed, --allow-declared",
    "sh push reviewed, --allow-unknown",
    "true, --allow-declared"
  })
  void refusesALaterPushBeforeAnyChange(String before, String option) throws Exception {
    planAfter(before);
    sh("sh push unreviewed");

    assertThat(project.apply(option)).as(project::output).isEqualTo(6);
    assertThat(project.output()).contains("Plan outdated", "\"code\" on a");
    assertThat(project.file("saved")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"--allow-declared, 6, first", "--allow-unknown, 0, late"})
  void needsTheWidestPermissionForAPushDuringTheApply(String option, int status, String code)
      throws Exception {
    project.write("backup", "sh DIR/push late");
    planAfter("sh push reviewed");

    assertThat(project.apply(option)).as(project::output).isEqualTo(status);
    assertThat(project.file("app/code")).hasContent(code);
  }

  @Test
  void refusesAnotherVersionOfAPackage() throws Exception {
    Needs.programs("dpkg-deb", "apt-get");
    // If the plan were accepted, this would end its apply before the installation.
    project.write("backup", "exit 1");
    project.write(
        "build",
        """
        mkdir -p p/DEBIAN; chmod 755 p/DEBIAN
        printf 'Package: plumb-shown\\nVersion: %s\\nArchitecture: all\\n' $1 >p/DEBIAN/control
        dpkg-deb -b p p.deb
        """);
    sh("sh build 1.0");
    project.plan("- command: sh DIR/backup DIR/p.deb plumb-shown\n- apt: {deb: DIR/p.deb}");
    assertThat(project.output()).contains("unknown -> 1.0");
    sh("sh build 1.1");

    assertThat(project.applyAsPrinted()).as(project::output).isEqualTo(6);
    assertThat(project.output()).contains("now plumb-shown 1.1");
  }

  @Test
  void takesNoReviewOfAnotherCommit() throws Exception {
    planAfter("sh push reviewed");
    planAfter("mkdir read; mv plan read; sh push unreviewed");

    assertThat(applyReviewed()).as(project::output).isEqualTo(6);
    assertThat(project.output()).contains("now commit");
  }
}
