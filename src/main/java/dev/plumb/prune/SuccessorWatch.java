package dev.plumb.prune;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks at the successors of a {@link Replacement} on their host, and starts or stops units there.
 */
record SuccessorWatch(HostRun host, Replacement replacement, TaskContext context) {

  private static final ShellScript SCRIPT = ShellScript.of(SuccessorWatch.class, "successors.sh");
  private static final Duration INTERVAL = Duration.ofMillis(300);

  /** How long a successor gets to open its port. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String LISTENS = "listens";

  /** The properties of a unit, each as {@code Name=value}. */
  private record UnitProperties(List<String> all) {
    boolean hasFailed() {
      return all.contains("ActiveState=failed")
          || (all.contains("ActiveState=activating") && !all.contains("Result=success"));
    }

    boolean isJob() {
      return all.contains("Type=oneshot") && !all.contains("RemainAfterExit=yes");
    }

    List<String> restarts() {
      return all.stream().filter(each -> each.startsWith("NRestarts=")).toList();
    }
  }

  /**
   * What a host has shown.
   *
   * @param ended the units that have ended without a known error, as some do if they run already
   */
  record Sight(boolean hasFiles, Set<String> running, Set<String> failed, Set<String> ended) {}

  /** Returns the units that a call has started, restarted or reloaded, or has failed to. */
  static Set<String> startedBy(ModuleCall<?, ?> call, Outcome outcome) {
    if (call.delegate().isPresent() || (outcome.changes().isEmpty() && !outcome.failed())) {
      return Set.of();
    }
    Stream<String> declared =
        call.footprint().resources().stream()
            .filter(use -> use.manages() && use.access() != ResourceUse.Access.REMOVES)
            .map(ResourceUse::resource)
            .filter(unit ->
                unit.kind().equals(Resource.RUNNING_SERVICE)
                    || (outcome.failed() && unit.kind().equals(Resource.ENABLED_SERVICE)))
            .map(Resource::name);
    Stream<String> commanded =
        commandLines(call, outcome)
            .flatMap(words -> ServiceOrder.of(words, true).stream())
            .filter(order -> order.starts() && order.kind() == ServiceStatus.Kind.UNIT)
            .flatMap(order -> order.words().stream())
            .filter(word -> word.matches("\\w[\\w:.-]*(@[\\w:-][\\w:.-]*)?"));
    return Stream.concat(declared, commanded)
        .map(name ->
            name.matches(".*\\.(service|socket|timer|path|target|(auto)?mount)")
                ? name
                : name + ".service")
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the words of the playbook's own command, if the call is one. */
  static Stream<List<String>> commandLines(ModuleCall<?, ?> call, Outcome outcome) {
    return call.steps(outcome.changes()).stream()
        .filter(_ -> call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE))
        .flatMap(step ->
            step instanceof Step.Run(Command command)
                ? Stream.of(command.words())
                : Stream.empty());
  }

  /** Watches some units until one fails, or the time is over. Empty if the host does not answer. */
  Optional<Sight> watch(Set<String> units, Duration time) {
    return watch(units, time, new HashMap<>());
  }

  private Optional<Sight> watch(
      Set<String> units, Duration time, Map<String, UnitProperties> first) {
    long deadline = System.nanoTime() + time.toNanos();
    List<String> names = Stream.concat(replacement.paths().stream(), units.stream()).toList();
    try {
      while (ask("look", names) instanceof Reading.Observed<String>(String output)) {
        boolean isOver = System.nanoTime() >= deadline || context.interruption().isRequested();
        Sight sight = read(output.lines().toList(), first);
        if (isOver || units.isEmpty() || !sight.failed().isEmpty()) {
          return Optional.of(sight);
        }
        context.events().publishBusy(host.name(), "watching what replaces a leftover");
        context.executor().pause(INTERVAL);
      }
    } catch (UnreachableException _) {
      // The next task reports it.
    }
    return Optional.empty();
  }

