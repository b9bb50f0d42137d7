package dev.plumb.builtin.service;

import dev.plumb.change.Plan;
import dev.plumb.host.systemd.ActiveState;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.module.Resource;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Whether a unit runs, is enabled and is masked, as undo and prune restore it. */
final class UnitThings {
  static final String MASK = "service mask";

  private UnitThings() {}

  /** Returns the states that a call declares, in the order in which it changes them. */
  static List<Thing> of(ServiceSpec spec, UnitState state) {
    Optional<UnitState.Found> unit =
        state instanceof UnitState.Found found ? Optional.of(found) : Optional.empty();
    String otherwise = state instanceof UnitState.NotFound ? Thing.ABSENT : Thing.UNKNOWN;
    List<Thing> things = new ArrayList<>();
    spec.enabled()
        .ifPresent(_ ->
            things.add(
                thing(
                    spec,
                    Resource.ENABLED_SERVICE,
                    unit.flatMap(
                            found -> found.masked() ? Optional.of(false) : found.file().enabled())
                        .map(Thing::presence)
                        .orElse(otherwise))));
    spec.state()
        .ifPresent(_ ->
            things.add(
                thing(
                    spec,
                    Resource.RUNNING_SERVICE,
                    unit.map(found ->
                            Thing.presence(
                                found.active() != ActiveState.INACTIVE
                                    && found.active() != ActiveState.FAILED))
                        .orElse(otherwise))));
    spec.masked()
        .ifPresent(masks ->
            things.add(
                masks ? things.size() : 0,
                thing(
                    spec,
                    MASK,
                    unit.map(found -> Thing.presence(found.masked())).orElse(otherwise))));
    return things;
  }

  private static Thing thing(ServiceSpec spec, String kind, String value) {
    String unit = spec.unit().orElseThrow().value();
    return new Thing(
        "service", kind, unit, "", List.of(unit, ServiceModule.word(spec.scope())), value, "");
  }

  static UndoScope undoScope(ServiceSpec spec, UnitState before) {
    UndoScope scope = UndoScope.NOTHING.completeIf(!(before instanceof UnitState.InitScript));
    for (Thing thing : of(spec, before)) {
      boolean desired =
          switch (thing.kind()) {
            case MASK -> spec.masked().orElseThrow();
            case Resource.ENABLED_SERVICE -> spec.enabled().orElseThrow();
            default -> spec.state().orElseThrow() != ServiceSpec.State.STOPPED;
          };
      scope =
          thing.value().equals(Thing.UNKNOWN)
              ? scope
              : scope.and(thing, thing.with(Thing.presence(desired)));
    }
    if (before instanceof UnitState.Found found) {
      ServiceSpec.State action =
          spec.state()
              .filter(state -> state != ServiceSpec.State.STARTED)
              .orElse(
                  found.changedSinceStart().isPresent()
                      ? ServiceSpec.State.RESTARTED
                      : ServiceSpec.State.STARTED);
      // A later task may start a stopped unit again, with the files of the run.
      if (found.active().running() && action != ServiceSpec.State.STARTED) {
        Thing again =
            thing(
                spec,
                UndoScope.REPEATED,
                action == ServiceSpec.State.RELOADED ? "reloaded" : "restarted");
        scope = scope.and(again, again.with(Thing.ABSENT));
      }
      // Starting such a unit runs a command.
      scope =
          scope.completeIf(
              !found.runsOnce() || spec.state().isEmpty() || action == ServiceSpec.State.STOPPED);
    }
    return scope;
  }

  /** Returns what an undo restores after a unit of the system was started, enabled or restarted. */
  static UndoScope ofRollingRestart(UnitName unit, ServiceState before) {
    List<String> address = List.of(unit.value(), ServiceModule.word(ManagerScope.SYSTEM));
    BiFunction<String, String, Thing> thing =
        (kind, value) -> new Thing("service", kind, unit.value(), "", address, value, "");
    Thing enabled = thing.apply(Resource.ENABLED_SERVICE, Thing.presence(before.enabled()));
    Thing running = thing.apply(Resource.RUNNING_SERVICE, Thing.presence(before.running()));
    Thing again = thing.apply(UndoScope.REPEATED, Thing.ABSENT);
    UndoScope scope =
        UndoScope.of(enabled, enabled.with(Thing.PRESENT))
            .and(running, running.with(Thing.PRESENT));
    return before.running() && before.changedSinceStart().isPresent()
        ? scope.and(again.with("restarted", UndoScope.ALONE), again)
        : scope;
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    boolean present = !desired.isAbsent();
    Value.Entries state =
        switch (left.kind()) {
          case MASK -> Value.object("masked", present);
          case Resource.ENABLED_SERVICE -> Value.object("enabled", present);
          case UndoScope.REPEATED -> Value.object("state", desired.value());
          default -> Value.object("state", present ? "started" : "stopped");
        };
    // A unit that is gone neither runs nor is enabled.
    return ProbedCall.restoring(
            left,
            new ServiceModule(),
            state.overriddenBy(
                Value.object("name", left.address().get(0), "scope", left.address().get(1))))
        .map(found ->
            found.thing().value().equals(desired.value())
                ? new Restorer.Found(found.thing(), Plan.inSync(), UndoScope.NOTHING)
                : found);
  }
}
