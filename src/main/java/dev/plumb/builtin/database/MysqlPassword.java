package dev.plumb.builtin.database;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares a password with what MySQL and MariaDB store, so that it is not set again. */
final class MysqlPassword {

  /** What the plugin caching_sha2_password stores: thousands of rounds, salt, digest. */
  private static final Pattern SHA2 =
      Pattern.compile("\\$A\\$([0-9A-F]{3})\\$(.{20})(.{43})", Pattern.DOTALL);

  private static final String DIGITS =
      "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  private MysqlPassword() {}

  /**
   * @param stored the column authentication_string
   */
  static boolean matches(String password, String stored) {
    Matcher sha2 = SHA2.matcher(stored);
    return sha2.matches()
        ? crypt(password, sha2.group(2), 1000 * Integer.parseInt(sha2.group(1), 16))
            .equals(sha2.group(3))
        : stored.equalsIgnoreCase(nativeHash(password));
  }

  /** Returns the hash of the plugin mysql_native_password. */
  static String nativeHash(String password) {
    MessageDigest sha1 = digest("SHA-1");
    byte[] once = sha1.digest(password.getBytes(StandardCharsets.UTF_8));
    return "*" + HexFormat.of().withUpperCase().formatHex(sha1.digest(once));
  }

  /** SHA-crypt with SHA-256, as its specification defines it; the salt may be longer. */
  static String crypt(String password, String saltText, int rounds) {
    byte[] key = password.getBytes(StandardCharsets.UTF_8);
    byte[] salt = saltText.getBytes(StandardCharsets.UTF_8);
    MessageDigest sha = digest("SHA-256");
    byte[] both = sha.digest(concat(key, salt, key));
    sha.update(concat(key, salt, repeated(both, key.length)));
    for (int length = key.length; length > 0; length >>= 1) {
      sha.update((length & 1) != 0 ? both : key);
    }
    byte[] result = sha.digest();
    for (int i = 0; i < key.length; i++) {
      sha.update(key);
    }
    byte[] p = repeated(sha.digest(), key.length);
    for (int i = 0; i < 16 + (result[0] & 0xff); i++) {
      sha.update(salt);
    }
    byte[] s = repeated(sha.digest(), salt.length);
    for (int round = 0; round < rounds; round++) {
      sha.update(round % 2 != 0 ? p : result);
      if (round % 3 != 0) {
        sha.update(s);
      }
      if (round % 7 != 0) {
        sha.update(p);
      }
      sha.update(round % 2 != 0 ? result : p);
      result = sha.digest();
    }
    return text(result);
  }

  /** Returns the digest in the order and the digits of crypt. */
  private static String text(byte[] digest) {
    StringBuilder text = new StringBuilder();
    int[] from = {0, 10, 20};
    for (int i = 0; i < 10; i++) {
      append(text, digest[from[0]], digest[from[1]], digest[from[2]], 4);
      from = new int[] {(from[0] + 21) % 30, (from[1] + 21) % 30, (from[2] + 21) % 30};
    }
    append(text, (byte) 0, digest[31], digest[30], 3);
    return text.toString();
  }

  private static void append(StringBuilder text, byte high, byte middle, byte low, int digits) {
    int bits = (high & 0xff) << 16 | (middle & 0xff) << 8 | (low & 0xff);
    for (int i = 0; i < digits; i++) {
      text.append(DIGITS.charAt(bits & 0x3f));
      bits >>= 6;
    }
  }

  private static byte[] repeated(byte[] bytes, int length) {
    byte[] all = new byte[length];
    for (int i = 0; i < length; i++) {
      all[i] = bytes[i % bytes.length];
    }
    return all;
  }

  private static byte[] concat(byte[]... parts) {
    byte[] all = new byte[Arrays.stream(parts).mapToInt(part -> part.length).sum()];
    int at = 0;
    for (byte[] part : parts) {
      System.arraycopy(part, 0, all, at, part.length);
      at += part.length;
    }
    return all;
  }

  private static MessageDigest digest(String name) {
    try {
      return MessageDigest.getInstance(name);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java platform has " + name + ".", e);
    }
  }
}
