package dev.plumb.engine.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Holders;
import dev.plumb.engine.drift.Holders.Held;
import dev.plumb.engine.drift.Holders.Relation;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.leftover.UnreachedTasks.Preview;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.restore.Thing;
import dev.plumb.value.HostName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares the records of one host with what a playbook has declared there. Not thread-safe. */
public final class HostSurvey {
  private final Coverage coverage;
  private final DriftTracker applied;
  private final Supplier<List<Preview>> gaps;
  private final Map<DriftTracker.Owner, Holders> records = new LinkedHashMap<>();

  /**
   * @param more records beside those of the users that tasks have run as
   */
  public HostSurvey(
      HostName host,
      Coverage coverage,
      Supplier<List<Preview>> gaps,
      DriftTracker applied,
      List<DriftTracker.Owner> more,
      Set<HostName> inventory) {
    this.coverage = coverage;
    this.applied = applied;
    this.gaps = gaps;
    Set<TaskInstance> ended = coverage.unreached().ended();
    Set<Ledger> seen = new HashSet<>();
    // A restoration runs as the first of these users that has the record, so the removal must too.
    Stream.concat(more.stream(), coverage.owners.stream())
        .filter(owner -> seen.add(applied.ledger(owner)))
        .forEach(owner -> records.put(owner, new Holders(applied, owner, host, inventory, ended)));
  }

  /** Records what a whole apply has lacked. */
  public void noteDropped() {
    for (Holders record : records.values()) {
      for (Held own : record.own(coverage.things)) {
        boolean isDropped =
            gaps.get().stream().noneMatch(gap -> gap.mayDeclare(own.entry(), true))
                && own.doubtOfAge(applied.checkout()).isEmpty();
        synchronized (record.ledger()) {
          if (isDropped
              && (own.entry().made().isEmpty()
                  || record.ofThing(own.key()).anyMatch(each -> each.is(Relation.SAME_MACHINE)))) {
            record.ledger().remove(own.key());
          } else {
            record.ledger().put(own.key(), isDropped ? own.entry().dropped() : own.entry());
            record.adopt(own.key());
          }
        }
      }
    }
  }

  /**
   * Returns the leftovers as the records show them.
   *
   * @param all whether to include the things of tasks that another apply may reach
   */
  public List<Candidate> find(boolean all) {
    Map<List<Object>, Candidate> found = new LinkedHashMap<>();
    for (var record : records.entrySet()) {
      for (Held each : record.getValue().listed(coverage.things)) {
        List<Object> key = List.of(record.getKey(), Ledger.thingOf(each.key()));
        if (each.entry().made().isPresent() && !found.containsKey(key)) {
          judge(record.getKey(), each, all).ifPresent(leftover -> found.put(key, leftover));
        }
      }
    }
    Coverage held = new Coverage();
    for (var record : records.entrySet()) {
      for (String key : found.isEmpty() ? List.<String>of() : record.getValue().ledger().keys()) {
        Held each = record.getValue().held(key);
        if (!found.containsKey(List.of(record.getKey(), Ledger.thingOf(key)))
            && (!each.isListed()
                || gaps.get().stream().anyMatch(gap -> gap.hasDeclared(each.entry())))) {
          held.add(each.entry());
        }
      }
    }
    return found.values().stream()
        .filter(each -> !held.includes(each.now()) && !coverage.includes(each.now()))
        .toList();
  }

  private Optional<Candidate> judge(DriftTracker.Owner owner, Held first, boolean all) {
    LedgerEntry entry = first.entry();
    List<Held> holders =
        records.values().stream().flatMap(record -> record.ofThing(first.key())).toList();
    List<Preview> possible =
        gaps.get().stream().filter(gap -> gap.mayDeclare(entry, entry.isDropped())).toList();
    if (holders.stream()
            .anyMatch(
                each ->
                    each.is(Relation.SAME_MACHINE)
                        || (!first.is(Relation.OWN)
                            && each.is(Relation.OTHER_PLAYBOOK)
                            && !each.isListed()))
        || (!all
            && possible.stream()
                .anyMatch(each -> each.gap().mayRunLater() && each.hasDeclared(entry)))) {
      return Optional.empty();
    }
    Optional<Held> holder =
        first.is(Relation.OWN)
            ? holders.stream().filter(Held::mayStillDeclare).findFirst()
            : Optional.of(first);
    Optional<String> doubt =
        possible.stream()
            .findFirst()
            .map(each -> each.gap().describe())
            .or(
                () ->
                    holders.stream()
                        .filter(Held::isListed)
                        .flatMap(each -> each.doubtOfAge(applied.checkout()).stream())
                        .findFirst())
            .or(() -> holder.map(Held::describe))
            .or(
                () ->
                    Optional.of("an older plumb has applied something since")
                        .filter(_ -> applied.hasGapAfter(owner, entry)));
    Candidate found =
        new Candidate(
            owner,
            first.key(),
            entry,
            entry.made().orElseThrow().with(Thing.UNKNOWN),
            false,
            Optional.empty());
    return Optional.of(doubt.map(found::doubted).orElse(found));
  }

  /** Returns whether an apply would record that it lacks a leftover, and none has yet. */
  public boolean awaitsApply(Candidate leftover) {
    Ledger ledger = applied.ledger(leftover.owner());
    return !leftover.entry().isDropped()
        && records.values().stream()
            .anyMatch(
                each -> each.ledger().equals(ledger) && each.held(leftover.key()).is(Relation.OWN));
  }

  /** Returns whether the playbook declares a probed leftover after all, by any module. */
  public boolean declares(Candidate leftover) {
    return coverage.things.contains(Ledger.thingOf(leftover.key()))
        || coverage.includes(leftover.now());
  }

  /** Returns why the playbook may need a probed leftover. */
  public Optional<String> need(Candidate leftover, boolean isOfOtherPlaybook) {
    String task = leftover.entry().neededBy();
    if (!task.isEmpty()
        && coverage.unreached().ended().stream()
            .anyMatch(each -> each.task().name().toString().equals(task))) {
      return Optional.of("the task \"" + task + "\" needs it");
    }
    return coverage
        .use(leftover.now())
        .or(
            () ->
                gaps.get().stream()
                    .filter(gap -> isOfOtherPlaybook && gap.mayDeclare(leftover.entry(), false))
                    .findFirst()
                    .map(each -> each.gap().describe()));
  }
}
