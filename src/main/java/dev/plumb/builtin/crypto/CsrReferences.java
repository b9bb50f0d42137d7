package dev.plumb.builtin.crypto;

import dev.plumb.module.Arg;
import dev.plumb.value.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The arguments of a request that refer to keys, to the authority and to its revocation lists. */
record CsrReferences(
    @Arg(doc = "An identifier of its key, in hexadecimal.", example = "'0a:1b:2c:3d'")
        Optional<String> subjectKeyIdentifier,
    @Arg(doc = "The identifier of the authority's key, in hexadecimal.", example = "'4e:5f:60:71'")
        Optional<String> authorityKeyIdentifier,
    @Arg(
            doc =
                "The issuer of the authority's certificate: names of the types DNS, IP, email and URI.",
            example = "['DNS:ca.example.com']")
        List<String> authorityCertIssuer,
    @Arg(doc = "The serial number of the authority's certificate.", example = "4096")
        Optional<String> authorityCertSerialNumber,
    @Arg(
            doc = "Where the revocation lists are.",
            example = "[{full_name: ['URI:http://ca.example.com/web.crl']}]")
        List<DistributionPoint> crlDistributionPoints) {

  /** A place of a revocation list. */
  record DistributionPoint(
      @Arg(doc = "The names of the list.", example = "['URI:http://ca.example.com/web.crl']")
          List<String> fullName,
      @Arg(doc = "Its name below the issuer's.", example = "['CN=web']") List<String> relativeName,
      @Arg(doc = "The names of its issuer.", example = "['URI:http://ca.example.com/']")
          List<String> crlIssuer,
      @Arg(doc = "The reasons of revocation that it covers.", example = "[key_compromise]")
          List<Reason> reasons) {
    DistributionPoint {
      if (!fullName.isEmpty() && !relativeName.isEmpty()) {
        throw new IllegalArgumentException(
            "must have either \"full_name\" or \"relative_name\", not both");
      }
    }
  }

  /** Why a certificate is revoked. */
  enum Reason {
    KEY_COMPROMISE("keyCompromise"),
    CA_COMPROMISE("CACompromise"),
    AFFILIATION_CHANGED("affiliationChanged"),
    SUPERSEDED("superseded"),
    CESSATION_OF_OPERATION("cessationOfOperation"),
    CERTIFICATE_HOLD("certificateHold"),
    PRIVILEGE_WITHDRAWN("privilegeWithdrawn"),
    AA_COMPROMISE("AACompromise");

    private final String inOpenssl;

    Reason(String inOpenssl) {
      this.inOpenssl = inOpenssl;
    }
  }

  CsrReferences {
    if (Stream.of(subjectKeyIdentifier, authorityKeyIdentifier)
        .flatMap(Optional::stream)
        .anyMatch(id -> !id.matches("\\p{XDigit}{2}(:?\\p{XDigit}{2})*"))) {
      throw new IllegalArgumentException("must have key identifiers such as \"0a:1b:2c:3d\"");
    }
    if (authorityCertIssuer.isEmpty()
        != authorityCertSerialNumber.filter(number -> number.matches("\\d+")).isEmpty()) {
      throw new IllegalArgumentException(
          "must have \"authority_cert_issuer\" together with an integer in \"authority_cert_serial_number\"");
    }
    authorityCertIssuer.forEach(CsrReferences::encoded);
  }

  void addTo(OpensslConfig config) {
    // openssl takes the authority's identifier only from a certificate, so its structure is spelled
    // out (RFC 5280, 4.2.1.1).
    List<Map.Entry<String, String>> authority = new ArrayList<>();
    authorityKeyIdentifier.ifPresent(id ->
        authority.add(
            Map.entry("key", "IMPLICIT:0,FORMAT:HEX,OCTETSTRING:" + id.replace(":", ""))));
    if (!authorityCertIssuer.isEmpty()) {
      List<Map.Entry<String, String>> names = new ArrayList<>();
      authorityCertIssuer.forEach(
          name -> names.add(Map.entry("name" + names.size(), encoded(name))));
      authority.add(Map.entry("issuer", "IMPLICIT:1,SEQUENCE:" + config.section(names)));
      authority.add(
          Map.entry("serial", "IMPLICIT:2,INTEGER:" + authorityCertSerialNumber.orElseThrow()));
    }
    if (!authority.isEmpty()) {
      config.extension(
          "authorityKeyIdentifier", false, List.of("ASN1:SEQUENCE:" + config.section(authority)));
    }
    config.extension(
        "crlDistributionPoints",
        false,
        crlDistributionPoints.stream().map(point -> section(point, config)).toList());
  }

  private static String section(DistributionPoint point, OpensslConfig config) {
    return config.section(
        Stream.of(
                Map.entry("fullname", String.join(",", config.generalNames(point.fullName()))),
                Map.entry(
                    "relativename",
                    point.relativeName().isEmpty()
                        ? ""
                        : config.directoryName(String.join(",", point.relativeName()))),
                Map.entry("CRLissuer", String.join(",", config.generalNames(point.crlIssuer()))),
                Map.entry(
                    "reasons",
                    point.reasons().stream()
                        .map(reason -> reason.inOpenssl)
                        .collect(Collectors.joining(","))))
            .filter(entry -> !entry.getValue().isEmpty())
            .toList());
  }

  /** Returns a name in the notation of ASN1_generate_nconf(3). */
  private static String encoded(String name) {
    String value = name.substring(name.indexOf(':') + 1);
    return switch (name.substring(0, name.length() - value.length())) {
      case "email:" -> "IMPLICIT:1,IA5STRING:" + value;
      case "DNS:" -> "IMPLICIT:2,IA5STRING:" + value;
      case "URI:" -> "IMPLICIT:6,IA5STRING:" + value;
      case "IP:" -> "IMPLICIT:7,FORMAT:HEX,OCTETSTRING:" + hexadecimal(IpNetwork.of(value));
      default ->
          throw new IllegalArgumentException(
              "must have names of the types DNS, IP, email and URI in \"authority_cert_issuer\", but was given \"%s\""
                  .formatted(name));
    };
  }

  private static String hexadecimal(IpNetwork ip) {
    String digits = ip.address().toString(16);
    return "0".repeat(ip.bits() / 4 - digits.length()) + digits;
  }
}
