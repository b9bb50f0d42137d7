package dev.plumb.module.internal;

/** The spec of a module that starts and stops units of systemd. */
public interface ManagesUnits {

  /** Returns whether they are those of the task's user, and not the system's. */
  boolean isForUser();
}
