package dev.plumb.engine.prepare;

import dev.plumb.engine.vars.HostDependence;
import dev.plumb.engine.vars.HostVars;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tasks that are prepared for one host, each once as long as it stays valid. Not thread-safe.
 */
public final class PreparedTasks {

  private final Preparer preparer;
  private final HostVars host;
  private final Map<TaskInstance, Cached> cache = new HashMap<>();
  private final Map<TaskInstance, PreparedTask> provided = new HashMap<>();
  private int inputsVersion;

  private record Cached(PreparedTask task, int hostVarsVersion) {}

  public PreparedTasks(Preparer preparer, HostVars host) {
    this.preparer = preparer;
    this.host = host;
  }

  /** Prepares the task that runs now. */
  public PreparedTask now(TaskInstance instance) {
    return prepare(instance, Set.of(), false);
  }

  /**
   * Prepares a later task. Facts that are not gathered yet are unknown to it.
   *
   * @param notYetSet the variables that the tasks before it will set, which are unknown too
   */
  public PreparedTask ahead(TaskInstance instance, Set<String> notYetSet) {
    return prepare(instance, notYetSet, true);
  }

  public void clear() {
    cache.clear();
  }

  private PreparedTask prepare(TaskInstance instance, Set<String> notYetSet, boolean ahead) {
    if (provided.containsKey(instance)) {
      return provided.get(instance);
    }
    if (inputsVersion != preparer.inputs().version()) {
      inputsVersion = preparer.inputs().version();
      cache.clear();
    }
    // Read before the variables, so that a change meanwhile outdates the result.
    int hostVarsVersion = preparer.inputs().hostVarsVersion();
    Cached known = cache.get(instance);
    if (known != null
        && (!known.task().usesHostVars() || known.hostVarsVersion() == hostVarsVersion)) {
      return known.task();
    }
    PreparedTask prepared = preparer.prepare(instance, host, notYetSet::contains, ahead);
    if (prepared.cacheable() && preparer.looksAhead()) {
      cache.put(instance, new Cached(prepared, hostVarsVersion));
    }
    return prepared;
  }

  /** Gives a task of plumb itself its calls, which nothing renders. */
  public void provide(TaskInstance instance, List<PreparedTask.Item> calls) {
    provided.put(instance, new PreparedTask(true, calls, true, false, new HostDependence()));
  }
}
