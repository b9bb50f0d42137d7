package dev.plumb.project.playbook.read;

import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the handlers of a play; those of each use of a role once. */
final class Handlers {

  private final List<Task> collected = new ArrayList<>();
  private final Set<List<Object>> roles = new HashSet<>();

  /** Returns whether this use of the role is new. */
  boolean addRole(Role role, List<WhenCondition> when) {
    return roles.add(List.of(role.folder(), role.params(), role.uses(), when));
  }

  void addAll(List<Task> handlers) {
    collected.addAll(handlers);
  }

  List<Task> all() {
    return collected;
  }
}
