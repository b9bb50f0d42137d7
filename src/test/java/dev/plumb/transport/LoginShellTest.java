package dev.plumb.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.shell.ShellQuote;
import dev.plumb.transport.shell.BecomeCommand;
import dev.plumb.transport.shell.ShellLoop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command of plumb on each shell that a user may have, with a configuration that prints. */
class LoginShellTest {

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"/bin/bash", "/bin/tcsh", "/usr/bin/fish", "/usr/bin/zsh"})
  void startsTheLoop(String shell) throws Exception {
    Needs.programs(shell);
    for (String file : List.of(".bashrc", ".cshrc", ".zshenv", ".config/fish/config.fish")) {
      Path noisy = home.resolve(file);
      Files.createDirectories(noisy.getParent());
      Files.writeString(noisy, "echo Welcome\n");
    }

    assertThat(run(shell, ShellLoop.loginCommand("greeting"))).containsPattern("\ngreeting \\d+ /");
    assertThat(run(shell, BecomeCommand.of(BecomeOptions.SUDO, "no-such-user", "greeting", "")))
        .containsAnyOf("no-such-user", "command not found");
  }

  private String run(String shell, List<String> words) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(shell, "-c", "exec " + ShellQuote.line(words)).redirectErrorStream(true);
    builder.environment().put("HOME", home.toString());
    Process process = builder.start();
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
