package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.project.playbook.Task;

/** Decides whether the keywords that choose hosts hold for the module of a task. */
public record HostChoice(PlumbModule<?, ?> module, Task task) {

  /** Returns whether the module would take a member that it does not see for removed. */
  public boolean needsAllMembers() {
    return module instanceof ClusterModule
        && !IndependentHosts.of(module, task.language(), task.args());
  }

  /** Returns whether the hosts run a daemon together, so that none can be left for later. */
  public boolean keepsHostsTogether() {
    return needsAllMembers() || module instanceof RunsDaemon;
  }

  /** Refuses {@code run_once} on several hosts if the module must reach them all. */
  public void checkRunOnce() {
    if (task.inherited().options().runOnce() && needsAllMembers()) {
      throw refusal("\"run_once\"");
    }
  }

  /** Refuses another host than the task's own if the module must see each member. */
  void checkDelegate() {
    if (needsAllMembers()) {
      throw refusal("\"delegate_to\" or a local connection");
    }
  }

  private BadInputException refusal(String keyword) {
    return new BadInputException(
        "Keyword not possible",
        task.location().place(),
        "%s plans for all hosts of its task together, so it cannot have %s. Remove the keyword from the task or its block, and choose the hosts with \"hosts\" or \"when\"."
            .formatted(module.name(), keyword));
  }
}
