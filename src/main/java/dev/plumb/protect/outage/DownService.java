package dev.plumb.protect.outage;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LogHeading;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Outage;
import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceComparison;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A service that an apply has left down, with its log and the tasks that may be the cause. */
public final class DownService {

  private static final int MAX_TASKS = 5;
  private static final int MAX_LINE_LENGTH = 300;

  private final HostName machine;
  private final ServiceComparison.Verdict.Down verdict;
  private final List<TaskEffect> effects;
  private final List<TaskEffect> causes;
  private final String log;
  private final boolean hasHiddenContent;

  DownService(
      HostName machine,
      ServiceComparison.Verdict.Down verdict,
      List<TaskEffect> effects,
      String log,
      boolean hasHiddenContent) {
    this.hasHiddenContent = hasHiddenContent;
    this.machine = machine;
    this.verdict = verdict;
    this.effects = effects;
    this.log = log;
    Set<String> handlers =
        effects.stream().filter(this::concerns).map(TaskEffect::marker).collect(Collectors.toSet());
    this.causes =
        effects.stream()
            .filter(each -> concerns(each) || !Collections.disjoint(each.notified(), handlers))
            .toList();
  }

  DownService withoutLog() {
    return new DownService(machine, verdict, effects, "", hasHiddenContent);
  }

  private boolean concerns(TaskEffect effect) {
    return effect.concerns(service())
        || effect.orders().stream().anyMatch(order -> order.namesNeedOf(service()));
  }

  ServiceStatus service() {
    return verdict.service();
  }

  public String title() {
    return service().title();
  }

  public boolean ranBefore() {
    return verdict.ranBefore();
  }

  /** Returns the hosts whose tasks are the cause, as far as that is known. */
  public List<HostName> blamed() {
    List<HostName> hosts = suspects().stream().map(TaskEffect::host).distinct().toList();
    return causes.isEmpty() && hosts.contains(machine) ? List.of(machine) : hosts;
  }

  private List<TaskEffect> suspects() {
    return !causes.isEmpty() ? causes : installations().isEmpty() ? effects : installations();
  }

  /**
   * A unit that is new, and that no task names, has come with a package, perhaps as a dependency.
   */
  private List<TaskEffect> installations() {
    return effects.stream()
        .filter(each -> each.installsPackages() && !ranBefore() && !verdict.wasBroken())
        .filter(_ -> service().kind() == ServiceStatus.Kind.UNIT)
        .toList();
  }

  /**
   * @param fails whether it fails its host
   * @param mask hides secrets
   * @param maskWords hides their words too
   */
  public Outage outage(boolean fails, UnaryOperator<String> mask, UnaryOperator<String> maskWords) {
    String detail =
        "%s on %s %s, and %s.%s%s%s"
            .formatted(
                title(),
                machine,
                verdict.wasBroken()
                    ? "was broken before the run. The run started it"
                    : ranBefore() ? "ran before the run" : "was started by the run",
                (verdict.wasBroken() ? "it " : "") + verdict.how(),
                tasks(mask),
                log(maskWords),
                settings());
    Place place =
        (causes.isEmpty() ? suspects().getLast() : causes.getFirst()).place().withoutText();
    Diagnostic problem =
        Diagnostic.error(
                verdict.wasBroken()
                    ? "Service was already down"
                    : service().isUp() && !service().rejection().isEmpty()
                        ? Outage.REJECTION
                        : "Service went down",
                place,
                mask.apply(detail))
            .withContext(mask.apply("for " + title()));
    return new Outage(
        machine,
        mask.apply(title()),
        verdict.wasBroken() ? Outage.State.ALREADY_DOWN : Outage.State.DOWN,
        fails ? problem : problem.asWarning(),
        mask.apply(
            Redaction.withoutControls(
                ServiceCommands.advice(service()).stream()
                    .map(DownService::quoted)
                    .collect(Collectors.joining(" ")))));
  }

  /** No command on the host changes the settings of a container that has no compose file. */
  private String settings() {
    return service().kind() == ServiceStatus.Kind.CONTAINER
            && service().composeUp().isEmpty()
            && service().rejection().isEmpty()
        ? "\nIf its image or settings are the cause, a restart cannot help. Correct the task, and apply again."
        : "";
  }

  /** The name of a unit can have backslashes, and a path anything. */
  private static String quoted(String word) {
    return word.matches("[\\w@:./-]+") ? word : ShellQuote.quoted(word);
  }

  private String tasks(UnaryOperator<String> mask) {
    List<String> lines =
        suspects().stream()
            .map(each ->
                Redaction.withoutControls(mask.apply(each.task()))
                    + (each.place().known() ? " (" + each.place() + ")" : ""))
            .distinct()
            .toList();
    int left = Math.max(0, lines.size() - MAX_TASKS);
    return (!causes.isEmpty()
            ? "\nThese tasks have changed or notified it:"
            : installations().isEmpty()
                ? "\nNo task names it. These have changed the host:"
                : "\nNo task names it. These have installed packages:")
        + (left > 0 ? "\n    (" + left + " earlier ones)" : "")
        + indented(lines.subList(left, lines.size()));
  }

  private String log(UnaryOperator<String> mask) {
    if (log.isBlank()) {
      return "";
    }
    // A program often quotes the line that it rejects.
    if (effects.stream().anyMatch(TaskEffect::isHidden)) {
      return "\nIts log is hidden, because a task with no_log has changed the host.";
    }
    if (hasHiddenContent) {
      return "\nIts log is hidden, because it may quote what a task with no_log has written.";
    }
    return "\n"
        + LogHeading.END_OF_LOG.text()
        + indented(
            mask.apply(log)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line ->
                    line.length() > MAX_LINE_LENGTH
                        ? line.substring(0, MAX_LINE_LENGTH) + "..."
                        : line)
                .map(Redaction::withoutControls)
                .toList());
  }

  private static String indented(List<String> lines) {
    return lines.stream().map("\n    "::concat).collect(Collectors.joining());
  }
}
