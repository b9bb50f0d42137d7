package dev.plumb.builtin.facts;

import dev.plumb.host.text.MountEntry;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Facts about block devices, volumes and mounts, without the prefix {@code ansible_}. */
final class StorageFacts {

  private static final List<String> UNITS = List.of("Bytes", "KB", "MB", "GB", "TB", "PB", "EB");
  private static final Pattern SCHEDULER = Pattern.compile("\\[(.*)]");

  private final FactSections host;

  /** By kind of link, then by device: the names of the links. */
  private final Map<String, Map<String, List<String>>> links = new TreeMap<>();

  private StorageFacts(FactSections host) {
    this.host = host;
    for (String kind : List.of("id", "label", "uuid")) {
      Map<String, List<String>> byDevice = new TreeMap<>();
      String directory = "/dev/disk/by-" + kind;
      for (String name : host.children(directory)) {
        host.linkName(directory + "/" + name)
            .ifPresent(
                device -> byDevice.computeIfAbsent(device, _ -> new ArrayList<>()).add(name));
      }
      links.put(kind + "s", byDevice);
    }
    Map<String, List<String>> masters = new TreeMap<>();
    for (String master : host.children("/sys/block")) {
      host.children("/sys/block/" + master + "/slaves")
          .forEach(device -> masters.computeIfAbsent(device, _ -> new ArrayList<>()).add(master));
    }
    links.put("masters", masters);
  }

  static Map<String, Value> of(FactSections host) {
    StorageFacts storage = new StorageFacts(host);
    Map<String, Value> devices = new TreeMap<>();
    host.children("/sys/block").forEach(name -> devices.put(name, storage.device(name)));
    return Value.object(
            "devices",
            Value.map(devices),
            "device_links",
            storage.links,
            "lvm",
            storage.volumes(),
            "mounts",
            storage.mounts())
        .map();
  }

  private Value device(String name) {
    String directory = "/sys/block/" + name;
    long sectorSize =
        FactSections.number(host.file(directory + "/queue/logical_block_size").orElse(""), 512);
    Map<String, Value> facts = extent(name, directory, sectorSize);
    for (String file :
        List.of(
            "device/vendor",
            "device/model",
            "device/sas_address",
            "device/sas_device_handle",
            "removable",
            "queue/rotational")) {
      facts.put(
          file.substring(file.indexOf('/') + 1), textOrNull(host.file(directory + "/" + file)));
    }
    host.file(directory + "/device/serial")
        .ifPresent(serial -> facts.put("serial", Value.text(serial)));
    linksOf("ids", name).stream()
        .filter(id -> id.startsWith("wwn-"))
        .forEach(id -> facts.put("wwn", Value.text(id.substring(4))));
    facts.put(
        "support_discard",
        textOrNull(
            host.file(directory + "/queue/discard_max_hw_bytes")
                .filter("0"::equals)
                .or(() -> host.file(directory + "/queue/discard_granularity"))));
    Matcher scheduler = SCHEDULER.matcher(host.file(directory + "/queue/scheduler").orElse(""));
    facts.put("scheduler_mode", Value.text(scheduler.find() ? scheduler.group(1) : ""));
    facts.put("sectorsize", Value.text(String.valueOf(sectorSize)));
    // Ansible reports 1 for every device since the entries of /sys/block became links.
    facts.put("virtual", Value.number(1));
    facts.put("host", Value.text(controller(host.link(directory).orElse(""))));
    Map<String, Value> partitions = new TreeMap<>();
    for (String child : host.children(directory)) {
      host.file(directory + "/" + child + "/start")
          .ifPresent(
              start -> partitions.put(child, partition(child, directory + "/" + child, start)));
    }
    facts.put("partitions", Value.map(partitions));
    return Value.map(facts);
  }

  private Value partition(String name, String directory, String start) {
    Map<String, Value> facts = extent(name, directory, 512);
    facts.put("start", Value.text(start));
    facts.put("sectorsize", Value.number(512));
    facts.put("uuid", textOrNull(linksOf("uuids", name).stream().findFirst()));
    return Value.map(facts);
  }

