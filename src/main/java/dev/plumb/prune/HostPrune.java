package dev.plumb.prune;

import dev.plumb.engine.task.HostRun;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.protect.undo.RestoreCall;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Dependencies;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The removals of one host. If they break a task, it finds the thing that the task needs by
 * bisection: each attempt removes the first things of the list, and is then taken back.
 */
final class HostPrune {
  private final Restorations.Work work;
  private final List<Candidate> leftovers;
  private final Map<Candidate, ProjectChecks.Breakage> needed = new LinkedHashMap<>();

  /** So many removals are known to break nothing; -1 until the restored host has been checked. */
  private int harmless = -1;

  private int harmful;
  private Optional<ProjectChecks.Breakage> breakage = Optional.empty();

  HostPrune(Restorations.Work work, List<Candidate> leftovers) {
    this.work = work;
    this.leftovers = new ArrayList<>(leftovers);
  }

  Restorations.Work work() {
    return work;
  }

  HostRun host() {
    return work.host();
  }

  List<Candidate> leftovers() {
    return Dependencies.settle(leftovers);
  }

  Map<Candidate, ProjectChecks.Breakage> needed() {
    return needed;
  }

  /** Returns the removals that an undo can take back, or the others. */
  List<Candidate> removals(boolean reversible) {
    return leftovers().stream()
        .filter(each -> each.goes() && Dependencies.FINAL.contains(each.now().kind()) != reversible)
        .toList();
  }

  boolean isSearching() {
    return breakage.isPresent();
  }

  List<Candidate> attempt() {
    return isSearching() ? removals(true).subList(0, (harmless + harmful) / 2) : removals(true);
  }

  /**
   * Notes the result of the attempt. Returns false, and ends the search, if a task differs even
   * without any removal.
   */
  boolean learn(Optional<ProjectChecks.Breakage> result) {
    int size = attempt().size();
    if (result.isPresent()) {
      harmful = size;
      breakage = result;
    } else {
      harmless = size;
    }
    if (harmful == 0) {
      endSearch();
      return false;
    }
    if (harmful == harmless + 1) {
      Candidate culprit = removals(true).get(harmless);
      needed.put(culprit, breakage.orElseThrow());
      leftovers.replaceAll(
          each -> each.equals(culprit) ? each.keptBy(KeepRule.NEEDED, "a task") : each);
      endSearch();
    }
    return true;
  }

  private void endSearch() {
    harmless = -1;
    breakage = Optional.empty();
  }

  /** Returns the work that removes some things, with the handlers of their tasks. */
  Restorations.Work removing(List<Candidate> things) {
    Restorations.Work removal =
        new Restorations.Work(host(), work.play(), new ArrayList<>(), work.recordLines());
    for (Candidate each : things) {
      RunAs as = each.owner().as();
      removal
          .calls()
          .add(
              new RestoreCall(
                  as,
                  new Restoration.OfThing(each.now(), each.now().with(Thing.ABSENT)),
                  each.entry().hasSecret(),
                  each.isForeign() && !each.isNamed()));
      each.entry()
          .uses()
          .forEach(use -> use.handlers().forEach(marker -> removal.handlers().put(marker, as)));
    }
    return removal;
  }

  Restorations.Work removingAll() {
    return removing(leftovers().stream().filter(Candidate::goes).toList());
  }
}
