package dev.plumb.builtin.facts;

import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Facts about the software of a host and its configuration, without the prefix {@code ansible_}.
 */
final class SystemFacts {

  private static final List<String> VERSION = List.of("major", "minor", "micro");

  private SystemFacts() {}

  static Map<String, Value> of(FactSections host) {
    Map<String, Value> facts = new LinkedHashMap<>();
    facts.put("lsb", release(host));
    facts.put("selinux", selinux(host));
    facts.put("selinux_python_present", Value.bool(host.has("libselinux")));
    facts.put("dns", resolver(host.of("resolver")));
    facts.put("hostnqn", Value.text(host.file("/etc/nvme/hostnqn").orElse("")));
    facts.put(
        "iscsi_iqn",
        Value.text(
            host.of("iscsi").stream()
                .filter(line -> line.startsWith("InitiatorName="))
                .map(line -> line.split("=", 2)[1].strip())
                .findFirst()
                .orElse("")));
    facts.put(
        "fibre_channel_wwn",
        Value.texts(
            host.children("/sys/class/fc_host").stream()
                .flatMap(name -> host.file("/sys/class/fc_host/" + name + "/port_name").stream())
                .map(port -> port.replaceFirst("^0x", ""))
                .toList()));
    hostKeys(host, facts);
    if (host.first("systemctl").matches("systemd \\d+.*")) {
      facts.put(
          "systemd",
          Value.object(
              "version",
              FactSections.number(host.first("systemctl").split("\\D+")[1], 0),
              "features",
              host.of("systemctl").getLast()));
    }
    python(host.of("python"), facts);
    return facts;
  }

  /** Ansible asks the program lsb_release, which few hosts have; the values are the same. */
  private static Value release(FactSections host) {
    Map<String, Value> lsb = new LinkedHashMap<>();
    HostFacts.release(host)
        .forEach((name, value) -> {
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

  private static Value resolver(List<String> lines) {
    Map<String, Value> dns = new LinkedHashMap<>();
    List<String> servers = new ArrayList<>();
    Map<String, Value> options = new LinkedHashMap<>();
    for (String line : lines) {
      List<String> words = FactSections.words(line);
      if (words.size() < 2) {
        continue;
      }
      List<String> values = words.subList(1, words.size());
      switch (words.getFirst()) {
        case "nameserver" -> {
          servers.add(values.getFirst());
          dns.put("nameservers", Value.texts(servers));
        }
        case "domain" -> dns.put("domain", Value.text(values.getFirst()));
        case "search", "sortlist" -> dns.put(words.getFirst(), Value.texts(values));
        case "options" -> {
          values.stream()
              .map(option -> option.split(":", 2))
              .forEach(pair ->
                  options.put(pair[0], pair.length == 2 ? Value.text(pair[1]) : Value.bool(true)));
          dns.put("options", Value.map(options));
        }
        default -> {}
      }
    }
    return Value.map(dns);
  }

  private static void hostKeys(FactSections host, Map<String, Value> facts) {
    for (String algorithm : List.of("dsa", "rsa", "ecdsa", "ed25519")) {
      List<String> key =
          FactSections.words(host.file("/etc/ssh/ssh_host_" + algorithm + "_key.pub").orElse(""));
      if (key.size() > 1) {
        facts.put("ssh_host_key_" + algorithm + "_public", Value.text(key.get(1)));
        facts.put("ssh_host_key_" + algorithm + "_public_keytype", Value.text(key.getFirst()));
      }
    }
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
    String suffix = version.get().replaceFirst("Python [\\d.]+", "");
    parts.put(
        "releaselevel",
        Value.text(
            suffix.startsWith("rc")
                ? "candidate"
                : suffix.startsWith("b") ? "beta" : suffix.startsWith("a") ? "alpha" : "final"));
    parts.put("serial", Value.number(numbers.length > 3 ? FactSections.number(numbers[3], 0) : 0));
    facts.put("python_version", Value.text(version.get().substring(7).strip()));
    facts.put(
        "python",
        Value.object(
            "executable",
            lines.getFirst(),
            "type",
            "cpython",
            "version",
            parts,
            "version_info",
            List.copyOf(parts.values())));
  }
}
