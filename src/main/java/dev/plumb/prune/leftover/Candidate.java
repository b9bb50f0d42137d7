package dev.plumb.prune.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Holder;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.hook.RunOwner;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A thing that no task of the run has declared: one that plumb has made, or one in an exclusive
 * place.
 *
 * @param entry made up for an addition that plumb has not made
 * @param now the thing as the host has it
 * @param isNamed whether the user wants it removed in spite of doubts
 * @param reasons why a prune leaves it, the one for the list first
 * @param mentions the paths of other leftovers that its text names
 */
public record Candidate(
    DriftTracker.Owner owner,
    String key,
    LedgerEntry entry,
    Thing now,
    boolean isNamed,
    List<KeepRule.Reason> reasons,
    Set<String> mentions,
    Optional<Addition> addition) {

  private static final String FOREIGN = ".addition";

  static Candidate ofRecord(DriftTracker.Owner owner, String key, LedgerEntry entry) {
    return new Candidate(
        owner,
        key,
        entry,
        entry.made().orElseThrow().with(Thing.UNKNOWN),
        false,
        List.of(),
        Set.of(),
        Optional.empty());
  }

  /**
   * @param thing the addition, or what goes with it
   * @param handlers the markers of those that its removal notifies
   */
  public static Candidate foreign(
      DriftTracker.Owner owner, Thing thing, Optional<Addition> addition, List<String> handlers) {
    TaskUse use =
        new TaskUse("", thing.module(), List.of(), List.of(), List.of(), handlers, "", false, "");
    LedgerEntry entry =
        new LedgerEntry(
            Optional.of(thing),
            thing.file(),
            new Holder(new RunOwner("", "", ""), "", ""),
            "",
            List.of(use),
            true,
            "");
    return new Candidate(
        owner, thing.id() + FOREIGN, entry, thing, false, List.of(), Set.of(), addition);
  }

  /** Returns whether plumb has not made it. */
  public boolean isForeign() {
    return key.endsWith(FOREIGN);
  }

  public Optional<KeepRule.Reason> stays() {
    return reasons.stream().findFirst();
  }

  /** Returns whether it is an addition that the project is known not to declare. */
  public boolean isUndeclared() {
    return addition.isPresent()
        && reasons.stream().noneMatch(reason -> reason.rule().mayBeDeclared());
  }

  /** Returns whether it lets somebody in, and the project is known not to want it any more. */
  public boolean leavesAccess() {
    return !isForeign()
        && now.grantsAccess()
        && !now.isAbsent()
        && !isForgotten()
        && reasons.stream()
            .allMatch(each -> each.rule().needsDecision() && !each.rule().mayBeDeclared());
  }

  /** Returns the doubt about an addition that nothing shows to be the project's. */
  public Optional<KeepRule.Reason> guess() {
    List<KeepRule.Reason> doubts =
        reasons.stream().filter(reason -> reason.rule().mayBeDeclared()).toList();
    return isForeign() && doubts.stream().allMatch(reason -> reason.rule().isGuess())
        ? doubts.stream().findFirst()
        : Optional.empty();
  }

  public Candidate keptBy(KeepRule rule, Object... details) {
    return keptFor(rule.because(details));
  }

  /** A doubt yields to the user, and to an earlier reason. */
  public Candidate keptFor(KeepRule.Reason reason) {
    if ((reason.rule().isDoubt() && isNamed) || reasons.contains(reason)) {
      return this;
    }
    List<KeepRule.Reason> all = new ArrayList<>(reasons);
    all.add(reason.rule().isDoubt() ? all.size() : 0, reason);
    return new Candidate(owner, key, entry, now, isNamed, all, mentions, addition);
  }

  public Candidate without(KeepRule rule) {
    return new Candidate(
        owner,
        key,
        entry,
        now,
        isNamed,
        reasons.stream().filter(reason -> reason.rule() != rule).toList(),
        mentions,
        addition);
  }

  Candidate with(Thing found) {
    return new Candidate(owner, key, entry, found, isNamed, reasons, mentions, addition);
  }

  public Candidate in(Addition place) {
    return new Candidate(owner, key, entry, now, isNamed, reasons, mentions, Optional.of(place));
  }

  Candidate mentioning(Set<String> paths) {
    return new Candidate(owner, key, entry, now, isNamed, reasons, paths, addition);
  }

  /** Ends the doubts if a pattern matches. */
  Candidate namedBy(List<String> patterns) {
    return matches(patterns)
        ? new Candidate(owner, key, entry, now, true, List.of(), mentions, addition)
        : this;
  }

  /** Returns whether it stays, but leaves the record. */
  public boolean isForgotten() {
    return reasons.stream()
        .anyMatch(reason ->
            reason.rule() == KeepRule.FORGOTTEN || reason.rule() == KeepRule.HOME_OF_REMOVED);
  }

  public boolean goes() {
    return reasons.isEmpty() && !now.isAbsent();
  }

  boolean remains() {
    return !reasons.isEmpty() && !now.isAbsent();
  }

  /** Returns whether a pattern matches its name, with or without its kind, or its file. */
  public boolean matches(Collection<String> patterns) {
    return Stream.of(now.name(), now.file(), entry.shownName())
        .flatMap(name -> Stream.of(name, kind() + " " + name))
        .anyMatch(name ->
            !name.isEmpty() && patterns.stream().anyMatch(each -> Wildcards.match(each, name)));
  }

  private String kind() {
    return addition
        .filter(_ -> isForeign())
        .map(Addition::kind)
        .orElse(now.isPath() ? PathThings.type(now) : now.kind());
  }

  private static String inOneLine(String name) {
    return name.replace("\n", "\\n").replace("\r", "\\r");
  }

  public Leftover on(HostName host) {
    return new Leftover(
        host,
        kind(),
        inOneLine(entry.shownName()),
        entry.uses().getLast().name(),
        stays().map(KeepRule.Reason::describe),
        now.grantsAccess(),
        isForeign() || stays().map(reason -> reason.rule().needsDecision()).orElse(true),
        Optional.of(addition.map(Addition::describe).orElse("with its unit file"))
            .filter(_ -> isForeign()));
  }
}
