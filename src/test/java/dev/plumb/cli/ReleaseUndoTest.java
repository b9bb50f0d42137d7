package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an undo does with the checkout, the commands and the batches of a release. */
@Tag("slow")
class ReleaseUndoTest extends TeamFixture {

  private static final String GIT = "git: {repo: ~repo, dest: ~app, version: '${v}'}";
  private static final String FORCED = GIT.replace("repo:", "force: true, repo:");
  private static final String COPY = "copy: {dest: ~app/code, content: '${v}'}";
  private static final String REPEATABLE = "vars: {plumb_kind: repeatable}";
  private static final String RESTART = "command: ~appctl restart";

  /** The host runs the release "good". Each restart adds the release that it loads to the log. */
  ReleaseUndoTest(@TempDir Path top) {
    super(top);
    sh(
        """
        git init -qb main ~repo; cd ~repo; printf good | tee code same >gone; git add .; git commit -qm 1; git tag good
        git clone -q ~repo ~app
        printf bad | tee code >added; rm gone; git add -A; git commit -qm 2; git tag bad
        printf '#!/bin/sh\\necho $(cat ~app/code) >>~log' >~appctl; chmod +x ~appctl; : >~log
        """);
  }

  private void declareWith(String handlers, String... tasks) {
    at.write("site.yml", play("all", tasks) + onHost("  handlers:\n" + handlers.indent(2)));
  }

  private Path file(String name) {
    return top.resolve("h/" + name);
  }

  private String failingRelease() {
    return plumb(3, "apply site.yml --undo-on-failure -e v=bad");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bad", "main"})
  void returnsACheckoutToItsCommitAndBranchWithoutTheRemote(String version) {
    declareWith("- {name: load, " + RESTART + "}", "{" + GIT + ", notify: load}");
    plumb(0, "apply site.yml -e v=" + version);
    sh("mv ~repo ~away; echo mine | tee ~app/same >~app/upload");

    plumb(0, "undo last");

    assertThat(file("log")).hasContent("bad\ngood");
    assertThat(file("app/.git/HEAD")).hasContent("ref: refs/heads/main");
    assertThat(file("app/added")).doesNotExist();
    assertThat(file("app/same")).hasContent("mine");
    assertThat(file("app/upload")).hasContent("mine");
    plumb(0, "undo last");
    assertThat(file("log")).hasContent("bad\ngood\nbad");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code",
        "added",
        "gone",
        "gone; echo gone >.git/info/exclude",
        "same; git commit -qam 3"
      })
  void losesNoLocalWork(String edit) {
    declare("{" + GIT + "}");
    plumb(0, "apply site.yml -e v=main");
    sh("cd ~app; echo mine >" + edit);

    assertThat(plumb(6, "undo last")).contains("add --partial");
    assertThat(plumb(0, "undo last --partial"))
        .contains(
            "Warning: "
                + (edit.contains("commit") ? "Changed since" : "Local changes in the checkout"));

    assertThat(file("app/" + edit.split(";")[0])).hasContent("mine");
  }

