package dev.plumb.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The position of SnakeYAML's scanner in a text that is in memory. SnakeYAML's own reader copies a
 * value again for each 1024 characters of it, which takes quadratic time.
 *
 * <p>The index of a mark counts chars, so that it is an offset in the text; its column counts code
 * points.
 */
final class YamlCursor extends StreamReader {

  private static final String NAME = "'string'";

  private final String text;
  private int index;
  private int line;
  private int column;

  /** The last look ahead, as a number of code points and as an offset. Scanners count upward. */
  private int ahead;

  private int aheadIndex;

  /**
   * @throws ReaderException if the text has a character that YAML does not allow
   */
  YamlCursor(String text) {
    super("");
    this.text = text;
    for (int i = 0, count = 0; i < text.length(); count++) {
      int c = text.codePointAt(i);
      if (!isPrintable(c)) {
        throw new ReaderException(NAME, count, c, "special characters are not allowed");
      }
      i += Character.charCount(c);
    }
  }

  @Override
  public Mark getMark() {
    return new Mark(NAME, index, line, column, new int[0], 0);
  }

  @Override
  public void forward() {
    forward(1);
  }

  @Override
  public void forward(int length) {
    for (int i = 0; i < length && index < text.length(); i++) {
      int c = text.codePointAt(index);
      index += Character.charCount(c);
      if (c == '\r' ? at(index) != '\n' : c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029) {
        line++;
        column = 0;
      } else if (c != 0xfeff) {
        column++;
      }
    }
    ahead = 0;
    aheadIndex = index;
  }

  @Override
  public int peek() {
    return at(index);
  }

  @Override
  public int peek(int distance) {
    return at(offset(distance));
  }

  @Override
  public String prefix(int length) {
    return text.substring(index, offset(length));
  }

  @Override
  public String prefixForward(int length) {
    String prefix = prefix(length);
    forward(length);
    return prefix;
  }

  private int at(int offset) {
    return offset < text.length() ? text.codePointAt(offset) : 0;
  }

  private int offset(int distance) {
    for (; ahead > distance; ahead--) {
      aheadIndex -= Character.charCount(text.codePointBefore(aheadIndex));
    }
    for (; ahead < distance && aheadIndex < text.length(); ahead++) {
      aheadIndex += Character.charCount(text.codePointAt(aheadIndex));
    }
    return aheadIndex;
  }

  /** Returns whether only whitespace is before the position in its line. */
  boolean isInIndentation() {
    int before = index - 1;
    while (before >= 0 && (text.charAt(before) == ' ' || text.charAt(before) == '\t')) {
      before--;
    }
    return before < 0 || text.charAt(before) == '\n' || text.charAt(before) == '\r';
  }

  @Override
  public int getColumn() {
    return column;
  }

  @Override
  public int getIndex() {
    return index;
  }

  @Override
  public int getLine() {
    return line;
  }
}
