package dev.plumb.builtin.cluster.etcd.tls;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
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

  private static final ShellScript CREATE_CA =
      ShellScript.of(CertificateSteps.class, "certificate-create-ca.sh");

  private static final ShellScript ISSUE =
      ShellScript.of(CertificateSteps.class, "certificate-issue.sh");

  private static final ShellScript INSTALL =
      ShellScript.of(CertificateSteps.class, "certificate-install.sh");

  private CertificateSteps() {}

  /** The host with the CA, and its spec. */
  record Issuer(HostName host, CertificatesSpec spec) {
    String file(String name) {
      return spec.directory() + "/" + name;
    }
  }

  static Step createCa(CertificatesSpec spec) {
    return local(spec, "ca", "root", CREATE_CA.text(), Integer.toString(CA_DAYS));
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
        ? local(spec, name, owner, ISSUE.text(), words)
        : piped(by, ISSUE.command(words), spec, name, owner);
  }

  private static Step piped(
      Issuer from, Command source, CertificatesSpec to, String name, String owner) {
    return new Step.Pipe(
        INSTALL.command(to.directory().value(), name, owner),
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
            .formatted(source, INSTALL.text());
    List<String> all = new ArrayList<>(List.of(spec.directory().value(), name, owner));
    all.addAll(List.of(words));
    return new Step.Run(Command.shell(script, all.toArray(String[]::new)));
  }
}
