package dev.plumb.builtin.disk;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Place;
import dev.plumb.host.files.FileErrors;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.WrittenArguments;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates and removes partitions. */
public final class PartedModule
    implements DiffersFromAnsible<PartedModule.Spec, PartedModule.Disk>,
        TaskModule<PartedModule.Spec, PartedModule.Disk>,
        Creation.Source<PartedModule.Spec, PartedModule.Disk> {

  enum State {
    PRESENT,
    ABSENT,
    INFO
  }

  enum Align {
    OPTIMAL,
    MINIMAL,
    CYLINDER,
    NONE
  }

  enum Type {
    PRIMARY,
    EXTENDED,
    LOGICAL
  }

  record Spec(
      @Arg(doc = "The disk or image file.", example = "/dev/vdb") RemotePath device,
      @Arg(doc = "The number of the partition.", example = "1") Optional<Integer> number,
      @Arg(
              doc =
                  "present: the partition exists. absent: it does not. info: nothing changes; the"
                      + " result has the partitions.",
              example = "present",
              defaultValue = "info")
          State state,
      @Arg(
              doc = "The partition table of a disk that has none, such as gpt or msdos.",
              example = "gpt",
              defaultValue = "msdos")
          String label,
      @Arg(
              doc = "The type in a table of type msdos.",
              example = "primary",
              defaultValue = "primary")
          Type partType,
      @Arg(
              doc = "Where the partition begins." + Creation.DOC,
              example = "1MiB",
              defaultValue = "0%")
          String partStart,
      @Arg(
              doc = "Where the partition ends." + Creation.DOC,
              example = "20GiB",
              defaultValue = "100%")
          String partEnd,
      @Arg(doc = "Its name in a table of type gpt.", example = "data") Optional<String> name,
      @Arg(doc = "Its flags, such as boot, lvm or raid.", example = "[lvm]") List<String> flags,
      @Arg(doc = "The file system that a new partition is meant for.", example = "ext4")
          Optional<String> fsType,
      @Arg(doc = "The alignment of a new partition.", example = "minimal", defaultValue = "optimal")
          Align align,
      @Arg(
              doc = "The unit of sizes in the result, and of positions without a unit.",
              example = "MiB",
              defaultValue = "KiB")
          String unit,
      @Canonical.Omitted WrittenArguments written)
      implements StatesEffects {

    Spec {
      if (state != State.INFO && number.isEmpty()) {
        throw new IllegalArgumentException("needs \"number\" unless \"state\" is info");
      }
      if (name.isPresent() && !label.equals("gpt")) {
        throw new IllegalArgumentException("takes \"name\" only with \"label: gpt\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == State.ABSENT, "partition " + number.orElse(0) + " of " + device);
    }
  }

  /** A partition, with positions in the unit of the task. */
  record Partition(
      int number,
      String begin,
      String end,
      String size,
      String fileSystem,
      String name,
      List<String> flags) {}

  /**
   * A disk.
   *
   * @param table its type: {@code unknown} without one, {@code loop} if a file system is on the
   *     whole disk, empty if there is no such device
   */
  record Disk(String table, List<Partition> partitions) {

    Optional<Partition> find(int number) {
      return partitions.stream().filter(part -> part.number() == number).findFirst();
    }
  }

  // parted reports a disk without a table as an error, but prints it.
  private static final String QUERY =
      "# partitions\n"
          + FileErrors.EXISTS
          + """
          exists "$1" || { echo missing; exit 0; }
          t=$(LC_ALL=C parted -s -m -- "$1" unit "$2" print 2>&1)
          s=$?
          printf '%s\\n' "$t"
          case $t in *'unrecognised disk label'*) exit 0 ;; esac
          exit "$s"
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("parted", Spec.class, "Creates and removes partitions.");
  }

  @Override
  public Probe<Optional<String>> difference(Spec spec, Disk found) {
    List<String> others =
        spec.number().flatMap(found::find).map(Partition::flags).orElse(List.of()).stream()
            .filter(flag -> !spec.flags().contains(flag))
            // parted sets these two together.
            .filter(flag -> !(flag.equals("boot") && spec.flags().contains("esp")))
            .toList();
    return DiffersFromAnsible.when(
        spec.state() == State.PRESENT && !spec.flags().isEmpty() && !others.isEmpty(),
        "Ansible turns off the flags that the task does not list; plumb keeps %s. List them, or turn them off with a command."
            .formatted(String.join(", ", others)));
  }

  @Override
  public List<Creation> creations(Spec spec, Disk disk) {
    return spec.number().filter(_ -> spec.state() == State.PRESENT).stream()
        .map(number ->
            Creation.of(
                    "The partition %d of %s exists already".formatted(number, spec.device()),
                    disk.find(number).isPresent(),
                    "Move or resize it by hand, together with its file system.")
                .with("part_start", spec.partStart(), "0%", Creation.Found.UNKNOWN)
                .with("part_end", spec.partEnd(), "100%", Creation.Found.UNKNOWN))
        .toList();
  }

  @Override
  public Footprint footprint(Spec spec) {
    Footprint device = Footprint.NONE.needs(spec.device()).with(Footprint.Reach.OTHER_FILES);
    Resource partition =
        Resource.of(
            "partition", spec.device() + spec.number().map(number -> " " + number).orElse(""));
    return spec.state() == State.INFO
        ? device
        : device.with(
            ResourceUse.of(partition, spec.state() == State.PRESENT).with("arguments", spec));
  }

  @Override
  public Probe<Disk> probe(Spec spec) {
    return Probe.of(Command.shell(QUERY, spec.device().value(), spec.unit()), PartedModule::parse);
  }

  static Reading<Disk> parse(Exec.Exited answer) {
    if (!answer.succeeded()) {
      return Reading.unreadable(
          "The partitions could not be read: " + (answer.out() + answer.err()).strip());
    }
    if (answer.out().strip().equals("missing")) {
      return Reading.of(new Disk("", List.of()));
    }
    String table = "unknown";
    List<Partition> partitions = new ArrayList<>();
    for (String line : answer.out().lines().filter(text -> text.endsWith(";")).toList()) {
      String[] parts = line.substring(0, line.length() - 1).split(":", -1);
      if (line.startsWith("/") && parts.length >= 7) {
        table = parts[5];
      } else if (parts.length == 7 && parts[0].matches("\\d+")) {
        partitions.add(
            new Partition(
                Integer.parseInt(parts[0]),
                parts[1],
                parts[2],
                parts[3],
                parts[4],
                parts[5],
                parts[6].isEmpty() ? List.of() : List.of(parts[6].split(", "))));
      }
    }
    return Reading.of(new Disk(table, partitions));
  }

  @Override
  public Plan<Disk> plan(Spec spec, Disk disk) {
    if (disk.table().isEmpty()) {
      return Plan.blocked(
          "Device does not exist", "There is no device %s on the host.".formatted(spec.device()));
    }
    return switch (spec.state()) {
      case INFO -> Plan.inSync();
      case ABSENT -> remove(spec, disk);
      case PRESENT ->
          disk.table().equals(label(spec, disk)) || disk.table().equals("unknown")
              ? create(spec, disk)
              : Plan.refused(
                  "Device is in use",
                  "%s has %s. A new partition table would destroy it. To have one anyway, run:\n    wipefs --all %s"
                      .formatted(
                          spec.device(),
                          disk.table().equals("loop")
                              ? "a file system, and no partitions"
                              : "a partition table of type " + disk.table(),
                          spec.device()));
    };
  }

  private static Plan<Disk> remove(Spec spec, Disk disk) {
    int number = spec.number().orElseThrow();
    return disk.find(number).isEmpty()
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    "partition " + number,
                    "present",
                    "absent",
                    parted(spec, "rm", String.valueOf(number)))),
            new Disk(
                disk.table(),
                disk.partitions().stream().filter(part -> part.number() != number).toList()));
  }

  /** Returns the type of partition table: the disk's own, unless the task names one. */
  private static String label(Spec spec, Disk disk) {
    return spec.written().has("label") || disk.table().matches("unknown|loop")
        ? spec.label()
        : disk.table();
  }

  private static Plan<Disk> create(Spec spec, Disk disk) {
    int number = spec.number().orElseThrow();
    List<Change> changes = new ArrayList<>();
    if (disk.table().equals("unknown")) {
      changes.add(
          Change.of(
              "partition table", "none", spec.label(), parted(spec, "mklabel", spec.label())));
    }
    Optional<Partition> found = disk.find(number);
    if (found.isEmpty()) {
      // In a table of type gpt, the first word is the name.
      String first =
          label(spec, disk).equals("gpt")
              ? spec.name().orElse("primary")
              : spec.partType().name().toLowerCase(Locale.ROOT);
      List<String> words = new ArrayList<>(List.of("mkpart", quoted(first)));
      spec.fsType().ifPresent(words::add);
      words.addAll(
          Stream.of(spec.partStart(), spec.partEnd())
              .map(at -> at.matches("-?[\\d.]+") ? at + spec.unit() : at)
              .toList());
      changes.add(
          Change.of(
              "partition " + number,
              "absent",
              spec.partStart() + " to " + spec.partEnd(),
              parted(spec, words.toArray(String[]::new))));
    }
    String name = found.map(Partition::name).or(spec::name).orElse("");
    if (spec.name().filter(wanted -> !wanted.equals(name)).isPresent()) {
      String wanted = spec.name().get();
      changes.add(
          Change.of(
              "name", name, wanted, parted(spec, "name", String.valueOf(number), quoted(wanted))));
    }
    List<String> flags = found.map(Partition::flags).orElse(List.of());
    List<String> missing = spec.flags().stream().filter(flag -> !flags.contains(flag)).toList();
    if (!missing.isEmpty()) {
      changes.add(
          Change.of(
              "flags",
              flags.isEmpty() ? "none" : String.join(", ", flags),
              String.join(", ", spec.flags()),
              missing.stream()
                  .map(flag -> parted(spec, "set", String.valueOf(number), flag, "on"))
                  .toArray(Step[]::new)));
    }
    List<Partition> after =
        new ArrayList<>(disk.partitions().stream().filter(p -> p.number() != number).toList());
    after.add(new Partition(number, "", "", "", "", spec.name().orElse(name), spec.flags()));
    return Plan.of(changes, new Disk(label(spec, disk), after));
  }

  /** parted itself splits its arguments into words. */
  private static String quoted(String word) {
    return word.matches("\\w+") ? word : "\"" + word.replaceAll("([\"\\\\])", "\\\\$1") + "\"";
  }

  private static Step parted(Spec spec, String... words) {
    return new CommandBuilder("parted", "--script", "--align")
        .add(spec.align().name().toLowerCase(Locale.ROOT))
        .add("--", spec.device().value())
        .add(words)
        .step();
  }

  @Override
  public Map<String, Value> result(Spec spec, Disk disk, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put(
        "disk",
        Value.object("dev", spec.device().value(), "table", disk.table(), "unit", spec.unit()));
    result.put(
        "partitions",
        Value.list(disk.partitions().stream().map(part -> shown(spec, part)).toList()));
    return result;
  }

  private static Value shown(Spec spec, Partition part) {
    Map<String, Value> shown = new LinkedHashMap<>();
    shown.put("num", Value.number(part.number()));
    shown.put("begin", position(part.begin()));
    shown.put("end", position(part.end()));
    shown.put("size", position(part.size()));
    shown.put("unit", Value.text(spec.unit().toLowerCase(Locale.ROOT)));
    shown.put("fstype", Value.text(part.fileSystem()));
    shown.put("name", Value.text(part.name()));
    shown.put("flags", Value.texts(part.flags()));
    return Value.map(shown);
  }

  private static Value position(String written) {
    String number = written.replaceAll("[^\\d.]", "");
    return number.isEmpty() ? Value.text("") : new Value.Num(new BigDecimal(number), Place.NONE);
  }
}
