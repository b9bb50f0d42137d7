package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Holder;
import dev.plumb.engine.drift.Holders;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.protect.undo.Restorations;
import dev.plumb.remote.RunAs;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists who holds each thing in the records of a host, and adopts or drops holders.
 *
 * @param adopted names of the holders whose things go to the run's playbook
 * @param dropped names of the holders whose entries are deleted
 * @param found any thread may call it
 */
public record RecordReview(List<String> adopted, List<String> dropped, Consumer<Holding> found) {

  /**
   * The things of one holder.
   *
   * @param names those that select it
   * @param existing the number of its things that plumb has not made
   */
  public record Holding(
      HostName host,
      String user,
      String id,
      String who,
      Set<String> names,
      List<String> made,
      int existing) {}

  public void visit(HostRun host, TaskContext context) {
    Set<Ledger> seen = new HashSet<>();
    for (DriftTracker.Owner record : LeftoverSearch.allRecords(host, context)) {
      if (!context.mode().check()) {
        Restorations.lock(record.session(), record.as());
      }
      Optional<Diagnostic> problem = context.applied().problem(record);
      Holders holders =
          new Holders(
              context.applied(),
              record,
              host.name(),
              context.preparer().inputs().inventory().vars().keySet(),
              Set.of());
      if (problem.isPresent()) {
        context.events().warn(problem.get());
        host.count(Status.REFUSED, Excuse.NONE);
      } else if (seen.add(holders.ledger())) {
        synchronized (holders.ledger()) {
          holders.ledger().owners().forEach(id -> visit(host.name(), record.as(), holders, id));
        }
      }
    }
  }

  /** Inventories can share an ID. */
  private void visit(HostName host, RunAs as, Holders holders, String id) {
    Map<Holders.Standing, List<String>> groups = new LinkedHashMap<>();
    for (String key : holders.ledger().keysOf(List.of(id))) {
      Holders.Held held = holders.held(key);
      boolean isApart =
          held.is(Holders.Relation.OTHER_INVENTORY)
              || (held.is(Holders.Relation.UNCLEAR)
                  && holders.of(id).relation() != Holders.Relation.OTHER_PLAYBOOK);
      groups.computeIfAbsent(isApart ? held.by() : holders.of(id), _ -> new ArrayList<>()).add(key);
    }
    groups.forEach((standing, keys) -> visit(host, as, holders, standing, keys));
  }

  private void visit(
      HostName host, RunAs as, Holders holders, Holders.Standing standing, List<String> keys) {
    Ledger ledger = holders.ledger();
    String id = Ledger.ownerOf(keys.getFirst());
    List<LedgerEntry> entries = keys.stream().map(ledger::get).toList();
    Holder holder = entries.getFirst().holder();
    // Only an ID selects a holder that is probably still in use.
    Set<String> names =
        switch (standing.relation()) {
          case OWN, SAME_MACHINE -> Set.of();
          case OTHER_PLAYBOOK, OTHER_INVENTORY, OTHER_PROJECT -> Set.of(id);
          // Another inventory may have got a new name too.
          case REPLACED, UNCLEAR ->
              holders.isOfLostInventory(entries.getFirst())
                  ? Set.of(holder.inventory())
                  : Stream.of(id, holder.playbook(), holder.host(), holder.inventory())
                      .filter(name -> !name.isEmpty())
                      .collect(Collectors.toSet());
        };
    List<String> made =
        entries.stream()
            .filter(each -> each.made().isPresent())
            .map(each ->
                each.made().orElseThrow().kind()
                    + " "
                    + each.shownName()
                    + (each.isDropped() ? " (no longer declared)" : ""))
            .sorted()
            .toList();
    found.accept(
        new Holding(
            host, as.toString(), id, standing.who(), names, made, keys.size() - made.size()));
    if (!Collections.disjoint(names, adopted)) {
      keys.forEach(holders::adopt);
    } else if (!Collections.disjoint(names, dropped)) {
      keys.forEach(ledger::remove);
    }
  }
}
