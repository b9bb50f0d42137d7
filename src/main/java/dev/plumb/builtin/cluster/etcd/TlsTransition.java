package dev.plumb.builtin.cluster.etcd;

import dev.plumb.builtin.cluster.etcd.EtcdSpec.TlsFiles;
import dev.plumb.builtin.cluster.etcd.HostState.Member;
import dev.plumb.change.ClusterPlan;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Turns TLS between the members on or off in two passes, because a member can connect to an https
 * peer only if it runs with certificates itself. During the first pass, the decision table gets
 * interim specs: http URLs with certificates. The pass follows from the states alone.
 */
final class TlsTransition {

  private TlsTransition() {}

  static ClusterPlan<HostState> plan(ClusterView view) {
    List<EtcdSpec> wanted = view.wanted().stream().map(view::spec).toList();
    if (!wanted.isEmpty() && wanted.stream().allMatch(TlsTransition::asksForTls)) {
      return turnOn(view);
    }
    if (!wanted.isEmpty() && wanted.stream().allMatch(TlsTransition::asksForNoTls)) {
      return turnOff(view);
    }
    return DecisionTable.on(view);
  }

  private static boolean asksForTls(EtcdSpec spec) {
    return spec.peerCertFile().isPresent()
        && spec.peerUrls().stream().allMatch(MemberUrl::isSecure);
  }

  private static boolean asksForNoTls(EtcdSpec spec) {
    return spec.peerCertFile().isEmpty() && spec.peerUrls().stream().noneMatch(MemberUrl::isSecure);
  }

  /**
   * Keeps the http URLs while there is no quorum to change them, or a member lacks certificates.
   */
  private static ClusterPlan<HostState> turnOn(ClusterView view) {
    boolean unprepared =
        withData(view).stream()
            .filter(
                host -> knownPeerUrls(view, host).stream().anyMatch(u -> !MemberUrl.isSecure(u)))
            .anyMatch(host -> !view.hasQuorum() || peerFiles(view, host).cert().isEmpty());
    List<Member> unprobed = membersWithoutHost(view, false);
    if (!unprepared && unprobed.isEmpty()) {
      return DecisionTable.on(view);
    }
    return firstPass(
        view, unprobed, host -> hasSecurePeerUrl(view, host) ? view.spec(host) : plain(view, host));
  }

  /** Clients keep their access until the second pass. */
  private static EtcdSpec plain(ClusterView view, HostName host) {
    EtcdSpec spec = view.spec(host).withPeerTls(false);
    String clients =
        view.state(host).currentSettings().getOrDefault("ETCD_ADVERTISE_CLIENT_URLS", "");
    return clients.startsWith("http:") ? spec.withPlainClients() : spec;
  }

  /** Keeps the certificates while a member has an https URL. */
  private static ClusterPlan<HostState> turnOff(ClusterView view) {
    List<Member> unprobed = membersWithoutHost(view, true);
    boolean needed =
        withData(view).stream()
            .filter(host -> hasSecurePeerUrl(view, host) || listensWithTls(view, host))
            .anyMatch(host -> peerFiles(view, host).cert().isPresent());
    boolean kept = view.wanted().stream().anyMatch(h -> peerFiles(view, h).cert().isPresent());
    if (!needed && (unprobed.isEmpty() || !kept)) {
      return DecisionTable.on(view);
    }
    List<HostName> lacking =
        view.wanted().stream().filter(host -> peerFiles(view, host).cert().isEmpty()).toList();
    if (!lacking.isEmpty()) {
      return ClusterPlan.refused(
          "Member cannot join without TLS",
          """
          The cluster uses TLS between its members, and the task turns it off. But %s has no certificate with which \
          to reach the others until then. Apply with TLS first; turn it off when all members work.\
          """
              .formatted(HostName.join(lacking)));
    }
    return firstPass(
        view,
        unprobed,
        host ->
            view.spec(host)
                .withPeerFiles(peerFiles(view, host))
                .withPeerTls(!view.hasQuorum() && hasSecurePeerUrl(view, host)));
  }

  private static ClusterPlan<HostState> firstPass(
      ClusterView view, List<Member> unprobed, Function<HostName, EtcdSpec> interim) {
    Map<HostName, EtcdSpec> specs = new TreeMap<>(view.specs());
    view.wanted().forEach(host -> specs.put(host, interim.apply(host)));
    ClusterPlan<HostState> plan = DecisionTable.on(new ClusterView(specs, view.states()));
    if (!(plan instanceof ClusterPlan.InSync)) {
      return plan;
    }
    return ClusterPlan.refused(
        "Change of TLS needs all members",
        """
        Turning TLS on or off restarts every member, but these were not probed: %s. They would lose their connection \
        to the others. Make their hosts reachable and run without --limit, or remove them from the cluster.\
        """
            .formatted(Refusals.names(unprobed)));
  }

  private static List<HostName> withData(ClusterView view) {
    return view.states().keySet().stream().filter(host -> view.state(host).hasData()).toList();
  }

  /** Returns the members with this kind of peer URL whose hosts were not probed. */
  private static List<Member> membersWithoutHost(ClusterView view, boolean secure) {
    return view.members().stream()
        .filter(member -> view.hostOf(member).isEmpty())
        .filter(member -> member.peerUrls().stream().allMatch(u -> MemberUrl.isSecure(u) == secure))
        .toList();
  }

  /** Returns the peer URLs of a host's member: from the cluster, else from its settings file. */
  private static List<String> knownPeerUrls(ClusterView view, HostName host) {
    Optional<String> settings = view.state(host).settings().filter(_ -> view.state(host).hasData());
    return view.memberOf(host)
        .map(Member::peerUrls)
        .orElseGet(() -> MemberConfig.peerUrls(settings.orElse("")));
  }

  private static boolean hasSecurePeerUrl(ClusterView view, HostName host) {
    return knownPeerUrls(view, host).stream().anyMatch(MemberUrl::isSecure);
  }

  private static boolean listensWithTls(ClusterView view, HostName host) {
    return MemberUrl.isSecure(
        view.state(host).currentSettings().getOrDefault("ETCD_LISTEN_PEER_URLS", ""));
  }

  private static TlsFiles peerFiles(ClusterView view, HostName host) {
    return TlsFiles.ofPeers(view.state(host).currentSettings());
  }
}
