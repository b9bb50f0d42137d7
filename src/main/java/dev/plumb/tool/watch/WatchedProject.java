package dev.plumb.tool.watch;

import dev.plumb.report.RunSnapshot;
import dev.plumb.value.HostName;
import java.util.Set;

/** The playbooks that are watched. Each run reads the project's files again. */
public interface WatchedProject {

  /**
   * How an attempt to run the playbooks ended.
   *
   * @param output prints what the run wrote to the terminal
   */
  record Execution(Result result, Runnable output) {}

  /** The result of an execution. */
  sealed interface Result {

    /** The run ended, with or without failures. */
    record Ran(RunSnapshot run) implements Result {}

    /** The project cannot be run; the text has the errors, with secrets masked. */
    record Invalid(String errors) implements Result {}

    /** A signal ended the run. */
    record Interrupted() implements Result {}
  }

  Execution check();

  /** Repairs the drift that these tasks still have, and runs the handlers that they notify. */
  Execution repair(Set<WatchedTask> tasks);

  /** Removes what is undeclared in the exclusive places of some hosts. */
  Execution prune(Set<HostName> hosts);
}
