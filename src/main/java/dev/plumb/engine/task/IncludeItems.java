package dev.plumb.engine.task;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.internal.SubjectArguments;
import dev.plumb.project.playbook.Loop;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the items of the looped includes around a task. */
final class IncludeItems {

  /**
   * @param name for people, whose reports go into pull requests
   * @param forScripts the whole item, unless it may be private
   */
  record Label(String name, String forScripts) {
    Label(String both) {
      this(both, both);
    }
  }

  private IncludeItems() {}

  /** Returns their labels, outermost first. */
  static List<Label> of(TaskOnHost on) {
    List<Label> labels = new ArrayList<>();
    TaskInstance inner = on.instance();
    while (!inner.outerVars().isEmpty() && inner.includedBy().isPresent()) {
      TaskInstance include = inner.includedBy().get();
      // Nested loops can have the same variable, so each has its value one level below.
      Map<String, Value> vars = inner.outerVars();
      int index = inner.itemOfInclude();
      include
          .task()
          .loop()
          .flatMap(loop -> label(on, include, loop, vars, index))
          .ifPresent(labels::addFirst);
      inner = include;
    }
    return labels;
  }

  private static Optional<Label> label(
      TaskOnHost on, TaskInstance include, Loop loop, Map<String, Value> vars, int index) {
    Optional<Value> noLog = include.task().inherited().noLog();
    if (noLog.isPresent()
        && preview(on, include, noLog.get(), vars)
            .filter(value -> value.toString().matches("(?i)false|no|off|0"))
            .isEmpty()) {
      return Optional.of(new Label(EventPublisher.HIDDEN));
    }
    // A label often exists to keep the item out of reports, so the item never stands in for it.
    if (loop.label().isPresent()) {
      return preview(on, include, loop.label().get(), vars).map(text -> new Label(text.toString()));
    }
    return Optional.ofNullable(vars.get(loop.itemVar()))
        .map(item -> {
          String name = name(item, index).toString();
          return new Label(name, include.includesNoLog() ? name : item.toString());
        });
  }

  /** The other values of an item may be meant only for an inner task with {@code no_log}. */
  private static Value name(Value item, int index) {
    Stream<Value> names = Stream.of(item);
    if (item instanceof Value.Entries entries) {
      boolean isPair = entries.map().keySet().equals(Set.of("key", "value"));
      names =
          (isPair
                  ? Stream.of("key")
                  : Stream.concat(
                      Stream.of("name", "domain", "server_name"), SubjectArguments.NAMES.stream()))
              .flatMap(key -> entries.get(key).stream());
    }
    return names
        .filter(each -> !(each instanceof Value.Entries || each instanceof Value.Items))
        .findFirst()
        .orElseGet(() -> Value.text("item " + (index + 1)));
  }

  private static Optional<Value> preview(
      TaskOnHost on, TaskInstance include, Value written, Map<String, Value> vars) {
    return on.context().expressions().preview(written, include, on.host().vars(), vars, _ -> false);
  }
}
