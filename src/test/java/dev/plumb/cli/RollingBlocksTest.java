package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks and handlers with {@code serial}. The program svc logs each call with its host. */
@Tag("slow")
class RollingBlocksTest extends TeamFixture {

  private static final String CONFIGURE =
      "{name: configure, copy: {dest: '~HOST.conf', content: \"${release!'v1'}\"}, notify: deploy}";
  private static final String STEPS = "[{command: ~svc out HOST}, {command: ~svc restart HOST}]";
  private static final String ROLLING_HANDLER =
      "tasks: [" + CONFIGURE + "], handlers: [{name: deploy, serial: 1, block: " + STEPS + "}]";
  private static final String IN_TURN = "out-a restart-a out-b restart-b out-c restart-c";

  RollingBlocksTest(@TempDir Path top) {
    super(top);
    at.write("hosts", "a\nb\nc\n");
    sh("printf '#!/bin/sh\necho $1-$2 >>~log; test ! -e ~$1-$2.fails' >~svc; chmod +x ~svc");
    sh("touch ~log");
  }

  private void site(String play) {
    at.write("site.yml", text("- {hosts: all, gather_facts: false, " + play + "}\n"));
  }

  private String text(String yaml) {
    return onHost(
        yaml.replaceAll("~svc (\\w+) HOST", "'$0'").replace("HOST", "${inventory_hostname}"));
  }

