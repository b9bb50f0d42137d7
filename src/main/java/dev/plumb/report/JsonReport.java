package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.ToIntFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** A run as one JSON document. */
public final class JsonReport extends FileReport {

  private final String version;
  private final ToIntFunction<Event.RunEnded> exitStatus;

  /**
   * Creates a report.
   *
   * @param version the version of plumb
   * @param exitStatus the exit status of a run
   */
  public JsonReport(
      Path file, Redaction redaction, String version, ToIntFunction<Event.RunEnded> exitStatus) {
    super(file, redaction);
    this.version = version;
    this.exitStatus = exitStatus;
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    ObjectWriteContext layout =
        new ObjectWriteContext.Base() {
          @Override
          public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
          }
        };
    try (JsonGenerator json = ReportJson.FACTORY.createGenerator(layout, out)) {
      json.writeStartObject();
      json.writeObjectPropertyStart("run");
      json.writeStringProperty("id", run.started().id());
      json.writeStringProperty("mode", run.started().mode());
      json.writeStringProperty("started", ReportJson.time(run.started().startedAt()));
      ReportJson.endFields(json, ended, exitStatus.applyAsInt(ended));
      json.writeStringProperty("plumb", version);
      ReportJson.unfinishedHosts(json, ended);
      json.writeEndObject();
      ReportJson.hosts(json, ended);
      ReportJson.leftovers(json, run.leftovers());
      ReportJson.validations(json, run.validations());
      json.writeArrayPropertyStart("tasks");
      for (TaskResult result : run.results()) {
        json.writeStartObject();
        ReportJson.taskFields(json, result);
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
      json.writeRaw('\n');
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }
}
