package dev.plumb.builtin.cluster.preflight;

import dev.plumb.builtin.cluster.preflight.ObservedHost.PortHolder;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds problems; each text states the finding, the reason and the remedy. */
final class PreflightChecks {

  private static final String NO_KERNEL_FEATURE =
      "the kernel lacks %s, also as a module. Containers and their networks need it: install the"
          + " kernel's modules or another kernel.";

  private static final String NO_CGROUP_V1 =
      "the controller %s of cgroup v1 is not mounted, and Mesos agents do not start without it. Add"
          + " systemd.unified_cgroup_hierarchy=0 to the kernel's command line (GRUB_CMDLINE_LINUX"
          + " in /etc/default/grub, then update-grub) and reboot; systemd 256 and 257 also need"
          + " SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1 there, and later ones have no cgroup v1. Or install"
          + " ClusterD, which runs on cgroup v2; see docs/guide/cluster.md.";

  private final SortedMap<HostName, PreflightSpec> specs;
  private final SortedMap<HostName, ObservedHost> observed;

  private final PreflightFindings findings = new PreflightFindings();

  private PreflightChecks(Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    this.specs = new TreeMap<>(specs);
    this.observed = new TreeMap<>(found);
  }

  static List<String> findProblems(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    PreflightChecks objections = new PreflightChecks(specs, found);
    objections.reportDuplicates(
        host ->
            Optional.ofNullable(objections.observed.get(host))
                .map(ObservedHost::hostname)
                .orElse(""),
        "have the same host name %s. Logs and Mesos could not distinguish them: set"
            + " distinct names with \"hostnamectl set-hostname\".");
    objections.reportDuplicates(
        host -> objections.spec(host).address().orElse(""),
        "have the same address %s. Set a distinct ansible_host or cluster_address for each.");
    objections.observed.forEach(
        (host, is) -> objections.checkHost(host, objections.spec(host), is));
    HostClock.problem(objections.specs, objections.observed).ifPresent(objections.findings::add);
    return objections.findings.lines();
  }

  /**
   * Returns the problems by host. It is empty if the inventory may be wrong, because the other
   * hosts would be configured by it.
   */
  static Map<HostName, List<String>> findLocalProblems(
      Map<HostName, PreflightSpec> specs, Map<HostName, ObservedHost> found) {
    Map<HostName, List<String>> local = new TreeMap<>();
    for (Map.Entry<HostName, ObservedHost> one : found.entrySet()) {
      PreflightSpec spec = Objects.requireNonNull(specs.get(one.getKey()));
      if (!spec.problems().stream().allMatch(String::isBlank)
          || !spec.address().map(one.getValue().addresses()::contains).orElse(true)) {
        return Map.of();
      }
      List<String> problems = findProblems(Map.of(one.getKey(), spec), Map.ofEntries(one));
      if (!problems.isEmpty()) {
        local.put(one.getKey(), problems);
      }
    }
    return local;
  }

  private PreflightSpec spec(HostName host) {
    return Objects.requireNonNull(specs.get(host));
  }

  private void reportDuplicates(Function<HostName, String> what, String text) {
    Map<String, List<String>> hosts = new TreeMap<>();
    specs
        .keySet()
        .forEach(host ->
            hosts.computeIfAbsent(what.apply(host), _ -> new ArrayList<>()).add(host.value()));
    hosts.remove("");
    hosts.forEach((value, names) -> {
      if (names.size() > 1) {
        findings.add(String.join(" and ", names) + " " + text.formatted(value));
      }
    });
  }

  private void checkHost(HostName host, PreflightSpec spec, ObservedHost is) {
    spec.problems().forEach(text -> findings.add(host, text));
    spec.address()
        .filter(address -> !is.addresses().contains(address))
        .ifPresent(address ->
            findings.add(
                ("%s does not have the address %s at which the others are to reach it;"
                        + " its addresses are %s. Set its cluster_address.")
                    .formatted(host, address, String.join(", ", new TreeSet<>(is.addresses())))));
    for (PortHolder holder : is.ports()) {
      String unit = spec.ports().getOrDefault(holder.port(), "");
      if (!holder.isUnit(unit)) {
        findings.add(
            host,
            "port %s, needed by %s, is in use by %s. Stop that process or choose another port."
                .formatted(holder.port(), unit, holder.describe()));
      }
    }
    is.packages()
        .forEach((name, version) -> {
          if (is.knowsVersionOf(name)) {
            checkPackage(host, spec, name, version);
          }
        });
    is.missingKernelFeatures()
        .forEach(name ->
            findings.add(
                host,
                (name.startsWith("cgroup/") ? NO_CGROUP_V1 : NO_KERNEL_FEATURE)
                    .formatted(name.replaceFirst("^cgroup/", ""))));
    spec.space()
        .forEach((folder, wanted) -> {
          long free = is.freeMebibytes().getOrDefault(folder, -1L);
          if (free >= 0 && free < wanted) {
            findings.add(
                host,
                "%d MiB are free in %s, but %d MiB are needed. Free some space."
                    .formatted(free, folder, wanted));
          }
        });
    is.unreachable()
        .forEach((url, error) ->
            findings.add(
                host,
                ("%s is needed but cannot be reached: %s. Make it reachable or set"
                        + " another URL.")
                    .formatted(
                        url,
                        error.isEmpty() ? "no answer" : error.replaceAll(" after \\d+ ms", ""))));
  }

  private void checkPackage(HostName host, PreflightSpec spec, String name, String version) {
    String below = spec.packages().getOrDefault(name, "");
    if (compare(version, below) >= 0) {
      findings.add(
          host,
          ("%s is %s, but must be below %s. Install an older version, such as that of"
                  + " Debian 12, or remove the host from the group. %s")
              .formatted(name, version, below, spec.remedy()));
    }
  }

  /** Compares upstream versions; ignores Debian's epochs and suffixes. */
  static int compare(String one, String other) {
    List<Integer> left = numbers(one);
    List<Integer> right = numbers(other);
    for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
      int difference =
          Integer.compare(i < left.size() ? left.get(i) : 0, i < right.size() ? right.get(i) : 0);
      if (difference != 0) {
        return difference;
      }
    }
    return 0;
  }

  private static List<Integer> numbers(String version) {
    List<Integer> numbers = new ArrayList<>();
    for (String part : version.replaceFirst("^\\d+:", "").split("\\.", -1)) {
      String digits = part.replaceFirst("\\D.*", "");
      if (digits.isEmpty() || digits.length() > 9) {
        break;
      }
      numbers.add(Integer.parseInt(digits));
      if (digits.length() < part.length()) {
        break;
      }
    }
    return numbers;
  }
}
