package dev.plumb.openssl;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * X25519 and Ed25519 by OpenSSL, as in EVP_PKEY_derive(3) and Ed25519(7). Keys are the 32 bytes of
 * RFC 7748 and RFC 8032. Any thread may call it.
 */
public final class Curve25519 {

  /** The size of a key, and of a shared secret, in bytes. */
  public static final int KEY_SIZE = 32;

  private static final int SIGNATURE_SIZE = 64;
  private static final int X25519 = 1034;
  private static final int ED25519 = 1087;

  private static final MethodHandle PRIVATE_KEY = keyConstructor("EVP_PKEY_new_raw_private_key");
  private static final MethodHandle PUBLIC_KEY = keyConstructor("EVP_PKEY_new_raw_public_key");
  private static final MethodHandle FREE_KEY = LibCrypto.destructor("EVP_PKEY_free");
  private static final MethodHandle NEW_EXCHANGE =
      LibCrypto.function("EVP_PKEY_CTX_new", ADDRESS, ADDRESS, ADDRESS);
  private static final MethodHandle FREE_EXCHANGE = LibCrypto.destructor("EVP_PKEY_CTX_free");
  private static final MethodHandle INIT_EXCHANGE =
      LibCrypto.function("EVP_PKEY_derive_init", JAVA_INT, ADDRESS);
  private static final MethodHandle SET_PEER =
      LibCrypto.function("EVP_PKEY_derive_set_peer", JAVA_INT, ADDRESS, ADDRESS);
  private static final MethodHandle DERIVE =
      LibCrypto.function("EVP_PKEY_derive", JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
  private static final MethodHandle NEW_DIGEST = LibCrypto.function("EVP_MD_CTX_new", ADDRESS);
  private static final MethodHandle FREE_DIGEST = LibCrypto.destructor("EVP_MD_CTX_free");
  private static final MethodHandle INIT_SIGN = initializer("EVP_DigestSignInit");
  private static final MethodHandle INIT_VERIFY = initializer("EVP_DigestVerifyInit");
  private static final MethodHandle SIGN =
      LibCrypto.function("EVP_DigestSign", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG);
  private static final MethodHandle VERIFY =
      LibCrypto.function(
          "EVP_DigestVerify", JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG);

  /** An object of OpenSSL, which erases its keys when it is closed. */
  private record Owned(MemorySegment address, MethodHandle destructor) implements AutoCloseable {

    static Owned of(LibCrypto.Call<MemorySegment> constructor, MethodHandle destructor) {
      MemorySegment address = LibCrypto.call(constructor);
      LibCrypto.require(() -> address.equals(NULL) ? 0 : 1);
      return new Owned(address, destructor);
    }

    @Override
    public void close() {
      LibCrypto.call(() -> {
        destructor.invokeExact(address);
        return address;
      });
    }
  }

  /**
   * @throws IllegalStateException if OpenSSL lacks these algorithms, as in FIPS mode
   */
  Curve25519() {
    byte[] secret = new byte[KEY_SIZE];
    byte[] _ = publicKey(secret);
    byte[] _ = sign(secret, secret);
  }

  private static MethodHandle keyConstructor(String name) {
    return LibCrypto.function(name, ADDRESS, JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG);
  }

  private static MethodHandle initializer(String name) {
    return LibCrypto.function(name, JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
  }

  /** Returns the public key of X25519 for a secret one. */
  public byte[] publicKey(byte[] secret) {
    byte[] base = new byte[KEY_SIZE];
    base[0] = 9;
    return agree(secret, base).orElseThrow(() -> new IllegalStateException("OpenSSL lacks X25519"));
  }

  /** Returns the shared secret of X25519; empty if the other key is invalid or makes it zero. */
  public Optional<byte[]> agree(byte[] secret, byte[] otherPublicKey) {
    if (otherPublicKey.length != KEY_SIZE) {
      return Optional.empty();
    }
    try (Owned own = key(PRIVATE_KEY, X25519, secret);
        Owned other = key(PUBLIC_KEY, X25519, otherPublicKey);
        Owned exchange =
            Owned.of(
                () -> (MemorySegment) NEW_EXCHANGE.invokeExact(own.address, NULL), FREE_EXCHANGE)) {
      LibCrypto.require(() -> (int) INIT_EXCHANGE.invokeExact(exchange.address));
      byte[] shared = new byte[KEY_SIZE];
      MemorySegment result = MemorySegment.ofArray(shared);
      MemorySegment size = MemorySegment.ofArray(new long[] {KEY_SIZE});
      boolean isValid =
          LibCrypto.call(() ->
              (int) SET_PEER.invokeExact(exchange.address, other.address) == 1
                  && (int) DERIVE.invokeExact(exchange.address, result, size) == 1);
      return isValid ? Optional.of(shared) : Optional.empty();
    }
  }

  /** Returns a signature of Ed25519. */
  public byte[] sign(byte[] secret, byte[] data) {
    try (Owned key = key(PRIVATE_KEY, ED25519, secret);
        Owned digest = Owned.of(() -> (MemorySegment) NEW_DIGEST.invokeExact(), FREE_DIGEST)) {
      LibCrypto.require(
          () -> (int) INIT_SIGN.invokeExact(digest.address, NULL, NULL, NULL, key.address));
      byte[] signature = new byte[SIGNATURE_SIZE];
      MemorySegment result = MemorySegment.ofArray(signature);
      MemorySegment size = MemorySegment.ofArray(new long[] {SIGNATURE_SIZE});
      MemorySegment signed = MemorySegment.ofArray(data);
      LibCrypto.require(
          () -> (int) SIGN.invokeExact(digest.address, result, size, signed, signed.byteSize()));
      return signature;
    }
  }

  /** Returns whether a signature of Ed25519 is valid. */
  public boolean verify(byte[] publicKey, byte[] data, byte[] signature) {
    try (Owned key = key(PUBLIC_KEY, ED25519, publicKey);
        Owned digest = Owned.of(() -> (MemorySegment) NEW_DIGEST.invokeExact(), FREE_DIGEST)) {
      LibCrypto.require(
          () -> (int) INIT_VERIFY.invokeExact(digest.address, NULL, NULL, NULL, key.address));
      MemorySegment given = MemorySegment.ofArray(signature);
      MemorySegment signed = MemorySegment.ofArray(data);
      return LibCrypto.call(() ->
          (int)
                  VERIFY.invokeExact(
                      digest.address, given, given.byteSize(), signed, signed.byteSize())
              == 1);
    }
  }

  private static Owned key(MethodHandle constructor, int type, byte[] bytes) {
    MemorySegment raw = MemorySegment.ofArray(bytes);
    return Owned.of(
        () -> (MemorySegment) constructor.invokeExact(type, NULL, raw, raw.byteSize()), FREE_KEY);
  }
}
