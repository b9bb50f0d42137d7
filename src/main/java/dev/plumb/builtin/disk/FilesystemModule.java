package dev.plumb.builtin.disk;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileErrors;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Creates a file system on a device that has none. */
public final class FilesystemModule implements TaskModule<FilesystemModule.Spec, String> {

  /** The types that can be created. */
  enum Type {
    EXT2,
    EXT3,
    EXT4,
    XFS,
    BTRFS,
    VFAT,
    SWAP,
    F2FS,
    BCACHEFS;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Spec(
      @Arg(doc = "The device or image file.", example = "/dev/vdb1", aliases = "device")
          RemotePath dev,
      @Arg(
              doc = "The type of the file system. Required unless it is absent.",
              example = "ext4",
              aliases = "type")
          Optional<Type> fstype,
      @Arg(
              doc = "Whether the file system exists. One that is mounted is not removed.",
              example = "absent",
              defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "Whether to destroy another file system on the device. A device with partitions"
                      + " is refused anyway.")
          boolean force,
      @Arg(doc = "Options for mkfs.", example = "-L data") Optional<String> opts,
      @Arg(
              doc =
                  "Whether a file system grows to the size of its device: ext2 to ext4, or a mounted xfs.")
          boolean resizefs)
      implements StatesEffects {

    Spec {
      opts = opts.filter(text -> !text.isBlank());
      if (resizefs && fstype.filter(type -> !type.word().matches("ext.|xfs")).isPresent()) {
        throw new IllegalArgumentException(
            "must have the type ext2, ext3, ext4 or xfs for \"resizefs\"");
      }
      if (state == Presence.PRESENT && fstype.isEmpty()) {
        throw new IllegalArgumentException("must have an \"fstype\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      String what = "the file system on " + dev;
      effects.removesIf(state == Presence.ABSENT, what);
      effects.addIf(
          state == Presence.PRESENT
              && force
              && effects.has(change ->
                  change.property().equals("file system") && !change.before().equals("none")),
          HostEffect.Kind.REPLACE,
          what);
    }
  }

  /** Instead of the type: the desired file system is smaller than its device. */
  private static final String SMALLER = "smaller";

  private static final ShellScript UNUSED =
      ShellScript.of(FilesystemModule.class, "filesystem-room.sh");

  // blkid has a cache; -p reads the device. It ends with status 2 if it finds nothing.
  private static final String QUERY =
      "# file system\n"
          + FileErrors.EXISTS
          + """
          exists "$1" || { echo missing; exit 0; }
          t=$(blkid -p -o export -- "$1")
          case $? in
            0) printf '%s\\n' "$t" | sed -n 's/^TYPE=//p;s/^PTTYPE=.*/partitions/p' | head -n 1 ;;
            2) head -c 1 -- "$1" >/dev/null ;;
            *) exit 3 ;;
          esac
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "filesystem", Spec.class, "Creates a file system on a device that has none.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("file system", spec.dev()), spec.state())
                .with("fstype", spec.fstype()))
        .needs(spec.dev())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, String found) {
    return spec.resizefs()
        ? footprint(spec)
            .reads(Resource.all("logical volume"))
            .reads(Resource.all("partition"))
            .reads(spec.dev())
        : footprint(spec);
  }

  /** The type of the file system; empty without one. */
  @Override
  public Probe<String> probe(Spec spec) {
    Probe<String> type =
        Probe.of(Command.shell(QUERY, spec.dev().value()), FilesystemModule::parse);
    return spec.resizefs() && spec.state() == Presence.PRESENT
        ? type.and(
            Probe.output(UNUSED.command(spec.dev().value(), spec.fstype().orElseThrow().word())),
            (found, room) -> room.isEmpty() ? found : SMALLER)
        : type;
  }

  private static Reading<String> parse(Exec.Exited answer) {
    return answer.succeeded()
        ? Reading.of(answer.out().strip())
        : Reading.unreadable("The device could not be read: " + answer.err().strip());
  }

  @Override
  public Plan<String> plan(Spec spec, String found) {
    if (spec.state() == Presence.ABSENT) {
      return remove(spec.dev(), found);
    }
    Type type = spec.fstype().orElseThrow();
    String wanted = type.word();
    if (found.equals(wanted)) {
      return Plan.inSync();
    }
    if (found.equals(SMALLER)) {
      Step grow =
          new Step.Run(
              Command.of(type == Type.XFS ? "xfs_growfs" : "resize2fs", spec.dev().value())
                  .withTimeout(Duration.ofHours(1))
                  .uninterrupted());
      return Plan.of(
          List.of(Change.of("size", "smaller than the device", "the whole device", grow)), wanted);
    }
    if (found.equals("missing")) {
      return Plan.blocked(
          "Device does not exist", "There is no device %s on the host.".formatted(spec.dev()));
    }
    if (found.equals("partitions") || (!found.isEmpty() && !spec.force())) {
      return Plan.refused(
          "Device is in use",
          found.equals("partitions")
              ? "%s has partitions. Create the file system on one of them.".formatted(spec.dev())
              : "%s has a file system of type %s. To destroy it, set:\n    force: true"
                  .formatted(spec.dev(), found));
    }
    boolean ext = wanted.startsWith("ext");
    boolean forces = spec.force() && wanted.matches("xfs|btrfs|f2fs|bcachefs");
    CommandBuilder make =
        type == Type.SWAP ? new CommandBuilder("mkswap") : new CommandBuilder("mkfs", "-t", wanted);
    spec.opts().ifPresent(options -> make.add(options.strip().split("\\s+")));
    return Plan.of(
        List.of(
            Change.of(
                "file system",
                found.isEmpty() ? "none" : found,
                wanted,
                make.addIf(ext, "-F")
                    .addIf(forces, "-f")
                    .add(spec.dev().value())
                    .uninterruptedStep())),
        wanted);
  }

  private static Plan<String> remove(RemotePath device, String found) {
    return switch (found) {
      case "", "missing" -> Plan.inSync();
      case "partitions" ->
          Plan.refused(
              "Device is in use",
              "%s has partitions. Remove them with the module parted.".formatted(device));
      default ->
          Plan.of(
              List.of(
                  Change.of(
                      "file system", found, "none", Step.run("wipefs", "--all", device.value()))),
              "");
    };
  }
}
