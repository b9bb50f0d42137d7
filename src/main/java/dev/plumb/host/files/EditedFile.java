package dev.plumb.host.files;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A text file that a module changes in part: what lineinfile, blockinfile and others find.
 *
 * @param at without its digest, which follows from the text
 */
public record EditedFile(TextFile text, TargetFile at) implements FoundFile {

  @Override
  public Optional<Object> fileIdentity() {
    return at.entry().identity();
  }

  public static Probe<EditedFile> probe(RemotePath path) {
    return Probe.combine(
        TextFile.probe(path),
        FileEntry.probeFollowingLinks(path.value()),
        FileEntry.probeFollowingLinks(path.parent().value()),
        (text, entry, folder) ->
            new EditedFile(text, new TargetFile(entry, folder, Optional.empty())));
  }

  /**
   * Plans the edit; a missing file is an empty one if it may be created.
   *
   * @param edit as {@link FileEditModule#edit} describes
   */
  Plan<EditedFile> plan(FileOptions options, UnaryOperator<Bytes> edit) {
    boolean missing = text instanceof TextFile.Missing;
    if (missing && !options.create()) {
      return Plan.blocked(
          FileProblems.missingFile(options.path(), "To have it created, set:\n    create: true"));
    }
    Bytes before = text.content();
    Bytes after = edit.apply(before);
    FilePlacement placing =
        new FilePlacement(
            options,
            new FilePlacement.FromController(
                new Content.Inline(after),
                missing ? Optional.empty() : Optional.of(new Content.Inline(before))),
            true);
    Plan<TargetFile> plan =
        placing.plan(
            new TargetFile(
                at.entry(),
                at.folder(),
                missing ? Optional.empty() : Optional.of(before.sha256())));
    // As with Ansible, such an edit changes the file in every run: one of several lines, or more
    // text.
    return plan instanceof Plan.Needed<TargetFile>(List<Change> changes, TargetFile _)
            && !edit.apply(after).equals(after)
        ? new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES)
        : plan.map(expected ->
            new EditedFile(
                new TextFile.Present(after),
                new TargetFile(expected.entry(), expected.folder(), Optional.empty())));
  }
}
