package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.builtin.cluster.etcd.tls.CertificateSteps.Issuer;
import dev.plumb.builtin.cluster.etcd.tls.HostCertificates.Flag;
import dev.plumb.change.Change;
import dev.plumb.change.HostChange;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The changes that give one host its files from the cluster's CA. Used for one plan. */
final class CertificatesRound {

  static final String WITHOUT_KEY = "without its key";

  private final HostName host;
  private final CertificatesSpec spec;
  private final HostCertificates found;
  private final List<Change> changes = new ArrayList<>();
  private final Set<Flag> flags;
  private final Map<String, String> modes;

  CertificatesRound(HostName host, CertificatesSpec spec, HostCertificates found) {
    this.host = host;
    this.spec = spec;
    this.found = found;
    this.flags = new HashSet<>(found.flags());
    this.modes = new TreeMap<>(found.modes());
  }

  /** Returns why each pair of files must be issued, by its name. */
  Map<String, String> faults(String ca) {
    Map<String, String> faults = new TreeMap<>(found.faults());
    if (found.ca().filter(own -> !own.equals(ca)).isPresent()) {
      faults.putIfAbsent("client", "of another CA");
      if (spec.isMember()) {
        faults.putIfAbsent(spec.memberFiles(), "of another CA");
      }
    }
    return faults;
  }

  void createCa() {
    changes.add(Change.of("CA", before(), "created", CertificateSteps.createCa(spec)));
    wroteCa(true);
  }

  /** Copies the CA; its key only to a member's host, so that any of them can be lost. */
  void copyCa(String ca, Issuer from, boolean hasKey) {
    boolean withKey = hasKey && spec.isMember();
    boolean same = found.ca().equals(Optional.of(ca));
    if (!same || (withKey && !found.has(Flag.CA_KEY))) {
      changes.add(
          Change.of(
              "CA",
              same ? WITHOUT_KEY : before(),
              "copied from " + from.host(),
              CertificateSteps.copyCa(from, spec, withKey)));
      wroteCa(withKey);
    }
  }

  private String before() {
    return found.ca().isPresent() ? "another" : "absent";
  }

  private void wroteCa(boolean withKey) {
    flags.removeAll(Set.of(Flag.CA_EXPIRED, Flag.CA_KEY));
    modes.keySet().removeAll(Set.of(".", "ca.crt"));
    if (withKey) {
      flags.add(Flag.CA_KEY);
      modes.remove("ca.key");
    }
  }

  void issue(String ca, Issuer by) {
    // A running member presents the new certificate at once, still at its old addresses.
    List<String> addresses =
        Stream.concat(spec.addresses().stream(), found.advertised().stream()).toList();
    faults(ca)
        .forEach((name, fault) -> {
          Step step =
              name.equals("client")
                  ? CertificateSteps.issueClient(by, host, spec)
                  : CertificateSteps.issueMember(by, host, spec, addresses);
          changes.add(Change.of(name + ".crt", fault, "issued", step));
          modes.keySet().removeAll(Set.of(".", name + ".crt", name + ".key"));
        });
  }

  /** Corrects the files that no other change writes. */
  void correctModes() {
    modes.replaceAll((file, now) -> {
      String mode = file.equals(".") ? "755" : file.endsWith(".key") ? "600" : "644";
      String owner = file.equals(spec.memberFiles() + ".key") ? spec.user().value() : "root";
      String path = spec.directory() + (file.equals(".") ? "" : "/" + file);
      if (!now.equals(mode + " " + owner)) {
        changes.add(
            Change.of(
                "mode and owner of " + path,
                now,
                mode + " " + owner,
                Step.run("chown", "--", owner, path),
                Step.run("chmod", "--", "00" + mode, path)));
      }
      return mode + " " + owner;
    });
  }

  Stream<HostChange> changes() {
    return changes.stream().map(change -> new HostChange(host, change));
  }

  HostCertificates expected(String ca, Map<String, String> faults) {
    return new HostCertificates(true, Optional.of(ca), flags, faults, modes, found.advertised());
  }
}
