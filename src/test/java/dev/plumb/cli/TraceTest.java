package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What -vv, -vvv and --profile show of a run on the control machine. */
class TraceTest {

  private static final String TWO_COMMANDS =
      """
      - name: reads
        command: sh -c 'echo seen; echo warned >&2'
        changed_when: false
        check_mode: false
        register: first
      - name: uses
        stat: {path: "DIR/${first.stdout}"}
      - name: acts
        command: sh -c 'exit 3'
        ignore_errors: true
      """;

  @TempDir private Path folder;

  private String plumb(String... words) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    int status =
        new Cli(TestEnvironments.of(out, out, false, Map.of(), folder, Optional.empty()))
            .run(words);
    return bytes.toString(StandardCharsets.UTF_8).replace(folder + "/", "")
        + "exit "
        + status
        + "\n";
  }

  private String run(String command, String tasks, String... options) throws IOException {
    Path playbook = folder.resolve("site.yml");
    Files.writeString(
        playbook, "- hosts: all\n  tasks:\n" + tasks.replace("DIR", folder.toString()).indent(4));
    List<String> words =
        new ArrayList<>(List.of(command, playbook.toString(), "-i", "here,", "-c", "local"));
    // Tests of other checkouts may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    words.addAll(List.of(options));
    return plumb(words.toArray(String[]::new)).replaceAll(" *[0-9]+\\.[0-9]{3} s", " TIME");
  }

  @Test
  void printsEachCommandWithItsStatusTimeAndOutput() throws IOException {
    assertThat(run("apply", TWO_COMMANDS, "-vv", "--no-safe", "--keep-undo=0"))
        .contains(
            """
            [here] round trip, TIME: first probes
            [here]   task "reads" (site.yml:3:7)
            [here]     probe: sh -c echo seen; echo warned >&2
            [here]       status 0, TIME
            [here]       out: seen
            [here]       err: warned
            """,
            """
            [here]   task "acts" (site.yml:10:7)
            [here]     step: list the services
            [here]       status 0, TIME
            [here]     step: sh -c exit 3
            [here]       status 3, TIME
            """)
        .doesNotContain("starting a shell");
  }

  @Test
  void sendsNoWriteAsAProbe() throws IOException {
    assertThat(run("apply", "- copy: {dest: DIR/made, content: x}\n", "-vv"))
        .contains("step: record the last-applied state")
        .doesNotContain("probe: record");
  }

  @Test
  void printsNoCommandWithOneVAndTheConnectionWithThree() throws IOException {
    assertThat(run("check", TWO_COMMANDS, "-v")).contains("reads").doesNotContain("[here]");
    assertThat(run("check", TWO_COMMANDS, "-vvv"))
        .contains("[here] starting a shell as the login user");
  }

  @Test
  void printsADebugMessageFromItsVerbosityOn() throws IOException {
    String tasks = "- debug: {msg: details, verbosity: 2}\n";

    assertThat(run("check", tasks, "-v")).contains("verbose run (-vv)").doesNotContain("details");
    assertThat(run("check", tasks, "-v", "-v")).contains("details");
  }

  @Test
  void showsNoSecretOfTheProjectOrTheHost() throws IOException {
    Files.writeString(folder.resolve("old.conf"), "key=Plant01\n");
    String tasks =
        """
        - stat: {path: DIR}
        - name: hidden, and probed with the task before it
          command: echo Plant02
          changed_when: false
          check_mode: false
          no_log: true
        - copy: {dest: DIR/first, content: "${db_password}"}
        - name: hidden, and changed with the task before it
          copy: {dest: DIR/Plant03, content: x}
          no_log: true
        - lineinfile: {path: DIR/old.conf, line: other}
        - command: "echo ${db_password}"
        - shell: printf 'root:%s6%ssalt%sPlant%s:1\\n' '$' '$' '$' 05
        - name: a secret at the end of a line that is cut
          shell: printf '%0295d%s\\n' 0 "$VALUE"
          environment: {VALUE: "${db_password}"}
        """;

    String output = run("apply", tasks, "-vvv", "--profile", "-e", "db_password=Plant04secret");

    assertThat(output)
        .contains(
            "probe: (hidden by no_log)",
            "step: (hidden by no_log)",
            "out: (12 bytes, not shown)",
            "step: echo ********",
            "out: root:********:1",
            "exit 0")
        .doesNotContainPattern("Plant[0-9]|0Plan")
        .doesNotContain(Bytes.utf8("Plant04secret").sha256().hex());
  }

  @Test
  void namesTheCauseOfEachRoundTripAndHowToSaveIt() throws IOException {
    assertThat(run("check", TWO_COMMANDS, "--profile").replaceAll("\\s+", " "))
        .contains(
            "connection and network, 2 round trips",
            "TIME 1 x first probes TIME 1 x probes for \"uses\" (site.yml:8:7) Not probed earlier: \"first\" is set by a task that has not run.")
        .doesNotContain("[here]");
    assertThat(run("apply", TWO_COMMANDS, "--profile").replaceAll("\\s+", " "))
        .contains("x action for \"acts\" (site.yml:10:7) It has no probe");
  }

  @Test
  void appliesAPlanWithAnotherVerbosity() throws IOException {
    String plan = folder.resolve("plan").toString();
    run("plan", "- copy: {dest: DIR/made, content: x}\n", "-o", plan);

    assertThat(plumb("apply", "--plan", plan, "-vv"))
        .contains("step: write made (1 bytes)")
        .endsWith("exit 0\n");
  }

  @Test
  void profilesATaskUnderItsRenderedName() throws IOException {
    assertThat(run("apply", "- {name: 'step ${1 + 1}', command: 'true'}\n", "--profile"))
        .contains("Tasks, by the time")
        .doesNotContain("${");
  }
}
