package dev.plumb.builtin.crypto.x509;

import dev.plumb.value.Bytes;
import dev.plumb.value.IpNetwork;
import dev.plumb.value.Value;
import java.io.IOException;
import java.math.BigInteger;
import java.net.IDN;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DLSequence;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;

/**
 * The fields of a certificate, with the names that Ansible and OpenSSL give them.
 *
 * @param certificate without its issuer
 * @param original the whole certificate
 */
public record CertificateFields(
    Certificate certificate, X500Name issuer, ASN1Sequence original, NameEncoding nameEncoding) {

  /** How international domain names are reported. */
  public enum NameEncoding {
    IGNORE,
    IDNA,
    UNICODE
  }

  private static final ASN1ObjectIdentifier TLS_FEATURE =
      new ASN1ObjectIdentifier("1.3.6.1.5.5.7.1.24");
  private static final ASN1Integer STATUS_REQUEST = new ASN1Integer(5);

  private static final Map<String, Integer> KEY_USAGES =
      Map.of(
          "Digital Signature", KeyUsage.digitalSignature,
          "Non Repudiation", KeyUsage.nonRepudiation,
          "Key Encipherment", KeyUsage.keyEncipherment,
          "Data Encipherment", KeyUsage.dataEncipherment,
          "Key Agreement", KeyUsage.keyAgreement,
          "Certificate Sign", KeyUsage.keyCertSign,
          "CRL Sign", KeyUsage.cRLSign,
          "Encipher Only", KeyUsage.encipherOnly,
          "Decipher Only", KeyUsage.decipherOnly);

  /** Other object identifiers are reported as numbers. */
  private static final Map<String, String> NAMES =
      """
      2.5.4.3 commonName
      2.5.4.4 surname
      2.5.4.5 serialNumber
      2.5.4.6 countryName
      2.5.4.7 localityName
      2.5.4.8 stateOrProvinceName
      2.5.4.9 streetAddress
      2.5.4.10 organizationName
      2.5.4.11 organizationalUnitName
      2.5.4.12 title
      2.5.4.15 businessCategory
      2.5.4.17 postalCode
      2.5.4.42 givenName
      0.9.2342.19200300.100.1.1 userId
      0.9.2342.19200300.100.1.25 domainComponent
      1.2.840.113549.1.9.1 emailAddress
      1.2.840.113549.1.1.4 md5WithRSAEncryption
      1.2.840.113549.1.1.5 sha1WithRSAEncryption
      1.2.840.113549.1.1.10 rsassaPss
      1.2.840.113549.1.1.11 sha256WithRSAEncryption
      1.2.840.113549.1.1.12 sha384WithRSAEncryption
      1.2.840.113549.1.1.13 sha512WithRSAEncryption
      1.2.840.10045.4.3.2 ecdsa-with-SHA256
      1.2.840.10045.4.3.3 ecdsa-with-SHA384
      1.2.840.10045.4.3.4 ecdsa-with-SHA512
      1.3.101.112 ed25519
      1.3.101.113 ed448
      1.3.6.1.5.5.7.3.1 TLS Web Server Authentication
      1.3.6.1.5.5.7.3.2 TLS Web Client Authentication
      1.3.6.1.5.5.7.3.3 Code Signing
      1.3.6.1.5.5.7.3.4 E-mail Protection
      1.3.6.1.5.5.7.3.5 IPSec End System
      1.3.6.1.5.5.7.3.6 IPSec Tunnel
      1.3.6.1.5.5.7.3.7 IPSec User
      1.3.6.1.5.5.7.3.8 Time Stamping
      1.3.6.1.5.5.7.3.9 OCSP Signing
      1.3.6.1.5.5.7.3.10 dvcs
      1.3.6.1.5.5.7.1.2 Biometric Info
      1.3.6.1.5.5.7.1.3 qcStatements
      2.5.29.37.0 Any Extended Key Usage
      """
          .lines()
          .map(line -> line.split(" ", 2))
          .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

  /** Reads the first certificate of a file, which may also have a key or comments. */
  public static CertificateFields read(Bytes file, NameEncoding nameEncoding)
      throws CertificateException {
    int pem = file.text().indexOf("-----BEGIN CERTIFICATE-----");

    try {
      byte[] der =
          pem < 0
              ? file.toArray()
              : Base64.getMimeDecoder().decode(file.text().substring(pem).split("-----", 4)[2]);
      if (der.length == 0) {
        throw new CertificateException("empty");
      }
      ASN1Sequence original = ASN1Sequence.getInstance(der);
      // Parsers reject an empty issuer, which a self-signed certificate without a subject has.
      ASN1Encodable[] parts = original.toArray();
      ASN1Encodable[] signed = ASN1Sequence.getInstance(parts[0]).toArray();
      int at = signed[0] instanceof ASN1Integer ? 2 : 3; // version 1 has no field for the version
      X500Name issuer = X500Name.getInstance(signed[at]);
      signed[at] = new X500Name("CN=issuer");
      parts[0] = new DLSequence(signed);
      return new CertificateFields(
          Certificate.getInstance(new DLSequence(parts)), issuer, original, nameEncoding);
    } catch (IllegalArgumentException
        | IllegalStateException
        | ClassCastException
        | IndexOutOfBoundsException e) {
      throw new CertificateException(e);
    }
  }

  private Instant notBefore() {
    return certificate.getStartDate().getDate().toInstant();
  }

  public Instant notAfter() {
    return certificate.getEndDate().getDate().toInstant();
  }

  public boolean isValidAt(Instant time) {
    return !time.isBefore(notBefore()) && !time.isAfter(notAfter());
  }

  /** Returns the fields by their keys in a result. */
  public Map<String, Value> toMap() throws CertificateException {
    try {
      return fields();
    } catch (IOException e) {
      throw new CertificateException(e);
    }
  }

  private Map<String, Value> fields() throws IOException {
    Map<String, Value> fields = new TreeMap<>();
    fields.put("version", Value.number(certificate.getVersionNumber()));
    fields.put("serial_number", PublicKeyInfo.number(certificate.getSerialNumber().getValue()));
    fields.put(
        "signature_algorithm",
        Value.text(name(certificate.getSignatureAlgorithm().getAlgorithm())));
    fields.put("not_before", Value.text(CertificateTime.FORMAT.format(notBefore())));
    fields.put("not_after", Value.text(CertificateTime.FORMAT.format(notAfter())));
    fields.put("fingerprints", PublicKeyInfo.fingerprints(original.getEncoded()));
    addName(fields, "subject", certificate.getSubject());
    addName(fields, "issuer", issuer);
    PublicKeyInfo key = PublicKeyInfo.of(certificate.getSubjectPublicKeyInfo().getEncoded());
    fields.put("public_key", Value.text(key.pem()));
    fields.put("public_key_type", Value.text(key.type()));
    fields.put("public_key_data", key.data());
    fields.put("public_key_fingerprints", key.fingerprints());
    add(fields, "basic_constraints", Extension.basicConstraints, CertificateFields::constraints);
    add(fields, "key_usage", Extension.keyUsage, CertificateFields::usages);
    add(
        fields,
        "extended_key_usage",
        Extension.extendedKeyUsage,
        CertificateFields::extendedUsages);
    add(fields, "subject_alt_name", Extension.subjectAlternativeName, this::names);
    add(
        fields,
        "ocsp_must_staple",
        TLS_FEATURE,
        features ->
            Value.bool(
                List.of(ASN1Sequence.getInstance(features).toArray()).contains(STATUS_REQUEST)));
    addKeyIdentifiers(fields);
    fields.put("ocsp_uri", accessLocation(AccessDescription.id_ad_ocsp));
    fields.put("issuer_uri", accessLocation(AccessDescription.id_ad_caIssuers));
    fields.put("extensions_by_oid", extensionsByOid());
    return fields;
  }

  private static String name(ASN1ObjectIdentifier id) {
    return NAMES.getOrDefault(id.getId(), id.getId());
  }

  private static void addName(Map<String, Value> fields, String key, X500Name name) {
    Map<String, Value> byType = new LinkedHashMap<>();
    List<Value> ordered = new ArrayList<>();
    for (RDN part : name.getRDNs()) {
      for (AttributeTypeAndValue attribute : part.getTypesAndValues()) {
        String value = attribute.getValue().toString();
        byType.put(name(attribute.getType()), Value.text(value));
        ordered.add(Value.texts(List.of(name(attribute.getType()), value)));
      }
    }
    fields.put(key, Value.map(byType));
    fields.put(key + "_ordered", Value.list(ordered));
  }

  private Optional<Extension> extension(ASN1ObjectIdentifier id) {
    return Optional.ofNullable(certificate.getTBSCertificate().getExtensions())
        .map(all -> all.getExtension(id));
  }

  private void add(
      Map<String, Value> fields,
      String key,
      ASN1ObjectIdentifier id,
      Function<ASN1Encodable, Value> reader) {
    fields.put(
        key, extension(id).map(Extension::getParsedValue).map(reader).orElse(Value.nothing()));
    fields.put(
        key + "_critical", Value.bool(extension(id).filter(Extension::isCritical).isPresent()));
  }

  private static Value constraints(ASN1Encodable value) {
    BasicConstraints constraints = BasicConstraints.getInstance(value);
    return Value.texts(
        Stream.concat(
                Stream.of(constraints.isCA() ? "CA:TRUE" : "CA:FALSE"),
                Stream.ofNullable(constraints.getPathLenConstraint())
                    .map(length -> "pathlen:" + length))
            .toList());
  }

  private static Value usages(ASN1Encodable value) {
    return Value.texts(
        KEY_USAGES.entrySet().stream()
            .filter(usage -> KeyUsage.getInstance(value).hasUsages(usage.getValue()))
            .map(Map.Entry::getKey)
            .sorted()
            .toList());
  }

  private static Value extendedUsages(ASN1Encodable value) {
    return Value.texts(
        Stream.of(ExtendedKeyUsage.getInstance(value).getUsages())
            .map(usage -> name(usage.toOID()))
            .sorted()
            .toList());
  }

  private Value names(ASN1Encodable value) {
    return Value.texts(
        Stream.of(GeneralNames.getInstance(value).getNames()).map(this::text).toList());
  }

  private String text(GeneralName name) {
    String value = name.getName().toString();
    return switch (name.getTagNo()) {
      case GeneralName.dNSName ->
          "DNS:" + (nameEncoding == NameEncoding.UNICODE ? IDN.toUnicode(value) : value);
      case GeneralName.rfc822Name -> "email:" + value;
      case GeneralName.uniformResourceIdentifier -> "URI:" + value;
      case GeneralName.iPAddress ->
          "IP:" + address(ASN1OctetString.getInstance(name.getName()).getOctets());
      case GeneralName.directoryName -> "dirName:" + value;
      case GeneralName.registeredID -> "RID:" + value;
      default -> "otherName:" + value;
    };
  }

  private static String address(byte[] octets) {
    if (octets.length != 4 && octets.length != 16) {
      throw new IllegalArgumentException("an IP address has 4 or 16 bytes");
    }
    int bits = octets.length * Byte.SIZE;
    return new IpNetwork(new BigInteger(1, octets), bits, bits).addressText();
  }

  private void addKeyIdentifiers(Map<String, Value> fields) {
    fields.put(
        "subject_key_identifier",
        extension(Extension.subjectKeyIdentifier)
            .map(found ->
                PublicKeyInfo.hex(ASN1OctetString.getInstance(found.getParsedValue()).getOctets()))
            .orElse(Value.nothing()));
    Optional<AuthorityKeyIdentifier> authority =
        extension(Extension.authorityKeyIdentifier)
            .map(found -> AuthorityKeyIdentifier.getInstance(found.getParsedValue()));
    fields.put(
        "authority_key_identifier",
        authority
            .map(AuthorityKeyIdentifier::getKeyIdentifierOctets)
            .map(PublicKeyInfo::hex)
            .orElse(Value.nothing()));
    fields.put(
        "authority_cert_issuer",
        authority
            .map(AuthorityKeyIdentifier::getAuthorityCertIssuer)
            .map(this::names)
            .orElse(Value.nothing()));
    fields.put(
        "authority_cert_serial_number",
        authority
            .map(AuthorityKeyIdentifier::getAuthorityCertSerialNumber)
            .map(PublicKeyInfo::number)
            .orElse(Value.nothing()));
  }

  private Value accessLocation(ASN1ObjectIdentifier method) {
    return extension(Extension.authorityInfoAccess).stream()
        .flatMap(found ->
            Stream.of(
                AuthorityInformationAccess.getInstance(found.getParsedValue())
                    .getAccessDescriptions()))
        .filter(access -> access.getAccessMethod().equals(method))
        .<Value>map(access -> Value.text(access.getAccessLocation().getName().toString()))
        .findFirst()
        .orElse(Value.nothing());
  }

  private Value extensionsByOid() {
    Map<String, Value> all = new LinkedHashMap<>();
    Stream.ofNullable(certificate.getTBSCertificate().getExtensions())
        .flatMap(
            extensions -> Stream.of(extensions.getExtensionOIDs()).map(extensions::getExtension))
        .forEach(found ->
            all.put(
                found.getExtnId().getId(),
                Value.map(
                    new TreeMap<>(
                        Map.of(
                            "critical", Value.bool(found.isCritical()),
                            "value",
                                Value.text(
                                    Base64.getEncoder()
                                        .encodeToString(found.getExtnValue().getOctets())))))));
    return Value.map(all);
  }
}
