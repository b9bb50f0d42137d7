package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The inventory of a new cluster project.
 *
 * @param hosts empty for those of the example
 */
record ClusterInventory(List<Host> hosts, Optional<String> user, String stack) {

  private static final String NAME = "[A-Za-z][A-Za-z0-9-]*(\\.[A-Za-z0-9-]+)*";
  private static final String ADDRESS = "((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}";

  /**
   * A host of the cluster.
   *
   * @param target the address or name that plumb connects to
   * @param address the address at which the other hosts reach it
   */
  record Host(String name, String target, InetAddress address) {}

  static void declare(CommandSpec spec) {
    Flags.value(
        spec,
        "A,B,C",
        "The cluster's hosts: addresses, names or NAME=ADDRESS. PUBLIC+PRIVATE gives a host two addresses.",
        "--hosts");
    Flags.value(spec, "USER", "User to log in as on these hosts.", "--user");
    Flags.value(spec, "NAME", "The cluster's stack: mesos (default) or swarm.", "--stack");
  }

  static ClusterInventory read(ParseResult given) {
    for (String option : List.of("--hosts", "--user", "--stack", "--linked")) {
      if (Flags.has(given, option) && !Flags.has(given, "--cluster")) {
        throw Flags.invalid(option, "requires --cluster");
      }
    }
    String stack = Flags.text(given, "--stack").orElse("mesos");
    if (!stack.matches("mesos|swarm")) {
      throw Flags.invalid("--stack", "must be mesos or swarm, but is \"" + stack + "\"");
    }
    Optional<String> user = Flags.text(given, "--user");
    if (user.isPresent() && !user.get().matches("\\w[\\w.@-]*")) {
      throw Flags.invalid("--user", "must be a login name, but is \"" + user.get() + "\"");
    }
    return new ClusterInventory(
        Flags.text(given, "--hosts").map(ClusterInventory::hosts).orElse(List.of()), user, stack);
  }

