package dev.plumb.protect.health;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.Rounds;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Lets each task answer although an earlier one has failed, and no module change a host. */
final class HealthRules implements Confinement, PlanGuard {
  final Set<List<Object>> passedOver = ConcurrentHashMap.newKeySet();
  final Map<List<Object>, WebAnswers> sites = new ConcurrentHashMap<>();

  static List<Object> identity(TaskResult result) {
    return List.of(result.host(), result.place().toString(), result.title());
  }

  @Override
  public void found(TaskResult result, Object state) {
    if (state instanceof Rounds<?>(WebAnswers answers, _)) {
      sites.put(identity(result), answers);
    }
  }

  @Override
  public Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
    Footprint footprint = call.footprint();
    boolean changes =
        footprint.paths().stream().anyMatch(PathUse::changes)
            || footprint.resources().stream().anyMatch(ResourceUse::manages);
    return changes && !call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
        ? Optional.of(
            Diagnostic.error(
                "Host differs",
                "The task would change the host, but a health playbook only reads."))
        : Optional.empty();
  }

  @Override
  public Optional<String> obstacle(Target target) {
    return Optional.empty();
  }

  @Override
  public boolean continuesAfter(HostName host, Task task) {
    passedOver.add(List.of(host, task.location().place()));
    return true;
  }

  @Override
  public List<HostName> represented() {
    return List.of();
  }
}
