package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FilePlacement;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.remote.Exec;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a file on the host the same as one beside the playbook, as a text, or as another there. */
public final class CopyModule
    implements TaskModule<CopySpec, CopyFound>,
        ChangesFiles<CopySpec>,
        Reversible<CopySpec, CopyFound>,
        ShowsLines<CopySpec, CopyFound>,
        Creation.Source<CopySpec, CopyFound> {

  @Override
  public ModuleInfo<CopySpec> info() {
    return ModuleInfo.of(
            "copy",
            CopySpec.class,
            "Copies a file or a directory to the host, or writes a given text into a file.")
        .with(ModuleTrait.CREATES_FILES);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(CopySpec spec) {
    RemotePath dest = spec.dest().path();
    Permissions access = spec.access().ofSource(Permissions.NEW_FILE);
    PathUse.Access use = spec.force() ? PathUse.Access.WRITES : PathUse.Access.CREATES;
    // A directory that it makes may be one that the next task has found missing.
    Footprint.Reach reach =
        spec.parents() ? Footprint.Reach.NAMED_FILES : Footprint.Reach.NOTHING_ELSE;
    return switch (spec.src().orElse(null)) {
      case null -> access.footprint(PathUse.of(use, dest)).with(reach);
      case FileSource.Upload file -> spec.dest().footprint(access, use, file.name()).with(reach);
      case FileSource.Folder folder ->
          access.footprint(
              PathUse.of(use, folder.contents() ? dest : dest.child(folder.name())).withTree(true));
      case FileSource.OnHost source ->
          access.footprint(PathUse.of(use, dest).withTree(true)).readsTree(source.path());
    };
  }

  @Override
  public Findings findings(CopySpec spec, CopyFound found) {
    if (spec.src().orElse(null) instanceof FileSource.Folder) {
      return Findings.NONE;
    }
    Findings findings = Findings.NONE.with(spec.dest().path(), found.at().finding());
    if (spec.src().orElse(null) instanceof FileSource.OnHost source) {
      return findings.with(source.path(), found.source().orElseThrow().finding());
    }
    return spec.src()
        .flatMap(src ->
            found
                .inside()
                .map(inside ->
                    findings.with(spec.dest().path().child(src.name()), inside.finding())))
        .orElse(findings);
  }

  @Override
  public Probe<CopyFound> probe(CopySpec spec) {
    return CopyFound.probe(spec, true);
  }

  @Override
  public Probe<CopyFound> probeWithoutResult(CopySpec spec) {
    return CopyFound.probe(spec, false);
  }

  @Override
  public List<ChangedPath> targets(CopySpec spec) {
    return List.of(
        spec.options(spec.dest().path(), Permissions.NEW_FILE)
            .target(spec.src().map(FileSource::name)));
  }

  @Override
  public CopyFound withPrerequisites(CopySpec spec, CopyFound found, EarlierTasks earlier) {
    if (spec.src().orElse(null) instanceof FileSource.Folder) {
      return found;
    }
    RemotePath dest = spec.dest().path();
    boolean isFolder =
        found.isFolder()
            || (spec.src().isPresent()
                && found.at().entry() instanceof FileEntry.Missing
                && earlier.makeDirectoryOf(dest));
    return new CopyFound(
        found.at().withDirectory(dest, earlier),
        isFolder,
        found
            .inside()
            .map(inside ->
                isFolder
                    ? inside.withDirectory(dest.child(spec.src().orElseThrow().name()), earlier)
                    : inside),
        found.source(),
        found.below(),
        found.digests(),
        found.difference(),
        found.parents());
  }

  @Override
  public Plan<CopyFound> plan(CopySpec spec, CopyFound found) {
    if (spec.src().orElse(null) instanceof FileSource.Folder folder) {
      return withParents(spec, found, new CopyTree(spec, folder).plan(found));
    }
    if (spec.src().orElse(null) instanceof FileSource.OnHost onHost && isDirectory(found)) {
      return withParents(spec, found, new HostTree(spec, onHost).plan(found));
    }
    Optional<FilePlacement.ContentSource> supply = contentSource(spec, found);
    if (supply.isEmpty()) {
      return missingSource(spec, found);
    }
    RemotePath path = path(spec, found);
    FilePlacement placing =
        new FilePlacement(spec.options(path, sourceMode(spec, found)), supply.get(), spec.force());
    return path.equals(spec.dest().path())
        ? placing
            .plan(found.at(), spec.newParents())
            .map(at -> new CopyFound(at, found.isFolder(), found.inside(), found.source()))
        : placing
            .plan(found.inside().orElseThrow(), spec.newParents())
            .map(inside ->
                new CopyFound(found.at(), found.isFolder(), Optional.of(inside), found.source()));
  }

  @Override
  public List<Creation> creations(CopySpec spec, CopyFound found) {
    RemotePath dest = spec.dest().path();
    List<Creation> all = new ArrayList<>();
    boolean isLink = found.at().entry() instanceof FileEntry.Link;
    if (spec.follow() != isLink) {
      all.add(
          Creation.of(
                  "The task has replaced the symbolic link %s already".formatted(dest),
                  spec.follow(),
                  "Make the link again with the module file.")
              .with("follow", spec.follow(), Creation.Found.UNKNOWN)
              .onlyIfWitnessed());
    }
    boolean isContents =
        spec.src().orElse(null) instanceof FileSource.Folder folder && folder.contents();
    boolean isDest = isContents || spec.dest().folder();
    if (spec.directoryMode().isPresent() && (isDest || spec.parents())) {
      FileEntry directory = isDest ? found.at().entry() : found.at().folder();
      boolean hasMode =
          directory instanceof FileEntry.Directory(FileAttributes is)
              && spec.directoryMode().get().applyTo(is.mode(), true).equals(is.mode());
      all.add(
          Creation.of(
                  "The directory %s exists already".formatted(isDest ? dest : dest.parent()),
                  directory instanceof FileEntry.Present,
                  "It keeps its mode; set that with the module file.")
              .with("directory_mode", spec.directoryMode(), Creation.Found.sameIf(hasMode)));
    }
    return all;
  }

  /** Makes the directories above the copy of a directory. */
  private static Plan<CopyFound> withParents(CopySpec spec, CopyFound found, Plan<CopyFound> tree) {
    return spec.parents() && found.at().folder() instanceof FileEntry.Missing
        ? ParentDirectories.before(tree, spec.dest().path(), spec.directoryMode())
        : tree;
  }

  private static FileMode sourceMode(CopySpec spec, CopyFound found) {
    return spec.src().orElse(null) instanceof FileSource.Upload upload
        ? upload.mode()
        : found
            .source()
            .flatMap(source ->
                source.entry() instanceof FileEntry.Present present
                    ? Optional.of(present.attributes().mode())
                    : Optional.empty())
            .orElse(Permissions.NEW_FILE);
  }

  /** Into the directory when the destination is one, else the destination itself. */
  private static RemotePath path(CopySpec spec, CopyFound found) {
    boolean into = spec.dest().folder() || found.isFolder();
    return into && spec.src().isPresent()
        ? spec.dest().path().child(spec.src().get().name())
        : spec.dest().path();
  }

  /** Returns whether src ends with a slash, so that dest gets no entry of its name. */
  private static boolean copiesContents(CopySpec spec) {
    return switch (spec.src().orElse(null)) {
      case FileSource.Folder folder -> folder.contents();
      case FileSource.OnHost(RemotePath _, boolean contents) -> contents;
      case null, default -> false;
    };
  }

  private static Optional<FilePlacement.ContentSource> contentSource(
      CopySpec spec, CopyFound found) {
    Optional<Content> sent =
        spec.src()
            .flatMap(src ->
                src instanceof FileSource.Upload(String _, Content content, var _)
                    ? Optional.of(content)
                    : Optional.empty())
            .or(spec::content);
    return sent.isPresent()
        ? Optional.of(new FilePlacement.FromController(sent.get(), Optional.empty()))
        : spec.src()
            .flatMap(src ->
                src instanceof FileSource.OnHost(RemotePath path, boolean _)
                    ? found
                        .source()
                        .flatMap(TargetFile::digest)
                        .map(digest -> new FilePlacement.FromHost(path, digest))
                    : Optional.empty());
  }

  private static Plan<CopyFound> missingSource(CopySpec spec, CopyFound found) {
    RemotePath source = ((FileSource.OnHost) spec.src().orElseThrow()).path();
    return found.source().orElseThrow().entry() instanceof FileEntry.Present present
        ? Plan.failed(FileProblems.wrongKind(source, "file", present, "Only files can be copied."))
        : Plan.blocked(
            FileProblems.missingFile(
                source, "It is copied on the host, because the task has \"remote_src: true\"."));
  }

  @Override
  public Map<String, Value> result(CopySpec spec, CopyFound found, List<Exec> ran) {
    RemotePath path = copiesContents(spec) ? spec.dest().path() : path(spec, found);
    TargetFile spot =
        path.equals(spec.dest().path()) ? found.at() : found.inside().orElse(found.at());
    Map<String, Value> result = spot.entry().result(path);
    result.putAll(found.digests());
    spec.src()
        .ifPresent(src ->
            result.put(
                "src",
                Value.text(
                    src instanceof FileSource.OnHost onHost ? onHost.path().value() : src.name())));
    return result;
  }

  @Override
  public List<Thing> things(CopySpec spec, CopyFound found) {
    List<Thing> things = new ArrayList<>(found.parents().things());
    if (spec.src().orElse(null) instanceof FileSource.Folder folder) {
      things.addAll(new CopyTree(spec, folder).things(found));
    }
    return things;
  }

  @Override
  public Optional<UndoScope> undoScope(CopySpec spec, CopyFound before, CopyFound after) {
    if (spec.src().orElse(null) instanceof FileSource.OnHost onHost && isDirectory(before)) {
      // The step changes the top of the copy before it saves what is below.
      Stream<RemotePath> top = Stream.of(new HostTree(spec, onHost).root());
      return Optional.of(UndoScope.of(footprint(spec)).and(PathUse.Access.DIRECTORY, top));
    }
    return spec.src().orElse(null) instanceof FileSource.Folder folder
            && spec.labels().equals(FileLabels.NONE)
        ? Optional.of(new CopyTree(spec, folder).undoScope(before))
        : Optional.empty();
  }

  private static boolean isDirectory(CopyFound found) {
    return found.source().orElseThrow().entry() instanceof FileEntry.Directory;
  }

  @Override
  public List<Lines> lines(CopySpec spec, CopyFound found, Change change) {
    if (!(spec.src().orElse(null) instanceof FileSource.OnHost source)) {
      return List.of();
    }
    return switch (change.property()) {
      case "content" -> List.of(new Lines.Copied(source.path(), path(spec, found)));
      case "files" -> List.of(new HostTree(spec, source).lines());
      default -> List.of();
    };
  }

  @Override
  public Optional<Hints> hints(CopySpec spec, CopyFound found) {
    Optional<FileMode> declared =
        spec.access().ofSource(Permissions.NEW_FILE).modeFor(Permissions.NEW_FILE, false);
    return spec.src()
        .map(source ->
            switch (source) {
              case FileSource.Upload file ->
                  new Hints(
                      file.name(),
                      declared
                          .filter(_ -> !spec.access().preservesMode())
                          .or(() -> Optional.of(file.mode())),
                      declared.isPresent(),
                      List.of());
              case FileSource.OnHost file -> new Hints(file.path().value(), declared);
              case FileSource.Folder _ -> new Hints("", declared);
            });
  }
}
