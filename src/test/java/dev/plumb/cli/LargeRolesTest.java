package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.process.TestEnvironments;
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

/**
 * The idioms of large roles cost round trips and work that do not grow with their number. No run
 * has a cache.
 */
class LargeRolesTest {

  @TempDir private Path folder;

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text.replace("DIR", folder.toString()));
  }

  private String run(String command, String tasks, String... options) throws IOException {
    write("site.yml", "- hosts: all\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    List<String> words =
        new ArrayList<>(
            List.of(
                command,
                folder + "/site.yml",
                "--ansible",
                "-i",
                "here,",
                "-c",
                "local",
                "--profile"));
    words.addAll(List.of(options));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    int status =
        new Cli(
                TestEnvironments.of(
                    out, out, false, Map.of("PATH", "/usr/bin:/bin"), folder, Optional.empty()))
            .run(words.toArray(String[]::new));
    return bytes.toString(StandardCharsets.UTF_8) + "exit " + status;
  }

  @Test
  void probesAllTasksThatFollowAStatTogether() throws IOException {
    write(
        "each.yml",
        """
        - {stat: {path: "DIR/{{ item }}"}, register: found}
        - set_fact: {missing: "{{ not found.stat.exists }}"}
        - {file: {path: "DIR/{{ item }}.old", state: absent}, when: missing}
        """);

    assertThat(run("check", "- {include_tasks: each.yml, loop: '{{ range(20) | list }}'}"))
        .contains(", 2 round trips")
        .endsWith("exit 0");
  }

  @Test
  void runsNothingForAnExpectedResultThatDoesNotComeTrue() throws IOException {
    String tasks =
        """
        - {stat: {path: DIR/a}, register: a}
        - {file: {path: DIR/b, state: directory}, when: not a.stat.exists}
        - {stat: {path: DIR/b}, register: b}
        - {file: {path: DIR/changed, state: directory}, when: not b.stat.exists}
        - {stat: {path: "/{{ lookup('pipe', 'touch DIR/piped') }}"}, when: not b.stat.exists}
        - {set_fact: {x: "{{ lookup('password', 'DIR/stored') }}"}, when: not b.stat.exists}
        """;

    assertThat(run("apply", tasks)).contains("changed=1", "skipped=3");
    assertThat(folder.toFile().list()).contains("b").doesNotContain("changed", "piped", "stored");
  }

  @Test
  void sendsTheQueriesOfALoopTogetherAndRunsEach() throws IOException {
    String tasks =
        """
        - {command: cat /proc/sys/kernel/random/uuid, loop: [a, b, c, d], changed_when: false, check_mode: false, register: all}
        - debug: {msg: "{{ all.results | map(attribute='stdout') | unique | length }} values"}
        """;

    assertThat(run("apply", tasks)).contains("4 values", ", 1 round trip").endsWith("exit 0");
  }

  @Test
  void probesAgainAfterACommandThatWaitsForALog() throws IOException {
    String tasks =
        """
        - shell: (sleep 1; touch DIR/ready; while [ -e DIR/ready ] && echo up; do sleep 0.1; done >DIR/log) >/dev/null 2>&1 &
        - {shell: tail -F DIR/log | grep -q up, changed_when: false, check_mode: false}
        - {stat: {path: DIR/ready}, register: ready}
        - shell: rm DIR/ready
        - assert: {that: ready.stat.exists}
        """;

    assertThat(run("apply", tasks)).endsWith("exit 0");
  }

  @Test
  void looksUpTheHomesOfAllUsersAtOnce() throws IOException {
    Needs.root();
    assertThat(
            run(
                "check",
                "- {stat: {path: '~{{ item }}/x'}, loop: [root, daemon, bin, nobody]}",
                "-vv"))
        .contains("/root/x", ", 2 round trips")
        .endsWith("exit 0");
  }

  @Test
  void rendersTheLoopOfAnIncludeEquallyOftenForAnyNumberOfItems() throws IOException {
    assertThat(renderingsOfLoop(30)).isEqualTo(renderingsOfLoop(3));
  }

  private long renderingsOfLoop(int items) throws IOException {
    write("count", "");
    write("each.yml", "- {command: sleep 0, changed_when: false}");
    String tasks =
        "- {include_tasks: each.yml, loop: \"{{ lookup('lines', 'echo >>DIR/count; seq %d', wantlist=true) }}\"}";
    assertThat(run("apply", tasks.replace("%d", "" + items))).endsWith("exit 0");
    return Files.size(folder.resolve("count"));
  }

  @Test
  void suggestsANameForATaskThatWasRenderedBeforeItsTurn() throws IOException {
    assertThat(
            run(
                "check",
                "- {debug: {msg: '{{ colour }}'}, vars: {color: red}, ignore_errors: true}",
                "-v"))
        .contains("Did you mean \"color\"?");
  }

  @Test
  void expectsNothingAfterATaskThatMayEndThePlay() throws IOException {
    String tasks =
        """
        - {stat: {path: DIR}, register: found}
        - set_fact: {name: unreached}
        - {meta: end_host, when: found.stat.exists}
        - stat: {path: "DIR/{{ name }}"}
        """;

    assertThat(run("check", tasks, "-vv")).doesNotContain("/unreached").endsWith("exit 0");
  }

  @Test
  void runsACommandThatWaitsForALogInACheck() throws IOException {
    write("log", "up");
    // No process has this id, so tail ends.
    String tasks =
        """
        - {command: tail -f --pid=4194305 DIR/log, changed_when: false, register: log}
        - assert: {that: log.stdout == 'up'}
        """;

    assertThat(run("check", tasks)).contains("ok=2").endsWith("exit 0");
  }
}
