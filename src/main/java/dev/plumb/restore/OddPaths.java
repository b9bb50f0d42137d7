package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;

/**
 * Removes and restores paths with control characters. The lines of a saved state cannot name them,
 * so the thing itself has all of such an entry.
 */
final class OddPaths {

  private static final ShellScript ENTRY = ShellScript.of(OddPaths.class, "odd-path.sh");
  private static final int MAX_BYTES = 256 * 1024;

  private OddPaths() {}

  static boolean isOdd(Thing path) {
    return path.file().chars().anyMatch(each -> each < ' ' || each == 127);
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    Command show = ENTRY.command(left.file(), "show");
    return Probe.<Thing>of(
            show,
            answer ->
                answer.succeeded()
                    ? Reading.of(left.with(value(answer.stdout().text()), ""))
                    : Probe.unreadable(show, answer))
        .map(now ->
            Restorer.Found.of(
                now,
                desired,
                Change.of(
                    "state",
                    now.isAbsent() ? ChangeWords.ABSENT : "present",
                    desired.isAbsent() ? ChangeWords.ABSENT : "present",
                    step(desired))));
  }

  /** Returns "entry", the mode with the type, the owner, and the content or the target. */
  private static String value(String output) {
    if (output.isEmpty()) {
      return Thing.ABSENT;
    }
    String[] parts = output.split("\n", 2);
    String[] fields = parts[0].split(" ");
    FileState state = stateOf(fields[0]);
    return state.isSpecial() || (state.isFile() && Long.parseLong(fields[2]) > MAX_BYTES)
        ? Thing.UNKNOWN
        : String.join(" ", "entry", fields[0], fields[1], Words.join(parts[1]));
  }

  private static FileState stateOf(String mode) {
    return new FileState(Integer.parseInt(mode, 16), "", "", "", "");
  }

  private static Step step(Thing desired) {
    if (desired.isAbsent()) {
      return new Step.Run(ENTRY.command(desired.file(), "remove"));
    }
    String[] fields = desired.value().split(" ", -1);
    FileState state = stateOf(fields[1]);
    String content = Words.split(fields[3]).getFirst();
    return new Step.Run(
        ENTRY
            .command(
                desired.file(),
                state.type(),
                "%04o".formatted(state.permissions().bits()),
                fields[2],
                state.type().equals("link") ? content.substring(0, content.length() - 1) : "")
            .withInput(Bytes.utf8(state.isFile() ? content : "")));
  }
}
