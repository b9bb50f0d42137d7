package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Task;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the commands that limit what a check knows. */
public final class RootCauses {
  public static final String SUMMARY = "Causes of unknown results";

  private static final int MAX_COMMANDS = 5;

  private RootCauses() {}

  /** Returns the warning at the end of a check, unless each unknown task is its own plain cause. */
  public static Optional<Diagnostic> warning(Collection<HostRun> hosts) {
    Map<String, Set<TaskInstance>> unknown = new LinkedHashMap<>();
    Map<String, Task> commands = new HashMap<>();
    for (HostRun host : hosts) {
      host.unknowns()
          .consequences()
          .forEach((cause, tasks) -> {
            if (cause.task().changedWhen().isPresent() || !tasks.equals(Set.of(cause))) {
              String entry =
                  ProbeOptions.entryFor(
                      cause.task(),
                      Stream.concat(
                          cause.play().tasks().stream(),
                          host.unknowns().consequences().keySet().stream()
                              .map(TaskInstance::task)));
              commands.putIfAbsent(entry, cause.task());
              unknown.computeIfAbsent(entry, _ -> new HashSet<>()).addAll(tasks);
            }
          });
    }
    if (unknown.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder detail =
        new StringBuilder(
            "The check did not run these commands. Add those that only read to plumb.yml; give the others \"creates\" or \"unless\":\n    read_only_tasks:");
    unknown.forEach((entry, tasks) -> {
      Task command = Objects.requireNonNull(commands.get(entry));
      detail.append(
          "\n      - '%s'  # %s, %d unknown%s"
              .formatted(
                  entry.replace("'", "''"),
                  command.location().place(),
                  tasks.size(),
                  command.neverChanges() ? "" : "; may change the host"));
    });
    return Optional.of(Diagnostic.warning(SUMMARY, Place.NONE, detail.toString()));
  }

  /**
   * Returns a warning of the commands that roles run only for their effect, although they report no
   * change. The user has not written that promise, and the check relies on it.
   *
   * @param isPlan whether to name all such commands, also the playbook's own
   */
  public static Optional<Diagnostic> uncheckedCommands(
      Collection<HostRun> hosts, boolean verbose, boolean isPlan) {
    List<String> all =
        hosts.stream()
            .flatMap(host -> unchecked(host, isPlan))
            .map(task -> "\n    %s (%s)".formatted(task.name(), task.location().place()))
            .distinct()
            .toList();
    String lines =
        verbose || isPlan || all.size() <= MAX_COMMANDS
            ? String.join("", all)
            : String.join("", all.subList(0, MAX_COMMANDS))
                + "\n    and %d more; -v shows all".formatted(all.size() - MAX_COMMANDS);
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Diagnostic.warning(
                "Commands not checked",
                Place.NONE,
                "These commands have \"changed_when: false\", so the check does not count them, and sees no drift in what they set. Add those that only read to read_only_tasks:"
                    + lines));
  }

  static Stream<Task> unchecked(HostRun host, boolean isPlan) {
    return host.unknowns().notRun().stream()
        .filter(instance -> isPlan || !instance.isHandler())
        .map(TaskInstance::task)
        .filter(task ->
            task.neverChanges()
                && task.register().isEmpty()
                && (isPlan
                    || (task.location().role().isPresent()
                        && AnsibleRule.UNCHECKED_COMMANDS_ARE_NAMED.appliesTo(task.language()))));
  }
}
