package dev.plumb.engine.prepare;

import static dev.plumb.module.internal.Removals.GAP;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.Removals;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses a removal that reaches further than its task says, because an expression gives nothing.
 *
 * @param index of the task's item
 */
record WidenedRemoval(Task task, int index, Templates templates, Scope scope) {
  /** Limits the variables that are followed to the ones that they use. */
  private static final int DEPTH = 8;

  void refuse() {
    Value args =
        task.args() instanceof Value.Text pairs && !task.has(ModuleTrait.TAKES_COMMAND_LINE)
            ? KeyValueArgs.parse(pairs, new Diagnostics())
            : task.args();
    Removals.targets(args, value -> templates.render(value, scope))
        .forEach((name, value) -> value.forEachScalar(part -> check(name, part)));
  }

  private void check(String name, Value argument) {
    if (!(argument instanceof Value.Text written) || !written.template()) {
      return;
    }
    List<String> empty = new ArrayList<>();
    String text = withGaps(written, DEPTH, empty);
    if (text.contains(GAP)
        && Removals.isWidened(
            name, text, AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(task.language()))) {
      String detail =
          "%1$s is empty, so \"%2$s\" would remove more than it names. Set it, or skip the task without it:\n    when: %1$s != ''"
              .formatted(empty.getLast(), name);
      templates
          .skipped()
          .refuse(
              List.of(LintRule.EMPTY_VARIABLE.mistake(written.place(), detail)), scope.taskPlace());
    }
  }

  /** Renders each interpolation by itself. Adds those that give nothing to a list. */
  private String withGaps(Value.Text written, int depth, List<String> empty) {
    FreeMarkerSyntax syntax = FreeMarkerSyntax.of(written.text());
    boolean isSquare = syntax == FreeMarkerSyntax.SQUARE_BRACKETS;
    if (written.text().contains("<#")
        || written.text().contains("[#if")
        || written.text().contains("{%")) {
      // The author has decided between cases, perhaps for the empty one.
      return "";
    }
    return Pattern.compile(isSquare ? "\\[=[^]]*]" : written.place().language().interpolation())
        .matcher(written.text())
        .replaceAll(found -> {
          String code = found.group().substring(2, found.group().length() - 1);
          return Matcher.quoteReplacement(
              part(code.replaceFirst("}$", "").strip(), written, depth, empty));
        });
  }

  private String part(String expression, Value.Text written, int depth, List<String> empty) {
    if (depth > 0
        && definition(expression).orElse(null) instanceof Value.Text own
        && own.template()) {
      String inner = withGaps(own, depth - 1, empty);
      if (inner.contains(GAP)) {
        return inner;
      }
    }
    String code = written.place().language().interpolate(expression);
    Value value;
    try {
      value = templates.render(new Value.Text(code, true, written.place()), scope);
    } catch (BadInputException _) {
      // The whole has rendered, so this is no expression by itself.
      return code;
    }
    String text = value instanceof Value.Null ? "" : value.toString();
    boolean lacksEnd = text.endsWith("/") && expression.matches(".*/['\"]\\s*[+~][^'\"]*");
    boolean isEmpty = text.isBlank() || text.equals("''");
    if (isEmpty || lacksEnd) {
      String operand = lacksEnd ? expression.replaceFirst(".*[+~]\\s*", "") : expression;
      empty.add(operand.matches("[\\w.]+") ? operand : "(" + operand + ")");
    }
    return isEmpty ? GAP : lacksEnd ? text + GAP : text;
  }

  /** Returns the value of a variable as it is written, also if it is an item of the loop. */
  private Optional<Value> definition(String name) {
    if (task.loop().isEmpty() || !task.loop().get().itemVar().equals(name)) {
      return name.matches("\\w+") ? scope.lookup(name) : Optional.empty();
    }
    Value over = task.loop().get().over();
    String variable = over.toString().replaceAll("^[${ ]+|[} ]+$", "");
    Value list = variable.matches("\\w+") ? scope.lookup(variable).orElse(over) : over;
    return list instanceof Value.Items items && index >= 0 && index < items.list().size()
        ? Optional.of(items.list().get(index))
        : Optional.empty();
  }
}
