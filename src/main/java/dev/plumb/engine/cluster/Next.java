package dev.plumb.engine.cluster;

import dev.plumb.engine.task.Outcome;
import dev.plumb.value.HostName;
import java.util.Map;

/** How a run of a cluster module goes on after one of its stages. */
sealed interface Next {

  record Continue() implements Next {}

  /** The task has ended on all hosts. */
  record Done(Map<HostName, Outcome> outcomes) implements Next {}
}
