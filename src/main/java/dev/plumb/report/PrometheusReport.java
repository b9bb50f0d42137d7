package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.value.Redaction;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.ToIntFunction;

/** The metrics of a run in Prometheus' text format, for the textfile collector of node_exporter. */
public final class PrometheusReport extends FileReport {

  private final Redaction redaction;
  private final ToIntFunction<Event.RunEnded> exitStatus;

  /**
   * Creates a report.
   *
   * @param exitStatus the exit status of a run
   */
  public PrometheusReport(
      Path file, Redaction redaction, ToIntFunction<Event.RunEnded> exitStatus) {
    super(file, redaction);
    this.redaction = redaction;
    this.exitStatus = exitStatus;
  }

  /** The labels are masked already, and a masked digit would make the whole file invalid. */
  @Override
  OutputStream redacted(OutputStream target, Redaction secrets) {
    return target;
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    PrometheusTextFormatWriter.create()
        .write(
            out,
            new MetricSnapshots(
                RunMetrics.of(run, ended, exitStatus.applyAsInt(ended), redaction)));
  }
}
