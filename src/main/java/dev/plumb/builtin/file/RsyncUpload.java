package dev.plumb.builtin.file;

import dev.plumb.builtin.file.SynchronizeModule.Found;
import dev.plumb.builtin.file.SynchronizeModule.Uploaded;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ArgContext;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Step;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans for files of the control machine what rsync would do, with the steps of module {@code
 * copy}.
 */
final class RsyncUpload {
  private static final String OBSTACLES = "files of another type";

  private final SynchronizeModule.Spec spec;
  private final UploadOptions flags;
  private final RsyncFilter sender;

  /** What no rule excludes, with the links that the task does not copy. */
  private final List<FileTree.Entry> listed = new ArrayList<>();

  RsyncUpload(SynchronizeModule.Spec spec) {
    this.spec = spec;
    this.flags = spec.uploadOptions();
    this.sender = senderFilter(spec.src(), flags);
    if (spec.files() instanceof FileSource.Folder folder) {
      Set<String> excluded = new HashSet<>();
      for (FileTree.Entry entry : (spec.copyLinks() ? folder.tree() : folder.links()).entries()) {
        if (excluded.contains(RsyncFilter.parent(path(entry))) || sender.excludes(path(entry))) {
          excluded.add(path(entry));
        } else {
          listed.add(entry);
        }
      }
    }
  }

  /**
   * @throws IllegalArgumentException for an option or a rule that plumb does not have
   */
  static RsyncFilter senderFilter(ArgContext.WithDirectories source, UploadOptions options) {
    return new RsyncFilter(
        new RsyncFilter.Texts(filterFiles(source.src()), source.filesAbove()),
        options.rules(),
        start(source.src()),
        true);
  }

  private static Map<String, String> filterFiles(FileSource source) {
    Map<String, String> texts = new HashMap<>();
    if (source instanceof FileSource.Folder folder) {
      for (FileTree.Entry entry : folder.tree().entries()) {
        if (entry instanceof FileTree.Entry.File file
            && file.path().endsWith(RsyncFilter.FILE)
            && ("/" + file.path()).endsWith("/" + RsyncFilter.FILE)) {
          if (!(file.content() instanceof Content.Inline(Bytes bytes))) {
            throw Unsupported.limit("a filter file as large as " + file.path());
          }
          texts.put(file.path(), bytes.text());
        }
      }
    }
    return texts;
  }

  private static String start(FileSource source) {
    String name = source.name().replaceFirst(".*/(?=.)", "");
    return source instanceof FileSource.Folder folder
        ? (folder.contents() ? "" : name + "/")
        : name;
  }

  private static String path(FileTree.Entry entry) {
    return entry instanceof FileTree.Entry.Folder ? entry.path() + "/" : entry.path();
  }

  /** Returns whether it goes without a part of rsync's {@code --archive}. */
  private boolean omits(boolean feature) {
    return !feature && !flags.has("--archive|-\\w*a\\w*");
  }

  private boolean omitsModes() {
    return omits(spec.options().perms()) || flags.has("--no-p(erms)?");
  }

  /** Returns the source if it is a file, with the mode that it must get. */
  private FileSource file() {
    if (!(spec.files() instanceof FileSource.Upload(String name, Content content, FileMode mode))) {
      return spec.files();
    }
    FileMode asked = flags.mode(mode, false);
    // Without the modes, a new file gets the usual umask.
    return new FileSource.Upload(
        name, content, omitsModes() ? new FileMode(asked.bits() & 0755) : asked);
  }

  private List<FileTree.Entry> copied() {
    boolean omitsLinks = omits(spec.options().links());
    return listed.stream()
        .filter(entry -> !(omitsLinks && entry instanceof FileTree.Entry.Link))
        .map(entry ->
            entry instanceof FileTree.Entry.File(String path, Content content, FileMode mode)
                ? new FileTree.Entry.File(path, content, flags.mode(mode, false))
                : entry)
        .toList();
  }

