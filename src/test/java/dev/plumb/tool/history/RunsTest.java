package dev.plumb.tool.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.process.PlumbProcess;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs on a host that is this machine, and the records that they leave. */
class RunsTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void writeProject() throws IOException {
    write("hosts.yml", "all: {hosts: {a: {ansible_connection: local}}}");
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {name: always, command: "true"}
            - {name: message, copy: {content: "${text}", dest: "%s/a.txt"}}
        """
            .formatted(folder));
  }

  @Test
  void quotesTheCommandLineOfARun() {
    plumb("check", file("site.yml"), "-i", file("hosts.yml"), "-e", "text=1 other=2");

    assertThat(output("runs")).contains("--extra-vars 'text=1 other=2'");
  }

  @Test
  void selectsTheRunsOfAnInventoryButNotByTheSetting() throws IOException {
    Files.createDirectory(folder.resolve("production"));
    write("production/hosts.yml", "all: {hosts: {b: {ansible_connection: local}}}");
    write("plumb.yml", "inventory: " + file("hosts.yml"));
    plumb("check", file("site.yml"), "-i", file("production/hosts.yml"), "-e", "text=live");
    plumb("check", file("site.yml"), "-e", "text=trial");

    assertThat(output("runs")).contains("text=live", "text=trial");
    assertThat(output("runs", "-i", "./production/")).contains("text=live").hasLineCount(1);
    assertThat(output("runs", "-i", "hosts.yml")).contains("text=trial").hasLineCount(1);
    assertThat(output("runs", "show", "last")).contains("\na : ");
    assertThat(output("runs", "show", "last", "-i", "production")).contains("\nb : ");
    assertThat(output("runs", "-i", "prod")).isEqualTo("No recorded runs.\n");
    assertThat(plumb("runs", "show", "last", "-i", "prod")).isEqualTo(5);
    assertThat(output()).contains("No recorded run has the inventory prod.");
  }

  @Test
  void listsShowsAndComparesRuns() throws IOException {
    assertThat(apply("one")).isZero();
    assertThat(apply("two")).isZero();
    assertThat(plumb("check", file("site.yml"), "-i", file("hosts.yml"), "-e", "text=two"))
        .isEqualTo(2);
    List<String> ids = ids();

    assertThat(output("runs").lines().map(line -> line.substring(22, 41)))
        .containsExactly("differs       check", "done          apply", "done          apply");
    assertThat(output("runs", "show", ids.get(1))).contains("changed", "message");
    assertThat(output("runs", "diff", ids.get(2), ids.get(1)))
        .startsWith("a  message\n  - changed: content absent -> sha256:")
        .doesNotContain("always");
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.resolve(".plumb/runs").resolve(ids.get(0)))))
        .isEqualTo("rwx------");
  }

  @Test
  void namesTasksThatChangeInEachRunAndThatFlap() throws IOException {
    for (String text : List.of("one", "one", "two", "two", "three")) {
      write("text.yml", "text: " + text);
      assertThat(applyFile()).isZero();
    }
    plumb("check", file("site.yml"), "-i", file("hosts.yml"), "-e", "text=two");
    assertThat(plumb("runs", "--format", "json")).isEqualTo(5);
    assertThat(output("runs"))
        .endsWith(
            "\na  always: changed in each of the last 5 runs\na  message: changed again after it was in sync\n");
  }

  @Test
  void resumesAKilledRun() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - {name: before, copy: {content: "${text}", dest: "%1$s/before"}}
            - {name: wait, shell: "touch reached; while [ -e reached ] && [ ! -e go ]; do sleep 0.1; done", args: {chdir: "%1$s"}}
            - {name: after, copy: {content: "${text}", dest: "%1$s/after"}}
        """
            .formatted(folder));
    PlumbProcess.killWhenExists(
        folder.resolve("reached"),
        folder,
        "apply",
        file("site.yml"),
        "-i",
        file("hosts.yml"),
        "-e",
        "text=one");
    write("go", "");
    write("before", "changed meanwhile");
    String id = ids().getFirst();
    assertThat(output("runs")).contains(id + "   interrupted");
    assertThat(output("runs", "show", id, "--report", "json=" + file("killed.json")))
        .contains("before", "Interrupted", "changed=1");
    assertThat(folder.resolve("killed.json")).content().contains("before");

    assertThat(plumb("apply", "--resume", id, "--lock-timeout", "60")).isZero();
    assertThat(folder.resolve("before")).hasContent("one");
    assertThat(folder.resolve("after")).hasContent("one");
    assertThat(plumb("apply", "--resume", ids().getFirst())).isEqualTo(5);
    assertThat(output()).contains("Nothing to resume");
  }

  @Test
  void anotherProcessWithTheNumberOfAKilledOneIsNotTheRun() throws IOException {
    write("text.yml", "text: one");
    applyFile();
    String id = ids().getFirst();
    Path events = folder.resolve(".plumb/runs").resolve(id).resolve(RunHistory.EVENTS);
    String unfinished =
        Files.readString(events).replaceFirst("(?m)^.*run_ended.*\n", "{\"time\":\"2026-12");
    Files.writeString(events, unfinished);
    assertThat(output("runs")).contains(id + "   running");
    Files.writeString(events, unfinished.replaceFirst("started\":\"20..", "started\":\"1999"));
    assertThat(output("runs")).contains(id + "   interrupted");
  }

  @Test
  void recordsNoSecretAndAsksForItAgain() throws IOException {
    write("site.yml", "- {hosts: all, tasks: [{fail: {msg: \"${db_password}\"}}]}");
    assertThat(
            plumb("apply", file("site.yml"), "-i", file("hosts.yml"), "-e", "db_password=sesame"))
        .isEqualTo(3);
    String id = ids().getFirst();
    assertThat(folder.resolve(".plumb/runs").resolve(id).resolve(RunHistory.EVENTS))
        .content()
        .contains("db_password=********")
        .doesNotContain("sesame");
    assertThat(plumb("apply", "--resume", id)).isEqualTo(5);
    assertThat(output()).contains("Variable missing");
    assertThat(plumb("apply", "--resume", id, "-e", "db_password=sesame")).isEqualTo(3);
  }

  @Test
  void resumesWithTheVariablesBesideASecret() throws IOException {
    write(
        "site.yml",
        "- {hosts: all, vars: {stage: dev, db_password: none}, tasks: [{fail: {msg: 'in ${stage}'}}]}");
    plumb(
        "apply", file("site.yml"), "-i", file("hosts.yml"), "-e", "stage=prod db_password=sesame");
    String id = ids().getFirst();
    assertThat(plumb("apply", "--resume", id, "-e", "other=1")).isEqualTo(5);
    out.reset();
    assertThat(plumb("apply", "--resume", id, "-e", "db_password=sesame")).isEqualTo(3);
    assertThat(output()).contains("in prod");
    write(".plumb/runs/" + id + "/" + RunHistory.EVENTS, "");
    assertThat(plumb("apply", "--resume", id)).isEqualTo(5);
  }

  @Test
  void keepsTheLatestRunsAndReadsOnlyThoseThatItLists() throws IOException {
    write("text.yml", "text: one");
    applyFile();
    Path runs = folder.resolve(".plumb/runs");
    String first = Files.readString(runs.resolve(ids().getFirst()).resolve(RunHistory.EVENTS));
    for (int i = 0; i < 10_000; i++) {
      Path copy = Files.createDirectory(runs.resolve("20200101-000000-%05d".formatted(i)));
      // Each record of another format gets a line if it is read.
      Files.writeString(copy.resolve(RunHistory.EVENTS), i < 9971 ? "{\"plumb_run\":2}" : first);
    }
    assertThat(output("runs")).contains("and 9971 earlier runs: --all").doesNotContain("format 2");
    assertThat(output("runs", "--all").lines().filter(line -> line.contains("format 2")).count())
        .isEqualTo(9971);

    write("plumb.yml", "keep_runs: 3");
    applyFile();
    assertThat(ids()).hasSize(3).element(2).isEqualTo("20200101-000000-09999");
  }

  private List<String> ids() {
    return new RunHistory(TestEnvironments.silent(folder)).ids();
  }

  private int apply(String text) {
    return plumb("apply", file("site.yml"), "-i", file("hosts.yml"), "-e", "text=" + text);
  }

  private int applyFile() {
    return plumb("apply", file("site.yml"), "-i", file("hosts.yml"), "-e", "@" + file("text.yml"));
  }

  private int plumb(String... args) {
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(TestEnvironments.of(both, both, false, Map.of(), folder, Optional.empty()))
        .run(args);
  }

  private String output(String... args) {
    out.reset();
    assertThat(plumb(args)).isZero();
    return output();
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
