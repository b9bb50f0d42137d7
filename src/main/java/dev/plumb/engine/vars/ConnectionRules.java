package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.remote.ssh.SshArguments;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that plumb accepts for Ansible's variables of connection and become plugins, if it
 * cannot do everything that they ask for. Those that only tune Ansible are not here: they are
 * ignored. {@code docs/reference/connection-variables.md} lists all of them.
 */
public final class ConnectionRules {

  /**
   * A variable with restricted values.
   *
   * @param accepted a regular expression
   * @param instead what to write; a full sentence
   * @param plugin the connection or become method that reads it
   * @param always whether another value is an error even with another plugin
   */
  record Rule(String name, String accepted, String instead, String plugin, boolean always) {

    Rule(String name, String accepted, String instead) {
      this(name, accepted, instead, name.split("_")[1], true);
    }

    static Rule of(String plugin, String name, String accepted, String instead) {
      return new Rule("ansible_" + name, accepted, instead, plugin, false);
    }

    Optional<Diagnostic> problem(Value value, Language language) {
      boolean followed =
          AnsibleRule.PLUGIN_VARIABLES.appliesTo(language)
              && (name.equals("ansible_sudo_user") || name.equals("ansible_su_user"));
      String shown = name.endsWith("private_key") ? "" : ": \"" + value + "\"";
      return followed || value.toString().matches(accepted)
          ? Optional.empty()
          : Optional.of(
              invalid(
                  value,
                  Unsupported.byPlumb(
                      "this value of \"%s\"%s. %s".formatted(name, shown, instead))));
    }
  }

  private static final String NONE = " *";

  /** Variables with options as on the command line of ssh. */
  static final List<String> SSH_ARGUMENTS =
      List.of("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args");

  private static final String SSH_OPTIONS =
      "plumb does not start ssh. Set ansible_ssh_common_args to options of ssh.";

  private static final String IN_PATH = "plumb runs the program of that name in PATH.";
  private static final String PLUGIN = "(\\w+\\.\\w+\\.)?";

  private static final String PROGRAM = "[\\w/.+-]+( [\\w=,/.:@+ -]*)?";
  private static final String FLAGS = "[\\w=,/.:@+ -]*";
  private static final String PLAIN =
      "It must consist of words without quotes and other special characters of the shell.";

  static final List<Rule> ALL =
      List.of(
          new Rule(
              "ansible_connection",
              PLUGIN + "(ssh|paramiko|paramiko_ssh|smart|local|chroot|docker|nspawn|podman)",
              "It must be ssh, local, chroot, docker, nspawn or podman."),
          new Rule("ansible_ssh_executable", "(.*/)?ssh", SSH_OPTIONS),
          new Rule("ansible_paramiko_proxy_command", NONE, SSH_OPTIONS),
          new Rule("mitogen_via", NONE, SSH_OPTIONS),
          new Rule("ansible_paramiko_host", NONE, "Set ansible_host."),
          new Rule("ansible_paramiko_port", NONE, "Set ansible_port."),
          new Rule("ansible_paramiko_user", NONE, "Set ansible_user."),
          new Rule("ansible_paramiko_pass", NONE, "Set ansible_password."),
          new Rule("ansible_paramiko_password", NONE, "Set ansible_password."),
          new Rule("ansible_paramiko_private_key_file", NONE, "Set ansible_private_key_file."),
          new Rule("ansible_ssh_pkcs11_provider", NONE, "Set ansible_ssh_private_key_file."),
          new Rule("ansible_ssh_private_key", NONE, "Set ansible_ssh_private_key_file."),
          new Rule("ansible_shell_type", "sh", "Hosts need a POSIX shell."),
          new Rule(
              "ansible_become_method",
              PLUGIN + "(sudo|su|doas|run0)",
              "It must be sudo, su, doas or run0."),
          new Rule("ansible_become_exe", PROGRAM, PLAIN),
          new Rule("ansible_sudo_exe", PROGRAM, PLAIN),
          new Rule("ansible_su_exe", PROGRAM, PLAIN),
          new Rule("ansible_become_flags", FLAGS, PLAIN),
          new Rule("ansible_sudo_flags", FLAGS, PLAIN),
          new Rule("ansible_su_flags", FLAGS, PLAIN),
          new Rule("ansible_sudo_chdir", NONE, "Set the argument chdir of the task."),
          new Rule("ansible_sudo_user", NONE, "Set ansible_become_user."),
          new Rule("ansible_su_user", NONE, "Set ansible_become_user."),
          Rule.of(
              "ssh", "ssh_executable", "((/usr(/local)?|/opt/homebrew)?/bin/)?ssh", SSH_OPTIONS),
          Rule.of("ssh", "private_key", NONE, "Set ansible_ssh_private_key_file."),
          Rule.of(
              "paramiko",
              "paramiko_host_key_checking",
              "(?i)false|no|0",
              "Set ansible_host_key_checking."),
          Rule.of("doas", "doas_exe", PROGRAM, PLAIN),
          Rule.of("doas", "doas_flags", FLAGS, PLAIN),
          Rule.of("run0", "run0_exe", PROGRAM, PLAIN),
          Rule.of("run0", "run0_flags", FLAGS, PLAIN),
          Rule.of("chroot", "chroot_exe", "(/usr/s?bin/)?chroot", IN_PATH),
          Rule.of("chroot", "executable", "/bin/sh", "Set the argument executable of the task."),
          Rule.of("docker", "docker_extra_args", NONE, "Select the daemon with DOCKER_HOST."),
          Rule.of("docker", "docker_extra_env", NONE, "Set the keyword environment."),
          Rule.of(
              "docker",
              "docker_privileged",
              "(?i)false|no|0",
              "Start the container with these privileges."),
          Rule.of("docker", "docker_working_dir", NONE, "Set the argument chdir of the task."),
          Rule.of("podman", "podman_executable", "(/usr/bin/)?podman", IN_PATH),
          Rule.of("podman", "podman_extra_args", NONE, "Set them in containers.conf."),
          Rule.of("podman", "podman_extra_env", NONE, "Set the keyword environment."),
          Rule.of("podman", "podman_privilege_escalation", "auto|none", "Set the keyword become."),
          Rule.of(
              "podman", "podman_working_directory", NONE, "Set the argument chdir of the task."));

  private ConnectionRules() {}

  static Diagnostic invalid(Value value, String detail) {
    return Diagnostic.error("Invalid connection variable", value.place(), detail);
  }

  /** Returns the problems of variables that are not rendered yet, except those with templates. */
  public static List<Diagnostic> check(Map<String, Value> vars) {
    return Stream.concat(
            ALL.stream()
                .filter(Rule::always)
                .flatMap(rule ->
                    constant(vars, rule.name())
                        .flatMap(value -> rule.problem(value, value.place().language()).stream())),
            SSH_ARGUMENTS.stream()
                .flatMap(name ->
                    constant(vars, name)
                        .filter(value -> !(value instanceof Value.Null))
                        .flatMap(ConnectionRules::sshProblems)))
        .toList();
  }

  private static Stream<Value> constant(Map<String, Value> vars, String name) {
    return Optional.ofNullable(vars.get(name)).stream()
        .filter(value -> !(value instanceof Value.Text text && text.template()));
  }

  private static Stream<Diagnostic> sshProblems(Value arguments) {
    try {
      SshArguments.parse(arguments.toString(), arguments.place());
      return Stream.empty();
    } catch (BadInputException e) {
      return e.diagnostics().stream();
    }
  }
}
