package dev.plumb.template.function;

import dev.plumb.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.codec.digest.Sha2Crypt;

/** The function {@code password_hash}: hashes passwords for {@code /etc/shadow} as glibc does. */
final class PasswordHash {

  /** What {@code crypt(3)} assumes if the hash does not name the number. */
  private static final int IMPLICIT_ROUNDS = 5000;

  private PasswordHash() {}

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
    byte[] password = args.getFirst().toString().getBytes(StandardCharsets.UTF_8);
    String setting = (rounds == IMPLICIT_ROUNDS ? "" : "rounds=" + rounds + "$") + salt;
    return Value.text(
        algorithm.startsWith("sha512")
            ? Sha2Crypt.sha512Crypt(password, "$6$" + setting)
            : Sha2Crypt.sha256Crypt(password, "$5$" + setting));
  }
}
