package dev.plumb.report.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Columns for people. The last one continues on further lines, so that nothing is cut. */
public final class TextTable {

  private static final int WIDTH = 100;
  private static final int GAP = 2;

  /** A narrower last column is harder to read than one that begins on a line of its own. */
  private static final int MIN_LAST_WIDTH = 24;

  private static final int OWN_LINE_INDENTATION = 4;

  private TextTable() {}

  /** Returns the lines of rows that have the same number of cells. */
  public static List<String> lines(List<List<String>> rows) {
    return lines(rows, WIDTH);
  }

  /** Returns one line for each row, as scripts need it. */
  public static List<String> wholeLines(List<List<String>> rows) {
    return lines(rows, Integer.MAX_VALUE);
  }

  private static List<String> lines(List<List<String>> rows, int width) {
    int last = rows.isEmpty() ? 0 : rows.getFirst().size() - 1;
    int[] widths =
        IntStream.range(0, last)
            .map(i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0) + GAP)
            .toArray();
    int start = IntStream.of(widths).sum();
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < last; i++) {
        line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length());
      }
      lines.addAll(
          wrapped(
              line.toString(),
              row.getLast(),
              width - start < MIN_LAST_WIDTH ? OWN_LINE_INDENTATION : start,
              width));
    }
    return lines;
  }

  /** Returns a line of a list, which continues on indented lines. */
  public static List<String> wrapped(String text) {
    return wrapped("", text, OWN_LINE_INDENTATION, WIDTH);
  }

  private static List<String> wrapped(String prefix, String text, int indentation, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(prefix);
    String separator = "";
    for (String word : text.split(" ", -1)) {
      if (line.length() + separator.length() + word.length() > width
          && line.length() > indentation) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder().repeat(' ', indentation);
        separator = "";
      }
      line.append(separator).append(word);
      separator = " ";
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }
}
