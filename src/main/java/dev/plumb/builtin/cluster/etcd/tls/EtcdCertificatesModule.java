package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.Observes;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps the CA of an etcd cluster on its members' hosts, and issues certificates from it. */
public final class EtcdCertificatesModule
    implements ClusterModule<CertificatesSpec, HostCertificates>,
        Observes<CertificatesSpec>,
        Creation.Source<CertificatesSpec, HostCertificates> {

  @Override
  public ModuleInfo<CertificatesSpec> info() {
    return ModuleInfo.of(
        "etcd_certificates",
        CertificatesSpec.class,
        "Creates the CA of an etcd cluster once, keeps it on the members' hosts, and issues and"
            + " renews the certificates of members and clients. Requires openssl on the hosts.");
  }

  @Override
  public Probe<HostCertificates> probe(CertificatesSpec spec) {
    return CertificatesProbe.of(spec);
  }

  @Override
  public ClusterPlan<HostCertificates> plan(
      Map<HostName, CertificatesSpec> specs, Map<HostName, HostCertificates> states) {
    return new CertificatesPlanner(specs, states).plan();
  }

  @Override
  public List<Creation> creations(CertificatesSpec spec, HostCertificates found) {
    return List.of(
        Creation.of(
                "The certificates in %s exist already".formatted(spec.directory()),
                found.ca().isPresent() && found.faults().isEmpty(),
                "It applies to their renewal.")
            .with("days", spec.days(), 730, Creation.Found.UNKNOWN)
            .with(
                "addresses",
                spec.addresses().stream().sorted().toList(),
                List.of(),
                Creation.Found.UNKNOWN));
  }

  @Override
  public List<Diagnostic> warnings(
      Map<HostName, CertificatesSpec> specs, Map<HostName, HostCertificates> states) {
    return new CertificatesPlanner(specs, states).warnings();
  }

  @Override
  public int rounds(int hosts) {
    // One creates the CA, one issues, and one is for a host with two members.
    return 3;
  }

  /** etcd reads the files of a member again for each connection; its clients do not. */
  @Override
  public Footprint outputs(CertificatesSpec spec) {
    return Footprint.NONE.with(
        PathUse.Access.AFFECTS,
        Stream.of("ca.crt", "client.crt", "client.key").map(spec.directory()::child));
  }
}
