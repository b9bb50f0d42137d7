package dev.plumb.builtin.file.line;

import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.PythonPattern;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression that is searched for in a line.
 *
 * @param text as a person wrote it
 */
record LinePattern(String text, Pattern pattern) {

  public static LinePattern of(String text) {
    try {
      // Ansible searches lines as bytes.
      return new LinePattern(text, PythonPattern.compile("(?a)" + text));
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "must be a regular expression, but \"%s\" is invalid: %s at %d"
              .formatted(text, e.getDescription(), Math.max(0, e.getIndex())),
          e);
    }
  }

  /** Searches a whole text, where {@code ^} and {@code $} match at each line. */
  Matcher inText(String whole) {
    return BoundedRegex.matcher(PythonPattern.compile("(?m)" + text), whole);
  }

  /** Returns a matcher for which the whole text is one line. */
  Matcher acrossLines(String whole) {
    return BoundedRegex.matcher(PythonPattern.compile("(?s)" + text), whole);
  }

  /** Returns whether the expression asks for a search in the whole text, by its flag m. */
  boolean spansLines() {
    return text.matches("(?s)\\(\\?[a-z]*m[a-z]*\\).*");
  }

  boolean matches(String line) {
    return PythonPattern.search(() -> BoundedRegex.matcher(pattern, line).find());
  }

  /** The template with {@code \1} and {@code \g<name>} replaced by what was found in the line. */
  String expand(String template, String line, Language language) {
    return PythonPattern.search(() -> BoundedRegex.matcher(pattern, line).results().findFirst())
        .map(found ->
            PythonPattern.substitute(
                template, found, !AnsibleRule.MISSING_GROUP_FAILS.appliesTo(language)))
        .orElse(template);
  }

  // Two patterns are equal when their texts are; java.util.regex.Pattern has no equality.
  @Override
  public boolean equals(Object other) {
    return other instanceof LinePattern that && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
