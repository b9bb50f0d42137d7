package dev.plumb.builtin.cluster.etcd.tls;

import static java.util.Objects.requireNonNull;

import dev.plumb.builtin.cluster.etcd.tls.CertificateSteps.Issuer;
import dev.plumb.builtin.cluster.etcd.tls.HostCertificates.Flag;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the CA of the cluster, or creates the first one, and plans all hosts from it. */
final class CertificatesPlanner {

  /** The fingerprint of a CA that is yet to be created. */
  private static final String NEW_CA = "new";

  private final Map<HostName, CertificatesSpec> specs;
  private final SortedMap<HostName, HostCertificates> states;

  CertificatesPlanner(
      Map<HostName, CertificatesSpec> specs, Map<HostName, HostCertificates> states) {
    this.specs = specs;
    this.states = new TreeMap<>(states);
  }

  List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    List<HostName> ending =
        hosts(h -> state(h).has(Flag.CA_EXPIRING) && !state(h).has(Flag.CA_EXPIRED));
    if (!ending.isEmpty()) {
      CertificatesSpec spec = spec(ending.getFirst());
      warnings.add(
          Diagnostic.warning(
              "CA expires soon",
              Place.NONE,
              "%s/ca.crt on %s ends within %d days, and with it all its certificates. Renew it on all hosts, or replace it. %s"
                  .formatted(
                      spec.directory(), HostName.join(ending), spec.renewDays(), howToReplace())));
    }
    List<HostName> renewed =
        hosts(h ->
            state(h).faults().containsKey("client")
                && (state(h).has(Flag.TRUSTS) || state(h).modes().containsKey("client.crt")));
    if (!renewed.isEmpty()) {
      warnings.add(
          Diagnostic.warning(
              "New certificate restarts its clients",
              Place.NONE,
              "client.crt on %s must be issued again. If a dockerd uses it, docker_daemon then restarts that dockerd, which ends its containers."
                  .formatted(HostName.join(renewed))));
    }
    return warnings;
  }

  ClusterPlan<HostCertificates> plan() {
    List<HostName> lacking = hosts(host -> !state(host).hasOpenssl());
    if (!lacking.isEmpty()) {
      return new ClusterPlan.Blocked<>(
          Diagnostic.error(
              "openssl is not installed",
              "%s has no program openssl. Install it with an earlier task."
                  .formatted(HostName.join(lacking))),
          true);
    }
    List<HostName> witnesses = witnesses();
    if (witnesses.isEmpty()) {
      return createCa();
    }
    if (witnesses.stream().map(host -> state(host).ca()).distinct().count() > 1) {
      return twoCas(witnesses);
    }
    HostName witness = witnesses.getFirst();
    if (state(witness).has(Flag.CA_EXPIRED)) {
      return ClusterPlan.refused(
          "CA has expired",
          "%s/ca.crt on %s has expired. Renew it on all hosts, or replace it. %s"
              .formatted(spec(witness).directory(), witness, howToReplace()));
    }
    return distribute(witness);
  }

  /**
   * Returns the hosts whose CA is the cluster's: those with data, else those of members. Clients
   * count only in a run without all members, in which they keep what they have.
   */
  private List<HostName> witnesses() {
    List<Predicate<HostName>> kinds =
        List.of(
            host -> state(host).has(Flag.DATA),
            host -> spec(host).isMember(),
            _ -> !unprobed().isEmpty() || specs.values().stream().noneMatch(s -> s.isMember()));
    return kinds.stream()
        .map(kind -> hosts(kind.and(host -> state(host).ca().isPresent())))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private Set<String> unprobed() {
    Set<String> names = new TreeSet<>();
    specs.forEach((host, spec) -> {
      names.addAll(spec.memberHosts());
      if (spec.isMember()) {
        names.add(host.value());
      }
    });
    states.keySet().forEach(host -> names.remove(host.value()));
    return names;
  }

  private ClusterPlan<HostCertificates> createCa() {
    if (!unprobed().isEmpty()) {
      return caOutOfReach();
    }
    List<HostName> members = hosts(host -> spec(host).isMember());
    if (members.isEmpty()) {
      return ClusterPlan.refused(
          "No host for the CA",
          "No host of the task has \"addresses\", and the CA is kept on the hosts of members."
              + " Include them in the task.");
    }
    List<HostName> users = hosts(h -> state(h).has(Flag.DATA) && state(h).has(Flag.TRUSTS));
    if (users.stream().anyMatch(h -> !spec(h).allowNewCa() || state(h).has(Flag.RUNNING))) {
      return ClusterPlan.refused(
          "CA is lost",
          "The members on %s have data and use %s/ca.crt, but no member's host has it. Restore ca.crt and ca.key on one of them, or replace the CA. %s"
              .formatted(HostName.join(users), spec(users.getFirst()).directory(), howToReplace()));
    }
    HostName first = members.getFirst();
    CertificatesRound round = new CertificatesRound(first, spec(first), state(first));
    round.createCa();
    Map<HostName, HostCertificates> expected = new TreeMap<>(states);
    expected.put(first, round.expected(NEW_CA, round.faults(NEW_CA)));
    return new ClusterPlan.Needed<>(round.changes().toList(), expected);
  }

  private ClusterPlan<HostCertificates> distribute(HostName witness) {
    String ca = state(witness).ca().orElseThrow();
    Optional<HostName> signer =
        hosts(h -> state(h).ca().equals(Optional.of(ca)) && state(h).has(Flag.CA_KEY)).stream()
            .findFirst();
    Issuer source = new Issuer(signer.orElse(witness), spec(signer.orElse(witness)));
    List<HostChange> changes = new ArrayList<>();
    Map<HostName, HostCertificates> expected = new TreeMap<>();
    for (HostName host : states.keySet()) {
      CertificatesRound round = new CertificatesRound(host, spec(host), state(host));
      Map<String, String> faults = round.faults(ca);
      if (!faults.isEmpty() && signer.isEmpty()) {
        return unprobed().isEmpty() ? noKey(host, faults) : caOutOfReach();
      }
      round.copyCa(ca, source, signer.isPresent());
      // A member's host has the CA by then, and issues its own certificates.
      round.issue(ca, spec(host).isMember() ? new Issuer(host, spec(host)) : source);
      round.correctModes();
      round.changes().forEach(changes::add);
      expected.put(host, round.expected(ca, Map.of()));
    }
    return changes.isEmpty()
        ? new ClusterPlan.InSync<>()
        : new ClusterPlan.Needed<>(changes, expected);
  }

  private ClusterPlan<HostCertificates> caOutOfReach() {
    return ClusterPlan.refused(
        "CA is on hosts that were not probed",
        """
        Certificates must be issued, but no probed host has the key of the CA. These hosts of members may have it and \
        were not probed: %s. Make them reachable and include them in the run.\
        """
            .formatted(String.join(", ", unprobed())));
  }

  private ClusterPlan<HostCertificates> noKey(HostName host, Map<String, String> faults) {
    Map.Entry<String, String> fault = faults.entrySet().iterator().next();
    return ClusterPlan.refused(
        "Key of the CA is missing",
        """
        %s/%s.crt on %s is %s, and no host has the ca.key with which to issue it. Provide the certificate, put ca.key \
        on a member's host, or replace the CA. %s\
        """
            .formatted(
                spec(host).directory(), fault.getKey(), host, fault.getValue(), howToReplace()));
  }

  private ClusterPlan<HostCertificates> twoCas(List<HostName> witnesses) {
    StringBuilder found = new StringBuilder();
    witnesses.forEach(h -> found.append("    %s: %s\n".formatted(h, state(h).ca().orElseThrow())));
    return ClusterPlan.refused(
        "Members have different CAs",
        """
        These are the SHA-256 fingerprints of ca.crt:
        %splumb does not guess which is right. Remove %s/ca.crt on the hosts with the wrong one, and apply again.\
        """
            .formatted(found, spec(witnesses.getFirst()).directory()));
  }

  private static String howToReplace() {
    return """
    To replace it, stop etcd and remove ca.crt on the hosts of all members, which keeps the data, and apply once with:
        allow_new_ca: true (in the cluster's playbooks: -e etcd_allow_new_ca=true)\
    """;
  }

  private List<HostName> hosts(Predicate<HostName> which) {
    return states.keySet().stream().filter(which).toList();
  }

  private CertificatesSpec spec(HostName host) {
    return requireNonNull(specs.get(host));
  }

  private HostCertificates state(HostName host) {
    return requireNonNull(states.get(host));
  }
}
