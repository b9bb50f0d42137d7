package dev.plumb.builtin.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.builtin.crypto.x509.CertificateFields;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateModulesTest {

  private static final String INVALID = "Invalid arguments: The module x509_certificate must have ";

  private final ModuleHarness<OpensslCsrModule.Spec, DerivedFile.Found> request =
      ModuleHarness.of(new OpensslCsrModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<X509CertificateModule.Spec, DerivedFile.Found> certificate =
      ModuleHarness.of(new X509CertificateModule()).withReadOnly("/bin/sh");

  @TempDir private Path folder;

  @BeforeEach
  void makeKeys() {
    Needs.programs("openssl");
    for (String name : new String[] {"web", "ca", "other"}) {
      openssl(
          "genpkey",
          "-algorithm",
          "EC",
          "-pkeyopt",
          "ec_paramgen_curve:P-256",
          "-out",
          folder + "/" + name + ".key");
    }
  }

  private static String openssl(String... words) {
    Exec.Exited ended =
        (Exec.Exited) LocalModuleRunner.run(new CommandBuilder("openssl").add(words).build());
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  private String task(String text) {
    return text.replace("DIR", folder.toString());
  }

  private void request(String text) {
    LocalModuleRunner.in(folder).apply(request, task(text));
  }

  private void certificate(String text) {
    LocalModuleRunner.in(folder).apply(certificate, task(text));
  }

  private String text(String kind, String name) {
    return openssl(kind, "-noout", "-text", "-nameopt", "oneline", "-in", folder + "/" + name);
  }

  @Test
  void requestsACertificate() {
    request(
        "{path: DIR/web.csr, privatekey_path: DIR/web.key, common_name: www.example.com,"
            + " organization_name: 'Müller & Söhne #1 $x', country_name: NL, key_usage: [digitalSignature],"
            + " extended_key_usage: [serverAuth], key_usage_critical: true}");

    assertThat(text("req", "web.csr"))
        .contains("C = NL, O = M\\C3\\BCller & S\\C3\\B6hne #1 $x, CN = www.example.com")
        .contains("DNS:www.example.com", "TLS Web Server Authentication", "Key Usage: critical");
  }

  @Test
  void replacesARequestThatDiffers() {
    request("{path: DIR/web.csr, privatekey_path: DIR/web.key, common_name: a}");

    for (String change :
        new String[] {
          "privatekey_path: DIR/web.key, common_name: b",
          "privatekey_path: DIR/web.key, common_name: a, subject_alt_name: ['IP:192.0.2.1']",
          "privatekey_path: DIR/other.key, common_name: a"
        }) {
      String task = task("{path: DIR/web.csr, " + change + "}");
      request
          .plan(task, LocalModuleRunner.probe(request, request.read(task)))
          .needs(
              "content: outdated -> new\n  run certificate request %s %s\n"
                  .formatted(folder + "/web.csr", folder + "/web.csr"));
    }
  }

  @Test
  void needsTheKeyFirst() {
    String task = task("{path: DIR/web.csr, privatekey_path: DIR/none.key, common_name: a}");
    request
        .plan(task, LocalModuleRunner.probe(request, request.read(task)))
        .isBlocked("File does not exist")
        .fixableByEarlierTask();
  }

  @Test
  void signsByItsOwnKeyOrAnAuthority() {
    request(
        "{path: DIR/ca.csr, privatekey_path: DIR/ca.key, common_name: Authority,"
            + " basic_constraints: ['CA:TRUE'], basic_constraints_critical: true,"
            + " use_common_name_for_san: false}");
    certificate(
        "{path: DIR/ca.crt, csr_path: DIR/ca.csr, provider: selfsigned, privatekey_path: DIR/ca.key}");
    request("{path: DIR/web.csr, privatekey_path: DIR/web.key, common_name: www.example.com}");
    certificate(
        "{path: DIR/web.crt, csr_path: DIR/web.csr, provider: ownca, ownca_path: DIR/ca.crt,"
            + " ownca_privatekey_path: DIR/ca.key, ownca_not_after: +8w3d, mode: '0640'}");

    assertThat(openssl("verify", "-CAfile", folder + "/ca.crt", folder + "/web.crt"))
        .endsWith("web.crt: OK\n");
    assertThat(text("x509", "web.crt")).contains("DNS:www.example.com", "Issuer: CN = Authority");
    request("{path: DIR/web.csr, privatekey_path: DIR/other.key, common_name: www.example.com}");
    String task =
        task(
            "{path: DIR/web.crt, csr_path: DIR/web.csr, provider: ownca, ownca_path: DIR/ca.crt,"
                + " ownca_privatekey_path: DIR/ca.key}");
    assertThat(LocalModuleRunner.probe(certificate, certificate.read(task)).content())
        .isEqualTo(DerivedFile.Comparison.DIFFERENT);
  }

  @Test
  void rejectsIncompleteProviders() {
    certificate.rejects(
        "{path: /a, csr_path: /b, provider: ownca}",
        INVALID
            + "\"privatekey_path\" with the provider selfsigned, and \"ownca_path\" and"
            + " \"ownca_privatekey_path\" with ownca.");
    certificate.rejects(
        "{path: /a, csr_path: /b, provider: selfsigned, privatekey_path: /k, selfsigned_not_after: 2030}",
        INVALID + "a time such as \"+52w\" or \"20301231235959Z\", but was given \"2030\".");
  }

  @Test
  void requestsAnyPartsOfANameAndAnyNames() {
    request(
"""
path: DIR/web.csr
privatekey_path: DIR/web.key
subject: {commonName: web, OU: [Shop, Blog], title: Proxy}
subject_alt_name: ['DNS:web', 'dirName:CN=web, O=Example', 'otherName:1.3.6.1.4.1.311.20.2.3;0c:02:6d:65']
name_constraints_permitted: ['IP:192.0.2.0/25', 'IP:2001:db8::/36']
subject_key_identifier: '0a:1b'
authority_key_identifier: '2c:3d'
authority_cert_issuer: ['DNS:ca', 'IP:192.0.2.1']
authority_cert_serial_number: 4096
crl_distribution_points: [{full_name: ['URI:http://ca/web.crl'], reasons: [ca_compromise]}, {relative_name: [CN=web]}]
""");

    assertThat(text("req", "web.csr"))
        .contains(
            "CN = web, OU = Shop, OU = Blog, title = Proxy",
            "DirName:/O=Example/CN=web",
            "UPN:",
            "192.0.2.0/255.255.255.128",
            "/FFFF:FFFF:F000:0:",
            "0A:1B",
            "keyid:2C:3D",
            "DNS:ca",
            "IP Address:192.0.2.1",
            "serial:10:00",
            "URI:http://ca/web.crl",
            "CA Compromise",
            "Relative Name");
  }

  @Test
  void comparesNoOrderInAnsibleContent() {
    String task = task("{path: DIR/web.csr, privatekey_path: DIR/web.key, ");
    request(task + "subject: {CN: a, O: b}, subject_alt_name: ['DNS:a', 'DNS:b']}");

    Map.of(
            "subject: {O: b, CN: a}, subject_alt_name: ['DNS:b', 'DNS:a']}",
            DerivedFile.Comparison.SAME,
            "subject: {O: a, CN: b}, subject_alt_name: ['DNS:a', 'DNS:b']}",
            DerivedFile.Comparison.DIFFERENT,
            "subject_ordered: [{O: b}, {CN: a}], subject_alt_name: ['DNS:a', 'DNS:b']}",
            DerivedFile.Comparison.DIFFERENT)
        .forEach((rest, expected) ->
            assertThat(
                    LocalModuleRunner.probe(
                            request,
                            ModuleHarness.of(request.module()).inAnsibleContent().read(task + rest))
                        .content())
                .as(rest)
                .isEqualTo(expected));
  }

  @Test
  void signsWithoutARequestOrIdentifiersAndReturnsTheCertificate() throws IOException {
    Map<String, Value> result =
        LocalModuleRunner.in(folder)
            .apply(
                certificate,
                task(
                    "{path: DIR/web.crt, provider: selfsigned, privatekey_path: DIR/web.key, return_content: true, selfsigned_create_subject_key_identifier: never_create}"));

    assertThat(text("x509", "web.crt")).doesNotContain("Key Identifier");
    assertThat(result.get("certificate")).hasToString(Files.readString(folder.resolve("web.crt")));
  }

  @Test
  void returnsTheNumberAndThePeriod() {
    request("{path: DIR/web.csr, privatekey_path: DIR/web.key, common_name: web}");

    assertThat(
            LocalModuleRunner.in(folder)
                .apply(
                    certificate,
                    task(
                        "{path: DIR/web.crt, csr_path: DIR/web.csr, provider: selfsigned, privatekey_path: DIR/web.key}")))
        .containsKeys("serial_number", "notBefore", "notAfter")
        .doesNotContainKey("certificate");
  }

  @Test
  void signsForAGivenPeriod() {
    request(
        "{path: DIR/ca.csr, privatekey_path: DIR/ca.key, common_name: ca, organization_name: o, email_address: a@example.org, basic_constraints: ['CA:TRUE']}");
    request("{path: DIR/web.csr, privatekey_path: DIR/web.key, subject_alt_name: ['DNS:web']}");
    certificate(
        "{path: DIR/ca.crt, csr_path: DIR/ca.csr, provider: selfsigned, privatekey_path: DIR/ca.key, selfsigned_not_before: -3d, selfsigned_not_after: +2h}");
    certificate(
        "{path: DIR/bare.crt, provider: selfsigned, privatekey_path: DIR/ca.key, selfsigned_not_after: 20600101000000Z}");
    certificate(
        "{path: DIR/web.crt, csr_path: DIR/web.csr, provider: ownca, ownca_path: DIR/ca.crt, ownca_privatekey_path: DIR/ca.key, ownca_not_before: 20181023133742Z, ownca_not_after: 20191023133742Z}");

    assertThat(text("x509", "bare.crt")).contains("Jan  1 00:00:00 2060");
    assertThat(text("x509", "web.crt"))
        .contains(
            "Not Before: Oct 23 13:37:42 2018", "Not After : Oct 23 13:37:42 2019", "DNS:web");
  }

  @Test
  void keepsWhatTheRequestHasWithoutASubject() throws IOException, CertificateException {
    request(
        "{path: DIR/web.csr, privatekey_path: DIR/other.key, subject_alt_name: ['DNS:*.bücher.example'], authority_key_identifier: '44:55'}");
    LocalModuleRunner.in(folder)
        .apply(
            certificate.inAnsibleContent(),
            task(
                "{path: DIR/web.crt, csr_path: DIR/web.csr, provider: selfsigned, privatekey_path: DIR/web.key, selfsigned_not_before: -1d}"));

    assertThat(
            CertificateFields.read(
                    Bytes.utf8(Files.readString(folder.resolve("web.crt"))),
                    CertificateFields.NameEncoding.IGNORE)
                .toMap())
        .containsEntry("subject_alt_name", Value.texts(List.of("DNS:*.xn--bcher-kva.example")))
        .containsEntry("authority_key_identifier", Value.text("44:55"));
  }
}
