package dev.plumb.engine.vars;

import dev.plumb.value.Value;
import java.util.Map;

/**
 * What the settings of a project say about variables.
 *
 * @param defaults variables that all others override
 * @param mergesMappings whether a mapping is merged with those of weaker variables of the same name
 */
public record VariableRules(Map<String, Value> defaults, boolean mergesMappings) {

  public static final VariableRules DEFAULT = new VariableRules(Map.of(), false);

  public VariableRules {
    defaults = Map.copyOf(defaults);
  }
}
