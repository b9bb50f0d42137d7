package dev.plumb.builtin.crypto.x509;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.DSAParameter;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.math.ec.ECPoint;

/**
 * A public key as the modules that read keys and certificates report it.
 *
 * @param data the numbers of the key, by name
 */
public record PublicKeyInfo(String pem, String type, Value data, Value fingerprints) {

  /** The names of digests in Python's hashlib and in Java. */
  private static final Map<String, String> DIGESTS =
      Map.of(
          "md5", "MD5",
          "sha1", "SHA-1",
          "sha224", "SHA-224",
          "sha256", "SHA-256",
          "sha384", "SHA-384",
          "sha512", "SHA-512",
          "sha3_224", "SHA3-224",
          "sha3_256", "SHA3-256",
          "sha3_384", "SHA3-384",
          "sha3_512", "SHA3-512");

  /** Reads the DER encoding of a SubjectPublicKeyInfo. */
  public static PublicKeyInfo of(byte[] der) {
    SubjectPublicKeyInfo key = SubjectPublicKeyInfo.getInstance(der);
    String type =
        switch (key.getAlgorithm().getAlgorithm().getId()) {
          case "1.2.840.113549.1.1.1", "1.2.840.113549.1.1.10" -> "RSA";
          case "1.2.840.10040.4.1" -> "DSA";
          case "1.2.840.10045.2.1" -> "ECC";
          case "1.3.101.110" -> "X25519";
          case "1.3.101.111" -> "X448";
          case "1.3.101.112" -> "Ed25519";
          case "1.3.101.113" -> "Ed448";
          default -> "unknown";
        };
    String pem =
        "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
            .formatted(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der));
    try {
      return new PublicKeyInfo(
          pem, type, Value.map(new TreeMap<>(data(type, key))), fingerprints(der));
    } catch (IOException e) {
      throw new IllegalArgumentException("must be a public key", e);
    }
  }

  private static Map<String, Value> data(String type, SubjectPublicKeyInfo key) throws IOException {
    return switch (type) {
      case "RSA" -> {
        RSAPublicKey rsa = RSAPublicKey.getInstance(key.parsePublicKey());
        yield Map.of(
            "size", Value.number(rsa.getModulus().bitLength()),
            "modulus", number(rsa.getModulus()),
            "exponent", number(rsa.getPublicExponent()));
      }
      case "DSA" -> {
        DSAParameter group = DSAParameter.getInstance(key.getAlgorithm().getParameters());
        yield Map.of(
            "size", Value.number(group.getP().bitLength()),
            "p", number(group.getP()),
            "q", number(group.getQ()),
            "g", number(group.getG()),
            "y", number(ASN1Integer.getInstance(key.parsePublicKey()).getValue()));
      }
      case "ECC" -> {
        ASN1ObjectIdentifier name =
            ASN1ObjectIdentifier.getInstance(key.getAlgorithm().getParameters());
        X9ECParameters curve = ECNamedCurveTable.getByOID(name);
        ECPoint point = curve.getCurve().decodePoint(key.getPublicKeyData().getOctets());
        yield Map.of(
            "curve",
                Value.text(
                    ECNamedCurveTable.getName(name).replaceFirst("prime(192|256)v1", "secp$1r1")),
            "exponent_size", Value.number(curve.getCurve().getFieldSize()),
            "x", number(point.getAffineXCoord().toBigInteger()),
            "y", number(point.getAffineYCoord().toBigInteger()));
      }
      default -> Map.of();
    };
  }

  /** Returns the private numbers of this key, by name, from its DER encoding in PKCS #8. */
  public Value privateData(byte[] der) {
    try {
      ASN1Encodable key = PrivateKeyInfo.getInstance(der).parsePrivateKey();
      return switch (type) {
        case "RSA" -> {
          RSAPrivateKey rsa = RSAPrivateKey.getInstance(key);
          yield Value.object(
              "p",
              number(rsa.getPrime1()),
              "q",
              number(rsa.getPrime2()),
              "exponent",
              number(rsa.getPrivateExponent()));
        }
        case "DSA" -> Value.object("x", number(ASN1Integer.getInstance(key).getValue()));
        case "ECC" -> Value.object("multiplier", number(ECPrivateKey.getInstance(key).getKey()));
        default -> Value.Entries.EMPTY;
      };
    } catch (IOException e) {
      throw new IllegalArgumentException("must be a private key", e);
    }
  }

  /** Returns the digests of bytes by their names. */
  public static Value fingerprints(byte[] bytes) {
    Map<String, Value> digests = new TreeMap<>();
    for (Map.Entry<String, String> digest : DIGESTS.entrySet()) {
      try {
        digests.put(
            digest.getKey(), hex(MessageDigest.getInstance(digest.getValue()).digest(bytes)));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException(e);
      }
    }
    return Value.map(digests);
  }

  static Value hex(byte[] bytes) {
    return Value.text(HexFormat.ofDelimiter(":").formatHex(bytes));
  }

  static Value number(BigInteger number) {
    return new Value.Num(new BigDecimal(number), Place.NONE);
  }
}