  @Test
  void doesNotClaimToReturnEditsThatItCannotSave() {
    sh("cd ~app; touch 'a\tb'; git add .");
    declare("{" + FORCED + "}");
    plumb(0, "apply site.yml -e v=bad");

    assertThat(plumb(6, "undo last")).contains("add --partial");

    assertThat(file("app/code")).hasContent("bad");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo mine >same", "echo mine >code", "echo mine >gone", "rm code"})
  void returnsTheEditsThatForceHasDiscarded(String edit) {
    sh("cd ~app; %s; git status -s >~status; cp -a ~app ~before".formatted(edit));
    declare("{" + FORCED + "}");
    plumb(0, "apply site.yml -e v=bad");

    plumb(0, "undo last");

    sh("diff -r -x .git ~before ~app; git -C ~app status -s | cmp - ~status");
    plumb(0, "undo last");
    sh("diff -r -x .git ~repo ~app");
  }

  @ParameterizedTest
  @CsvSource({"same, bad, live", "code, bad, live", "same, bad, next", "same, good, next"})
  void returnsSettingsThatAreWrittenOverATrackedFile(String name, String version, String text) {
    declare("{" + FORCED + "}", "copy: {dest: ~app/%s, content: '${text}'}".formatted(name));
    plumb(0, "apply site.yml -e v=good -e text=live");
    plumb(0, "apply site.yml -e v=%s -e text=%s".formatted(version, text));

    plumb(0, "undo last");

    assertThat(file("app/" + name)).hasContent("live");
    assertThat(file("app/gone")).exists();
  }

  @Test
  void trustsACheckoutOfAnotherUserOnlyIfTheTaskHas() {
    Needs.root();
    declare(
        "{%s, environment: {GIT_CONFIG_COUNT: '1', GIT_CONFIG_KEY_0: safe.directory, GIT_CONFIG_VALUE_0: ~app}}"
            .formatted(GIT));
    plumb(0, "apply site.yml -e v=bad");
    sh("chown -R nobody ~app");
    assertThat(plumb(6, "undo last")).contains("dubious ownership");
    plumb(0, "apply site.yml -e v=good");

    plumb(0, "undo last");

    assertThat(file("app/code")).hasContent("bad");
  }

  @Test
  void restoresADirectoryThatANewCloneHasReplaced() {
    declareWith(
        "- {name: build, shell: echo built >>~log}",
        "{file: {path: ~app, state: absent}}",
        "{" + GIT + ", notify: build}",
        "meta: flush_handlers",
        "fail: {}");

    assertThat(failingRelease()).contains("What remains: \"build\" (shell)\n");

    assertThat(file("app/code")).hasContent("good");
    assertThat(file("log")).hasContent("built");
    sh("cd ~app; git fsck; test -z \"$(git status --porcelain)\"");
  }

  @Test
  void returnsAShallowCheckout() {
    sh("rm -rf ~app");
    declare(
        "{git: {repo: 'file://~repo', dest: ~app, version: '${v}', depth: 1}}",
        "{command: grep -q good ~app/code, changed_when: false}");
    plumb(0, "apply site.yml -e v=good");

    assertThat(plumb(3, "apply site.yml --safe -e v=bad")).contains("one is undone.");

    plumb(0, "check site.yml -e v=good");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RESTART,
        RESTART + ", changed_when: false",
        "shell: {cmd: ./appctl reload, chdir: '~'}",
        "command: $BIN/appctl restart, environment: {BIN: '~'}"
      })
  void repeatsARestartButNoOtherCommand(String restart) {
    declare(
        "{" + GIT + "}",
        "{name: prepare, shell: echo prepared >>~log}",
        "{" + restart + "}",
        "fail: {}");

    assertThat(failingRelease()).contains("What remains: \"prepare\" (shell)\n");

    assertThat(file("log")).hasContent("prepared\nbad\ngood");
  }

  @Test
  void restartsNothingThatItHasRemoved() {
    apply(
        "{copy: {src: ~appctl, dest: ~newctl, mode: '0755'}}",
        "{name: load, command: ~newctl restart}");

    assertThat(plumb(0, "undo last")).contains("Commands not repeated", "\"load\" (command)");
  }

  @Test
  void runsTheHandlersAlthoughARestartFails() {
    declareWith(
        "- {name: load, shell: cp ~app/code ~live, vars: {plumb_kind: repeatable}}",
        "{" + COPY + ", notify: load}",
        "{" + RESTART + "}");
    plumb(0, "apply site.yml -e v=bad");
    sh("rm ~appctl");

    plumb(3, "undo last");

    assertThat(file("live")).hasContent("good");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {GIT + ", notify: prepare", GIT + ", notify: build", COPY + ", notify: migrate"})
  void repeatsNoHandlerThatBuildsOrMigrates(String task) {
    String name = task.replaceFirst(".* ", "");
    declareWith(
        "- {name: %s, shell: echo once >>~log, notify: load}\n- {name: load, %s}"
            .formatted(name, RESTART),
        "{" + task + "}",
        "meta: flush_handlers",
        "{fail: {}, when: v == 'bad'}");

    assertThat(failingRelease()).contains("What remains: \"" + name + "\" (shell)\n");
    assertThat(file("log")).hasContent("once\nbad\ngood");

    plumb(0, "apply site.yml -e v=main");
    sh(": >~log");
    assertThat(plumb(0, "undo last")).contains("Commands not repeated");
    assertThat(file("log")).hasContent("good");
  }

  @Test
  void keepsACheckoutBesideItsMigrationAfterAnUnrelatedFailure() {
    declareWith(
        "- {name: migrate, command: touch ~schema}",
        "{" + GIT + ", notify: migrate}",
        "meta: flush_handlers",
        "{command: rm ~none}");

    assertThat(plumb(3, "apply site.yml --safe -e v=bad")).contains("cannot take back \"migrate\"");

    assertThat(file("app/code")).hasContent("bad");
  }

  @Test
  void rebuildsWhatAHandlerDerivesFromARestoredFile() {
    declareWith(
        "- {name: rebuild the map, command: cp ~app/code ~map, vars: {plumb_kind: repeatable}}",
        "{" + COPY + ", notify: rebuild the map}",
        "meta: flush_handlers",
        "fail: {}");

    assertThat(failingRelease()).contains("one is undone.");

    assertThat(file("map")).hasContent("good");
  }