  /**
   * Returns those of some started units that collide with former ones: they do not keep running, or
   * have something that the stop of a former one would take away.
   */
  Set<String> rivals(Set<String> started, List<String> former, Duration settle) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Set<String> held = holdings(former);
    boolean mustListen = held.contains(LISTENS);
    Map<String, UnitProperties> first = new HashMap<>();
    Set<String> rivals = new TreeSet<>();
    for (Duration time = settle; ; time = INTERVAL) {
      boolean isStarting = false;
      for (Sight sight : watch(started, time, first).stream().toList()) {
        rivals.addAll(sight.failed());
        rivals.addAll(sight.ended());
        for (String unit : sight.running().stream().filter(replacement::hasSuccessor).toList()) {
          Set<String> own = holdings(List.of(unit));
          isStarting |= mustListen && unit.endsWith(".service") && !own.contains(LISTENS);
          if (share(own, held)) {
            rivals.add(unit);
          }
        }
      }
      if (!rivals.isEmpty()
          || !isStarting
          || System.nanoTime() > deadline
          || context.interruption().isRequested()) {
        return rivals;
      }
    }
  }

  /**
   * Returns whether some successors are made to run beside the former units: these listen on a port
   * that their settings name, and the successors have another number in its place.
   */
  boolean haveOwnPorts(List<String> successors) {
    Set<String> former = holdings(replacement.formerUnits());
    Set<String> own = holdings(successors);
    Set<String> ports = values(former, "port ");
    ports.retainAll(values(former, "number "));
    return !ports.isEmpty()
        && Collections.disjoint(ports, values(own, "number "))
        && !values(former, "number ").containsAll(values(own, "number "))
        && !share(own, former);
  }

  private static boolean share(Set<String> one, Set<String> other) {
    return !Collections.disjoint(values(one, "holds "), values(other, "holds "));
  }

  private static Set<String> values(Set<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns the lines of unit-holdings.sh. Without an answer no collision is seen, and so the
   * leftover stays.
   */
  private Set<String> holdings(List<String> units) {
    return !units.isEmpty()
            && ask("holdings", units) instanceof Reading.Observed<String>(String lines)
        ? new HashSet<>(lines.lines().toList())
        : new HashSet<>();
  }

  private Reading<String> ask(String action, List<String> names) {
    return host.session()
        .queryNow(
            RoundTrip.Cause.LATER_PROBES,
            user(),
            Probe.output(command(action, names.stream()).unshared()));
  }

  /** Returns whether some paths exist. */
  boolean has(List<String> paths) {
    return ask("look", paths).equals(Reading.of(""));
  }

  /** The service of a timer ends, and so did the former one. */
  private boolean isMeantToRun(String unit) {
    return replacement.formerUnits().stream()
        .anyMatch(former -> former.endsWith(unit.replaceFirst(".*\\.", ".")));
  }

  private Sight read(List<String> lines, Map<String, UnitProperties> first) {
    Sight sight =
        new Sight(!lines.contains("absent"), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    for (String line : lines) {
      UnitProperties unit = new UnitProperties(List.of(line.split(" ")));
      String name = unit.all().getFirst();
      if (unit.isJob() && !unit.all().contains("ActiveState=active")) {
        // Its task reports a failure, and it must not run twice for nothing.
        continue;
      }
      if (unit.hasFailed()) {
        sight.failed().add(name);
      } else if (!first.computeIfAbsent(name, _ -> unit).restarts().equals(unit.restarts())
          || (unit.all().contains("ActiveState=inactive")
              && replacement.hasSuccessor(name)
              && isMeantToRun(name))) {
        sight.ended().add(name);
      } else if (unit.all().contains("ActiveState=active")) {
        sight.running().add(name);
      }
    }
    return sight;
  }

  /**
   * @param action reset-failed, start or stop. Only a look shows whether it has worked
   */
  void control(String action, Collection<String> units) {
    if (!units.isEmpty()) {
      List<Exec> _ =
          host.session()
              .executeBookkeeping(
                  RoundTrip.Cause.SERVICES,
                  user(),
                  List.of(new Step.Run(command(action, units.stream()))));
      context.sessions().noteWait();
    }
  }

  private RunAs user() {
    return replacement.leftovers().getFirst().owner().as();
  }

  private Command command(String action, Stream<String> names) {
    boolean isOfUser = replacement.paths().getFirst().contains("/systemd/user/");
    return SCRIPT.command(
        Stream.concat(Stream.of(isOfUser ? "--user" : "--system", action), names)
            .toArray(String[]::new));
  }
}
