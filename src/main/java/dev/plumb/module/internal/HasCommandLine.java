package dev.plumb.module.internal;

/** The spec of a task that runs a command of the user. */
public interface HasCommandLine {

  /** Returns the command as a line of shell. */
  String commandLine();
}