  @Test
  void repeatsARestartThatOnlyABuildHasNotified() {
    declareWith(
        "- {name: load, " + RESTART + "}",
        "{" + GIT + "}",
        "{shell: echo built >>~log, notify: load}",
        "meta: flush_handlers",
        "fail: {}");

    failingRelease();

    assertThat(file("log")).hasContent("built\nbad\ngood");
  }

  private void declareDraining(String task, String healthy) {
    declareWith(
        """
        - {name: leave, command: touch ~drained, listen: deploy, vars: {plumb_kind: repeatable}}
        - {name: load, command: ~appctl restart, listen: deploy}
        - {name: answers, command: grep -q %s ~app/code, listen: deploy}
        - {name: migrate, command: touch ~schema, listen: deploy}
        - {name: join, command: rm ~drained, listen: deploy, vars: {plumb_kind: repeatable}}
        - {name: other, command: touch ~other}
        """
            .formatted(healthy),
        "{" + task + ", notify: deploy}",
        "{copy: {dest: ~x, content: x}, notify: other}");
  }

  @ParameterizedTest
  @ValueSource(strings = {GIT, COPY})
  void returnsAHealthyHostToItsBalancer(String task) {
    declareDraining(task, "good");

    assertThat(plumb(3, "apply site.yml --safe -e v=bad")).contains("one is undone.");

    assertThat(file("log")).hasContent("bad\ngood");
    assertThat(files()).doesNotContain("drained", "schema", "other");
  }

  @Test
  void repeatsTheHandlerThatEndsWhatARepeatedOneBegins() {
    declareWith(
        "- {name: drain, shell: echo out >>~log, %s}\n- {name: resume, shell: echo in >>~log, %<s}"
            .formatted(REPEATABLE),
        "{" + GIT + ", notify: [drain, resume]}",
        "meta: flush_handlers",
        "fail: {}");

    failingRelease();

    assertThat(file("log")).hasContent("out\nin\nout\nin");
  }

  @Test
  void leavesAnUnhealthyHostOutOfItsBalancer() {
    declareDraining(COPY, "never");

    assertThat(failingRelease()).contains("Undo unfinished");

    assertThat(file("drained")).exists();
  }

  @Test
  void announcesNoReleaseAfterAMereRestart() {
    declareWith(
        """
        - {name: load, command: ~appctl restart, listen: deploy}
        - {name: answers, command: grep -q good ~app/code, listen: deploy}
        - {name: announce, command: touch ~announced, listen: deploy}
        """,
        "{" + COPY + ", notify: deploy}");

    assertThat(failingRelease()).contains("one is undone.");

    assertThat(file("announced")).doesNotExist();
  }

  private void declareDrainingTasks(String leave, String back, String test) {
    declare(
        "{%s, shell: echo out >>~log, delegate_to: localhost}".formatted(leave),
        "{" + COPY + "}",
        "{" + test + "}",
        "{%s, shell: echo in >>~log, delegate_to: localhost}".formatted(back),
        "{name: announce, shell: echo announced >>~log, delegate_to: localhost}");
  }

  @Test
  void runsTheTaskThatReturnsAnUndoneHostToItsBalancer() {
    releaseBehindBalancer("grep -x good ~page");

    assertThat(failingRelease()).doesNotContain("out of its balancer");

    assertThat(file("log")).hasContent("out\nin");
  }

  private void releaseBehindBalancer(String test) {
    declare(
        "{shell: echo out >>~log, delegate_to: localhost, " + REPEATABLE + "}",
        "{copy: {dest: ~page, content: '${v}'}}",
        "{shell: '%s', changed_when: false}".formatted(test),
        "{shell: echo in >>~log, delegate_to: localhost, " + REPEATABLE + "}");
    plumb(0, "apply site.yml -e v=good");
    sh("rm ~log");
  }

  @Test
  void leavesAHostOutWhoseTestFailsInAnotherWayAfterTheUndo() {
    releaseBehindBalancer(
        "if grep -q bad ~page; then touch ~schema; exit 1; fi; ! test -e ~schema || { echo schema; exit 7; }");

    assertThat(failingRelease()).contains("out of a balancer");

    assertThat(file("log")).hasContent("out");
  }

