package dev.plumb.builtin.docker.undo;

import dev.plumb.builtin.docker.DockerClient;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What an undo does for the containers of a task. It makes them again from what docker showed of
 * them, because neither the restored files nor the task have the image that a tag named, or the
 * settings of an earlier version of the playbook.
 *
 * @param name of the container or the project
 */
public record ContainerUndo(String module, boolean isProject, String name, DockerClient client) {

  private static final ShellScript READ = ShellScript.of(ContainerUndo.class, "read-containers.sh");
  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final String PROJECT = "project";

  /** The values of a restart: of all its containers, or of those that the task has replaced. */
  private static final String ALL = "all";

  private static final String REPLACED = "replaced";

  /** A container that somebody has stopped stays so. */
  private static final String RESTART =
      """
      # docker restart
      case $(docker inspect --type container --format '{{.State.Running}} {{.State.ExitCode}}' -- "$1") in
        'false 0' | 'false 137' | 'false 143') ;;
        *) exec docker restart -- "$1" ;;
      esac
      """;

  private Thing thing(String kind, String value, String detail) {
    return new Thing(
        module,
        kind,
        (isProject ? "compose project " : "container ") + name,
        "",
        List.of(
            name,
            isProject ? PROJECT : "",
            client.stored(),
            kind.equals(UndoScope.REPEATED) ? value : ""),
        value,
        detail);
  }

  /**
   * Returns the scope of a change of the containers.
   *
   * @param after empty until a probe has found them
   * @param tagged the IDs of the containers whose images lose their names by this task
   */
  public UndoScope ofChange(Containers before, Optional<Containers> after, Set<String> tagged) {
    return new UndoScope(
        List.of(),
        List.of(
            new UndoScope.Transition(
                thing(UndoScope.CONTAINERS, before.value(), before.stored(tagged)),
                thing(
                    UndoScope.CONTAINERS, after.map(Containers::value).orElse(Thing.UNKNOWN), ""))),
        true);
  }

  /**
   * Adds the restart of containers that have their former settings, but were started with the files
   * of the run.
   *
   * @param restartsAll otherwise the task starts only those that it replaces
   */
  public UndoScope withRestart(UndoScope scope, Containers before, boolean restartsAll) {
    Thing again = thing(UndoScope.REPEATED, restartsAll ? ALL : REPLACED, before.stored(Set.of()));
    return before.members().isEmpty() ? scope : scope.and(again, again.with(Thing.ABSENT, ""));
  }

  /** Reads the identity of a thing. */
  public static ContainerUndo of(Thing thing) {
    List<String> address = thing.address();
    return new ContainerUndo(
        thing.module(),
        address.get(1).equals(PROJECT),
        address.get(0),
        DockerClient.read(address.get(2)));
  }

  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    JsonView stored = JsonView.parseObject(desired.detail()).orElseThrow();
    Command question =
        isProject
            ? READ.command("label=com.docker.compose.project=" + name, name)
            : READ.command("name=^/?" + name.replace(".", "[.]") + "$", "");
    return client.appliedTo(Probe.of(question, answer -> read(answer, left, desired, stored)));
  }

  private Reading<Restorer.Found> read(
      Exec.Exited answer, Thing left, Thing desired, JsonView stored) {
    boolean isRestart = desired.kind().equals(UndoScope.REPEATED);
    Optional<DockerInspection> unavailability = DockerInspection.unavailability(answer);
    if (unavailability.isPresent()) {
      // A refusal lets the undo go on, to the handler that may repair dockerd.
      return Reading.of(
          new Restorer.Found(
              left,
              isRestart
                  ? Plan.inSync()
                  : new Plan.Refused<>(DockerInspection.explain(unavailability.get())),
              UndoScope.NOTHING));
    }
    String[] parts = answer.out().split("\0", -1);
    Optional<Containers> found =
        answer.succeeded() && parts.length == 5
            ? Containers.parse(parts[0], parts[1])
            : Optional.empty();
    if (found.isEmpty()) {
      return Reading.unreadable("docker could not be asked: " + answer.err().strip());
    }
    Containers now = found.get();
    Containers former = Containers.read(stored);
    if (isRestart) {
      return Reading.of(
          new Restorer.Found(left, restart(now, former, desired.value()), UndoScope.NOTHING));
    }
    Optional<String> newer =
        now.members().stream().flatMap(each -> each.adviceIfNewer().stream()).findFirst();
    if (newer.isPresent()) {
      return Reading.of(
          new Restorer.Found(
              left, Plan.refused("Saved state unreadable", newer.get()), UndoScope.NOTHING));
    }
    RestorePlanner planner = new RestorePlanner(now, former, Set.copyOf(stored.texts("tagged")));
    List<Change> changes = client.appliedTo(planner.changes());
    // A container may have crashed or been started since.
    boolean isAsLeft =
        left.value().equals(Thing.UNKNOWN)
            || Stream.of(left, desired)
                .anyMatch(each -> settings(each.value()).equals(settings(now.value())));
    Plan<?> plan =
        changes.isEmpty()
            ? Plan.inSync()
            : !isAsLeft
                ? Restoration.changedSince(left.describe())
                : missing(planner.replaced(), former, parts).orElse(Plan.of(changes, desired));
    return Reading.of(new Restorer.Found(left, plan, ofChange(now, Optional.of(former), Set.of())));
  }

  private static String settings(String value) {
    return value.split(" ")[0];
  }

  /** docker would make an empty volume, in which a database starts anew. */
  private static Optional<Plan<?>> missing(
      List<SavedContainer> needed, Containers former, String[] parts) {
    List<String> images = List.of(parts[2].split("\\s+"));
    List<String> volumes = parts[3].lines().toList();
    List<String> networks = parts[4].lines().toList();
    for (SavedContainer each : needed) {
      // An image can be pulled again, unless its name now belongs to another.
      boolean isImageLost =
          !images.contains(each.image())
              && (images.contains(each.imageName())
                  || images.contains(each.imageName() + ":latest"));
      Optional<String> lost =
          Stream.of(
                  Stream.of("former image " + each.imageName()).filter(_ -> isImageLost),
                  each.volumes().filter(volume -> !volumes.contains(volume)).map("volume "::concat),
                  each.networks().stream()
                      .filter(network ->
                          !networks.contains(network) && !former.networks().containsKey(network))
                      .map("network "::concat))
              .flatMap(all -> all)
              .findFirst();
      if (lost.isPresent()) {
        return Optional.of(
            Plan.refused(
                "Cannot be restored",
                "The container %s needs the %s, which is gone."
                    .formatted(each.name(), lost.get())));
      }
    }
    return Optional.empty();
  }

  private Plan<?> restart(Containers now, Containers former, String which) {
    List<Change> changes =
        former.inOrder().stream()
            .filter(each -> each.state().equals(SavedContainer.RUNNING))
            .filter(each ->
                now.named(each.name())
                    .filter(present -> present.settings().equals(each.settings()))
                    .filter(present -> !present.isMadeFrom(each.id()))
                    .filter(present -> which.equals(ALL) || !present.id().equals(each.id()))
                    .isPresent())
            .map(each ->
                Change.of(
                    each.name(),
                    SavedContainer.RUNNING,
                    ChangeWords.RESTARTED,
                    new Step.Run(Command.shell(RESTART, each.name()).withTimeout(LIMIT))))
            .toList();
    return changes.isEmpty()
        ? Plan.inSync()
        : new Plan.Action<>(client.appliedTo(changes), Plan.CheckVerdict.CHANGES);
  }
}
