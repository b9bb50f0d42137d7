package dev.plumb.tool.lint;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the variables of groups that no host gets, because another file always overrides them. */
public final class OverriddenVariables {

  private OverriddenVariables() {}

  /**
   * @param hosts for each host, the variables of its groups by their source, the weakest first
   * @param mergesMappings whether a mapping is added to a weaker one instead of replacing it
   */
  public static List<Diagnostic> in(
      Collection<List<Map<String, Value>>> hosts, boolean mergesMappings) {
    Map<Place, Diagnostic> lost = new LinkedHashMap<>();
    Set<Place> used = new HashSet<>();
    for (List<Map<String, Value>> layers : hosts) {
      Map<String, Value> winners = new HashMap<>();
      for (Map<String, Value> layer : layers.reversed()) {
        layer.forEach((name, value) -> {
          Place winner = winners.computeIfAbsent(name, _ -> value).place();
          if (!winner.known()
              || !value.place().known()
              || winner.source().name().equals(value.place().source().name())
              || (mergesMappings && value instanceof Value.Entries)) {
            used.add(value.place());
          } else {
            lost.computeIfAbsent(value.place(), place -> warning(name, place, winner));
          }
        });
      }
    }
    lost.keySet().removeAll(used);
    return new ArrayList<>(lost.values());
  }

  private static Diagnostic warning(String name, Place place, Place winner) {
    return Diagnostic.warning(
        LintRule.OVERRIDDEN_VARIABLE.summary(),
        place,
        "No host gets this value of \"%s\", because line %d of %s takes precedence. Change it there, and remove it here."
            .formatted(name, winner.line(), winner.source().name()));
  }
}
