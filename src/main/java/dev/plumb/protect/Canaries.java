package dev.plumb.protect;

import dev.plumb.engine.HostBatch;
import dev.plumb.engine.PlayTargets;
import dev.plumb.engine.task.HostRun;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the first batch of each play or block that changes something, if another one follows. */
final class Canaries {

  /** The number of each host's changes when a play or a block last had it judged. */
  private final Map<List<Object>, Integer> changes = new HashMap<>();

  private final Set<Object> taken = Collections.newSetFromMap(new IdentityHashMap<>());

  boolean take(HostBatch batch) {
    boolean hasChanged = false;
    for (HostRun host : batch.hosts()) {
      int count = host.summary().changed();
      List<Object> key = List.of(host.name(), batch.series() instanceof PlayTargets.PlayTarget);
      hasChanged |= count > changes.getOrDefault(key, 0);
      changes.put(key, count);
    }
    return hasChanged && batch.hasSuccessor() && taken.add(batch.series());
  }
}
