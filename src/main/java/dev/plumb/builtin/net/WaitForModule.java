package dev.plumb.builtin.net;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.files.FileErrors;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.module.internal.NamesLogin;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits until a port accepts connections or a path exists. Changes nothing; when the first probe
 * finds the condition met, no time is lost.
 */
public final class WaitForModule
    implements TaskModule<WaitForModule.Spec, WaitForModule.State>, ChangesNothing {

  /** What to wait for. */
  enum Awaited {
    STARTED,
    STOPPED,
    PRESENT,
    ABSENT,
    DRAINED
  }

  record Spec(
      @Arg(
              doc = "The address to connect to, as seen from the host.",
              example = "192.0.2.10",
              defaultValue = "127.0.0.1")
          String host,
      @Arg(doc = "The TCP port to connect to.", example = "2379") Optional<Integer> port,
      @Arg(doc = "A path on the host, instead of a port.", example = "/run/docker.sock")
          Optional<RemotePath> path,
      @Arg(
              doc =
                  "What to wait for: started means that the port accepts connections, stopped that"
                      + " it does not; present and absent mean the same of the path. drained means"
                      + " that the port has no open connections.",
              example = "stopped",
              defaultValue = "started")
          Awaited state,
      @Arg(
              doc =
                  "A regular expression that must match the file, or a line that the port sends"
                      + " first.",
              example = "^ready")
          Optional<String> searchRegex,
      @Arg(
              doc = "The timeout in seconds; without a port and a path, the time to wait.",
              example = "60",
              defaultValue = "300")
          Duration timeout,
      @Arg(doc = "The interval between probes, in seconds.", example = "5", defaultValue = "1")
          Duration sleep,
      @Arg(
              doc = "The time before the first probe, in seconds; part of the timeout.",
              example = "5",
              defaultValue = "0")
          Duration delay,
      @Arg(
              doc = "The timeout of one connection attempt, in seconds.",
              example = "2",
              defaultValue = "5")
          Duration connectTimeout,
      @Arg(doc = "The message after a timeout.", example = "etcd did not start")
          Optional<String> msg,
      @Arg(
              doc =
                  "For drained: the states in which a connection counts as open. Default: those from established to time_wait.",
              example = "[ESTABLISHED]")
          List<ConnectionState> activeConnectionStates,
      @Arg(doc = "For drained: hosts whose IPv4 connections do not count.", example = "[192.0.2.5]")
          List<String> excludeHosts)
      implements AsksServers, NamesLogin {

    @Override
    public Optional<String> addressOf(int wanted) {
      return port.filter(own ->
              own == wanted && state == Awaited.STARTED && !host.matches("localhost|127\\..*"))
          .map(_ -> host);
    }

    Spec {
      if (port.isPresent() && path.isPresent()) {
        throw new IllegalArgumentException("must have either \"port\" or \"path\", not both");
      }
      if (port.isEmpty()
          && (state == Awaited.DRAINED || (path.isEmpty() && !wantsPresent(state)))) {
        throw new IllegalArgumentException("must have a \"port\" for this state");
      }
      if (port.isPresent() && (port.get() < 1 || port.get() > 65535)) {
        throw new IllegalArgumentException("must have a \"port\" from 1 to 65535");
      }
      if (searchRegex.isPresent() && path.isEmpty() && port.isEmpty()) {
        throw new IllegalArgumentException(
            "must have a \"path\" or a \"port\" to search for \"search_regex\"");
      }
      searchRegex.ifPresent(Spec::validate);
    }

    private static void validate(String regex) {
      try {
        PythonPattern.compile(regex);
      } catch (PatternSyntaxException e) {
        throw new IllegalArgumentException(
            "must have a regular expression as \"search_regex\", but \"%s\" is invalid: %s"
                .formatted(regex, e.getDescription()),
            e);
      }
    }

    private static boolean wantsPresent(Awaited state) {
      return state == Awaited.STARTED || state == Awaited.PRESENT;
    }

    @Override
    public List<String> servers() {
      return port.isPresent() ? List.of(host) : List.of();
    }

    boolean wantsPresent() {
      return wantsPresent(state);
    }

    /** Whether the task only lets time pass. */
    boolean isPause() {
      return port.isEmpty() && path.isEmpty();
    }

    /** The condition for a person. */
    String describe() {
      String not = wantsPresent() ? "" : "not ";
      if (isPause()) {
        return "time to pass";
      }
      if (state == Awaited.DRAINED) {
        return "port %d of %s to have no connections".formatted(port.orElseThrow(), host);
      }
      if (port.isPresent() && searchRegex.isPresent() && wantsPresent()) {
        return "port %d of %s to send a line like %s"
            .formatted(port.get(), host, searchRegex.get());
      }
      return port.isPresent()
          ? "port %d of %s %sto accept connections".formatted(port.get(), host, not)
          : searchRegex
              .map(regex -> "%s %sto contain a line like %s".formatted(path.get(), not, regex))
              .orElse("%s %sto exist".formatted(path.get(), not));
    }
  }

  /** The states of TCP connections, in the order of their numbers in /proc/net/tcp. */
  enum ConnectionState {
    ESTABLISHED,
    SYN_SENT,
    SYN_RECV,
    FIN_WAIT1,
    FIN_WAIT2,
    TIME_WAIT,
    CLOSE,
    CLOSE_WAIT,
    LAST_ACK;

    @SuppressWarnings("EnumOrdinal") // the order is that of the kernel
    String number() {
      return String.valueOf(ordinal() + 1);
    }
  }

  /** Whether the condition holds. */
  enum Verdict {
    MET,
    NOT_MET,
    /** The host has no program that can open a connection. */
    NO_PROGRAM
  }

  /**
   * What a probe of the condition finds.
   *
   * @param match the first text that search_regex matches
   */
  record State(Verdict verdict, String match) {
    static final State MET = new State(Verdict.MET, "");
    static final State NOT_MET = new State(Verdict.NOT_MET, "");
    static final State NO_PROGRAM = new State(Verdict.NO_PROGRAM, "");
  }

  /** The status of a probe on a host without a program to connect with. */
  private static final int NO_PROGRAM = 3;

  private static final ShellScript CONNECT =
      ShellScript.of(WaitForModule.class, "wait-for-connect.sh");

  // $1 path, $2 "there" or "gone"
  private static final String EXISTS =
      "# existence:\n"
          + FileErrors.EXISTS
          + """
          # A link counts once its target exists.
          if exists "$1" && [ -e "$1" ]; then f=there; else f=gone; fi
          [ "$f" = "$2" ]
          """;

  private static final ShellScript MATCHES =
      ShellScript.of(WaitForModule.class, "wait-for-matches.sh");

  // $1 host, $2 port, $3 timeout, $4 expression, $5 the same for a grep without -P
  private static final String SENDS =
      """
      # the first lines from
      command -v bash >/dev/null 2>&1 || exit 3
      if command -v timeout >/dev/null 2>&1; then limit="timeout $3"; else limit=; fi
      $limit bash -c '
        exec 3<>"/dev/tcp/$0/$1" || exit 1
        echo x | grep -Pq . && exec grep -Pa -m 1 -e "$2" <&3
        exec grep -Ea -m 1 -e "$3" <&3' "$1" "$2" "$4" "$5" 2>/dev/null || exit 1
      """;

  private static final ShellScript DRAINED =
      ShellScript.of(WaitForModule.class, "wait-for-drained.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "wait_for",
        Spec.class,
        "Waits until a port accepts connections or a path exists, as seen from the host.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        spec.searchRegex().isPresent() ? PathUse.Access.READS : PathUse.Access.NEEDS,
        spec.path().stream());
  }

  @Override
  public Probe<State> probe(Spec spec) {
    if (spec.isPause()) {
      return Probe.constant(State.MET);
    }
    return Probe.of(
        question(spec),
        answer ->
            switch (answer.status()) {
              case 0 ->
                  Reading.of(new State(Verdict.MET, answer.out().replaceFirst("(?s)\0.*", "")));
              case NO_PROGRAM -> Reading.of(State.NO_PROGRAM);
              default ->
                  answer.status() == 1 && answer.err().isBlank()
                      ? Reading.of(State.NOT_MET)
                      : Reading.unreadable("The probe failed: " + answer.err());
            });
  }

  /** Exits with status 0 when the condition is met. */
  private static Command question(Spec spec) {
    if (spec.path().isPresent()) {
      String path = spec.path().get().value();
      String wanted = spec.wantsPresent() ? "there" : "gone";
      return spec.searchRegex()
          .map(regex -> MATCHES.command(path, wanted, regex, extended(regex)))
          .orElseGet(() -> Command.shell(EXISTS, path, wanted));
    }
    if (spec.isPause()) {
      return Command.of("true");
    }
    int port = spec.port().orElseThrow();
    if (spec.state() == Awaited.DRAINED) {
      String states =
          spec.activeConnectionStates().isEmpty()
              ? "1-6"
              : spec.activeConnectionStates().stream()
                  .map(ConnectionState::number)
                  .collect(Collectors.joining());
      String lines =
          "^ *[0-9]+: %s:%04X [0-9A-F]+:[0-9A-F]{4} 0[%s] "
              .formatted(address(spec.host()), port, states);
      return DRAINED.command(
          Stream.concat(Stream.of(lines), spec.excludeHosts().stream()).toArray(String[]::new));
    }
    String limit = String.valueOf(Math.max(1, spec.connectTimeout().toSeconds()));
    if (spec.searchRegex().isPresent() && spec.wantsPresent()) {
      String regex = spec.searchRegex().get();
      return Command.shell(SENDS, spec.host(), String.valueOf(port), limit, regex, extended(regex));
    }
    return CONNECT.command(
        spec.host(), String.valueOf(port), limit, spec.wantsPresent() ? "open" : "closed");
  }

  /** Returns an expression for grep -E that is close enough where grep has no -P. */
  private static String extended(String regex) {
    return regex
        .replace("\\d", "[0-9]")
        .replace("\\Z", "$")
        .replaceAll("\\(\\?(:|P<\\w+>)", "(")
        .replaceAll("\\(\\?[a-zL]+\\)", "");
  }

  /** Returns an expression for a local address in /proc/net/tcp; any, unless it is an IPv4 one. */
  private static String address(String host) {
    if (host.equals("0.0.0.0") || !host.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
      return "[0-9A-F]+";
    }
    StringBuilder hex = new StringBuilder();
    for (String part : host.split("\\.")) {
      hex.insert(0, "%02X".formatted(Integer.parseInt(part)));
    }
    return "(0000000000000000FFFF0000)?" + hex;
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    return switch (state.verdict()) {
      case MET -> spec.delay().isPositive() || spec.isPause() ? await(spec, true) : Plan.inSync();
      case NOT_MET -> await(spec, false);
      case NO_PROGRAM ->
          Plan.blocked(
              "No program to connect with",
              "The host needs bash, python3 or nc to try a connection, and has none that can do this. Install the package bash.");
    };
  }

  private static Plan<State> await(Spec spec, boolean holdsNow) {
    Duration delay = spec.isPause() ? spec.delay().plus(spec.timeout()) : spec.delay();
    return new Plan.Waiting<>(
        new Step.Await(question(spec), spec.timeout(), spec.sleep(), delay),
        Diagnostic.error(
            "Timed out waiting",
            spec.msg().map(text -> text + "\n").orElse("")
                + "Waited %d s for %s.".formatted(spec.timeout().toSeconds(), spec.describe())),
        holdsNow);
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("elapsed", Value.number(0)); // a wait replaces it
    spec.searchRegex().ifPresent(regex -> result.put("search_regex", Value.text(regex)));
    result.put("state", Value.text(spec.state().name().toLowerCase(Locale.ROOT)));
    List<Value> groups = new ArrayList<>();
    Map<String, Value> named = new TreeMap<>();
    spec.searchRegex().ifPresent(regex -> addGroups(regex, state.match(), groups, named));
    result.put("match_groups", Value.list(groups));
    result.put("match_groupdict", Value.map(named));
    spec.port().ifPresent(port -> result.put("port", Value.number(port)));
    spec.path().ifPresent(path -> result.put("path", Value.text(path.value())));
    return result;
  }

  private static void addGroups(
      String regex, String text, List<Value> groups, Map<String, Value> named) {
    Matcher found = BoundedRegex.matcher(PythonPattern.compile("(?m)" + regex), text);
    if (!found.find()) {
      return;
    }
    for (int i = 1; i <= found.groupCount(); i++) {
      groups.add(found.group(i) == null ? Value.nothing() : Value.text(found.group(i)));
    }
    Pattern.compile("\\(\\?P<(\\w+)>")
        .matcher(regex)
        .results()
        .forEach(name ->
            named.put(
                name.group(1),
                Value.text(PythonPattern.expand("\\g<" + name.group(1) + ">", found))));
  }
}
