package dev.plumb.cli.command;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Asks for passwords in Ansible's words, which tools wait for. Without a terminal, it reads them
 * from standard input.
 */
final class AnsiblePrompts implements Prompter {
  private final ProcessEnvironment environment;
  private Optional<String> login = Optional.empty();

  AnsiblePrompts(ProcessEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Optional<String> prompt(String text, boolean hidden) {
    if (text.equals(HostOptions.LOGIN_PROMPT)) {
      login = password("SSH password: ");
      return login;
    }
    if (text.equals(HostOptions.BECOME_PROMPT)) {
      return password(
              login.isPresent()
                  ? "BECOME password[defaults to SSH password]: "
                  : "BECOME password: ")
          .map(typed -> typed.isEmpty() ? login.orElse("") : typed);
    }
    return text.startsWith("Vault password")
        ? password(text)
        : environment.prompter().prompt(text, hidden);
  }

  private Optional<String> password(String text) {
    if (isInteractive()) {
      return environment.prompter().prompt(text, true);
    }
    environment.err().println(text);
    environment.err().flush();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (Bytes next = environment.standardInput(1);
        next.size() > 0;
        next = environment.standardInput(1)) {
      next.writeTo(line);
      if (next.toArray()[0] == '\n') {
        break;
      }
    }
    return line.toString(StandardCharsets.UTF_8).lines().findFirst();
  }

  @Override
  public boolean isInteractive() {
    return environment.prompter().isInteractive();
  }
}
