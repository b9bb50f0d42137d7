package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.ResultScope;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A run as JUnit's XML, which CI servers show: a suite for each host, a case for each task. In a
 * check a pending change is a failure, for there is drift; what only an apply would show is
 * skipped.
 */
public final class JUnitReport extends FileReport {

  public JUnitReport(Path file, Redaction redaction) {
    super(file, redaction);
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.append("<testsuites name=\"plumb ")
        .append(Markup.escape(run.started().mode()))
        .append("\" time=\"")
        .append(ReportJson.seconds(ended.duration()))
        .append("\">\n");
    Set<HostName> hosts = new TreeSet<>(ended.hosts().keySet());
    // A task may have been delegated to it.
    ended.outages().forEach(outage -> hosts.add(outage.host()));
    for (HostName host : hosts) {
      suite(host, run, ended.outages(), xml);
    }
    out.write(xml.append("</testsuites>\n").toString().getBytes(StandardCharsets.UTF_8));
  }

  private static void suite(HostName host, RunRecord run, List<Outage> outages, StringBuilder xml) {
    List<TaskResult> own = run.results().stream().filter(r -> r.host().equals(host)).toList();
    xml.append(
        "  <testsuite name=\"%s\" tests=\"%d\" failures=\"%d\" errors=\"%d\" skipped=\"%d\">\n"
            .formatted(
                Markup.escape(host.value()),
                own.size(),
                count(own, result -> isFailure(result, run.isCheck())),
                count(own, JUnitReport::isError),
                count(own, JUnitReport::isSkipped)));
    Map<List<String>, Integer> names = new HashMap<>();
    for (TaskResult result : own) {
      xml.append(
          "    <testcase classname=\"%s\" name=\"%s\" file=\"%s\" line=\"%d\" time=\"%s\""
              .formatted(
                  // GitLab does not show the name of a suite.
                  Markup.escape(result.play() + " on " + host),
                  Markup.escape(name(result, names)),
                  Markup.escape(result.place().source().name()),
                  result.place().line(),
                  ReportJson.seconds(result.duration())));
      String tag =
          isError(result)
              ? "error"
              : isFailure(result, run.isCheck()) ? "failure" : isSkipped(result) ? "skipped" : "";
      // CI servers follow a case by its name, so that stays as it was released.
      String scope =
          result.scope().equals(ResultScope.NONE) || !Markup.isNotable(result)
              ? ""
              : host + result.scope().arrow() + ": " + result.label() + "\n";
      if (tag.isEmpty()) {
        xml.append(
            scope.isEmpty()
                ? "/>\n"
                : ">\n      <system-out>"
                    + Markup.escape(scope.strip())
                    + "</system-out>\n    </testcase>\n");
      } else {
        xml.append(
            ">\n      <%s message=\"%s\">%s</%s>\n    </testcase>\n"
                .formatted(
                    tag,
                    Markup.escape(message(result)),
                    Markup.escape(scope + String.join("\n", Markup.details(result))),
                    tag));
      }
    }
    // No case: a warning must not fail a pipeline.
    String down =
        outages.stream()
            .filter(each -> each.host().equals(host))
            .map(Outage::explain)
            .collect(Collectors.joining("\n"));
    if (!down.isEmpty()) {
      xml.append("    <system-err>").append(Markup.escape(down)).append("</system-err>\n");
    }
    xml.append("  </testsuite>\n");
  }

  /** Of cases with the same name, GitLab shows only the first. */
  private static String name(TaskResult result, Map<List<String>, Integer> used) {
    if (used.merge(List.of(result.play(), result.title()), 1, Integer::sum) == 1) {
      return result.title();
    }
    String name = result.title() + " (line " + result.place().line() + ")";
    int count = used.merge(List.of(result.play(), name), 1, Integer::sum);
    return count == 1 ? name : name + " #" + count;
  }

  private static String message(TaskResult result) {
    return result
        .problem()
        .map(problem -> problem.summary())
        .orElse(result.status() == Status.CHANGED ? "would change" : result.status().toString());
  }

  private static boolean isFailure(TaskResult result, boolean checks) {
    return switch (result.status()) {
      case FAILED, REFUSED -> !result.ignored();
      case CHANGED -> checks;
      case OK, UNKNOWN, SKIPPED, UNREACHABLE, LOCKED -> false;
    };
  }

  private static boolean isError(TaskResult result) {
    return (result.status() == Status.UNREACHABLE || result.status() == Status.LOCKED)
        && !result.ignored();
  }

  private static boolean isSkipped(TaskResult result) {
    return result.status() == Status.SKIPPED || result.status() == Status.UNKNOWN;
  }

  private static long count(List<TaskResult> results, Predicate<TaskResult> which) {
    return results.stream().filter(which).count();
  }
}
