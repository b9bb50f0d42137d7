package dev.plumb.diagnostic;

import java.util.List;

/**
 * A place in a source text. Lines and columns start at 1; {@code length} is the number of
 * characters or 0 if it is unknown.
 */
public record Place(SourceText source, int line, int column, int length) {

  /** The place of something that is in no file. */
  public static final Place NONE = new Place(SourceText.NONE, 0, 0, 0);

  public static Place of(SourceText source, int line, int column) {
    return new Place(source, line, column, 0);
  }

  /** Returns the place without the text around it, which is then in no message. */
  public Place withoutText() {
    return new Place(SourceText.hidden(source.name(), "").in(language()), line, column, length);
  }

  /** Returns the language of a template or condition that is written here. */
  public Language language() {
    return source.language();
  }

  /** Returns the line of the source from this column on. */
  public String restOfLine() {
    List<String> lines = source.lines();
    String text = known() && line <= lines.size() ? lines.get(line - 1) : "";
    return text.substring(Math.clamp(column - 1, 0, text.length()));
  }

  public boolean known() {
    return line > 0;
  }

  /** Returns {@code file:line:col}, the file if there is no line, or an empty text. */
  @Override
  public String toString() {
    return known() ? source.name() + ":" + line + ":" + column : source.name();
  }
}
