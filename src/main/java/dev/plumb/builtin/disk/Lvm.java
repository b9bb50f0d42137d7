package dev.plumb.builtin.disk;

import dev.plumb.change.Plan;
import dev.plumb.host.text.JsonView;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What LVM reports of a host: the question that lvg and lvol share. Sizes are bytes. */
sealed interface Lvm {

  /** LVM answered. */
  record Found(List<Group> groups, List<Device> devices, List<Volume> volumes) implements Lvm {

    Optional<Group> group(String name) {
      return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }
  }

  /** LVM is not installed. */
  record Missing() implements Lvm {}

  /** A volume group. */
  record Group(String name, long size, long free, long extent) {}

  /**
   * A physical volume.
   *
   * @param group empty if it belongs to none
   * @param used by logical volumes
   * @param unused at the end of the device, which became larger than the physical volume
   */
  record Device(String path, String group, long used, long unused) {}

  /** A logical volume. */
  record Volume(String group, String name, long size, boolean active) {}

  static Probe<Lvm> probe() {
    return Probe.combine(
        rows("vgs", "vg", "vg_name,vg_size,vg_free,vg_extent_size"),
        rows("pvs", "pv", "pv_name,vg_name,pv_size,pv_used,dev_size,pe_start"),
        rows("lvs", "lv", "lv_name,vg_name,lv_size,lv_attr"),
        Lvm::of);
  }

  /** The rows of a report; nothing without LVM. */
  private static Probe<Optional<List<JsonView>>> rows(String program, String kind, String fields) {
    return Probe.of(
        Command.of(program, "--reportformat", "json", "--units", "b", "--nosuffix", "-o", fields),
        answer -> {
          if (answer.status() == 127) {
            return Reading.of(Optional.empty());
          }
          Optional<JsonView> report = JsonView.parseObject(answer.out());
          return answer.succeeded() && report.isPresent()
              ? Reading.of(
                  Optional.of(
                      report.get().objects("report").stream()
                          .flatMap(part -> part.objects(kind).stream())
                          .toList()))
              : Reading.unreadable(
                  "%s could not be asked: %s".formatted(program, answer.err().strip()));
        });
  }

  private static Lvm of(
      Optional<List<JsonView>> groups,
      Optional<List<JsonView>> devices,
      Optional<List<JsonView>> volumes) {
    if (groups.isEmpty() || devices.isEmpty() || volumes.isEmpty()) {
      return new Missing();
    }
    return new Found(
        groups.get().stream()
            .map(vg ->
                new Group(
                    vg.text("vg_name"),
                    vg.number("vg_size"),
                    vg.number("vg_free"),
                    vg.number("vg_extent_size")))
            .toList(),
        devices.get().stream()
            .map(pv ->
                new Device(
                    pv.text("pv_name"),
                    pv.text("vg_name"),
                    pv.number("pv_used"),
                    pv.number("dev_size") - pv.number("pe_start") - pv.number("pv_size")))
            .toList(),
        volumes.get().stream()
            .map(lv ->
                new Volume(
                    lv.text("vg_name"),
                    lv.text("lv_name"),
                    lv.number("lv_size"),
                    !lv.text("lv_attr").matches("....[-X].*")))
            .toList());
  }

  /** Plans with what LVM reported. */
  default Plan<Lvm> plan(Function<Found, Plan<Lvm>> planner) {
    return switch (this) {
      case Found found -> planner.apply(found);
      case Missing _ ->
          Plan.blocked(
              "LVM is not installed",
              "There is no program \"lvs\" on the host. Install lvm2 first.");
    };
  }

  /** Throws IllegalArgumentException unless a name is one that LVM accepts. */
  static void checkName(String argument, String name) {
    if (!name.matches("[\\w+.][\\w+.-]*") || name.matches("\\.\\.?")) {
      throw new IllegalArgumentException(
          "must have a \"%s\" of letters, digits and _+.-, but was given \"%s\""
              .formatted(argument, name));
    }
  }

  /** Returns the words of an argument that has options for a program. */
  static String[] words(Optional<String> options) {
    return options
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(text -> text.split("\\s+"))
        .orElse(new String[0]);
  }
}
