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
import java.util.stream.Stream;

/**
 * A thing that plumb has made, and that no task of the run has declared.
 *
 * @param now the thing as the host has it
 * @param isNamed whether the user wants it removed in spite of doubts
 * @param stays why a prune leaves it
 */
public record Candidate(
    DriftTracker.Owner owner,
    String key,
    LedgerEntry entry,
    Thing now,
    boolean isNamed,
    Optional<String> stays) {

  /** Keeps it even if it is named. */
  public Candidate staying(String why) {
    return new Candidate(owner, key, entry, now, isNamed, Optional.of(why));
  }

  /** Keeps it unless it is named. The first reason counts. */
  public Candidate doubted(String why) {
    return isNamed || stays.isPresent() ? this : staying(why + "; name it with --also");
  }

  Candidate unremovable(String why) {
    return staying(why + "; remove it by hand, or use --forget");
  }

  Candidate with(Thing found) {
    return new Candidate(owner, key, entry, found, isNamed, stays);
  }

  /** Ends the doubts if a pattern matches. */
  Candidate namedBy(List<String> patterns) {
    return matches(patterns) ? new Candidate(owner, key, entry, now, true, Optional.empty()) : this;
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
    return new Leftover(host, kind(), entry.shownName(), entry.uses().getLast().name(), stays);
  }
}
