package dev.plumb.engine.drift;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.hook.ProjectCheckout;

/**
 * Names the runs that a record lacks. Nothing shows what such a run has declared, until its
 * playbook is applied again. A full disk still takes an empty file, so all is in the file's name:
 * {@code HOLDER.PLAYBOOK}.
 */
record LostRuns(ProjectCheckout checkout) {

  /** For a run whose tasks keep nothing from a prune. */
  static final String HARMLESS = "-";

  private static final int MAX_PLAYBOOK = 100;

  String ownName() {
    String playbook = checkout.playbook().replaceAll("[^\\w.,-]", "_");
    return checkout.playbook().endsWith(Holders.AD_HOC)
        ? HARMLESS
        : holder(checkout.identities().getFirst())
            + "."
            + playbook.substring(Math.max(0, playbook.length() - MAX_PLAYBOOK));
  }

  private String holder(String project) {
    return Holder.id(project, checkout.playbook(), checkout.inventory());
  }

  /** Returns whether a whole apply of this checkout takes the place of a run. */
  boolean replaces(String name) {
    return checkout.identities().stream().map(this::holder).anyMatch(name::startsWith);
  }

  static String playbook(String name) {
    return name.substring(name.indexOf('.') + 1);
  }

  static Diagnostic ofRecord(String hosts) {
    return Diagnostic.warning(
        "Run not recorded",
        Place.NONE,
        "On %s, this run could not be added to the record in /var/lib/plumb (~/.local/state/plumb for users other than root). Earlier runs stay recorded. Free some space there, and apply again. Until then, differences have no label, and other playbooks prune nothing. What this run has created is never pruned."
            .formatted(hosts));
  }

  static Diagnostic ofUndoLog(String hosts) {
    return Diagnostic.warning(
        "Former state not saved",
        Place.NONE,
        "On %s, the log for an undo could not be written to /var/lib/plumb (~/.local/state/plumb for users other than root), so this run cannot be undone completely. Free some space there."
            .formatted(hosts));
  }
}
