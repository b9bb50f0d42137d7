package dev.plumb.engine;

/**
 * What a run does with the records on its hosts.
 *
 * @param keepUndo the number of runs whose former state a host keeps
 * @param findsLeftovers false unless the run has all tasks of its playbooks
 */
public record RecordOptions(int keepUndo, boolean undoOnFailure, boolean findsLeftovers) {
  public static final RecordOptions NONE = new RecordOptions(0, false, false);
}
