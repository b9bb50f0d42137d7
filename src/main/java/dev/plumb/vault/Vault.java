package dev.plumb.vault;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decrypts and encrypts bytes like Ansible Vault. Tries every password, whatever ID a text names,
 * starting with those of that ID. Thread-safe.
 */
public final class Vault {

  private static final int SALT = 32;

  private final List<VaultPassword> passwords;

  public Vault(List<VaultPassword> passwords) {
    this.passwords = List.copyOf(passwords);
  }

  public List<VaultPassword> passwords() {
    return passwords;
  }

  /**
   * Decrypts a text at a place; returns nothing if it reported a problem.
   *
   * @return the content as {@link Bytes#text()}, which keeps binary data
   */
  public Optional<String> decrypt(String encrypted, Place place, Diagnostics problems) {
    return decryptForEditing(encrypted, place, problems).map(it -> it.content().text());
  }

  /**
   * Decrypted content.
   *
   * @param password the password to encrypt it with again
   */
  public record Decrypted(Bytes content, VaultPassword password) {}

  /** Decrypts a text and returns the password as well. */
  public Optional<Decrypted> decryptForEditing(
      String encrypted, Place place, Diagnostics problems) {
    VaultEnvelope envelope;
    try {
      envelope = VaultEnvelope.parse(encrypted);
    } catch (IllegalArgumentException e) {
      problems.addError(
          "Invalid vault text", place, "The encrypted text %s.".formatted(e.getMessage()));
      return Optional.empty();
    }
    String id = envelope.id().orElse(VaultPassword.DEFAULT);
    List<VaultPassword> tried = candidates(id);
    // Ansible and plumb 0.1 take the byte order mark of a password file for a part of the password.
    for (String mark : List.of("", "\uFEFF")) {
      for (VaultPassword password : tried) {
        Secret secret = Secret.of(mark + password.secret().reveal());
        Optional<Bytes> content = new VaultCipher(secret, envelope.salt()).decrypt(envelope);
        if (content.isPresent()) {
          return Optional.of(new Decrypted(content.get(), new VaultPassword(id, secret)));
        }
      }
    }
    problems.addError("Wrong vault password", place, wrongPasswordDetail(envelope, tried));
    return Optional.empty();
  }

  private List<VaultPassword> candidates(String id) {
    List<VaultPassword> ordered =
        new ArrayList<>(passwords.stream().filter(p -> p.id().equals(id)).toList());
    passwords.stream().filter(p -> !p.id().equals(id)).forEach(ordered::add);
    return ordered;
  }

  private static String wrongPasswordDetail(VaultEnvelope envelope, List<VaultPassword> tried) {
    String known =
        tried.stream()
            .map(p -> "\"" + p.id() + "\"")
            .distinct()
            .reduce((a, b) -> a + ", " + b)
            .orElse("");
    boolean named =
        envelope.id().map(id -> tried.stream().anyMatch(p -> p.id().equals(id))).orElse(true);
    String of = envelope.id().map(id -> " with the ID \"" + id + "\"").orElse("");
    return "This text is encrypted%s, and %s (tried: %s). %s"
        .formatted(
            of,
            tried.size() == 1
                ? "the given password does not decrypt it"
                : "none of the given passwords decrypts it",
            known,
            named
                ? "Check the password. The text may also be damaged."
                : "Give the password with this ID:\n    --vault-id %s@FILE"
                    .formatted(envelope.id().orElseThrow()));
  }

  /** Encrypts a text. */
  public static String encrypt(String text, VaultPassword password) {
    return encrypt(Bytes.utf8(text), password);
  }

  /**
   * Encrypts content: in format 1.2 if the password has an ID, else in format 1.1.
   *
   * @return a text that has been decrypted once, so that it can replace the content
   * @throws BadInputException if plumb could not read the result
   */
  public static String encrypt(Bytes content, VaultPassword password) {
    return encrypt(content, password, Optional.empty());
  }

  /** As {@link #encrypt(Bytes, VaultPassword)}; a fixed salt makes the result repeatable. */
  public static String encrypt(Bytes content, VaultPassword password, Optional<Bytes> fixedSalt) {
    if (content.size() > Ciphertext.MAX_VAULT_CONTENT) {
      throw new BadInputException(
          "File too large",
          "A vault file holds at most %d MiB. Split the content."
              .formatted(Ciphertext.MAX_VAULT_CONTENT >> 20));
    }
    if (!password.id().matches("[^;\\p{Cntrl}]+")) {
      throw new BadInputException(
          "Invalid vault ID", "The ID of a password must not contain \";\" or a line break.");
    }
    byte[] salt = fixedSalt.map(Bytes::toArray).orElseGet(Vault::randomSalt);
    VaultCipher cipher = new VaultCipher(password.secret(), salt);
    byte[] data = cipher.encrypt(content.toArray());
    Optional<String> id =
        password.id().equals(VaultPassword.DEFAULT) ? Optional.empty() : Optional.of(password.id());
    String text = new VaultEnvelope(id, salt, cipher.hmac(data), data).format();
    if (!cipher.decrypt(VaultEnvelope.parse(text)).equals(Optional.of(content))) {
      throw new IllegalStateException("The encrypted text is wrong. This is a bug in plumb.");
    }
    return text;
  }

  private static byte[] randomSalt() {
    byte[] salt = new byte[SALT];
    new SecureRandom().nextBytes(salt);
    return salt;
  }

  /** Formats an encrypted text as a YAML value, with a key if there is a name. */
  public static String toYaml(String encrypted, Optional<String> name) {
    String key =
        name.map(n -> (n.matches("\\w[\\w.-]*") ? n : "'" + n.replace("'", "''") + "'") + ": ")
            .orElse("");
    return key + "!vault |\n" + encrypted.stripTrailing().indent(10);
  }
}
