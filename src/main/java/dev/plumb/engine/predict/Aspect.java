package dev.plumb.engine.predict;

import java.util.Set;

/** A part of the state of a path that a task can change or depend on. */
enum Aspect {
  EXISTENCE("creates, replaces or removes"),
  PERMISSIONS("changes the permissions of"),
  CONTENT("changes the content of"),
  /** For example a line, on which tasks for other lines do not depend. */
  PART_OF_CONTENT("changes a part of"),
  FILES_BELOW("changes files below");

  /** All but the files below. */
  static final Set<Aspect> OF_ONE_PATH = Set.of(EXISTENCE, PERMISSIONS, CONTENT, PART_OF_CONTENT);

  private final String verb;

  Aspect(String verb) {
    this.verb = verb;
  }

  /** Returns what a task that changes it does to a path, for messages. */
  String verb() {
    return verb;
  }
}
