package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules in YAML that have a script, refuse, or observe a resource. */
class ModuleScriptsTest {

  private Project project;

  @BeforeEach
  void writeModules(@TempDir Path folder) {
    project = new Project(folder);
    project.write("modules/read.sh", "#!/bin/sh\n[ ! -e \"${1}\" ] || cat \"$1\"\n");
    project.write("modules/write.sh", "printf %s \"$2\" >\"$1\"\n");
    String start =
        """
        doc: Keeps a text.
        args:
          path: {type: path, doc: The file., example: /a}
          text: {doc: Its text., example: a}
        probes:
          found: {script: [read.sh, "${path}"]}
        properties:
          text:
            now: found
            wanted: text
        """;
    String steps = "    steps: [{script: [write.sh, '${path}', '${text}']}]\n";
    project.write(
        "modules/source.yml", start + steps + "footprint: [{resource: picture, name: one}]\n");
    project.write(
        "modules/follower.yml", start + steps + "footprint: [{observes: picture, name: one}]\n");
    project.write("modules/by_hand.yml", start + "    refuse: Write ${text} there yourself.\n");
  }

  private String task(String module, String file, String text) {
    return "- %s: {path: '%s', text: '%s'}\n".formatted(module, project.path(file), text);
  }

  @Test
  void passesWordsToItsScriptsAsText() {
    String task = task("source", "a b", "$(id) \"x\"");

    assertThat(project.run("apply", task)).as(project::output).isZero();

    assertThat(project.file("a b")).hasContent("$(id) \"x\"");
    assertThat(project.run("check", task)).as(project::output).isZero();
  }

  @Test
  void reportsAScriptOfAnotherLanguageBeforeTheRun() {
    project.write("modules/read.sh", "#!/usr/bin/python3\n");

    assertThat(project.run("check", task("source", "a", "x"))).isEqualTo(5);
    assertThat(project.output()).contains("must be a script of sh, dash or bash");
  }

  @Test
  void refusesWithItsMessage() {
    project.write("a", "old");

    assertThat(project.run("check", task("by_hand", "a", "new"))).as(project::output).isEqualTo(2);
    assertThat(project.output()).contains("(an apply refuses)", "Write new there yourself.");
    assertThat(project.run("apply", task("by_hand", "a", "new"))).isEqualTo(3);
    assertThat(project.output()).contains("Write new there yourself.").doesNotContain("status 1");
    assertThat(project.run("apply", task("by_hand", "a", "old"))).isZero();
  }

  @Test
  void isUnknownAfterAChangeOfWhatItObserves() {
    project.write("a", "old");
    project.write("b", "same");
    String follower = task("follower", "b", "same");

    assertThat(project.run("check", task("source", "a", "old") + follower)).isZero();
    assertThat(project.output()).contains("unknown=0");
    assertThat(project.run("check", task("source", "a", "new") + follower)).isEqualTo(2);
    assertThat(project.output()).contains("changes the picture one", "unknown=1");
  }
}
