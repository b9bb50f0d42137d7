package dev.plumb.builtin.cluster.calico;

import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.value.IpNetwork;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The arguments of module {@code calico_node}. */
record CalicoNodeSpec(
    @Arg(doc = "The name of this node in Calico. Default: the host's own name.", example = "node0")
        Optional<String> name,
    @Arg(
            doc =
                "The IPv4 address that other nodes send packets to. autodetect finds one at each"
                    + " start. Default: the node's current address, or a detected one.",
            example = "192.168.199.108")
        Optional<String> ip,
    @Arg(
            doc = "The IPv6 address, or autodetect. Default: the node's current address, if any.",
            example = "'fd00::108'")
        Optional<String> ip6,
    @Arg(
            doc =
                "The AS number of the node, such as 64512 or, in the dotted form, 1.10. Default:"
                    + " the node's current number, or the cluster's.",
            example = "'64512'",
            aliases = "as_number")
        Optional<String> as,
    @Arg(
            doc =
                "How to detect the IPv4 address: first-found, can-reach=ADDRESS or"
                    + " interface=REGEX.",
            example = "can-reach=192.168.199.1",
            defaultValue = "first-found")
        String ipAutodetectionMethod,
    @Arg(
            doc = "How to detect the IPv6 address.",
            example = "interface=eth0",
            defaultValue = "first-found")
        String ip6AutodetectionMethod,
    @Arg(
            doc = "The directory of the node's logs.",
            example = "/var/log/calico",
            defaultValue = "/var/log/calico")
        RemotePath logDir,
    @Arg(
            doc = "The image of calico/node. It is pulled if the host does not have it.",
            example = "quay.io/calico/node:v1.1.3",
            defaultValue = "quay.io/calico/node:v1.1.3",
            aliases = "image")
        String nodeImage,
    @Arg(
            doc = "The BGP daemon: bird, gobgp, or none if something else distributes the routes.",
            example = "bird",
            defaultValue = "bird")
        Backend backend,
    @Arg(
            doc =
                "calicoctl's configuration file. If it exists, calicoctl takes the datastore from"
                    + " it and not from this task, so the two must agree.",
            example = "/etc/calico/calicoctl.cfg",
            defaultValue = "/etc/calico/calicoctl.cfg")
        RemotePath config,
    @Arg(
            doc =
                "Whether to skip the default pools 192.168.0.0/16 and fd80:24e2:f998:72d6::/64,"
                    + " which the first node creates otherwise.")
        boolean noDefaultIppools,
    @Arg(doc = "Whether to disable Calico's network driver for docker on this node.")
        boolean disableDockerNetworking,
    @Arg(
            doc = "The prefix of interface names in containers.",
            example = "cali",
            defaultValue = "cali")
        String dockerNetworkingIfprefix,
    @Arg(doc = "Whether container labels select policies, instead of one profile per network.")
        boolean useDockerNetworkingContainerLabels,
    @Arg(
            doc = "The URLs of etcd: of each member, or just of this host's.",
            example = "['http://192.168.199.108:2379']")
        List<String> etcdEndpoints,
    EtcdCertificates certificates,
    @Arg(
            doc = "The path of the program calicoctl on the host.",
            example = "/usr/local/bin/calicoctl",
            defaultValue = "/usr/local/bin/calicoctl")
        RemotePath calicoctl,
    @Arg(
            doc =
                "How long to wait until a started node is healthy. calicoctl's own limit of 10 s is"
                    + " not a failure here.",
            example = "2m",
            defaultValue = "60")
        Duration timeout,
    @Arg(
            doc =
                "present: calico-node runs. absent: the container and the node's data in Calico are"
                    + " removed.",
            example = "present",
            defaultValue = "present")
        Presence state)
    implements StatesEffects {

  enum Backend {
    BIRD,
    GOBGP,
    NONE
  }

  private static final String AUTODETECT = "autodetect";

  CalicoNodeSpec {
    // Calico reports addresses and numbers in one spelling, whatever the one it was given.
    ip = ip.map(text -> address("ip", text, false));
    ip6 = ip6.map(text -> address("ip6", text, true));
    as = as.map(CalicoNodeSpec::asNumber);
    if (name.isPresent() && !name.get().matches("[A-Za-z0-9_.-]+")) {
      throw invalid("name", "a name of letters, digits, dots, hyphens", name.get());
    }
    for (String method : List.of(ipAutodetectionMethod, ip6AutodetectionMethod)) {
      if (!method.matches("first-found|can-reach=\\S+|interface=\\S+")) {
        throw new IllegalArgumentException(
            "must have \"first-found\", \"can-reach=ADDRESS\" or \"interface=REGEX\" as method to"
                + " detect an address, but was given \"%s\"".formatted(method));
      }
    }
    if (!dockerNetworkingIfprefix.matches("[a-zA-Z0-9]+")) {
      throw new IllegalArgumentException(
          "must have letters and digits as \"docker_networking_ifprefix\", but was given \"%s\""
              .formatted(dockerNetworkingIfprefix));
    }
    if (disableDockerNetworking && useDockerNetworkingContainerLabels) {
      throw new IllegalArgumentException(
          "cannot have \"use_docker_networking_container_labels\" with"
              + " \"disable_docker_networking\": the network driver reads the labels");
    }
    if (etcdEndpoints.isEmpty() || !etcdEndpoints.stream().allMatch(CalicoNodeSpec::isUrl)) {
      throw new IllegalArgumentException(
          "must have \"etcd_endpoints\" with URLs such as \"http://192.168.199.108:2379\"");
    }
  }

  private static boolean isUrl(String text) {
    return text.matches("https?://[^\\s,/]+/?");
  }

  private static String address(String arg, String text, boolean v6) {
    return text.equals(AUTODETECT)
        ? text
        : parsed(text)
            .filter(address -> address.isV6() == v6 && !text.contains("/"))
            .map(IpNetwork::addressText)
            .orElseThrow(() ->
                invalid(arg, "an IPv%s address or \"autodetect\"".formatted(v6 ? 6 : 4), text));
  }

  /** Returns an address in the spelling of RFC 5952, and any other text as it is. */
  static String canonical(String text) {
    return parsed(text).map(IpNetwork::addressText).orElse(text);
  }

  private static Optional<IpNetwork> parsed(String text) {
    try {
      return Optional.of(IpNetwork.of(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Converts the dotted form, whose first part has the upper 16 bits: 1.10 is 65546. */
  private static String asNumber(String text) {
    String[] parts =
        text.matches("[0-9]{1,10}(\\.[0-9]{1,10})?") ? text.split("\\.") : new String[0];
    long last = parts.length == 0 ? -1 : Long.parseLong(parts[parts.length - 1]);
    long first = parts.length == 2 ? Long.parseLong(parts[0]) : 0;
    long limit = parts.length == 2 ? 1L << 16 : 1L << 32;
    if (last < 0 || last >= limit || first >= limit) {
      throw invalid("as", "a number from 0 to 4294967295, or two to 65535 such as 1.10,", text);
    }
    return Long.toString((first << 16) + last);
  }

  private static IllegalArgumentException invalid(String arg, String what, String given) {
    return new IllegalArgumentException(
        "must have %s as \"%s\", but was given \"%s\"".formatted(what, arg, given));
  }

  @Override
  public void stateEffects(StatedEffects effects) {
    if (state == Presence.ABSENT) {
      effects.add(HostEffect.Kind.REMOVE, "Calico's node");
    } else {
      // Each other change starts a new container.
      effects.addIf(
          !effects.areKnown()
              || !effects.has(change ->
                  change.property().equals("container") && change.before().equals("absent")),
          HostEffect.Kind.REPLACE,
          "container " + NodeContainer.NAME);
    }
  }
}
