package dev.plumb.builtin.facts;

import dev.plumb.value.Value;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The facts of a distribution where Ansible's differ from what /etc/os-release states.
 *
 * @param os the entries of that file
 * @param host with the other files of releases
 */
record AnsibleDistribution(Map<String, String> os, FactSections host) {

  private static final String MISSING = "NA";

  /** Replaces plumb's own values. */
  void correct(Map<String, Value> facts) {
    String id = entry("ID").toLowerCase(Locale.ROOT);
    String version =
        find(
                "release (\\d+(\\.\\d+)?)",
                id.equals("centos")
                    ? host.first("centos")
                    : id.equals("virtuozzo") ? host.first("redhat") : "")
            .or(() -> lsb("RELEASE").filter(_ -> id.matches("arch|steamos")))
            .orElse(String.valueOf(facts.get("ansible_distribution_version")));
    name(id).ifPresent(name -> facts.put("ansible_distribution", Value.text(name)));
    family(id).ifPresent(family -> facts.put("ansible_os_family", Value.text(family)));
    facts.put("ansible_distribution_version", Value.text(version.isEmpty() ? MISSING : version));
    facts.put(
        "ansible_distribution_major_version",
        Value.text(find("^([^.]+)", version).orElse(MISSING)));
    facts.put("ansible_distribution_release", Value.text(release(id, version)));
    if (id.equals("osmc")) {
      facts.put("ansible_distribution_version", Value.text(entry("VERSION")));
    }
    if (String.valueOf(facts.get("ansible_os_family")).equals("RedHat")) {
      Stream.of("atomic_container", "dnf5")
          .filter(host::has)
          .findFirst()
          .ifPresent(manager -> facts.put("ansible_pkg_mgr", Value.text(manager)));
    }
  }

  private Optional<String> name(String id) {
    return Optional.ofNullable(
        switch (id) {
          case "deepin", "devuan", "flatcar", "kali", "parrot", "uos" ->
              id.substring(0, 1).toUpperCase(Locale.ROOT) + id.substring(1);
          case "raspbian" -> "Debian";
          case "linuxmint" -> entry("NAME").equals("LMDE") ? "Linux Mint Debian Edition" : null;
          case "miraclelinux" -> "MIRACLE";
          case "steamos" -> "SteamOS";
          case "tencentos" -> "TencentOS";
          case "sles" ->
              entry("VARIANT_ID").endsWith("-sap")
                  ? "SLES_SAP"
                  : entry("VARIANT_ID").equals("transactional") ? "SL-Micro" : null;
          default -> null;
        });
  }

  /** Returns the family of a system whose ID_LIKE does not name it. */
  private static Optional<String> family(String id) {
    return Optional.ofNullable(
        switch (id) {
          case "euleros", "kylin", "openeuler" -> "RedHat";
          case "deepin", "devuan", "uos" -> "Debian";
          case "clear-linux-os" -> "ClearLinux";
          default -> null;
        });
  }

  private String release(String id, String version) {
    if (entry("NAME").equals("CentOS Stream")) {
      return "Stream";
    }
    if (id.matches("sle[sd].*|opensuse.*")) {
      return find("\\.(\\d+)", version).orElse(id.startsWith("sle") ? "0" : "");
    }
    return switch (id) {
      case "clear-linux-os" -> id;
      case "kali", "parrot" ->
          lsb(id.equals("kali") ? "RELEASE" : "CODENAME")
              .orElse(os.getOrDefault("VERSION_CODENAME", MISSING));
      case "arch" -> lsb("RELEASE").isPresent() ? "n/a" : MISSING;
      case "devuan" ->
          find("Linux \\(?([a-z]+)", entry("PRETTY_NAME"))
              .orElse(os.getOrDefault("VERSION_CODENAME", MISSING));
      case "cumulus-linux" -> entry("VERSION");
      default ->
          Optional.ofNullable(os.get("VERSION_CODENAME"))
              .or(() -> Optional.ofNullable(os.get("UBUNTU_CODENAME")))
              .or(() -> find("\\((\\D+)\\)", entry("VERSION")))
              .orElse(MISSING);
    };
  }

  private String entry(String name) {
    return os.getOrDefault(name, "");
  }

  private static Optional<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().map(found -> found.group(1));
  }

  private Optional<String> lsb(String name) {
    return find(
        "(?m)^DISTRIB_" + name + "=\"?([^\"\n]+)", String.join("\n", host.of("lsb-release")));
  }
}
