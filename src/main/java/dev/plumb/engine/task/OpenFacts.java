package dev.plumb.engine.task;

import dev.plumb.engine.vars.HostVars;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The facts that a task of a check finds before earlier changes are made. Entries that those change
 * or add are unknown, and the others keep their values.
 *
 * @param isOutdated whether an entry, such as a package, may change
 * @param onlyLocal whether the facts are those of setup, of which only ansible_local follows files
 */
record OpenFacts(Predicate<String> isOutdated, boolean onlyLocal) {

  private static final String LOCAL = "ansible_local";

  /** Returns the variables, or the result, of the task. */
  Map<String, Value> of(Map<String, Value> found) {
    Map<String, Value> all = new LinkedHashMap<>(found);
    all.computeIfPresent(LOCAL, (_, local) -> open(local));
    if (found.get(HostVars.FACTS) instanceof Value.Entries facts) {
      Map<String, Value> each = new LinkedHashMap<>(facts.map());
      each.replaceAll((name, fact) -> !onlyLocal || name.equals(LOCAL) ? open(fact) : fact);
      all.put(HostVars.FACTS, Value.map(each));
    }
    return all;
  }

  private Value open(Value fact) {
    if (!(fact instanceof Value.Entries entries)) {
      return fact;
    }
    Map<String, Value> kept = new LinkedHashMap<>(entries.map());
    kept.keySet().removeIf(isOutdated);
    return new Value.Entries(kept, Map.of(), true, entries.place());
  }
}
