package dev.plumb.prune.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Holder;
import dev.plumb.engine.drift.Holders;
import dev.plumb.engine.drift.Holders.Held;
import dev.plumb.engine.drift.Holders.Relation;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.prune.leftover.UnreachedTasks.Preview;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashMap;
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

  /** What other holders and unreached tasks declare. */
  private final Coverage held = new Coverage();

  private final Map<String, Boolean> filesWithBlocks = new HashMap<>();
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
    records.keySet().forEach(applied::noteWholeApply);
    for (Holders record : records.values()) {
      for (Held own : record.own(coverage.things)) {
        boolean isDropped =
            gaps.get().stream().noneMatch(gap -> gap.mayDeclare(own.entry(), true))
                && doubtOfAge(own).isEmpty();
        synchronized (record.ledger()) {
          if (isDropped
              && (own.entry().made().isEmpty()
                  || record.ofThing(own.key()).anyMatch(HostSurvey::takesOver))) {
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

  /**
   * Another inventory with the same former names may have been renamed too, and would leave the
   * thing to this one.
   */
  private static boolean listsInPlaceOf(Held other, Held former) {
    Holder one = other.entry().holder();
    Holder renamed = former.entry().holder();
    return other.isOfNeighbour()
        && !(one.host().equals(renamed.host()) && one.playbook().equals(renamed.playbook()));
  }

  /** Access that the run no longer declares stays in its list, whoever else holds it. */
  private static boolean takesOver(Held other) {
    return other.isOfNeighbour()
        && !(other.is(Relation.OTHER_INVENTORY)
            && other.entry().made().filter(Thing::grantsAccess).isPresent());
  }

  /**
   * Returns the leftover of an entry, with the first doubt of the records. It is empty if the thing
   * is for others to list.
   */
  private Optional<Candidate> judge(DriftTracker.Owner owner, Held first, boolean all) {
    LedgerEntry entry = first.entry();
    List<Held> holders =
        records.values().stream()
            .flatMap(
                record -> Stream.concat(record.ofThing(first.key()), record.underSecretName(first)))
            .toList();
    List<Preview> possible =
        gaps.get().stream().filter(gap -> gap.mayDeclare(entry, entry.isDropped())).toList();
    boolean isOwn = first.is(Relation.OWN);
    boolean isOfOtherPlaybook =
        !isOwn
            && holders.stream()
                .anyMatch(each -> each.is(Relation.OTHER_PLAYBOOK) && !each.isListed());
    boolean mayRunLater =
        !all
            && possible.stream()
                .anyMatch(each -> each.gap().mayRunLater() && each.hasDeclared(entry));
    if (isOfOtherPlaybook
        || mayRunLater
        || holders.stream()
            .anyMatch(each -> isOwn ? takesOver(each) : listsInPlaceOf(each, first))) {
      return Optional.empty();
    }
    List<KeepRule.Reason> doubts = new ArrayList<>();
    possible.stream().limit(1).forEach(each -> doubts.add(each.gap().reason()));
    holders.stream()
        .filter(Held::isListed)
        .forEach(each -> doubtOfAge(each).ifPresent(doubts::add));
    (isOwn ? holders.stream().filter(Held::mayStillDeclare) : Stream.of(first))
        .forEach(
            // The list shows one reason, and --also must not end another inventory's access unseen.
            each ->
                doubts.add(
                    each.is(Relation.OTHER_INVENTORY) ? 0 : doubts.size(), doubtOfHolder(each)));
    if (applied.hasGapAfter(owner, entry)) {
      doubts.add(KeepRule.OLDER_PLUMB.because());
    }
    lostRuns().forEach(doubts::add);
    Candidate found = Candidate.ofRecord(owner, first.key(), entry);
    for (KeepRule.Reason doubt : doubts) {
      found = found.keptFor(doubt);
    }
    return Optional.of(found);
  }

  private static KeepRule.Reason doubtOfHolder(Held other) {
    return (other.is(Relation.REPLACED) || other.is(Relation.UNCLEAR)
            ? KeepRule.FORMER_HOLDER
            : KeepRule.OTHER_HOLDER)
        .because(other.describe());
  }

  /** Returns why the checkout may lack what has declared a thing. */
  private Optional<KeepRule.Reason> doubtOfAge(Held each) {
    return switch (applied.checkout().age(each.entry().revision())) {
      case ProjectCheckout.Age.NotNewer _ -> Optional.empty();
      case ProjectCheckout.Age.Newer _ -> Optional.of(KeepRule.NEWER_COMMIT.because());
      case ProjectCheckout.Age.Unknown(String why) ->
          Optional.of(KeepRule.UNKNOWN_AGE.because(why));
    };
  }

  /** Returns the one among its users that has the same record as a user. */
  public DriftTracker.Owner ownerFor(DriftTracker.Owner user) {
    return records.keySet().stream()
        .filter(each -> applied.ledger(each).equals(applied.ledger(user)))
        .findFirst()
        .orElse(user);
  }

  private Stream<KeepRule.Reason> lostRuns() {
    return records.keySet().stream()
        .flatMap(user -> applied.lostPlaybook(user).stream())
        .map(KeepRule.LOST_RUN::because);
  }

  private Stream<Held> holdersOf(String id) {
    return records.values().stream().flatMap(record -> record.ofThing(id + "."));
  }

  /**
   * Returns the doubts of the records about an addition that is no leftover; empty if the project
   * declares it.
   *
   * @param directories those around it within its place
   */
  public Optional<List<KeepRule.Reason>> judge(Addition addition, List<String> directories) {
    List<Held> holders = addition.ids().stream().flatMap(this::holdersOf).toList();
    // Another holder may have unpacked a tree there, or have written the whole list.
    boolean isWithinOther =
        directories.stream()
                .map(PathThings::id)
                .flatMap(this::holdersOf)
                .anyMatch(Held::isDeclaredElsewhere)
            || (!addition.source().isEmpty()
                && holdersOf(PathThings.id(addition.source()))
                    .anyMatch(each -> each.entry().writesWhole()));
    boolean isHeld =
        addition.ofTarget().stream()
                .flatMap(file -> holdersOf(file.thing().id()))
                .anyMatch(Held::isDeclaredElsewhere)
            || holders.stream()
                .anyMatch(each ->
                    each.isDeclaredElsewhere()
                        || (each.is(Relation.OWN) && each.entry().made().isPresent()));
    if (isWithinOther || isHeld || declares(addition) || isInRecordedPart(addition)) {
      return Optional.empty();
    }
    return Optional.of(
        Stream.concat(
                holders.stream()
                    .flatMap(each ->
                        (each.is(Relation.OWN)
                                ? doubtOfAge(each)
                                : Optional.of(doubtOfHolder(each)))
                            .stream()),
                lostRuns())
            .toList());
  }

  /**
   * The record has only a digest of a block, so all of its file counts as declared. Another
   * playbook gets a check, which sees the lines.
   */
  private boolean isInRecordedPart(Addition addition) {
    return !addition.source().isEmpty()
        && filesWithBlocks.computeIfAbsent(
            addition.source(),
            file ->
                records.values().stream()
                    .flatMap(record -> record.ledger().madeWithin(file).stream().map(record::held))
                    .anyMatch(each ->
                        !coverage.things.contains(Ledger.thingOf(each.key()))
                            && !each.is(Relation.OTHER_PLAYBOOK)
                            && each.entry()
                                .made()
                                .filter(part ->
                                    part.isInFile()
                                        && !part.kind().equals(Thing.LINE)
                                        && !part.kind().equals(addition.thing().kind()))
                                .isPresent()));
  }

  /** A task that runs only sometimes, such as for a missing file, still declares what it names. */
  private boolean declares(Addition addition) {
    return coverage.declares(addition)
        || addition.ofTarget().filter(this::declares).isPresent()
        || gaps.get().stream().anyMatch(each -> each.gap().mayRunLater() && each.names(addition));
  }

  /** Returns the files that tasks and other holders declare, after {@link #find}. */
  public List<String> declaredFiles() {
    return Stream.concat(coverage.files().stream(), held.files().stream())
        .filter(file -> file.startsWith("/"))
        .distinct()
        .toList();
  }

  /** Drops the entry of a file, or of a part of one, that is gone. */
  public void dropIfDeleted(Candidate leftover) {
    if (!leftover.isForeign() && leftover.now().isAbsent() && !leftover.now().file().isEmpty()) {
      applied.ledger(leftover.owner()).remove(leftover.key());
    }
  }

  /** Returns whether an apply would record that it lacks a leftover, and none has yet. */
  public boolean awaitsApply(Candidate leftover) {
    if (leftover.isForeign()) {
      // On a host that plumb has never applied, it may be what a pending task replaces.
      return records.values().stream().noneMatch(Holders::hasOwnEntries)
          || leftover.addition().stream()
              .flatMap(each -> each.ids().stream())
              .flatMap(this::holdersOf)
              .anyMatch(each -> each.is(Relation.OWN));
    }
    Ledger ledger = applied.ledger(leftover.owner());
    return !leftover.entry().isDropped()
        && records.values().stream()
            .anyMatch(
                each -> each.ledger().equals(ledger) && each.held(leftover.key()).is(Relation.OWN));
  }

  /** Returns whether the playbook declares a probed leftover after all, by any module. */
  public boolean declares(Candidate leftover) {
    if (leftover.isForeign() && leftover.addition().isPresent()) {
      return declares(leftover.addition().get());
    }
    return coverage.things.contains(Ledger.thingOf(leftover.key()))
        || coverage.includes(leftover.now());
  }

  /** Returns why the playbook may need a probed leftover. */
  public Optional<KeepRule.Reason> need(Candidate leftover, boolean isOfOtherPlaybook) {
    if (leftover.isForeign()) {
      return leftover
          .addition()
          .flatMap(addition ->
              gaps.get().stream()
                  .filter(each -> each.gap().cause() != UnreachedTasks.Cause.OTHER_PLAY)
                  .filter(each ->
                      each.names(addition)
                          || addition.ofTarget().filter(each::names).isPresent()
                          || each.mayList(addition)
                          || (each.gap().cause() != UnreachedTasks.Cause.SKIPPED
                              && each.mayName(addition)))
                  .findFirst())
          .map(each -> each.gap().reason())
          .or(() -> leftover.addition().flatMap(coverage::treeOf))
          .or(() -> coverage.use(leftover.now()));
    }
    String task = leftover.entry().neededBy();
    if (!task.isEmpty()
        && coverage.unreached().ended().stream()
            .anyMatch(each -> each.task().name().toString().equals(task))) {
      return Optional.of(KeepRule.NEEDED_BEFORE.because(task));
    }
    return coverage
        .use(leftover.now())
        .or(() ->
            gaps.get().stream()
                .filter(gap -> isOfOtherPlaybook && gap.mayDeclare(leftover.entry(), false))
                .findFirst()
                .map(each -> each.gap().reason()));
  }
}
