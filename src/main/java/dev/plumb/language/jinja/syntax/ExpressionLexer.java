package dev.plumb.language.jinja.syntax;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits an expression into tokens. */
final class ExpressionLexer {

  /** The text of the last token. */
  static final String END = "the end";

  enum Kind {
    NAME,
    TEXT,
    NUMBER,
    OPERATOR,
    END
  }

  /**
   * @param text the name, the unescaped text, the digits or the operator
   */
  record Token(Kind kind, String text, int start, int end) {
    boolean is(String word) {
      return kind != Kind.TEXT && text.equals(word);
    }
  }

  static final String QUOTED = "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"";

  private static final Pattern TOKEN =
      Pattern.compile(
          "[\\s\\p{Z}]*(?<token>(?<number>0[xX][\\p{XDigit}_]+|0[oO][0-7_]+|0[bB][01_]+"
              + "|(?<=\\.)\\d+|\\d[\\d_]*(?:\\.\\d[\\d_]*)?(?:[eE][+-]?\\d+)?)"
              + "|(?<name>[\\p{L}_][\\p{L}\\p{N}_]*)"
              + "|(?<text>"
              + QUOTED
              + ")"
              + "|(?<operator>\\*\\*|//|==|!=|<=|>=|[-+*/%~<>=|.:,()\\[\\]{}]))",
          Pattern.DOTALL);
  private static final Pattern BLANK = Pattern.compile("[\\s\\p{Z}]*");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U00(?:0[0-9a-fA-F]|10)[0-9a-fA-F]{4}|[0-7]{1,3}|.)",
          Pattern.DOTALL);

  private ExpressionLexer() {}

  /**
   * @param offset the index of the text in its template
   * @param raw whether backslashes in strings are ordinary characters
   */
  static List<Token> tokens(String text, int offset, boolean raw) {
    List<Token> tokens = new ArrayList<>();
    Matcher matcher = TOKEN.matcher(text).useTransparentBounds(true);
    int at = 0;
    while (!BLANK.matcher(text).region(at, text.length()).matches()) {
      if (!matcher.region(at, text.length()).lookingAt()) {
        throw new JinjaSyntaxException(
            "\"%s\" is not an expression of Jinja2.".formatted(text.substring(at).strip()),
            offset + text.length() - text.substring(at).stripLeading().length());
      }
      at = matcher.end();
      int start = offset + matcher.start("token");
      int end = offset + at;
      if (matcher.group("number") != null) {
        tokens.add(
            new Token(Kind.NUMBER, decimal(matcher.group("number").replace("_", "")), start, end));
      } else if (matcher.group("name") != null) {
        tokens.add(new Token(Kind.NAME, matcher.group("name"), start, end));
      } else if (matcher.group("text") != null) {
        String quoted = matcher.group("text");
        String inner = quoted.substring(1, quoted.length() - 1);
        tokens.add(new Token(Kind.TEXT, raw ? inner : unescape(inner), start, end));
      } else {
        tokens.add(new Token(Kind.OPERATOR, matcher.group("operator"), start, end));
      }
    }
    tokens.add(new Token(Kind.END, END, offset + at, offset + at));
    return tokens;
  }

  private static String decimal(String digits) {
    int radix =
        switch (digits.length() > 2 ? Character.toLowerCase(digits.charAt(1)) : ' ') {
          case 'x' -> 16;
          case 'o' -> 8;
          case 'b' -> 2;
          default -> 10;
        };
    return radix == 10 ? digits : new BigInteger(digits.substring(2), radix).toString();
  }

  /** As Python does: an unknown escape keeps its backslash. */
  static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(match -> {
          String code = match.group(1);
          return Matcher.quoteReplacement(
              switch (code.charAt(0)) {
                case 'n' -> "\n";
                case 't' -> "\t";
                case 'r' -> "\r";
                case 'a' -> "\u0007";
                case 'b' -> "\b";
                case 'f' -> "\f";
                case 'v' -> "\u000B";
                case '0', '1', '2', '3', '4', '5', '6', '7' ->
                    Character.toString(Integer.parseInt(code, 8));
                case '\n' -> "";
                case '\\', '\'', '"' -> code;
                case 'x', 'u', 'U' ->
                    code.length() > 1
                        ? Character.toString(Integer.parseInt(code.substring(1), 16))
                        : match.group();
                default -> match.group();
              });
        });
  }
}
