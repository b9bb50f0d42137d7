package dev.plumb.builtin.facts;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Facts about the running kernel and its settings, without the prefix {@code ansible_}. */
final class KernelFacts {

  private static final Pattern PARAMETER = Pattern.compile("(?:[^\\s\"]|\"[^\"]*\")+");

  private KernelFacts() {}

  static Map<String, Value> of(FactSections host) {
    Map<String, Value> facts = new LinkedHashMap<>();
    commandLine(host.file("/proc/cmdline").orElse(""), facts);
    facts.put("kernel_version", Value.text(host.file("/proc/sys/kernel/version").orElse("")));
    facts.put(
        "fips",
        Value.bool(host.file("/proc/sys/crypto/fips_enabled").filter("1"::equals).isPresent()));
    facts.put("apparmor", Value.object("status", host.has("apparmor") ? "enabled" : "disabled"));
    facts.put("is_chroot", Value.bool(host.has("chroot")));
    host.file("/proc/uptime")
        .ifPresent(line ->
            facts.put(
                "uptime_seconds", Value.number(FactSections.number(line.split("\\.")[0], 0))));
    host.file("/proc/loadavg")
        .filter(line -> line.matches("(\\d+\\.\\d+ ){3}.*"))
        .map(FactSections::words)
        .ifPresent(load ->
            facts.put(
                "loadavg",
                Value.object(
                    "1m",
                    decimal(load.get(0)),
                    "5m",
                    decimal(load.get(1)),
                    "15m",
                    decimal(load.get(2)))));
    capabilities(host.first("capabilities"), facts);
    return facts;
  }

  private static Value decimal(String text) {
    return new Value.Num(Double.valueOf(text), Place.NONE);
  }

  /** Of a repeated parameter, cmdline has the last value and proc_cmdline has all. */
  private static void commandLine(String line, Map<String, Value> facts) {
    Map<String, List<Value>> values = new LinkedHashMap<>();
    PARAMETER
        .matcher(line)
        .results()
        .map(word -> word.group().split("=", 2))
        .forEach(pair ->
            values
                .computeIfAbsent(pair[0], _ -> new ArrayList<>())
                .add(pair.length == 2 ? Value.text(pair[1]) : Value.bool(true)));
    Map<String, Value> last = new LinkedHashMap<>();
    Map<String, Value> all = new LinkedHashMap<>();
    values.forEach((name, given) -> {
      last.put(name, given.getLast());
      all.put(
          name,
          given.size() == 1 || given.getLast() instanceof Value.Bool
              ? given.getLast()
              : Value.list(given));
    });
    facts.put("cmdline", Value.map(last));
    facts.put("proc_cmdline", Value.map(all));
  }

  /** Reads {@code Current: =ep}, the first line of capsh. */
  private static void capabilities(String line, Map<String, Value> facts) {
    if (!line.startsWith("Current:") || !line.contains("=")) {
      facts.put("system_capabilities", Value.text("N/A"));
      facts.put("system_capabilities_enforced", Value.text("N/A"));
      return;
    }
    boolean all = line.equals("Current: =ep");
    facts.put(
        "system_capabilities",
        Value.texts(
            all
                ? List.of()
                : Stream.of(line.split("=", -1)[1].split(",")).map(String::strip).toList()));
    facts.put("system_capabilities_enforced", Value.text(all ? "False" : "True"));
  }
}
