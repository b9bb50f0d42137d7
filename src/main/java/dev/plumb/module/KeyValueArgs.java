package dev.plumb.module;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.PastedSpaces;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code path=/srv mode=0755 owner="a b"}, the short form of arguments. */
public final class KeyValueArgs {

  /** A pair, in which @ stands for an interpolation. */
  private static final String WORD =
      "\\s*((?:[A-Za-z_]|@)(?:@|[\\w-])*)="
          + "(\"(?:@|\\\\.|[^\"])*\"|'(?:@|\\\\.|[^'])*'|(?:@|\\S)*+)";

  /**
   * In Ansible content, quotes within a value protect its spaces too, and so does a backslash
   * unless another pair follows.
   */
  private static final String WORD_OF_ANSIBLE =
      WORD.replace(
          "(?:@|\\S)*+",
          "(?:@|\"(?:@|\\\\.|[^\"])*+\"(?!\\w)|'(?:@|[^'])*+'(?!\\w)|\\\\ (?![\\w-]+=)(?=\\S)|\\S)*+");

  private static final Pattern ESCAPE = Pattern.compile("\\\\[\\\\'\"bfnrt]");

  private KeyValueArgs() {}

  /** The pairs, each a template when the text is one; anything else is a problem. */
  public static Value.Entries parse(Value.Text text, Diagnostics problems) {
    Map<String, Value> pairs = new LinkedHashMap<>();
    Map<String, Place> places = new LinkedHashMap<>();
    Language language = text.place().language();
    Matcher matcher =
        Pattern.compile(
                (language == Language.JINJA2 ? WORD_OF_ANSIBLE : WORD)
                    .replace("@", language.interpolation()),
                Pattern.DOTALL)
            .matcher(text.text());
    int end = 0;
    while (end < text.text().length() && isAt(matcher.region(end, text.text().length()))) {
      String value = matcher.group(2);
      boolean quoted =
          value.length() > 1
              && (value.startsWith("\"") || value.startsWith("'"))
              && value.charAt(0) == value.charAt(value.length() - 1);
      for (int i = 0; !quoted && i < value.length(); i++) {
        if (PastedSpaces.separatesPairs(value, i)) {
          problems.add(PastedSpaces.problem(value.charAt(i), text.place()));
        }
      }
      pairs.put(
          matcher.group(1),
          new Value.Text(
              withoutEscapes(
                  quoted ? value.substring(1, value.length() - 1) : value.replace("\\ ", " ")),
              text.template() && language.hasInterpolation(value),
              text.place()));
      places.put(matcher.group(1), text.place());
      end = matcher.end();
    }
    if (end < text.text().length() && PastedSpaces.is(text.text().charAt(end))) {
      problems.add(PastedSpaces.problem(text.text().charAt(end), text.place()));
    } else if (!text.text().substring(Math.min(end, text.text().length())).isBlank()) {
      problems.addError(
          Unsupported.INVALID_ARGUMENTS,
          text.place(),
          "The arguments must be a mapping or pairs such as \"path=/srv mode=0755\", but were \"%s\"."
              .formatted(text.text()));
    }
    return new Value.Entries(pairs, places, false, text.place());
  }

  /** A quoted value needs the stack for each of its characters. */
  private static boolean isAt(Matcher word) {
    return PythonPattern.search(word::lookingAt);
  }

  /** Replaces Python's escapes for single characters, as Ansible does in this form only. */
  private static String withoutEscapes(String value) {
    return ESCAPE
        .matcher(value)
        .replaceAll(found -> Matcher.quoteReplacement(found.group().translateEscapes()));
  }
}
