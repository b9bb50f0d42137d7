package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.state.Reading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The files of a record, as one probe found them.
 *
 * @param size of the file in format 2
 * @param problem why entries may be missing
 * @param hasNewerNotes whether an older plumb made the last apply
 */
record RecordDirectory(
    RecordLog file,
    int size,
    ApplyHistory record,
    OlderNotes older,
    boolean hasNewerNotes,
    Optional<Diagnostic> problem) {

  private static final String HEADING = "\n== ";

  static RecordDirectory of(Reading<?> reading) {
    if (!(reading instanceof Reading.Observed<?>(String text))) {
      return unusable(damage());
    }
    Optional<Diagnostic> refusal = NotesFile.refusal(text);
    if (refusal.isPresent()) {
      return unusable(refusal.get());
    }
    Map<String, String> files = new HashMap<>();
    // A regular expression is slow for a large record, which each apply reads.
    for (int at = text.indexOf(HEADING); at >= 0; ) {
      int next = text.indexOf(HEADING, at + 1);
      String[] parts =
          text.substring(at + HEADING.length(), next < 0 ? text.length() : next).split("\n", 2);
      if (parts.length == 2 && parts[1].endsWith(".")) {
        files.put(parts[0], parts[1].substring(0, parts[1].length() - 1));
      }
      at = next;
    }
    String managed = files.get("managed");
    String notes = files.get("applied");
    if (notes != null && (NotesFile.isCut(notes + ".") || OlderNote.read(notes).isEmpty())) {
      RecordLog file = managed == null ? RecordLog.NONE : RecordLog.read(managed);
      return new RecordDirectory(
          file, 0, new ApplyHistory(List.of(), 0), new OlderNotes(""), true, Optional.of(damage()));
    }
    RecordLog file = managed == null ? RecordLog.NONE : RecordLog.read(managed);
    // Without the newer file, nothing shows which of the moved notes it had replaced.
    String moved = managed == null ? "" : files.getOrDefault("applied.1", "");
    return new RecordDirectory(
        file,
        managed == null ? 0 : managed.length(),
        new ApplyHistory(file.entries(), notes == null ? file.trusted() : file.entries().size()),
        new OlderNotes(moved + Objects.requireNonNullElse(notes, "")),
        notes != null,
        file.damaged() ? Optional.of(damage()) : Optional.empty());
  }

  private static RecordDirectory unusable(Diagnostic why) {
    return new RecordDirectory(
        new RecordLog(List.of(), 0, 0, true, RecordLog.NOW),
        0,
        new ApplyHistory(List.of(), 0),
        new OlderNotes(""),
        false,
        Optional.of(why));
  }

  private static Diagnostic damage() {
    return Diagnostic.warning(
        "Record of applies damaged",
        Place.NONE,
        "A host's record in /var/lib/plumb (~/.local/state/plumb for users other than root) is damaged or unreadable. Differences there have no label and are not repaired. An apply records its own tasks again. To start anew, remove the file \"managed\" there and apply all playbooks.");
  }

  boolean isEmpty() {
    return file.entries().isEmpty() && older.isEmpty();
  }

  /** Returns what labels the differences of a call. */
  Function<Change, Origin> origins(
      ModuleCall<?, ?> call, Declaration now, Consumer<Diagnostic> warn) {
    if (problem.isPresent() && record.standing(now) != ApplyHistory.Standing.CURRENT) {
      warn.accept(problem.get());
      return _ -> Origin.NONE;
    }
    if (!older.isEmpty()
        && !record.contains(now)
        && (hasNewerNotes || record.last(now).isEmpty())) {
      Optional<Function<Change, Origin>> noted = older.origins(call);
      if (noted.isPresent()) {
        return record.lastOfThing(now).isEmpty() ? noted.get() : _ -> Origin.NONE;
      }
    }
    return record.origins(now);
  }
}
