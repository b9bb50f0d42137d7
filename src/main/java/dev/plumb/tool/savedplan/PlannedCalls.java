package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a check has found for one task on one host. Calls are known by the digests of their
 * declarations.
 */
final class PlannedCalls {

  /** A file of tasks may be included several times: with other variables, or in a rescue. */
  record Key(HostName host, Place task, String inclusion) {

    static Key of(HostName host, Task task) {
      List<Block.Part> parts = task.location().blocks().stream().map(Block.Position::part).toList();
      return new Key(
          host,
          task.location().place(),
          Canonical.text(List.of(task.inherited().vars(), task.inherited().params(), parts)));
    }
  }

  final Set<String> planned = new HashSet<>();
  final Set<String> inSync = new HashSet<>();
  final Set<String> conditional = new HashSet<>();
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