  /** Returns the same as a task of module {@code copy}, which does all but the removal. */
  CopySpec copy() {
    if (!(spec.files() instanceof FileSource.Folder folder)) {
      return spec.copy(file(), true);
    }
    FileTree tree = new FileTree(folder.tree().name(), copied());
    return spec.copy(new FileSource.Folder(folder.name(), folder.contents(), tree, tree), true);
  }

  private RemotePath root(FileSource.Folder folder) {
    return folder.contents() ? spec.dest().path() : spec.dest().path().child(folder.name());
  }

  Probe<Found> probe() {
    return new CopyModule()
        .probeWithoutResult(copy())
        .and(
            spec.deletes() && spec.files() instanceof FileSource.Folder folder
                ? ReceiverTree.probe(root(folder))
                : Probe.constant(ReceiverTree.EMPTY),
            Uploaded::new);
  }

  Plan<Found> plan(Uploaded found) {
    if (!ignoredArguments().isEmpty()
        && !AnsibleRule.UPLOAD_AS_BY_RSYNC.appliesTo(spec.language())) {
      return Plan.failed(
          LintRule.MISREAD_VALUE.summary(),
          "plumb copies files of the control machine without rsync, so it cannot follow: %s. Remove these arguments. For another owner, add --chown=USER:GROUP to rsync_opts."
              .formatted(String.join(", ", ignoredArguments())));
    }
    // A pattern can match the source itself.
    if (!start(spec.files()).isEmpty() && sender.excludes("")) {
      return Plan.inSync();
    }
    CopySpec copy = copy();
    Plan<CopyFound> plan =
        copy.src().orElseThrow() instanceof FileSource.Folder folder
            ? planTree(copy, folder, found)
            : planFile(found.copy());
    return plan.map(after -> new Uploaded(after, ReceiverTree.EMPTY));
  }

  private Plan<CopyFound> planFile(CopyFound found) {
    FileEntry at = (found.isFolder() ? found.inside().orElseThrow() : found.at()).entry();
    boolean keepsMode = omitsModes() && at instanceof FileEntry.Regular;
    return !spec.existingOnly() || at instanceof FileEntry.Present
        ? new CopyModule().plan(spec.copy(file(), !keepsMode), found)
        : Plan.inSync();
  }

  private Plan<CopyFound> planTree(CopySpec copy, FileSource.Folder folder, Uploaded found) {
    if (omits(spec.options().recursive())) {
      return Plan.inSync();
    }
    Set<String> surplus;
    try {
      surplus = new LinkedHashSet<>(surplus(found.tree()));
    } catch (IllegalArgumentException e) {
      return Plan.failed(
          Diagnostic.error(
              "Filter rule not supported",
              "The module synchronize %s on the host, in or above %s. Rewrite the rule with + or -."
                  .formatted(e.getMessage(), root(folder))));
    }
    // What has the name of an entry, but another type, must go first.
    List<String> obstacles = new ArrayList<>();
    List<TargetFile> below = new ArrayList<>(found.copy().below());
    for (int i = 1; i < below.size(); i++) {
      FileTree.Entry entry = folder.tree().entries().get(i - 1);
      TargetFile now = below.get(i);
      boolean isDirectory = entry instanceof FileTree.Entry.Folder;
      boolean isObstacle =
          (isDirectory
                  ? now.entry() instanceof FileEntry.Regular
                  : surplus.remove(entry.path() + "/"))
              && !spec.existingOnly();
      if (isObstacle) {
        obstacles.add(entry.path() + (isDirectory ? "" : "/"));
      }
      if (isObstacle || now.entry() instanceof FileEntry.Obstructed) {
        below.set(i, new TargetFile(new FileEntry.Missing(), now.folder(), Optional.empty()));
      }
    }
    CopyFound after = found.copy().with(below);
    Plan<CopyFound> copying = tree(copy, folder, below).plan(after);
    List<Change> changes = new ArrayList<>(removal(OBSTACLES, root(folder), obstacles));
    if (copying instanceof Plan.Needed<CopyFound>(List<Change> needed, CopyFound expected)) {
      changes.addAll(needed);
      after = expected;
    } else if (!(copying instanceof Plan.InSync)) {
      return copying;
    }
    changes.addAll(removal("other files", root(folder), surplus));
    return Plan.of(changes, after);
  }

