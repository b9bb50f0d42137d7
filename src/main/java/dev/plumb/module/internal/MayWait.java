package dev.plumb.module.internal;

/** The spec of a command that may wait for an event, although it only reads. */
public interface MayWait {

  /** If so, the command must run in its turn, and it outdates what was probed before it. */
  boolean mayWait();
}
