package dev.plumb.remote;

import dev.plumb.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Follows how a {@link RemoteHost} connects and how long its commands take. Thread-safe. */
public interface TransportObserver {

  TransportObserver NONE = new TransportObserver() {};

  /** Describes a step towards a shell on the host, such as a login with a key. */
  default void connecting(String step) {}

  /**
   * Reports that a login has reached sshd and has failed.
   *
   * @param usableKeys the keys that the control machine could use for it, in the form of {@link
   *     RemoteHost#loginKey}
   */
  default void loginFailed(Set<String> usableKeys) {}

  /**
   * Reports the time of each step and question of a request, before its reply is returned. These
   * are the times between the host's reports of their ends; questions that share a process share
   * its time equally. What did not run has the time zero.
   */
  default void timed(Request request, List<Duration> steps, List<Duration> questions) {}

  /** Returns whether {@link #printed} is to get the output of a step while it runs. */
  default boolean follows(Step step) {
    return false;
  }

  /**
   * Reports the next piece of a running step's output. The last pieces may only be in its result.
   */
  default void printed(Step step, boolean isError, Bytes piece) {}
}