  /** Returns what disks and partitions have in common. The kernel counts in units of 512 bytes. */
  private Map<String, Value> extent(String name, String directory, long sectorSize) {
    long bytes = 512 * FactSections.number(host.file(directory + "/size").orElse(""), 0);
    Map<String, List<String>> own = new TreeMap<>();
    links.keySet().forEach(kind -> own.put(kind, linksOf(kind, name)));
    List<String> holders =
        host.children(directory + "/holders").stream()
            .filter(holder -> holder.startsWith("dm-"))
            .map(holder -> host.file("/sys/block/" + holder + "/dm/name").orElse(holder))
            .toList();
    return new TreeMap<>(
        Value.object(
                "sectors",
                bytes / Math.max(1, sectorSize),
                "size",
                size(bytes),
                "links",
                own,
                "holders",
                holders)
            .map());
  }

  private List<String> linksOf(String kind, String device) {
    return links.getOrDefault(kind, Map.of()).getOrDefault(device, List.of());
  }

  /** Returns the description of the last PCI device on the path of a disk. */
  private String controller(String path) {
    return host.of("pci").stream()
        .map(line -> line.split(" ", 2))
        .filter(row -> row.length == 2 && path.contains("/" + row[0] + "/"))
        .map(row -> row[1])
        .reduce((_, last) -> last)
        .orElse("");
  }

  private static String size(long bytes) {
    int unit = bytes == 0 ? 0 : (63 - Long.numberOfLeadingZeros(bytes)) / 10;
    return String.format(Locale.ROOT, "%.2f %s", bytes / Math.pow(1024, unit), UNITS.get(unit));
  }

  private Value volumes() {
    if (!host.lines().containsKey("vgs")) {
      return Value.text("N/A");
    }
    Map<String, Value> logical = new TreeMap<>();
    Map<String, Map<String, Value>> byGroup = new TreeMap<>();
    for (String[] row : rows("lvs", 3)) {
      logical.put(row[0], Value.object("vg", row[1], "size_g", row[2]));
      byGroup
          .computeIfAbsent(row[1], _ -> new TreeMap<>())
          .put(row[0], Value.object("size_g", row[2]));
    }
    Map<String, Value> groups = new TreeMap<>();
    for (String[] row : rows("vgs", 5)) {
      groups.put(
          row[0],
          Value.object(
              "num_pvs",
              row[1],
              "num_lvs",
              row[2],
              "size_g",
              row[3],
              "free_g",
              row[4],
              "lvs",
              byGroup.getOrDefault(row[0], Map.of())));
    }
    Map<String, Value> physical = new TreeMap<>();
    rows("pvs", 4)
        .forEach(row ->
            physical.put(row[0], Value.object("vg", row[1], "size_g", row[2], "free_g", row[3])));
    return Value.object("lvs", logical, "vgs", groups, "pvs", physical);
  }

  private List<String[]> rows(String section, int columns) {
    return host.of(section).stream()
        .map(line -> line.strip().split(",", -1))
        .filter(row -> row.length == columns)
        .toList();
  }

  /** As in Ansible, only file systems on a device or another host. */
  private List<Value> mounts() {
    MountDetails details = MountDetails.of(host);
    // A mount hides the earlier ones at its mount point.
    Map<String, MountEntry> visible = new LinkedHashMap<>();
    MountEntry.parseAll(host.of("mounts")).stream()
        .filter(entry -> entry.source().startsWith("/") || entry.source().contains(":/"))
        .forEach(entry -> visible.put(entry.path(), entry));
    Set<String> bound = boundPaths();
    return visible.values().stream()
        .map(entry -> bound.contains(entry.path()) ? asBound(entry) : entry)
        .<Value>map(entry -> details.describe(entry, Value.text("N/A")))
        .toList();
  }

  /**
   * Returns where a part of a file system is mounted. Roles tell such mounts by the option bind.
   */
  private Set<String> boundPaths() {
    return host.of("mountinfo").stream()
        .map(line -> line.split(" "))
        .filter(fields -> fields.length > 4 && !fields[3].equals("/"))
        .flatMap(fields -> MountEntry.parse("none " + fields[4] + " none bind").stream())
        .map(MountEntry::path)
        .collect(Collectors.toSet());
  }

  private static MountEntry asBound(MountEntry entry) {
    return new MountEntry(
        entry.source(),
        entry.path(),
        entry.type(),
        entry.options() + ",bind",
        entry.dump(),
        entry.passno());
  }

  private static Value textOrNull(Optional<String> text) {
    return text.<Value>map(Value::text).orElse(Value.nothing());
  }
}
