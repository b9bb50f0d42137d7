package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Language;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A keyword that yields {@code omit} has the value that it would have inherited. */
final class OmittedKeyword {
  private static final Pattern EXPRESSION = Pattern.compile("(?s)\\{\\{-?(.*?)-?}}");
  private static final Pattern FREEMARKER_EXPRESSION = Pattern.compile("(?s)\\$\\{(.*?)}");
  private static final Pattern STRING_OR_OMIT =
      Pattern.compile("'[^']*'|\"[^\"]*\"|(?<![\\w.])omit\\b");

  private OmittedKeyword() {}

  /**
   * Returns the inner value, with the outer one in place of {@code omit}; or else the outer one.
   */
  static Optional<Value> orElse(Optional<Value> inner, Optional<Value> outer) {
    return inner.map(own -> outer.map(other -> replaced(own, other)).orElse(own)).or(() -> outer);
  }

  /** Returns a list keyword; if all of it is omitted, it has the outer items. */
  static List<Value> orElse(List<Value> inner, List<Value> outer) {
    return inner.size() != 1 || outer.isEmpty()
        ? inner
        : outer.stream().map(each -> replaced(inner.getFirst(), each)).distinct().toList();
  }

  /** As {@link #orElse}, for a keyword that is false by default. */
  static Optional<Value> orFalse(Optional<Value> inner, Optional<Value> outer) {
    return orElse(inner, outer).map(value -> replaced(value, Value.bool(false)));
  }

  static Value replaced(Value written, Value otherwise) {
    if (!(written instanceof Value.Text text)
        || !text.template()
        || !text.text().contains("omit")) {
      return written;
    }
    Language language = text.place().language();
    String template =
        interpolation(language)
            .matcher(text.text())
            .replaceAll(part ->
                Matcher.quoteReplacement(
                    replacedIn(part.group(), expression(otherwise, language))));
    return new Value.Text(template, true, text.place());
  }

  private static String replacedIn(String expression, String otherwise) {
    return STRING_OR_OMIT
        .matcher(expression)
        .replaceAll(word ->
            Matcher.quoteReplacement(word.group().equals("omit") ? otherwise : word.group()));
  }

  private static Pattern interpolation(Language language) {
    return language == Language.JINJA2 ? EXPRESSION : FREEMARKER_EXPRESSION;
  }

  private static String expression(Value value, Language language) {
    if (!(value instanceof Value.Text text)) {
      return value.toString();
    }
    Matcher whole = interpolation(language).matcher(text.text().strip());
    if (text.template()
        && text.place().language() == language
        && whole.lookingAt()
        && whole.end() == whole.regionEnd()) {
      return "(" + whole.group(1) + ")";
    }
    return text.text().matches("[^'\\\\{]*")
        ? "'" + text.text() + "'"
        : "undef('an omitted keyword can inherit only a plain string or one expression')";
  }
}
