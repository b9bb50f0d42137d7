package dev.plumb.report;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.ToIntFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/** The events of a run, one JSON object per line, each written at once. */
public final class JsonLinesReport implements EventSink {

  private final Writer out;
  private final String name;
  private final String version;
  private final ToIntFunction<Event.RunEnded> exitStatus;
  private final InstantSource clock;
  private final boolean complete;
  private final RunRecord run = new RunRecord();

  /**
   * Opens the file.
   *
   * @param version the version of plumb
   * @param exitStatus the exit status of a run
   * @throws UncheckedIOException if the file cannot be written
   */
  public JsonLinesReport(
      Path file,
      Redaction redaction,
      String version,
      ToIntFunction<Event.RunEnded> exitStatus,
      InstantSource clock) {
    this(open(file), file.toString(), redaction, version, exitStatus, clock);
  }

  /**
   * Writes to a stream, which stays open.
   *
   * @param name of the stream, for messages
   */
  public JsonLinesReport(
      OutputStream out,
      String name,
      Redaction redaction,
      String version,
      ToIntFunction<Event.RunEnded> exitStatus,
      InstantSource clock) {
    this(out, name, redaction, version, exitStatus, clock, false);
  }

  private JsonLinesReport(
      OutputStream out,
      String name,
      Redaction redaction,
      String version,
      ToIntFunction<Event.RunEnded> exitStatus,
      InstantSource clock,
      boolean complete) {
    this.complete = complete;
    this.clock = clock;
    // Events have no credentials. One that equals a key or a host must not damage a plan or the
    // history.
    this.out =
        new OutputStreamWriter(
            new RedactedStream(out, redaction.withoutCredentials()), StandardCharsets.UTF_8);
    this.name = name;
    this.version = version;
    this.exitStatus = exitStatus;
  }

  /**
   * Writes all events to a stream, also those that the report leaves out, for a process that
   * reports them as its own.
   */
  public static JsonLinesReport ofAllEvents(OutputStream out, Redaction redaction, String version) {
    return new JsonLinesReport(
        out, "stream", redaction, version, _ -> 0, InstantSource.system(), true);
  }

  private static OutputStream open(Path file) {
    try {
      return OutputFile.open(file);
    } catch (IOException e) {
      throw writeFailed(file.toString(), e);
    }
  }

  @Override
  public void accept(Event event) {
    StringWriter line = new StringWriter();
    try {
      try (JsonGenerator json =
          ReportJson.FACTORY.createGenerator(ObjectWriteContext.empty(), line)) {
        json.writeStartObject();
        json.writeStringProperty("time", ReportJson.time(clock.instant()));
        if (!write(event, json)) {
          return;
        }
        json.writeEndObject();
      }
      out.write(line + "\n");
      out.flush();
    } catch (IOException e) {
      throw writeFailed(name, e);
    }
  }

  /** Writes the fields of an event; returns false if it has none. */
  private boolean write(Event event, JsonGenerator json) {
    switch (event) {
      case Event.RunStarted started -> {
        json.writeStringProperty("event", "run_started");
        json.writeStringProperty("id", started.id());
        json.writeStringProperty("mode", started.mode());
        json.writeStringProperty("started", ReportJson.time(started.startedAt()));
        json.writeStringProperty("plumb", version);
      }
      case Event.PlayStarted play -> {
        start("play_started", "play", play.play(), play.place(), json);
        ReportJson.names(json, "hosts", play.hosts());
      }
      case Event.TaskStarted task -> {
        start("task_started", "task", task.task(), task.place(), json);
        json.writeStringProperty("module", task.module());
      }
      case Event.TaskEnded ended -> {
        if (!run.isRow(ended) && !complete) {
          return false;
        }
        json.writeStringProperty("event", "task_ended");
        if (complete && ended.isItem()) {
          json.writeBooleanProperty("is_item", true);
        }
        ReportJson.taskFields(json, ended.result());
        ReportJson.detailFields(json, ended.result());
      }
      case Event.LeftoversFound found -> {
        json.writeStringProperty("event", "leftovers_found");
        ReportJson.leftovers(json, found.leftovers());
      }
      case Event.Validated(var validations) -> {
        json.writeStringProperty("event", "validated");
        ReportJson.validations(json, validations);
      }
      case Event.Warned warned -> {
        json.writeStringProperty("event", "warned");
        json.writeStringProperty("message", ReportJson.text(warned.warning()));
        if (complete) {
          ReportJson.problem(json, warned.warning());
        }
      }
      case Event.RunEnded ended -> {
        json.writeStringProperty("event", "run_ended");
        ReportJson.endFields(json, ended, exitStatus.applyAsInt(ended));
        ReportJson.unfinishedHosts(json, ended);
        json.writeBooleanProperty("interrupted", ended.interrupted());
        ReportJson.hosts(json, ended);
      }
      case Event.HostBusy busy -> {
        if (!complete) {
          return false;
        }
        json.writeStringProperty("event", "host_busy");
        json.writeStringProperty("host", busy.host().value());
        json.writeStringProperty("doing", busy.doing());
      }
    }
    return true;
  }

  private static void start(String event, String key, String name, Place at, JsonGenerator json) {
    json.writeStringProperty("event", event);
    json.writeStringProperty(key, name);
    json.writeStringProperty("at", at.toString());
  }

  private static UncheckedIOException writeFailed(String name, IOException e) {
    return new UncheckedIOException("The report " + name + " cannot be written", e);
  }
}
