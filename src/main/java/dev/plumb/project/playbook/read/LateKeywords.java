package dev.plumb.project.playbook.read;

import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of Ansible content with templates in keywords that plumb needs before it runs a task,
 * such as {@code run_once} or the module of {@code action}. It becomes an include, whose argument
 * renders them for a host; the entry is then read with their values.
 */
final class LateKeywords implements Include {

  private static final List<String> KEYWORDS =
      List.of(
          "any_errors_fatal",
          "check_mode",
          "delegate_facts",
          "diff",
          "ignore_unreachable",
          "run_once");
  private static final String SEPARATOR = ",";

  private final Supplier<LoadContext> contexts;
  private final Path playbookFolder;
  private final Value.Entries entry;
  private final InheritedKeywords around;

  private LateKeywords(
      Supplier<LoadContext> contexts,
      Path playbookFolder,
      Value.Entries entry,
      InheritedKeywords around) {
    this.contexts = contexts;
    this.playbookFolder = playbookFolder;
    this.entry = entry;
    this.around = around;
  }

  static boolean areIn(Value.Entries entry) {
    return AnsibleRule.LATE_KEYWORDS.appliesTo(entry.place().language()) && !late(entry).isEmpty();
  }

  private static List<String> late(Value.Entries entry) {
    return Stream.concat(KEYWORDS.stream(), ActionKeyword.KEYWORDS.stream())
        .filter(key -> template(entry, key).isPresent())
        .toList();
  }

  private static Optional<Value> template(Value.Entries entry, String key) {
    return KEYWORDS.contains(key)
        ? entry.get(key).filter(value -> value instanceof Value.Text text && text.template())
        : entry.get(key).flatMap(ActionKeyword::computedModule).map(LateKeywords::asString);
  }

  /** Returns the task that includes the entry. */
  static Optional<Task> defer(
      Value.Entries entry, InheritedKeywords around, LoadContext loading, Path playbookFolder) {
    List<Value> templates =
        late(entry).stream().flatMap(key -> template(entry, key).stream()).toList();
    Map<String, Value> keys = new LinkedHashMap<>(entry.map());
    keys.keySet().retainAll(Set.of("name", "listen", "vars"));
    keys.put(
        loading.modules().require(ModuleTrait.INCLUDES_TASKS).name(),
        new Value.Text(
            templates.stream().map(LateKeywords::lenient).collect(Collectors.joining(SEPARATOR)),
            true,
            templates.getFirst().place()));
    return new TaskReader(loading)
        .read(new Value.Entries(keys, entry.keyPlaces(), false, entry.place()), around)
        .map(task ->
            task.selectedAlways()
                .withInclude(new LateKeywords(loading.later(), playbookFolder, entry, around)));
  }

  /** A module that is no string matters only if the entry runs. */
  private static Value asString(Value name) {
    return Value.written(lenient(name).replaceFirst("}}$", "| string }}"), name.place());
  }

  /** An undefined variable matters only if the conditions of the entry hold; omit is no value. */
  private static String lenient(Value template) {
    return template
        .toString()
        .strip()
        .replaceFirst(
            "(?s)^\\{\\{((?:(?!}}).)*)}}$",
            "{{ [($1) | default('undefined')] | reject('sameas', omit) | join }}");
  }

  @Override
  public IncludedTasks read(Map<String, String> args) {
    List<String> late = late(entry);
    String[] values = String.join("", args.values()).split(SEPARATOR, late.size());
    Map<String, Value> keys = new LinkedHashMap<>(entry.map());
    for (int i = 0; i < late.size(); i++) {
      String value = values[i].strip();
      keys.compute(
          late.get(i),
          (key, written) ->
              !KEYWORDS.contains(key)
                  ? ActionKeyword.withModule(Objects.requireNonNull(written), value)
                  : value.isEmpty() ? null : new Value.Text(value, false, entry.keyPlace(key)));
    }
    return TaskListReader.readAlone(
        new Value.Entries(keys, entry.keyPlaces(), false, entry.place()),
        around,
        contexts.get(),
        playbookFolder);
  }
}
