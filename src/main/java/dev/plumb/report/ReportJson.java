package dev.plumb.report;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.effect.HostEffect;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.ResultScope;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.value.Digits;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fields of the JSON reports. */
final class ReportJson {

  private ReportJson() {}

  static void endFields(JsonGenerator json, Event.RunEnded ended, int exitStatus)
      throws IOException {
    seconds(json, ended.duration());
    json.writeNumberField("exit_status", exitStatus);
  }

  static void seconds(JsonGenerator json, Duration took) throws IOException {
    json.writeFieldName("seconds");
    json.writeNumber(seconds(took));
  }

  static void unfinishedHosts(JsonGenerator json, Event.RunEnded ended) throws IOException {
    // Most runs have none, and then no such field.
    if (!ended.stopped().isEmpty()) {
      names(json, "stopped", ended.stopped());
    }
    if (!ended.notAttempted().isEmpty()) {
      names(json, "not_attempted", ended.notAttempted());
    }
    outages(json, ended.outages());
    if (!ended.notUndone().isEmpty()) {
      json.writeArrayFieldStart("not_undone");
      for (NotUndone each : ended.notUndone()) {
        json.writeStartObject();
        json.writeStringField("host", each.host().value());
        json.writeStringField("reason", each.reason());
        json.writeStringField("run", each.run());
        json.writeStringField("command", NotUndone.command(List.of(each)).orElse(""));
        json.writeEndObject();
      }
      json.writeEndArray();
    }
    if (!ended.undone().isEmpty()) {
      json.writeArrayFieldStart("undone");
      for (var host : ended.undone().entrySet()) {
        json.writeStartObject();
        json.writeStringField("host", host.getKey().value());
        HealthAfterUndo health = ended.health().get(host.getKey());
        if (health != null) {
          json.writeNumberField("health_passed", health.passed());
          json.writeNumberField("health_answered", health.answered());
        }
        json.writeArrayFieldStart("remains");
        for (String change : host.getValue()) {
          json.writeString(change);
        }
        json.writeEndArray();
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  static void outages(JsonGenerator json, List<Outage> outages) throws IOException {
    if (outages.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("outages");
    for (Outage each : outages) {
      json.writeStartObject();
      json.writeStringField("host", each.host().value());
      json.writeStringField("service", each.service());
      json.writeStringField("state", each.state().toString());
      json.writeBooleanField("failed", each.problem().isError());
      problem(json, each.problem());
      json.writeStringField("command", each.exactCommand().orElse(""));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void names(JsonGenerator json, String field, List<HostName> hosts) throws IOException {
    json.writeArrayFieldStart(field);
    for (HostName host : hosts) {
      json.writeString(host.value());
    }
    json.writeEndArray();
  }

  static void hosts(JsonGenerator json, Event.RunEnded ended) throws IOException {
    json.writeObjectFieldStart("hosts");
    for (Map.Entry<HostName, HostSummary> host : ended.hosts().entrySet()) {
      json.writeObjectFieldStart(host.getKey().value());
      HostSummary counts = host.getValue();
      json.writeNumberField("ok", counts.ok());
      json.writeNumberField("changed", counts.changed());
      json.writeNumberField("unknown", counts.unknown());
      json.writeNumberField("skipped", counts.skipped());
      json.writeNumberField("failed", counts.failed());
      json.writeNumberField("refused", counts.refused());
      json.writeBooleanField("unreachable", counts.unreachable());
      if (counts.locked()) {
        json.writeBooleanField("locked", true);
      }
      json.writeNumberField("round_trips", counts.roundTrips());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  static void taskFields(JsonGenerator json, TaskResult result) throws IOException {
    json.writeStringField("play", result.play());
    json.writeStringField("task", result.task());
    json.writeStringField("module", result.module());
    if (result.role().isPresent()) {
      json.writeStringField("role", result.role().get());
    }
    json.writeStringField("host", result.host().value());
    optional(json, "item", result.item());
    json.writeStringField("status", result.status().toString());
    json.writeStringField("at", result.place().toString());
    seconds(json, result.duration());
    json.writeArrayFieldStart("changes");
    for (TaskResult.PropertyChange difference : result.differences()) {
      json.writeStartObject();
      words(json, difference.forScripts());
      if (!difference.forPeople().equals(difference.forScripts())) {
        json.writeObjectFieldStart("described");
        words(json, difference.forPeople());
        json.writeEndObject();
      }
      if (difference.origin() != Origin.NONE) {
        json.writeStringField("origin", difference.origin().toString());
      }
      if (difference.lastApplied().isPresent()) {
        lastApplied(json, difference.lastApplied().get());
      }
      ifPresent(json, "modified", difference.modified());
      json.writeEndObject();
    }
    json.writeEndArray();
    Optional<String> forScripts = result.cause().flatMap(ResultCause::forScripts);
    optional(
        json,
        "message",
        result.problem().map(ReportJson::text).or(() -> forScripts).or(result::message));
    ifPresent(json, "cause", result.message().filter(_ -> forScripts.isPresent()));
    ifPresent(json, "cause_kind", result.cause().map(ResultCause::kind));
    ifPresent(json, "cause_task", result.cause().flatMap(ResultCause::task));
    ifPresent(json, "declared", result.declared());
    scope(json, result.scope());
    if (result.effects().isPresent()) {
      json.writeArrayFieldStart("effects");
      for (HostEffect effect : result.effects().get()) {
        json.writeStartObject();
        json.writeStringField("kind", effect.kind().toString());
        json.writeStringField("object", effect.object());
        ifPresent(json, "receiver", effect.receiver());
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  private static void scope(JsonGenerator json, ResultScope scope) throws IOException {
    ifPresent(json, "delegate", scope.delegate());
    ifPresent(json, "subject", scope.subject());
    if (!scope.includeItems().isEmpty()) {
      json.writeArrayFieldStart("include_items");
      for (String item : scope.includeItems()) {
        json.writeString(item);
      }
      json.writeEndArray();
    }
  }

  private static void ifPresent(JsonGenerator json, String name, Optional<?> value)
      throws IOException {
    if (value.isPresent()) {
      json.writeStringField(name, value.get().toString());
    }
  }

  private static void words(JsonGenerator json, TaskResult.PropertyChange.Wording words)
      throws IOException {
    json.writeStringField("property", words.property());
    json.writeStringField("before", words.before());
    json.writeStringField("after", words.after());
  }

  /** Writes the details from which {@link RecordedEvents} restores a result; most have none. */
  static void detailFields(JsonGenerator json, TaskResult result) throws IOException {
    if (result.ignored()) {
      json.writeBooleanField(result.excuse().toString(), true);
    }
    if (!result.scope().includeNames().equals(result.scope().includeItems())) {
      json.writeArrayFieldStart("include_names");
      for (String name : result.scope().includeNames()) {
        json.writeString(name);
      }
      json.writeEndArray();
    }
    if (result.printsMessage()) {
      json.writeBooleanField("prints_message", true);
    }
    if (result.problem().isPresent()) {
      problem(json, result.problem().get());
    }
    if (result.differences().stream().anyMatch(change -> !change.diff().isEmpty())) {
      json.writeArrayFieldStart("diffs");
      for (TaskResult.PropertyChange change : result.differences()) {
        json.writeString(String.join("\n", change.diff()));
      }
      json.writeEndArray();
    }
  }

  static void problem(JsonGenerator json, Diagnostic problem) throws IOException {
    json.writeObjectFieldStart("problem");
    json.writeStringField("summary", problem.summary());
    json.writeStringField("context", problem.context());
    json.writeStringField("detail", problem.detail());
    json.writeStringField("at", problem.place().toString());
    json.writeEndObject();
  }

  static String text(Diagnostic problem) {
    return problem.summary() + ": " + problem.detail();
  }

  private static void optional(JsonGenerator json, String name, Optional<String> text)
      throws IOException {
    if (text.isPresent()) {
      json.writeStringField(name, text.get());
    } else {
      json.writeNullField(name);
    }
  }

  /** Returns the time to the millisecond. */
  static String time(Instant instant) {
    List<String> parts = Digits.ofTime(instant, "-", ":");
    String millis = parts.get(2).equals("000") ? "" : "." + parts.get(2);
    return parts.get(0) + "T" + parts.get(1) + millis + "Z";
  }

  /** Returns the seconds to the millisecond. BigDecimal would take longer to load than the rest. */
  static String seconds(Duration took) {
    long millis = took.toMillis();
    return millis / 1000 + "." + Digits.padded(Long.toString(millis % 1000), 3);
  }

  private static void lastApplied(JsonGenerator json, LastApplied by) throws IOException {
    json.writeObjectFieldStart("last_applied");
    json.writeStringField("user", by.user());
    json.writeStringField("time", by.time());
    json.writeStringField("project", by.project());
    json.writeStringField("playbook", by.playbook());
    json.writeStringField("run", by.run());
    optional(json, "commit", Optional.of(by.commit()).filter(commit -> !commit.isEmpty()));
    json.writeEndObject();
  }

  static void leftovers(JsonGenerator json, List<Leftover> all) throws IOException {
    leftovers(json, "leftovers", Leftover.select(all, true));
    leftovers(json, "undeclared", Leftover.select(all, false));
  }

  private static void leftovers(JsonGenerator json, String field, List<Leftover> leftovers)
      throws IOException {
    if (leftovers.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart(field);
    for (Leftover each : leftovers) {
      json.writeStartObject();
      json.writeStringField("host", each.host().value());
      json.writeStringField("kind", each.kind());
      json.writeStringField("name", each.name());
      json.writeStringField("task", each.task());
      optional(json, "stays", each.stays());
      json.writeBooleanField("grants_access", each.grantsAccess());
      json.writeBooleanField("needs_decision", each.needsDecision());
      if (each.undeclared().isPresent()) {
        json.writeStringField("detail", each.undeclared().get());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void validations(JsonGenerator json, List<ValidationResult> validations)
      throws IOException {
    if (validations.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("validations");
    for (ValidationResult each : validations) {
      json.writeStartObject();
      json.writeStringField("host", each.host().value());
      json.writeStringField("validator", each.validator());
      json.writeStringField("result", each.result().toString());
      optional(json, "reason", Optional.of(each.reason()).filter(reason -> !reason.isEmpty()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
