package dev.plumb.engine.hook;

import dev.plumb.module.PlumbModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.value.HostName;
import java.util.List;

/**
 * Remembers which questions a run could ask only after its first request, because they depend on
 * facts or results, so that the next run can send them with its first request. Thread-safe.
 */
public interface QuestionMemory {

  /** A command that only reads, and its user. */
  record Question(RunAs as, Command command) {}

  /** Returns the late questions of the last run on a host. */
  List<Question> recall(HostName host);

  /**
   * Returns whether the probes of a module may be sent although the playbook may no longer have
   * their task.
   */
  boolean accepts(PlumbModule<?, ?> module);

  /** Adds late questions of this run. */
  void remember(HostName host, List<Question> questions);
}
