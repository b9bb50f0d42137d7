package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A block with a loop. It is an include without a file, and is read again for each item. */
final class LoopedBlock implements Include {

  /** They decide whether an item runs at all, so the block's tasks may change what they read. */
  private static final Set<String> OF_INCLUDE = Set.of("when", "listen");

  private static final Set<String> OF_BOTH = Set.of("name", "vars", "tags", "no_log");

  private final Supplier<LoadContext> contexts;
  private final Path playbookFolder;
  private final Value.Entries block;
  private final InheritedKeywords around;
  private final Value.Entries vars;
  private List<Task> written = List.of();

  private LoopedBlock(
      LoadContext loading, Path playbookFolder, Fields block, InheritedKeywords around) {
    this.contexts = loading.later();
    this.playbookFolder = playbookFolder;
    this.block = block.entries();
    this.around = around;
    this.vars = block.vars("vars");
  }

  static boolean hasLoop(Value.Entries block) {
    return Stream.of(Loop.Form.values()).anyMatch(form -> block.get(form.keyword()).isPresent());
  }

  /** Returns the task that includes the block, and reports the errors in that. */
  static Optional<Task> read(
      Value.Entries entry, InheritedKeywords around, LoadContext loading, Path playbookFolder) {
    Set<String> outer = new HashSet<>(OF_INCLUDE);
    outer.addAll(ImportReader.LOOP_KEYWORDS);
    LoopedBlock include =
        new LoopedBlock(
            loading,
            playbookFolder,
            loading.fields(entry, TaskListReader.context(entry)).without(outer),
            around);
    try {
      include.written = include.read(loading.nested()).tasks();
    } catch (BadInputException e) {
      loading.problems().addAll(e.diagnostics());
    }

    Map<String, Value> keys = new LinkedHashMap<>(entry.map());
    keys.keySet().removeIf(key -> !outer.contains(key) && !OF_BOTH.contains(key));
    keys.putIfAbsent("name", Value.text("block"));
    keys.put(
        loading.modules().require(ModuleTrait.INCLUDES_TASKS).name(),
        new Value.Text("block", false, entry.place()));
    Optional<Task> task =
        new TaskReader(loading)
            .read(new Value.Entries(keys, entry.keyPlaces(), false, entry.place()), around);
    task.flatMap(Task::loop).ifPresent(loop -> include.checkHiddenItem(loop.itemVar(), loading));
    return task.map(each -> each.withInclude(include));
  }

  /** Each task evaluates the keywords that it inherits, and only variables keep their item. */
  private void checkHiddenItem(String item, LoadContext loading) {
    if (written.stream()
        .flatMap(Task::withInnerTasks)
        .flatMap(task -> task.loop().stream())
        .noneMatch(inner -> inner.itemVar().equals(item))) {
      return;
    }
    Pattern use = Pattern.compile("(?<![\\w.])" + Pattern.quote(item) + "\\b");
    block
        .map()
        .forEach((key, value) -> {
          if (!PlaybookKeywords.BLOCK_PARTS.contains(key)
              && !Set.of("name", "vars", "tags").contains(key)
              && use.matcher(value.toString()).find()) {
            loading
                .problems()
                .addError(
                    "Loop variable hidden",
                    block.keyPlace(key),
                    "A task of this block has a loop too, so \"%s\" would have that task's \"%s\". Give the block's item another name:\n    loop_control: {loop_var: outer_item}"
                        .formatted(key, item));
          }
        });
  }

  @Override
  public IncludedTasks read(Map<String, String> args) {
    return read(contexts.get());
  }

  private IncludedTasks read(LoadContext context) {
    return TaskListReader.readAlone(block, around, context, playbookFolder);
  }

  @Override
  public Value.Entries vars() {
    return vars;
  }

  @Override
  public List<Task> writtenTasks() {
    return written;
  }
}
