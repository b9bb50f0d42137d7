package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes one entry of the warnings that have the same summary. The first of a kind is printed at
 * once, because it can be a reason to interrupt the run.
 */
public final class WarningKinds {

  private final DiagnosticPrinter printer;
  private final Map<String, Kind> kinds = new LinkedHashMap<>();

  /** The summary of the entry with which the output ends, or empty. */
  private String open = "";

  private static final class Kind {
    private final List<Diagnostic> waiting = new ArrayList<>();
    private String lastDetail = "";
  }

  public WarningKinds(DiagnosticPrinter printer) {
    this.printer = printer;
  }

  /** Returns the lines to print now: none if other output has followed the entry of its kind. */
  public List<String> add(Diagnostic warning) {
    boolean isFirst = !kinds.containsKey(warning.summary());
    Kind kind = kinds.computeIfAbsent(warning.summary(), _ -> new Kind());
    if (!isFirst && !open.equals(warning.summary())) {
      kind.waiting.add(warning);
      return List.of();
    }
    List<String> lines = isFirst ? printer.lines(warning) : further(warning, kind);
    open = warning.summary();
    kind.lastDetail = warning.detail();
    return lines;
  }

  /** Notes that something else is printed, and returns whether it follows a warning. */
  public boolean endEntry() {
    boolean wasOpen = !open.isEmpty();
    open = "";
    return wasOpen;
  }

  /** Returns the lines of the warnings that have waited, and forgets these. */
  public List<String> take() {
    List<String> lines = new ArrayList<>();
    kinds.forEach((summary, kind) -> {
      if (!kind.waiting.isEmpty()) {
        lines.addAll(List.of("", printer.moreWarnings(summary, kind.waiting.size()), ""));
        kind.lastDetail = "";
        for (Diagnostic warning : kind.waiting) {
          lines.addAll(further(warning, kind));
          kind.lastDetail = warning.detail();
        }
        kind.waiting.clear();
        open = summary;
      }
    });
    return lines;
  }

  private List<String> further(Diagnostic warning, Kind kind) {
    return printer.further(warning, !warning.detail().equals(kind.lastDetail));
  }
}
