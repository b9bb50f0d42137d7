package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Finds the variable or the setting that decides an option. The values are not rendered.
 *
 * @param language the play's
 */
record PluginVariables(RunVars run, HostScope scope, Language language) {

  boolean followsAnsible() {
    return AnsibleRule.PLUGIN_VARIABLES.appliesTo(language);
  }

  /** Returns the name of a plugin without its collection. */
  static String shortName(String plugin) {
    return plugin.substring(plugin.lastIndexOf('.') + 1);
  }

  /**
   * Returns the variable of an option. In a plumb project, it is an error if Ansible would take
   * another.
   */
  Optional<Value> variable(PluginOption option, String plugin) {
    Optional<String> name = firstSet(option.namesInAnsible(plugin));
    Optional<Value> inAnsible = name.flatMap(scope::lookupAsWritten);
    if (followsAnsible()) {
      // The plugin's own setting overrides the general one, which is also the weakest variable.
      boolean isSetting =
          name.map(run.defaults()::get).map(Value::place).equals(inAnsible.map(Value::place));
      return inAnsible.filter(_ -> !isSetting || setting(option, plugin).isEmpty());
    }
    Optional<Value> inPlumb = firstSet(option.names()).flatMap(scope::lookupAsWritten);
    String own = firstSet(option.names()).orElse(option.names().getFirst());
    String theirs = inAnsible.map(Value::toString).orElse("");
    String ours = inPlumb.map(Value::toString).orElse("");
    if (name.isPresent()
        && !theirs.equals(ours)
        && !theirs.contains(own)
        && !ours.contains(name.get())) {
      // The error has no place, because the line may have a password.
      throw new BadInputException(
          "Connection variable ignored",
          "For %s, \"%s\" at %s would have no effect, because plumb reads \"%s\". Set only %<s."
              .formatted(scope.host(), name.get(), inAnsible.orElseThrow().place(), own));
    }
    return inPlumb;
  }

  /** Returns the value in ansible.cfg or the environment, which is weaker than the command line. */
  Optional<Value> setting(PluginOption option, String plugin) {
    return run.setting(option.namesInAnsible(plugin).getFirst());
  }

  private Optional<String> firstSet(List<String> names) {
    return names.stream().filter(name -> scope.lookupAsWritten(name).isPresent()).findFirst();
  }
}
