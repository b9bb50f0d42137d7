package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;

/**
 * Steps that create keys and certificates. A key travels only through pipes, so no plan, report or
 * command line has one. Keys are ECDSA P-256, which programs built with Go 1.7 can use.
 */
final class CertificateSteps {

  static final int CA_DAYS = 10950;

  /** Defines {@code key}; {@code printf} is a builtin, so no process has it as an argument. */
  private static final String NEW_KEY =
      """
      key=$(openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve) || exit
      """;

  private static final String CREATE_CA =
      "# print a new CA, valid for these days:\n"
          + NEW_KEY
          + """
          printf '%s\\n' "$key"
          printf '%s\\n' "$key" | openssl req -new -x509 -sha256 -days "$1" -key /dev/stdin \\
            -subj "/CN=etcd CA $(openssl rand -hex 4)" -config /dev/fd/3 3<<END
          [req]
          distinguished_name = name
          x509_extensions = ca
          [name]
          [ca]
          basicConstraints = critical, CA:true
          keyUsage = critical, keyCertSign, cRLSign
          subjectKeyIdentifier = hash
          END
          """;

  private static final String ISSUE =
      "# print a new key and its certificate from the CA in\n"
          + NEW_KEY
          + """
          printf '%s\\n' "$key"
          printf '%s\\n' "$key" | openssl req -new -key /dev/stdin -subj "/CN=$2" |
            openssl x509 -req -sha256 -CA "$1/ca.crt" -CAkey "$1/ca.key" -days "$3" \\
              -set_serial "0x$(openssl rand -hex 16)" -extfile /dev/fd/3 3<<END
          basicConstraints = critical, CA:false
          keyUsage = critical, digitalSignature
          subjectKeyIdentifier = hash
          authorityKeyIdentifier = keyid
          extendedKeyUsage = $4
          ${5:+subjectAltName = $5}
          END
          """;

  /**
   * Installs nothing of a truncated stream. The certificate comes last: a key without it counts as
   * absent. Files are staged in the directory, which only root can write to.
   */
  private static final String INSTALL =
      """
      # install from the input in
      dir=$1 name=$2 owner=$3
      pem=$(cat) || exit
      part() { printf '%s\\n' "$pem" | sed -n "/^-----BEGIN .*$1-----/,/^-----END /p"; }
      put() {
        rm -f -- "$dir/.new" && part "$1" >"$dir/.new" && chown -- "$3" "$dir/.new" && chmod "$4" "$dir/.new" &&
          sync -- "$dir/.new" && mv -fT -- "$dir/.new" "$dir/$name.$2"
      }
      public=$(part CERTIFICATE | openssl x509 -noout -pubkey) || exit
      [ -z "$owner" ] || [ "$public" = "$(part 'PRIVATE KEY' | openssl pkey -pubout)" ] ||
        { echo "the key does not belong to the certificate" >&2; exit 1; }
      umask 022 && mkdir -p -- "$dir" && chown root -- "$dir" && chmod 755 -- "$dir" && umask 077 || exit
      [ -z "$owner" ] || put 'PRIVATE KEY' key "$owner" 600 || exit
      put CERTIFICATE crt root 644
      """;

  private CertificateSteps() {}

  /** The host with the CA, and its spec. */
  record Issuer(HostName host, CertificatesSpec spec) {
    String file(String name) {
      return spec.directory() + "/" + name;
    }
  }

  static Step createCa(CertificatesSpec spec) {
    return local(spec, "ca", "root", CREATE_CA, Integer.toString(CA_DAYS));
  }

  static Step copyCa(Issuer from, CertificatesSpec to, boolean withKey) {
    Command read =
        withKey
            // Unlike cat, sed ends a last line that has no line end.
            ? Command.of("sed", "-e", "", "--", from.file("ca.key"), from.file("ca.crt"))
            : Command.of("cat", "--", from.file("ca.crt"));
    return piped(from, read, to, "ca", withKey ? "root" : "");
  }

  static Step issueClient(Issuer by, HostName host, CertificatesSpec spec) {
    return issue(by, host, spec, "client", "root", "clientAuth", "");
  }

  /** A member is also a client: of the other members, and of itself for its HTTP gateway. */
  static Step issueMember(Issuer by, HostName host, CertificatesSpec spec, List<String> addresses) {
    List<String> names =
        addresses.stream().map(SubjectAddress::alternativeName).distinct().toList();
    return issue(
        by,
        host,
        spec,
        spec.memberFiles(),
        spec.user().value(),
        "serverAuth,clientAuth",
        String.join(",", names));
  }

  private static Step issue(
      Issuer by,
      HostName host,
      CertificatesSpec spec,
      String name,
      String owner,
      String usage,
      String alternativeNames) {
    String[] words = {
      by.spec().directory().value(),
      name.equals("client") ? "etcd client" : "etcd member",
      Integer.toString(spec.days()),
      usage,
      alternativeNames
    };
    return by.host().equals(host)
        ? local(spec, name, owner, ISSUE, words)
        : piped(by, Command.shell(ISSUE, words), spec, name, owner);
  }

  private static Step piped(
      Issuer from, Command source, CertificatesSpec to, String name, String owner) {
    return new Step.Pipe(
        Command.shell(INSTALL, to.directory().value(), name, owner),
        new StreamSource.CommandOutput(from.host(), source));
  }

  /** A pipe within one host needs no stream through the control machine. */
  private static Step local(
      CertificatesSpec spec, String name, String owner, String source, String... words) {
    String script =
        """
        # create a key and its certificate in
        from() (
        shift 3
        %s)
        to() (
        %s)
        from "$@" | to "$@"
        """
            .formatted(source, INSTALL);
    List<String> all = new ArrayList<>(List.of(spec.directory().value(), name, owner));
    all.addAll(List.of(words));
    return new Step.Run(Command.shell(script, all.toArray(String[]::new)));
  }
}
