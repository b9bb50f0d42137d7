package dev.plumb.language.jinja.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a template into texts, interpolations, tags and comments, and applies the rules for white
 * space that Ansible sets: the first line break after a tag or comment is removed.
 */
public final class TemplateLexer {

  /** What a piece of a template is. */
  public enum Kind {
    /** Text, as the template writes it: white space that Jinja2 removes is gone. */
    TEXT,
    /** The expression of <code>{{ }}</code>. */
    VALUE,
    /** The statement of <code>{% %}</code>. */
    TAG,
    /** The text of <code>{# #}</code>. */
    COMMENT,
    /** A line break that Jinja2 removes after a tag or comment. */
    REMOVED_BREAK
  }

  /**
   * A piece of a template.
   *
   * @param start the offset of its first character in the template
   * @param source what the template has there
   */
  public record Piece(Kind kind, String text, int start, String source) {}

  private static final Pattern BLOCK =
      Pattern.compile("(if|for|macro|call|filter|block|with|raw|autoescape|set [^=]*$)");
  private static final Pattern QUOTED = Pattern.compile(ExpressionLexer.QUOTED, Pattern.DOTALL);

  private final String template;
  private final SyntaxOptions options;
  private final List<Piece> pieces = new ArrayList<>();
  private int at;

  private TemplateLexer(String template, SyntaxOptions options) {
    this.template = template;
    this.options = options;
    this.at = SyntaxOptions.bodyStart(template);
  }

  /**
   * Returns the pieces in order.
   *
   * @throws JinjaSyntaxException if a tag is not closed
   */
  public static List<Piece> pieces(String template) {
    return pieces(template, SyntaxOptions.DEFAULT.withHeader(template));
  }

  static List<Piece> pieces(String template, SyntaxOptions options) {
    TemplateLexer lexer = new TemplateLexer(template, options);
    lexer.read();
    return List.copyOf(lexer.pieces);
  }

  /**
   * Returns the pieces of a template file with the line breaks at its end: Jinja2 removes one, and
   * Ansible adds as many as are missing.
   */
  public static List<Piece> file(String template) {
    List<Piece> pieces = new ArrayList<>(pieces(template));
    int missing = breaksAtEnd(template);
    Piece last = pieces.isEmpty() ? text("", 0) : pieces.getLast();
    if (last.kind() == Kind.TEXT && last.text().endsWith("\n")) {
      pieces.removeLast();
      if (last.text().length() > 1) {
        pieces.add(text(last.text().substring(0, last.text().length() - 1), last.start()));
      }
    }
    for (Piece piece : pieces.reversed()) {
      if (piece.kind() == Kind.TEXT) {
        missing -= breaksAtEnd(piece.text());
      }
      boolean writes = piece.kind() == Kind.VALUE || piece.kind() == Kind.TEXT;
      if (writes && !piece.text().matches("\\n*")) {
        // A value that removes the line break behind it ends with one itself.
        missing -= piece.source().endsWith("-}}") ? 1 : 0;
        break;
      }
    }
    for (int i = pieces.size() - 1; i >= 0 && missing > 0; i--) {
      Piece piece = pieces.get(i);
      if (piece.kind() == Kind.REMOVED_BREAK) {
        pieces.set(i, text("\n", piece.start()));
        missing--;
      } else if (!piece.text().matches("\\n*")) {
        break;
      }
    }
    if (missing > 0) {
      pieces.add(text("\n".repeat(missing), template.length()));
    }
    return pieces;
  }

  /** Returns whether only a line break follows an interpolation. */
  public static boolean isLast(List<Piece> pieces, Piece value) {
    int last = pieces.size() - 1;
    return last > 0
        && value.kind() == Kind.VALUE
        && pieces.get(last - 1).equals(value)
        && pieces.get(last).text().equals("\n");
  }

  /** Returns whether an interpolation is all that the last line of a template file writes. */
  public static boolean isLastLine(List<Piece> pieces, Piece value) {
    return isLast(pieces, value)
        && pieces.subList(0, pieces.size() - 2).reversed().stream()
            .filter(piece -> piece.kind() == Kind.TEXT || piece.kind() == Kind.VALUE)
            .findFirst()
            .map(piece -> piece.kind() == Kind.TEXT && piece.text().endsWith("\n"))
            .orElse(true);
  }

