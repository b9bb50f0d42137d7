package dev.plumb.report;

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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonFactory;

/** Fields of the JSON reports. */
final class ReportJson {

  /** It escapes surrogates, so a text with half a pair can be written too. */
  static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults().build();

  private ReportJson() {}

  static void endFields(JsonGenerator json, Event.RunEnded ended, int exitStatus) {
    seconds(json, ended.duration());
    json.writeNumberProperty("exit_status", exitStatus);
  }

  static void seconds(JsonGenerator json, Duration took) {
    json.writeName("seconds");
    json.writeNumber(seconds(took));
  }

  static void unfinishedHosts(JsonGenerator json, Event.RunEnded ended) {
    // Most runs have none, and then no such field.
    if (!ended.stopped().isEmpty()) {
      names(json, "stopped", ended.stopped());
    }
    if (!ended.notAttempted().isEmpty()) {
      names(json, "not_attempted", ended.notAttempted());
    }
    outages(json, ended.outages());
    if (!ended.notUndone().isEmpty()) {
      json.writeArrayPropertyStart("not_undone");
      for (NotUndone each : ended.notUndone()) {
        json.writeStartObject();
        json.writeStringProperty("host", each.host().value());
        json.writeStringProperty("reason", each.reason());
        json.writeStringProperty("run", each.run());
        json.writeStringProperty("command", NotUndone.command(List.of(each)).orElse(""));
        json.writeEndObject();
      }
      json.writeEndArray();
    }
    if (!ended.undone().isEmpty()) {
      json.writeArrayPropertyStart("undone");
      for (var host : ended.undone().entrySet()) {
        json.writeStartObject();
        json.writeStringProperty("host", host.getKey().value());
        HealthAfterUndo health = ended.health().get(host.getKey());
        if (health != null) {
          json.writeNumberProperty("health_passed", health.passed());
          json.writeNumberProperty("health_answered", health.answered());
        }
        json.writeArrayPropertyStart("remains");
        for (String change : host.getValue()) {
          json.writeString(change);
        }
        json.writeEndArray();
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  static void outages(JsonGenerator json, List<Outage> outages) {
    if (outages.isEmpty()) {
      return;
    }
    json.writeArrayPropertyStart("outages");
    for (Outage each : outages) {
      json.writeStartObject();
      json.writeStringProperty("host", each.host().value());
      json.writeStringProperty("service", each.service());
      json.writeStringProperty("state", each.state().toString());
      json.writeBooleanProperty("failed", each.problem().isError());
      problem(json, each.problem());
      json.writeStringProperty("command", each.exactCommand().orElse(""));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void names(JsonGenerator json, String field, List<HostName> hosts) {
    json.writeArrayPropertyStart(field);
    for (HostName host : hosts) {
      json.writeString(host.value());
    }
    json.writeEndArray();
  }

  static void hosts(JsonGenerator json, Event.RunEnded ended) {
    json.writeObjectPropertyStart("hosts");
    for (Map.Entry<HostName, HostSummary> host : ended.hosts().entrySet()) {
      json.writeObjectPropertyStart(host.getKey().value());
      HostSummary counts = host.getValue();
      json.writeNumberProperty("ok", counts.ok());
      json.writeNumberProperty("changed", counts.changed());
      json.writeNumberProperty("unknown", counts.unknown());
      json.writeNumberProperty("skipped", counts.skipped());
      json.writeNumberProperty("failed", counts.failed());
      json.writeNumberProperty("refused", counts.refused());
      json.writeBooleanProperty("unreachable", counts.unreachable());
      if (counts.locked()) {
        json.writeBooleanProperty("locked", true);
      }
      if (counts.unchecked() > 0) {
        json.writeNumberProperty("unchecked", counts.unchecked());
      }
      json.writeNumberProperty("round_trips", counts.roundTrips());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  static void taskFields(JsonGenerator json, TaskResult result) {
    json.writeStringProperty("play", result.play());
    json.writeStringProperty("task", result.task());
    json.writeStringProperty("module", result.module());
    if (result.role().isPresent()) {
      json.writeStringProperty("role", result.role().get());
    }
    json.writeStringProperty("host", result.host().value());
    optional(json, "item", result.item());
    json.writeStringProperty("status", result.status().toString());
    json.writeStringProperty("at", result.place().toString());
    seconds(json, result.duration());
    json.writeArrayPropertyStart("changes");
    for (TaskResult.PropertyChange difference : result.differences()) {
      json.writeStartObject();
      words(json, difference.forScripts());
      if (!difference.forPeople().equals(difference.forScripts())) {
        json.writeObjectPropertyStart("described");
        words(json, difference.forPeople());
        json.writeEndObject();
      }
      if (difference.origin() != Origin.NONE) {
        json.writeStringProperty("origin", difference.origin().toString());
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
      json.writeArrayPropertyStart("effects");
      for (HostEffect effect : result.effects().get()) {
        json.writeStartObject();
        json.writeStringProperty("kind", effect.kind().toString());
        json.writeStringProperty("object", effect.object());
        ifPresent(json, "receiver", effect.receiver());
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  private static void scope(JsonGenerator json, ResultScope scope) {
    ifPresent(json, "delegate", scope.delegate());
    ifPresent(json, "subject", scope.subject());
    if (!scope.includeItems().isEmpty()) {
      json.writeArrayPropertyStart("include_items");
      for (String item : scope.includeItems()) {
        json.writeString(item);
      }
      json.writeEndArray();
    }
  }

  private static void ifPresent(JsonGenerator json, String name, Optional<?> value) {
    if (value.isPresent()) {
      json.writeStringProperty(name, value.get().toString());
    }
  }

  private static void words(JsonGenerator json, TaskResult.PropertyChange.Wording words) {
    json.writeStringProperty("property", words.property());
    json.writeStringProperty("before", words.before());
    json.writeStringProperty("after", words.after());
  }

  /** Writes the details from which {@link RecordedEvents} restores a result; most have none. */
  static void detailFields(JsonGenerator json, TaskResult result) {
    if (result.ignored()) {
      json.writeBooleanProperty(result.excuse().toString(), true);
    }
    if (!result.scope().includeNames().equals(result.scope().includeItems())) {
      json.writeArrayPropertyStart("include_names");
      for (String name : result.scope().includeNames()) {
        json.writeString(name);
      }
      json.writeEndArray();
    }
    if (result.printsMessage()) {
      json.writeBooleanProperty("prints_message", true);
    }
    if (result.problem().isPresent()) {
      problem(json, result.problem().get());
    }
    if (result.differences().stream().anyMatch(change -> !change.diff().isEmpty())) {
      json.writeArrayPropertyStart("diffs");
      for (TaskResult.PropertyChange change : result.differences()) {
        json.writeString(String.join("\n", change.diff()));
      }
      json.writeEndArray();
    }
  }

  static void problem(JsonGenerator json, Diagnostic problem) {
    json.writeObjectPropertyStart("problem");
    json.writeStringProperty("summary", problem.summary());
    json.writeStringProperty("context", problem.context());
    json.writeStringProperty("detail", problem.detail());
    json.writeStringProperty("at", problem.place().toString());
    json.writeEndObject();
  }

  static String text(Diagnostic problem) {
    return problem.summary() + ": " + problem.detail();
  }

  private static void optional(JsonGenerator json, String name, Optional<String> text) {
    if (text.isPresent()) {
      json.writeStringProperty(name, text.get());
    } else {
      json.writeNullProperty(name);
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

  private static void lastApplied(JsonGenerator json, LastApplied by) {
    json.writeObjectPropertyStart("last_applied");
    json.writeStringProperty("user", by.user());
    json.writeStringProperty("time", by.time());
    json.writeStringProperty("project", by.project());
    json.writeStringProperty("playbook", by.playbook());
    json.writeStringProperty("run", by.run());
    optional(json, "commit", Optional.of(by.commit()).filter(commit -> !commit.isEmpty()));
    json.writeEndObject();
  }

  static void leftovers(JsonGenerator json, List<Leftover> all) {
    leftovers(json, "leftovers", Leftover.select(all, true));
    leftovers(json, "undeclared", Leftover.select(all, false));
  }

  private static void leftovers(JsonGenerator json, String field, List<Leftover> leftovers) {
    if (leftovers.isEmpty()) {
      return;
    }
    json.writeArrayPropertyStart(field);
    for (Leftover each : leftovers) {
      json.writeStartObject();
      json.writeStringProperty("host", each.host().value());
      json.writeStringProperty("kind", each.kind());
      json.writeStringProperty("name", each.name());
      json.writeStringProperty("task", each.task());
      optional(json, "stays", each.stays());
      json.writeBooleanProperty("grants_access", each.grantsAccess());
      json.writeBooleanProperty("needs_decision", each.needsDecision());
      if (each.undeclared().isPresent()) {
        json.writeStringProperty("detail", each.undeclared().get());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void validations(JsonGenerator json, List<ValidationResult> validations) {
    if (validations.isEmpty()) {
      return;
    }
    json.writeArrayPropertyStart("validations");
    for (ValidationResult each : validations) {
      json.writeStartObject();
      json.writeStringProperty("host", each.host().value());
      json.writeStringProperty("validator", each.validator());
      json.writeStringProperty("result", each.result().toString());
      optional(json, "reason", Optional.of(each.reason()).filter(reason -> !reason.isEmpty()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
