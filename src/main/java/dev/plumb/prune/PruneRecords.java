package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a prune writes to the records of a host.
 *
 * @param listed the records as they were when the leftovers were listed
 */
record PruneRecords(TaskContext context, DriftTracker listed) {

  private static DriftTracker.Owner owner(HostPrune host, Candidate leftover) {
    return new DriftTracker.Owner(host.host().session(), leftover.owner().as());
  }

  /** Returns the leftovers that leave the record. */
  private List<Candidate> settled(HostPrune host) {
    return host.leftovers().stream()
        .filter(each ->
            each.goes()
                || (each.owner().session().target().equals(host.host().session().target())
                    && ((each.now().isAbsent() && each.stays().isEmpty()) || each.isForgotten())))
        .toList();
  }

  /**
   * Locks the hosts and reads their records again. Returns those on which no other run has applied
   * a leftover meanwhile.
   */
  List<HostPrune> begin(List<HostPrune> all) {
    Set<HostPrune> locked = ConcurrentHashMap.newKeySet();
    Restorations.forEach(
        context,
        all,
        HostPrune::host,
        each -> {
          if (begin(each)) {
            locked.add(each);
          }
        });
    return all.stream().filter(locked::contains).toList();
  }

  private boolean begin(HostPrune host) {
    Map<RunAs, StringBuilder> lines = new HashMap<>();
    for (Candidate leftover : settled(host)) {
      DriftTracker.Owner owner = owner(host, leftover);
      if (!lines.containsKey(owner.as())) {
        Restorations.lock(owner.session(), owner.as());
      }
      Ledger ledger = context.applied().ledger(owner);
      String thing = Ledger.thingOf(leftover.key());
      if (!ledger.of(thing).equals(listed.ledger(leftover.owner()).of(thing))) {
        host.host().count(Status.REFUSED, Excuse.NONE);
        context
            .events()
            .warn(
                Diagnostic.warning(
                    "Applied meanwhile",
                    Place.NONE,
                    "Another run has applied %s on %s since it was listed. Run the prune again."
                        .formatted(leftover.entry().shownName(), host.host().name())));
        return false;
      }
      lines
          .computeIfAbsent(owner.as(), _ -> new StringBuilder())
          .append(
              leftover.stays().isEmpty()
                  ? context.applied().linesOfPrune(owner, leftover.entry())
                  : "")
          .append(ledger.linesOf(ledger.of(thing).keySet()))
          .append(ledger.linesOf(keysOfFile(leftover, ledger)));
    }
    lines.forEach((as, text) -> host.work().recordLines().put(as, text.toString()));
    return true;
  }

  /** Returns the keys of the file that contains a part, or that a link leads to. */
  private static Set<String> keysOfFile(Candidate leftover, Ledger ledger) {
    Thing thing = leftover.now();
    return (thing.isInFile() ? Optional.of(thing.file()) : PathThings.target(thing))
        .map(file -> ledger.of(PathThings.id(file)).keySet())
        .orElse(Set.of());
  }

  /** Drops what is gone or forgotten, and notes what a task has turned out to need. */
  void end(HostPrune host) {
    for (Candidate leftover : settled(host)) {
      Ledger ledger = context.applied().ledger(owner(host, leftover));
      ledger.of(Ledger.thingOf(leftover.key())).keySet().forEach(ledger::remove);
      if (leftover.isForgotten()) {
        // A file with a forgotten part or link is no longer plumb's alone.
        keysOfFile(leftover, ledger).forEach(ledger::remove);
      }
    }
    host.needed()
        .forEach((leftover, broken) -> {
          Ledger ledger = context.applied().ledger(owner(host, leftover));
          if (!leftover.isForeign()) {
            ledger.put(leftover.key(), ledger.get(leftover.key()).withNeed(broken.task()));
          }
          context
              .events()
              .warn(
                  Diagnostic.warning(
                      "Leftover restored",
                      broken.place().withoutText(),
                      "On %s, %s needs the %s, so it stays. %s"
                          .formatted(
                              host.host().name(),
                              broken.describe(),
                              context
                                  .events()
                                  .withoutSecrets(leftover.on(host.host().name()).describe()),
                              leftover.isForeign()
                                  ? "Declare it, or add it to \"except\"."
                                  : "Declare it again, or use --forget.")));
        });
  }
}
