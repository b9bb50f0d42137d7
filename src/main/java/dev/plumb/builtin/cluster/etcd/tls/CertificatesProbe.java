package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.builtin.cluster.etcd.tls.HostCertificates.Flag;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Probes the certificates of a host with openssl. Keys never leave the host. */
final class CertificatesProbe {

  private static final ShellScript SCRIPT =
      ShellScript.of(CertificatesProbe.class, "certificates-probe.sh");

  private CertificatesProbe() {}

  static Probe<HostCertificates> of(CertificatesSpec spec) {
    List<String> words =
        new ArrayList<>(
            List.of(
                spec.directory().value(),
                spec.unit(),
                spec.dataDir().value(),
                Long.toString(Duration.ofDays(spec.renewDays()).toSeconds())));
    spec.addresses().forEach(address -> words.add(SubjectAddress.alternativeName(address)));
    return Probe.of(
        SCRIPT.command(words.toArray(String[]::new)).concurrent(), CertificatesProbe::read);
  }

  private static Reading<HostCertificates> read(Exec.Exited ended) {
    if (!ended.succeeded()) {
      return Reading.unreadable(
          "The certificates of etcd could not be probed: " + ended.err().strip());
    }
    boolean openssl = false;
    Optional<String> ca = Optional.empty();
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    Map<String, String> faults = new TreeMap<>();
    Map<String, String> modes = new TreeMap<>();
    Set<String> advertised = new TreeSet<>();
    for (String line : ended.out().lines().toList()) {
      String[] words = line.split(" ", 3);
      switch (words[0]) {
        case "openssl" -> openssl = true;
        case "ca" -> ca = Optional.of(words[1]);
        case "flag" -> flags.add(Flag.valueOf(words[1]));
        case "fault" -> faults.put(words[1], words[2]);
        case "mode" -> modes.put(words[1], words[2]);
        case "source" -> advertised.add(words[1]);
        case "urls" ->
            List.of(words[1].split(",")).stream()
                .map(url -> url.replaceFirst("^https?://(.*):\\d+$", "$1"))
                .filter(SubjectAddress::isValid)
                .forEach(advertised::add);
        default -> {
          return Reading.unreadable(
              "The probe of the certificates printed an unexpected line: " + line);
        }
      }
    }
    return Reading.of(
        new HostCertificates(openssl, ca, flags, faults, modes, List.copyOf(advertised)));
  }
}
