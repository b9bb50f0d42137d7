package dev.plumb.convert.jinja;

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
  record Token(Kind kind, String text) {
    boolean is(String word) {
      return kind != Kind.TEXT && text.equals(word);
    }
  }

  private static final Pattern TOKEN =
      Pattern.compile(
          "[\\s\\p{Z}]*(?:(?<number>\\d[\\d_]*(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)"
              + "|(?<name>[\\p{L}_][\\p{L}\\p{N}_]*)"
              + "|(?<text>'(?:[^'\\\\]|\\\\.)*'|\"(?:[^\"\\\\]|\\\\.)*\")"
              + "|(?<operator>\\*\\*|//|==|!=|<=|>=|[-+*/%~<>=|.:,()\\[\\]{}]))",
          Pattern.DOTALL);
  private static final Pattern BLANK = Pattern.compile("[\\s\\p{Z}]*");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-7]{1,3}|.)", Pattern.DOTALL);

  private ExpressionLexer() {}

  static List<Token> tokens(String text) {
    List<Token> tokens = new ArrayList<>();
    Matcher matcher = TOKEN.matcher(text);
    int at = 0;
    while (!BLANK.matcher(text).region(at, text.length()).matches()) {
      if (!matcher.find(at) || matcher.start() != at) {
        throw new JinjaSyntaxException(
            "\"%s\" is not an expression of Jinja2.".formatted(text.substring(at).strip()));
      }
      at = matcher.end();
      if (matcher.group("number") != null) {
        tokens.add(new Token(Kind.NUMBER, matcher.group("number").replace("_", "")));
      } else if (matcher.group("name") != null) {
        tokens.add(new Token(Kind.NAME, matcher.group("name")));
      } else if (matcher.group("text") != null) {
        String quoted = matcher.group("text");
        tokens.add(new Token(Kind.TEXT, unescape(quoted.substring(1, quoted.length() - 1))));
      } else {
        tokens.add(new Token(Kind.OPERATOR, matcher.group("operator")));
      }
    }
    tokens.add(new Token(Kind.END, END));
    return tokens;
  }

  /** As Python does: an unknown escape keeps its backslash. */
  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            match -> {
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
