package dev.plumb.builtin.facts;

import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Ansible's names for the technologies that systemd-detect-virt reports. */
final class VirtualizationNames {

  private static final String TYPE = "ansible_virtualization_type";
  private static final String GUEST = "ansible_virtualization_tech_guest";

  private VirtualizationNames() {}

  /** Replaces the values of the facts about virtualization. */
  static void useAnsibles(Map<String, Value> facts) {
    String detected = String.valueOf(facts.get(TYPE));
    List<String> hosted = names(facts, "ansible_virtualization_tech_host").toList();
    if (detected.equals("none") && !hosted.isEmpty()) {
      facts.put(TYPE, Value.text(hosted.getFirst()));
      facts.put("ansible_virtualization_role", Value.text("host"));
    } else {
      facts.put(TYPE, Value.text(detected.equals("systemd-nspawn") ? "container" : of(detected)));
    }
    facts.put(
        GUEST, Value.texts(names(facts, GUEST).map(VirtualizationNames::of).distinct().toList()));
  }

  private static Stream<String> names(Map<String, Value> facts, String fact) {
    return facts.get(fact) instanceof Value.Items items
        ? items.list().stream().map(Value::toString)
        : Stream.empty();
  }

  private static String of(String detected) {
    return switch (detected) {
      case "none", "unknown" -> "NA";
      case "qemu", "bochs", "amazon", "google" -> "kvm";
      case "vmware" -> "VMware";
      case "oracle" -> "virtualbox";
      case "microsoft" -> "VirtualPC";
      case "lxc-libvirt" -> "lxc";
      case "container-other" -> "container";
      default -> detected;
    };
  }
}
