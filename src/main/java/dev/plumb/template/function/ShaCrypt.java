package dev.plumb.template.function;

import dev.plumb.value.Value;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * Hashes passwords for {@code /etc/shadow} as glibc does; see "Unix crypt using SHA-256 and
 * SHA-512".
 */
final class ShaCrypt {

  private static final String DIGITS =
      "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  /** What {@code crypt(3)} assumes if the hash does not name the number. */
  private static final int IMPLICIT_ROUNDS = 5000;

  private final MessageDigest digest;
  private final byte[] password;
  private final byte[] salt;

  private ShaCrypt(MessageDigest digest, byte[] password, byte[] salt) {
    this.digest = digest;
    this.password = password;
    this.salt = salt;
  }

  /**
   * @param args the password, the algorithm, the salt and the number of rounds
   */
  static Value hash(List<Value> args) {
    String algorithm = Arguments.at(args, 1).map(Value::toString).orElse("sha512");
    if (!algorithm.matches("sha(256|512)(_crypt)?")) {
      throw new IllegalArgumentException(
          "The algorithm must be sha512 or sha256, but was \"" + algorithm + "\".");
    }
    String salt =
        Arguments.at(args, 2)
            .filter(value -> !(value instanceof Value.Null))
            .map(Value::toString)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "It requires a salt: with a random one, the hash would differ in each run, which would change the host again. For example:\n    password_hash(password, 'sha512', hash(inventory_hostname + 'root')[0..<16])"));
    if (!salt.matches("[./0-9A-Za-z]{1,16}")) {
      throw new IllegalArgumentException(
          "The salt must have 1 to 16 letters, digits, dots and slashes, but was \"%s\"."
              .formatted(salt));
    }
    // The work grows with the square of the length.
    if (args.getFirst().toString().length() > 4096) {
      throw new IllegalArgumentException("The password must have at most 4096 characters.");
    }
    int rounds = Arguments.whole(args, 3, 656_000);
    if (rounds < 1000 || rounds > 10_000_000) {
      throw new IllegalArgumentException(
          "The number of rounds must be 1000 to 10000000, but was " + rounds + ".");
    }
    boolean long512 = algorithm.startsWith("sha512");
    byte[] hash =
        new ShaCrypt(
                digest(long512 ? "SHA-512" : "SHA-256"),
                args.getFirst().toString().getBytes(StandardCharsets.UTF_8),
                salt.getBytes(StandardCharsets.US_ASCII))
            .hash(rounds);
    return Value.text(
        (long512 ? "$6$" : "$5$")
            + (rounds == IMPLICIT_ROUNDS ? "" : "rounds=" + rounds + "$")
            + salt
            + "$"
            + encoded(hash));
  }

  private static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has " + algorithm, e);
    }
  }

  private byte[] hash(int rounds) {
    byte[] inner = digest(password, salt, password);
    digest.update(password);
    digest.update(salt);
    digest.update(repeated(inner, password.length));
    for (int bits = password.length; bits > 0; bits >>= 1) {
      digest.update((bits & 1) == 1 ? inner : password);
    }
    byte[] hash = digest.digest();
    byte[] p =
        repeated(digest(repeated(password, password.length * password.length)), password.length);
    byte[] s = repeated(digest(repeated(salt, salt.length * (16 + (hash[0] & 0xff)))), salt.length);
    for (int round = 0; round < rounds; round++) {
      boolean odd = round % 2 == 1;
      digest.update(odd ? p : hash);
      if (round % 3 != 0) {
        digest.update(s);
      }
      if (round % 7 != 0) {
        digest.update(p);
      }
      digest.update(odd ? hash : p);
      hash = digest.digest();
    }
    return hash;
  }

  private byte[] digest(byte[]... parts) {
    for (byte[] part : parts) {
      digest.update(part);
    }
    return digest.digest();
  }

  private static byte[] repeated(byte[] part, int length) {
    byte[] all = new byte[length];
    for (int from = 0; from < length; from += part.length) {
      System.arraycopy(part, 0, all, from, Math.min(part.length, length - from));
    }
    return all;
  }

  /** Groups bytes of the three thirds, each group rotated, and writes them in base 64. */
  private static String encoded(byte[] hash) {
    int third = hash.length / 3;
    int rotation = hash.length == 64 ? 1 : 2;
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < third; i++) {
      int[] group = {i, i + third, i + 2 * third};
      int first = i * rotation % 3;
      append(
          text, 4, hash[group[first]], hash[group[(first + 1) % 3]], hash[group[(first + 2) % 3]]);
    }
    byte last = hash[hash.length - 1];
    if (hash.length == 64) {
      append(text, 2, (byte) 0, (byte) 0, last);
    } else {
      append(text, 3, (byte) 0, last, hash[hash.length - 2]);
    }
    return text.toString();
  }

  private static void append(StringBuilder text, int digits, byte high, byte middle, byte low) {
    int bits = (high & 0xff) << 16 | (middle & 0xff) << 8 | (low & 0xff);
    for (int i = 0; i < digits; i++) {
      text.append(DIGITS.charAt(bits >> (6 * i) & 0x3f));
    }
  }
}
