package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.project.playbook.Task;
import java.util.ArrayList;
import java.util.List;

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

  /** Released playbooks rely on a cluster module reaching all hosts in spite of the keyword. */
  public boolean obeysRunOnce() {
    return isDelegated()
        ? !needsAllMembers()
        : !keepsHostsTogether() && AnsibleRule.DOCKER_OBJECTS_RUN_ONCE.appliesTo(task.language());
  }

  /** Returns a warning for each keyword that the task has in vain. */
  public List<Diagnostic> warnings(int hosts) {
    List<Diagnostic> warnings = new ArrayList<>();
    if (isDelegated() && needsAllMembers()) {
      warnings.add(ignored("\"delegate_to\" or a local connection"));
    }
    if (task.inherited().options().runOnce() && hosts > 1 && !obeysRunOnce()) {
      warnings.add(ignored("\"run_once\""));
    }
    return warnings;
  }

  private boolean isDelegated() {
    return task.inherited().options().delegateTo().isPresent();
  }

  private Diagnostic ignored(String keyword) {
    return Diagnostic.warning(
        "Keyword ignored",
        task.location().place(),
        "%s plans for all hosts of its task together, and acts on them in spite of %s. Remove the keyword, and choose the hosts with \"hosts\" or \"when\"."
            .formatted(module.name(), keyword));
  }
}
