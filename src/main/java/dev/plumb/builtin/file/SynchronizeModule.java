package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.CopiedPermissions;
import dev.plumb.host.files.Destination;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.ValidationCommand;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Copies a directory to the host and keeps both identical, without rsync. */
public final class SynchronizeModule
    implements TaskModule<SynchronizeModule.Spec, SynchronizeModule.Found>,
        ChangesFiles<SynchronizeModule.Spec> {

  /** The direction. */
  enum Mode {
    PUSH
  }

  record Spec(
      @Arg(
              doc =
                  "The file or directory next to the playbook or in the role's files. With a slash"
                      + " at the end, only the contents of the directory are meant.",
              example = "site/",
              from = Arg.Source.FILE)
          FileSource src,
      @Arg(doc = "The path on the host.", example = "/srv/site") Destination dest,
      @Arg(doc = "Whether to remove files that src does not have.") boolean delete,
      @Arg(doc = "Whether to omit files and directories that the host does not have.")
          boolean existingOnly,
      @Arg(doc = "Whether to copy what links in src lead to, instead of the links.")
          boolean copyLinks,
      @Arg(doc = "The direction; only push is supported.", example = "push", defaultValue = "push")
          Mode mode,
      @Arg(
              doc =
                  "Options of rsync. --exclude=PATTERN omits files; others are errors, except"
                      + " for those without an effect on the files.",
              example = "['--exclude=.git']")
          List<String> rsyncOpts,
      RsyncOptions ignored) {

    Spec {
      var _ = new RsyncExcludes(rsyncOpts);
    }

    /** Returns a test for paths below the source; those of directories end with a slash. */
    private Predicate<String> excluded() {
      RsyncExcludes excludes = new RsyncExcludes(rsyncOpts);
      String name = src.name().replaceFirst(".*/(?=.)", "");
      String start =
          src instanceof FileSource.Folder folder ? (folder.contents() ? "" : name + "/") : name;
      return path -> excludes.matches(start + path);
    }

    private FileTree included(FileTree tree) {
      if (rsyncOpts.isEmpty()) {
        return tree;
      }
      Predicate<String> excluded = excluded();
      return new FileTree(
          tree.name(),
          tree.entries().stream()
              .filter(
                  entry ->
                      !excluded.test(
                          entry.path() + (entry instanceof FileTree.Entry.Folder ? "/" : "")))
              .toList());
    }

    /** The same as a task of module {@code copy}, which does all but the removal. */
    CopySpec copy() {
      return new CopySpec(
          dest,
          Optional.of(
              src instanceof FileSource.Folder(var name, var contents, var tree, var links)
                  ? new FileSource.Folder(name, contents, included(tree), included(links))
                  : src),
          true,
          Optional.empty(),
          false,
          new CopiedPermissions(
              Optional.of(new ModeChange.Copied(Optional.empty())),
              Optional.empty(),
              Optional.empty()),
          Optional.empty(),
          Optional.of(copyLinks),
          true,
          false,
          Optional.empty(),
          new WriteOptions(false, false),
          new ValidationCommand.Option(Optional.empty()),
          FileLabels.NONE,
          Language.FREEMARKER);
    }

    /** The directory whose other files are removed, if any. */
    Optional<FileSource.Folder> cleaned() {
      return delete && copy().src().orElseThrow() instanceof FileSource.Folder folder
          ? Optional.of(folder)
          : Optional.empty();
    }

    RemotePath root(FileSource.Folder folder) {
      return folder.contents() ? dest.path() : dest.path().child(folder.name());
    }
  }

  /** Arguments about the transport, which plumb's own connection replaces. */
  record RsyncOptions(
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: modes and links are always copied,"
                      + " owners and times never.",
              defaultValue = "true")
          boolean archive,
      @Arg(doc = "Accepted; see archive.", defaultValue = "true") boolean recursive,
      @Arg(doc = "Accepted; see archive.", defaultValue = "true") boolean links,
      @Arg(doc = "Accepted; see archive.", defaultValue = "true") boolean perms,
      @Arg(doc = "Accepted; see archive.", defaultValue = "false") boolean times,
      @Arg(doc = "Accepted; see archive.", defaultValue = "false") boolean owner,
      @Arg(doc = "Accepted; see archive.", defaultValue = "false") boolean group,
      @Arg(doc = "Accepted; ignored: files are always compared by digest.") boolean checksum,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", defaultValue = "true")
          boolean compress,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.") boolean partial,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.") boolean useSshArgs,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", defaultValue = "true")
          boolean setRemoteUser,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "sudo rsync")
          Optional<String> rsyncPath,
      @Canonical.Added @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "false")
          Optional<Boolean> delayUpdates,
      @Canonical.Added @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "60")
          Optional<Integer> rsyncTimeout,
      @Canonical.Added
          @Arg(doc = "Accepted; ignored: the connection of the task is used.", example = "22")
          Optional<Integer> destPort,
      @Canonical.Added @Arg(doc = "Accepted; see dest_port.", example = "~/.ssh/deploy")
          Optional<String> privateKey,
      @Canonical.Added @Arg(doc = "Accepted; see dest_port.") boolean verifyHost,
      @Canonical.Added @Arg(doc = "Accepted; see dest_port.") boolean sshConnectionMultiplexing) {}

  /**
   * What the host has.
   *
   * @param others the paths below the directory; those of directories end with a slash
   */
  record Found(CopyFound copy, Set<String> others) {}

  private final CopyModule copy = new CopyModule();

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "synchronize",
            Spec.class,
            "Copies a directory to the host and keeps both identical, without rsync.")
        .with(ModuleTrait.USES_OWN_HOST);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return copy.footprint(spec.copy()).with(Footprint.Reach.NAMED_FILES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    Probe<Set<String>> others =
        spec.cleaned()
            .map(
                folder ->
                    Probe.of(
                        Command.of(
                            "find",
                            "-H",
                            spec.root(folder).value(),
                            "-mindepth",
                            "1",
                            "-printf",
                            "%y%P\\0"),
                        SynchronizeModule::paths))
            .orElse(Probe.constant(Set.of()));
    return copy.probeWithoutResult(spec.copy()).and(others, Found::new);
  }

  private static Reading<Set<String>> paths(Exec.Exited find) {
    if (!find.succeeded() && !FileErrors.isMissing(find)) {
      return Reading.unreadable("The directory could not be read: " + find.err().strip());
    }
    Set<String> paths = new TreeSet<>();
    for (String record : find.out().split("\0")) {
      if (!record.isEmpty()) {
        paths.add(record.substring(1) + (record.startsWith("d") ? "/" : ""));
      }
    }
    return Reading.of(paths);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return copy.targets(spec.copy());
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    // A pattern can match the source itself.
    if (spec.excluded().test("")) {
      return Plan.inSync();
    }
    List<String> surplus =
        spec.cleaned().map(folder -> surplus(spec, folder, found.others())).orElse(List.of());
    Set<String> rest = new TreeSet<>(found.others());
    rest.removeIf(path -> surplus.stream().anyMatch(gone -> isWithin(path, gone)));
    Plan<CopyFound> copying = copying(spec, found.copy());
    if (surplus.isEmpty()
        || !(copying instanceof Plan.InSync || copying instanceof Plan.Needed<CopyFound>)) {
      return copying.map(after -> new Found(after, rest));
    }
    List<Change> changes = new ArrayList<>();
    CopyFound after = found.copy();
    if (copying instanceof Plan.Needed<CopyFound>(List<Change> needed, CopyFound expected)) {
      changes.addAll(needed);
      after = expected;
    }
    RemotePath root = spec.root(spec.cleaned().orElseThrow());
    changes.add(
        Change.of(
            "other files",
            String.join(", ", surplus),
            "absent",
            surplus.stream()
                .map(path -> FileCommands.remove(root.child(path), path.endsWith("/")))
                .toArray(Step[]::new)));
    return Plan.of(changes, new Found(after, rest));
  }

  private Plan<CopyFound> copying(Spec spec, CopyFound found) {
    CopySpec all = spec.copy();
    if (!spec.existingOnly()) {
      return copy.plan(all, found);
    }
    if (all.src().orElseThrow() instanceof FileSource.Folder folder) {
      return new CopyTree(all, folder, true).plan(found);
    }
    TargetFile at = found.isFolder() ? found.inside().orElseThrow() : found.at();
    return at.entry() instanceof FileEntry.Present ? copy.plan(all, found) : Plan.inSync();
  }

  /** Returns what only the host has; of a directory that is removed, only the directory itself. */
  private static List<String> surplus(Spec spec, FileSource.Folder folder, Set<String> others) {
    Set<String> wanted = new HashSet<>();
    (spec.copyLinks() ? folder.tree() : folder.links())
        .entries()
        .forEach(entry -> wanted.add(entry.path()));
    // As with rsync, files that are left out stay, and so do their directories.
    List<String> kept = others.stream().filter(spec.excluded()).toList();
    List<String> surplus = new ArrayList<>();
    for (String path : others) {
      if (!wanted.contains(name(path))
          && kept.stream().noneMatch(other -> isWithin(other, path))
          && surplus.stream().noneMatch(gone -> isWithin(path, gone))) {
        surplus.add(path);
      }
    }
    return surplus;
  }

  private static String name(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  private static boolean isWithin(String path, String folder) {
    return path.equals(folder) || (folder.endsWith("/") && path.startsWith(folder));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return copy.result(spec.copy(), found.copy(), ran);
  }
}
