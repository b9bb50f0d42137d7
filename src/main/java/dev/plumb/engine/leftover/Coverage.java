package dev.plumb.engine.leftover;

import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.drift.Ownership;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostDependence;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.reversal.ProbedCall;
import dev.plumb.reversal.Thing;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the tasks of a run declare for one host, and which of them it did not reach. Used by one
 * thread at a time.
 */
public final class Coverage {
  final Set<String> things = new HashSet<>();
  final Set<String> paths = new HashSet<>();
  final Set<String> writtenWhole = new HashSet<>();
  final Set<String> needed = new HashSet<>();

  /** The files of which a task keeps a part that its module does not name. */
  final Set<String> editedVaguely = new HashSet<>();

  final List<Thing> lines = new ArrayList<>();
  final Set<AppliedTasks.Owner> owners = new LinkedHashSet<>();
  final Set<TaskInstance> ended = new HashSet<>();
  final Set<TaskInstance> usingOtherHosts = new HashSet<>();
  final List<Unreached> unreached = new ArrayList<>();
  boolean hasEmptyLoop;
  boolean hasUnusableRecord;

  /** Tasks that may declare other things in an apply, or whose new things do not exist yet. */
  final Set<TaskInstance> unsettled = new HashSet<>();

  /** Variables that can differ between two runs of the same playbook. */
  private final Set<String> changing = new HashSet<>();

  /** Variables that depend on which other hosts take part. */
  private final Set<String> ofOtherHosts = new HashSet<>(Set.of(HostDependence.PLAY_HOSTS));

  private boolean lacksThing;
  private boolean isProbed;

  /**
   * @param isUnknown whether an apply may reach it
   */
  record Unreached(TaskInstance instance, Optional<Value> item, boolean isUnknown) {}

  public void probed(
      AppliedTasks.Owner owner,
      ModuleCall<?, ?> call,
      ProbedCall<?, ?> found,
      Ownership ownership) {
    isProbed = true;
    if (!call.hasQuestions() || call.hasReadOnlyModule()) {
      return;
    }
    owners.add(owner);
    found
        .things()
        .forEach(
            (id, thing) -> {
              things.add(id);
              lacksThing |= thing.isAbsent();
              things.add(ownership.id(thing, call));
              if (!thing.file().isEmpty()) {
                paths.add(thing.file());
              }
              if (thing.kind().equals(Thing.LINE)) {
                lines.add(thing);
              }
            });
    found.replaced().ifPresent(thing -> things.add(thing.id()));
    Footprint footprint = call.footprint();
    for (PathUse use : footprint.paths()) {
      String path = use.path().value();
      switch (use.access()) {
        case NEEDS, READS -> needed.add(path);
        case WRITES ->
            (use.tree() && !found.statesThings() ? needed : writtenWhole)
                .add(use.tree() ? path + "/" : path);
        case EDITS -> {
          if (!found.statesThings()) {
            editedVaguely.add(path);
          }
        }
        default -> {}
      }
    }
  }

  /** Notes the end of an item, or of a task without a loop. */
  public void itemEnded(
      TaskInstance instance,
      Optional<Value> item,
      Status status,
      boolean isUnknown,
      boolean isPending) {
    if (!isProbed || status == Status.FAILED || status == Status.REFUSED) {
      unreached.add(new Unreached(instance, item, isUnknown || status != Status.SKIPPED));
      changing.addAll(instance.task().variablesSet());
    }
    if (lacksThing && isPending) {
      unsettled.add(instance);
    }
    lacksThing = false;
    isProbed = false;
  }

  /**
   * @param items how many of them have ended
   */
  public void taskEnded(TaskInstance instance, PreparedTask prepared, int items) {
    ended.add(instance);
    if (!Collections.disjoint(changing, prepared.dependence().taskVarsOfLoop())) {
      unsettled.add(instance);
    }
    if (!Collections.disjoint(changing, prepared.dependence().taskVars())) {
      changing.addAll(instance.task().variablesSet());
    }
    instance.task().register().ifPresent(changing::add);
    hasEmptyLoop |=
        prepared.items().isEmpty()
            && !instance.task().has(ModuleTrait.PRINTS_MESSAGE)
            && !instance.task().has(ModuleTrait.SETS_VARIABLES);
    prepared.items().stream()
        .skip(items)
        .forEach(item -> unreached.add(new Unreached(instance, item.item(), false)));
    if (prepared.usesHostVars()
        || !Collections.disjoint(ofOtherHosts, prepared.dependence().taskVars())) {
      ofOtherHosts.addAll(instance.task().variablesSet());
      usingOtherHosts.add(instance);
    }
  }

  public boolean hasEnded(TaskInstance instance) {
    return ended.contains(instance);
  }

  /** Returns whether leftovers may be missing from the list. */
  public boolean hasUnusableRecord() {
    return hasUnusableRecord;
  }
}
