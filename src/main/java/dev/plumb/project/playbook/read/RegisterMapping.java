package dev.plumb.project.playbook.read;

import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what ansible-core 2.21 has added to {@code register}: a mapping, and {@code _task}. */
final class RegisterMapping {

  private static final String REGISTER = "register";

  private static final Pattern USE =
      Pattern.compile("(?<![\\w.])_task\\s*(\\.|\\[\\s*['\"])(loop_|polymorphic_)?result\\b");

  private RegisterMapping() {}

  /** Returns the expression of each variable; nothing for a task that uses neither feature. */
  static Optional<Value.Entries> read(Fields task) {
    if (!AnsibleRule.RESULT_EXPRESSIONS.appliesTo(task.language())) {
      return Optional.empty();
    }
    Map<String, Value> expressions = new LinkedHashMap<>();
    Optional<Value> given = task.value(REGISTER);
    if (given.orElse(null) instanceof Value.Entries mapping) {
      mapping.map().forEach((name, expression) -> add(task, name, expression, expressions));
    } else if (usesCurrent(task)) {
      task.variable(REGISTER)
          .ifPresent(name ->
              expressions.put(
                  name,
                  new Value.Text("_task.polymorphic_result", false, given.orElseThrow().place())));
    } else {
      return Optional.empty();
    }
    return Optional.of(Value.map(expressions));
  }

  private static void add(Fields task, String name, Value expression, Map<String, Value> all) {
    if (name.equals(Task.CURRENT) || !(expression instanceof Value.Text)) {
      task.reportError(
          "Invalid keyword value",
          expression.place(),
          "\"register\" must map names other than _task to expressions, such as \"text: _task.result.stdout\".");
    } else {
      all.put(name, expression);
    }
  }

  /** A task of an older project can have its own variable of that name. */
  private static boolean usesCurrent(Fields task) {
    Value.Entries keys = task.entries();
    Value.Entries control = mapping(keys, "loop_control");
    List<String> texts = new ArrayList<>();
    keys.forEachScalar(each -> texts.add(each.toString()));
    return texts.stream().anyMatch(text -> text.contains(Task.CURRENT) && USE.matcher(text).find())
        && mapping(keys, "vars").get(Task.CURRENT).isEmpty()
        && Stream.of(keys.get(REGISTER), control.get("loop_var"))
            .flatMap(Optional::stream)
            .noneMatch(name -> name.toString().equals(Task.CURRENT));
  }

  private static Value.Entries mapping(Value.Entries keys, String key) {
    return keys.get(key).orElse(null) instanceof Value.Entries found ? found : Value.Entries.EMPTY;
  }
}
