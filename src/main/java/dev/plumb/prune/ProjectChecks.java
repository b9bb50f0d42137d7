package dev.plumb.prune;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.task.HostDifferences;
import dev.plumb.engine.task.HostRun;
import dev.plumb.project.playbook.Task;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The silent checks of a prune: of its playbooks and the project's others, before and after. */
final class ProjectChecks {
  private final Function<EventSink, EngineRun> own;
  private final BiFunction<OtherPlaybook, Set<HostName>, EngineRun> other;
  private final List<Baseline> baselines = new ArrayList<>();
  private final Map<HostName, BeforeAndAfter> lastBroken = new HashMap<>();

  private record BeforeAndAfter(HostDifferences before, HostDifferences after) {}

  private record Baseline(EngineRun before, Supplier<EngineRun> again) {}

  /**
   * @param task the name of the one that differs; empty if the check did not reach the host
   */
  record Breakage(String task, Place place) {
    /** The failure of another host has stopped the check. */
    static final Breakage NOT_CHECKED = new Breakage("(not checked)", Place.NONE);

    String describe() {
      return task.isEmpty() ? "a new check of the host" : "the task \"" + task + "\"";
    }
  }

  ProjectChecks(
      Function<EventSink, EngineRun> own,
      BiFunction<OtherPlaybook, Set<HostName>, EngineRun> other) {
    this.own = own;
    this.other = other;
  }

  /** Prepares the first check of the named playbooks. */
  EngineRun first(EventSink events) {
    EngineRun check = own.apply(events);
    baselines.add(new Baseline(check, () -> own.apply(_ -> {})));
    return check;
  }

  /** Keeps the leftovers that another playbook declares or may need. */
  void consult(OtherPlaybook playbook, Map<HostName, List<Candidate>> found) {
    Set<HostName> hosts =
        found.entrySet().stream()
            .filter(each -> !each.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    try {
      EngineRun check = checked(other.apply(playbook, hosts), Set.of());
      baselines.add(new Baseline(check, () -> other.apply(playbook, hosts)));
      found.forEach((name, all) ->
          check
              .host(name)
              .ifPresent(host -> {
                HostSurvey survey = LeftoverSearch.of(check).survey(host, List.of());
                all.replaceAll(each ->
                    host.differences().removes(each.now().id())
                        ? each
                        : judge(each, playbook.name(), survey));
                all.removeIf(each ->
                    each.isForeign()
                        && each.stays()
                            .filter(reason -> reason.rule() == KeepRule.DECLARED_ELSEWHERE)
                            .isPresent());
              }));
    } catch (BadInputException e) {
      found
          .values()
          .forEach(all ->
              all.replaceAll(each ->
                  each.keptBy(
                      KeepRule.UNCHECKED_PLAYBOOK,
                      playbook.name(),
                      e.diagnostics().getFirst().summary())));
    }
  }

  /** Runs a check without the pending handlers of these markers, and without a list at its end. */
  private static EngineRun checked(EngineRun check, Set<String> markers) {
    Event.RunEnded _ = Leftovers.search(check, Optional.empty(), _ -> {}).run(List.of(), markers);
    return check;
  }

  private static Candidate judge(Candidate leftover, String playbook, HostSurvey survey) {
    return survey.declares(leftover)
        ? leftover.keptBy(KeepRule.DECLARED_ELSEWHERE, playbook)
        : survey
            .need(leftover, true)
            .map(why -> leftover.keptFor(why.in(playbook)))
            .orElse(leftover);
  }

  /**
   * Checks again, and returns what differs that did not before.
   *
   * @param markers of the handlers that the prune has notified
   */
  Map<HostName, Breakage> breakages(List<HostName> hosts, Set<String> markers) {
    Map<HostName, Breakage> found = new HashMap<>();
    lastBroken.clear();
    for (Baseline baseline : baselines) {
      List<HostRun> before =
          hosts.stream()
              .filter(name -> !found.containsKey(name))
              .flatMap(name -> baseline.before().host(name).stream())
              .filter(host -> !host.isUnreachable())
              .toList();
      if (before.isEmpty()) {
        continue;
      }
      try {
        EngineRun after = checked(baseline.again().get(), markers);
        before.forEach(host ->
            compare(host, after)
                .or(() ->
                    Optional.of(Breakage.NOT_CHECKED)
                        .filter(_ ->
                            after.hasStopped(host.name())
                                && !baseline.before().hasStopped(host.name())))
                .ifPresent(broken -> found.put(host.name(), broken)));
      } catch (BadInputException e) {
        before.forEach(
            host -> found.put(host.name(), new Breakage("", e.diagnostics().getFirst().place())));
      }
    }
    return found;
  }

  /**
   * Accepts the last result of a host from which nothing is removed, if the values of a task have
   * changed by themselves. Returns whether they have.
   */
  boolean acceptNewValues(HostName host) {
    BeforeAndAfter last = lastBroken.get(host);
    return last != null && last.before().acceptNewValues(last.after());
  }

  private Optional<Breakage> compare(HostRun before, EngineRun check) {
    HostRun after = check.host(before.name()).orElse(null);
    if (after == null || after.isUnreachable()) {
      return Optional.of(new Breakage("", Place.NONE));
    }
    Optional<Task> differing = after.differences().beyond(before.differences());
    if (differing.isPresent()) {
      lastBroken.put(before.name(), new BeforeAndAfter(before.differences(), after.differences()));
    }
    return differing.map(task -> new Breakage(task.name().toString(), task.location().place()));
  }
}
