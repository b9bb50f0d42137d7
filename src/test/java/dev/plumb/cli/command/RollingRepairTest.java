package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair restarts a batch only after the health checks of the earlier ones have passed. */
@Tag("slow")
class RollingRepairTest {
  private static final String[] HOSTS = {"-i", "a,b,c,d,e"};

  private static final String SLURP =
      "{slurp: {src: '@.up'}, register: r, until: '!r.failed', retries: TRIES, delay: 0.1}";
  private static final String WAIT = "wait_for: {path: '@.up', timeout: SECONDS}";
  private static final String COMMAND =
      "{shell: 'sh -c \"test -e @.up\"', changed_when: false, register: r, until: r.rc == 0, retries: TRIES, delay: 0.1}";
  private static final String ASSERT =
      "{command: 'cat @.up', register: r, until: r.rc == 0, failed_when: false, retries: TRIES, delay: 0.1}\n"
          + "  - assert: {that: r.rc == 0}";
  private static final String UNDECLARED = "shell: 'sh -c \"true @\"'";

  private final Path root;
  private final LocalCheckout project;

  RollingRepairTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
    // A service that is slow to start if HOST.slow exists, and never starts if HOST.broken does.
    Files.writeString(
        root.resolve("restart"),
        """
        cd "${1%/*}"; host=${1##*/}
        rm -f $host.up; echo "down $host" >>log
        start() { echo "up $host" >>log; echo ok >$host.up; }
        if [ -e $host.slow ]; then (sleep 1; start) >/dev/null 2>&1 </dev/null &
        elif [ ! -e $host.broken ]; then start; fi
        """);
  }

  private void declare(String play, String health, boolean isPatient) throws IOException {
    Files.writeString(
        root.resolve("site.yml"),
        """
        - %s
          gather_facts: false
          handlers: [{name: restart, command: 'sh %s/restart @'}]
          tasks:
          - {copy: {dest: '@.conf', content: good}, notify: restart}
          - meta: flush_handlers
          - %s
        """
            .formatted(play.replace(", ", "\n  "), root, health)
            .replace("@", root + "/${inventory_hostname}")
            .replace("TRIES", isPatient ? "600" : "1")
            .replace("SECONDS", isPatient ? "60" : "1"));
  }

  private void apply(String play, String health, boolean isPatient) throws IOException {
    declare(play, health, isPatient);
    assertThat(project.run("apply", HOSTS)).as(project.output()).isZero();
    write("log");
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.writeString(root.resolve(name), "");
    }
  }

  private void assertLog(String... lines) throws IOException {
    assertThat(Files.readAllLines(root.resolve("log")))
        .as(project.output())
        .isEqualTo(List.of(lines));
  }

  @ParameterizedTest
  @ValueSource(strings = {SLURP, WAIT, COMMAND, ASSERT})
  void waitsForEachBatch(String health) throws Exception {
    apply("hosts: a:b, serial: 1", health, true);
    write("a.conf", "b.conf", "a.slow");

    project.repair(1, HOSTS);

    assertLog("down a", "up a", "down b", "up b");
  }

  @ParameterizedTest
  @ValueSource(strings = {SLURP, WAIT, COMMAND, ASSERT})
  void restartsNoOtherHostWhileOneIsDown(String health) throws Exception {
    apply("hosts: a:b, serial: 1", health, false);
    write("a.conf", "b.conf", "a.broken");

    project.repair(2, HOSTS);

    assertThat(Files.readAllLines(root.resolve("log"))).as(project.output()).containsOnly("down a");
    assertThat(project.output()).contains("1 failed").doesNotContain("Run not finished");
  }

  @Test
  void stopsAfterABatchThatFailedInPart() throws Exception {
    apply("hosts: a:b:c, serial: 2", SLURP, false);
    write("a.conf", "c.conf", "a.broken");

    project.repair(1, HOSTS);

    assertLog("down a");
  }

  @Test
  void passesAnIgnoredFailure() throws Exception {
    apply(
        "hosts: a:b, serial: 1", SLURP.replace("register", "ignore_errors: true, register"), false);
    write("a.conf", "b.conf", "a.broken");

    project.repair(1, HOSTS);

    assertLog("down a", "down b", "up b");
  }

  @Test
  void leavesLaterBatchesIfItCannotRunAHealthCheck() throws Exception {
    apply("hosts: a:b, serial: 1", "{" + UNDECLARED + ", register: r, until: r.rc == 0}", false);
    write("a.conf", "b.conf");

    project.repair(2, HOSTS);

    assertLog("down a", "up a");
    assertThat(project.output())
        .contains("Warning: Later batches not repaired", "changed_when: false");
  }

  @Test
  void leavesLaterBatchesIfAHealthCheckNeedsTheOutputOfACommand() throws Exception {
    String output = "{" + UNDECLARED + ", register: suffix}\n  - ";
    apply("hosts: a:b, serial: 1", output + SLURP.replace(".up", ".up${suffix.stdout}"), false);
    write("a.conf", "b.conf");

    project.repair(2, HOSTS);

    assertLog("down a", "up a");
    assertThat(project.output()).contains("needs a result that a repair does not have on a");
  }

  @Test
  void restartsOneBatchInEachRoundBeforeACommandThatItCannotRun() throws Exception {
    apply("hosts: a:b:c:d:e, serial: 1", UNDECLARED, false);
    write("a.conf", "b.conf", "c.conf", "d.conf", "e.conf");

    project.repair(1, HOSTS);
    assertLog("down a", "up a");

    write("log");
    project.repair(4, HOSTS);
    assertLog("down b", "up b", "down c", "up c", "down d", "up d", "down e", "up e");
  }

  @Test
  void repairsFilesBesideAHealthCheckThatNeedsAPendingChange() throws Exception {
    String other = "copy: {dest: '@.other', content: good}\n  - ";
    apply("hosts: a:b, serial: 1", other + SLURP, false);
    declare(
        "hosts: a:b, serial: 1",
        other + "copy: {dest: '@.new', content: x}\n  - " + SLURP.replace(".up", ".new"),
        false);
    write("b.other", "b.conf");

    project.repair(1, HOSTS);

    assertLog();
    assertThat(root.resolve("b.other")).hasContent("good");
    assertThat(project.output()).doesNotContain("failed=1");
  }

  @Test
  void waitsWithoutBatchesToo() throws Exception {
    apply("hosts: a", WAIT, true);
    write("a.conf", "a.slow");

    project.repair(1, HOSTS);

    assertLog("down a", "up a");
    assertThat(project.output()).doesNotContain("Timed out");
  }
}