  private static List<Host> hosts(String list) {
    List<Host> hosts = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String word : list.split(",", -1)) {
      Host host = host(word.strip(), hosts.size());
      for (String key : keys(host)) {
        if (!seen.add(key)) {
          throw Flags.invalid("--hosts", "must name each host once, but has " + key + " twice");
        }
      }
      hosts.add(host);
    }
    return hosts;
  }

  private static Set<String> keys(Host host) {
    Set<String> keys =
        new LinkedHashSet<>(
            List.of(host.name().toLowerCase(Locale.ROOT), host.address().getHostAddress()));
    if (host.target().matches(ADDRESS)) {
      keys.add(host.target());
    }
    return keys;
  }

  private static Host host(String word, int index) {
    int equals = word.indexOf('=');
    String[] addresses = word.substring(equals + 1).split("[+]", 2);
    String target = addresses[0];
    String inner = addresses[addresses.length - 1];
    boolean isAddress = target.matches(ADDRESS);
    String name = equals >= 0 ? word.substring(0, equals) : isAddress ? "node" + index : target;
    if (!name.matches(NAME)
        || !(isAddress || target.matches(NAME))
        || (addresses.length == 2 && !inner.matches(ADDRESS))) {
      throw Flags.invalid(
          "--hosts",
          "must be IPv4 addresses, host names, NAME=ADDRESS or PUBLIC+PRIVATE, separated by commas, but has \"%s\""
              .formatted(word));
    }
    // The members of etcd and of a swarm know each other by address.
    return new Host(
        name,
        target,
        resolve(inner)
            .orElseThrow(() ->
                Flags.invalid(
                    "--hosts",
                    "has \"%s\", which has no IPv4 address that other hosts can reach. Write %s=ADDRESS"
                        .formatted(inner, name))));
  }

  private static Optional<InetAddress> resolve(String target) {
    try {
      return List.of(InetAddress.getAllByName(target)).stream()
          .filter(address -> address.getAddress().length == 4 && !address.isLoopbackAddress())
          .findFirst();
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  /** Returns whether no option has set a part of it. */
  boolean isExample() {
    return hosts.isEmpty() && user.isEmpty() && stack.equals("mesos");
  }

  /** Returns the text of the inventory. */
  String text() {
    byte[] token = new byte[8];
    new SecureRandom().nextBytes(token);
    String text = settings().replace("@TOKEN@", "etcd-" + HexFormat.of().formatHex(token));
    // A host's network is wider than its address shows, so the pool is in another private block.
    boolean usesTen = hosts.stream().anyMatch(host -> host.address().getAddress()[0] == 10);
    text = text.replace("@POOL@", usesTen ? "172.28.0.0/16" : "10.200.0.0/16");
    if (user.isPresent() || !hosts.isEmpty()) {
      text =
          text.replace(
              "ansible_user: admin",
              user.map(name -> "ansible_user: " + scalar(name)).orElse("# ansible_user: admin"));
    }
    if (user.equals(Optional.of("root"))) {
      text = text.replace("ansible_become: true", "ansible_become: false");
    }
    return groups(
            hosts.isEmpty() ? hosts("192.168.199.108,192.168.199.109,192.168.199.110") : hosts)
        + text;
  }

  /** A line such as "@mesos" or "@all" begins the settings of a stack. */
  private String settings() {
    StringBuilder text = new StringBuilder();
    String part = "@all";
    for (String line : StarterProject.read("cluster/settings.yml", "").lines().toList()) {
      if (line.startsWith("@")) {
        part = line;
      } else if (part.equals("@all") || part.equals("@" + stack)) {
        text.append(line).append('\n');
      }
    }
    return text.toString();
  }

  private String groups(List<Host> hosts) {
    StringBuilder text =
        new StringBuilder(
            """
            # The hosts of the cluster. Do not change the names of the hosts once it exists.
            # After an edit, "plumb up -C" shows the changes and "plumb up" makes them. playbooks/README.md shows the settings that you can add to vars.

            cluster:
              children:
            """);
    int voters = hosts.size() < 3 ? 1 : 3;
    for (String group :
        stack.equals("swarm")
            ? List.of("docker", "proxy")
            : List.of(
                "etcd",
                "docker",
                "zookeeper",
                "mesos_master",
                "mesos_agent",
                "mesos_framework",
                "proxy")) {
      int size =
          switch (group) {
            case "etcd", "zookeeper", "mesos_master" -> voters;
            case "mesos_framework" -> 1;
            default -> hosts.size();
          };
      text.append("    %s:\n      hosts:\n".formatted(group));
      hosts
          .subList(0, size)
          .forEach(host -> text.append("        %s:\n".formatted(scalar(host.name()))));
    }
    text.append(
        "  hosts:\n    # plumb connects to ansible_host. If the hosts reach each other at another address, set it as cluster_address.\n");
    for (Host host : hosts) {
      text.append(
          "    %s:\n      ansible_host: %s\n"
              .formatted(scalar(host.name()), scalar(host.target())));
      if (!host.target().equals(host.address().getHostAddress())) {
        text.append("      cluster_address: %s\n".formatted(host.address().getHostAddress()));
      }
    }
    return text.toString();
  }

  /** Quotes what YAML could read as a boolean, a number or null. */
  private static String scalar(String word) {
    return word.matches("(?i)y|n|yes|no|on|off|true|false|null|\\d[^.]*(\\.[^.]*)?")
        ? "'" + word + "'"
        : word;
  }

  /** Returns what the user must do before the first run; a step can have several lines. */
  List<String> remainingSteps() {
    List<String> steps = new ArrayList<>();
    if (hosts.isEmpty()) {
      steps.add("Edit inventory/hosts.yml: your hosts and the login.");
    }
    List<String> exposed =
        hosts.stream().filter(host -> isPublic(host.address())).map(Host::name).toList();
    if (!exposed.isEmpty()) {
      steps.add(
          """
          These hosts have public addresses: %s. In inventory/hosts.yml, give each its private
          address as cluster_address, or accept the risk with cluster_allow_public: true.\
          """
              .formatted(String.join(", ", exposed)));
    }
    if (stack.equals("mesos")) {
      steps.add(
          """
          The stack mesos needs hosts with Debian 12 on amd64, and these variables in inventory/hosts.yml
          (--stack swarm needs none of them):
          mesos_package_file    the package aventer-mesos for Debian 12; obtain or build it from
                                https://github.com/m3scluster/clusterd
          calicoctl_checksum    sha256: and the digits that this prints:
              curl -fL https://github.com/projectcalico/calicoctl/releases/download/v1.1.3/calicoctl | sha256sum
          calico_node_archive   only if the hosts cannot pull quay.io/calico/node:v1.1.3
          calico_ipip: always   only on a network that checks source addresses, as most clouds do\
          """);
    }
    return steps;
  }

  private static boolean isPublic(InetAddress address) {
    byte[] bytes = address.getAddress();
    boolean isShared = bytes[0] == 100 && (bytes[1] & 0xc0) == 64; // RFC 6598
    return !address.isSiteLocalAddress() && !address.isLinkLocalAddress() && !isShared;
  }
}
