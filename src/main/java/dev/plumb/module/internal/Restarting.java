package dev.plumb.module.internal;

import java.util.List;

/** The spec of a call that may only make a program load its files again. */
public interface Restarting {

  /** Returns whether it does, so that an undo can repeat it. */
  default boolean restarts() {
    return true;
  }

  /** One that then waits until a command succeeds, whose arguments may belong to a release. */
  interface AndAsking extends Restarting {

    List<String> question();

    /** Returns the spec with another command; with none, the program only has to run. */
    Record asking(List<String> question);
  }
}