  /**
   * Returns whether a value may be the last thing that a template file writes before its last line
   * break, or whether it may write nothing: Ansible then adds another number of line breaks.
   */
  public static boolean isEndUncertain(List<Piece> pieces) {
    int depth = 0;
    boolean text = false;
    for (Piece piece : pieces.subList(0, Math.max(0, pieces.size() - 1)).reversed()) {
      switch (piece.kind()) {
        case COMMENT, REMOVED_BREAK -> {}
        case TAG -> {
          boolean closes = piece.text().startsWith("end");
          depth += closes ? 1 : BLOCK.matcher(piece.text()).lookingAt() ? -1 : 0;
          text &= !closes && !piece.text().startsWith("el");
        }
        case TEXT, VALUE -> {
          if (piece.kind() == Kind.VALUE && !text && !isLastLine(pieces, piece)) {
            return true;
          }
          text = true;
          if (depth == 0 && !isLastLine(pieces, piece)) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private static Piece text(String text, int start) {
    return new Piece(Kind.TEXT, text, start, text);
  }

  private static int breaksAtEnd(String text) {
    return text.length() - text.replaceFirst("\n+$", "").length();
  }

  private void read() {
    String variable = options.start("variable");
    String block = options.start("block");
    // The longest delimiter wins.
    List<String> starts = new ArrayList<>(List.of(variable, block, options.start("comment")));
    starts.sort((one, other) -> other.length() - one.length());
    Optional<Matcher> comment = line("comment", "(?:(?<![^\n])|(?<=\\S))[ \t]*", "");
    Optional<Matcher> statement = line("statement", "(?<![^\n])[ \t]*", "\\s*(?:\n|\\z)");
    for (int open = at; open < template.length(); open = Math.max(open + 1, at)) {
      if (readLine(comment, Kind.COMMENT, open) || readLine(statement, Kind.TAG, open)) {
        continue;
      }
      for (String start : starts) {
        if (template.startsWith(start, open)) {
          delimited(
              start.equals(variable) ? Kind.VALUE : start.equals(block) ? Kind.TAG : Kind.COMMENT,
              open);
          break;
        }
      }
    }
    add(Kind.TEXT, template.substring(at), at);
  }

  /** Returns what matches a statement or comment without delimiters, if the options allow one. */
  private Optional<Matcher> line(String kind, String before, String after) {
    return options
        .linePrefix(kind)
        .map(prefix ->
            Pattern.compile(before + Pattern.quote(prefix) + "(.*)" + after)
                .matcher(template)
                .useTransparentBounds(true));
  }

  private boolean readLine(Optional<Matcher> line, Kind kind, int open) {
    if (line.isEmpty() || !line.get().region(open, template.length()).lookingAt()) {
      return false;
    }
    add(Kind.TEXT, template.substring(at, open), at);
    pieces.add(new Piece(kind, line.get().group(1).strip(), open, line.get().group()));
    at = line.get().end();
    return true;
  }

  /** Adds the text before a delimiter and the piece that it begins. */
  private void delimited(Kind kind, int open) {
    String name = kind == Kind.VALUE ? "variable" : kind == Kind.TAG ? "block" : "comment";
    int begin = open + options.start(name).length();
    char first = begin < template.length() ? template.charAt(begin) : ' ';
    textBefore(open, first, kind != Kind.VALUE);
    begin += first == '-' || first == '+' ? 1 : 0;
    String close = options.end(name);
    int end = kind == Kind.COMMENT ? template.indexOf(close, begin) : end(begin, close);
    if (end < 0) {
      throw new JinjaSyntaxException(
          "\"%s\" is never closed.".formatted(options.start(name)), open);
    }
    char last = end > begin ? template.charAt(end - 1) : ' ';
    boolean marked = last == '-' || (last == '+' && kind != Kind.VALUE);
    String inner = template.substring(begin, marked ? end - 1 : end);
    at = end + close.length();
    pieces.add(
        new Piece(
            kind,
            kind == Kind.COMMENT ? inner : inner.strip(),
            open,
            template.substring(open, at)));
    boolean raw = kind == Kind.TAG && inner.strip().equals("raw");
    if (last == '-') {
      while (at < template.length() && Character.isWhitespace(template.charAt(at))) {
        at++;
      }
    } else if (kind != Kind.VALUE
        && !marked
        && !raw
        && options.isOn("trim_blocks")
        && template.startsWith("\n", at)) {
      add(Kind.REMOVED_BREAK, "\n", at++);
    }
    if (raw) {
      Matcher endOfRaw =
          Pattern.compile(
                  Pattern.quote(options.start(name))
                      + "[-+]?\\s*endraw\\s*[-+]?"
                      + Pattern.quote(close))
              .matcher(template);
      if (!endOfRaw.find(at)) {
        throw new JinjaSyntaxException("\"raw\" is never closed.", open);
      }
      delimited(Kind.TAG, endOfRaw.start());
    }
  }

  /**
   * @param mark the character after the delimiter
   */
  private void textBefore(int open, char mark, boolean block) {
    String text = template.substring(at, open);
    if (mark == '-') {
      text = text.stripTrailing();
    } else if (block && mark != '+' && options.isOn("lstrip_blocks")) {
      int line = text.lastIndexOf('\n') + 1;
      boolean beginsLine = line > 0 || at == 0 || template.charAt(at - 1) == '\n';
      text = beginsLine && text.substring(line).isBlank() ? text.substring(0, line) : text;
    }
    add(Kind.TEXT, text, at);
  }

  /** Returns where a tag ends, or -1; strings and brackets inside it do not count. */
  private int end(int begin, String close) {
    int depth = 0;
    Matcher quoted = QUOTED.matcher(template);
    for (int i = begin; i < template.length(); i++) {
      char c = template.charAt(i);
      if (depth == 0 && template.startsWith(close, i)) {
        return i;
      } else if ((c == '\'' || c == '"') && quoted.region(i, template.length()).lookingAt()) {
        i = quoted.end() - 1;
      } else if (c == '{' || c == '[') {
        depth++;
      } else if ((c == '}' || c == ']') && depth > 0) {
        depth--;
      }
    }
    return -1;
  }

  private void add(Kind kind, String text, int start) {
    if (!text.isEmpty()) {
      pieces.add(new Piece(kind, text, start, text));
    }
  }
}
