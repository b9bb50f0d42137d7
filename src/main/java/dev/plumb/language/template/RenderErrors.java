package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.Value;
import freemarker.core.InvalidReferenceException;
import freemarker.core.NonBooleanException;
import freemarker.core.NonMethodException;
import freemarker.core.ParseException;
import freemarker.core.StopException;
import freemarker.template.TemplateException;
import freemarker.template.TemplateNotFoundException;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains runtime errors of FreeMarker and suggests a remedy. */
final class RenderErrors {

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern MEMBER = Pattern.compile("(.+)\\.([A-Za-z_]\\w*)");
  private static final Pattern WRONG_TYPE =
      Pattern.compile("Expected (.*?) ?, but this has evaluated to (an? [\\w-]+)");
  private static final Pattern KEY_IN_BRACKETS = Pattern.compile("\\[\"([A-Za-z_]\\w*)\"\\]");

  /** A single bar: a Jinja2 filter. */
  private static final Pattern FILTER = Pattern.compile("(?<!\\|)\\|(?!\\|)\\s*[a-z_]+");

  private static final Pattern OPERANDS =
      Pattern.compile(
          "Left hand operand is (an? \\w+).*Right hand operand is (an? \\w+).*", Pattern.DOTALL);

  private RenderErrors() {}

