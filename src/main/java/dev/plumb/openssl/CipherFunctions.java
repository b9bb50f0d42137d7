package dev.plumb.openssl;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** OpenSSL's functions for any cipher. */
final class CipherFunctions {

  private static final MethodHandle NEW = LibCrypto.function("EVP_CIPHER_CTX_new", ADDRESS);
  private static final MethodHandle FREE = LibCrypto.destructor("EVP_CIPHER_CTX_free");
  static final MethodHandle INIT =
      LibCrypto.function(
          "EVP_CipherInit_ex", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);
  static final MethodHandle UPDATE =
      LibCrypto.function(
          "EVP_CipherUpdate", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_INT);

  private CipherFunctions() {}

  static MemorySegment newContext() {
    return LibCrypto.context(NEW, FREE);
  }
}
