package dev.plumb.engine.event;

import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Why a result is unknown, or what a predicted change relies on. The result's message has the
 * words.
 *
 * @param task the name of the earlier task that decides, if one is known
 * @param forScripts the message of the JSON reports, if it differs: it stays as it was released
 */
public record ResultCause(Kind kind, Optional<String> task, Optional<String> forScripts) {

  /** The names are values of the JSON reports. */
  public enum Kind {
    /** An earlier task changes or provides what the task depends on. */
    EARLIER_TASK,
    /** An argument or a condition has a value that only an apply shows. */
    UNKNOWN_VALUE,
    /** An apply may not reach the task, such as a handler. */
    MAY_NOT_RUN,
    /** A check cannot run the task, such as a command. */
    NOT_RUN,
    /** The task cannot work on the host as it is, and no earlier task is known to help. */
    BLOCKED,
    /** What the task waits for does not hold yet. */
    WAITS,
    /** The package lists are missing or outdated. */
    PACKAGE_LISTS,
    /** The task plans for several hosts, and another one is unknown. */
    OTHER_HOST,
    /** An apply has put the task off, because a service is down. */
    POSTPONED,
    /** A repair leaves the drift. */
    NOT_REPAIRED,
    /** A test has left the task out, because it would reach beyond the twins. */
    LEFT_OUT,
    /** The playbook keeps the task out of checks, with {@code ansible_check_mode}. */
    CHECK_MODE,
    /** Of a change: the plan lacks it, and earlier changes of its apply have made it necessary. */
    CONSEQUENCE,
    /** Of a change: it needs something that an earlier task creates. */
    PREREQUISITE,
    OTHER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static ResultCause of(Kind kind) {
    return new ResultCause(kind, Optional.empty(), Optional.empty());
  }

  public static ResultCause of(Kind kind, String task) {
    return new ResultCause(kind, Optional.of(task), Optional.empty());
  }

  /** Returns the same cause for another message. */
  public ResultCause withoutWords() {
    return new ResultCause(kind, task, Optional.empty());
  }

  public ResultCause masked(UnaryOperator<String> name, UnaryOperator<String> message) {
    return new ResultCause(kind, task.map(name), forScripts.map(message));
  }
}
