package dev.plumb.builtin.facts;

import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Facts about the software and the file systems of a host, without the prefix {@code ansible_}. */
final class SystemFacts {

  private static final List<String> VERSION = List.of("major", "minor", "micro");

  private SystemFacts() {}

  static Map<String, Value> of(FactSections host) {
    Map<String, Value> facts = new LinkedHashMap<>();
    facts.put("lsb", release(host));
    facts.put("selinux", selinux(host));
    facts.put("mounts", Value.list(mounts(host.of("mounts"))));
    python(host.of("python"), facts);
    return facts;
  }

  /** Ansible asks the program lsb_release, which few hosts have; the values are the same. */
  private static Value release(FactSections host) {
    Map<String, Value> lsb = new LinkedHashMap<>();
    HostFacts.release(host)
        .forEach(
            (name, value) -> {
              switch (name) {
                case "NAME" -> lsb.put("id", Value.text(value.split(" ")[0]));
                case "VERSION_CODENAME" -> lsb.put("codename", Value.text(value));
                case "PRETTY_NAME" -> lsb.put("description", Value.text(value));
                case "VERSION_ID" -> {
                  lsb.put("release", Value.text(value));
                  lsb.put("major_release", Value.text(value.split("\\.")[0]));
                }
                default -> {}
              }
            });
    return Value.map(lsb);
  }

  private static Value selinux(FactSections host) {
    if (host.first("selinux").isEmpty()) {
      return Value.map(Map.of("status", Value.text("disabled")));
    }
    Map<String, Value> found = new LinkedHashMap<>();
    found.put("status", Value.text("enabled"));
    found.put("mode", Value.text(host.first("selinux").equals("1") ? "enforcing" : "permissive"));
    for (String line : host.of("selinux-config")) {
      if (line.startsWith("SELINUX=")) {
        found.put("config_mode", Value.text(line.substring(8).strip()));
      } else if (line.startsWith("SELINUXTYPE=")) {
        found.put("type", Value.text(line.substring(12).strip()));
      }
    }
    return Value.map(found);
  }

  /** As in Ansible, only file systems on a device or another host. */
  private static List<Value> mounts(List<String> lines) {
    List<Value> all = new ArrayList<>();
    for (String line : lines) {
      String[] words = line.split(" ");
      if (words.length >= 4 && (words[0].startsWith("/") || words[0].contains(":/"))) {
        Map<String, Value> mount = new LinkedHashMap<>();
        mount.put("device", Value.text(words[0]));
        mount.put("mount", Value.text(words[1].replace("\\040", " ")));
        mount.put("fstype", Value.text(words[2]));
        mount.put("options", Value.text(words[3]));
        all.add(Value.map(mount));
      }
    }
    return all;
  }

  /** Reads the path and {@code Python 3.11.2}; without Python, the facts are missing. */
  private static void python(List<String> lines, Map<String, Value> facts) {
    Optional<String> version =
        lines.stream().filter(line -> line.matches("Python \\d+\\.\\d+\\.\\d+.*")).findFirst();
    if (version.isEmpty()) {
      return;
    }
    String[] numbers = version.get().substring(7).split("\\D+");
    Map<String, Value> parts = new LinkedHashMap<>();
    for (int i = 0; i < VERSION.size(); i++) {
      parts.put(VERSION.get(i), Value.number(Long.parseLong(numbers[i])));
    }
    facts.put("python_version", Value.text(version.get().substring(7).strip()));
    facts.put(
        "python",
        Value.map(Map.of("executable", Value.text(lines.getFirst()), "version", Value.map(parts))));
  }
}
