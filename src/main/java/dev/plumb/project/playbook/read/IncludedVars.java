package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads variables that a task includes into a task that sets them. To merge mappings into existing
 * variables, that task computes them.
 *
 * @param args the arguments of the include
 */
record IncludedVars(LoadContext loading, TaskReader tasks, Map<String, String> args) {

  private static final String NEW = "included_vars";

  /**
   * @param path the file or directory
   * @param others the task's other keywords
   */
  List<Task> read(Path path, Map<String, Value> others, InheritedKeywords around, Place asked) {
    VarsDirectory.Found found =
        args.containsKey("dir")
            ? VarsDirectory.read(loading.paths().locateTree(path), args, loading, asked)
            : new VarsDirectory.Found(loading.varsFile(path, asked), List.of(path));
    String under = args.get("name");
    Value.Entries vars = under == null ? found.vars() : Value.map(Map.of(under, found.vars()));
    boolean merges =
        "merge".equals(args.get("hash_behaviour")) || loading.layout().mergesMappings();
    Map<String, Value> task = new LinkedHashMap<>(others);
    if (merges) {
      Value own = others.getOrDefault("vars", Value.Entries.EMPTY);
      task.put(
          "vars", taskVars(vars, own instanceof Value.Entries set ? set : Value.Entries.EMPTY));
    }
    Map<String, Value> all = new LinkedHashMap<>((merges ? merging(vars) : vars).map());
    // With the files, the task also accepts no variables, and keeps their names and types.
    if (others.containsKey("register") || all.isEmpty() || asked.language() == Language.JINJA2) {
      all.put(
          "ansible_included_var_files",
          Value.texts(
              found.files().stream()
                  .map(file -> loading.paths().absolute(file).toString())
                  .toList()));
    }
    String setter = loading.modules().require(ModuleTrait.SETS_VARIABLES).name();
    task.put(setter, new Value.Entries(all, vars.keyPlaces(), false, vars.place()));
    task.putIfAbsent(
        "name", Value.text(loading.modules().require(ModuleTrait.INCLUDES_VARS).name()));
    return tasks
        .read(new Value.Entries(task, Map.of(setter, asked), false, asked), around)
        .map(each -> List.of(merges ? each : each.with(TaskFlag.KEEPS_TEMPLATES)))
        .orElse(List.of());
  }

  /** Returns the variables that the expressions of {@link #merging} and of the file use. */
  private static Value.Entries taskVars(Value.Entries found, Value.Entries own) {
    Map<String, Value> all = new LinkedHashMap<>(found.map());
    // Otherwise they would hide the existing ones.
    all.values().removeIf(Value.Entries.class::isInstance);
    all.put(NEW, found);
    return Value.map(all).overriddenBy(own);
  }

  private static Value.Entries merging(Value.Entries found) {
    Map<String, Value> all = new LinkedHashMap<>(found.map());
    all.replaceAll((name, value) ->
        value instanceof Value.Entries
            ? new Value.Text(
                "${combine(%s!{}, %s.%s, true)}".formatted(name, NEW, name), true, Place.NONE)
            : value);
    return Value.map(all);
  }
}
