package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.dialect.AnsibleRule;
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
import dev.plumb.module.internal.CopiesFromDelegate;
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

/**
 * Copies a directory to the host and keeps both identical. Only files that are on a host need
 * {@link Rsync}.
 */
public final class SynchronizeModule
    implements TaskModule<SynchronizeModule.Spec, SynchronizeModule.Found>,
        ChangesFiles<SynchronizeModule.Spec>,
        CopiesFromDelegate {

  /** The direction. */
  enum Mode {
    PUSH,
    PULL
  }

  record Spec(
      @Arg(
              doc =
                  "The file or directory next to the playbook or in the role's files. With a slash"
                      + " at the end, only the contents of the directory are meant.",
              example = "site/",
              from = Arg.Source.FILE,
              onHostWhen = "remote_src mode=pull")
          FileSource src,
      @Arg(doc = "The path on the host.", example = "/srv/site") Destination dest,
      @Arg(doc = "Whether to remove files that src does not have.") boolean delete,
      @Arg(doc = "Whether to omit files and directories that the host does not have.")
          boolean existingOnly,
      @Arg(doc = "Whether to copy what links in src lead to, instead of the links.")
          boolean copyLinks,
      @Arg(
              doc = "With peer: push copies to it, pull from it.",
              example = "push",
              defaultValue = "push")
          Mode mode,
      @Arg(
              doc =
                  "Options of rsync. Without remote_src, --exclude=PATTERN omits files; others are errors, except"
                      + " for those without an effect on the files.",
              example = "['--exclude=.git']")
          List<String> rsyncOpts,
      RsyncOptions ignored,
      @Canonical.Added Rsync.Args rsync,
      @Canonical.Added Language language) {

    Spec {
      if (!rsync.remoteSrc()) {
        var _ = new RsyncExcludes(rsyncOpts);
        if (mode == Mode.PULL) {
          throw new IllegalArgumentException(
              "cannot pull to the control machine; use \"fetch\", or name the receiving host in \"delegate_to\"");
        }
      }
    }

    /** Stored digests have the name of the component, so it cannot change. */
    RsyncOptions options() {
      return ignored;
    }

    /** Returns whether an upload goes without a feature. Outside Ansible content, it has all. */
    private boolean omits(boolean feature) {
      return !feature && AnsibleRule.UPLOAD_FOLLOWS_RSYNC_OPTIONS.appliesTo(language);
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
      if (rsyncOpts.isEmpty() && options().links()) {
        return tree;
      }
      Predicate<String> excluded = excluded();
      return new FileTree(
          tree.name(),
          tree.entries().stream()
              .filter(entry -> !(entry instanceof FileTree.Entry.Link && omits(options().links())))
              .filter(
                  entry ->
                      !excluded.test(
                          entry.path() + (entry instanceof FileTree.Entry.Folder ? "/" : "")))
              .toList());
    }

    /** The same as a task of module {@code copy}, which does all but the removal. */
    CopySpec copy() {
      return copy(Optional.of(new ModeChange.Copied(Optional.empty())));
    }

    private CopySpec copy(Optional<ModeChange.Copied> fileMode) {
      return new CopySpec(
          dest,
          Optional.of(
              src instanceof FileSource.Folder(var name, var contents, var tree, var links)
                  ? new FileSource.Folder(name, contents, included(tree), included(links))
                  : src),
          true,
          Optional.empty(),
          false,
          new CopiedPermissions(fileMode, Optional.empty(), Optional.empty()),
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

  /** What to copy, and how rsync transports it. */
  record RsyncOptions(
      @Arg(
              doc = "In Ansible content: the default of the next six arguments.",
              defaultValue = "true")
          boolean archive,
      @Arg(
              doc = "Whether to copy directories.",
              defaultValue = "true",
              ansibleDefaultFrom = "archive")
          boolean recursive,
      @Arg(
              doc = "Whether to copy symbolic links.",
              defaultValue = "true",
              ansibleDefaultFrom = "archive")
          boolean links,
      @Arg(
              doc = "Whether existing files get the mode of their source.",
              defaultValue = "true",
              ansibleDefaultFrom = "archive")
          boolean perms,
      @Arg(
              doc = "With remote_src: whether to copy modification times.",
              defaultValue = "false",
              ansibleDefault = "true",
              ansibleDefaultFrom = "archive")
          boolean times,
      @Arg(
              doc = "With remote_src: whether to copy owners.",
              defaultValue = "false",
              ansibleDefault = "true",
              ansibleDefaultFrom = "archive")
          boolean owner,
      @Arg(
              doc = "With remote_src: whether to copy groups.",
              defaultValue = "false",
              ansibleDefault = "true",
              ansibleDefaultFrom = "archive")
          boolean group,
      @Arg(
              doc =
                  "With remote_src and times: whether to compare files by digest, as in all other cases.")
          boolean checksum,
      @Arg(doc = "With peer: whether to compress the transfer.", defaultValue = "true")
          boolean compress,
      @Arg(doc = "With remote_src: whether to keep partly copied files.") boolean partial,
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: the SSH configuration of the host applies.")
          boolean useSshArgs,
      @Arg(doc = "Whether to log in as the user that peer names.", defaultValue = "true")
          boolean setRemoteUser,
      @Arg(doc = "The command that starts rsync on the peer.", example = "sudo rsync")
          Optional<String> rsyncPath,
      @Canonical.Added
          @Arg(
              doc = "With remote_src: whether to rename all new files at the end (default: true).",
              example = "false")
          Optional<Boolean> delayUpdates,
      @Canonical.Added
          @Arg(
              doc = "With remote_src: the seconds without data after which rsync fails.",
              example = "60")
          Optional<Integer> rsyncTimeout,
      @Canonical.Added @Arg(doc = "The SSH port of the peer.", example = "22")
          Optional<Integer> destPort,
      @Canonical.Added
          @Arg(
              doc = "The key for the peer, on the host that runs rsync.",
              example = "~/.ssh/deploy")
          Optional<String> privateKey,
      @Canonical.Added
          @Arg(
              doc = "Whether ssh verifies the host key of the peer (default: true).",
              example = "false")
          Optional<Boolean> verifyHost,
      @Canonical.Added @Arg(doc = "Whether ssh can share its connection to the peer.")
          boolean sshConnectionMultiplexing) {}

  /** What a probe finds. */
  sealed interface Found permits Uploaded, Rsync.DryRun {}

  /**
   * What the host has.
   *
   * @param others the paths below the directory; those of directories end with a slash
   */
  record Uploaded(CopyFound copy, Set<String> others) implements Found {}

  private final CopyModule copy = new CopyModule();

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "synchronize",
            Spec.class,
            "Copies a directory to the host and keeps both identical. Files of the control machine need no rsync.")
        .with(ModuleTrait.USES_OWN_HOST);
  }

  @Override
  public Footprint footprint(Spec spec) {
    if (spec.rsync().remoteSrc()) {
      return new Rsync(spec).footprint();
    }
    return copy.footprint(spec.copy()).with(Footprint.Reach.NAMED_FILES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    if (spec.rsync().remoteSrc()) {
      return new Rsync(spec).probe();
    }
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
    return copy.probeWithoutResult(spec.copy()).and(others, Uploaded::new);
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
    return spec.rsync().remoteSrc() ? List.of() : copy.targets(spec.copy());
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    return switch (found) {
      case Rsync.DryRun run -> new Rsync(spec).plan(run);
      case Uploaded files -> planUpload(spec, files);
    };
  }

  /** rsync verifies its transfer, and a source on a host may have changed since. */
  @Override
  public Plan<Found> recheck(Spec spec, Found after) {
    return after instanceof Rsync.DryRun ? Plan.inSync() : plan(spec, after);
  }

  private Plan<Found> planUpload(Spec spec, Uploaded found) {
    // A pattern can match the source itself.
    if (spec.excluded().test("")
        || (spec.src() instanceof FileSource.Folder && spec.omits(spec.options().recursive()))) {
      return Plan.inSync();
    }
    List<String> surplus =
        spec.cleaned().map(folder -> surplus(spec, folder, found.others())).orElse(List.of());
    Set<String> rest = new TreeSet<>(found.others());
    rest.removeIf(path -> surplus.stream().anyMatch(gone -> isWithin(path, gone)));
    Plan<CopyFound> copying = copying(spec, found.copy());
    if (surplus.isEmpty()
        || !(copying instanceof Plan.InSync || copying instanceof Plan.Needed<CopyFound>)) {
      return copying.map(after -> new Uploaded(after, rest));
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
    return Plan.of(changes, new Uploaded(after, rest));
  }

  private Plan<CopyFound> copying(Spec spec, CopyFound found) {
    CopySpec all = spec.copy();
    boolean keepsModes = spec.omits(spec.options().perms());
    if (all.src().orElseThrow() instanceof FileSource.Folder folder) {
      return spec.existingOnly() || keepsModes
          ? new CopyTree(all, folder, spec.existingOnly(), keepsModes).plan(found)
          : copy.plan(all, found);
    }
    TargetFile at = found.isFolder() ? found.inside().orElseThrow() : found.at();
    if (keepsModes && at.entry() instanceof FileEntry.Regular) {
      return copy.plan(spec.copy(Optional.empty()), found);
    }
    return !spec.existingOnly() || at.entry() instanceof FileEntry.Present
        ? copy.plan(all, found)
        : Plan.inSync();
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
    return found instanceof Uploaded files
        ? copy.result(spec.copy(), files.copy(), ran)
        : new Rsync(spec).result(ran);
  }
}
