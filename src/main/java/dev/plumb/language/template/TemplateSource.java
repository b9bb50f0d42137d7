package dev.plumb.language.template;

import dev.plumb.diagnostic.FreeMarkerSyntax;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.JinjaExpression;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * The source of a template, and how FreeMarker parses it.
 *
 * @param place the place of its first character
 */
record TemplateSource(String text, Kind kind, Place place) {

  enum Kind {
    /** A scalar of a YAML file. */
    TEXT,
    /** A scalar that is an expression without braces. */
    EXPRESSION,
    /** A whole file. */
    FILE
  }

  static TemplateSource text(Value.Text text) {
    return new TemplateSource(text.text(), Kind.TEXT, text.place());
  }

  /** YAML reads the sign of {@code ! x} as a tag and drops it, so it is restored here. */
  static TemplateSource expression(Value.Text text) {
    String code = text.text();
    if (afterBareTag(text).filter(rest -> !isQuoted(rest)).isPresent()) {
      code = "! " + (Interpolation.isWhole(code) ? "(" + Interpolation.inner(code) + ")" : code);
    }
    return new TemplateSource(code, Kind.EXPRESSION, text.place());
  }

  /** Returns whether a quoted condition has the bare tag, which some programs write. */
  static boolean hasIgnoredSign(Value.Text text) {
    return afterBareTag(text).filter(TemplateSource::isQuoted).isPresent();
  }

  private static boolean isQuoted(String scalar) {
    return scalar.startsWith("\"") || scalar.startsWith("'");
  }

  private static Optional<String> afterBareTag(Value.Text text) {
    String rest = text.place().restOfLine();
    if (rest.startsWith("&")) {
      rest = rest.replaceFirst("^\\S+\\s+", "");
    }
    if (!(rest.startsWith("! ") || rest.startsWith("!\t") || rest.equals("!"))
        || text.place().language() == Language.JINJA2) {
      return Optional.empty();
    }
    // The first line of a block scalar has no tag, and the text of a variable is not what names it.
    String scalar = rest.substring(1).strip();
    String first = text.text().lines().findFirst().orElse("");
    boolean isTagged = isQuoted(scalar) || first.startsWith(scalar) || scalar.startsWith(first);
    return Optional.of(scalar).filter(_ -> isTagged && !first.startsWith("! "));
  }

  /** Git on Windows checks files out with CRLF, which a host takes for a part of each value. */
  static TemplateSource file(SourceText source) {
    String text =
        source.text().indexOf('\r') < 0 ? source.text() : source.text().replace("\r\n", "\n");
    return new TemplateSource(text, Kind.FILE, Place.of(source, 1, 1));
  }

  String summary() {
    return kind == Kind.EXPRESSION ? "Invalid expression" : "Template error";
  }

  FreeMarkerSyntax syntax() {
    return FreeMarkerSyntax.of(text);
  }

  /** Returns the quote around the scalar in its YAML file, or a space. */
  private char yamlQuote() {
    String source = kind == Kind.FILE ? "" : place.restOfLine();
    boolean isVerbatim = source.startsWith(text.lines().findFirst().orElse(""));
    return !isVerbatim && (source.startsWith("\"") || source.startsWith("'"))
        ? source.charAt(0)
        : ' ';
  }

  /** Returns the quote for a string in an offered expression, which does not end the scalar. */
  char quote() {
    return yamlQuote() == '"' ? '\'' : '"';
  }

  /** Returns code as it must be written to replace a part of this text. */
  String pasteable(String code) {
    return switch (yamlQuote()) {
      case '"' -> code.replace("\\", "\\\\").replace("\"", "\\\"");
      case '\'' -> code.replace("'", "''");
      default -> code;
    };
  }

