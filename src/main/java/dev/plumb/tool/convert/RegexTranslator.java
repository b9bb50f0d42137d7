package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.Map;
import java.util.regex.Pattern;

/** Translates filters and tests with regular expressions. Their options become flags in them. */
final class RegexTranslator {

  private static final Map<String, String> FLAGS = Map.of("ignorecase", "i", "multiline", "m");

  /** The parenthesis of a group; first what may contain other parentheses. */
  private static final Pattern GROUP =
      Pattern.compile("\\\\.|\\[\\^?\\]?(?:\\\\.|[^\\]\\\\])*\\]|\\((?!\\?[^P])", Pattern.DOTALL);

  private final ExpressionTranslator translator;

  RegexTranslator(ExpressionTranslator translator) {
    this.translator = translator;
  }

  /** Translates the tests {@code match}, {@code search} and {@code regex}. */
  Code test(String name, Code value, Expr.Args args) {
    boolean match = name.equals("match");
    return Code.of(
        "regex_found(%s, %s)"
            .formatted(value.text(), regex(args, 1, match ? "\\A(?:" : "", match ? ")" : "")),
        ValueKind.BOOL);
  }

  /**
   * Translates the filters {@code regex_replace}, {@code regex_findall} and {@code regex_search}.
   */
  Code filter(String name, Code value, Expr.Args args) {
    return switch (name) {
      case "regex_replace" ->
          Code.of(
              "regex_replace(%s, %s, %s)"
                  .formatted(
                      value.text(),
                      regex(args, 2, "", ""),
                      translator.translate(args.list().getLast()).text()),
              ValueKind.TEXT);
      case "regex_findall" ->
          Code.of(
              "regex_findall(%s, %s)".formatted(value.text(), regex(args, 1, "", "")),
              ValueKind.LIST);
      default -> {
        translator.conditions().add("an empty string may stand for \"no match\"");
        int groups = groups(args.list().getFirst());
        if (args.list().size() == 2 && args.list().getLast().equals(new Expr.Str("\\1"))) {
          // A list of the first group.
          Expr.Args first = new Expr.Args(args.list().subList(0, 1), args.named());
          String found = filter("regex_findall", value, first).text() + "[0..*1]";
          yield Code.of(groups > 1 ? found + "?map(i -> i[0])" : found, ValueKind.LIST);
        }
        // The function of plumb returns the first group, if any.
        String whole = groups > 0 ? "(" : "";
        yield Code.of(
            "regex_search(%s, %s)"
                .formatted(value.text(), regex(args, 1, whole, groups > 0 ? ")" : "")),
            ValueKind.TEXT);
      }
    };
  }

  /**
   * Returns how many groups a regular expression has; a computed one counts as one with a group.
   */
  private static int groups(Expr regex) {
    if (!(regex instanceof Expr.Str(String text))) {
      return 1;
    }
    int groups = (int) GROUP.matcher(text).results().filter(m -> m.group().equals("(")).count();
    if (groups > 0 && text.matches("(?s).*\\\\[1-9].*")) {
      throw new Untranslatable("Write the regular expression without references to its groups.");
    }
    return groups;
  }

  /** Returns the first argument with the flags that the others set, between two texts. */
  private String regex(Expr.Args args, int size, String before, String after) {
    StringBuilder start = new StringBuilder();
    args.named()
        .forEach((option, value) -> {
          if (!FLAGS.containsKey(option) || !(value instanceof Expr.Constant(var truth))) {
            throw new Untranslatable(
                "Write the option \"%s\" into the regular expression.".formatted(option));
          }
          start.append(truth.orElse(false) ? "(?" + FLAGS.get(option) + ")" : "");
        });
    if (args.list().size() != size) {
      throw new Untranslatable("Write the options into the regular expression, such as (?i).");
    }
    start.append(before);
    Expr regex = args.list().getFirst();
    if (regex instanceof Expr.Str(String text)) {
      return translator.text(start + text + after).text();
    }
    Code computed = translator.translate(regex);
    return start.isEmpty()
        ? computed.text()
        : translator.text(start.toString()).text()
            + " + "
            + computed.operand()
            + (after.isEmpty() ? "" : " + " + translator.text(after).text());
  }
}
