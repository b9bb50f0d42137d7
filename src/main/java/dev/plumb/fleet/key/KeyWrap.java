package dev.plumb.fleet.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.interfaces.XECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;

/** Encrypts a key for one worker with HPKE (RFC 9180): X25519, HKDF-SHA256 and AES-256-GCM. */
final class KeyWrap {

  private static final String PREFIX = "hpke:";

  private static final byte[] INFO = "plumb run key".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NO_AAD = {};

  /** The size of an X25519 key without the header of its X.509 encoding. */
  private static final int RAW_KEY = 32;

  private KeyWrap() {}

  private static HPKE suite() {
    return new HPKE(
        HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
  }

  private static byte[] raw(String publicKey) throws GeneralSecurityException {
    byte[] encoded = FleetKey.decode(FleetKey.DECRYPTS, publicKey).getEncoded();
    return Arrays.copyOfRange(encoded, encoded.length - RAW_KEY, encoded.length);
  }

  static String wrap(byte[] key, String publicKey) throws GeneralSecurityException {
    HPKE hpke = suite();
    try {
      byte[][] sealed =
          hpke.seal(hpke.deserializePublicKey(raw(publicKey)), INFO, NO_AAD, key, null, null, null);
      byte[] ciphertext = sealed[0];
      byte[] encapsulated = sealed[1];
      ByteBuffer both = ByteBuffer.allocate(encapsulated.length + ciphertext.length);
      return PREFIX
          + Base64.getEncoder().encodeToString(both.put(encapsulated).put(ciphertext).array());
    } catch (InvalidCipherTextException | IllegalStateException e) {
      // The agreement fails for a key of small order.
      throw new GeneralSecurityException(e);
    }
  }

  /** Returns nothing if the key was wrapped for another worker, or is damaged. */
  static Optional<byte[]> unwrap(String wrapped, FleetKey worker) throws GeneralSecurityException {
    if (!wrapped.startsWith(PREFIX)) {
      return Optional.empty();
    }
    byte[] both = Base64.getDecoder().decode(wrapped.substring(PREFIX.length()));
    if (both.length <= RAW_KEY) {
      return Optional.empty();
    }
    byte[] scalar = ((XECPrivateKey) worker.privateKey()).getScalar().orElseThrow();
    HPKE hpke = suite();
    try {
      return Optional.of(
          hpke.open(
              Arrays.copyOf(both, RAW_KEY),
              hpke.deserializePrivateKey(scalar, raw(worker.publicKey())),
              INFO,
              NO_AAD,
              Arrays.copyOfRange(both, RAW_KEY, both.length),
              null,
              null,
              null));
    } catch (InvalidCipherTextException | IllegalStateException _) {
      return Optional.empty();
    }
  }
}