  /**
   * @param shift the number of columns added to the first line for FreeMarker
   */
  static Diagnostic explain(
      TemplateException e, TemplateSource written, int shift, Rendering rendering) {
    // The failure of a lambda expression is only the cause of that of ?map or ?filter.
    for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof TemplateException inner && inner.getLineNumber() != null) {
        return explain(inner, written, shift, rendering);
      }
    }
    if (e.getCause() instanceof ParseException syntax) {
      TemplateSource invalid = rendering.included().get(syntax.getTemplateName());
      if (invalid != null) {
        return TemplateSyntaxErrors.explain(
            syntax, invalid, 0, Optional.of(rendering.scope()), rendering.compiler().advice());
      }
    }
    TemplateSource part = rendering.included().get(e.getTemplateSourceName());
    if (part == null) {
      return explainHere(e, written, shift, rendering);
    }
    Diagnostic found = explainHere(e, part, 0, rendering);
    return Diagnostic.error(
        found.summary(),
        written.place(),
        found.detail()
            + "\nThe error is in line %s of the included template %s."
                .formatted(e.getLineNumber(), e.getTemplateSourceName()));
  }

  private static Diagnostic explainHere(
      TemplateException e, TemplateSource written, int shift, Rendering rendering) {
    String blamed = e.getBlamedExpressionString();
    Place place = place(e, written, shift, blamed);
    String plain = blamed == null ? "" : withoutParentheses(blamed);
    int start =
        e.getLineNumber() == null || e.getColumnNumber() == null
            ? 0
            : written.indexOf(
                e.getLineNumber(), e.getColumnNumber() - (e.getLineNumber() == 1 ? shift : 0));
    Diagnostic problem = explainHere(e, plain, place, start, written, rendering);
    return e instanceof StopException
        ? problem
        : rendering.compiler().advice().added(problem, written, start);
  }

  private static Diagnostic explainHere(
      TemplateException e,
      String plain,
      Place place,
      int index,
      TemplateSource written,
      Rendering rendering) {
    if (e instanceof InvalidReferenceException) {
      return undefined(plain, place, index, written, rendering);
    }
    String message = String.valueOf(e.getMessageWithoutStackTop());
    Optional<String> function = functionAsVariable(message, plain, written, rendering);
    if (function.isPresent()) {
      return undefined(function.get(), place, index, written, rendering);
    }
    if (e.getCause() instanceof TemplateNotFoundException missing) {
      return Diagnostic.error(
          written.summary(),
          place,
          "There is no template \"%s\". An included file must be in a directory \"templates\" of the role or beside the playbook."
              .formatted(missing.getTemplateName()));
    }
    if (e instanceof StopException) {
      return Diagnostic.error(
          written.summary(), place, "The template stopped: " + e.getMessageWithoutStackTop());
    }
    String compared = plain.split(" ?=", 2)[0];
    TypeAdvice types = new TypeAdvice(written, plain, index);
    String asBoolean = booleanHint(plain, rendering) + comparisonHint(plain, written);
    return Diagnostic.error(
        written.summary(),
        place,
        describe(message, plain, types)
            + (e instanceof NonBooleanException
                ? asBoolean.isEmpty() && filterHint(written).isEmpty() ? types.truth() : asBoolean
                : "")
            + (e instanceof NonMethodException && Functions.names().contains(plain)
                ? hiddenFunctionHint(plain, rendering)
                : "")
            + (Functions.names().contains(compared) ? namedArgumentHint(compared, written) : "")
            + filterHint(written));
  }

  /** Returns the name that is used as a variable, but that only a function has. */
  private static Optional<String> functionAsVariable(
      String message, String blamed, TemplateSource written, Rendering rendering) {
    if (!message.matches("(?s).*(evaluated to|operand is) a method.*")) {
      return Optional.empty();
    }
    return Pattern.compile("(?<![\\w.?\"'])\\w++(?![(\"'])")
        .matcher(blamed)
        .results()
        .map(MatchResult::group)
        .filter(name -> Functions.names().contains(name))
        .filter(name -> rendering.scope().lookup(name).isEmpty())
        .filter(name -> namedArgumentHint(name, written).isEmpty())
        .findFirst();
  }

  private static String hiddenFunctionHint(String name, Rendering rendering) {
    return rendering
        .scope()
        .lookup(name)
        .map(value ->
            "\nThe variable \"%1$s\"%2$s hides the function %1$s(). To call it, rename the variable."
                .formatted(name, value.place().known() ? " of " + value.place() : ""))
        .orElse("");
  }

  /** The option -e and INI inventories make strings of what looks like a boolean. */
  private static String booleanHint(String blamed, Rendering rendering) {
    return NAME.matcher(blamed).matches()
            && rendering.scope().lookup(blamed).orElse(null) instanceof Value.Text text
            && text.text().matches("(?i)true|false|yes|no|on|off|0|1")
        ? "\nReplace it with:\n    bool(%1$s)\n-e NAME=VALUE always sets a string; this sets a boolean:\n    -e '{%1$s: false}'"
            .formatted(blamed)
        : "";
  }

  private static String comparisonHint(String blamed, TemplateSource written) {
    return Pattern.compile("<#[^>]*" + Pattern.quote(blamed) + "\\s*>[^<>\\n]+>")
            .matcher(written.text())
            .find()
        ? "\nThe first \">\" ends the directive. To compare, write gt for \">\" and gte for \">=\"."
        : "";
  }

  /** FreeMarker reads {@code name=value} among arguments as a comparison. */
  private static String namedArgumentHint(String name, TemplateSource written) {
    return Pattern.compile("\\w\\(([^()\\n]*,)?\\s*" + name + "\\s*=[^=]")
            .matcher(written.text())
            .find()
        ? " Arguments of functions are positional: remove \""
            + name
            + "=\", and give the arguments before it too."
        : "";
  }

  private static String filterHint(TemplateSource written) {
    return written.kind() != TemplateSource.Kind.FILE && FILTER.matcher(written.text()).find()
        ? "\n"
            + ProblemKind.TRANSLATION
            + "\"x | default(y)\" is the first of these; other filters look like"
            + " the second:\n"
            + "    x!y\n"
            + "    x?lower_case"
        : "";
  }

  static Diagnostic notBoolean(TemplateSource written, Value value) {
    String text = written.text().strip();
    String code = Interpolation.isWhole(text) ? Interpolation.inner(text) : text;
    String remedy;
    if (code.endsWith("!")) {
      remedy = "To treat a missing variable as false:\n    " + written.scalar(code + "false");
    } else if (value.toString().matches("(?i)true|false|yes|no|on|off|0|1")) {
      remedy = "To convert it:\n    " + written.scalar("bool(" + code + ")");
    } else {
      remedy =
          "To test that it is neither empty nor 0:\n    " + written.scalar("truthy(" + code + ")");
    }
    return Diagnostic.error(
        "Invalid expression",
        written.place(),
        "The expression must be true or false, but is %s. %s".formatted(value.describe(), remedy));
  }

  private static Place place(
      TemplateException e, TemplateSource written, int shift, @Nullable String blamed) {
    if (e.getLineNumber() == null
        || e.getColumnNumber() == null
        || (e.getTemplateSourceName() != null && written.kind() != TemplateSource.Kind.FILE)) {
      return written.place();
    }
    int line = e.getLineNumber();
    int column = e.getColumnNumber();
    boolean oneLine = e.getEndLineNumber() != null && e.getEndLineNumber() == line;
    int length =
        oneLine && e.getEndColumnNumber() != null ? e.getEndColumnNumber() - column + 1 : 0;
    if (line == 1) {
      column -= shift;
      if (shift > 0 && blamed != null && !withoutParentheses(blamed).equals(blamed)) {
        column++;
        length = Math.max(0, length - 2);
      }
    }
    if (column < 1) {
      return written.place();
    }
    return written.placeAt(line, column, length);
  }

  /** Removes parentheses, which the compiler adds around typed expressions. */
  private static String withoutParentheses(String blamed) {
    String plain = blamed;
    while (plain.startsWith("(")
        && plain.endsWith(")")
        && plain.lastIndexOf('(') < plain.indexOf(')')) {
      plain = plain.substring(1, plain.length() - 1);
    }
    return plain;
  }

  private static Diagnostic undefined(
      String expression, Place place, int index, TemplateSource written, Rendering rendering) {
    String summary = ProblemKind.UNDEFINED_VARIABLE.summary();
    String blamed = KEY_IN_BRACKETS.matcher(expression).replaceAll(".$1");
    TypeAdvice types = new TypeAdvice(written, expression, index);
    if (NAME.matcher(blamed).matches() || blamed.equals("@")) {
      if (rendering.scope().lookup(blamed).isPresent()) {
        return Diagnostic.error(summary, place, noValue(blamed, types));
      }
      return Diagnostic.error(
          summary,
          place,
          noSuchVariable(blamed, index, written, rendering.scope()) + filterHint(written));
    }
    Matcher member = MEMBER.matcher(blamed);
    if (member.matches()) {
      Optional<Value.Entries> owner = entries(member.group(1), rendering);
      if (owner.isPresent()) {
        String key = member.group(2);
        if (owner.get().get(key).isPresent()) {
          return Diagnostic.error(summary, place, noValue(blamed, types));
        }
        String holds = owner.get().map().keySet().stream().collect(Collectors.joining(", "));
        return Diagnostic.error(
            summary,
            place,
            "\"%s\" has no \"%s\". %s%s"
                .formatted(
                    member.group(1),
                    key,
                    holds.isEmpty() ? "It is empty." : "It contains: " + holds + ".",
                    DidYouMean.suggestion(key, owner.get().map().keySet())));
      }
    }
    return Diagnostic.error(
        summary,
        place,
        "\"%s\" has no value. If that is allowed, specify a default:%s"
            .formatted(blamed, types.withDefault("(" + blamed + ")")));
  }

  static boolean isUndefined(BadInputException e) {
    return e.diagnostics().stream().allMatch(ProblemKind.UNDEFINED_VARIABLE::matches);
  }

  private static String noValue(String blamed, TypeAdvice types) {
    return "\"%s\" is defined but has no value. Set it, or specify a default:%s"
        .formatted(blamed, types.withDefault(blamed));
  }

  private static String noSuchVariable(
      String name, int index, TemplateSource written, Scope scope) {
    Set<String> known = scope.suggestions();
    if (Pattern.compile("(?<!\\|)\\|\\s*" + name + "\\b").matcher(written.text()).find()) {
      return "\"%s\" is a filter%s.%s"
          .formatted(
              name,
              ProblemKind.OF_JINJA,
              name.equals("bool")
                  ? " Omit it: conditions accept the strings \"true\" and \"false\"."
                  : "");
    }
    String problem = "There is no variable \"" + name + "\".";
    if (name.equals("True") || name.equals("False")) {
      return problem + " Write " + name.toLowerCase(Locale.ROOT) + ".";
    }
    String positional = namedArgumentHint(name, written);
    if (!positional.isEmpty()) {
      return problem + positional;
    }
    Set<String> names = new LinkedHashSet<>(known);
    if (written.text().contains(name + "(")) {
      names.addAll(Functions.names());
    }
    String question = DidYouMean.suggestion(name, names);
    ShellExpansions shell = new ShellExpansions(written, known::contains);
    Optional<CodeSpan> expansion = shell.at(index);
    if (expansion.filter(found -> !shell.mayBeMisspelt(found)).isPresent()) {
      boolean isName = expansion.get().expression().equals(name);
      return problem
          + " To pass it to the shell, write:"
          + shell.offer(expansion.get())
          + (isName ? "\nor without braces:\n    $" + name : "")
          + question
          + shell.others(expansion.get())
          + shell.squareBrackets();
    }
    if (name.startsWith("ansible_")) {
      return problem
          + (known.contains("ansible_facts")
              ? " It is no fact of this host; \"plumb facts HOST\" lists them."
              : " Facts exist only in plays that gather them (gather_facts).")
          + question;
    }
    return (question.isEmpty()
            ? problem
                + " Set it, or specify a default:"
                + new TypeAdvice(written, name, index).withDefault(name)
            : problem + question)
        + expansion.map(found -> literalHint(found, shell, written, question.isEmpty())).orElse("");
  }

  /** The files of nginx, the shell and other programs have variables of the same form. */
  private static String literalHint(
      CodeSpan found, ShellExpansions shell, TemplateSource written, boolean isUnlikeOthers) {
    if (written.kind() != TemplateSource.Kind.FILE
        && !Pattern.compile("\\$\\w").matcher(written.text()).find()) {
      return "";
    }
    String others = shell.others(found);
    return "\nTo keep %s as it is, write:".formatted(found.text())
        + shell.offer(found)
        + others
        + (isUnlikeOthers || !others.isEmpty() ? shell.squareBrackets() : "");
  }

  /** Returns the mapping at a dotted path, if it exists and is known. */
  private static Optional<Value.Entries> entries(String path, Rendering rendering) {
    String[] parts = path.split("\\.");
    Optional<Value> value = rendering.scope().lookup(parts[0]);
    for (int i = 1; i < parts.length && value.isPresent(); i++) {
      String part = parts[i];
      value =
          value.filter(v -> v instanceof Value.Entries).flatMap(v -> ((Value.Entries) v).get(part));
    }
    return value.filter(v -> v instanceof Value.Entries).map(v -> (Value.Entries) v);
  }

  private static String describe(String message, String blamed, TypeAdvice types) {
    String what = blamed.isEmpty() ? "The value" : "\"" + blamed + "\"";
    Matcher operands = OPERANDS.matcher(message);
    if (message.startsWith("Can't compare") && operands.find()) {
      String left = kind(operands.group(1));
      String right = kind(operands.group(2));
      String problem = "%s compares %s with %s.".formatted(what, left, right);
      if (problem.matches("(?s).* compares .*(list|mapping).*")) {
        return problem + " To test whether such values are equal, write contains([x], y).";
      }
      String converted = types.comparison(left, right);
      return problem
          + (converted.isEmpty()
              ? " Convert one of them: x?number converts a string to a number, bool(x) a value to a boolean."
              : converted);
    }
    if (message.startsWith("Can't use operator") && message.contains("string values")) {
      return what
          + " orders two strings. Convert numbers with x?number, and compare versions with version(a, \"lt\", b).";
    }
    Matcher wrong = WRONG_TYPE.matcher(message);
    if (wrong.find()) {
      return "%s is %s, but %s is needed here.%s"
          .formatted(
              what,
              kind(wrong.group(2)),
              kind(wrong.group(1)),
              blamed.isEmpty() ? "" : types.conversion(kind(wrong.group(2)), kind(wrong.group(1))));
    }
    if (message.contains("must specify two loop variables")) {
      return "A loop over a mapping has two variables: write \"as key, value\".";
    }
    if (message.contains("Can't use ?api")) {
      return "Templates can only access data: ?api is disabled.";
    }
    if (message.startsWith("Instantiating")) {
      return "Templates cannot create Java objects: ?new is disabled.";
    }
    if (message.contains("/ by zero")) {
      return "This divides by zero.";
    }
    if (message.contains("template_loader") || message.contains("Template inclusion failed")) {
      return "A template cannot include another file.";
    }
    return TemplateSyntaxErrors.firstSentence(message);
  }

  /** Translates FreeMarker's name of a type to plumb's. */
  static String kind(String freeMarkers) {
    String words = freeMarkers.strip();
    if (words.contains("string") || words.contains("template output")) {
      return "a string";
    }
    if (words.contains("hash")) {
      return "a mapping";
    }
    if (words.contains("sequence") || words.contains("collection")) {
      return "a list";
    }
    if (words.contains("boolean")) {
      return "true or false";
    }
    if (words.contains("method") || words.contains("function")) {
      return "a function";
    }
    return words;
  }

  /** Explains a variable that is among those whose rendering is in progress. */
  static BadInputException cycle(Value.Text text, String path, Set<String> inProgress) {
    String steps =
        inProgress.stream()
            .dropWhile(step -> !step.equals(path))
            .collect(Collectors.joining(" -> "));
    return new BadInputException(
        "Variable cycle",
        text.place(),
        "The value of \"%s\" depends on itself:\n    %s -> %s".formatted(path, steps, path));
  }
}
