package dev.plumb.engine.drift;

import dev.plumb.reversal.Thing;
import dev.plumb.reversal.Words;
import java.util.List;
import java.util.Optional;

/**
 * A thing that a playbook declares for a host.
 *
 * @param made the thing with the digest of its value; empty if it existed before plumb
 * @param file as in the thing
 */
public record LedgerEntry(
    Optional<Thing> made, String file, String playbook, String revision, List<TaskUse> uses) {
  String stored() {
    return Words.join(
        made.map(Thing::stored).orElse(""),
        made.isPresent() ? "" : file,
        playbook,
        revision,
        Words.join(uses.stream().map(TaskUse::stored).toList()));
  }

  /** What cannot be read counts as a thing that must stay. */
  static LedgerEntry read(String stored) {
    try {
      List<String> words = Words.split(stored);
      Optional<Thing> made =
          Optional.of(words.get(0)).filter(text -> !text.isEmpty()).map(Thing::read);
      return new LedgerEntry(
          made,
          made.map(Thing::file).orElse(words.get(1)),
          words.get(2),
          words.get(3),
          Words.split(words.get(4)).stream().map(TaskUse::read).toList());
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return new LedgerEntry(Optional.empty(), "", "an unknown playbook", "", List.of());
    }
  }

  LedgerEntry with(Optional<Thing> other) {
    return new LedgerEntry(other, file, playbook, revision, uses);
  }

  public boolean hasSecret() {
    return uses.stream().anyMatch(use -> use.declaration().startsWith(Digests.SLOW));
  }
}
