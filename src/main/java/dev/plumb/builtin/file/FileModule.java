package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TreeEntry;
import dev.plumb.host.files.TreePermissions;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Manages a file, directory or link, with its mode and owner. */
public final class FileModule
    implements DiffersFromAnsible<FileSpec, FileFound>,
        TaskModule<FileSpec, FileFound>,
        ChangesFiles<FileSpec>,
        Reversible<FileSpec, FileFound>,
        Creation.Source<FileSpec, FileFound> {

  @Override
  public ModuleInfo<FileSpec> info() {
    return ModuleInfo.of(
        "file", FileSpec.class, "Manages a file, directory or link, with its mode and owner.");
  }

  @Override
  public Probe<Optional<String>> difference(FileSpec spec, FileFound found) {
    return FollowedLinks.difference(spec, found);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Set<ModuleTrait> traits(Value args) {
    boolean creates =
        args instanceof Value.Entries entries
            && entries
                .get("state")
                .filter(state -> List.of("directory", "touch").contains(state.toString()))
                .isPresent();
    return creates ? Set.of(ModuleTrait.CREATES_FILES) : Set.of();
  }

  @Override
  public Footprint footprint(FileSpec spec) {
    RemotePath path = spec.path();
    PathUse use =
        switch (spec.state().orElse(FileSpec.State.FILE)) {
          case FILE -> PathUse.of(PathUse.Access.ADJUSTS, path);
          case DIRECTORY -> PathUse.of(PathUse.Access.DIRECTORY, path).withTree(spec.recurse());
          case LINK ->
              spec.src().isEmpty()
                  ? PathUse.of(PathUse.Access.ADJUSTS, path)
                  : PathUse.link(path, RemotePath.of(spec.linkTarget()));
          case HARD, TOUCH -> PathUse.of(PathUse.Access.CREATES, path);
          case ABSENT -> PathUse.of(PathUse.Access.REMOVES, path);
        };
    return spec.access()
        .footprint(use)
        .with(PathUse.Access.NEEDS, spec.src().stream().map(_ -> RemotePath.of(spec.linkTarget())))
        .with(Footprint.Reach.NOTHING_ELSE);
  }

  @Override
  public Findings findings(FileSpec spec, FileFound found) {
    // A hard link replaces a file with another that looks the same.
    return spec.state().equals(Optional.of(FileSpec.State.HARD))
        ? Findings.NONE
        : Findings.NONE.with(spec.path(), found.entry().finding(""));
  }

  @Override
  public Probe<FileFound> probe(FileSpec spec) {
    return FileFound.probe(spec);
  }

  @Override
  public List<ChangedPath> targets(FileSpec spec) {
    boolean follow =
        spec.follow()
            && spec.state()
                .filter(
                    Set.of(FileSpec.State.LINK, FileSpec.State.HARD, FileSpec.State.ABSENT)
                        ::contains)
                .isEmpty();
    return List.of(
        new ChangedPath(
            spec.path(),
            spec.owner(),
            spec.group(),
            follow,
            false,
            Optional.empty(),
            Optional.empty()));
  }

  @Override
  public FileFound withPrerequisites(FileSpec spec, FileFound found, EarlierTasks earlier) {
    if (spec.state().equals(Optional.of(FileSpec.State.DIRECTORY))) {
      return found;
    }
    FileEntry file = new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE));
    if (spec.state().equals(Optional.of(FileSpec.State.ABSENT))) {
      return found.entry() instanceof FileEntry.Missing && earlier.mayProvideAnything()
          ? found.with(file)
          : found;
    }
    // The permissions of a future target are not known, and a hard link has those of its target.
    boolean needsOnlyTarget =
        spec.state().equals(Optional.of(FileSpec.State.LINK)) && spec.mode().isEmpty();
    return new FileFound(
        found.entry(),
        found.above().stream()
            .map(parent -> parent.orProvidedDirectory(spec.path().parent(), earlier))
            .toList(),
        found
            .source()
            .map(target ->
                target instanceof FileEntry.Missing
                        && needsOnlyTarget
                        && earlier.provide(RemotePath.of(spec.linkTarget()))
                    ? file
                    : target),
        found.below(),
        found.isOccupied(),
        found.unsetTimes(),
        found.inside());
  }

  @Override
  public Plan<FileFound> plan(FileSpec spec, FileFound found) {
    Plan<FileFound> plan = planState(spec, found);
    if (found.unsetTimes().isEmpty() || spec.state().equals(Optional.of(FileSpec.State.ABSENT))) {
      return plan;
    }
    boolean follow =
        spec.follow()
            && spec.src().isEmpty()
            && !spec.state().equals(Optional.of(FileSpec.State.LINK));
    // Touching the other time, or creating the entry, comes first.
    Function<List<Change>, List<Change>> timed =
        first ->
            Stream.concat(
                    first.stream(),
                    found.unsetTimes().stream().map(time -> time.change(spec.path(), follow)))
                .toList();
    return switch (plan) {
      case Plan.InSync<FileFound> _ -> Plan.of(timed.apply(List.of()), found.with(found.entry()));
      case Plan.Needed<FileFound>(var changes, FileFound expected) ->
          Plan.of(timed.apply(changes), expected);
      case Plan.Action<FileFound>(var changes, var verdict) ->
          new Plan.Action<>(timed.apply(changes), verdict);
      default -> plan;
    };
  }

  /**
   * A program may have created files meanwhile, and the steps have reported what they could not do.
   */
  @Override
  public Plan<FileFound> recheck(FileSpec spec, FileFound after) {
    return plan(spec, after.withoutBelow());
  }

  @Override
  public List<Creation> creations(FileSpec spec, FileFound found) {
    // The probe follows a symbolic link, which then looks like a hard one.
    return spec.state().equals(Optional.of(FileSpec.State.HARD)) && spec.follow()
        ? List.of(
            Creation.of(
                    "%s leads to the file already".formatted(spec.path()),
                    plan(spec, found) instanceof Plan.InSync,
                    "To replace a symbolic link, set \"follow: false\".")
                .with(
                    "state",
                    spec.state(),
                    Optional.of(FileSpec.State.LINK),
                    Creation.Found.UNKNOWN))
        : List.of();
  }

  private static Plan<FileFound> planState(FileSpec spec, FileFound found) {
    if (spec.state().isEmpty()) {
      return withTimes(spec, planExisting(spec, found, found.entry() instanceof FileEntry.Present));
    }
    return switch (spec.state().get()) {
      case FILE ->
          withTimes(spec, planExisting(spec, found, found.entry() instanceof FileEntry.Regular));
      case DIRECTORY -> withTimes(spec, planDirectory(spec, found));
      case LINK, HARD -> new FileLinkPlanner(spec).plan(found);
      case TOUCH -> planTouch(spec, found);
      case ABSENT -> FileRemoval.plan(spec.path(), found);
    };
  }

  private static Plan<FileFound> planExisting(FileSpec spec, FileFound found, boolean asWanted) {
    return switch (found.entry()) {
      case FileEntry.Present present when asWanted ->
          Plan.of(
              spec.access().changes(spec.path(), present),
              found.with(spec.access().appliedTo(present)));
      case FileEntry.Present present ->
          Plan.failed(
              FileProblems.wrongKind(
                  spec.path(), "file", present, "Remove it first, with state absent."));
      case FileEntry.Missing _, FileEntry.Obstructed _ ->
          Plan.blocked(
              FileProblems.missingFile(
                  spec.path(),
                  "To make one, use state touch or directory, or the modules copy and template."));
    };
  }

  private static Plan<FileFound> planDirectory(FileSpec spec, FileFound found) {
    return switch (found.entry()) {
      case FileEntry.Directory directory -> {
        yield Plan.of(
            new TreePermissions(new TreeEntry(spec.path(), directory), found.below(), spec.access())
                .changes(),
            new FileFound(
                spec.access().appliedTo(directory),
                found.above(),
                found.source(),
                TreeEntry.appliedTo(found.below(), spec.access())));
      }
      case FileEntry.Present other ->
          Plan.failed(
              FileProblems.wrongKind(
                  spec.path(), "directory", other, "Remove it first, with state absent."));
      case FileEntry.Obstructed _ -> Plan.failed(FileProblems.obstructed(spec.path()));
      case FileEntry.Missing _ -> planNewDirectory(spec, found);
    };
  }

  private static Plan<FileFound> planNewDirectory(FileSpec spec, FileFound found) {
    FileMode mode =
        spec.access().modeFor(Permissions.NEW_FOLDER, true).orElse(Permissions.NEW_FOLDER);
    List<Change> changes = new ArrayList<>();
    changes.add(
        Change.of(
            "state",
            "absent",
            "directory",
            FileCommands.makeManagedFolder(
                spec.path(),
                spec.access(),
                spec.access().isUnspecified() ? Optional.empty() : Optional.of(mode))));
    changes.addAll(spec.access().changesOnCreation(Permissions.NEW_FOLDER, true));
    FileEntry made =
        spec.access().appliedTo(new FileEntry.Directory(FileAttributes.ofNewFile(mode)));
    List<FileEntry> above =
        found.above().stream().map(e -> e instanceof FileEntry.Missing ? made : e).toList();
    return new Plan.Needed<>(changes, new FileFound(made, above, found.source(), List.of()));
  }

  private static Plan<FileFound> planTouch(FileSpec spec, FileFound found) {
    return switch (found.entry()) {
      case FileEntry.Obstructed _ -> Plan.failed(FileProblems.obstructed(spec.path()));
      case FileEntry.Missing _ when found.above().getFirst() instanceof FileEntry.Missing ->
          Plan.blocked(FileProblems.missingFolder(spec.path()));
      case FileEntry.Missing _ -> planNewFile(spec, found);
      case FileEntry.Present present -> {
        List<Change> changes = new ArrayList<>(spec.access().changes(spec.path(), present));
        yield withTimes(spec, Plan.of(changes, found.with(spec.access().appliedTo(present))));
      }
    };
  }

  private static Plan<FileFound> planNewFile(FileSpec spec, FileFound found) {
    FileMode mode = spec.access().modeFor(Permissions.NEW_FILE, false).orElse(Permissions.NEW_FILE);
    List<Change> changes = new ArrayList<>();
    Step write =
        new Step.Write(
            spec.path(),
            Content.utf8(""),
            spec.access().modeFor(Permissions.NEW_FILE, false),
            spec.owner(),
            spec.group(),
            Optional.empty(),
            false,
            spec.follow());
    changes.add(Change.of("state", "absent", "file", write));
    changes.addAll(spec.access().changesOnCreation(Permissions.NEW_FILE, false));
    FileEntry made = spec.access().appliedTo(new FileEntry.Regular(FileAttributes.ofNewFile(mode)));
    // The times of a file just made are as good as touched, so nothing more is expected of it; but
    // a later look cannot know that, so touching stays an action unless the times are preserved.
    return spec.setsModificationTime() || spec.setsAccessTime()
        ? new Plan.Action<>(changes, Plan.CheckVerdict.DUE)
        : new Plan.Needed<>(changes, found.with(made));
  }

  /** Adds the times of an existing entry, which then changes in every run. */
  private static Plan<FileFound> withTimes(FileSpec spec, Plan<FileFound> plan) {
    if (!spec.setsModificationTime() && !spec.setsAccessTime()) {
      return plan;
    }
    List<Change> changes = new ArrayList<>();
    switch (plan) {
      case Plan.InSync<FileFound> _ -> {}
      case Plan.Needed<FileFound>(var others, _) -> changes.addAll(others);
      default -> {
        return plan;
      }
    }
    changes.add(Change.of("times", "earlier", "now", touch(spec)));
    return new Plan.Action<>(changes, Plan.CheckVerdict.dueIf(plan instanceof Plan.Needed));
  }

  private static Step touch(FileSpec spec) {
    String options = !spec.setsModificationTime() ? "-a" : spec.setsAccessTime() ? "" : "-m";
    return FileCommands.touch(spec.path(), spec.follow(), options);
  }

  @Override
  public Map<String, Value> result(FileSpec spec, FileFound found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(
      FileSpec spec, FileFound before, FileFound found, List<Exec> ran) {
    Map<String, Value> result = found.entry().result(spec.path());
    if (AnsibleRule.RESULT_HAS_DIFF.appliesTo(spec.language())) {
      result.put("diff", FileDiff.of(spec, before, found));
    }
    spec.src().ifPresent(target -> result.put("src", Value.text(target)));
    return result;
  }

  /** The message about a link that cannot be created. */
  static Diagnostic missingLinkTarget(FileSpec spec) {
    return Diagnostic.error(
        "Link leads nowhere",
        """
        There is no %s on the host for %s to lead to. A task before this one can make it; to make \
        the link anyway, set:
            force: true\
        """
            .formatted(spec.linkTarget(), spec.path()));
  }

  @Override
  public List<Thing> things(FileSpec spec, FileFound found) {
    List<Thing> things = new ArrayList<>();
    if (spec.state().equals(Optional.of(FileSpec.State.DIRECTORY))) {
      List<RemotePath> parents = FileFound.ancestors(spec.path());
      for (int i = 0; i < Math.min(parents.size(), found.above().size()); i++) {
        things.add(PathThings.of(parents.get(i), found.above().get(i).finding("")));
      }
    }
    if (found.entry() instanceof FileEntry.Regular file
        && file.attributes().size() == 0
        && spec.state().equals(Optional.of(FileSpec.State.TOUCH))) {
      things.add(PathThings.of(spec.path(), file.finding(Optional.of(Bytes.EMPTY.sha256()))));
    }
    return things;
  }

  /** A saved copy does not show whether a file had other names. */
  @Override
  public Optional<UndoScope> undoScope(FileSpec spec, FileFound before, FileFound after) {
    boolean relinks =
        spec.state().equals(Optional.of(FileSpec.State.HARD))
            ? before.entry() instanceof FileEntry.Present
            : spec.state().equals(Optional.of(FileSpec.State.ABSENT))
                && before.entry() instanceof FileEntry.Regular file
                && file.attributes().links() > 1;
    return Optional.of(UndoScope.of(footprint(spec)).completeIf(!relinks));
  }
}
