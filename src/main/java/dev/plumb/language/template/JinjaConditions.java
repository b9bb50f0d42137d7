package dev.plumb.language.template;

import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.jinja.Interpreter;
import dev.plumb.language.jinja.syntax.SyntaxOptions;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates conditions, also those that Ansible refuses since 2.19: a result need not be a boolean,
 * and <code>{{ }}</code> may insert code. As in Ansible, only what the user wrote can be code.
 */
final class JinjaConditions {

  /** A string, in which templates are left to the evaluator, or an interpolation. */
  private static final Pattern PART =
      Pattern.compile(
          "'(?:\\{\\{.*?\\}\\}|\\\\.|[^'\\\\])*+'|\"(?:\\{\\{.*?\\}\\}|\\\\.|[^\"\\\\])*+\"|(\\{\\{.*?\\}\\})",
          Pattern.DOTALL);

  private final JinjaVariables variables;

  JinjaConditions(JinjaVariables variables) {
    this.variables = variables;
  }

  /** Returns whether a condition is a template, which yields a value or the real condition. */
  static boolean isTemplate(String condition) {
    String text = condition.strip();
    return text.startsWith("{%")
        || (text.startsWith("{{") && text.endsWith("}}") && text.indexOf("{{", 2) < 0);
  }

  /** Returns whether a condition has templates outside of its strings. */
  static boolean hasCode(String condition) {
    return isTemplate(condition)
        || (condition.contains("{{")
            && PART.matcher(condition).results().anyMatch(part -> part.group(1) != null));
  }

  boolean holds(Value.Text condition, boolean assertion) {
    Object result = condition.text().isBlank() ? true : evaluate(condition, true);
    if (assertion && isTemplate(condition.text()) && result instanceof List<?> conditions) {
      return conditions.stream()
          .allMatch(each -> Py.truth(each instanceof String text ? indirect(text) : each));
    }
    return Py.truth(result);
  }

  Object evaluate(Value.Text expression) {
    return evaluate(expression, false);
  }

  /**
   * @param onlyTruth whether a boolean may stand in for a value that a check does not know
   */
  private Object evaluate(Value.Text condition, boolean onlyTruth) {
    if (isTemplate(condition.text())) {
      Object result = render(condition.text().strip(), condition);
      return result instanceof String text ? indirect(text) : result;
    }
    Map<String, Object> inserted = new HashMap<>();
    String code =
        !hasCode(condition.text())
            ? condition.text()
            : PART.matcher(condition.text())
                .replaceAll(part ->
                    part.group(1) == null
                        ? "$0"
                        : Matcher.quoteReplacement(
                            code(render(part.group(), condition), inserted)));
    return Interpreter.condition(
        variables
            .rendering()
            .compiler()
            .jinja()
            .load(
                new TemplateSource(code, TemplateSource.Kind.EXPRESSION, condition.place()),
                SyntaxOptions.DEFAULT),
        new JinjaHost(inserted.isEmpty() ? variables : variables.with(inserted::get, List.of())),
        onlyTruth);
  }

  private Object render(String template, Value.Text condition) {
    return Py.used(
        variables.render(
            new TemplateSource(template, TemplateSource.Kind.TEXT, condition.place()),
            SyntaxOptions.DEFAULT));
  }

  /** Evaluates a string that a template has yielded. */
  private Object indirect(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0", "" -> false;
      default -> evaluate(written(text));
    };
  }

  /**
   * @param inserted receives the values that the code refers to by name
   */
  private String code(Object value, Map<String, Object> inserted) {
    if (value instanceof String text) {
      return text.matches("-?\\d+(\\.\\d+)?|[Tt]rue|[Ff]alse") ? text : written(text).text();
    }
    if (value instanceof Number) {
      return Py.str(value);
    }
    String name = "_inserted" + inserted.size();
    inserted.put(name, value);
    return name;
  }

  private Value.Text written(String text) {
    return variables
        .written(text)
        .orElseThrow(() ->
            PyError.failure(
                "A template inserts a computed string into the condition, where it would be code. Write the condition without {{ }}."));
  }
}
