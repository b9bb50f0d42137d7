package dev.plumb.builtin.control;

import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.CacheableVariables;
import dev.plumb.remote.Exec;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets variables of the host. */
public final class SetFactModule implements ControlModule<SetFactModule.Spec> {

  record Spec(
      @Arg(doc = "The variables and their values.", example = "{etcd_state: existing}", rest = true)
          Value.Entries facts,
      @Arg(doc = "Whether the variables are in ansible_facts too, and in the fact cache.")
          boolean cacheable,
      @Arg(
              doc = "The files that the variables are from. Set by include_vars, for its result.",
              example = "[vars/debian.yml]")
          Optional<List<String>> ansibleIncludedVarFiles)
      implements CacheableVariables {

    Spec {
      if (facts.map().isEmpty() && ansibleIncludedVarFiles.isEmpty()) {
        throw new IllegalArgumentException("must have at least one variable to set");
      }
      if (ansibleIncludedVarFiles.isEmpty() || !staysAsGiven(facts)) {
        Names.checkVariables(facts.map().keySet());
      }
      if (ansibleIncludedVarFiles.isEmpty() && !staysAsGiven(facts)) {
        // A template with conditions can only yield a string.
        Map<String, Value> typed = new LinkedHashMap<>(facts.map());
        typed.replaceAll((_, value) ->
            value instanceof Value.Text text
                    && text.text().matches("(?i)true|false")
                    && !isQuoted(text)
                ? Value.bool(Boolean.parseBoolean(text.text()))
                : value);
        facts = new Value.Entries(typed, facts.keyPlaces(), facts.open(), facts.place());
      }
    }

    private static boolean isQuoted(Value.Text text) {
      String written = text.place().restOfLine();
      return written.startsWith("\"" + text + "\"") || written.startsWith("'" + text + "'");
    }

    private static boolean staysAsGiven(Value.Entries facts) {
      return AnsibleRule.FACTS_STAY_AS_GIVEN.appliesTo(facts.place().language());
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "set_fact", Spec.class, "Sets variables of the host for the rest of the run.")
        .with(ModuleTrait.SETS_VARIABLES);
  }

  @Override
  public Map<String, Value> result(Spec spec, NoState state, List<Exec> ran) {
    Map<String, Value> all = new HashMap<>(Map.of("ansible_facts", spec.facts()));
    spec.ansibleIncludedVarFiles()
        .ifPresent(files -> all.put("ansible_included_var_files", Value.texts(files)));
    return all;
  }

  @Override
  public Map<String, Value> facts(Spec spec, NoState state) {
    return spec.facts().map();
  }
}
