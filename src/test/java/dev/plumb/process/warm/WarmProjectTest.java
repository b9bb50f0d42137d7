package dev.plumb.process.warm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.cli.Cli;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.process.UnpackedPlumb;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A project of {@code plumb init}, which has {@code warm: auto}, at a terminal. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("process")
class WarmProjectTest {

  private static final String FUNCTIONS =
      """
      set -m
      plumb=$1
      plumb() { "$plumb" "$@"; }
      started() { until [ -e "$ADDRESS" ]; do sleep 0.1; done; }
      last() { cat "${ADDRESS%/*}/.last-command"; echo; }
      """;

  @TempDir private Path folder;
  @TempDir private Path home;
  private UnpackedPlumb plumb;
  private Path address;
  private ProcessEnvironment environment;

  @BeforeEach
  void init() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script is not installed");
    plumb = UnpackedPlumb.in(home);
    environment =
        ProcessEnvironment.of(
            OutputStream.nullOutputStream(),
            OutputStream.nullOutputStream(),
            ProcessEnvironment.Terminals.NONE,
            Map.of("XDG_RUNTIME_DIR", home.toString()),
            folder,
            Optional.empty(),
            Prompter.NONE);
    address = WarmAddress.of(environment).file();
    assertThat(new Cli(environment).run("init")).isZero();
    Files.writeString(folder.resolve("site.yml"), "- {hosts: all, tasks: [debug: {msg: first}]}");
  }

  @AfterEach
  void stop() throws IOException {
    WarmAddress.of(environment)
        .server()
        .flatMap(server -> ProcessHandle.of(server.processId()))
        .ifPresent(ProcessHandle::destroyForcibly);
    Files.deleteIfExists(home.resolve("runtime"));
  }

  private Process inTerminal(String script) throws IOException {
    Files.writeString(home.resolve("session"), FUNCTIONS + script);
    ProcessBuilder builder =
        plumb.inShell(
            "exec script -qec \"bash %s/session $1\" /dev/null".formatted(home), folder, List.of());
    builder.environment().keySet().removeAll(List.of("CI", "PLUMB_WARM"));
    builder.environment().putAll(environment.variables());
    builder.environment().put("ADDRESS", address.toString());
    return builder.redirectInput(Redirect.PIPE).start();
  }

  private static String output(Process terminal) throws IOException {
    return new String(terminal.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void runsTheCommandsAfterTheFirstOneWarm() throws Exception {
    String script =
        """
        ln -s "$PWD" "$XDG_RUNTIME_DIR/link" && cd "$XDG_RUNTIME_DIR/link"
        plumb check site.yml -v; started
        sed -i s/first/edited/ site.yml
        plumb check site.yml -v
        plumb lint site.yml; last
        plumb plan site.yml -o change.plan; last
        plumb apply --plan change.plan; last
        plumb run all -a 'echo ad hoc'; last
        plumb status; plumb warm status
        """;

    assertThat(output(inTerminal(script)))
        .containsSubsequence(
            "this run is cold, because no warm process was running.",
            "this run is warm.",
            "edited",
            "No problems found.",
            "lint was warm.",
            "plan was warm.",
            "apply was warm.",
            "ad hoc",
            "run was warm.",
            "It ends 10 minutes after its last command, and keeps logins for 60 seconds.",
            "Last command: status was warm.");
    assertThat(folder.resolve("change.plan")).content().doesNotContain("--warm");
  }

  @Test
  void staysColdAndCreatesNothingInCi() throws Exception {
    assertThat(output(inTerminal("CI=true plumb check site.yml -v")))
        .contains("this run is cold, because " + WarmSetting.NOT_AT_TERMINAL);

    assertThat(home.resolve("plumb-warm")).doesNotExist();
  }

  @Tag("long")
  @Test
  void saysWhyACommandIsColdAndKeepsTheProcess() throws Exception {
    String script =
        """
        plumb lint site.yml; started
        plumb lint site.yml >log 2>&1; last
        echo | plumb lint site.yml; last
        GIT_INDEX_FILE=index plumb lint site.yml; last
        plumb lint site.yml -e file=/dev/stdin; last
        plumb lint site.yml; last
        plumb lint site.yml --warm 5m; started; plumb warm status
        """;

    assertThat(output(inTerminal(script)))
        .containsSubsequence(
            "cold, because " + WarmSetting.NOT_AT_TERMINAL,
            "cold, because standard input or a further descriptor is a pipe or a file.",
            "cold, because the warm process had other environment variables: GIT_INDEX_FILE.",
            "cold, because an option or setting names a file of the caller",
            "lint was warm.",
            "It keeps logins and their passwords, and ends 5m after its last command.");
  }

  @Tag("long")
  @Test
  void endsAfterATypedPassword() throws Exception {
    Process terminal =
        inTerminal(
            """
            plumb lint site.yml; started
            plumb check site.yml -K; last
            while [ -e "$ADDRESS" ]; do sleep 0.1; done
            plumb check site.yml -K; plumb warm status
            """);

    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < 2; i++) {
      int from = shown.length();
      while (shown.indexOf("assword", from) < 0) {
        int next = terminal.getInputStream().read();
        assertThat(next).as("%s", shown).isNotNegative();
        shown.append((char) next);
      }
      terminal.getOutputStream().write("a typed secret\n".getBytes(StandardCharsets.UTF_8));
      terminal.getOutputStream().flush();
    }

    assertThat(shown + output(terminal))
        .containsSubsequence("check was warm.", "has no warm process", "It left no process");
  }

  @Tag("long")
  @Test
  void stopsWithItsJobAndLeavesTheNextCommandFree() throws Exception {
    Files.writeString(
        folder.resolve("stop.yml"),
        """
        - hosts: all
          tasks:
            - command: touch %1$s/began
            - wait_for: {path: %1$s/go, timeout: 200}
            - command: touch %1$s/after
        """
            .formatted(folder));
    String script =
        """
        plumb lint site.yml; started
        server=$(basename "$(cat "$ADDRESS")")
        { until [ -e began ]; do sleep 0.1; done; kill -TSTP -- -"$(cut -d' ' -f5 /proc/$server/stat)"; } &
        "$plumb" apply stop.yml
        for _ in $(seq 300); do grep -q '^State:.T' /proc/$server/status && break; sleep 0.1; done
        grep ^State /proc/$server/status
        plumb lint site.yml
        touch go; fg '%?apply' >/dev/null; echo "status $?"; ls after
        """;

    assertThat(output(inTerminal(script)))
        .containsSubsequence("(stopped)", "No problems found.", "status 0", "after");
  }
}
