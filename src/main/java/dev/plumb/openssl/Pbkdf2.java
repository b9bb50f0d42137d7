package dev.plumb.openssl;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/** PBKDF2 with HMAC-SHA256. */
final class Pbkdf2 {

  private static final MethodHandle SHA256 = LibCrypto.function("EVP_sha256", ADDRESS);
  private static final MethodHandle DERIVE =
      LibCrypto.function(
          "PKCS5_PBKDF2_HMAC",
          JAVA_INT,
          ADDRESS,
          JAVA_INT,
          ADDRESS,
          JAVA_INT,
          JAVA_INT,
          ADDRESS,
          JAVA_INT,
          ADDRESS);

  private Pbkdf2() {}

  /** Returns the key, unless OpenSSL's configuration forbids the parameters. */
  static Optional<byte[]> derive(byte[] password, byte[] salt, int iterations, int length) {
    byte[] key = new byte[length];
    MemorySegment digest = LibCrypto.call(() -> (MemorySegment) SHA256.invokeExact());
    int status =
        LibCrypto.call(() ->
            (int)
                DERIVE.invokeExact(
                    MemorySegment.ofArray(password),
                    password.length,
                    MemorySegment.ofArray(salt),
                    salt.length,
                    iterations,
                    digest,
                    length,
                    MemorySegment.ofArray(key)));
    return status == 1 ? Optional.of(key) : Optional.empty();
  }
}
