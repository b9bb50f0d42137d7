package dev.plumb.reversal;

import java.util.Set;
import java.util.stream.Stream;

/** The table that decides whether a failed host is undone. The manual has the same rows. */
enum UndoRule {
  REQUESTED(true, "The run has `--undo-on-failure`."),
  LOST(false, "plumb has lost its connection or its lock."),
  BROKEN(
      true,
      "Something that worked before is broken: a service, its configuration files, a health check, the firewall or the login."),
  FINISHED(false, "All tasks have succeeded, so only something new has failed."),
  BINDING_CHANGE(false, "The run has changed a package, an account or a database."),
  REGRESSION(true, "A test fails that passed before the run or in the last apply."),
  LASTING_CHANGE(
      false, "The run has made another change that no undo takes back, such as a command."),
  NEW_SERVICE(false, "An undo would stop a new service that works."),
  GAP(false, "A part of the previous state is not saved."),
  OTHERWISE(true, "Anything else fails.");

  private final boolean undoes;
  private final String situation;

  UndoRule(boolean undoes, String situation) {
    this.undoes = undoes;
    this.situation = situation;
  }

  /** Returns the row that decides: the first of those that hold. */
  static UndoRule decide(Set<UndoRule> holding) {
    return Stream.of(values()).filter(holding::contains).findFirst().orElse(OTHERWISE);
  }

  boolean undoes() {
    return undoes;
  }

  String situation() {
    return situation;
  }
}
