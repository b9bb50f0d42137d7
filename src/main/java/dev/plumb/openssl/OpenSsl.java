package dev.plumb.openssl;

import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Supplier;

/** What the system's OpenSSL 3 offers; empty on a system without it. */
public final class OpenSsl {

  private OpenSsl() {}

  /** Returns a new SHA-256 digest. */
  public static Optional<MessageDigest> sha256() {
    return ifAvailable(OpenSslSha256::new);
  }

  /**
   * Returns the cipher chacha20-poly1305@openssh.com.
   *
   * @param key 64 bytes: the key for contents, then that for lengths
   */
  public static Optional<ChaChaPoly> chaChaPoly(byte[] key) {
    return ifAvailable(() -> new OpenSslChaChaPoly(key));
  }

  /**
   * Returns the cipher AES-128-GCM for one direction of a connection.
   *
   * @param key 16 bytes
   */
  public static Optional<AesGcm> aesGcm(byte[] key, boolean encrypts) {
    return ifAvailable(() -> new AesGcm(key, encrypts));
  }

  /** Returns a key of so many bytes, by PBKDF2 with HMAC-SHA256. */
  public static Optional<byte[]> pbkdf2(byte[] password, byte[] salt, int iterations, int length) {
    return ifAvailable(() -> Pbkdf2.derive(password, salt, iterations, length)).flatMap(key -> key);
  }

  /** Returns X25519 and Ed25519. */
  public static Optional<Curve25519> curve25519() {
    try {
      return ifAvailable(Curve25519::new);
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  /** The classes that link functions fail to initialize without the library, so not this one. */
  static <T> Optional<T> ifAvailable(Supplier<T> user) {
    try {
      return Optional.of(user.get());
    } catch (LinkageError _) {
      return Optional.empty();
    }
  }
}
