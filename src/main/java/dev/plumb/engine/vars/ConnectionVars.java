package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshArguments;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads Ansible's connection variables: the address of a host and how to log in. */
public final class ConnectionVars {

  /** The variables that decide how a task reaches which machine. */
  private static final Set<String> ROUTE =
      Set.of(
          "ansible_become_exe",
          "ansible_become_flags",
          "ansible_docker_host",
          "ansible_podman_host",
          "ansible_become_method",
          "ansible_connection",
          "ansible_host",
          "ansible_ssh_host",
          "ansible_port",
          "ansible_ssh_port",
          "ansible_ssh_args",
          "ansible_ssh_common_args",
          "ansible_ssh_extra_args",
          "ansible_ssh_private_key_file",
          "ansible_private_key_file",
          "ansible_password",
          "ansible_ssh_pass",
          "ansible_become_password",
          "ansible_become_pass");

  private static final int MAX_TIMEOUT = 86_400;
  private static final int MAX_PORT = 65_535;

  private final RunVars run;
  private final Templates templates;
  private final ConnectionOptions options;
  private final Redaction redaction;

  public ConnectionVars(
      RunVars run, Templates templates, ConnectionOptions options, Redaction redaction) {
    this.run = run;
    this.templates = templates;
    this.options = options;
    this.redaction = redaction;
  }

  /** Returns whether variables with these names need another connection. */
  public static boolean leadElsewhere(Set<String> names) {
    return !Collections.disjoint(ROUTE, names);
  }

  /** Returns whether a task needs another connection than the others of its host. */
  public static boolean leadElsewhere(Task task) {
    return leadElsewhere(task.inherited().vars().map().keySet())
        || leadElsewhere(task.inherited().connection().map().keySet());
  }

  /** Returns who gathers the facts of a play: in Ansible content, the user that it becomes. */
  public RunAs factsUser(HostVars host, Play play) {
    return AnsibleRule.FACTS_WITH_BECOME.appliesTo(play.place().language())
        ? playUser(host, play)
        : RunAs.LOGIN;
  }

  /**
   * Returns whose environment is {@code ansible_env}. A play that becomes root often means the
   * login's home.
   */
  public RunAs environmentUser(HostVars host, Play play) {
    RunAs user = playUser(host, play);
    return user.equals(RunAs.user(UserName.ROOT)) ? factsUser(host, play) : user;
  }

  private RunAs playUser(HostVars host, Play play) {
    HostScope scope = new HostScope(run, host, play, Optional.empty(), Map.of(), Moment.EARLY);
    try {
      return new UserVars(options, templates, scope)
          .becomeUser(play.become())
          .map(RunAs::user)
          .orElse(RunAs.LOGIN);
    } catch (UnknownValueException | BadInputException _) {
      // The user depends on the facts themselves, or has an error that the tasks report.
      return RunAs.LOGIN;
    }
  }

  /**
   * @param task a task with its own connection variables
   * @param local its loop variables
   * @throws BadInputException when a connection variable is invalid
   */
  public Target target(HostVars host, Play play, Optional<Task> task, Map<String, Value> local) {
    Reader vars =
        new Reader(new HostScope(run, host, play, task, local, Moment.EARLY).ofConnection());
    String connection =
        PluginVariables.shortName(
            vars.text("ansible_connection").orElse(options.local() ? "local" : "ssh"));
    String method = PluginVariables.shortName(vars.text("ansible_become_method").orElse("sudo"));
    ConnectionRules.ALL.forEach(rule ->
        vars.check(rule, List.of(connection.replace("_ssh", "").replace("smart", "ssh"), method)));
    Target.Kind kind = kind(connection);
    String plugin = variablePrefix(connection);
    return new Target(
        host.host(),
        kind,
        kind == Target.Kind.LOCAL
            ? vars.text("playbook_dir").orElseThrow()
            : vars.address(plugin).orElse(host.host().value()),
        new LoginOptions(
            vars.number(MAX_PORT, PluginOption.PORT),
            vars.text(PluginOption.USER, plugin).or(options::user),
            vars.text(PluginOption.KEY_FILE, plugin).map(List::of).orElse(options.keys()),
            vars.secret(PluginOption.PASSPHRASE, plugin, Optional.empty()),
            vars.secret(PluginOption.PASSWORD, plugin, options.password()),
            vars.text("ansible_ssh_known_hosts_file"),
            hostKeys(vars),
            vars.number(MAX_TIMEOUT, PluginOption.TIMEOUT)
                .map(Duration::ofSeconds)
                .or(options::timeout),
            vars.sshOptions()),
        new BecomeOptions(
            BecomeOptions.Method.valueOf(method.toUpperCase(Locale.ROOT)),
            vars.text(PluginOption.BECOME_PROGRAM, method),
            vars.text(PluginOption.BECOME_FLAGS, method).orElse(""),
            vars.secret(PluginOption.BECOME_PASSWORD, method, options.becomePassword())));
  }

  /** Returns the word in the names of a connection's own variables. */
  static String variablePrefix(String connection) {
    return kind(connection).name().toLowerCase(Locale.ROOT);
  }

