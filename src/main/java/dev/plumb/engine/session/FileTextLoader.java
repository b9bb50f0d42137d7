package dev.plumb.engine.session;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Content;
import java.util.List;
import java.util.Optional;

/** Loads from a host the current texts of files that are about to change, for diffs. */
public final class FileTextLoader {

  private static final int MAX_BYTES = 256 * 1024;

  private FileTextLoader() {}

  public static List<Change> load(List<Change> changes, ModuleCall<?, ?> call, HostSession line) {
    return changes.stream()
        .map(
            change ->
                change
                    .file()
                    .filter(file -> file.before().isEmpty() && !call.noLog())
                    .map(file -> change.withFileText(load(file, call, line)))
                    .orElse(change))
        .toList();
  }

  private static FileText load(FileText file, ModuleCall<?, ?> call, HostSession line) {
    Command read =
        Command.shell(
            "# head -c\n[ ! -f \"$2\" ] || exec head -c \"$1\" -- \"$2\"",
            Integer.toString(MAX_BYTES),
            file.path().value());
    // A missing or unreadable file shows as empty; only the diff is affected.
    Probe<Content> text = Probe.of(read, answer -> Reading.of(new Content.Inline(answer.stdout())));
    return line.query(Cause.FILE_CONTENTS, call.runAs(), text)
            instanceof Reading.Observed<Content>(Content before)
        ? new FileText(file.path(), Optional.of(before), file.after())
        : file;
  }
}
