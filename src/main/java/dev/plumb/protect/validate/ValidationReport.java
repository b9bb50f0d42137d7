package dev.plumb.protect.validate;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns the verdicts of validators into results, warnings and failures. Thread-safe. */
final class ValidationReport {

  private static final int MAX_LINES = 20;

  /** A result, with the title that {@code no_log} may hide. */
  private record Entry(String title, ValidationResult result) {}

  private final Set<Entry> entries = new LinkedHashSet<>();

  synchronized void add(
      HostName host, String title, boolean hidden, ValidationResult.Kind kind, String reason) {
    entries.add(
        new Entry(
            title,
            new ValidationResult(host, hidden ? EventPublisher.HIDDEN : title, kind, reason)));
  }

  /** Adds the result of a verdict. */
  void add(ValidatorVerdict verdict, TaskContext context) {
    Source source = verdict.source();
    add(
        source.host(),
        verdict.title(),
        source.hidden(),
        verdict.result(),
        reason(verdict, context));
  }

  /** Lets a verdict take the place of a result that was open. */
  synchronized void replace(ValidatorVerdict verdict, TaskContext context) {
    entries.removeIf(entry ->
        entry.title().equals(verdict.title())
            && entry.result().host().equals(verdict.source().host())
            && entry.result().result() != ValidationResult.Kind.FAILED);
    add(verdict, context);
  }

  synchronized void addAll(ValidationReport other) {
    entries.addAll(other.entries);
  }

  /** Warns if a verdict is neither an acceptance nor a rejection. */
  static void warn(ValidatorVerdict verdict, TaskContext context) {
    Source source = verdict.source();
    String reason = reason(verdict, context);
    if (!reason.isEmpty()) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  ValidationResult.OMISSION,
                  source.task().task().location().place().withoutText(),
                  (source.hidden() ? EventPublisher.HIDDEN : verdict.title()) + ": " + reason));
    }
  }

  /** Gives the task of each rejection a second result, and returns the hosts of these. */
  static List<HostRun> fail(
      List<ValidatorVerdict> verdicts,
      TaskContext context,
      Function<HostName, HostRun> hosts,
      Function<ValidatorVerdict, Outcome> failure) {
    Map<TaskInstance, List<ValidatorVerdict>> byTask =
        verdicts.stream()
            .collect(
                Collectors.groupingBy(
                    verdict -> verdict.source().task(), LinkedHashMap::new, Collectors.toList()));
    Set<HostRun> failed = new LinkedHashSet<>();
    byTask.forEach((instance, ofTask) -> {
      context
          .events()
          .publish(
              new Event.TaskStarted(
                  ofTask.getFirst().source().name(),
                  instance.task().module(),
                  instance.task().location().place()));
      for (ValidatorVerdict verdict : ofTask) {
        if (verdict.result() == ValidationResult.Kind.FAILED) {
          Source source = verdict.source();
          HostRun host = hosts.apply(source.host());
          context
              .events()
              .taskEvents(source.task(), source.name(), host, List.of())
              .ended(failure.apply(verdict), Excuse.NONE, source.hidden());
          host.count(Status.FAILED, Excuse.NONE);
          failed.add(host);
        }
      }
    });
    return List.copyOf(failed);
  }

  /**
   * @param files which ones the validator has read
   * @param end follows the validator's words
   */
  static Outcome failure(ValidatorVerdict verdict, TaskContext context, String files, String end) {
    return Outcome.failed(
        Diagnostic.error(
            ValidationResult.FAILURE,
            (verdict.source().hidden()
                    ? EventPublisher.HIDDEN
                    : "%s rejects the %s files; %s"
                        .formatted(verdict.title(), files, details(verdict, context)))
                + end));
  }

  private static String reason(ValidatorVerdict verdict, TaskContext context) {
    boolean isOpen =
        verdict.result() == ValidationResult.Kind.NOT_VALIDATED
            || verdict.result() == ValidationResult.Kind.EXISTING_ERROR;
    return !isOpen
        ? ""
        : verdict.source().hidden() ? EventPublisher.HIDDEN : details(verdict, context);
  }

  private static String details(ValidatorVerdict verdict, TaskContext context) {
    String whole =
        verdict.reason()
            + (verdict.output().isEmpty()
                ? ""
                : ":\n" + context.events().maskedByWord(String.join("\n", verdict.output())));
    return context
        .events()
        .masked(whole)
        .lines()
        .limit(MAX_LINES)
        .map(Redaction::withoutControls)
        .collect(Collectors.joining("\n    "));
  }

  synchronized void publish(TaskContext context) {
    if (!entries.isEmpty()) {
      context
          .events()
          .publish(
              new Event.Validated(
                  entries.stream()
                      .map(Entry::result)
                      .distinct()
                      .sorted(Comparator.comparing(ValidationResult::host))
                      .toList()));
    }
  }
}
