package dev.plumb.tool.twin;

import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Concludes from the stages what the twins lack, and what a test has left out. */
public final class TwinFindings {
  private static final int MAX_NAMED = 20;

  private final TrialState trial;

  TwinFindings(TrialState trial) {
    this.trial = trial;
  }

  /** Notes which services of the base are down, and what it lacks. */
  public void examineBase() {
    for (HostName twin : trial.twins().names()) {
      state(twin)
          .ifPresent(state -> {
            List<ServiceStatus> down = state.down().orElse(List.of());
            down.stream()
                .filter(service -> service.state() != ServiceStatus.State.STOPPED)
                .forEach(service ->
                    trial
                        .base()
                        .faults()
                        .add(BaseFaults.Kind.SERVICE, twin, List.of(service.title())));
            String logs = state.logs(down);
            trial.base().faults().addLogs(twin, logs);
            state
                .lacks(logs + "\n" + String.join("\n", trial.errors().getOrDefault(twin, Set.of())))
                .forEach(
                    thing -> trial.base().faults().add(BaseFaults.Kind.LACK, twin, List.of(thing)));
          });
    }
  }

  private Optional<TwinState> state(HostName twin) {
    return trial
        .applied()
        .login(twin)
        .map(login -> new TwinState(question -> trial.runner().ask(login, question)));
  }

  /**
   * Reports the edits of the change, and which of them are not tested.
   *
   * @param inventory the real paths of its sources
   */
  public void examineChange(
      List<ChangedFile> files, List<Path> inventory, List<Playbook> playbooks) {
    Map<HostName, List<ServiceStatus>> down = new HashMap<>();
    for (HostName twin :
        trial.report().isOver() || files.isEmpty() ? List.<HostName>of() : trial.twins().names()) {
      state(twin)
          .ifPresent(state ->
              state
                  .down()
                  .ifPresentOrElse(
                      services -> down.put(twin, services),
                      () ->
                          trial
                              .report()
                              .untestedChange(
                                  "The services of %s could not be listed, so some may be down."
                                      .formatted(twin))));
    }
    EditCoverage coverage =
        new EditCoverage(
            trial.applied(),
            down,
            trial.runner().inventory().hosts().stream()
                .map(HostName::value)
                .collect(Collectors.toSet()));
    Set<String> texts =
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .flatMap(play ->
                Stream.concat(
                    Stream.of(play.place()),
                    play.tasks().stream().map(task -> task.location().place())))
            .map(place -> place.source().text())
            .collect(Collectors.toSet());
    Edits edits =
        new Edits(
            inventory,
            coverage::isCopied,
            file ->
                coverage.isRead(file.path())
                    || texts.stream().anyMatch(text -> text.contains(file.baseName())));
    files.stream()
        .flatMap(file -> edits.of(file).stream())
        .filter(edit -> !coverage.isIdle(edit))
        .forEach(edit ->
            trial
                .report()
                .add(edit, trial.report().isOver() ? Optional.empty() : coverage.doubt(edit)));
    nameLacks();
  }

  static String lacks(HostName twin, String thing) {
    return "%s has no %s. If the real host has it, provide it in tests/prepare.yml."
        .formatted(twin, thing);
  }

  private void nameLacks() {
    for (HostName twin : trial.twins().names()) {
      // A new task may need a certificate that the base does not.
      String errors = String.join("\n", trial.errors().getOrDefault(twin, Set.of()));
      Stream.concat(
              trial.base().faults().of(BaseFaults.Kind.LACK, twin).stream().map(List::getFirst),
              state(twin).stream().flatMap(state -> state.lacks(errors).stream()))
          .forEach(thing -> trial.report().lack(lacks(twin, thing)));
    }
    List<String> blocked = trial.runner().blocked().stream().sorted().toList();
    if (!blocked.isEmpty()) {
      trial
          .report()
          .lack(
              "These sources were asked for and blocked: %s. To allow one that is not among your hosts, add it to tests/sources.txt."
                  .formatted(String.join(", ", blocked)));
    }
  }

  /** Names the plays of hosts without a twin, also of those that tasks have added. */
  void nameOtherPlays(List<Playbook> playbooks) {
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        List<HostName> hosts = trial.runner().hostsOf(play);
        if (!hosts.isEmpty() && hosts.stream().noneMatch(this::runsPlays)) {
          trial
              .report()
              .untested(
                  "The play \"%s\" was not run, because none of its hosts has a twin. Its tasks: %s."
                      .formatted(
                          play.name(), listed(play.tasks().stream().map(Task::name).toList())));
        }
      }
    }
  }

  private boolean runsPlays(HostName host) {
    return trial.twins().addresses().containsKey(host) || host.value().equals("localhost");
  }

  /**
   * Names the hosts that had no twin.
   *
   * @param peers those among them that a twin needs
   */
  public void nameHostsWithoutTwin(List<String> peers) {
    List<HostName> others =
        trial.runner().inventory().hosts().stream().filter(host -> !runsPlays(host)).toList();
    if (!others.isEmpty()) {
      trial.report().untested("These hosts had no twin: %s.".formatted(listed(others)));
    }
    Twins.represented(trial.runner().inventory(), trial.twins().names()).entrySet().stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getValue,
                TreeMap::new,
                Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
        .forEach((twin, hosts) ->
            trial
                .report()
                .untested(
                    "These hosts have the address and the facts of %s: %s."
                        .formatted(twin, listed(hosts))));
    if (!peers.isEmpty()) {
      trial
          .report()
          .lack(
              "The twins need these members of their groups, which have no twin: %s. A test has at most %d twins, within --limit. Name a smaller inventory with -i."
                  .formatted(listed(peers), TwinChoice.MAX_TWINS));
    }
  }

  private static String listed(List<?> names) {
    return names.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }
}
