package dev.plumb.engine.leftover;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.event.Leftover;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.value.HostName;
import dev.plumb.value.Wildcards;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A thing that plumb has made, and that no task of the run has declared.
 *
 * @param now the thing as the host has it
 * @param isNamed whether the user wants it removed in spite of doubts
 * @param stays why a prune leaves it
 * @param mentions the paths of other leftovers that its text names
 */
public record Candidate(
    DriftTracker.Owner owner,
    String key,
    LedgerEntry entry,
    Thing now,
    boolean isNamed,
    Optional<KeepRule.Reason> stays,
    Set<String> mentions) {

  public Candidate keptBy(KeepRule rule, Object... details) {
    return keptFor(rule.because(details));
  }

  /** A doubt yields to the user, and to an earlier reason. */
  public Candidate keptFor(KeepRule.Reason reason) {
    return reason.rule().isDoubt() && (isNamed || stays.isPresent())
        ? this
        : new Candidate(owner, key, entry, now, isNamed, Optional.of(reason), mentions);
  }

  Candidate with(Thing found) {
    return new Candidate(owner, key, entry, found, isNamed, stays, mentions);
  }

  Candidate mentioning(Set<String> paths) {
    return new Candidate(owner, key, entry, now, isNamed, stays, paths);
  }

  /** Ends the doubts if a pattern matches. */
  Candidate namedBy(List<String> patterns) {
    return matches(patterns)
        ? new Candidate(owner, key, entry, now, true, Optional.empty(), mentions)
        : this;
  }

  public boolean goes() {
    return stays.isEmpty() && !now.isAbsent();
  }

  boolean remains() {
    return stays.isPresent() && !now.isAbsent();
  }

  /** Returns whether a pattern matches its name, with or without its kind, or its file. */
  public boolean matches(Collection<String> patterns) {
    return Stream.of(now.name(), now.file(), entry.shownName())
        .flatMap(name -> Stream.of(name, kind() + " " + name))
        .anyMatch(
            name ->
                !name.isEmpty() && patterns.stream().anyMatch(each -> Wildcards.match(each, name)));
  }

  private String kind() {
    return now.isPath() ? PathThings.type(now) : now.kind();
  }

  public Leftover on(HostName host) {
    return new Leftover(
        host,
        kind(),
        entry.shownName(),
        entry.uses().getLast().name(),
        stays.map(KeepRule.Reason::describe),
        now.grantsAccess(),
        stays.map(reason -> reason.rule().needsDecision()).orElse(true));
  }
}
