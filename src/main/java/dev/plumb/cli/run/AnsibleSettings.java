package dev.plumb.cli.run;

import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Ansible's own settings, which plumb uses only with {@code --ansible}. Without their jump host, a
 * run would change whatever has the same address in the network of the control machine.
 */
final class AnsibleSettings {

  private static final String PROXY = "(?s).*(\\B-[JF]|(?i:ProxyJump|ProxyCommand)).*";

  private static final String REMEDY =
      " Set ansible_ssh_common_args in the inventory, or ProxyJump in ~/.ssh/config.";

  private AnsibleSettings() {}

  /**
   * Does nothing in a directory with a {@code plumb.yml}, which is set up for plumb.
   *
   * @throws BadInputException if the settings may lead to hosts through another one
   */
  static void refuseJumpHosts(ProjectOptions project, ProcessEnvironment environment) {
    Path folder = environment.workingDirectory();
    if (project.isAnsible() || ProjectSettings.exist(environment.withSettingsOf(folder))) {
      return;
    }
    for (String name :
        List.of("ANSIBLE_SSH_ARGS", "ANSIBLE_SSH_COMMON_ARGS", "ANSIBLE_SSH_EXTRA_ARGS")) {
      String value = environment.variables().get(name);
      if (value != null && value.matches(PROXY)) {
        throw new BadInputException(
            "Setting of Ansible not supported",
            "plumb does not use the variable "
                + name
                + " and would bypass its proxy."
                + REMEDY
                + " Then unset the variable.");
      }
    }
    Path file = folder.resolve("ansible.cfg");
    List<String> lines = read(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).matches("\\s*ssh_(common_|extra_)?args\\b.*")
          && lines.get(i).matches(PROXY)) {
        throw new BadInputException(
            "Setting of Ansible not supported",
            Place.of(new SourceText(file.toString(), String.join("\n", lines)), i + 1, 1),
            "plumb does not use ansible.cfg and would bypass this proxy."
                + REMEDY
                + " Then create a plumb.yml, which may be empty. For a project of Ansible, use --ansible instead.");
      }
    }
  }

  private static String read(Path file) {
    try {
      return Files.isRegularFile(file) ? InputFile.text(file) : "";
    } catch (IOException e) {
      throw new BadInputException("File cannot be read", file + " " + InputFile.problem(file, e));
    }
  }
}