  @Test
  void leavesAnUndoneHostOutThatNothingShowsToWork() {
    declareDrainingTasks(REPEATABLE, REPEATABLE, "command: rm ~none");

    assertThat(failingRelease()).contains("out of a balancer");

    assertThat(file("log")).hasContent("out");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lineinfile: {path: ~log, line: in, state: absent}",
        "command: 'true', when: false"
      })
  void returnsNoHostThatTheRunHasNotTakenOut(String drain) {
    sh("touch ~log");
    declare(
        "{%s, delegate_to: localhost, %s}".formatted(drain, REPEATABLE),
        "{" + COPY + "}",
        "fail: {}",
        "{shell: echo in >>~log, delegate_to: localhost, " + REPEATABLE + "}");

    assertThat(failingRelease()).doesNotContain("out of a balancer");

    assertThat(file("log")).isEmptyFile();
  }

  @ParameterizedTest
  @CsvSource({
    "drain in haproxy, enable in haproxy",
    "drain in haproxy, switch haproxy to the new release",
    "drain in haproxy, reload the balancer",
    "disable the alerts, enable the alerts",
    "remove the old release from the mirror, return the lock"
  })
  void runsNoUndeclaredTaskThatAnUndoneHostHasMissed(String first, String last) {
    declareDrainingTasks("name: " + first, "name: " + last, "fail: {}");

    assertThat(failingRelease()).contains("Delegated task not run");

    assertThat(file("log")).hasContent("out");
  }

  @Test
  void namesAHostThatKeepsItsChangesAndStaysOutOfItsBalancer() {
    declareDrainingTasks(REPEATABLE, REPEATABLE, "command: rm ~none");

    assertThat(plumb(3, "apply site.yml --safe -e v=bad"))
        .contains("has taken one out of a balancer");

    assertThat(file("log")).hasContent("out");
  }

  /** Each restart logs the new release directories, and the targets of both links. */
  private void releaseOnTwoHosts(boolean byHandler) {
    at.write("hosts", "one\ntwo\n");
    sh(
        "ln -s app ~one; ln -s app ~two; printf '#!/bin/sh\\ncd ~; echo *.new / $(readlink one two) >>log' >~appctl");
    at.write(
        "site.yml",
        onHost(
            """
            - hosts: all
              serial: 1
              tasks:
                - file: {path: '~${inventory_hostname}.new', state: directory}
                - file: {path: '~${inventory_hostname}', src: '${inventory_hostname}.new', state: link}
            %s    - {name: load, command: ~appctl restart}
            """
                .formatted(byHandler ? "      notify: load\n  handlers:\n" : "")));
    plumb(0, "apply site.yml");
    sh(": >~log");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void undoesBatchByBatchAndRemovesAReleaseAfterItsRestart(boolean byHandler) {
    releaseOnTwoHosts(byHandler);

    plumb(0, "undo last");

    assertThat(file("log")).hasContent("one.new two.new / app two.new\ntwo.new / app app");
    assertThat(files()).doesNotContain("one.new", "two.new");
  }

  @Test
  void keepsAReleaseWhoseProgramItDoesNotRestart() throws IOException {
    releaseOnTwoHosts(true);
    plumb(0, "undo last");
    sh("sed -i 's/appctl restart/appctl/' site.yml");
    plumb(0, "apply site.yml");

    assertThat(plumb(0, "undo last")).contains("Commands not repeated", "Directory stays");

    assertThat(Files.readSymbolicLink(file("one"))).hasToString("app");
    assertThat(files()).contains("one.new", "two.new");
  }

  @Test
  void stopsAfterABatchWhoseUndoFails() throws IOException {
    releaseOnTwoHosts(true);
    sh("chmod -x ~appctl");

    assertThat(plumb(3, "undo last"))
        .contains("the undo has not begun on two", "Not attempted because other hosts failed: two")
        .doesNotContain("in sync");
    assertThat(Files.readSymbolicLink(file("two"))).hasToString("two.new");

    sh("chmod +x ~appctl");
    plumb(0, "undo last");
    assertThat(files()).doesNotContain("one.new", "two.new");
  }

  private void declareHealth(String... tasks) {
    sh("echo 'health: health.yml' >>plumb.yml");
    at.write("health.yml", play("all", tasks));
  }

  @Test
  void reportsTheHealthOfAnUndoneHost() {
    declareHealth("{command: test -e ~app/code}", "{command: test -e ~none}");
    declare("{" + COPY + "}", "fail: {}");
    String finding = "one is undone.\nHealth checks after the undo: 1 of 2 passed.\n";

    assertThat(failingRelease()).contains(finding);

    at.plumb("runs", "show", "last");
    assertThat(at.output()).contains(finding);
  }

  @Test
  void callsNoHostUndoneWhoseHealthIsUnknown() {
    declareHealth(
        "{stat: {path: ~silent}, register: s, failed_when: true, ignore_errors: true}",
        "{command: test -e ~app/code, when: '!s.stat.exists'}");
    declare("{" + COPY + "}", "{command: touch ~silent, changed_when: false}", "fail: {}");

    assertThat(failingRelease()).contains("partly undone. What remains: its health is unknown");
  }
}
