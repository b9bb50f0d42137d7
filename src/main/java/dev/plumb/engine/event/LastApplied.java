package dev.plumb.engine.event;

import java.util.function.UnaryOperator;

/**
 * The run that last applied a thing.
 *
 * @param commit empty outside a git repository
 */
public record LastApplied(
    String run, String time, String user, String project, String playbook, String commit) {

  public LastApplied map(UnaryOperator<String> text) {
    return new LastApplied(
        text.apply(run),
        text.apply(time),
        text.apply(user),
        text.apply(project),
        text.apply(playbook),
        text.apply(commit));
  }

  /** Describes the run in one line, for people. */
  public String describe() {
    return "last applied by "
        + user
        + " at "
        + time
        + " from "
        + playbook
        + (commit.isEmpty()
            ? ""
            : ", commit " + commit.substring(0, Math.min(10, commit.length())));
  }
}
