package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Language;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.module.ModuleTrait;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads {@code set_fact: a=1 b=no} with the playbook, because later tasks depend on the names. */
final class VariablePairs {

  private VariablePairs() {}

  /** Returns the arguments of a task, as a mapping if they are pairs that set variables. */
  static Value read(String module, Value args, LoadContext loading) {
    if (!(args instanceof Value.Text text)
        || !text.text().matches("(?s)\\s*\\w+=.*")
        || !loading.modules().traits(module, args).contains(ModuleTrait.SETS_VARIABLES)) {
      return args;
    }
    Value.Entries pairs = KeyValueArgs.parse(text, loading.problems());
    Map<String, Value> typed = new LinkedHashMap<>(pairs.map());
    if (text.place().language() == Language.JINJA2) {
      return pairs;
    }
    // As in Ansible before 2.19: this form has no other way to write a boolean.
    typed.replaceAll((_, value) ->
        value.toString().matches("(?i)true|false|yes|no")
            ? new Value.Bool(value.toString().matches("(?i)true|yes"), value.place())
            : value);
    return new Value.Entries(typed, pairs.keyPlaces(), false, pairs.place());
  }
}
