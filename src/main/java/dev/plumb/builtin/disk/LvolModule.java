package dev.plumb.builtin.disk;

import dev.plumb.builtin.disk.Lvm.Group;
import dev.plumb.builtin.disk.Lvm.Volume;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Manages a logical volume of LVM. */
public final class LvolModule implements TaskModule<LvolModule.Spec, Lvm> {

  record Spec(
      @Arg(doc = "The volume group.", example = "data") String vg,
      @Arg(doc = "The logical volume.", example = "web") Optional<String> lv,
      @Arg(
              doc =
                  "Its size, in MiB or with a unit, or in percent of the group: 50%VG or 100%FREE."
                      + " +SIZE and -SIZE change the size in every run. 100%FREE and the like leave"
                      + " an existing volume as it is; to extend it, write +100%FREE.",
              example = "10g")
          Optional<VolumeSize> size,
      @Arg(doc = "A snapshot of the volume, to manage instead of it.", example = "web-before")
          Optional<String> snapshot,
      @Arg(doc = "The thin pool of the volume; without lv, the pool to manage.", example = "pool")
          Optional<String> thinpool,
      @Arg(doc = "The devices for its data.", example = "[/dev/vdb]") List<RemotePath> pvs,
      @Arg(doc = "Options for lvcreate.", example = "--type raid1") Optional<String> opts,
      @Arg(doc = "Whether the file system gets the new size as well.") boolean resizefs,
      @Arg(
              doc = "Whether a larger volume is an error without force, instead of left as it is.",
              defaultValue = "true")
          boolean shrink,
      @Arg(doc = "Whether to destroy data: to remove or shrink the volume.") boolean force,
      @Arg(doc = "Whether the volume is active.", defaultValue = "true") boolean active,
      @Arg(doc = "Whether the volume exists.", example = "absent", defaultValue = "present")
          Presence state)
      implements StatesEffects {

    Spec {
      Lvm.checkName("vg", vg);
      lv.ifPresent(name -> Lvm.checkName("lv", name));
      snapshot.ifPresent(name -> Lvm.checkName("snapshot", name));
      thinpool.ifPresent(name -> Lvm.checkName("thinpool", name));
      if (lv.isEmpty() && (thinpool.isEmpty() || snapshot.isPresent())) {
        throw new IllegalArgumentException("must have \"lv\", or \"thinpool\" alone");
      }
      if (snapshot.isPresent() && thinpool.isPresent()) {
        throw new IllegalArgumentException("takes only one of \"snapshot\" and \"thinpool\"");
      }
    }

    /** The volume that the task manages. */
    String name() {
      return snapshot.or(() -> lv).or(() -> thinpool).orElseThrow();
    }

    private String path() {
      return vg + "/" + name();
    }

    private String[] devices() {
      return pvs.stream().map(RemotePath::value).toArray(String[]::new);
    }

    private Step create(VolumeSize volumeSize) {
      CommandBuilder create = new CommandBuilder("lvcreate", "--yes").add(Lvm.words(opts));
      if (snapshot.isPresent()) {
        create.add("-s", "-n", name()).add(volumeSize.option()).add("--", vg + "/" + lv.get());
      } else if (thinpool.isPresent() && lv.isPresent()) {
        create.add("-n", name(), "-V", volumeSize.text(), "-T", "--", vg + "/" + thinpool.get());
      } else if (thinpool.isPresent()) {
        create.add(volumeSize.option()).add("-T", "--", path());
      } else {
        create.add("-n", name()).add(volumeSize.option()).add("--", vg).add(devices());
      }
      return create.uninterruptedStep();
    }

    private Step resize(String program, String... size) {
      return new CommandBuilder(program)
          .addIf(program.equals("lvreduce"), "--force")
          .addIf(resizefs, "--resizefs")
          .add(size)
          .add("--", path())
          .add(program.equals("lvextend") ? devices() : new String[0])
          .uninterruptedStep();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      String volume = "volume " + vg + "/" + snapshot.or(() -> lv).or(() -> thinpool).orElse("");
      if (state == Presence.ABSENT) {
        effects.add(HostEffect.Kind.REMOVE, volume);
        return;
      }
      effects.addIf(!active && effects.sets("active", "no"), HostEffect.Kind.STOP, volume);
      effects.removesIf(
          shrink
              && force
              && effects.has(change ->
                  change.property().equals("size")
                      && mebibytes(change.after()) < mebibytes(change.before())),
          "the end of " + volume);
    }

    private static long mebibytes(String size) {
      return size.matches("\\d{1,18} MiB")
          ? Long.parseLong(size.substring(0, size.indexOf(' ')))
          : 0;
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("lvol", Spec.class, "Manages a logical volume of LVM.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "logical volume",
                        spec.vg()
                            + "/"
                            + spec.snapshot().or(spec::lv).or(spec::thinpool).orElse("")),
                    spec.state())
                .with("size", spec.size())
                .with("active", spec.active()))
        .needs(Resource.of("volume group", spec.vg()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  /** A size can be a share of the group. */
  @Override
  public Footprint footprint(Spec spec, Lvm found) {
    return footprint(spec).reads(Resource.of("volume group", spec.vg()));
  }

  @Override
  public Probe<Lvm> probe(Spec spec) {
    return Lvm.probe();
  }

  @Override
  public Plan<Lvm> plan(Spec spec, Lvm lvm) {
    return lvm.plan(found -> {
      Optional<Group> group = found.group(spec.vg());
      Optional<Volume> volume = volume(found, spec.vg(), spec.name());
      if (spec.state() == Presence.ABSENT) {
        return volume.isEmpty() ? Plan.inSync() : remove(spec);
      }
      if (group.isEmpty()) {
        return Plan.blocked(
            "Volume group does not exist",
            "There is no volume group %s on the host. A task before this one can create it, with module lvg."
                .formatted(spec.vg()));
      }
      return volume.isPresent()
          ? change(spec, group.get(), volume.get())
          : create(spec, found, group.get());
    });
  }

  private static Optional<Volume> volume(Lvm.Found found, String group, String name) {
    return found.volumes().stream()
        .filter(volume -> volume.group().equals(group) && volume.name().equals(name))
        .findFirst();
  }

  private static Plan<Lvm> remove(Spec spec) {
    return spec.force()
        ? Plan.of(
            List.of(
                Change.of(
                    "volume",
                    "present",
                    "absent",
                    Step.run("lvremove", "--force", "--", spec.path()))),
            new Lvm.Found(List.of(), List.of(), List.of()))
        : Plan.refused(
            "Volume has data",
            "The volume %s would be lost with its data. To remove it, set:\n    force: true"
                .formatted(spec.path()));
  }

  private static Plan<Lvm> create(Spec spec, Lvm.Found found, Group group) {
    Optional<String> missing =
        (spec.snapshot().isPresent()
                ? spec.lv()
                : spec.lv().isPresent() ? spec.thinpool() : Optional.<String>empty())
            .filter(needed -> volume(found, spec.vg(), needed).isEmpty());
    if (missing.isPresent()) {
      return Plan.blocked(
          "Volume does not exist",
          "There is no volume %s/%s, which %s needs."
              .formatted(spec.vg(), missing.get(), spec.name()));
    }
    if (spec.size().isEmpty() || spec.size().get().sign().equals("-")) {
      return Plan.failed(
          "Volume has no size",
          "The volume %s does not exist. To create it, plumb needs a \"size\" such as 10g."
              .formatted(spec.path()));
    }
    VolumeSize size = spec.size().get().unsigned();
    long bytes = size.bytes(group);
    if (!size.isThin(spec) && bytes > group.free()) {
      return noSpace(spec, bytes, group);
    }
    List<Step> steps = new ArrayList<>(List.of(spec.create(size)));
    if (!spec.active()) {
      steps.add(Step.run("lvchange", "-an", "--", spec.path()));
    }
    return Plan.of(
        List.of(Change.of("volume", "absent", size.text(), steps.toArray(Step[]::new))),
        with(spec, group, bytes));
  }

  private static Plan<Lvm> noSpace(Spec spec, long bytes, Group group) {
    return Plan.blocked(
        "Volume group is full",
        "%s needs %d MiB more, but the volume group %s has only %d MiB left."
            .formatted(spec.path(), bytes >> 20, group.name(), group.free() >> 20));
  }

  private static Plan<Lvm> change(Spec spec, Group group, Volume volume) {
    List<Change> changes = new ArrayList<>();
    long then = volume.size();
    boolean always = false;
    if (spec.size().isPresent()) {
      VolumeSize size = spec.size().get();
      long wanted = size.wanted(group, volume.size());
      boolean tooLarge = wanted < volume.size() && (spec.shrink() || size.sign().equals("-"));
      if (tooLarge && !spec.force()) {
        return Plan.refused(
            "Volume is larger",
            "%s has %d MiB. To shrink it, which destroys what does not fit, set:\n    force: true\nTo leave it as it is, set:\n    shrink: false"
                .formatted(spec.path(), volume.size() >> 20));
      }
      if (wanted - volume.size() > group.free() && !size.isThin(spec)) {
        return noSpace(spec, wanted - volume.size(), group);
      }
      if (tooLarge || wanted > volume.size()) {
        then = wanted;
        always = !size.sign().isEmpty() && !size.text().equals("+100%FREE");
        changes.add(
            Change.of(
                "size",
                (volume.size() >> 20) + " MiB",
                (wanted >> 20) + " MiB",
                spec.resize(tooLarge ? "lvreduce" : "lvextend", size.option())));
      }
    }
    if (volume.active() != spec.active()) {
      changes.add(
          Change.of(
              "active",
              volume.active() ? "yes" : "no",
              spec.active() ? "yes" : "no",
              Step.run("lvchange", spec.active() ? "-ay" : "-an", "--", spec.path())));
    }
    return always
        ? new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES)
        : Plan.of(changes, with(spec, group, then));
  }

  private static Lvm with(Spec spec, Group group, long bytes) {
    return new Lvm.Found(
        List.of(new Group(group.name(), group.size(), 0, group.extent())),
        List.of(),
        List.of(new Volume(spec.vg(), spec.name(), bytes, spec.active())));
  }
}
