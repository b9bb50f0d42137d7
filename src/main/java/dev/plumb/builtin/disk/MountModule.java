package dev.plumb.builtin.disk;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages a mount point: whether it is mounted, and its line in /etc/fstab. */
public final class MountModule
    implements TaskModule<MountModule.Spec, MountModule.Found>, ChangesFiles<MountModule.Spec> {

  /** The wanted state. */
  enum State {
    MOUNTED,
    PRESENT,
    UNMOUNTED,
    ABSENT,
    ABSENT_FROM_FSTAB,
    REMOUNTED;

    boolean isListed() {
      return this == MOUNTED || this == PRESENT;
    }

    boolean isUnlisted() {
      return this == ABSENT || this == ABSENT_FROM_FSTAB;
    }
  }

  record Spec(
      @Arg(
              doc = "The mount point.",
              example = "/srv/data",
              aliases = {"name", "dest"})
          RemotePath path,
      @Arg(
              doc =
                  "mounted: listed in fstab and mounted. present: only listed. unmounted: not"
                      + " mounted, but still listed. absent: neither. absent_from_fstab: not listed,"
                      + " but still mounted. remounted: mounted again with the options of fstab.",
              example = "mounted")
          State state,
      @Arg(doc = "The device or remote directory.", example = "UUID=f1d2") Optional<String> src,
      @Arg(doc = "The type of the file system.", example = "ext4") Optional<String> fstype,
      @Arg(doc = "The mount options.", example = "noatime,ro", defaultValue = "defaults")
          String opts,
      @Arg(doc = "The fifth column of fstab.", example = "0", defaultValue = "0") String dump,
      @Arg(
              doc = "The order of file system checks at boot; 0 means none.",
              example = "2",
              defaultValue = "0")
          String passno,
      @Arg(doc = "Whether to mount it at boot.", defaultValue = "true") boolean boot,
      @Arg(
              doc = "The file with the list of mount points.",
              example = "/etc/fstab",
              defaultValue = "/etc/fstab")
          RemotePath fstab,
      @Arg(doc = "Whether the old content of the list is kept beside it.") boolean backup) {

    Spec {
      if (state.isListed() && (src.isEmpty() || fstype.isEmpty())) {
        throw new IllegalArgumentException(
            "must have \"src\" and \"fstype\" for the states mounted and present");
      }
      if (path.value().equals("/") && !state.isListed() && state != State.REMOUNTED) {
        throw new IllegalArgumentException("must not unmount the root of the host");
      }
    }

    /** The options in fstab. */
    String options() {
      return boot || List.of(opts.split(",")).contains("noauto") ? opts : opts + ",noauto";
    }

    /** The line in fstab, without its end. */
    String line() {
      return String.join(
          " ",
          escaped(src.orElse("none")),
          escaped(path.value()),
          fstype.orElse("auto"),
          escaped(options()),
          dump,
          passno);
    }
  }

  /**
   * What is known of a mount point.
   *
   * @param mounted what is mounted there, and its type; empty if nothing is
   */
  record Found(Bytes fstab, Optional<String> mounted, boolean exists) {}

  private static final ShellScript SHARED = ShellScript.of(MountModule.class, "mount-shared.sh");

  private static final ShellScript MOUNT = ShellScript.of(MountModule.class, "mount.sh");

  private static final String UNMOUNT =
      "# umount\n"
          + SHARED.text()
          + """
          if secure; then exec umount "$1"; else exec umount --no-canonicalize "./$entry_name"; fi
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "mount",
        Spec.class,
        "Manages a mount point: whether it is mounted, and its line in /etc/fstab.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    boolean present = spec.state() != State.ABSENT && spec.state() != State.ABSENT_FROM_FSTAB;
    return Footprint.NONE
        .with(ResourceUse.of(Resource.of("mount", spec.path()), present).with("arguments", spec))
        .edits(spec.fstab())
        .affects(spec.path());
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        TextFile.probe(spec.fstab()).map(TextFile::content),
        Probe.output(Command.of("cat", "/proc/self/mounts"))
            .map(mounts -> mounted(mounts, spec.path())),
        FileEntry.exists(spec.path()),
        Found::new);
  }

  /** The last one hides those below. */
  private static Optional<String> mounted(String mounts, RemotePath path) {
    return mounts
        .lines()
        .map(line -> line.split(" "))
        .filter(fields -> fields.length > 2 && fields[1].equals(escaped(path.value())))
        .map(fields -> fields[0] + " " + fields[2])
        .reduce((_, last) -> last);
  }

  /** As fstab and the kernel write spaces. */
  private static String escaped(String text) {
    return text.replace("\\", "\\134")
        .replace(" ", "\\040")
        .replace("\t", "\\011")
        .replace("\n", "\\012");
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(spec.fstab()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    String path = spec.path().value();
    if (spec.state() == State.REMOUNTED) {
      Step again = Step.run("mount", "-o", "remount", path);
      return new Plan.Action<>(
          List.of(Change.of("mount point", "mounted", "remounted", again)),
          Plan.CheckVerdict.CHANGES);
    }
    List<Change> changes = new ArrayList<>();
    boolean mounted = found.mounted().isPresent();
    boolean exists = found.exists();
    if (spec.state() == State.MOUNTED && !exists) {
      changes.add(
          Change.of(
              "directory",
              "absent",
              "present",
              FileCommands.makeFolder(spec.path(), Permissions.NONE, Optional.empty())));
      exists = true;
    }
    if (mounted && (spec.state() == State.UNMOUNTED || spec.state() == State.ABSENT)) {
      changes.add(Change.of("mounted", "yes", "no", new Step.Run(Command.shell(UNMOUNT, path))));
      mounted = false;
    }
    Bytes fstab = spec.state() == State.UNMOUNTED ? found.fstab() : edited(spec, found.fstab());
    if (!fstab.equals(found.fstab())) {
      changes.add(
          Change.of(
              "line in " + spec.fstab(),
              lines(spec, found.fstab()).isEmpty() ? "absent" : "another one",
              spec.state().isUnlisted() ? "absent" : spec.line(),
              Step.Write.edited(
                      spec.fstab(),
                      Optional.of(new Content.Inline(found.fstab())),
                      new Content.Inline(fstab))
                  .withBackup(spec.backup())));
      if (spec.state() == State.MOUNTED && mounted) {
        changes.add(
            Change.of("mount options", "old", "new", Step.run("mount", "-o", "remount", path)));
      }
    }
    if (spec.state() == State.MOUNTED && !mounted) {
      changes.add(Change.of("mounted", "no", "yes", mount(spec)));
      mounted = true;
    }
    // An empty directory that was only a mount point goes; one with files stays, as an error.
    if (spec.state() == State.ABSENT && exists && !changes.isEmpty()) {
      changes.add(
          Change.of("directory", "present", "absent", FileCommands.removeEmptyFolder(spec.path())));
      exists = false;
    }
    Optional<String> expected =
        mounted ? found.mounted().or(() -> Optional.of(spec.src().orElse(""))) : Optional.empty();
    return Plan.of(changes, new Found(fstab, expected, exists));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("name", Value.text(spec.path().value()));
    spec.src().ifPresent(src -> result.put("src", Value.text(src)));
    spec.fstype().ifPresent(type -> result.put("fstype", Value.text(type)));
    result.put("opts", Value.text(spec.options()));
    result.put("dump", Value.text(spec.dump()));
    result.put("passno", Value.text(spec.passno()));
    result.put("fstab", Value.text(spec.fstab().value()));
    return result;
  }

  private static Step mount(Spec spec) {
    return new Step.Run(
        MOUNT
            .command(spec.path().value())
            .withEnvironment(
                Map.of(
                    "PLUMB_FSTAB", spec.fstab().value(),
                    "PLUMB_TYPE", spec.fstype().orElseThrow(),
                    "PLUMB_OPTIONS", spec.opts(),
                    "PLUMB_SOURCE", spec.src().orElseThrow())));
  }

  /** The lines of a mount point; comments have none. */
  private static List<String> lines(Spec spec, Bytes fstab) {
    return fstab.lines().stream().filter(line -> isAt(spec, line)).toList();
  }

  private static boolean isAt(Spec spec, String line) {
    String[] fields = line.strip().split("\\s+");
    return !line.strip().startsWith("#")
        && fields.length > 1
        && fields[1].equals(Bytes.line(escaped(spec.path().value())));
  }

  private static Bytes edited(Spec spec, Bytes fstab) {
    List<String> old = lines(spec, fstab);
    String wanted = Bytes.line(spec.line());
    if (spec.state().isUnlisted()
        ? old.isEmpty()
        : old.size() == 1 && old.getFirst().strip().replaceAll("\\s+", " ").equals(wanted)) {
      return fstab;
    }
    List<String> lines = new ArrayList<>(fstab.lines());
    int at = old.isEmpty() ? lines.size() : lines.indexOf(old.getFirst());
    lines.removeIf(line -> isAt(spec, line));
    if (!spec.state().isUnlisted()) {
      lines.add(at, wanted);
    }
    return Bytes.ofLines(lines);
  }
}
