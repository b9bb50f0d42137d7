package dev.plumb.value;

import dev.plumb.openssl.OpenSsl;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A SHA-256 digest: 64 lower-case hexadecimal digits. */
public record Sha256(String hex) {

  /** From here on, OpenSSL is faster although its functions must be found first. */
  private static final long LARGE = 8L << 20;

  public Sha256 {
    if (!isDigest(hex)) {
      throw new IllegalArgumentException(
          "must be a SHA-256 digest of 64 lower-case hexadecimal digits, but was \"" + hex + "\"");
    }
  }

  /** Not a regular expression: this runs for each file of a directory that is compared. */
  private static boolean isDigest(String hex) {
    for (int i = 0; i < hex.length(); i++) {
      char digit = hex.charAt(i);
      if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
        return false;
      }
    }
    return hex.length() == 64;
  }

  public static Sha256 of(byte[] bytes) {
    return new Sha256(HexFormat.of().formatHex(digest(bytes.length).digest(bytes)));
  }

  /** Returns a new digest, for content in chunks. */
  public static MessageDigest digest() {
    try {
      return (MessageDigest) Prototype.UNUSED.clone();
    } catch (CloneNotSupportedException _) {
      return Prototype.create();
    }
  }

  /** Copying a digest is faster than searching the providers for one. */
  private static final class Prototype {

    private static final MessageDigest UNUSED = create();

    private static MessageDigest create() {
      try {
        return MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("Every Java platform has SHA-256.", e);
      }
    }
  }

  /**
   * Returns a new digest, the fastest for content of a size.
   *
   * @param size in bytes
   */
  public static MessageDigest digest(long size) {
    return size < LARGE ? digest() : OpenSsl.sha256().orElseGet(Sha256::digest);
  }

  public static Sha256 of(MessageDigest finished) {
    return new Sha256(HexFormat.of().formatHex(finished.digest()));
  }

  @Override
  public String toString() {
    return hex;
  }
}
