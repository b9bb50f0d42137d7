package dev.plumb.language.jinja.syntax;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads conditions that contain {@code {{ }}}, which Ansible renders before it evaluates them. */
public final class ConditionText {

  private static final String INTERPOLATION = "\\{\\{(?<inner>.*?)\\}\\}";
  private static final Pattern EACH = Pattern.compile(INTERPOLATION, Pattern.DOTALL);
  private static final Pattern TEXT_OR_INTERPOLATION =
      Pattern.compile(
          "'(?:\\{\\{.*?\\}\\}|\\\\.|[^'\\\\])*'|\"(?:\\{\\{.*?\\}\\}|\\\\.|[^\"\\\\])*\"|"
              + INTERPOLATION,
          Pattern.DOTALL);

  private ConditionText() {}

  /** Returns the same condition without them: {@code '{{ a }}/b' == c} is {@code (a~'/b') == c}. */
  public static String withoutDelimiters(String condition) {
    return TEXT_OR_INTERPOLATION
        .matcher(condition.strip())
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group().startsWith("{{")
                    ? "(" + found.group().substring(2, found.group().length() - 2) + ")"
                    : concatenated(found.group())));
  }

  private static String concatenated(String text) {
    if (!EACH.matcher(text).find()) {
      return text;
    }
    String quote = text.substring(0, 1);
    String parts =
        EACH.matcher(text)
            .replaceAll(found ->
                Matcher.quoteReplacement(quote + " ~ (" + found.group(1).strip() + ") ~ " + quote));
    // The first text is necessary: it makes a text of what follows.
    String empty = " ~ " + quote + quote;
    return "("
        + (parts.endsWith(empty) ? parts.substring(0, parts.length() - empty.length()) : parts)
        + ")";
  }
}
