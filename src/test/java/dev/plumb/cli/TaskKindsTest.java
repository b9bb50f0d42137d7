package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an undo does with each kind of task, and with which values. */
@Tag("slow")
class TaskKindsTest extends TeamFixture {

  private static final String CODE = "copy: {dest: ~code, content: '${v}'}";
  private static final String TEST = "{name: smoke, command: grep -q good ~code}";
  private static final String REPEATABLE = "vars: {plumb_kind: repeatable}";

  TaskKindsTest(@TempDir Path top) {
    super(top);
  }

  private Path file(String name) {
    return top.resolve("h/" + name);
  }

  private void declareWith(String handlers, String... tasks) {
    at.write("site.yml", play("all", tasks) + onHost("  handlers:\n" + handlers.indent(2)));
  }

  private String deploy(int status, String version) {
    return plumb(status, "apply site.yml --safe -e v=" + version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"update the schema", "restart", "reload the application"})
  void repeatsNoUndeclaredHandlerWhateverItsName(String name) {
    declareWith(
        "- {name: %s, shell: echo $(cat ~code) >>~log}".formatted(name),
        "{%s, notify: %s}".formatted(CODE, name));
    deploy(0, "good");
    deploy(0, "next");

    assertThat(plumb(0, "undo last")).contains("Commands not repeated", "plumb_kind: repeatable");

    assertThat(file("log")).hasContent("good\nnext");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void buildsInTheNextApplyWhatAnUndoHasLeftOut(boolean byHandler) {
    String build = "{name: build, command: cp ~code ~built";
    declareWith(
        "- " + build + "}",
        byHandler ? "{" + CODE + ", notify: build}" : "{" + CODE + ", register: code}",
        byHandler ? "other" : build + ", when: code.changed}");
    deploy(0, "good");
    deploy(0, "bad");
    plumb(0, "undo last --partial");
    assertThat(file("built")).hasContent("bad");

    plumb(2, "check site.yml -e v=good");
    deploy(0, "good");

    assertThat(file("built")).hasContent("good");
    plumb(0, "check site.yml -e v=good");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repeatsACommandWithTheValuesOfTheLastGoodApply(boolean byHandler) {
    String stamp = "{name: stamp, shell: 'echo ${v} >>~log', " + REPEATABLE + "}";
    declareWith(
        "- " + stamp,
        byHandler ? "{" + CODE + ", notify: stamp}" : "{" + CODE + "}",
        byHandler ? "meta: flush_handlers" : stamp,
        TEST);
    deploy(0, "good1");
    deploy(0, "good2");

    deploy(3, "bad");
    deploy(3, "worse");
    deploy(0, "good3");
    plumb(0, "undo last");

    assertThat(file("log")).hasContent("good1\ngood2\nbad\ngood2\nworse\ngood2\ngood3\ngood2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CODE,
        "file: {path: ~current, src: '~${v}', state: link, force: true}",
        "git: {repo: ~repo, dest: ~app, version: '${v}'}"
      })
  void repeatsNoValuesOfAnOlderReleaseThanTheRestoredOne(String release) {
    sh(
        "git init -q ~repo; cd ~repo; for v in 1 2 3; do git commit -qm $v --allow-empty; git tag v$v; done");
    declareWith(
        "- {name: stamp, shell: 'echo ${v} >>~log', " + REPEATABLE + "}",
        "{" + release + ", notify: stamp}");
    deploy(0, "v1");
    deploy(0, "v2");
    plumb(0, "undo last");
    plumb(0, "apply site.yml --no-safe --keep-undo 0 -e v=v2");
    plumb(0, "apply site.yml --no-safe --keep-undo 0 -e v=v3");
    deploy(0, "v1");

    assertThat(plumb(0, "undo last")).contains("Commands not repeated");

    assertThat(file("log")).hasContent("v1\nv2\nv1\nv2\nv3\nv1");
  }

  @Test
  void leavesACommandPendingIfNoGoodApplyHasItsValues() {
    sh("printf good >~code");
    declareWith(
        "- {name: stamp, shell: 'echo ${v} >>~log', " + REPEATABLE + "}",
        "{" + CODE + ", notify: stamp}");
    deploy(0, "bad");

    assertThat(plumb(0, "undo last")).contains("Commands not repeated");
    deploy(0, "good");

    assertThat(file("log")).hasContent("bad\ngood");
  }

  @Test
  void restartsNoHostWithoutTheUndeclaredHandlerThatDrainsIt() {
    sh("printf '#!/bin/sh\\necho $1 >>~log' >~appctl; chmod +x ~appctl");
    String out =
        "- {name: leave, command: '~appctl out ${inventory_hostname}', delegate_to: localhost, listen: deploy}\n";
    String restart = "- {name: load, command: ~appctl restart, listen: deploy}\n";
    declareWith(out + restart, "{" + CODE + ", notify: deploy}");
    deploy(0, "good");
    deploy(0, "next");

    assertThat(plumb(6, "undo last")).contains("\"leave\" may take the host out of a balancer");
    assertThat(file("code")).hasContent("next");

    declareWith(restart + out, "{" + CODE + ", notify: deploy}");
    plumb(0, "undo last");
    assertThat(file("code")).hasContent("good");
  }

  @Test
  void restartsAfterALeftOutHandlerWhoseResultItAsksFor() {
    sh(
        "printf '#!/bin/sh\\necho $(cat ~code) >>~log' >~appctl; chmod +x ~appctl; ln -s /bin/true ~sshd");
    declareWith(
        """
        - {name: prepare, command: touch ~stamp, register: made, listen: deploy}
        - {name: load, shell: ~sshd -t && ~appctl reload, when: made.rc == 0, listen: deploy}
        """,
        "{" + CODE + ", notify: deploy}");
    deploy(0, "good");
    deploy(0, "next");

    plumb(0, "undo last");

    assertThat(file("log")).hasContent("good\nnext\ngood");
  }

  @Test
  void storesNoSecretAmongTheValues() {
    declareWith(
        "- {name: a, shell: ': ${v}a >~log', no_log: true, %s}\n- {name: b, shell: ': ${v}b >~log', %<s}"
            .formatted(REPEATABLE),
        "{copy: {dest: ~code, content: x}, notify: [a, b]}");
    String word = top.getFileName().toString();

    deploy(0, word);

    sh("test $(grep -rohF -e %sa -e %<sb %s/values | sort -u) = %1$sb".formatted(word, STATE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{copy: {dest: ~blocked, content: '${v}'}, vars: {plumb_kind: permanent}}",
        "{block: [{copy: {dest: ~blocked, content: '${v}'}}], vars: {plumb_kind: permanent}}",
        "{import_role: {name: block}, vars: {plumb_kind: permanent}}",
        "{include_role: {name: block}, vars: {plumb_kind: permanent}}"
      })
  void keepsAPermanentChangeUnlessTheUserUndoesIt(String task) {
    at.write("roles/block/tasks/main.yml", onHost("- copy: {dest: ~blocked, content: '${v}'}"));
    declare(task, "{" + CODE + "}", TEST);
    deploy(0, "good");

    deploy(3, "bad");
    assertThat(file("code")).hasContent("good");
    assertThat(file("blocked")).hasContent("bad");

    plumb(3, "apply site.yml --undo-on-failure -e v=worse");
    assertThat(file("blocked")).hasContent("bad");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", changed_when: false"})
  void goesNotBackAcrossAMigration(String more) {
    declare(
        "{" + CODE + "}",
        "{name: migrate, command: touch ~schema, vars: {plumb_kind: migration}" + more + "}",
        TEST);
    deploy(0, "good");

    assertThat(deploy(3, "bad")).contains("nothing goes back across \"migrate\"", "plumb undo ");
    assertThat(file("code")).hasContent("bad");

    plumb(0, "undo last --partial");
    assertThat(file("code")).hasContent("good");
  }

  @Test
  void undoesAFailedRunBesideACommandThatOnlyReads() {
    sh("printf good >~code; printf '#!/bin/sh' >~report; chmod +x ~report");
    declare("{" + CODE + "}", "{command: ~report, vars: {plumb_kind: read_only}}", "fail: {}");

    assertThat(deploy(3, "bad")).contains("one is undone.");

    assertThat(file("code")).hasContent("good");
  }

  @Test
  void namesInACheckWhatNoUndoTakesBack() {
    declareWith(
        "- {name: convert, command: touch ~schema}\n- {name: load, command: ~appctl restart}",
        "{" + CODE + ", notify: [convert, load]}",
        "{name: build, command: touch ~built, " + REPEATABLE + "}");

    assertThat(plumb(2, "check site.yml -e v=good").replaceFirst("(?s).*no undo takes", ""))
        .containsPattern("convert \\(\\S+\\): is neither taken back nor repeated")
        .contains("plumb_kind")
        .doesNotContain("load (", "build (");
  }

  @Test
  void namesNoRestartWhoseArgumentsACheckDoesNotKnow() {
    declare(
        "{name: pick, command: touch ~picked, register: it}",
        "{name: load, command: 'systemctl restart ${it.stdout}'}",
        "{name: other, command: 'touch ${it.stdout}'}",
        "{" + CODE + "}");

    assertThat(plumb(2, "check site.yml -e v=good").replaceFirst("(?s).*no undo takes", ""))
        .contains("other (")
        .doesNotContain("load (");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GIT_SSH=ssh cp ~code ~built", "cp ~code ~built # for pam and nft"})
  void takesNoWordOfABuildForAChangeOfTheWayIn(String line) {
    sh("printf good >~code");
    declare("{" + CODE + "}", "{shell: '%s', %s}".formatted(line, REPEATABLE), "fail: {}");

    assertThat(deploy(3, "bad")).contains("one is undone.");

    assertThat(file("built")).hasContent("good");
  }

  @Test
  void refusesAnUnknownKindBeforeAnyChange() {
    declare("first", "{command: touch ~built, vars: {plumb_kind: repeatible}}");

    assertThat(deploy(5, "good")).contains("Unknown kind of task", "repeatable");

    assertThat(files()).isEmpty();
  }
}
