package dev.plumb.engine.leftover;

import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.event.Leftover;
import dev.plumb.reversal.PathThings;
import dev.plumb.reversal.Thing;
import dev.plumb.value.HostName;
import java.util.Collection;
import java.util.Optional;

/**
 * An entry of a ledger whose thing no task has declared.
 *
 * @param now the thing as the host has it
 * @param stays why a prune leaves it
 */
public record Candidate(
    AppliedTasks.Owner owner, String key, LedgerEntry entry, Thing now, Optional<String> stays) {
  public Candidate staying(String why) {
    return new Candidate(owner, key, entry, now, stays.or(() -> Optional.of(why)));
  }

  Candidate with(Thing found) {
    return new Candidate(owner, key, entry, found, stays);
  }

  Thing made() {
    return entry.made().orElseThrow();
  }

  public boolean goes() {
    return stays.isEmpty();
  }

  /** Returns whether one of the names is its own, with or without its kind. */
  public boolean isNamed(Collection<String> names) {
    Leftover shown = on(new HostName("host"));
    return names.contains(made().name())
        || names.contains(shown.name())
        || names.contains(shown.kind() + " " + shown.name());
  }

  public Leftover on(HostName host) {
    Thing thing = made();
    return new Leftover(
        host,
        thing.isPath() ? PathThings.type(now) : thing.kind(),
        thing.name() + (thing.isInFile() ? " in " + thing.file() : ""),
        entry.uses().getLast().name(),
        stays);
  }

  public Candidate forgotten() {
    return new Candidate(owner, key, entry, now, Optional.of("--forget names it"));
  }
}
