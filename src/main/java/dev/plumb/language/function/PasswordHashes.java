package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.SizeLimit;
import dev.plumb.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.Md5Crypt;
import org.apache.commons.codec.digest.Sha2Crypt;

/** The hashes of {@code password_hash}, with the defaults of Python's passlib. */
final class PasswordHashes {

  private static final String DIGITS =
      "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  /** What {@code crypt(3)} assumes if the hash does not name the number. */
  private static final int IMPLICIT_ROUNDS = 5000;

  private PasswordHashes() {}

  private static String scheme(String name) {
    String plain = name.replace("_crypt", "").replace("blowfish", "bcrypt");
    if (!plain.matches("md5|bcrypt|sha256|sha512")) {
      throw PyError.failure(
          "The algorithm must be sha512, sha256, bcrypt or md5, but was \"%s\".".formatted(name));
    }
    return plain;
  }

  /**
   * @param length 0 for the usual length of the algorithm
   */
  static String salt(String algorithm, int length, RandomGenerator random) {
    String scheme = scheme(algorithm);
    // The last digit of bcrypt's salt has only two bits.
    return scheme.equals("bcrypt")
        ? digits(21, random) + "."
        : digits(length > 0 ? length : scheme.equals("md5") ? 8 : 16, random);
  }

  private static String digits(int count, RandomGenerator random) {
    return random
        .ints(count, 0, DIGITS.length())
        .mapToObj(i -> DIGITS.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  /**
   * @param options {@code salt}, {@code salt_size}, {@code rounds} and {@code ident}
   */
  static String hash(String password, String algorithm, CallArgs options, VaryingValues varying) {
    String scheme = scheme(algorithm);
    String salt =
        options.flag("salt")
            ? Py.str(options.get("salt"))
            : salt(scheme, SizeLimit.width(options.integer("salt_size", 0)), varying.random());
    long rounds = options.flag("rounds") ? options.integer("rounds") : 0;
    return switch (scheme) {
      case "md5" -> md5(Bytes.utf8(password).toArray(), salt);
      case "bcrypt" ->
          Bcrypt.hash(password, options.string("ident", "2b"), salt, rounds == 0 ? 12 : rounds);
      default ->
          sha2(
              password,
              scheme,
              salt,
              rounds != 0 ? rounds : scheme.equals("sha256") ? 535_000L : 656_000L);
    };
  }

  private static String md5(byte[] password, String salt) {
    if (!salt.matches("[./0-9A-Za-z]{1,8}")) {
      throw PyError.failure("The salt must have 1 to 8 letters, digits, dots and slashes.");
    }
    return Md5Crypt.md5Crypt(password, "$1$" + salt);
  }

  private static String sha2(String password, String scheme, String salt, long rounds) {
    if (!salt.matches("[./0-9A-Za-z]{1,16}")) {
      throw PyError.failure(
          "The salt must have 1 to 16 letters, digits, dots and slashes, but was \"%s\"."
              .formatted(salt));
    }
    // The work grows with the square of the length.
    if (password.length() > 4096) {
      throw PyError.failure("The password must have at most 4096 characters.");
    }
    if (rounds < 1000 || rounds > 10_000_000) {
      throw PyError.failure(
          "The number of rounds must be 1000 to 10000000, but was " + rounds + ".");
    }
    byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
    String setting = (rounds == IMPLICIT_ROUNDS ? "" : "rounds=" + rounds + "$") + salt;
    return scheme.equals("sha512")
        ? Sha2Crypt.sha512Crypt(bytes, "$6$" + setting)
        : Sha2Crypt.sha256Crypt(bytes, "$5$" + setting);
  }
}
