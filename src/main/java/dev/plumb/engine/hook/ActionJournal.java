package dev.plumb.engine.hook;

import dev.plumb.value.HostName;

/**
 * Records actions across the attempts of a run, so that none is repeated. An action is a change
 * that no probe can find done, such as a command. Thread-safe.
 */
public interface ActionJournal {

  /** What an earlier attempt of the run did with an action. */
  enum Earlier {
    /** The run has no earlier attempt, or that attempt did not begin the action. */
    NOTHING,
    DONE,
    /** It began the action, but did not record its end. */
    UNKNOWN
  }

  /**
   * Records that an action begins on a host that the run has locked.
   *
   * @param action the same string for the same action in each attempt
   */
  Earlier beginAction(HostName host, String action);

  /** Records that an action succeeded. */
  void endAction(HostName host, String action);
}
