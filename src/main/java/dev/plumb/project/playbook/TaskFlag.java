package dev.plumb.project.playbook;

/** A property of one task that follows from where and how it is written, not from its module. */
public enum TaskFlag {
  /** Prints its result: a task without a playbook. */
  PRINTS_RESULT,
  /** Keeps templates in its arguments, which are rendered when a task uses the variables. */
  KEEPS_TEMPLATES,
  /** Leaves its command running on the host. */
  RUNS_IN_BACKGROUND,
  /** Waits for its commands over a new connection if the old one is lost. */
  SURVIVES_LOST_CONNECTION,

  /** Its module may end the play on purpose with these arguments. */
  MAY_END_PLAY,
  /** Updates some facts if it changes the host. */
  CHANGES_FACTS,
  /** Does not fail if it notifies a handler that does not exist. */
  IGNORES_UNKNOWN_HANDLERS
}