  /** Returns the calls since the last look. */
  private String calls() throws IOException {
    Path log = top.resolve("h/log");
    String all = String.join(" ", Files.readAllLines(log));
    Files.writeString(log, "");
    return all;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tasks: [{serial: 1, block: STEPS}]",
        "strategy: free, tasks: [{ping: }, {serial: 1, block: STEPS}, {ping: }]",
        "tasks: [{serial: '34%', block: [{include_tasks: steps.yml}]}]",
        "tasks: [{serial: '${size}', vars: {size: 1}, block: [{include_tasks: \"${'steps'}.yml\"}]}]",
        "tasks: [{serial: 2, block: [{serial: 1, block: STEPS}]}]",
        "serial: 2, tasks: [{serial: 1, block: STEPS}]",
        "tasks: [{serial: 1, loop: [out, restart], block: [{command: '~svc ${item} HOST'}]}]",
        "tasks: [{serial: 1, block: [{command: ~svc out HOST}], always: [{command: ~svc restart HOST}]}]",
        "tasks: [CONFIGURE, {serial: 1, block: [{meta: flush_handlers}]}], handlers: [{name: deploy, import_tasks: steps.yml}]",
        "tasks: [CONFIGURE], handlers: [{name: deploy, serial: 1, block: STEPS}]",
        "tasks: [CONFIGURE], handlers: [{listen: deploy, serial: 1, block: STEPS}]",
        "tasks: [CONFIGURE], handlers: [{name: deploy, serial: 1, include_tasks: steps.yml}]",
        "tasks: [CONFIGURE], handlers: [{name: x, listen: deploy, serial: 1, include_tasks: steps.yml}]",
        "tasks: [CONFIGURE], handlers: [{name: deploy, serial: 1, command: ~svc out HOST, notify: next}, {name: next, serial: '1', command: ~svc restart HOST}]",
        "tasks: [CONFIGURE], handlers: [{name: x, listen: deploy, serial: 1, command: ~svc out HOST}, {name: other, ping: }, {name: z, listen: deploy, serial: 1, command: ~svc restart HOST}]",
      })
  void finishesEachHostBeforeTheNext(String play) throws IOException {
    at.write("steps.yml", text(STEPS));
    site(play.replace("STEPS", STEPS).replace("CONFIGURE", CONFIGURE));

    plumb(0, "apply site.yml");

    assertThat(calls()).isEqualTo(IN_TURN);
  }

  @Test
  void configuresAllHostsFirstAndMakesNoLaterChangeEarly() throws IOException {
    site(
        """
        tasks: [{copy: {dest: '~HOST.1', content: x}}, {serial: 1, block: [
            {copy: {dest: '~HOST.2', content: x}}, {shell: 'cd ~; echo ?.? >>log'}, {copy: {dest: '~HOST.3', content: x}}]},
            {copy: {dest: '~HOST.4', content: x}}]\
        """);

    plumb(0, "apply site.yml");

    assertThat(Files.readAllLines(top.resolve("h/log")))
        .containsExactly(
            "a.1 a.2 b.1 c.1", "a.1 a.2 a.3 b.1 b.2 c.1", "a.1 a.2 a.3 b.1 b.2 b.3 c.1 c.2");
  }

  @Test
  void runsOnceInEachBatchAndNamesItsHosts() throws IOException {
    site(
        "tasks: [{serial: [1, 2], block: [{run_once: true, command: \"~svc in ${ansible_play_batch?join('')}\"}]},"
            + " {run_once: true, command: \"~svc after ${ansible_play_batch?join('')}\"}]");

    plumb(0, "apply site.yml");

    assertThat(calls()).isEqualTo("in-a in-bc after-abc");
  }

  @Test
  void rollsOnlyTheNotifiedHostsAndNoOtherHandler() throws IOException {
    sh("printf v1 >~b.conf");
    site(
        ROLLING_HANDLER.replace(
            "handlers: [",
            "handlers: [{listen: deploy, run_once: true, command: ~svc once all}, "));

    plumb(0, "apply site.yml");

    assertThat(calls()).isEqualTo("once-all out-a restart-a out-c restart-c");
  }

  @ParameterizedTest
  @CsvSource({"'', out-b restart-b out-c restart-c", "' --force-handlers', out-c restart-c"})
  void stopsAfterAFailedBatchAndCatchesUpInTheNextApply(String option, String rest)
      throws IOException {
    site(ROLLING_HANDLER);
    sh("touch ~restart-b.fails");

    assertThat(plumb(3, "apply site.yml" + option))
        .contains("The later batches have not begun, because b failed.");
    assertThat(calls()).isEqualTo("out-a restart-a out-b restart-b");

    sh("rm ~restart-b.fails");
    plumb(0, "apply site.yml");
    assertThat(calls()).isEqualTo(rest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | tasks: [ROLL, {command: ~svc later HOST}]                        | out-a out-b later-a
          3 | tasks: [ROLL]}\\n- {hosts: a, tasks: [{command: ~svc later HOST}] | out-a out-b
          3 | max_fail_percentage: 50, tasks: [ROLL]                           | out-a out-b out-c
          3 | max_fail_percentage: 10, tasks: [ROLL]                           | out-a out-b
          0 | tasks: [{ignore_errors: true, block: [ROLL]}]                    | out-a out-b out-c
          0 | tasks: [{serial: 1, block: [OUT], rescue: [{command: ~svc back HOST}]}] | out-a out-b back-b out-c
          6 | tasks: [{block: [ROLL], rescue: [{command: ~svc back HOST}]}]    | out-a out-b back-b
          3 | tasks: [{serial: 1, block: [OUT], always: [{command: ~svc back HOST}]}] | out-a back-a out-b back-b
          """)
  void decidesWhatFollowsAFailure(int status, String play, String expected) throws IOException {
    site(
        play.replace("\\n", "\n")
            .replace("ROLL", "{serial: 1, block: [OUT]}")
            .replace("OUT", "{command: ~svc out HOST}"));
    sh("touch ~out-b.fails");

    plumb(status, "apply site.yml");

    assertThat(calls()).isEqualTo(expected);
  }

  @Test
  void checksAndAppliesAPlan() throws IOException {
    site(ROLLING_HANDLER);

    plumb(2, "plan site.yml -o ~plan");
    assertThat(calls()).isEmpty();
    plumb(0, "apply --plan ~plan --allow-declared");

    assertThat(calls()).isEqualTo(IN_TURN);
    plumb(0, "check site.yml");
  }

  @Test
  void asksTheHealthBetweenBatchesAndUndoesTheWaitingHosts() throws IOException {
    site(
        "tasks: ["
            + CONFIGURE
            + "], handlers: [{name: deploy, serial: 1, command: ~svc restart HOST}]");
    sh("echo 'test $1 != restart || cp ~$2.conf ~$2.running' | sed -i '1r /dev/stdin' ~svc");
    plumb(0, "apply site.yml");
    calls();
    sh("echo 'health: health.yml' >>plumb.yml");
    at.write("health.yml", text("- {hosts: all, tasks: [{command: 'grep -q v ~HOST.running'}]}"));

    assertThat(plumb(3, "apply site.yml --safe --settle 0 -e release=bad"))
        .contains("Health check failed", "a, b, c are undone");

    assertThat(calls()).isEqualTo("restart-a restart-a");
    for (String file : new String[] {"a.running", "a.conf", "b.conf", "c.conf"}) {
      assertThat(top.resolve("h").resolve(file)).hasContent("v1");
    }
    plumb(0, "check site.yml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tasks: [CONFIGURE], handlers: [{name: deploy, serial: 1, block: STEPS}]",
        "tasks: [CONFIGURE, {serial: 1, block: [{meta: flush_handlers}]}], handlers: [{name: deploy, import_tasks: steps.yml}]"
      })
  void keepsTheBatchesInAnUndoAndAPrune(String written) throws IOException {
    String steps = "[{name: x, command: ~svc reload HOST}, {name: z, command: ~svc restart HOST}]";
    String inTurn = IN_TURN.replace("out", "reload");
    String play = written.replace("STEPS", steps);
    at.write("steps.yml", text(steps));
    site(play.replace("CONFIGURE", CONFIGURE));
    commit();
    plumb(0, "apply site.yml");
    plumb(0, "apply site.yml -e release=v2");
    calls();

    plumb(0, "undo last");
    assertThat(calls()).isEqualTo(inTurn);
    assertThat(top.resolve("h/c.conf")).hasContent("v1");

    site(play.replace("CONFIGURE", "{ping: }"));
    commit();
    prune();
    assertThat(calls()).isEqualTo(inTurn);
    assertThat(files()).doesNotContain("c.conf");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tasks: [CONFIGURE], handlers: [{name: deploy, serial: 1, command: ~svc restart HOST}]",
        "tasks: [CONFIGURE, {serial: 1, block: [{meta: flush_handlers}]}], handlers: [{name: deploy, command: ~svc restart HOST}]"
      })
  void stopsTheHandlersOfAPruneAfterAFailedBatch(String play) throws IOException {
    site(play.replace("CONFIGURE", CONFIGURE));
    commit();
    plumb(0, "apply site.yml");
    site(play.replace("CONFIGURE", "{ping: }"));
    commit();
    calls();
    sh("touch ~restart-a.fails");

    assertThat(plumb(3, "prune site.yml -y")).contains("Earlier batch failed");
    assertThat(calls()).isEqualTo("restart-a");

    sh("rm ~restart-a.fails");
    plumb(0, "apply site.yml");
    assertThat(calls()).isEqualTo("restart-a restart-b restart-c");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5 | {serial: 1, ping: }                    | applies to a play, a block or a handler
          5 | {serial: 1, include_tasks: none.yml}   | applies to a play, a block or a handler
          5 | {serial: one, block: [{ping: }]}       | must be a number of hosts or a percentage
          3 | {serial: "${'x'}", block: [{ping: }]}  | must be a number of hosts or a percentage
          """)
  void refusesAMisplacedOrInvalidSize(int status, String task, String message) {
    site("tasks: [" + task + "]");

    assertThat(plumb(status, "apply site.yml")).contains(message);
  }
}
