package dev.plumb.engine.task;

import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.Observes;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The resources that the tasks of a check would change on any host, for the modules that {@link
 * Observes observe} them. Any thread may call it.
 */
public final class ObservedChanges {

  /** The first call counts, so that the hosts of one task get the same answer in any order. */
  private final Map<Resource, ModuleCall<?, ?>> changedBy = new ConcurrentHashMap<>();

  public void add(Resource resource, ModuleCall<?, ?> call) {
    changedBy.putIfAbsent(resource, call);
  }

  /** Returns the outcome with regard to the earlier changes, and adds the call's own. */
  <S extends Record> Outcome predicted(HostTask task, ModuleCall<S, ?> call, Outcome found) {
    Outcome outcome =
        found.status() == Status.OK && call.module() instanceof Observes
            ? ifOutdated(task, call).orElse(found)
            : found;
    if (outcome.status() == Status.CHANGED || outcome.status() == Status.UNKNOWN) {
      Footprint footprint =
          call.module() instanceof ClusterModule ? addOutputs(task, call) : call.footprint();
      footprint.resources().stream()
          .filter(use -> !use.needs())
          .forEach(use -> add(use.resource(), call));
    }
    return outcome;
  }

  private <S extends Record> Optional<Outcome> ifOutdated(HostTask task, ModuleCall<S, ?> call) {
    Observes<S> module = Observes.of(call.module());
    for (Resource resource : module.observed(call.spec())) {
      ModuleCall<?, ?> earlier = changedBy.get(resource);
      if (earlier != null
          && (!earlier.instance().equals(call.instance()) || earlier.index() < call.index())) {
        String name = task.context().expressions().name(earlier.instance(), task.host().vars());
        return Optional.of(
            Outcome.unknownUntilApply(
                    "the earlier task \"%s\" changes the %s".formatted(name, resource))
                .because(ResultCause.of(ResultCause.Kind.EARLIER_TASK, name)));
      }
    }
    List<String> files = module.inputs(call.spec()).stream().map(RemotePath::value).toList();
    return task.session(call)
        .pendingChanges()
        .findForQuery(files)
        .map(earlier -> new UnknownCause(task.context(), task.host()).ofInput(earlier));
  }

  /** Passes what a cluster module changes to the predictions of its host. */
  private static <S extends Record> Footprint addOutputs(HostTask task, ModuleCall<S, ?> call) {
    Footprint outputs = Observes.of(call.module()).outputs(call.spec());
    PendingChanges pending = task.session(call).pendingChanges();
    outputs.resources().forEach(use -> pending.add(call.instance(), use));
    if (!outputs.paths().isEmpty()) {
      pending.addUnplanned(
          call.instance(), outputs.paths().stream().map(use -> use.path().value()).toList());
    }
    return outputs;
  }
}
