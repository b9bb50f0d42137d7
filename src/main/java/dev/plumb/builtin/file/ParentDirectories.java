package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.Destination;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.module.Findings;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories above the destination of a task with {@code parents: true}.
 *
 * @param things the outermost first. A prune removes those that the task has made.
 */
public record ParentDirectories(List<Thing> things) {

  public static final ParentDirectories NONE = new ParentDirectories(List.of());

  private static final ModeChange USUAL_MODE = ModeChange.to(new FileMode(0755));

  /** Reads the directories, unless the task does not make them. */
  public static Probe<ParentDirectories> probe(Destination dest, boolean areMade) {
    if (!areMade) {
      return Probe.constant(NONE);
    }
    List<Probe<Optional<Thing>>> probes = new ArrayList<>();
    for (RemotePath path = dest.folder() ? dest.path() : dest.path().parent();
        !path.equals(path.parent());
        path = path.parent()) {
      probes.addFirst(probe(path));
    }
    return Probe.all(probes)
        .map(found -> new ParentDirectories(found.stream().flatMap(Optional::stream).toList()));
  }

  /** A link on the way belongs to the task that has made it. */
  private static Probe<Optional<Thing>> probe(RemotePath path) {
    return FileEntry.probe(path.value())
        .map(entry ->
            Optional.of(entry.finding(""))
                .filter(found ->
                    found.type() == Findings.Type.DIRECTORY
                        || found.type() == Findings.Type.MISSING)
                .map(found -> PathThings.of(path, found)));
  }

  /** Returns the permissions of new directories. The owner of a file does not get them. */
  public static Permissions permissions(Optional<ModeChange> mode) {
    return new Permissions(
        mode.or(() -> Optional.of(USUAL_MODE)), Optional.empty(), Optional.empty());
  }

  /** Returns a plan that first makes the missing directory of a path. */
  public static <T> Plan<T> before(Plan<T> plan, RemotePath path, Optional<ModeChange> mode) {
    Permissions permissions = permissions(mode);
    Change parent =
        Change.of(
            "parent",
            "absent",
            "directory",
            FileCommands.makeFolder(
                path.parent(), permissions, permissions.modeFor(Permissions.NEW_FOLDER, true)));
    return switch (plan) {
      case Plan.Needed<T>(List<Change> changes, T expected) ->
          new Plan.Needed<>(Stream.concat(Stream.of(parent), changes.stream()).toList(), expected);
      case Plan.Action<T>(List<Change> changes, var verdict) ->
          new Plan.Action<>(Stream.concat(Stream.of(parent), changes.stream()).toList(), verdict);
      default -> plan;
    };
  }
}
