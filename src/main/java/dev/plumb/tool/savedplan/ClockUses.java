package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the clocks of the control machine on which the known calls of a check depend. Thread-safe.
 */
final class ClockUses {

  /** The clocks and the variables that each task has read. What no task reads is at no place. */
  private final Map<Place, Set<String>> read = new ConcurrentHashMap<>();

  private final Set<Place> known = new HashSet<>(Set.of(Place.NONE));
  private final Map<Place, Set<String>> setters = new HashMap<>();

  /**
   * @param clock a name that no variable has
   */
  void addClock(Place task, String clock) {
    read.computeIfAbsent(task, _ -> ConcurrentHashMap.newKeySet()).add(clock);
  }

  void addVariable(Place task, String name) {
    // Before the first reading of a clock, no variable can have its time.
    if (!read.isEmpty()) {
      addClock(task, name);
    }
  }

  /** Notes a task whose arguments or condition the check has determined. */
  synchronized void addKnown(TaskInstance instance) {
    Task task = instance.task();
    if (task.has(ModuleTrait.SETS_VARIABLES) && !instance.potential().computesNames()) {
      Set<String> names = new HashSet<>(instance.potential().namedVariables());
      if (task.args() instanceof Value.Entries args && args.get("cacheable").isPresent()) {
        names.add(HostVars.FACTS);
      }
      setters.put(task.location().place(), names);
    } else if (!task.has(ModuleTrait.PRINTS_MESSAGE) || task.register().isPresent()) {
      known.add(task.location().place());
    }
  }

  /** Returns what the known calls read, also through the variables that tasks set. */
  synchronized Set<String> ofKnownCalls() {
    Set<String> all = new HashSet<>();
    known.forEach(task -> all.addAll(read.getOrDefault(task, Set.of())));
    int size;
    do {
      size = all.size();
      setters.forEach((task, names) -> {
        if (all.contains("hostvars") || all.contains("vars") || !Collections.disjoint(all, names)) {
          all.addAll(read.getOrDefault(task, Set.of()));
        }
      });
    } while (all.size() > size);
    return all;
  }
}
