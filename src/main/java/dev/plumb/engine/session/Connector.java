package dev.plumb.engine.session;

import dev.plumb.diagnostic.Language;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;

/** Connects a run with hosts, and with the person who runs plumb. */
@FunctionalInterface
public interface Connector {

  /** Creates the {@link RemoteHost} of a target, which connects on its first request. */
  RemoteHost to(Target target);

  /**
   * Asks the user; returns the empty text if there is no terminal.
   *
   * @param hidden whether the answer is not echoed
   */
  default String ask(String text, boolean hidden) {
    return "";
  }

  /** Returns whether a task of a language can ask its question. */
  default boolean canAsk(Language language) {
    return true;
  }
}
