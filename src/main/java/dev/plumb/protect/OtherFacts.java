package dev.plumb.protect;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.value.HostName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives the hosts outside the limit the facts that they would have in a run without it. A host is
 * contacted only if a task reads facts of others.
 */
public final class OtherFacts implements Feature {

  private final EngineRun run;

  private final List<Play> plays;
  private final Set<HostName> offered = new HashSet<>();
  private int begun;

  public OtherFacts(EngineRun run) {
    this.run = run;

    this.plays = run.playbooks().stream().flatMap(each -> each.plays().stream()).toList();
  }

  @Override
  public void continuesWith(HostRun host, HostSession session, Play play) {
    playStarted(play.place());
  }

  /** Follows the run up to a play. The facts that a later one gathers are still undefined. */
  public synchronized void playStarted(Place place) {
    if (begun > 0 && plays.get(begun - 1).place().equals(place)) {
      return;
    }
    for (int i = begun; i < plays.size(); i++) {
      if (plays.get(i).place().equals(place)) {
        plays.subList(begun, i + 1).stream().filter(OtherFacts::gathers).forEach(this::offer);
        begun = i + 1;
        return;
      }
    }
  }

  private static boolean gathers(Play play) {
    return play.gatherFacts()
        || play.tasks().stream().anyMatch(task -> task.has(ModuleTrait.GATHERS_FACTS));
  }

  private void offer(Play play) {
    HostSessions sessions = run.shared().tasks().sessions();
    for (HostName host : run.hostsWithoutLimit(play)) {
      try {
        if (run.host(host).isEmpty()) {
          sessions.useForFacts(host, play, sessions.session(host, play));
          run.vars().host(host).factsDue(true);
          offered.add(host);
        }
      } catch (BadInputException _) {
        // As an unreachable host, one with an invalid connection has no facts for others.
      }
    }
  }

  /** A template may pass over a host without facts, and so drop a backend. */
  @Override
  public synchronized void afterPlays(List<PlayRun> ended) {
    List<String> silent =
        offered.stream()
            .filter(host -> run.vars().host(host).withholdsFacts())
            .map(HostName::value)
            .sorted()
            .toList();
    if (!silent.isEmpty()) {
      run.shared()
          .tasks()
          .events()
          .warn(
              Diagnostic.warning(
                  ProblemKind.FACTS_MISSING.summary(),
                  Place.NONE,
                  "A task reads facts of %s, which is outside --limit and does not answer. Make it reachable, or take it out of the inventory."
                      .formatted(String.join(", ", silent))));
    }
  }

  /** Returns whether a task has asked for some. */
  public boolean areUsed() {
    return offered.stream().anyMatch(host -> !run.vars().host(host).awaitsFacts());
  }
}
