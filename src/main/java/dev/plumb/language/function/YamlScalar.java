package dev.plumb.language.function;

import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.value.Bytes;
import java.util.regex.Pattern;

/**
 * A scalar to write as YAML, and the styles that can represent it.
 *
 * @param isString false for numbers, booleans, null and times
 */
record YamlScalar(String text, boolean isString) {

  /** What PyYAML would not read as a string. */
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          "|~|null|Null|NULL|=|<<|yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF"
              + "|[-+]?(?:0b[01_]+|0[0-7_]*|0x[\\p{XDigit}_]+|[1-9][\\d_]*(?::[0-5]?\\d)*+)"
              + "|[-+]?\\d[\\d_]*(?:\\.[\\d_]*(?:[eE][-+]\\d+)?|(?::[0-5]?\\d)++\\.[\\d_]*)"
              + "|\\.\\d[\\d_]*(?:[eE][-+]\\d+)?|[-+]?\\.(?:inf|Inf|INF)|\\.(?:nan|NaN|NAN)"
              + "|\\d{4}-\\d\\d-\\d\\d"
              + "|\\d{4}-\\d\\d?-\\d\\d?(?:[Tt]|[ \\t]+)\\d\\d?:\\d\\d:\\d\\d(?:\\.\\d*)?(?:[ \\t]*(?:Z|[-+]\\d\\d?(?::\\d\\d)?))?");

  /** What only other readers take for a number, such as 1e3 and 08. */
  private static final Pattern OTHER_NUMBER =
      Pattern.compile(
          "0[\\d_]++|[-+]?(?:\\.[\\d_]++|(?:\\d[\\d_]*+(?:\\.[\\d_]*+)?|\\.[\\d_]++)[eE][-+]?\\d++)");

  private static final Pattern NOT_PLAIN =
      Pattern.compile(
          "^(?:---|\\.\\.\\.|[ #,\\[\\]{}&*!|>'\"%@`]|[-?](?: |\\z))|:(?: |\\z)| #| \\z|\\n");

  private static final Pattern NOT_PLAIN_IN_BRACKETS = Pattern.compile("[,?:\\[\\]{}]");

  static YamlScalar of(Object value) {
    return new YamlScalar(
        switch (Py.used(value)) {
          case String text -> text;
          case Boolean truth -> truth.toString();
          case Double number ->
              PyNumbers.repr(number)
                  .replaceFirst("^(-?\\d+)e", "$1.0e")
                  .replaceFirst("inf|nan", ".$0");
          case Number _, PyDateTime _ -> value.toString();
          default -> {
            if (value != Py.NONE) {
              throw PyError.failure(
                  "A value of type %s has no YAML.".formatted(Py.typeName(value)));
            }
            yield "null";
          }
        },
        value instanceof String);
  }

  static boolean isPrintable(int c) {
    return c == '\n'
        || (c >= ' ' && c <= '~')
        || (c >= 0xA0
            && c <= 0xFFFD
            && !Character.isSurrogate((char) c)
            && c != 0xFEFF
            && c != 0x2028
            && c != 0x2029);
  }

  boolean looksLikeNumber() {
    return isString && OTHER_NUMBER.matcher(text).matches();
  }

  boolean isShortLine() {
    return !text.contains("\n") && !text.contains("\r") && Bytes.utf8(text).size() <= 128;
  }

  /**
   * Returns the first character of the scalar's style; an empty string for the plain one.
   *
   * @param wanted the style to use if it can represent the scalar
   */
  String style(String wanted, boolean inBrackets, boolean isKey) {
    if (wanted.equals("\"")
        || text.contains(" \n")
        || !text.codePoints().allMatch(YamlScalar::isPrintable)) {
      return "\"";
    }
    if (wanted.equals("|")) {
      return (text.isEmpty() || text.endsWith(" ") || inBrackets || isKey) ? "\"" : wanted;
    }
    boolean plain =
        wanted.isEmpty()
            && !(isString && OTHER_TYPE.matcher(text).matches())
            && !NOT_PLAIN.matcher(text).find()
            && !(inBrackets && NOT_PLAIN_IN_BRACKETS.matcher(text).find());
    return plain ? "" : text.contains("\n ") ? "\"" : "'";
  }
}
