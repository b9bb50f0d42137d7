package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.builtin.cluster.etcd.tls.HostCertificates.Flag;
import dev.plumb.host.files.FileErrors;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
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

  /** The start of validity is not checked: the issuer's clock may be ahead. */
  private static final String SCRIPT =
      "# certificates of etcd in\n"
          + FileErrors.EXISTS
          + """
          [ "$(id -u)" = 0 ] || { echo "only root can read the keys of etcd (become: true)" >&2; exit 3; }
          command -v openssl >/dev/null || exit 0
          dir=$1 unit=$2 data=$3 seconds=$4
          shift 4
          echo openssl
          present() {
            exists "$dir/$1" || return 1
            cat -- "$dir/$1" >/dev/null || exit 3
          }
          paired() {
            public=$(openssl pkey -in "$dir/$1.key" -passin pass: -pubout 2>/dev/null) &&
              [ "$public" = "$(openssl x509 -in "$dir/$1.crt" -noout -pubkey 2>/dev/null)" ]
          }
          verified() { openssl verify -no_check_time -partial_chain -trusted "$dir/ca.crt" "$@" >/dev/null 2>&1; }
          fault() {
            name=$1 purpose=$2
            shift 2
            present "$name.crt" && present "$name.key" || { echo "fault $name absent"; return; }
            paired "$name" || { echo "fault $name without its key"; return; }
            verified -purpose "$purpose" "$dir/$name.crt" || { echo "fault $name not valid for the CA"; return; }
            openssl x509 -in "$dir/$name.crt" -noout -checkend "$seconds" >/dev/null || { echo "fault $name expiring"; return; }
            for address in "$@"; do
              option=-verify_hostname
              [ "${address%%:*}" != IP ] || option=-verify_ip
              verified "$option" "${address#*:}" "$dir/$name.crt" || { echo "fault $name not valid for ${address#*:}"; return; }
            done
          }
          if present ca.crt && print=$(openssl x509 -in "$dir/ca.crt" -noout -sha256 -fingerprint 2>/dev/null); then
            echo "ca ${print#*=}"
            present ca.key && paired ca && echo "flag CA_KEY"
            openssl x509 -in "$dir/ca.crt" -noout -checkend 0 >/dev/null || echo "flag CA_EXPIRED"
          fi
          fault client sslclient
          [ "$#" = 0 ] || fault "member-$unit" sslserver "$@"
          for file in . ca.crt ca.key client.crt client.key "member-$unit.crt" "member-$unit.key"; do
            exists "$dir/$file" || continue
            mode=$(stat -L -c '%a %U' -- "$dir/$file") || exit 3
            echo "mode $file $mode"
          done
          exists "$data/member/wal" && echo "flag DATA"
          if exists "/etc/etcd/$unit.env"; then
            settings=$(cat -- "/etc/etcd/$unit.env") || exit 3
            echo "$settings" | grep -qF "TRUSTED_CA_FILE=$dir/ca.crt" && echo "flag TRUSTS"
            echo "$settings" | sed -n 's/^ETCD_.*ADVERTISE_[A-Z]*_URLS=/urls /p'
            pid=$(systemctl show --property=MainPID --value -- "$unit.service") || exit 3
            [ "$pid" = 0 ] || echo "flag RUNNING"
          fi
          exit 0
          """;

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
    return Probe.of(Command.shell(SCRIPT, words.toArray(String[]::new)), CertificatesProbe::read);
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
