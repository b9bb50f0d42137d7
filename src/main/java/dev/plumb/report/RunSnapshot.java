package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * A finished run and its reports, in memory. Secrets are masked.
 *
 * @param results a looped task has one for each item
 */
public record RunSnapshot(
    List<TaskResult> results,
    Event.RunEnded ended,
    Bytes json,
    String html,
    List<MetricSnapshot> metrics) {

  /** Returns the html report with notices above its content. */
  public static String withNotices(String html, List<String> notices) {
    StringBuilder body = new StringBuilder("<body>");
    for (String notice : notices) {
      body.append("<pre class=\"failed\" role=\"alert\">")
          .append(Markup.escape(notice))
          .append("</pre>");
    }
    return html.replaceFirst("<body>", Matcher.quoteReplacement(body.toString()));
  }

  /** Returns the html report as a page that reloads itself and lists repairs. */
  public static String live(String html, long seconds, List<String> repairs) {
    String times = "<section id=\"times\">";
    String list =
        repairs.isEmpty()
            ? ""
            : "<section><h2>Repairs</h2><pre>"
                + String.join("\n", repairs.stream().map(Markup::escape).toList())
                + "</pre></section>";
    return html.replaceFirst(
            "</head>", "<meta http-equiv=\"refresh\" content=\"" + seconds + "\"></head>")
        .replaceFirst(times, Matcher.quoteReplacement(list + times));
  }

  /** Collects the events of a run. */
  public static final class Recorder implements EventSink {

    private final RunRecord run = new RunRecord();
    private Event.@Nullable RunEnded ended;

    @Override
    public void accept(Event event) {
      run.add(event);
      if (event instanceof Event.RunEnded last) {
        ended = last;
      }
    }

    /**
     * Returns the run, which must have ended.
     *
     * @param version the version of plumb
     * @param startedBy who started the run and where
     */
    public RunSnapshot snapshot(
        int exitStatus, Redaction redaction, String version, String startedBy) {
      Event.RunEnded end = Objects.requireNonNull(ended);
      Path none = Path.of("-");
      Bytes json =
          render(new JsonReport(none, redaction, version, _ -> exitStatus), end, redaction);
      Bytes html =
          render(
              new HtmlReport(none, redaction, version, startedBy, _ -> exitStatus), end, redaction);
      return new RunSnapshot(
          List.copyOf(run.results()),
          end,
          json,
          new String(html.toArray(), StandardCharsets.UTF_8),
          RunMetrics.of(run, end, exitStatus, redaction));
    }

    private Bytes render(FileReport report, Event.RunEnded end, Redaction redaction) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try {
        OutputStream out = report.redacted(bytes, redaction);
        report.write(run, end, out);
        out.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return Bytes.of(bytes.toByteArray());
    }
  }
}
