package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a check has found for one task on one host. Calls are known by the digests of their
 * declarations.
 */
final class PlannedCalls {

  /** A file of tasks may be included several times, and its variables can differ in each run. */
  record Key(HostName host, Place task, String inclusion) {

    /** Several includes can bring the same handler, so only its variables tell it from others. */
    static Key of(HostName host, TaskInstance instance) {
      Task task = instance.task();
      return new Key(
          host,
          task.location().place(),
          instance.isHandler()
              ? Canonical.text(List.of(task.inherited().vars(), task.inherited().params()))
              : instance.identity());
    }
  }

  final Set<String> planned = new HashSet<>();
  final Set<String> inSync = new HashSet<>();
  final Set<String> conditional = new HashSet<>();

  /** The commits that the plan shows, by declaration. */
  final Map<String, Set<String>> commits = new HashMap<>();

  boolean hasUnknownArguments;
  boolean hasHousekeeping;

  boolean mayChange() {
    return hasUnknownArguments || hasHousekeeping || !planned.isEmpty();
  }

  boolean permits(String declaration, Permission permission) {
    return planned.contains(declaration)
        || (permission == Permission.DECLARED
            ? conditional.contains(declaration)
            : hasUnknownArguments && !inSync.contains(declaration));
  }
}
