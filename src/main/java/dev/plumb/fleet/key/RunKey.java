package dev.plumb.fleet.key;

import dev.plumb.diagnostic.BadInputException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key of a run: encrypts all that its submitter and its workers send. The submitter encrypts
 * the key itself for each worker that it trusts.
 */
public record RunKey(SecretKey key) {

  private static final int KEY = 32;
  private static final int NONCE = 12;
  private static final int TAG_BITS = 128;

  private static final SecureRandom RANDOM = new SecureRandom();

  private static byte[] random(int size) {
    byte[] bytes = new byte[size];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  public static RunKey create() {
    return new RunKey(new SecretKeySpec(random(KEY), "AES"));
  }

  /**
   * Encrypts a message.
   *
   * @param name must be the same to decrypt it, so that nobody can exchange messages
   */
  public byte[] encrypt(byte[] message, String name) {
    byte[] nonce = random(NONCE);
    try {
      byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce, name).doFinal(message);
      return ByteBuffer.allocate(NONCE + encrypted.length).put(nonce).put(encrypted).array();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns nothing if the message was not encrypted with this key and name. */
  public Optional<byte[]> decrypt(byte[] encrypted, String name) {
    if (encrypted.length < NONCE) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(encrypted, NONCE), name)
              .doFinal(encrypted, NONCE, encrypted.length - NONCE));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private Cipher cipher(int mode, byte[] nonce, String name) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }

  /** Returns a digest from which nobody without the key can guess the text. */
  public String digest(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Encrypts this key for a worker.
   *
   * @throws BadInputException if the worker's key is not valid
   */
  public String forWorker(String publicKey) {
    try {
      return KeyWrap.wrap(key.getEncoded(), publicKey);
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      throw new BadInputException(
          "Invalid key", "The list of workers has a key that is not valid: " + publicKey);
    }
  }

  /** Returns the key that {@link #forWorker} encrypted for a worker. */
  public static Optional<RunKey> decrypt(String encrypted, FleetKey worker) {
    try {
      return KeyWrap.unwrap(encrypted, worker)
          .map(key -> new RunKey(new SecretKeySpec(key, "AES")));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
