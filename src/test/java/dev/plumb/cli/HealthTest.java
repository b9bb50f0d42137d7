package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The project's own questions before and after a change. */
@Tag("slow")
class HealthTest {

  private static final String ANSWERS = "- {name: site answers, command: grep -q good @settings}\n";

  private final Project project;

  HealthTest(@TempDir Path folder) {
    project = new Project(folder);
    project.write("plumb.yml", "health: health.yml\n");
    project.write("settings", "good");
  }

  private String located(String text) {
    return text.replace("@", project.path("") + "/");
  }

  private void health(String tasks) {
    project.write(
        "health.yml", located("- hosts: all\n  gather_facts: false\n  tasks:\n" + tasks.indent(4)));
  }

  private int apply(String content, String... options) {
    return project.run(
        "apply",
        located("- {copy: {dest: \"@settings\", content: %s}, tags: web}".formatted(content)),
        options);
  }

  @Test
  void undoesAChangeAfterWhichATaskFailsThatPassedBefore() {
    health("- {name: never works, command: 'false'}\n" + ANSWERS);

    assertThat(apply("bad", "--safe", "--tags", "web")).as(project::output).isEqualTo(3);

    assertThat(project.file("settings")).hasContent("good");
    assertThat(project.output())
        .contains(
            "Error: Health check failed",
            "health check \"site answers\" on localhost failed, and works again.",
            "\"never works\" on localhost fails, as before the run.");
  }

  @Test
  @Tag("long")
  void asksTheFirstChangedBatchAtTheEndOfItsTime() {
    health(ANSWERS);
    String site =
        project.write(
            "site.yml",
            located(
                """
                - hosts: all
                  serial: 1
                  gather_facts: false
                  tasks:
                    - shell: setsid -f sh -c 'sleep 7; echo bad >@settings' >/dev/null 2>&1
                      when: inventory_hostname != "a"
                """));

    project.plumb("apply", site, "-c", "local", "-i", "a,b,c", "--safe", "--settle", "auto");

    assertThat(project.output())
        .contains("on b passed before the run", "Not attempted because other hosts failed: c");
  }

  @Test
  void undoesWithoutAnyOption() {
    health(ANSWERS);

    assertThat(apply("bad")).as(project::output).isEqualTo(3);

    assertThat(project.output()).contains("Error: Health check failed");
    assertThat(project.file("settings")).hasContent("good");
  }

  @Test
  void acceptsAChangeThatRepairsATask() {
    project.write("settings", "bad");
    health(ANSWERS);

    assertThat(apply("good", "--safe")).as(project::output).isZero();

    assertThat(project.output()).doesNotContain("Health");
  }

  @Test
  void asksAgainWhileAServiceWarmsUp() {
    health("- shell: grep -q good @settings || test -e @warm || { touch @warm; false; }\n");

    assertThat(apply("better", "--safe")).as(project::output).isZero();
  }

  @Test
  void asksOnceIfNothingChangesAndNeverInACheck() {
    health("- shell: echo >>@asked\n");

    assertThat(apply("good", "--safe")).as(project::output).isZero();
    assertThat(apply("bad", "--check")).isEqualTo(2);
    assertThat(apply("bad", "--no-safe")).isZero();

    assertThat(project.file("asked")).hasContent("\n");
  }

  @Test
  void letsNoModuleOfItChangeAHost() {
    health("- copy: {dest: \"@written\", content: x}\n");

    assertThat(apply("better", "--safe")).as(project::output).isZero();

    assertThat(project.file("written")).doesNotExist();
    assertThat(project.output()).contains("a health playbook only reads");
  }

  @Test
  void refusesAMissingFileAndAWrongOne() {
    assertThat(apply("better", "--safe")).as(project::output).isEqualTo(5);
    assertThat(project.output()).contains("Health playbook not found", "health.yml does not exist");

    health("- no_such_module: {}\n");
    assertThat(apply("best", "--safe")).as(project::output).isEqualTo(5);
    assertThat(project.file("settings")).hasContent("good");
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "localhost"})
  void protectsHostsThatItDoesNotAskAbout(String asked) {
    project.write(
        "health.yml",
        "- {hosts: %s, gather_facts: false, tasks: [command: 'true']}".formatted(asked));
    String hosts = project.write("hosts.ini", "[web]\nweb1\n[db]\ndb1\ndb2\n");
    String site =
        project.write(
            "site.yml",
            located(
                """
                - hosts: db
                  serial: 1
                  gather_facts: false
                  tasks:
                    - copy: {dest: "@${inventory_hostname}", content: "${version}"}
                    - {fail: {msg: the real error}, when: version == 'bad'}
                """));
    String apply =
        "apply %s --safe -c local --lock-timeout 600 -i %s -e version=".formatted(site, hosts);

    assertThat(project.plumb((apply + "one --limit db1").split(" "))).as(project::output).isZero();
    assertThat(project.plumb((apply + "two").split(" "))).as(project::output).isZero();
    assertThat(project.file("db2")).hasContent("two");
    assertThat(project.plumb((apply + "bad").split(" "))).as(project::output).isEqualTo(3);
    assertThat(project.output()).contains("the real error", "db1 is undone");
    assertThat(project.file("db1")).hasContent("two");
  }

  private int roll(String content) {
    project.write("one", "good");
    project.write("two", "good");
    String site =
        project.write(
            "site.yml",
            located(
                "- {hosts: all, serial: 1, gather_facts: false, tasks: [{copy: {dest: \"@${inventory_hostname}\", content: %s}}]}"
                    .formatted(content)));
    return project.plumb(
        "apply", site, "--safe", "-c", "local", "-i", "one,two", "--lock-timeout", "600");
  }

  @Test
  void letsABatchUseTheResultsOfOtherHosts() {
    health(
        "- {command: id, register: said}\n- assert: {that: hostvars.two.said.rc + hostvars.one.said.rc == 0}\n");

    assertThat(roll("better")).as(project::output).isZero();
  }

  @Test
  void stopsARolloutThatOnlyTheControlMachineSeesFail() {
    project.write(
        "health.yml",
        located(
            "- {hosts: localhost, gather_facts: false, tasks: [{command: grep -q good @one}]}"));

    assertThat(roll("bad")).as(project::output).isEqualTo(3);

    assertThat(project.output()).contains("Not attempted because other hosts failed: two");
    assertThat(project.file("one")).hasContent("good");
  }
}
