package dev.plumb.report;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.value.HostName;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A run in one sentence: how many hosts changed, are in sync or had problems. */
public final class RunSummary {

  private RunSummary() {}

  /** Returns the sentence without a period; empty without hosts. */
  public static String of(Event.RunEnded run, boolean check) {
    return of(run, check ? "would change" : "changed");
  }

  /**
   * @param changed the words for hosts with changes
   */
  public static String of(Event.RunEnded run, String changed) {
    Map<Status, Integer> numbers = new EnumMap<>(Status.class);
    Set<HostName> unfinished = new HashSet<>(run.stopped());
    unfinished.addAll(run.notAttempted());
    run.hosts()
        .forEach((host, counts) -> {
          boolean mayDiffer =
              worst(counts) == Status.OK && (run.interrupted() || unfinished.contains(host));
          numbers.merge(mayDiffer ? Status.SKIPPED : worst(counts), 1, Integer::sum);
        });
    StringBuilder sentence = new StringBuilder();
    add(sentence, numbers, Status.CHANGED, changed, ", ");
    add(sentence, numbers, Status.UNKNOWN, "unknown", ", ");
    boolean hadNoTask =
        run.hosts().values().stream()
            .allMatch(counts -> worst(counts) == Status.OK && counts.ok() + counts.skipped() == 0);
    add(sentence, numbers, Status.OK, hadNoTask ? "had no task to run" : "in sync", ", ");
    int unchecked =
        run.hosts().values().stream()
            .filter(counts -> worst(counts) == Status.OK)
            .mapToInt(HostSummary::unchecked)
            .max()
            .orElse(0);
    if (unchecked > 0 && !sentence.isEmpty()) {
      sentence.append(
          ", " + unchecked + (unchecked == 1 ? " command" : " commands") + " not checked");
    }
    add(sentence, numbers, Status.SKIPPED, "not finished", ", ");
    String separator = "; ";
    for (Status problem : List.copyOf(numbers.keySet())) {
      add(sentence, numbers, problem, problem.toString(), separator);
      separator = ", ";
    }
    long down = run.outages().stream().filter(each -> each.isDown() && !each.isRejection()).count();
    return down == 0
        ? sentence.toString()
        : sentence + "; " + down + (down == 1 ? " service down" : " services down");
  }

  private static void add(
      StringBuilder sentence,
      Map<Status, Integer> numbers,
      Status status,
      String what,
      String separator) {
    Integer number = numbers.remove(status);
    if (number != null) {
      boolean first = sentence.isEmpty();
      sentence
          .append(first ? "" : separator)
          .append(number)
          .append(!first ? " " : number == 1 ? " host " : " hosts ")
          .append(what);
    }
  }

  /** Returns the status of a host that matters most. */
  public static Status worst(HostSummary counts) {
    if (counts.failed() > 0) {
      return Status.FAILED;
    }
    if (counts.unreachable()) {
      return Status.UNREACHABLE;
    }
    if (counts.locked()) {
      return Status.LOCKED;
    }
    if (counts.refused() > 0) {
      return Status.REFUSED;
    }
    if (counts.changed() > 0) {
      return Status.CHANGED;
    }
    return counts.unknown() > 0 ? Status.UNKNOWN : Status.OK;
  }

  /** Returns a sentence that counts validations, of which there must be some. */
  public static String ofValidations(List<ValidationResult> validations) {
    Map<ValidationResult.Kind, Integer> numbers = new EnumMap<>(ValidationResult.Kind.class);
    validations.forEach(each -> numbers.merge(each.result(), 1, Integer::sum));
    return numbers.entrySet().stream()
        .map(each ->
            each.getValue()
                + switch (each.getKey()) {
                  case PASSED -> " passed";
                  case FAILED -> " failed";
                  case EXISTING_ERROR -> " with an error that the host has already";
                  case NOT_VALIDATED -> " not validated";
                  case SKIPPED -> " skipped";
                })
        .collect(Collectors.joining(", ", "Validations: ", "."));
  }
}
