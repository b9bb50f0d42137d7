package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.internal.UsesDocker;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.shell.SimpleCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tags the images of running containers before a run can take their names. docker drops an image
 * without a name: the containerd store at once, and any store at a prune.
 */
final class FormerImages {

  /** The step that has set the tags, for each daemon. */
  private final Set<Step> held = new LinkedHashSet<>();

  /** Returns the steps that must precede a batch. */
  List<Step> before(Batch batch, HostSession session) {
    List<ModuleCall<?, ?>> calls = new ArrayList<>();
    calls.add(batch.call());
    batch.group().changes().forEach(early -> calls.add(early.call()));
    return calls.stream()
        // The containers of a control machine are its user's.
        .filter(call -> mayMoveTag(call) && !(session.isLocal() && call.delegate().isPresent()))
        .map(FormerImages::holding)
        .distinct()
        .filter(step -> !held.contains(step))
        .toList();
  }

  void sent(List<Step> steps) {
    held.addAll(steps);
  }

  /** Adds to the end of a log the steps that release all but the images of replaced containers. */
  List<Step> after(UndoRecorder.End how, Step end) {
    List<Step> steps = new ArrayList<>(List.of(end));
    for (Step step : held) {
      if (how != UndoRecorder.End.OPEN && step instanceof Step.Run(Command command)) {
        steps.add(new Step.Run(command.withEnvironment(Map.of("PLUMB_RELEASES", "yes"))));
      }
    }
    return steps;
  }

  private static boolean mayMoveTag(ModuleCall<?, ?> call) {
    if (call.environment().containsKey("DOCKER_HOST")
        || call.environment().containsKey("DOCKER_CONTEXT")) {
      return false;
    }
    if (call.spec() instanceof UsesDocker) {
      return call.module().name().matches("docker_(container|compose|image).*");
    }
    String line = call.commandLine();
    return line.contains("docker")
        && SimpleCommand.in(List.of(line + "\n")).stream()
            .anyMatch(command ->
                command.program().orElse("").matches("docker(-compose)?")
                    && !Collections.disjoint(
                        command.words(),
                        List.of("build", "--build", "bake", "pull", "load", "import", "tag")));
  }

  private static Step holding(ModuleCall<?, ?> call) {
    Command hold = ShellScript.of(FormerImages.class, "hold-images.sh").command();
    return new Step.Run(call.spec() instanceof UsesDocker spec ? spec.forDaemon(hold) : hold);
  }
}
