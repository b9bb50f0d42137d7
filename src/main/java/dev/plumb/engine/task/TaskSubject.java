package dev.plumb.engine.task;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.SubjectArguments;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the path or name that a task without a name manages. */
final class TaskSubject {

  private TaskSubject() {}

  static Optional<String> of(ModuleCall<?, ?> call) {
    return isWanted(call.instance().task())
        ? first(name -> DeclaredArguments.value(call.spec(), name))
        : Optional.empty();
  }

  /** Returns the subject of a call of which some arguments or the condition are unknown. */
  static Optional<String> asWritten(TaskOnHost on, Map<String, Value> loopVars) {
    return isWanted(on.task()) && on.task().args() instanceof Value.Entries args
        ? first(name -> args.get(name).map(value -> on.preview(value, loopVars).orElse(value)))
        : Optional.empty();
  }

  private static boolean isWanted(Task task) {
    String name = task.name().toString();
    return (name.equals(task.module())
            || name.endsWith("." + task.module())
            || task.module().endsWith("." + name))
        && !task.has(ModuleTrait.SETS_VARIABLES);
  }

  private static Optional<String> first(Function<String, Optional<?>> argument) {
    return SubjectArguments.NAMES.stream()
        .flatMap(name -> argument.apply(name).stream())
        .map(TaskSubject::text)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  private static String text(Object value) {
    return switch (value) {
      case Value.Items items -> text(items.list());
      case List<?> list -> list.stream().map(TaskSubject::text).collect(Collectors.joining(", "));
      default -> DeclaredArguments.text(value);
    };
  }
}
