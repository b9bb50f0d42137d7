package dev.plumb.builtin.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.cli.InProcess;
import dev.plumb.module.ModuleHarness;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebootModulesTest {

  @Test
  void rebootsAndReconnects() {
    ModuleHarness.of(new RebootModule())
        .plan("reboot_timeout: 60", "abc\n17")
        .acts(
            CheckVerdict.CHANGES,
            """
            system: running -> rebooted
              run reboot 1 systemctl reboot || reboot Reboot initiated by plumb
              over a new connection, run wait for the reboot abc 17 true 60
            """);
  }

  @Test
  void refusesTheControlMachine(@TempDir Path folder) throws IOException {
    Path site =
        Files.writeString(
            folder.resolve("site.yml"),
            "- {hosts: all, connection: local, tasks: [{reboot: {reboot_command: 'true', reboot_timeout: 1}}]}");
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int status =
        InProcess.run(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            "apply",
            site.toString(),
            "-i",
            "web,");

    assertThat(out.toString(StandardCharsets.UTF_8)).contains("Host is the control machine");
    assertThat(status).isEqualTo(6);
  }

  @Test
  void waitsForAConnectionWithoutTheLock() {
    assertThat(
            ModuleHarness.of(new WaitForConnectionModule())
                .plan("{}", WaitForConnectionModule.None.NOTHING)
                .plan())
        .isInstanceOfSatisfying(
            Plan.Waiting.class,
            waiting -> assertThat(waiting.condition().leavesHostUnchanged()).isTrue());
  }
}
