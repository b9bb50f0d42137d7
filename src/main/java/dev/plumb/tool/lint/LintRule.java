package dev.plumb.tool.lint;

import dev.plumb.diagnostic.ConflictMarkers;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.ProblemKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The rules of {@code plumb lint}. Each can be switched off. {@code docs/reference/lint.md}
 * describes them; a test lints its examples.
 */
public enum LintRule {
  CERTAIN_FAILURE(ProblemKind.CERTAIN_FAILURE.summary()),
  COMMAND_INSTEAD_OF_MODULE("Command instead of module"),
  COMPARISON_IN_TAG(ProblemKind.COMPARISON_IN_TAG.summary()),
  CONFLICT_MARKERS(ConflictMarkers.SUMMARY),
  CRLF_TEMPLATE("Template with CRLF line endings"),
  DECIMAL_MODE("Mode is a decimal number"),
  DEFAULT_IN_CALCULATION(ProblemKind.DEFAULT_IN_CALCULATION.summary()),
  DEFAULT_IN_CONDITION(ProblemKind.DEFAULT_IN_CONDITION.summary()),
  INVALID_SETTING("Setting is not as described"),
  INVALID_TEMPLATE("Template cannot be rendered"),
  JINJA(ProblemKind.JINJA_EXPRESSION.summary()),
  LITERAL_REFERENCE(ProblemKind.LITERAL_REFERENCE.summary()),
  LITERAL_SECRET("Secret in plain text"),
  MISREAD_VALUE(ProblemKind.MISREAD_VALUE.summary()),
  MISSING_MODE("Missing mode"),
  MISSPELT_VARIABLE("Variable has no effect"),
  MIXED_OPERANDS(ProblemKind.MIXED_OPERANDS.summary()),
  NO_CHANGED_WHEN("Command runs every time"),
  OVERRIDDEN_VARIABLE("Variable is always overridden"),
  PACKAGE_LATEST("Version not fixed"),
  RISKY_SHELL_PIPE("Failure hidden by a pipe"),
  SHADOWED_VARIABLE("Shadowed variable"),
  SHELL_VARIABLE(ProblemKind.SHELL_VARIABLE.summary()),
  STRAY_INDENTATION(ProblemKind.STRAY_INDENTATION.summary()),
  TYPOGRAPHIC_QUOTES("Typographic quotes"),
  UNRENDERED_CODE(ProblemKind.UNRENDERED_CODE.summary()),
  UNSTABLE_TEMPLATE("Template changes on every run"),
  UNUSED("Unused definition");

  private final String summary;

  LintRule(String summary) {
    this.summary = summary;
  }

  /** The name in reports, comments and plumb.yml: {@code missing-mode}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String summary() {
    return summary;
  }

  /** Returns the rule that a warning is about. Errors have none, as they cannot be switched off. */
  public static Optional<LintRule> of(Diagnostic problem) {
    return Arrays.stream(values())
        .filter(rule -> !problem.isError() && rule.summary.equals(problem.summary()))
        .findFirst();
  }

  /** Returns the rule with a name. */
  public static Optional<LintRule> named(String id) {
    return Arrays.stream(values()).filter(rule -> rule.id().equals(id)).findFirst();
  }

  /** Returns whether an option or a comment can have this name, which need not have a rule. */
  public static boolean isAccepted(String id) {
    return named(id).isPresent() || id.equals("changed-meaning");
  }

  /** Returns what is wrong with the name of a rule that does not exist. */
  public static String unknown(String id) {
    List<String> ids = Arrays.stream(values()).map(LintRule::id).toList();
    return "There is no rule \"%s\". The rules are %s.%s"
        .formatted(id, String.join(", ", ids), DidYouMean.suggestion(id, ids));
  }
}
