package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FilePlacement;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.remote.Step;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Copies a directory of the control machine with everything in it.
 *
 * @param existingOnly whether to adjust what the host has, directories too, and to create nothing
 * @param keepsModes whether files that exist keep their modes, and new ones get the usual umask
 * @param folderModes the modes of single directories, by their paths in the source
 */
record CopyTree(
    CopySpec spec,
    FileSource.Folder source,
    boolean existingOnly,
    boolean keepsModes,
    Map<String, FileMode> folderModes) {

  CopyTree(CopySpec spec, FileSource.Folder source) {
    this(spec, source, false, false, Map.of());
  }

  /** More missing entries than these are created together, and more changed ones replaced. */
  private static final int MOST_ALONE = 10;

  /** Around each entry: an earlier change of the same plan makes it. */
  private static final FileEntry FOLDER =
      new FileEntry.Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER));

  /** Returns the directory itself, then everything in it. */
  private List<FileTree.Entry> entries() {
    return Stream.concat(Stream.of(new FileTree.Entry.Folder("")), tree().entries().stream())
        .toList();
  }

  private FileTree tree() {
    return spec.followsLinks() ? source.tree() : source.links();
  }

  private RemotePath path(FileTree.Entry entry) {
    RemotePath dest = spec.dest().path();
    return (source.contents() ? dest : dest.child(source.name())).child(entry.path());
  }

  Probe<List<TargetFile>> probe() {
    return Probe.all(
        entries().stream()
            .map(entry ->
                TargetFile.probeIn(
                    FOLDER,
                    path(entry),
                    entry instanceof FileTree.Entry.Folder
                        || (spec.follow() && entry instanceof FileTree.Entry.File)))
            .toList());
  }

  Plan<CopyFound> plan(CopyFound found) {
    List<Change> changes = new ArrayList<>();
    List<TargetFile> expected = new ArrayList<>();
    List<FileTree.Entry> entries = entries();
    TreeUpload together = new TreeUpload();
    boolean hasMany = createsTogether(found.below());
    int firstOfMany = 0;
    TreeReplacement replaced = new TreeReplacement(found.below().getFirst().entry());
    Optional<FileMode> usual = usualFolderMode();
    Set<String> alone = foldersAlone(usual);
    for (int i = 0; i < entries.size(); i++) {
      TargetFile now = found.below().get(i);
      if (existingOnly && !(now.entry() instanceof FileEntry.Present)) {
        expected.add(now);
        continue;
      }
      switch (plan(entries.get(i), now)) {
        case Plan.InSync<TargetFile> _ -> expected.add(now);
        case Plan.Needed<TargetFile>(List<Change> needed, TargetFile then) -> {
          FileTree.Entry entry = entries.get(i);
          boolean one =
              i == 0
                  || alone.contains(entry.path())
                  || !hasMany
                  || !(now.entry() instanceof FileEntry.Missing);
          if (!one) {
            firstOfMany = together.isEmpty() ? changes.size() : firstOfMany;
            together.add(entry, mode(entry));
          }
          if (entry instanceof FileTree.Entry.File file && needed.size() == 1 && writesPlainly()) {
            replaced.offer(changes.size(), file, needed.getFirst(), now.entry());
          }
          String prefix = i == 0 ? "" : entry.path() + " ";
          needed.stream()
              .map(c -> c.as(prefix + c.property(), one ? c.steps() : List.of()))
              .forEach(changes::add);
          expected.add(then);
        }
        case Plan<TargetFile> other -> {
          return other.map(_ -> found);
        }
      }
    }
    replaced.join(changes, path(entries.getFirst()), MOST_ALONE);
    if (!together.isEmpty()) {
      Step step =
          together.step(
              path(entries.getFirst()), spec.access().ofSource(Permissions.NEW_FILE), usual);
      Change first = changes.get(firstOfMany);
      changes.set(firstOfMany, first.as(first.property(), List.of(step)));
      if (!alone.isEmpty()) {
        // A private directory must have its mode before its files arrive.
        changes.add(changes.remove(firstOfMany));
      }
    }
    return Plan.of(changes, found.with(expected));
  }

  /** Returns the mode of the directories that are created together: the most frequent one. */
  private Optional<FileMode> usualFolderMode() {
    if (folderModes.isEmpty()) {
      return spec.directoryMode().map(mode -> mode.applyTo(Permissions.NEW_FOLDER, true));
    }
    return folders()
        .collect(Collectors.groupingBy(this::folderMode, LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .flatMap(Map.Entry::getKey);
  }

  /** Returns the directories with another mode than the usual one, and those above them. */
  private Set<String> foldersAlone(Optional<FileMode> usual) {
    Set<String> alone = new HashSet<>();
    for (String folder :
        folders()
            .filter(path -> !folderModes.isEmpty() && !folderMode(path).equals(usual))
            .toList()) {
      String path = folder;
      while (alone.add(path)) {
        path = path.substring(0, Math.max(0, path.lastIndexOf('/')));
      }
    }
    return alone;
  }

  private Stream<String> folders() {
    return tree().entries().stream()
        .filter(FileTree.Entry.Folder.class::isInstance)
        .map(FileTree.Entry::path);
  }

  private Optional<FileMode> folderMode(String path) {
    return Optional.ofNullable(folderModes.get(path));
  }

  private FileMode sourceMode(FileTree.Entry.File file) {
    return keepsModes ? new FileMode(file.mode().bits() & 0755) : file.mode();
  }

  /** A link that is followed, and a validation, are about single files. */
  private boolean createsTogether(List<TargetFile> below) {
    return below.stream().filter(now -> now.entry() instanceof FileEntry.Missing).count()
            > MOST_ALONE
        && !spec.follow()
        && spec.validation().validate().isEmpty();
  }

  private boolean writesPlainly() {
    return !spec.follow()
        && spec.validation().validate().isEmpty()
        && !spec.write().backup()
        && !spec.write().unsafeWrites();
  }

  private Optional<FileMode> mode(FileTree.Entry entry) {
    return entry instanceof FileTree.Entry.File file
        ? spec.access().ofSource(sourceMode(file)).modeFor(Permissions.NEW_FILE, false)
        : Optional.empty();
  }

  private Plan<TargetFile> plan(FileTree.Entry entry, TargetFile now) {
    return switch (entry) {
      case FileTree.Entry.Folder folder when folderModes.containsKey(folder.path()) ->
          place(
              path(folder),
              FileSpec.State.DIRECTORY,
              folderMode(folder.path()).map(ModeChange::to),
              Optional.empty(),
              now);
      case FileTree.Entry.Folder folder
          when now.entry() instanceof FileEntry.Directory && keepsPermissions(folder) ->
          Plan.inSync();
      case FileTree.Entry.Folder folder ->
          place(
              path(folder), FileSpec.State.DIRECTORY, spec.directoryMode(), Optional.empty(), now);
      case FileTree.Entry.File file -> file(path(file), file, now);
      case FileTree.Entry.Link link ->
          place(path(link), FileSpec.State.LINK, Optional.empty(), Optional.of(link.target()), now);
    };
  }

  /** Returns whether a directory that exists keeps its owner and mode. In Ansible, all do. */
  private boolean keepsPermissions(FileTree.Entry.Folder folder) {
    // It may be /etc or /tmp, and is no copy of anything in the source.
    boolean isDest = source.contents() && folder.path().isEmpty();
    return !existingOnly
        && (isDest || AnsibleRule.COPY_KEEPS_DIRECTORIES.appliesTo(spec.language()));
  }

  /** Plans a directory or a link as module {@code file} does. */
  private Plan<TargetFile> place(
      RemotePath path,
      FileSpec.State state,
      Optional<ModeChange> mode,
      Optional<String> target,
      TargetFile now) {
    FileSpec entry =
        new FileSpec(
            path,
            Optional.of(state),
            mode,
            spec.access().owner(),
            spec.access().group(),
            target,
            false,
            target.isPresent(),
            true,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            FileLabels.NONE,
            spec.language());
    return new FileModule()
        .plan(entry, new FileFound(now.entry(), List.of(FOLDER), Optional.empty(), List.of()))
        .map(then -> new TargetFile(then.entry(), now.folder(), now.digest()));
  }

  private Plan<TargetFile> file(RemotePath path, FileTree.Entry.File file, TargetFile now) {
    return new FilePlacement(
            spec.options(
                path,
                keepsModes && now.entry() instanceof FileEntry.Regular old
                    ? old.attributes().mode()
                    : sourceMode(file)),
            new FilePlacement.FromController(file.content(), Optional.empty()),
            spec.force())
        .plan(now);
  }

  List<Thing> things(CopyFound found) {
    List<FileTree.Entry> entries = entries();
    return IntStream.range(0, found.below().size())
        .mapToObj(i -> PathThings.of(path(entries.get(i)), found.below().get(i).finding()))
        .toList();
  }

  /**
   * Returns the paths that differ, so that an undo need not save the whole destination. Many new
   * ones stay, because their removal would delay the return of the others.
   */
  UndoScope undoScope(CopyFound found) {
    List<FileTree.Entry> entries = entries();
    List<Integer> differing =
        IntStream.range(0, entries.size())
            .filter(i -> !(plan(entries.get(i), found.below().get(i)) instanceof Plan.InSync))
            .boxed()
            .toList();
    List<Integer> replaced =
        differing.stream()
            .filter(i -> found.below().get(i).entry() instanceof FileEntry.Present)
            .toList();
    boolean isWhole = differing.size() - replaced.size() <= UndoScope.MAX_ENTRIES;
    return UndoScope.ofFiles(
            (isWhole ? differing : replaced).stream().map(i -> path(entries.get(i))))
        .completeIf(isWhole);
  }
}
