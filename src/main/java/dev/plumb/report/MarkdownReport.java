package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A run for a reviewer: a comment in a pull request, or the summary of a CI job. What needs
 * attention comes first, equal results of several hosts are one entry, and diffs are folded.
 */
public final class MarkdownReport extends FileReport {

  /** The largest comment that GitHub accepts, in characters. */
  public static final int DEFAULT_LIMIT = 65_536;

  private static final int MAX_HOSTS = 20;

  private final int limit;

  /**
   * Creates a report.
   *
   * @param limit its largest length in characters, at least 1,000
   */
  public MarkdownReport(Path file, Redaction redaction, int limit) {
    super(file, redaction);
    this.limit = limit;
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    StringBuilder page = new StringBuilder();
    page.append("# plumb ").append(run.started().mode()).append(' ').append(run.started().id());
    page.append("\n\n| host | ok | changed | unknown | skipped | failed | refused | |\n")
        .append("| --- | --- | --- | --- | --- | --- | --- | --- |\n");
    boolean many = ended.hosts().size() > MAX_HOSTS;
    ended
        .hosts()
        .forEach(
            (host, counts) -> {
              if (!many || !isInSync(counts)) {
                page.append(row(host.value(), counts));
              }
            });
    long inSync = ended.hosts().values().stream().filter(MarkdownReport::isInSync).count();
    if (many && inSync > 0) {
      page.append("\n").append(inSync).append(" more hosts are in sync.\n");
    }
    names("Stopped because other hosts failed", ended.stopped(), page);
    names("Not attempted because other hosts failed", ended.notAttempted(), page);
    List<String> entries = entries(run);
    if (!entries.isEmpty()) {
      page.append(run.isCheck() ? "\n## What would change\n" : "\n## What happened\n");
    }
    String whole = page + String.join("", entries);
    String text = whole.length() <= limit ? whole : truncated(page, entries, whole);
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isInSync(HostSummary counts) {
    return !counts.isUnfinished() && counts.changed() + counts.unknown() == 0;
  }

  /** Leaves out the last entries, and identifies the whole report by its digest. */
  private String truncated(StringBuilder page, List<String> entries, String whole) {
    String note =
        "\n**Truncated:** %d of %d entries are missing here. SHA-256 of the full report: %s\n";
    String digest = Bytes.utf8(whole).sha256().hex();
    int room = limit - note.length() - digest.length() - 2 * 10;
    if (page.length() > room) {
      page.setLength(page.lastIndexOf("\n", room) + 1);
    }
    int shown = 0;
    while (shown < entries.size() && page.length() + entries.get(shown).length() <= room) {
      page.append(entries.get(shown++));
    }
    return page + note.formatted(entries.size() - shown, entries.size(), digest);
  }

  private static List<String> entries(RunRecord run) {
    return ReviewOrder.of(run.results()).stream().map(MarkdownReport::text).toList();
  }

  private static String text(EqualResults.Group group) {
    TaskResult result = group.result();
    String who =
        group.hosts().size() > 3
            ? group.hosts().size() + " hosts"
            : group.hosts().stream()
                .map(HostName::value)
                .sorted()
                .collect(Collectors.joining(", "));
    String headline =
        "<b>%s</b> %s: %s (%s)"
            .formatted(
                Markup.escape(who),
                result.ignored() ? result.excuse() : result.status(),
                Markup.escape(result.title()).replace("\n", " "),
                Markup.escape(result.place().toString()));
    List<String> details = Markup.details(group);
    if (details.isEmpty()) {
      return "\n" + headline + "\n";
    }
    String fence = fence(details);
    String open = result.status() == Status.CHANGED ? "" : " open";
    return "\n<details%s><summary>%s</summary>\n\n%sdiff\n%s\n%s\n\n</details>\n"
        .formatted(open, headline, fence, String.join("\n", details), fence);
  }

  private static String row(String host, HostSummary counts) {
    return "| %s | %d | %d | %d | %d | %d | %d | %s |\n"
        .formatted(
            cell(host),
            counts.ok(),
            counts.changed(),
            counts.unknown(),
            counts.skipped(),
            counts.failed(),
            counts.refused(),
            counts.unreachable() ? "unreachable" : counts.locked() ? "locked" : "");
  }

  private static void names(String title, List<?> hosts, StringBuilder page) {
    if (!hosts.isEmpty()) {
      page.append("\n").append(title).append(": ");
      page.append(String.join(", ", hosts.stream().map(Object::toString).toList())).append("\n");
    }
  }

  /** A fence with more backticks than any row of them in the lines. */
  private static String fence(List<String> lines) {
    String fence = "```";
    while (String.join("\n", lines).contains(fence)) {
      fence += "`";
    }
    return fence;
  }

  private static String cell(String text) {
    return text.replaceAll("[\\\\`*_{}\\[\\]<>#|]", "\\\\$0").replace("\n", " ");
  }
}
