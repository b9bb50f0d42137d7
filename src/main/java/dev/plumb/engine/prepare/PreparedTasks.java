package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.vars.HostDependence;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tasks that are prepared for one host, each once as long as it stays valid. Not thread-safe.
 */
public final class PreparedTasks {

  private final Preparer preparer;
  private final HostVars host;
  private final Map<TaskInstance, Cached> cache = new HashMap<>();
  private final Map<TaskInstance, PreparedTask> provided = new HashMap<>();

  /** Each earlier task would otherwise fill the heap again. */
  private final Map<TaskInstance, PreparedTask> tooLarge = new HashMap<>();

  private int inputsVersion;

  private record Cached(PreparedTask task, int hostVarsVersion, boolean lacksSuggestion) {}

  public PreparedTasks(Preparer preparer, HostVars host) {
    this.preparer = preparer;
    this.host = host;
  }

  /** Prepares the task that runs now. */
  public PreparedTask now(TaskInstance instance) {
    return duringRun(instance, Moment.NOW);
  }

  /**
   * Prepares a later task. Facts that are not gathered yet are unknown to it.
   *
   * @param notYetSet the variables that the tasks before it will set, which are unknown too
   */
  public PreparedTask ahead(TaskInstance instance, Set<String> notYetSet) {
    return duringRun(instance, Moment.ahead(notYetSet, false));
  }

  /** A task that is too large is invalid, so that it fails at its turn and only on this host. */
  public PreparedTask duringRun(TaskInstance instance, Moment moment) {
    if (moment.ahead() && tooLarge.containsKey(instance)) {
      return tooLarge.get(instance);
    }
    try {
      return prepare(instance, moment);
    } catch (BadInputException e) {
      PreparedTask.Item item = new PreparedTask.Item.Invalid(Optional.empty(), e.diagnostics());
      PreparedTask invalid =
          new PreparedTask(false, List.of(item), false, false, new HostDependence());
      tooLarge.put(instance, invalid);
      return invalid;
    }
  }

  public void clear() {
    cache.clear();
  }

  /**
   * @throws BadInputException if its arguments do not fit into memory
   */
  public PreparedTask prepare(TaskInstance instance, Moment moment) {
    if (provided.containsKey(instance)) {
      return provided.get(instance);
    }
    if (moment.expected().isPresent()) {
      return preparer.prepare(instance, host, moment);
    }
    if (inputsVersion != preparer.inputs().version()) {
      inputsVersion = preparer.inputs().version();
      cache.clear();
    }
    // Read before the variables, so that a change meanwhile outdates the result.
    int hostVarsVersion = preparer.inputs().hostVarsVersion();
    Cached known = cache.get(instance);
    if (known != null
        && !(known.lacksSuggestion() && moment.isReported())
        && (!known.task().usesHostVars() || known.hostVarsVersion() == hostVarsVersion)) {
      return known.task();
    }
    PreparedTask prepared = preparer.prepare(instance, host, moment);
    if (prepared.cacheable() && preparer.looksAhead()) {
      cache.put(
          instance,
          new Cached(
              prepared, hostVarsVersion, !moment.isReported() && hasUndefinedVariable(prepared)));
    }
    return prepared;
  }

  /** Gives a task of plumb itself its calls, which nothing renders. */
  public void provide(TaskInstance instance, List<PreparedTask.Item> calls) {
    provided.put(instance, new PreparedTask(true, calls, true, false, new HostDependence()));
  }

  private static boolean hasUndefinedVariable(PreparedTask task) {
    return task.items().stream()
        .anyMatch(item ->
            item instanceof PreparedTask.Item.Invalid invalid
                && invalid.problems().stream().anyMatch(ProblemKind.UNDEFINED_VARIABLE::matches));
  }
}
