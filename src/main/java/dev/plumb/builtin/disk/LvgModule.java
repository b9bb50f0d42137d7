package dev.plumb.builtin.disk;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Manages a volume group of LVM and the devices in it. */
public final class LvgModule implements TaskModule<LvgModule.Spec, LvgModule.State> {

  record Spec(
      @Arg(doc = "The volume group.", example = "data") String vg,
      @Arg(doc = "All of its devices.", example = "[/dev/vdb, /dev/vdc]") List<RemotePath> pvs,
      @Arg(
              doc = "The size of its extents when it is created, in MiB or with a unit.",
              example = "32",
              defaultValue = "4")
          String pesize,
      @Arg(doc = "Options for pvcreate.", example = "--dataalignment 1m")
          Optional<String> pvOptions,
      @Arg(doc = "Options for vgcreate.", example = "--addtag web") Optional<String> vgOptions,
      @Arg(doc = "Whether the group uses the whole device after that became larger.")
          boolean pvresize,
      @Arg(
              doc =
                  "Whether to destroy data: file systems on new devices, and the logical volumes of"
                      + " a group to remove.")
          boolean force,
      @Arg(doc = "Whether the group exists.", example = "absent", defaultValue = "present")
          Presence state)
      implements StatesEffects {

    Spec {
      Lvm.checkName("vg", vg);
      if (!pesize.matches("\\d+(\\.\\d+)?[bBsSkKmMgGtT]?")) {
        throw new IllegalArgumentException("must have a \"pesize\" such as 4 or 32m");
      }
      if (state == Presence.PRESENT && pvs.isEmpty()) {
        throw new IllegalArgumentException("must have \"pvs\"");
      }
    }

    private Step create(String device) {
      return new CommandBuilder("pvcreate")
          .addIf(force, "--force", "--yes")
          .add(Lvm.words(pvOptions))
          .add("--", device)
          .step();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "volume group " + vg);
      effects
          .changes(change -> state == Presence.PRESENT && change.after().equals("absent"))
          .forEach(change ->
              effects.add(HostEffect.Kind.REMOVE, change.property() + " from volume group " + vg));
    }
  }

  /**
   * A device that the task names.
   *
   * @param real the path that LVM uses for it; empty if it is missing
   * @param content the type of its file system, or {@code partitions}; empty without any
   */
  record Named(String real, String content) {}

  record State(Lvm lvm, List<Named> devices) {}

  private static final ShellScript DEVICE = ShellScript.of(LvgModule.class, "lvg-device.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("lvg", Spec.class, "Manages a volume group of LVM and its devices.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("volume group", spec.vg()), spec.state())
                .with("pvs", spec.pvs()))
        .with(PathUse.Access.NEEDS, spec.pvs().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    return spec.pvresize() ? footprint(spec).reads(Resource.all("partition")) : footprint(spec);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        Lvm.probe(), Probe.all(spec.pvs().stream().map(LvgModule::device).toList()), State::new);
  }

  private static Probe<Named> device(RemotePath path) {
    return Probe.of(
        DEVICE.command(path.value()),
        answer -> {
          List<String> lines = answer.out().lines().toList();
          return answer.succeeded()
              ? Reading.of(
                  new Named(
                      lines.isEmpty() ? "" : lines.getFirst(),
                      lines.size() < 2 ? "" : lines.get(1)))
              : Reading.unreadable(
                  "%s could not be read: %s".formatted(path, answer.err().strip()));
        });
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    return state
        .lvm()
        .plan(found ->
            found
                .group(spec.vg())
                .map(_ ->
                    spec.state() == Presence.ABSENT
                        ? remove(spec, found)
                        : change(spec, found, state.devices()))
                .orElseGet(() ->
                    spec.state() == Presence.ABSENT
                        ? Plan.inSync()
                        : create(spec, found, state.devices())))
        .map(lvm -> new State(lvm, state.devices()));
  }

  private static Plan<Lvm> create(Spec spec, Lvm.Found found, List<Named> devices) {
    Optional<Plan<Lvm>> obstacle = obstacle(spec, found, devices);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    List<String> paths = devices.stream().map(Named::real).toList();
    List<Step> steps = new ArrayList<>();
    paths.stream().filter(path -> !isVolume(found, path)).map(spec::create).forEach(steps::add);
    steps.add(
        new CommandBuilder("vgcreate", "-s", spec.pesize())
            .add(Lvm.words(spec.vgOptions()))
            .add("--", spec.vg())
            .add(paths.toArray(String[]::new))
            .step());
    return Plan.of(
        List.of(Change.of("group", "absent", String.join(", ", paths), steps.toArray(Step[]::new))),
        with(spec, found, paths));
  }

  private static boolean isVolume(Lvm.Found found, String path) {
    return found.devices().stream().anyMatch(device -> device.path().equals(path));
  }

  /** Returns what keeps devices from joining the group. */
  private static Optional<Plan<Lvm>> obstacle(Spec spec, Lvm.Found found, List<Named> devices) {
    for (int i = 0; i < devices.size(); i++) {
      Named device = devices.get(i);
      RemotePath path = spec.pvs().get(i);
      if (device.real().isEmpty()) {
        return Optional.of(
            Plan.blocked(
                "Device does not exist", "There is no device %s on the host.".formatted(path)));
      }
      Optional<String> group =
          found.devices().stream()
              .filter(known -> known.path().equals(device.real()))
              .map(Lvm.Device::group)
              .findFirst();
      if (group.isPresent() && !group.get().isEmpty() && !group.get().equals(spec.vg())) {
        return Optional.of(
            Plan.refused(
                "Device is in use",
                "%s belongs to the volume group %s.".formatted(path, group.get())));
      }
      if (group.isEmpty() && !device.content().isEmpty() && !spec.force()) {
        return Optional.of(
            Plan.refused(
                "Device is in use",
                "%s has %s. To destroy it, set:\n    force: true"
                    .formatted(
                        path,
                        device.content().equals("partitions")
                            ? "partitions"
                            : "a file system of type " + device.content())));
      }
    }
    return Optional.empty();
  }

  private static Plan<Lvm> change(Spec spec, Lvm.Found found, List<Named> devices) {
    Optional<Plan<Lvm>> obstacle = obstacle(spec, found, devices);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    List<String> wanted = devices.stream().map(Named::real).toList();
    List<Lvm.Device> now =
        found.devices().stream().filter(device -> device.group().equals(spec.vg())).toList();
    List<Change> changes = new ArrayList<>();
    long extent = found.group(spec.vg()).map(Lvm.Group::extent).orElse(0L);
    for (Lvm.Device device : now) {
      if (spec.pvresize() && wanted.contains(device.path()) && device.unused() > extent) {
        changes.add(
            Change.of(
                "size of " + device.path(),
                "less than the device",
                "the whole device",
                Step.run("pvresize", "--", device.path())));
      }
    }
    for (String path : wanted) {
      if (now.stream().noneMatch(device -> device.path().equals(path))) {
        Step extend = Step.run("vgextend", "--", spec.vg(), path);
        changes.add(
            isVolume(found, path)
                ? Change.of("device " + path, "absent", "present", extend)
                : Change.of("device " + path, "absent", "present", spec.create(path), extend));
      }
    }
    for (Lvm.Device device : now) {
      if (!wanted.contains(device.path())) {
        if (device.used() > 0) {
          return Plan.refused(
              "Device has data",
              "%s is not among \"pvs\", but logical volumes use it. To move their data first, run on the host:\n    pvmove %s"
                  .formatted(device.path(), device.path()));
        }
        changes.add(
            Change.of(
                "device " + device.path(),
                "present",
                "absent",
                Step.run("vgreduce", "--", spec.vg(), device.path())));
      }
    }
    return Plan.of(changes, with(spec, found, wanted));
  }

  private static Plan<Lvm> remove(Spec spec, Lvm.Found found) {
    List<String> volumes =
        found.volumes().stream()
            .filter(volume -> volume.group().equals(spec.vg()))
            .map(Lvm.Volume::name)
            .toList();
    if (!volumes.isEmpty() && !spec.force()) {
      return new Plan.Refused<>(
          Diagnostic.error(
              "Volume group has volumes",
              "The group %s has the logical volumes %s. To destroy them, set:\n    force: true"
                  .formatted(spec.vg(), String.join(", ", volumes))),
          true);
    }
    return Plan.of(
        List.of(
            Change.of(
                "group",
                "present",
                "absent",
                new CommandBuilder("vgremove")
                    .addIf(spec.force(), "--force", "--yes")
                    .add("--", spec.vg())
                    .step())),
        new Lvm.Found(List.of(), List.of(), List.of()));
  }

  private static Lvm with(Spec spec, Lvm.Found found, List<String> paths) {
    return new Lvm.Found(
        List.of(found.group(spec.vg()).orElse(new Lvm.Group(spec.vg(), 0, 0, 0))),
        paths.stream().map(path -> new Lvm.Device(path, spec.vg(), 0, 0)).toList(),
        found.volumes());
  }
}
