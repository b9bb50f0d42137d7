package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a safe apply refuses before its first change. */
class SafeApplyTest {

  private final Project project;

  SafeApplyTest(@TempDir Path folder) {
    project = new Project(folder);
    project.write("plumb.yml", "safe: true\n");
  }

  private String release(String content) {
    return "- copy: {dest: %s, content: \"%s\"}\n".formatted(project.path("release"), content);
  }

  private void git(String script) {
    Needs.programs("git");
    Project shell = new Project(project.file(""));
    shell.launcher.addAll(List.of("sh", "-ec"));
    String git = "git() { command git -c user.name=t -c user.email=t@example.com \"$@\"; }; ";
    assertThat(shell.plumb(git + script)).as(shell::output).isZero();
  }

  private void applyANewerCommit() {
    git(
        "git init -qb main; git commit -qm first --allow-empty; git commit -qm second --allow-empty");
    assertThat(project.run("apply", release("new"))).as(project::output).isZero();
    git("git checkout -q HEAD~");
  }

  @Test
  void changesNothingOnAHostThatAValidatorRejects() {
    Needs.mounts();
    String tasks =
        """
        - copy: {dest: "@${inventory_hostname}", content: x}
        - copy: {dest: "@${inventory_hostname}.conf", content: "${inventory_hostname}", validate: grep -q good %s}
        """
            .replace("@", project.path("") + "/");

    assertThat(project.run("apply", tasks, "-i", "good,bad")).as(project::output).isEqualTo(3);

    assertThat(project.output()).contains("Validation failed").doesNotContain("undo");
    assertThat(project.file("bad")).doesNotExist();
    assertThat(project.file("good.conf")).exists();
  }

  @Test
  void runsATaskThatFailsOnlyInTheCheck() {
    assertThat(project.run("apply", "- {fail: {}, when: ansible_check_mode}\n" + release("new")))
        .as(project::output)
        .isZero();
    assertThat(project.output()).doesNotContain("Warning");
    assertThat(project.file("release")).hasContent("new");
  }

  @Test
  void refusesABranchThatHasDivergedFromItsUpstream() {
    applyANewerCommit();
    git("git checkout -qb mine; git branch -qu main; git commit -qm mine --allow-empty");

    assertThat(project.run("apply", release("old"))).as(project::output).isEqualTo(6);
  }

  @Test
  void beginsWithoutTheGroupsThatTheCheckHasMade() {
    String tasks =
        "- assert: {that: \"!group_names?seq_contains('late')\"}\n- group_by: {key: late}\n";

    assertThat(project.run("apply", tasks)).as(project::output).isZero();
  }

  @Test
  void refusesACheckoutThatIsBehindUntilItIsOverridden() {
    applyANewerCommit();

    assertThat(project.run("apply", release("old"))).as(project::output).isEqualTo(6);
    assertThat(project.output()).contains("Checkout is behind", "git revert", "--allow-older");
    assertThat(project.file("release")).hasContent("new");

    assertThat(project.run("apply", release("old"), "--allow-older")).as(project::output).isZero();
    assertThat(project.run("apply", release("older"))).as(project::output).isZero();
  }

  @Test
  void keepsNewerWorkThatOnlyTheApplyCanSee() {
    applyANewerCommit();

    assertThat(
            project.run(
                "apply", "- {command: echo old, register: said}\n" + release("${said.stdout}")))
        .as(project::output)
        .isEqualTo(3);
    assertThat(project.output()).contains("Checkout is behind");
    assertThat(project.file("release")).hasContent("new");
  }

  @Test
  void goesBackToTheCommitBeforeAnUndoneOne() {
    git("git init -qb main; git commit -qm first --allow-empty");
    assertThat(project.run("apply", release("old"))).as(project::output).isZero();
    git("git commit -qm second --allow-empty");
    assertThat(project.run("apply", release("bad") + "- command: 'false'")).isEqualTo(3);
    git("git reset -q HEAD~");

    assertThat(project.run("apply", release("better"))).as(project::output).isZero();
  }

  @Test
  void doesNotBringBackWhatANewerCommitHasPruned() {
    String other = "- file: {path: %s, state: directory}\n".formatted(project.path("other"));
    project.write(".gitignore", "*\n");
    git("git init -qb main; git commit -qm first --allow-empty");
    assertThat(project.run("apply", other + release("key"))).as(project::output).isZero();
    git("git commit -qm second --allow-empty");
    assertThat(project.run("prune", other, "--yes")).as(project::output).isZero();
    git("git checkout -q HEAD~");

    assertThat(project.run("apply", other + release("key"))).as(project::output).isEqualTo(6);
    assertThat(project.file("release")).doesNotExist();
  }

  @Test
  void takesTheSettingForASavedPlan() {
    String plan = project.path("site.plan");
    assertThat(project.run("plan", release("new") + "- command: 'false'", "-o", plan)).isEqualTo(2);

    assertThat(project.plumb("apply", "--plan", plan, "--allow-declared"))
        .as(project::output)
        .isEqualTo(3);

    assertThat(project.file("release")).as(project::output).doesNotExist();
  }

  @Test
  void appliesAndUndoesAPlanWithTheBecomeUserOfAnsible() {
    project.write("plumb.yml", "safe: true\nansible: true\nkeep_undo: 1\n");
    project.write("ansible.cfg", "[privilege_escalation]\nbecome_user = root\n");
    String plan = project.path("site.plan");
    assertThat(project.run("plan", release("new"), "-o", plan)).as(project::output).isEqualTo(2);

    assertThat(project.plumb("apply", "--plan", plan)).as(project::output).isZero();
    assertThat(project.plumb("undo", "last", "-i", "localhost,", "-c", "local"))
        .as(project::output)
        .isZero();

    assertThat(project.file("release")).doesNotExist();
  }
}