  private CopyTree tree(CopySpec copy, FileSource.Folder folder, List<TargetFile> below) {
    return new CopyTree(
        copy, folder, spec.existingOnly(), omitsModes(), directoryModes(folder, below));
  }

  /** Returns the entries that differ; empty if an undo needs the whole destination. */
  Optional<UndoScope> undoScope(Uploaded found) {
    CopySpec copy = copy();
    return copy.src().orElseThrow() instanceof FileSource.Folder folder
            && plan(found) instanceof Plan.Needed<Found>(List<Change> changes, _)
            && !changes.getFirst().property().equals(OBSTACLES)
        ? Optional.of(
            tree(copy, folder, found.copy().below())
                .undoScope(found.copy())
                .and(
                    PathUse.Access.REMOVES,
                    surplus(found.tree()).stream().map(root(folder)::child)))
        : Optional.empty();
  }

  private static List<Change> removal(String what, RemotePath root, Collection<String> paths) {
    return paths.isEmpty()
        ? List.of()
        : List.of(
            Change.of(
                what,
                String.join(", ", paths),
                "absent",
                paths.stream()
                    .map(path -> FileCommands.remove(root.child(path), path.endsWith("/")))
                    .toArray(Step[]::new)));
  }

  /** rsync deletes after the transfer, by the filter files that the host has by then. */
  private List<String> surplus(ReceiverTree host) {
    Set<String> sent = new HashSet<>();
    listed.forEach(entry -> sent.addAll(List.of(entry.path(), path(entry))));
    Map<String, String> inside = new HashMap<>(host.filters().inside());
    filterFiles(spec.files())
        .forEach((path, text) -> {
          if (sent.contains(path) && (!spec.existingOnly() || inside.containsKey(path))) {
            inside.put(path, text);
          }
        });
    return host.surplus(
        sent::contains,
        new RsyncFilter(
            new RsyncFilter.Texts(inside, host.filters().above()),
            flags.has("--delete-excluded")
                ? flags.rules().stream().filter(rule -> !rule.appliesToSender()).toList()
                : flags.rules(),
            start(spec.files()),
            false));
  }

  /**
   * Returns the modes that directories must get. Their owner keeps all rights, or could not fill
   * them.
   */
  private Map<String, FileMode> directoryModes(FileSource.Folder folder, List<TargetFile> below) {
    boolean exact = spec.usesSourceModes() && !omitsModes();
    Map<String, FileMode> modes = new HashMap<>();
    for (int i = 0; i < below.size(); i++) {
      FileTree.Entry entry =
          i == 0 ? new FileTree.Entry.Folder("") : folder.tree().entries().get(i - 1);
      FileMode mode = spec.src().modes().get(entry.path());
      if (!(entry instanceof FileTree.Entry.Folder)) {
        continue;
      }
      Optional<FileMode> asked = askedMode(mode, below.get(i).entry(), i == 0 && folder.contents());
      asked.ifPresent(bits -> modes.put(entry.path(), bits));
      if (mode == null || asked.isPresent() || flags.changesDirectoryModes()) {
        continue;
      }
      // The destination of DIRECTORY/ may be /etc. A directory can inherit the set-group-ID bit.
      if (!(below.get(i).entry() instanceof FileEntry.Directory old)
          || (exact
              && !(i == 0 && folder.contents())
              && ((old.attributes().mode().bits() ^ mode.bits()) & 01077) != 0)) {
        modes.put(entry.path(), new FileMode((mode.bits() & (exact ? 07777 : 0755)) | 0700));
      } else if (!omitsModes()
          && (old.attributes().mode().bits() & ~mode.bits() & 05) != 0
          && !FileRemoval.PROTECTED.contains(root(folder).child(entry.path()).value())) {
        // The files of a private directory can rely on its mode.
        modes.put(
            entry.path(), new FileMode(old.attributes().mode().bits() & (mode.bits() | 07700)));
      }
    }
    return modes;
  }