  private static Target.Kind kind(String connection) {
    return switch (connection.toUpperCase(Locale.ROOT)) {
      case "LOCAL" -> Target.Kind.LOCAL;
      case "CHROOT" -> Target.Kind.CHROOT;
      case "DOCKER" -> Target.Kind.DOCKER;
      case "NSPAWN" -> Target.Kind.NSPAWN;
      case "PODMAN" -> Target.Kind.PODMAN;
      default -> Target.Kind.SSH;
    };
  }

  private Optional<LoginOptions.HostKeys> hostKeys(Reader vars) {
    // Here the command line overrides the inventory, so that a person can relax the check.
    return options
        .hostKeys()
        .or(() ->
            vars.text(PluginOption.HOST_KEY_CHECKING, "ssh")
                .map(checking ->
                    checking.strip().matches("(?i)false|f|no|n|off|0|0\\.0")
                        ? LoginOptions.HostKeys.OFF
                        : LoginOptions.HostKeys.STRICT));
  }

  private final class Reader {

    private final HostScope scope;

    private Reader(HostScope scope) {
      this.scope = scope;
    }

    private Optional<Value> value(String name) {
      return scope.lookup(name).flatMap(written -> render(name, written));
    }

    private Optional<Value> value(PluginOption option, String plugin) {
      return scope
          .pluginVariables()
          .variable(option, plugin)
          .flatMap(written -> render(option.names().getFirst(), written));
    }

    private Optional<Value> render(String name, Value written) {
      try {
        return templates.omits(written, scope)
            ? Optional.empty()
            : Optional.of(templates.render(written, scope));
      } catch (UnknownValueException e) {
        throw new BadInputException(
            ProblemKind.UNDEFINED_VARIABLE.summary(),
            written.place(),
            "\"%s\" is needed to connect, but %s.".formatted(name, e.getMessage()));
      }
    }

    private Optional<String> text(String name) {
      return value(name).map(Value::toString);
    }

    private Optional<String> text(PluginOption option, String plugin) {
      return value(option, plugin)
          .or(() -> scope.pluginVariables().setting(option, plugin))
          .map(Value::toString);
    }

    /**
     * @param typed the value of the command line, which overrides only settings
     */
    private Optional<Secret> secret(PluginOption option, String plugin, Optional<Secret> typed) {
      Optional<Secret> found =
          typed
              .filter(_ -> value(option, plugin).isEmpty())
              .or(() -> text(option, plugin).map(Secret::of));
      found.ifPresent(redaction::register);
      return found;
    }

    /** An empty one would be this machine. */
    private Optional<String> address(String plugin) {
      return value(PluginOption.ADDRESS, plugin)
          .map(value -> {
            if (!value.toString().matches("[^-\\s\\p{Cntrl}][^\\s\\p{Cntrl}]*")) {
              throw invalid(
                  value,
                  "\"%s\" must be a name or an address, but is \"%s\"."
                      .formatted("ansible_host", value));
            }
            return value.toString();
          });
    }

    private Optional<Integer> number(int most, PluginOption option) {
      return value(option, "ssh")
          .map(value -> {
            String text = value.toString().strip();
            if (!text.matches("0*[1-9][0-9]{0,5}") || Integer.parseInt(text) > most) {
              throw invalid(
                  value,
                  "\"%s\" must be an integer from 1 to %d, but is \"%s\"."
                      .formatted(option.names().getFirst(), most, value));
            }
            return Integer.parseInt(text);
          });
    }

    private List<SshDirective> sshOptions() {
      Stream<Value> arguments =
          ConnectionRules.SSH_ARGUMENTS.stream()
              .flatMap(name -> value(name).stream())
              // A template that prints nothing.
              .filter(value -> !(value instanceof Value.Null));
      return Stream.concat(
              arguments.flatMap(
                  value -> SshArguments.parse(value.toString(), value.place()).stream()),
              value("ansible_ssh_retries").stream().flatMap(retries -> attempts(retries).stream()))
          .toList();
    }

    private static List<SshDirective> attempts(Value retries) {
      if (!retries.toString().matches("\\d{1,4}")) {
        throw invalid(
            retries,
            "\"ansible_ssh_retries\" must be an integer from 0 to 9999, but is \"%s\"."
                .formatted(retries));
      }
      int attempts = Integer.parseInt(retries.toString()) + 1;
      return SshArguments.parse("-o ConnectionAttempts=" + attempts, retries.place());
    }

    /**
     * @param plugins the connection and the become method in use
     */
    private void check(ConnectionRules.Rule rule, List<String> plugins) {
      boolean inUse = plugins.contains(rule.plugin());
      if (!inUse && !rule.always()) {
        return;
      }
      PluginVariables variables = scope.pluginVariables();
      Optional<Diagnostic> problem =
          value(rule.name()).isPresent()
              ? value(rule.name()).flatMap(value -> rule.problem(value, variables.language()))
              // A setting is Ansible's, also for a task of plumb itself.
              : run.setting(rule.name())
                  .filter(_ -> inUse)
                  .flatMap(value -> rule.problem(value, Language.JINJA2));
      if (problem.isPresent()) {
        throw new BadInputException(problem.get());
      }
    }

    private static BadInputException invalid(Value value, String detail) {
      return new BadInputException(ConnectionRules.invalid(value, detail));
    }
  }
}
