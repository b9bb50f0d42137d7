package dev.plumb.cli.option;

import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.LockOptions;
import dev.plumb.module.outage.Settle;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.remote.LoginOptions;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options of every command that connects to hosts. They have the meaning they have in Ansible.
 *
 * @param inventory the named inventories; empty for the default one
 * @param words the command and the options that lead to the same run
 * @param keptRuns the number of recorded runs to keep; 0 records none
 * @param fleet whose workers run the playbooks
 */
public record HostOptions(
    List<String> inventory,
    VaultDecryption vault,
    ProjectOptions project,
    RunOptions run,
    List<String> words,
    int keptRuns,
    Optional<Fleet> fleet) {

  /**
   * A fleet that runs the playbooks.
   *
   * @param url the address of its broker
   * @param lostRun the run that is continued; empty for a new one
   * @param submitter describes the machine that has started that run
   */
  public record Fleet(String url, Optional<String> lostRun, Optional<Value.Entries> submitter) {}

  public static final String LOGIN_PROMPT = "Login password: ";
  public static final String BECOME_PROMPT = "Sudo password: ";

  private static final int KEPT_RUNS = 1000;
  private static final int KEPT_UNDOS = 10;

  /** The hidden option by which plumb-playbook keeps the results of Ansible. */
  public static final String AS_ANSIBLE = "--as-ansible";

  /** Declares all of them. An undo does not repeat those that are declared here. */
  public static void declare(CommandSpec spec) {
    declareRepeated(spec);
    Flags.value(
        spec,
        "PATTERN",
        "Limit the run to hosts matching PATTERN; @FILE reads host names from a file.",
        "-l",
        "--limit");
    Flags.number(
        spec, "N", "Number of hosts to work on in parallel (default: 10).", "-f", "--forks");
    Flags.flag(spec, "Ignore and replace the facts in Ansible's cache.", "--flush-cache");
    Flags.number(
        spec,
        "SECONDS",
        "Time to wait for another run that changes a host (default: 0).",
        "--lock-timeout");
    Flags.number(
        spec,
        "N",
        "Number of recorded runs to keep (default: " + KEPT_RUNS + "; 0 records none).",
        "--keep-runs");
    Flags.number(
        spec,
        "N",
        "Number of runs that can be undone (default: " + KEPT_UNDOS + ").",
        "--keep-undo");
    Flags.value(
        spec,
        "TIME",
        "How long a started service must keep running: a time, or auto (default).",
        "--settle");
    Flags.flag(spec, "Probe, read and change nothing before its task's turn.", "--no-lookahead");
    Flags.flag(
        spec, "Let a check run all commands that have changed_when: false.", "--run-queries");
    Flags.values(
        spec,
        "NAME",
        "Let a check run this task, or the commands of this role that change nothing.",
        "--read-only-task");
  }

  /** Declares how a run reaches its hosts and reads its project. An undo of it repeats these. */
  public static void declareRepeated(CommandSpec spec) {
    declareInventory(spec);
    ExtraVars.declare(spec);
    Flags.value(
        spec,
        "KIND",
        "ssh (default), local for the control machine, chroot, docker, nspawn or podman.",
        "-c",
        "--connection");
    Flags.number(spec, "SECONDS", "Time limit for connecting.", "-T", "--timeout");
    Flags.value(spec, "USER", "User to log in as.", "-u", "--user");
    Flags.flag(spec, "Ask for the login password.", "-k", "--ask-pass");
    Flags.values(spec, "FILE", "Private key to log in with.", "--private-key", "--key-file");
    Flags.flag(spec, "Run as another user, using sudo.", "-b", "--become");
    Flags.value(spec, "USER", "User to become (default: root).", "--become-user");
    Flags.flag(spec, "Ask for the sudo password.", "-K", "--ask-become-pass");
    ConnectionDefaults.declare(spec);
    VaultDecryption.declare(spec);
    Flags.value(
        spec, "MODE", "Host key checking: strict (default), accept-new or off.", "--host-keys");
  }

  /** Declares the option of the commands that workers can run. */
  public static void declareFleet(CommandSpec spec) {
    Flags.value(spec, "URL", "Run on the workers of a fleet: nats://BROKER.", "--fleet");
    Flags.flag(
        spec, "With --fleet: run the tasks here; workers only connect to the hosts.", "--relay");
  }

  public static void declareInventory(CommandSpec spec) {
    Flags.values(
        spec,
        "FILE",
        "Inventory: a file, a directory, or hosts separated by commas.",
        "-i",
        "--inventory",
        "--inventory-file");
    ProjectOptions.declare(spec);
  }

  public static List<String> inventory(ParseResult given) {
    return Flags.all(given, "--inventory");
  }

  public static HostOptions read(ParseResult given, Mode mode, ProcessEnvironment environment) {
    return read(given, mode, ProjectOptions.read(given, environment), environment);
  }

  public static HostOptions read(
      ParseResult given, Mode mode, ProjectOptions project, ProcessEnvironment environment) {
    if (Flags.has(given, "--relay") && !Flags.has(given, "--fleet")) {
      throw Flags.invalid("--relay", "requires --fleet");
    }
    if (Flags.has(given, "--tags") && splitCommas(given, "--tags").isEmpty()) {
      throw Flags.invalid("--tags", "is empty. For all tasks, pass --tags all");
    }
    VaultDecryption vault = VaultDecryption.read(given, environment);
    Map<String, Value> vars =
        ExtraVars.read(Flags.all(given, "--extra-vars"), environment, vault, project.language());
    if (Flags.has(given, "--verbose")) {
      vars.put(RunOptions.VERBOSITY, Value.number(Flags.count(given, "--verbose")));
    }
    RunOptions run =
        new RunOptions(
            mode,
            Flags.text(given, "--limit").map(limit -> RetryFile.pattern(limit, environment)),
            new TagFilter(splitCommas(given, "--tags"), splitCommas(given, "--skip-tags")),
            vars,
            positive("--forks", given.matchedOptionValue("--forks", 10)),
            Flags.has(given, "--diff"),
            Flags.has(given, "--force-handlers"),
            new ConnectionOptions(
                isLocal(given),
                Optional.ofNullable(given.matchedOptionValue("--timeout", (Integer) null))
                    .map(seconds -> positive("--timeout", seconds))
                    .map(Duration::ofSeconds),
                Flags.text(given, "--user"),
                Flags.all(given, "--private-key"),
                password(given, "--ask-pass", LOGIN_PROMPT, environment)
                    .or(() ->
                        ConnectionDefaults.password(
                            given, "--connection-password-file", environment)),
                Flags.has(given, "--become"),
                Flags.text(given, "--become-user"),
                password(given, "--ask-become-pass", BECOME_PROMPT, environment)
                    .or(() ->
                        ConnectionDefaults.password(given, "--become-password-file", environment)),
                Flags.text(given, "--host-keys").map(HostOptions::hostKeys),
                Optional.of(new LockOptions(lockTimeout(given), ProcessEnvironment::description))),
            ConnectionDefaults.addTo(project.variableRules(given, connects(given)), given),
            new ProbeOptions(
                // A task that the user declines must not have run ahead.
                !Flags.has(given, "--no-lookahead") && !Flags.has(given, "--step"),
                Flags.has(given, "--run-queries"),
                Flags.all(given, "--read-only-task"),
                ProbeOptions.Goal.RUN,
                isOn(given, "validate")),
            records(given, mode, environment));
    return new HostOptions(
        inventory(given),
        vault,
        project,
        run,
        RunWords.of(given),
        given.matchedOptionValue("--keep-runs", KEPT_RUNS),
        Flags.text(given, "--fleet")
            .map(url -> new Fleet(url, Optional.empty(), Optional.empty())));
  }

  /** Returns the options of a check whose result is compared with a plan. */
  public HostOptions forPlan() {
    return new HostOptions(inventory, vault, project, run.forPlan(), words, keptRuns, fleet);
  }

  /** Returns the options that continue a run whose submitter was lost, without a record of it. */
  public HostOptions continuing(String url, String lostRun, Value.Entries submitter) {
    return new HostOptions(
        inventory,
        vault,
        project,
        run,
        words,
        0,
        Optional.of(new Fleet(url, Optional.of(lostRun), Optional.of(submitter))));
  }

  /** Returns the options of a run that is not recorded. */
  public HostOptions unrecorded() {
    return new HostOptions(inventory, vault, project, run, words, 0, fleet);
  }

  /** Returns the options of a run that changes hosts although another run has the lock. */
  public HostOptions withoutLock() {
    return new HostOptions(inventory, vault, project, run.withoutLock(), words, keptRuns, fleet);
  }

  private static boolean connects(ParseResult given) {
    return Stream.of(
            "--syntax-check", "--list-hosts", "--list-tasks", "--list-tags", "--twin-stage")
        .noneMatch(option -> Flags.has(given, option));
  }

  private static Optional<Secret> password(
      ParseResult given, String option, String prompt, ProcessEnvironment environment) {
    return Flags.has(given, option) && connects(given)
        ? Optional.of(environment.promptPassword(prompt))
        : Optional.empty();
  }

  private static Set<String> splitCommas(ParseResult given, String name) {
    return Flags.all(given, name).stream()
        .flatMap(list -> Arrays.stream(list.split(",")))
        .map(String::strip)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Duration lockTimeout(ParseResult given) {
    int seconds = given.matchedOptionValue("--lock-timeout", 0);
    if (seconds < 0) {
      throw Flags.invalid("--lock-timeout", "must not be negative, but is " + seconds);
    }
    return Duration.ofSeconds(seconds);
  }

  private static boolean isLocal(ParseResult given) {
    String kind = Flags.text(given, "--connection").orElse("ssh");
    if (!kind.matches(
        "(\\w+\\.\\w+\\.)?(ssh|smart|paramiko(_ssh)?|local|chroot|docker|nspawn|podman)")) {
      throw Flags.invalid(
          "--connection",
          "must be ssh, local, chroot, docker, nspawn or podman, but is \"" + kind + "\"");
    }
    return kind.endsWith("local");
  }

  private static int positive(String option, int number) {
    if (number < 1) {
      throw Flags.invalid(option, "must be at least 1, but is " + number);
    }
    return number;
  }

  private static LoginOptions.HostKeys hostKeys(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "strict" -> LoginOptions.HostKeys.STRICT;
      case "accept-new" -> LoginOptions.HostKeys.ACCEPT_NEW;
      case "off" -> LoginOptions.HostKeys.OFF;
      default ->
          throw Flags.invalid(
              "--host-keys", "must be strict, accept-new or off, but is \"" + name + "\"");
    };
  }

  private static RecordOptions records(
      ParseResult given, Mode mode, ProcessEnvironment environment) {
    int keep =
        given.matchedOptionValue(
            "--keep-undo", given.commandSpec().name().equals("test") ? 0 : KEPT_UNDOS);
    if (keep < 0) {
      throw Flags.invalid("--keep-undo", "must not be negative, but is " + keep);
    }
    boolean safe = mode == Mode.APPLY && isOn(given, "safe");
    boolean undoes = Flags.has(given, "--undo-on-failure");
    // Tasks that are left out may also set the variables of the others.
    boolean hasAllTasks =
        given.commandSpec().findOption("--tags") != null
            && Stream.of("--tags", "--skip-tags", "--start-at-task", "--step")
                .noneMatch(option -> Flags.has(given, option));
    Settle settle = Flags.text(given, "--settle").map(HostOptions::settle).orElse(Settle.AUTO);
    Set<RecordOptions.Safeguard> safeguards = EnumSet.noneOf(RecordOptions.Safeguard.class);
    if (safe && ProjectSettings.asksSites(environment)) {
      safeguards.add(RecordOptions.Safeguard.SITES);
    }
    if (safe && !Flags.has(given, "--allow-older")) {
      safeguards.add(RecordOptions.Safeguard.NEWER_WORK);
    }
    if (!Flags.has(given, AS_ANSIBLE)) {
      safeguards.add(RecordOptions.Safeguard.OTHER_FACTS);
      safeguards.add(RecordOptions.Safeguard.ACCESS);
    }
    return new RecordOptions(
        keep, undoes, safe, hasAllTasks, Optional.empty(), settle, Set.copyOf(safeguards));
  }

  /** A command that has the option for a protection has that protection by default. */
  private static boolean isOn(ParseResult given, String name) {
    return given.commandSpec().findOption("--no-" + name) != null
        && !Flags.has(given, "--no-" + name);
  }

  private static Settle settle(String text) {
    if (text.equals("auto")) {
      return Settle.AUTO;
    }
    if (!text.matches("\\d{1,3}(\\.\\d{1,2})?s?|\\d{1,2}m")) {
      throw Flags.invalid(
          "--settle", "must be auto, or a time such as 0, 2.5s or 1m, but is \"" + text + "\"");
    }
    return new Settle(Duration.parse("PT" + text.replaceFirst("(?<=\\d)$", "s")), false);
  }

  public HostOptions with(RunOptions other) {
    return new HostOptions(inventory, vault, project, other, words, keptRuns, fleet);
  }

  public HostOptions withInventory(List<String> other) {
    return new HostOptions(other, vault, project, run, words, keptRuns, fleet);
  }
}