  /**
   * Returns the mode that a directory must get for --chmod and --chown.
   *
   * @param source null for 0755
   * @param isDest whether it is the destination of DIRECTORY/, which gets nothing from the source
   */
  private Optional<FileMode> askedMode(@Nullable FileMode source, FileEntry now, boolean isDest) {
    FileMode own = source == null ? Permissions.NEW_FOLDER : source;
    if (!(now instanceof FileEntry.Directory old)) {
      return Optional.of(
              new FileMode((flags.mode(own, true).bits() & (omitsModes() ? 0755 : 07777)) | 0700))
          .filter(_ -> flags.changesDirectoryModes());
    }
    FileMode found = old.attributes().mode();
    int asked = flags.mode(isDest ? found : own, true).bits() | 0700;
    // A directory can inherit the set-group-ID bit.
    if (flags.changesDirectoryModes()
        && !omitsModes()
        && ((found.bits() ^ asked) & (01777 | asked)) != 0) {
      return Optional.of(new FileMode(asked));
    }
    // The destination gets the owner only together with a mode.
    return Optional.of(found)
        .filter(_ -> isDest && (flags.owner().isPresent() || flags.group().isPresent()));
  }

  /**
   * Describes a directory that rsync would give its source's mode, if the task changes something.
   */
  Optional<String> keptDirectoryMode(Uploaded found) {
    if (omitsModes()
        || flags.changesDirectoryModes()
        || !(copy().src().orElseThrow() instanceof FileSource.Folder folder)) {
      return Optional.empty();
    }
    List<TargetFile> below = found.copy().below();
    Map<String, FileMode> followed = directoryModes(folder, below);
    for (int i = 0; i < below.size(); i++) {
      String path = i == 0 ? "" : folder.tree().entries().get(i - 1).path();
      FileMode source = spec.src().modes().getOrDefault(path, Permissions.NEW_FOLDER);
      if ((i == 0 || folder.tree().entries().get(i - 1) instanceof FileTree.Entry.Folder)
          && below.get(i).entry() instanceof FileEntry.Directory old
          && !followed.containsKey(path)
          && ((old.attributes().mode().bits() ^ source.bits()) & 01077) != 0) {
        return Optional.of(
                "Ansible gives the directory %s the mode %s of its source; plumb leaves it %s. Set the mode with \"file\", or write \"perms: false\"."
                    .formatted(
                        i == 0 ? root(folder) : root(folder).child(path),
                        source,
                        old.attributes().mode()))
            .filter(_ -> plan(found) instanceof Plan.Needed);
      }
    }
    return Optional.empty();
  }

  private List<String> ignoredArguments() {
    SynchronizeModule.RsyncOptions options = spec.options();
    List<String> ignored = new ArrayList<>();
    new TreeMap<>(
            Map.of(
                "owner",
                options.owner() && flags.owner().isEmpty(),
                "group",
                options.group() && flags.group().isEmpty(),
                "times",
                options.times(),
                "rsync_path",
                options.rsyncPath().isPresent()))
        .forEach((name, isSet) -> {
          if (isSet && !flags.has("--no-" + name)) {
            ignored.add(name);
          }
        });
    return ignored;
  }

  /** Returns what rsync would copy as well, if the task changes something. */
  List<Diagnostic> warnings(Uploaded found) {
    List<String> ignored = ignoredArguments();
    if (ignored.isEmpty() || !(plan(found) instanceof Plan.Needed)) {
      return List.of();
    }
    return List.of(
        Diagnostic.warning(
            "Arguments without effect",
            Place.NONE,
            "plumb copies files of the control machine without rsync, so it does not follow: %s. The copies belong to the task's user and have the current time. Turn these arguments off, or add --times to rsync_opts, with which Ansible content and --ansible-plugins use Ansible's module."
                .formatted(String.join(", ", ignored))));
  }
}
