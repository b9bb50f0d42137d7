package dev.plumb.cli.option;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.vars.VariableRules;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.ansible.PasswordFile;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The options of ansible-playbook that are the weakest values of connection variables. */
final class ConnectionDefaults {
  private static final int MAX_PASSWORD = 65_536;

  private ConnectionDefaults() {}

  static void declare(CommandSpec spec) {
    Flags.value(
        spec,
        "METHOD",
        "How to become a user: sudo (default), su, doas or run0.",
        "--become-method");
    Flags.value(
        spec,
        "FILE",
        "File with the login password, or a program that prints it.",
        "--connection-password-file",
        "--conn-pass-file");
    Flags.value(
        spec,
        "FILE",
        "The same for the password to become a user.",
        "--become-password-file",
        "--become-pass-file");
    declareArguments(spec, "Options of ssh.", "--ssh-common-args");
    declareArguments(spec, "Further options of ssh.", "--ssh-extra-args");
    declareArguments(spec, "No effect: plumb does not run scp.", "--scp-extra-args");
    declareArguments(spec, "No effect: plumb does not run sftp.", "--sftp-extra-args");
  }

  /** A leading space keeps picocli from reading a value such as "-i key" as an option of plumb. */
  private static void declareArguments(CommandSpec spec, String description, String name) {
    spec.addOption(
        OptionSpec.builder(name)
            .type(String.class)
            .paramLabel("ARGS")
            .description(description)
            .preprocessor((rest, _, _, _) -> {
              if (!rest.isEmpty() && rest.peek().matches("(?s)-[^-].*")) {
                rest.push(" " + rest.pop());
              }
              return false;
            })
            .build());
  }

  /** Returns the rules with the given options, which override Ansible's settings. */
  static VariableRules addTo(VariableRules rules, ParseResult given) {
    Map<String, Value> defaults = new HashMap<>(rules.defaults());
    for (String option : List.of("--become-method", "--ssh-common-args", "--ssh-extra-args")) {
      Flags.text(given, option)
          .ifPresent(text ->
              defaults.put(
                  "ansible" + option.substring(1).replace('-', '_'), Value.text(text.strip())));
    }
    Flags.text(given, "--connection")
        .filter(kind -> !kind.matches("ssh|smart|paramiko|local"))
        .ifPresent(kind -> defaults.put("ansible_connection", Value.text(kind)));
    if (Flags.has(given, "--connection-password-file")) {
      defaults.remove("ansible_password");
    }
    if (Flags.has(given, "--become-password-file")) {
      defaults.remove("ansible_become_password");
    }
    return rules.withDefaults(defaults);
  }

  /** Returns the password in the file that an option names; "-" is standard input. */
  static Optional<Secret> password(
      ParseResult given, String option, ProcessEnvironment environment) {
    return Flags.text(given, option)
        .map(name -> {
          String text =
              name.equals("-")
                  ? environment.standardInput(MAX_PASSWORD).utf8().replaceFirst("[\r\n]+\\z", "")
                  : PasswordFile.read(
                      new Value.Text(
                          environment.workingDirectory().resolve(name).toString(),
                          false,
                          Place.NONE));
          if (text.isEmpty()) {
            throw Flags.invalid(
                option, "must name a file with a password, but \"" + name + "\" has none");
          }
          return Secret.of(text);
        });
  }
}
