package dev.plumb.tool.savedplan;

import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the tasks whose conditions can depend on the time.
 *
 * <p>It follows every word of a template to every variable of that name, so it errs towards yes.
 */
final class TimeConditions {

  private static final Pattern TIME = Pattern.compile("\\b(now|strftime|pipe|\\w*date_time)\\b");
  private static final Pattern WORD = Pattern.compile("\\w+");

  private final Map<String, Set<String>> templatesByVariable = new HashMap<>();

  void add(Map<String, Value> variables) {
    variables.forEach((name, value) ->
        templatesByVariable
            .computeIfAbsent(name, _ -> new HashSet<>())
            .addAll(templates(List.of(value))));
  }

  void add(Play play) {
    List.of(play.vars(), play.roleDefaults(), play.roleVars()).forEach(vars -> add(vars.map()));
  }

  void add(Task task) {
    add(task.inherited().vars().map());
    add(task.inherited().params().map());
    for (String name : task.variablesSet()) {
      add(Map.of(name, task.args()));
      task.loop().ifPresent(loop -> add(Map.of(name, loop.over())));
    }
  }

  /** Returns whether a condition of a task, or an assertion, can use the time. */
  boolean decidesByTime(Task task) {
    List<Value> conditions = new ArrayList<>(task.failedWhen().orElse(List.of()));
    task.inherited().when().forEach(condition -> conditions.add(condition.expression()));
    if (task.has(ModuleTrait.TAKES_EXPRESSIONS)) {
      task.args().forEachScalar(conditions::add);
    }
    return reachTime(conditions.stream().map(Value::toString).toList());
  }

  private boolean reachTime(List<String> texts) {
    Deque<String> open = new ArrayDeque<>(texts);
    Set<String> followed = new HashSet<>();
    while (!open.isEmpty()) {
      String template = open.pop();
      if (TIME.matcher(template).find()) {
        return true;
      }
      for (String word : WORD.matcher(template).results().map(MatchResult::group).toList()) {
        if (followed.add(word)) {
          open.addAll(templatesByVariable.getOrDefault(word, Set.of()));
        }
      }
    }
    return false;
  }

  private static List<String> templates(List<Value> values) {
    List<String> templates = new ArrayList<>();
    for (Value value : values) {
      value.forEachScalar(scalar -> {
        if (scalar instanceof Value.Text text && text.template()) {
          templates.add(text.text());
        }
      });
    }
    return templates;
  }
}
