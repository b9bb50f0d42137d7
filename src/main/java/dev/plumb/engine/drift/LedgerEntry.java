package dev.plumb.engine.drift;

import dev.plumb.engine.hook.RunOwner;
import dev.plumb.restore.CompoundName;
import dev.plumb.restore.Thing;
import dev.plumb.restore.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A thing that a playbook declares for a host. Older entries end after the uses, and an older plumb
 * ignores what follows them.
 *
 * @param made the thing with the digest of its value; empty if it existed before plumb
 * @param file as in the thing
 * @param isDropped whether a whole apply of the playbook has lacked the thing since
 * @param neededBy the task that differed when a prune removed the thing; usually empty
 */
public record LedgerEntry(
    Optional<Thing> made,
    String file,
    Holder holder,
    String revision,
    List<TaskUse> uses,
    boolean isDropped,
    String neededBy) {

  String stored() {
    return Words.join(
        made.map(Thing::stored).orElse(""),
        made.isPresent() ? "" : file,
        holder.playbook(),
        revision,
        Words.join(uses.stream().map(TaskUse::stored).toList()),
        holder.project(),
        holder.host(),
        holder.machine(),
        holder.inventory(),
        isDropped ? "d" : "",
        neededBy);
  }

  /** What cannot be read counts as a thing that must stay. */
  static LedgerEntry read(String stored) {
    try {
      List<String> words = Words.split(stored);
      Optional<Thing> made =
          Optional.of(words.get(0)).filter(text -> !text.isEmpty()).map(Thing::read);
      IntFunction<String> added = index -> index < words.size() ? words.get(index) : "";
      return new LedgerEntry(
          made,
          made.map(Thing::file).orElse(words.get(1)),
          new Holder(
              new RunOwner(added.apply(5), added.apply(8), words.get(2)),
              added.apply(6),
              added.apply(7)),
          words.get(3),
          Words.split(words.get(4)).stream().map(TaskUse::read).toList(),
          !added.apply(9).isEmpty(),
          added.apply(10));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return new LedgerEntry(
          Optional.empty(), "", Holder.ofPlaybook("an unknown playbook"), "", List.of(), false, "");
    }
  }

  LedgerEntry with(Optional<Thing> other) {
    return new LedgerEntry(other, file, holder, revision, uses, isDropped, neededBy);
  }

  LedgerEntry heldBy(Holder other, String since) {
    return new LedgerEntry(made, file, other, since, uses, isDropped, neededBy);
  }

  public LedgerEntry dropped() {
    return new LedgerEntry(made, file, holder, revision, uses, true, neededBy);
  }

  public LedgerEntry withNeed(String task) {
    return new LedgerEntry(made, file, holder, revision, uses, isDropped, task);
  }

  public boolean writesWhole() {
    return uses.stream().anyMatch(TaskUse::writesWhole);
  }

  public boolean hasSecret() {
    return uses.stream().anyMatch(use -> use.declaration().startsWith(Digests.SLOW));
  }

  /** Returns the name of the made thing, with its file. A URL can contain the task's secret. */
  public String shownName() {
    Thing thing = made.orElseThrow();
    return (hasSecret() && thing.name().contains("://") ? "(hidden)" : CompoundName.shown(thing))
        + (thing.isInFile() ? " in " + thing.file() : "");
  }
}
