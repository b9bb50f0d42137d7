package dev.plumb.builtin.crypto;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file that openssl makes from other files of the host. It is compared with what openssl would
 * make of them now, except for what differs each time, such as a signature.
 *
 * @param name what people see in place of the program
 * @param source what the result calls the first input
 * @param inputs the files that it is made from; all must exist
 * @param functions the shell functions {@code make}, which writes the new file to its standard
 *     output and gets the argument {@code final} unless that is only compared, and {@code show},
 *     which prints the comparable part of its standard input
 * @param environment for both functions
 * @param input their standard input
 */
record DerivedFile(
    String name,
    FileOptions options,
    Presence state,
    boolean force,
    String source,
    List<RemotePath> inputs,
    String functions,
    Map<String, String> environment,
    Bytes input) {

  /** How the file compares with a new one. */
  enum Comparison {
    ABSENT,
    SAME,
    DIFFERENT
  }

  /**
   * What is on the host.
   *
   * @param missing the inputs that do not exist
   * @param text what the file contains
   */
  record Found(FileEntry file, Comparison content, List<RemotePath> missing, String text) {
    Found(FileEntry file, Comparison content, List<RemotePath> missing) {
      this(file, content, missing, "");
    }
  }

  // Arguments: the file, then those it is made from.
  private static final String COMPARE =
      """
      out=$1
      shift
      missing=$(for f; do is_file "$f" || printf '%s\\n' "$f"; done) || exit
      [ -z "$missing" ] || { printf 'MISSING\\n%s\\n' "$missing"; exit 0; }
      is_file "$out" || { echo ABSENT; exit 0; }
      new=$(make | show) && [ "$new" ] || exit 2
      if old=$(show <"$out") && [ "$new" = "$old" ]; then echo SAME; else echo DIFFERENT; fi
      cat <"$out"
      """;

  private static final String PLACE =
      """
      fill() { make final; }
      received() { [ -s "$staged_file" ] || no "openssl printed nothing"; }
      """;

  /** Returns a file that must not exist, whatever it was made from. */
  static DerivedFile absent(FileOptions options) {
    return new DerivedFile(
        "", options, Presence.ABSENT, false, "", List.of(), "", Map.of(), Bytes.EMPTY);
  }

  Probe<Found> probe() {
    if (state == Presence.ABSENT) {
      return FileEntry.probe(options.path().value())
          .map(file -> new Found(file, Comparison.ABSENT, List.of()));
    }
    String[] paths =
        Stream.concat(Stream.of(options.path()), inputs.stream())
            .map(RemotePath::value)
            .toArray(String[]::new);
    return Probe.combine(
        FileEntry.probeFollowingLinks(options.path().value()),
        Probe.of(
            with(
                Command.shell("# " + name + "\n" + FileErrors.EXISTS + functions + COMPARE, paths)),
            answer ->
                answer.succeeded()
                    ? Reading.of(answer.out().split("\n", 2))
                    : Reading.unreadable(
                        "openssl cannot make %s:\n    %s"
                            .formatted(options.path(), answer.err().strip()))),
        (file, words) ->
            words[0].equals("MISSING")
                ? new Found(file, Comparison.ABSENT, words[1].lines().map(RemotePath::of).toList())
                : new Found(file, Comparison.valueOf(words[0]), List.of(), words[1]));
  }

  private Command with(Command command) {
    return command.withEnvironment(environment).withInput(input);
  }

  Plan<Found> plan(Found found) {
    FileEntry.Present file =
        found.file() instanceof FileEntry.Present there
            ? there
            : new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE));
    boolean exists = found.file() instanceof FileEntry.Present;
    if (state == Presence.ABSENT) {
      return exists
          ? Plan.of(
              List.of(
                  Change.of(
                      "file", "present", "absent", FileCommands.remove(options.path(), false))),
              new Found(new FileEntry.Missing(), Comparison.ABSENT, List.of()))
          : Plan.inSync();
    }
    if (!found.missing().isEmpty()) {
      return Plan.blocked(
          FileProblems.missingFile(found.missing().getFirst(), "Create it in an earlier task."));
    }
    Found after =
        new Found(options.access().appliedTo(file), Comparison.SAME, List.of(), found.text());
    if (found.content() == Comparison.SAME && !force) {
      return Plan.of(options.access().changes(options.path(), file), after);
    }
    List<Change> changes =
        List.of(
            Change.of(
                "content",
                found.content() == Comparison.SAME ? "current" : exists ? "outdated" : "absent",
                "new",
                new Step.Run(place(options.access().modeFor(file.attributes().mode(), false)))));
    return force ? new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES) : Plan.of(changes, after);
  }

  private Command place(Optional<FileMode> mode) {
    Command place =
        PlacementScript.withHooks(name, functions + PLACE, options.path().value(), options, mode);
    return with(place);
  }

  /** Returns the difference from Ansible of a task that may remove a file and asks for a backup. */
  static Probe<Optional<String>> withoutBackup(boolean asked, RemotePath path, FileEntry file) {
    return DiffersFromAnsible.when(
        asked && file instanceof FileEntry.Present,
        "Ansible keeps a backup of %s when it removes it; plumb does not. Copy the file in an earlier task."
            .formatted(path));
  }
}
