package dev.plumb.builtin.service;

import dev.plumb.builtin.service.ServiceSpec.State;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.init.InitSystem;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.host.systemd.UnitState.InitScript;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Probes and plans a service of a host without systemd. */
final class InitScripts {

  private static final String RUNNING = "running";
  private static final String STOPPED = "stopped";
  private static final String CRASHED = "crashed";

  /** Many scripts return before their daemon has written or removed its pid file. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  // Arguments: name, runlevel, pattern. The search leaves out the shells that do it.
  private static final String FUNCTIONS =
      "# init script\n"
          + InitSystem.DETECT
          + InitSystem.FUNCTIONS
          + """
          current() {
            [ "$3" ] || { state "$1"; return; }
            for f in /proc/[0-9]*/cmdline; do
              line=$(tr '\\0\\n' '  ' <"$f")
              [ "${line#*/cmdline}" = "$line" ] || continue
              [ "${line#*"$3"}" = "$line" ] || { echo running; return; }
            done 2>/dev/null
            echo stopped
          }
          """;

  private static final String SHOW =
      """
      [ "$init" ] || exit 0
      echo "$init"
      if [ -x "/etc/init.d/$1" ]; then boot "$@"; current "$@"; fi
      """;

  private InitScripts() {}

  /** Returns the state of the script; empty on a host of systemd. */
  static Probe<Optional<UnitState>> probe(ServiceSpec spec) {
    return Probe.output(command("status of " + name(spec), SHOW, spec)).map(InitScripts::parse);
  }

  /** Returns a script that reports show by its title. */
  private static Command command(String title, String script, ServiceSpec spec) {
    return Command.of(
        "/bin/sh",
        "-c",
        FUNCTIONS + script,
        title,
        name(spec),
        spec.runlevel(),
        spec.pattern().orElse(""));
  }

  private static String name(ServiceSpec spec) {
    return spec.unit().orElseThrow().value().replaceFirst("\\.service$", "");
  }

  private static Optional<UnitState> parse(String printed) {
    if (printed.isEmpty()) {
      return Optional.empty();
    }
    String[] lines = printed.split("\n", 3);
    InitSystem init = InitSystem.of(lines[0]);
    return Optional.of(
        lines.length == 1
            ? new UnitState.NotFound()
            : new InitScript(init, lines[2], lines[1].equals("enabled")));
  }

  static Plan<UnitState> plan(ServiceSpec spec, InitScript found) {
    if (spec.masked().orElse(false) || !spec.restartWhenNewer().isEmpty()) {
      return Plan.failed(
          "Host is not run by systemd",
          "%s is an init script. \"masked\" and \"restart_when_newer\" need systemd."
              .formatted(name(spec)));
    }
    State state = spec.state().orElse(null);
    boolean isKnown = List.of(RUNNING, STOPPED, CRASHED).contains(found.state());
    if (!isKnown && state != null && state != State.RESTARTED) {
      return Plan.failed(
          "State of the service is unknown",
          """
          The init script %s does not report whether its service runs. Set "pattern" to a part of \
          the command line of its process. The state is
              %s\
          """
              .formatted(name(spec), found.state()));
    }
    List<Change> changes = new ArrayList<>();
    boolean enabled = spec.enabled().orElse(found.enabled());
    if (enabled != found.enabled()) {
      List<Step> steps = found.init().setEnabled(name(spec), spec.runlevel(), enabled);
      changes.add(
          Change.of(
              ChangeWords.ENABLED,
              ServicePlanner.yesNo(!enabled),
              ServicePlanner.yesNo(enabled),
              steps.toArray(Step[]::new)));
    }
    String wanted = state == null ? found.state() : state == State.STOPPED ? STOPPED : RUNNING;
    boolean isAction = state == State.RESTARTED || state == State.RELOADED;
    if (state != null && (isAction || !wanted.equals(found.state()))) {
      List<Step> steps = new ArrayList<>(steps(spec, state, found));
      if (isKnown) {
        steps.add(await(spec, wanted));
      }
      String after = isAction ? ServiceModule.word(state) : wanted;
      String before = isKnown ? found.state() : "unknown";
      changes.add(Change.of("state", before, after, steps.toArray(Step[]::new)));
    }
    return isAction
        ? new Plan.Action<>(changes, Plan.CheckVerdict.dueIf(changes.size() > 1))
        : Plan.of(changes, new InitScript(found.init(), wanted, enabled));
  }

  private static List<Step> steps(ServiceSpec spec, State state, InitScript found) {
    Step start = run(spec, found, "start");
    Step stop = run(spec, found, "stop");
    if (state == State.STOPPED) {
      return List.of(stop);
    }
    if (found.state().equals(STOPPED)) {
      return List.of(start);
    }
    if (state == State.RELOADED && found.state().equals(RUNNING)) {
      return List.of(run(spec, found, "reload"));
    }
    // OpenRC does not start a service that has crashed, but restarts it.
    return spec.sleep().isPositive()
        ? List.of(stop, spec.pause(), start)
        : List.of(run(spec, found, "restart"));
  }

  private static Step run(ServiceSpec spec, InitScript found, String action) {
    return found
        .init()
        .run(name(spec), action, spec.arguments().map(QuotedWords::split).orElse(List.of()));
  }

  private static Step await(ServiceSpec spec, String state) {
    Command test =
        command(name(spec) + " is " + state, "[ \"$(current \"$@\")\" = " + state + " ]", spec);
    return new Step.Await(test, TIMEOUT, Duration.ofSeconds(1));
  }
}
