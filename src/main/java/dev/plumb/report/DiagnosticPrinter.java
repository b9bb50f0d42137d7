package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.Severity;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.event.PrintedCommands;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Formats diagnostics for people: summary, place, the source line with carets, and the detail.
 * Ordered by file and line.
 */
public final class DiagnosticPrinter {

  private final TextStyle style;

  /** The width of the terminal, at which long source lines end; 0 to keep them. */
  private final int columns;

  private final UnaryOperator<String> mask;
  private final boolean joinsWarnings;

  /** Creates a printer of the problems of events, which are masked already. */
  public DiagnosticPrinter(TextStyle style) {
    this(style, UnaryOperator.identity());
  }

  /**
   * @param mask what the stream will do to the text
   */
  public DiagnosticPrinter(TextStyle style, UnaryOperator<String> mask) {
    this(style, mask, 0, false);
  }

  private DiagnosticPrinter(
      TextStyle style, UnaryOperator<String> mask, int columns, boolean joinsWarnings) {
    this.joinsWarnings = joinsWarnings;
    this.mask = mask;
    this.style = style;
    this.columns = columns;
  }

  /** Returns a printer that makes one entry of the warnings with the same summary. */
  public DiagnosticPrinter joiningWarnings() {
    return new DiagnosticPrinter(style, mask, columns, true);
  }

  /** Formats all diagnostics, separated by empty lines. */
  public String print(List<Diagnostic> diagnostics) {
    Comparator<Diagnostic> byPlace =
        Comparator.comparing((Diagnostic d) -> d.place().source().name())
            .thenComparingInt(d -> d.place().line())
            .thenComparingInt(d -> d.place().column());
    Map<Object, List<Diagnostic>> entries = new LinkedHashMap<>();
    for (Diagnostic each : diagnostics.stream().distinct().sorted(byPlace).toList()) {
      Object kind = joinsWarnings && !each.isError() ? each.summary() : each;
      entries.computeIfAbsent(kind, _ -> new ArrayList<>()).add(each);
    }
    StringBuilder out = new StringBuilder();
    for (List<Diagnostic> entry : entries.values()) {
      if (!out.isEmpty()) {
        out.append('\n');
      }
      printOne(entry.getFirst(), out);
      for (int i = 1; i < entry.size(); i++) {
        further(entry.get(i), !entry.get(i).detail().equals(entry.get(i - 1).detail()))
            .forEach(line -> out.append(line).append('\n'));
      }
    }
    return out.toString();
  }

  /**
   * Formats all diagnostics and adds a line that counts them.
   *
   * @param afterCount a sentence after the count, or empty
   */
  public String print(List<Diagnostic> diagnostics, String afterCount) {
    String tail = afterCount.isEmpty() ? "" : " " + afterCount;
    return print(diagnostics) + "\n" + count(diagnostics) + tail + "\n";
  }

  /** Formats one diagnostic as lines, with an empty line before and after it. */
  public List<String> lines(Diagnostic diagnostic) {
    return ("\n" + print(List.of(diagnostic)) + "\n").lines().toList();
  }

  /** As {@link #lines(Diagnostic)}, for a terminal of this width. */
  public List<String> lines(Diagnostic diagnostic, int width) {
    return new DiagnosticPrinter(style, mask, width, joinsWarnings).lines(diagnostic);
  }

  /** Formats a warning as a part of the entry of another: without summary and source line. */
  List<String> further(Diagnostic warning, boolean withDetail) {
    String where = where(warning);
    List<String> lines = new ArrayList<>();
    if (!where.isEmpty()) {
      lines.add("  Also " + where);
    }
    if (withDetail || where.isEmpty()) {
      lines.addAll(detail(warning, where.isEmpty() ? "  " : "    "));
    }
    return lines;
  }

  /** Returns the heading of warnings whose kind has an entry above. */
  String moreWarnings(String summary, int count) {
    return "%s %s (%d more)".formatted(style.warning("Warning:"), style.bold(summary), count);
  }

  private static String where(Diagnostic diagnostic) {
    String place = diagnostic.place().toString();
    String context = diagnostic.context();
    return Redaction.withoutControls(
        place + (place.isEmpty() || context.isEmpty() ? "" : ", ") + context);
  }

  private List<String> detail(Diagnostic diagnostic, String indentation) {
    return Redaction.withoutControls(PrintedCommands.onlyExact(diagnostic.detail(), mask))
        .lines()
        .map(line -> line.isBlank() ? "" : indentation + line)
        .toList();
  }

  private void printOne(Diagnostic diagnostic, StringBuilder out) {
    UnaryOperator<String> mark = diagnostic.isError() ? style::error : style::warning;
    out.append(mark.apply(diagnostic.isError() ? "Error:" : "Warning:"))
        .append(' ')
        .append(style.bold(diagnostic.summary()));
    if (ProblemKind.UNCHECKED_HOST_KEYS.matches(diagnostic)) {
      out.append(". ").append(diagnostic.detail()).append('\n');
      return;
    }
    out.append("\n\n");
    String where = where(diagnostic);
    if (!where.isEmpty()) {
      out.append("  ").append(where).append("\n\n");
    }
    excerpt(diagnostic.place(), mark, out);
    detail(diagnostic, "  ").forEach(line -> out.append(line).append('\n'));
  }

  private void excerpt(Place place, UnaryOperator<String> mark, StringBuilder out) {
    Excerpt excerpt = new Excerpt(place.source());
    if (!excerpt.shows(place.line())) {
      return;
    }
    int width = String.valueOf(place.line()).length();
    if (excerpt.shows(place.line() - 1)) {
      numbered(place.line() - 1, width, excerpt.line(place.line() - 1), 0, out);
    }
    String line = excerpt.line(place.line());
    String before = excerpt.before(place.line(), place.column());
    int carets = carets(place, line, before.length());
    numbered(place.line(), width, line, before.length() + carets, out);
    out.append("  ")
        .append(style.dim(" ".repeat(width) + " |"))
        .append(' ')
        .append(before.replaceAll("[^\t]", " "))
        .append(mark.apply("^".repeat(carets)))
        .append('\n');
  }

  /**
   * @param marked the number of characters up to the end of what is marked, which are all shown
   */
  private void numbered(int number, int width, String line, int marked, StringBuilder out) {
    String padded = " ".repeat(width - String.valueOf(number).length()) + number;
    out.append("  ").append(style.dim(padded + " |"));
    if (!line.isBlank()) {
      String text = line.stripTrailing();
      int room = Math.max(columns - width - 8, marked);
      out.append(' ')
          .append(columns == 0 || text.length() <= room ? text : text.substring(0, room) + "...");
    }
    out.append('\n');
  }

  private static int carets(Place place, String line, int from) {
    return Math.max(1, Math.min(place.length(), line.stripTrailing().length() - from));
  }

  private static String count(List<Diagnostic> diagnostics) {
    long errors = diagnostics.stream().filter(d -> d.severity() == Severity.ERROR).count();
    long warnings = diagnostics.size() - errors;
    long files =
        diagnostics.stream()
            .map(d -> d.place().source().name())
            .filter(name -> !name.isEmpty() && !name.equals(SourceText.COMMAND_LINE))
            .distinct()
            .count();
    String what =
        warnings == 0
            ? plural(errors, "error")
            : errors == 0
                ? plural(warnings, "warning")
                : plural(errors, "error") + " and " + plural(warnings, "warning");
    return what + (files == 0 ? "." : " in " + plural(files, "file") + ".");
  }

  private static String plural(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
