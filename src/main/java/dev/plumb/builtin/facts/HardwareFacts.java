package dev.plumb.builtin.facts;

import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Facts about processors, memory and firmware, without the prefix {@code ansible_}. */
final class HardwareFacts {

  private static final String DMI = "/sys/class/dmi/id/";

  /** Facts that have the name of their file in {@link #DMI}. */
  private static final List<String> FIRMWARE =
      List.of(
          "bios_date",
          "bios_vendor",
          "bios_version",
          "board_asset_tag",
          "board_name",
          "board_serial",
          "board_vendor",
          "board_version",
          "chassis_asset_tag",
          "chassis_serial",
          "chassis_vendor",
          "chassis_version",
          "product_name",
          "product_serial",
          "product_uuid",
          "product_version");

  /** The chassis types of SMBIOS, by their numbers. */
  private static final String CHASSIS =
      "Unknown,Other,Unknown,Desktop,Low Profile Desktop,Pizza Box,Mini Tower,Tower,Portable,Laptop,Notebook,Hand Held,Docking Station,All In One,"
          + "Sub Notebook,Space-saving,Lunch Box,Main Server Chassis,Expansion Chassis,Sub Chassis,Bus Expansion Chassis,Peripheral Chassis,RAID Chassis,"
          + "Rack Mount Chassis,Sealed-case PC,Multi-system,CompactPCI,AdvancedTCA,Blade,Blade Enclosure,Tablet,Convertible,Detachable,IoT Gateway,"
          + "Embedded PC,Mini PC,Stick PC";

  private HardwareFacts() {}

  static Map<String, Value> of(FactSections host) {
    Map<String, Value> facts = new LinkedHashMap<>();
    List<String[]> rows =
        host.of("cpu").stream()
            .map(line -> line.split("\\s*:\\s*", 2))
            .filter(row -> row.length == 2)
            .toList();
    processors(rows, host.first("nproc"), facts);
    memory(rows, facts);
    facts.put(
        "flags", Value.texts(FactSections.words(host.first("flags").replaceFirst(".*?:", ""))));
    FIRMWARE.forEach(name -> facts.put(name, Value.text(host.file(DMI + name).orElse("NA"))));
    facts.put("system_vendor", Value.text(host.file(DMI + "sys_vendor").orElse("NA")));
    facts.put(
        "form_factor",
        Value.text(host.file(DMI + "chassis_type").map(HardwareFacts::chassis).orElse("NA")));
    return facts;
  }

  private static List<String> column(List<String[]> rows, String keys) {
    return rows.stream().filter(row -> row[0].matches(keys)).map(row -> row[1].strip()).toList();
  }

  private static long number(List<String[]> rows, String key, long otherwise) {
    return column(rows, key).stream()
        .findFirst()
        .map(text -> FactSections.number(text.split(" ")[0], otherwise))
        .orElse(otherwise);
  }

  /** Where the kernel reports no sockets, as on ARM, each processor counts as one. */
  private static void processors(List<String[]> rows, String usable, Map<String, Value> facts) {
    long processors = Math.max(1, column(rows, "processor").size());
    long sockets = column(rows, "physical id").stream().distinct().count();
    long cores = Math.max(1, number(rows, "cpu cores", 1));
    facts.put(
        "processor",
        Value.texts(column(rows, "processor|Processor|vendor_id|Vendor|model name|cpu")));
    facts.put("processor_count", Value.number(sockets == 0 ? processors : sockets));
    facts.put("processor_cores", Value.number(cores));
    facts.put(
        "processor_threads_per_core",
        Value.number(Math.max(1, number(rows, "siblings", 1) / cores)));
    facts.put("processor_vcpus", Value.number(processors));
    facts.put("processor_nproc", Value.number(FactSections.number(usable, processors)));
  }

  private static void memory(List<String[]> rows, Map<String, Value> facts) {
    if (column(rows, "MemTotal").isEmpty()) {
      return;
    }
    long total = megabytes(rows, "MemTotal");
    long free = megabytes(rows, "MemFree");
    long reclaimable = free + megabytes(rows, "Cached") + megabytes(rows, "Buffers");
    long swap = megabytes(rows, "SwapTotal");
    long swapFree = megabytes(rows, "SwapFree");
    facts.putAll(
        Value.object(
                "memtotal_mb",
                total,
                "memfree_mb",
                free,
                "swaptotal_mb",
                swap,
                "swapfree_mb",
                swapFree)
            .map());
    facts.put(
        "memory_mb",
        Value.object(
            "real", Value.object("total", total, "used", total - free, "free", free),
            "nocache", Value.object("free", reclaimable, "used", total - reclaimable),
            "swap",
                Value.object(
                    "total",
                    swap,
                    "free",
                    swapFree,
                    "used",
                    swap - swapFree,
                    "cached",
                    megabytes(rows, "SwapCached"))));
  }

  private static long megabytes(List<String[]> rows, String key) {
    return number(rows, key, 0) / 1024;
  }

  private static String chassis(String number) {
    String[] names = CHASSIS.split(",");
    long index = FactSections.number(number, names.length);
    return index < names.length ? names[(int) index] : "unknown (" + number + ")";
  }
}
