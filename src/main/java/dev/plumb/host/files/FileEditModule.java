package dev.plumb.host.files;

import dev.plumb.change.Plan;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A module that changes a file in part: all it adds is how it edits the content. */
public interface FileEditModule<S extends Record>
    extends TaskModule<S, EditedFile>, ChangesFiles<S> {

  FileOptions options(S spec);

  /** Whether a missing file is as specified: there is nothing to remove from it. */
  boolean acceptsMissingFile(S spec);

  /** Returns the new content; the same for a content that needs no change. */
  Bytes edit(S spec, Bytes content);

  @Override
  default Footprint footprint(S spec) {
    return options(spec).footprint(PathUse.Access.EDITS).with(Footprint.Reach.NOTHING_ELSE);
  }

  @Override
  default Findings findings(S spec, EditedFile found) {
    return Findings.NONE.with(options(spec).path(), found.at().entry().finding(found.text()));
  }

  @Override
  default Probe<EditedFile> probe(S spec) {
    return EditedFile.probe(options(spec).path());
  }

  @Override
  default List<ChangedPath> targets(S spec) {
    return List.of(options(spec).target(Optional.empty()));
  }

  @Override
  default EditedFile withPendingTexts(
      S spec, EditedFile found, Function<RemotePath, Optional<Bytes>> pending) {
    return found.text() instanceof TextFile.Missing
        ? found
        : pending
            .apply(options(spec).path())
            .map(text -> new EditedFile(new TextFile.Present(text), found.at()))
            .orElse(found);
  }

  @Override
  default EditedFile withPrerequisites(S spec, EditedFile found, EarlierTasks earlier) {
    if (!(found.text() instanceof TextFile.Missing)) {
      return found;
    }
    RemotePath path = options(spec).path();
    TargetFile at = found.at().withDirectory(path, earlier);
    FileEntry written = new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE));
    return earlier
        .text(path)
        .map(text ->
            new EditedFile(
                new TextFile.Present(text), new TargetFile(written, at.folder(), at.digest())))
        .orElse(new EditedFile(found.text(), at));
  }

  @Override
  default Plan<EditedFile> plan(S spec, EditedFile found) {
    return found.text() instanceof TextFile.Missing && acceptsMissingFile(spec)
        ? Plan.inSync()
        : found.plan(options(spec), content -> edit(spec, content));
  }

  @Override
  default Map<String, Value> result(S spec, EditedFile found, List<Exec> ran) {
    return withMessage(spec, found.text(), found);
  }

  @Override
  default Map<String, Value> result(S spec, EditedFile before, EditedFile found, List<Exec> ran) {
    return withMessage(spec, before.text(), found);
  }

  /** Returns the result's {@code msg}, in the words of Ansible. */
  default String message(S spec, TextFile before, TextFile after) {
    return "";
  }

  private Map<String, Value> withMessage(S spec, TextFile before, EditedFile found) {
    Map<String, Value> result = found.at().entry().result(options(spec).path());
    result.put("msg", Value.text(message(spec, before, found.text())));
    return result;
  }
}