  /** Returns the YAML that replaces the whole scalar with an expression. */
  String scalar(String code) {
    String line = place.known() ? Place.of(place.source(), place.line(), 1).restOfLine() : "";
    String before = line.substring(0, Math.clamp(place.column() - 1, 0, line.length()));
    boolean isBlock = place.known() && before.isBlank() && yamlQuote() == ' ';
    boolean mayBeFlow = before.contains("{") || before.contains("[") || line.matches(".*[,}]\\s*");
    if (isBlock || (!mayBeFlow && code.matches("[\\w(](?!.*(?:: | #)).*"))) {
      return code;
    }
    return '"' + code.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the index in the text of one of FreeMarker's positions. */
  int indexOf(int line, int column) {
    int start = 0;
    for (int i = 1; i < line && text.indexOf('\n', start) >= 0; i++) {
      start = text.indexOf('\n', start) + 1;
    }
    return Math.clamp(start + column - 1, 0, Math.max(0, text.length() - 1));
  }

  /** Returns the place of a part of the text in the user's file. */
  Place placeOf(int index, int length) {
    String before = text.substring(0, index);
    int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
    return placeAt(line, index - before.lastIndexOf('\n'), length);
  }

  int lineOf(int index) {
    return Math.max(1, placeOf(index, 1).line());
  }

  /**
   * Maps a line and column of the text to the user's file. The scalar may be quoted, indented or
   * folded there, so this searches for the text around the column; if it is not found, returns the
   * place of the whole scalar.
   */
  Place placeAt(int line, int column, int length) {
    if (!place.known()) {
      return place;
    }
    if (kind == Kind.FILE) {
      return new Place(place.source(), line, column, length);
    }
    List<String> lines = text.lines().toList();
    if (line < 1 || line > lines.size() || column < 1) {
      return place;
    }
    String here = lines.get(line - 1);
    int offset = Math.min(column - 1, here.length());
    int start = pieceStart(here, offset);
    String piece = here.substring(start, pieceEnd(here, offset));
    if (piece.isEmpty()) {
      return place;
    }
    int earlier = occurrences(here.substring(0, start), piece);
    for (String before : lines.subList(0, line - 1)) {
      earlier += occurrences(before, piece);
    }
    return find(piece, earlier, offset - start, length);
  }

  /**
   * Returns the place {@code shift} characters after the start of the n-th occurrence of the piece.
   */
  private Place find(String piece, int skip, int shift, int length) {
    List<String> lines = place.source().lines();
    // Escapes and indentation only lengthen the source.
    long left = visible(text);
    int toSkip = skip;
    for (int i = place.line() - 1; i < lines.size() && left > 0; i++) {
      String line = lines.get(i);
      int from = i == place.line() - 1 ? Math.min(place.column() - 1, line.length()) : 0;
      left -= visible(line.substring(from));
      for (int at = line.indexOf(piece, from); at >= 0; at = line.indexOf(piece, at + 1)) {
        if (toSkip-- == 0) {
          return new Place(place.source(), i + 1, at + shift + 1, length);
        }
      }
    }
    return place;
  }

  /** Returns the start of the interpolation, directive or line that contains the offset. */
  private int pieceStart(String line, int offset) {
    int end = Math.min(line.length(), offset + 2);
    String before = line.substring(0, end);
    int start = -1;
    for (String opening :
        place.language() == Language.JINJA2
            ? List.of("{{", "{%")
            : List.of("${", "<#", "[=", "[#")) {
      start = Math.max(start, before.lastIndexOf(opening));
    }
    return start >= 0 && start <= offset ? start : line.length() - line.stripLeading().length();
  }

  private static int pieceEnd(String line, int offset) {
    int end = line.indexOf('}', offset);
    int tag = line.indexOf('>', offset);
    int nearest = end < 0 ? tag : tag < 0 ? end : Math.min(end, tag);
    return nearest < 0 ? line.stripTrailing().length() : nearest + 1;
  }

  private static int occurrences(String text, String piece) {
    int count = 0;
    for (int at = text.indexOf(piece); at >= 0; at = text.indexOf(piece, at + 1)) {
      count++;
    }
    return count;
  }

  private static long visible(String text) {
    return text.chars().filter(c -> !Character.isWhitespace(c)).count();
  }

  /** Prevents half converted playbooks from writing Jinja2 to hosts. */
  void rejectJinja(Scope scope, TemplateCompiler compiler) {
    List<JinjaExpression> found = JinjaExpression.in(text());
    if (!found.isEmpty()) {
      compiler
          .traps()
          .refuse(
              found.stream()
                  .filter(each -> each.isOursIn(text) || scope.lookup(each.name()).isPresent())
                  .map(each -> compiler.advice().problem(this, each, true))
                  .toList(),
              scope);
    }
  }
}
