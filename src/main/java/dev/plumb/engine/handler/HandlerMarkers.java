package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Marker files on a host for handlers that are still to run.
 *
 * <p>A marker is written before the change that notifies the handler and removed after the handler
 * ran, so that the next run catches up if this one dies in between. It is a file in a directory
 * that the user who makes the change can write. Its name is {@code NAME_PLACE@OWNER} and its
 * content the owner; {@link MarkerOwners} explains both. An empty file {@code NAME} has no owner.
 * Hosts can also have such a file with content, which only accompanies a marker and goes with it.
 */
public final class HandlerMarkers {

  private static final String FIND_FOLDER = StateFolder.find("/handlers");

  private static final int SLUG_LENGTH = 40;
  private static final int DIGEST_LENGTH = 12;

  /** The line that {@link #write} prints if a marker is missing afterwards. */
  static final String UNWRITTEN = "/";

  private HandlerMarkers() {}

  /**
   * Returns the user who writes the markers of a call. In Ansible content, a module that only reads
   * has none, so a task such as {@code debug} can notify handlers without a connection.
   */
  static Optional<RunAs> owner(ModuleCall<?, ?> call) {
    return call.hasReadOnlyModule()
            && AnsibleRule.NOTIFIES_WITHOUT_MARKER.appliesTo(call.instance().task().language())
        ? Optional.empty()
        : Optional.of(call.runAs());
  }

  /** Returns the marker's name: readable, and distinct for handlers of different roles. */
  public static String name(Task handler) {
    String name = handler.name().toString();
    String role = handler.location().role().map(r -> r.name()).orElse("");
    String slug = name.replaceAll("[^A-Za-z0-9]+", "-");
    return slug.substring(0, Math.min(slug.length(), SLUG_LENGTH))
        + "."
        + Bytes.utf8(role + "\n" + name).sha256().hex().substring(0, DIGEST_LENGTH);
  }

  /** Returns the name in a marker with a place, or in one of its files. */
  public static String name(String marker) {
    return marker.split("[_@]", 2)[0];
  }

  /** Returns whether a marker is for one of several uses of a role. */
  public static boolean hasUse(String marker) {
    return MarkerPlace.of(marker).filter(place -> !place.use().isEmpty()).isPresent();
  }

  /** Leaves out each mere name that another marker repeats with its place. */
  public static <T> void removeRepeated(Map<String, T> markers) {
    List.copyOf(markers.keySet()).stream()
        .filter(marker -> !marker.equals(name(marker)))
        .forEach(marker -> markers.remove(name(marker)));
  }

  /**
   * Probes the files of a host's markers, each with its content after a space. No directory means
   * no markers; an unreadable one does not.
   */
  public static Probe<Set<String>> probe() {
    Command list =
        Command.shell(
                "# list the pending handlers\n"
                    + FIND_FOLDER
                    + "set -f; all=$(ls -A \"$d\") || exit; for n in $all; do c=; read -r c <\"$d/$n\"; "
                    + "[ ! -e \"$d/$n\" ] || printf '%s %s\\n' \"$n\" \"$c\"; done")
            .inEnglish();
    return Probe.of(
        list,
        answer ->
            answer.succeeded() || answer.err().contains(": No such file or directory")
                ? Reading.of(answer.out().lines().collect(Collectors.toUnmodifiableSet()))
                : Reading.unreadable(
                    "The notes about pending handlers cannot be read: " + answer.err().strip()));
  }

  /**
   * Writes files of markers, and prints the names of the new ones. Nobody else may write any.
   *
   * <p>The status is always 0: a full disk must not prevent the change that frees it. A file counts
   * even without its content.
   *
   * @param notes their names, each of which a space and the content can follow
   */
  public static Step write(Collection<String> notes) {
    return step(
        "# mark as pending:\n"
            + FIND_FOLDER
            + "umask 022; mkdir -p \"$d\" && cd \"$d\" && chmod go-w . || { echo /; exit; }; "
            + "for a; do n=${a%% *}; [ ! -e \"$n\" ] || continue; printf %s \"${a#\"$n\"}\" >\"$n\" || "
            + "[ -e \"$n\" ] || n=/; printf '%s\\n' \"$n\"; done",
        notes);
  }

  public static Step remove(Collection<String> notes) {
    return step("# mark as done:\n" + FIND_FOLDER + "cd \"$d\" && rm -f -- \"$@\"", notes);
  }

  private static Step step(String line, Collection<String> notes) {
    return new Step.Run(Command.shell(line, new ArrayList<>(notes).toArray(String[]::new)));
  }

  /** Returns the markers that the steps of a call write, with and without their places. */
  public static List<String> names(CallSteps steps) {
    int first = Command.shell("").words().size();
    return steps.markers().stream()
        .flatMap(step -> ((Step.Run) step).command().words().stream().skip(first))
        .map(note -> note.split("[ @]", 2)[0])
        .flatMap(marker -> Stream.of(marker, name(marker)))
        .distinct()
        .toList();
  }

  /** Returns the part of a marker that only the name of its handler decides. */
  public static String label(String marker) {
    return marker.replaceFirst("\\.\\w+$", "");
  }
}
