package dev.plumb.builtin.docker.compose;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.builtin.docker.compose.ComposeProject.Container;
import dev.plumb.builtin.docker.compose.ComposeProject.Known;
import dev.plumb.builtin.docker.compose.ComposeProject.Saved;
import dev.plumb.builtin.docker.undo.ContainerUndo;
import dev.plumb.builtin.docker.undo.Containers;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What an undo does for a compose project. */
final class ComposeUndo {

  private static final String MODULE = "docker_compose_v2";

  /** The value of the thing with which compose runs again. */
  private static final String UP = "up";

  private ComposeUndo() {}

  static UndoScope scope(ComposeSpec spec, Known before, ComposeProject after) {
    Saved saved = before.saved().orElseThrow();
    Containers former = saved.containers();
    if (saved.hasCopiedFiles() && !former.members().isEmpty()) {
      return repetition(spec, before, saved.name());
    }
    ContainerUndo undo = new ContainerUndo(MODULE, true, saved.name(), spec.client());
    Optional<Containers> found =
        after instanceof Known known && !after.equals(before)
            ? known.saved().map(Saved::containers)
            : Optional.empty();
    // The others had lost the names of their images before the task.
    Set<String> tagged =
        before.containers().stream()
            .filter(each -> !each.hash().endsWith(ComposeProject.BY_ID))
            .map(Container::id)
            .collect(Collectors.toSet());
    boolean restartsAll =
        spec.state() == ComposeSpec.State.RESTARTED || spec.state() == ComposeSpec.State.STOPPED;
    boolean losesData =
        spec.state() == ComposeSpec.State.ABSENT
            ? spec.removeVolumes() || spec.removeImages().isPresent()
            : spec.assumeYes() && former.hasVolumes();
    return undo.withRestart(
            undo.ofChange(former, found, tagged),
            restartsAll ? former.ofServices(spec.services()) : former,
            restartsAll)
        .completeIf(!losesData);
  }

  /** Only compose can give such containers their files, so it runs again with the restored ones. */
  private static UndoScope repetition(ComposeSpec spec, Known before, String name) {
    if (spec.definition().isPresent() || before.containers().stream().noneMatch(Container::runs)) {
      return UndoScope.IMPOSSIBLE;
    }
    List<String> words =
        spec.project(new CommandBuilder("docker", "compose"))
            .add("up", "--detach", "--no-build", "--force-recreate")
            .addIf(spec.removeOrphans(), "--remove-orphans")
            .add("--")
            .add(spec.services().toArray(String[]::new))
            .build()
            .words();
    Thing again =
        new Thing(
            MODULE,
            UndoScope.REPEATED,
            "compose project " + name,
            "",
            List.of(spec.client().stored(), Words.join(words)),
            UP,
            "");
    return UndoScope.of(again, again.with(Thing.ABSENT))
        .completeIf(!spec.alwaysActs() && !spec.removeVolumes());
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    if (!desired.value().equals(UP)) {
      return ContainerUndo.of(desired).restore(left, desired);
    }
    Step up =
        new Step.Run(
            Command.of(Words.split(desired.address().get(1))).withTimeout(Duration.ofMinutes(30)));
    List<Change> changes =
        DockerClient.read(desired.address().get(0))
            .appliedTo(List.of(Change.of("containers", "present", "as in the files", up)));
    return Probe.constant(
        new Restorer.Found(
            left, new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES), UndoScope.NOTHING));
  }
}
