package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A task, the host that runs it, and the run that both belong to. */
public record TaskOnHost(TaskInstance instance, HostRun host, TaskContext context) {
  Task task() {
    return instance.task();
  }

  boolean holds(Value expression, Map<String, Value> local) {
    return context.expressions().holds(expression, instance, host.vars(), local);
  }

  Value render(Value value, Map<String, Value> local) {
    return context.expressions().render(value, instance, host.vars(), local);
  }

  Optional<Value> renderIfKnown(Value written, Map<String, Value> local) {
    try {
      return Optional.of(render(written, local));
    } catch (BadInputException | UnknownValueException _) {
      return Optional.empty();
    }
  }

  /** Renders a value only to show it: without a lookup or a question to the host. */
  Optional<Value> preview(Value written, Map<String, Value> local) {
    return context.expressions().preview(written, instance, host.vars(), local, _ -> false);
  }

  /** Returns the scalars of a value, each rendered or else as written. */
  List<String> knownTexts(Value written, Map<String, Value> local) {
    List<String> texts = new ArrayList<>();
    written.forEachScalar(each ->
        renderIfKnown(each, local).orElse(each).forEachScalar(part -> texts.add(part.toString())));
    return texts;
  }
}
