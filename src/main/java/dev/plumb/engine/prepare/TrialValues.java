package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Evaluates the parts of a task only for their accesses to the control machine. */
record TrialValues(Templates templates, Scope scope) {

  void evaluate(Task task, NamedFiles named, LocalFiles files) {
    task.inherited()
        .when()
        .forEach(each -> attempt(() -> templates.evaluate(each.expression(), scope)));
    task.loop().ifPresent(loop -> rendered(loop.over()));
    Value args = rendered(task.args());
    named.locate(task, args);
    attempt(() ->
        Value.list(
            named
                .templates(task, args, files)
                .map(file ->
                    attempt(
                        () -> Value.text(templates.renderFile(file.in(task.language()), scope))))
                .toList()));
  }

  /** Returns a value without the parts that are not known yet. */
  private Value rendered(Value value) {
    return switch (value) {
      case Value.Entries entries -> {
        Map<String, Value> parts = new LinkedHashMap<>(entries.map());
        parts.replaceAll((_, part) -> rendered(part));
        yield Value.map(parts);
      }
      case Value.Items items -> Value.list(items.list().stream().map(this::rendered).toList());
      default -> attempt(() -> templates.render(value, scope));
    };
  }

  private static Value attempt(Supplier<Value> work) {
    try {
      return work.get();
    } catch (UnknownValueException | BadInputException _) {
      return Value.nothing();
    }
  }
}
