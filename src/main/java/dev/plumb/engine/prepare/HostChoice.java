package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.IndependentHosts;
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

  /** Returns a warning for each keyword that the task has in vain. */
  public List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    if (isDelegated() && needsAllMembers()) {
      warnings.add(ignored("delegate_to"));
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
        "%s plans for all hosts of its task together, and acts on them in spite of \"%s\". Remove the keyword, and choose the hosts with \"hosts\" or \"when\"."
            .formatted(module.name(), keyword));
  }
}
