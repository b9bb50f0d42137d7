package dev.plumb.yaml;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.Map;
import java.util.Optional;

/** Decrypts encrypted files and values. Thread-safe. */
public interface Decryption {

  /** The key of an encrypted value in JSON, which has no tags. */
  String JSON_KEY = "__ansible_vault";

  /**
   * Decrypts a text; empty after a reported problem.
   *
   * @param place of the encrypted text
   * @return the content as {@link dev.plumb.value.Bytes#text()}, which keeps binary data
   */
  Optional<String> decrypt(String encrypted, Place place, Diagnostics problems);

  /** Decrypts a value. It is never a template: a password may contain "${" by accident. */
  default Value decryptValue(String encrypted, Place place, Diagnostics problems) {
    Optional<String> text = decrypt(encrypted, place, problems);
    text.map(Secret::of).ifPresent(this::registerSecret);
    return text.isPresent() ? new Value.Text(text.get(), false, place) : new Value.Null(place);
  }

  /** Decrypts a mapping if it is an encrypted value as Ansible writes one in JSON. */
  default Optional<Value> decryptJson(
      Map<String, Value> mapping, Place place, Diagnostics problems) {
    return mapping.size() == 1 && mapping.get(JSON_KEY) instanceof Value.Text text
        ? Optional.of(decryptValue(text.text(), place, problems))
        : Optional.empty();
  }

  /** Registers a decrypted value for redaction. */
  void registerSecret(Secret secret);

  /** Registers the texts and numbers within a decrypted value. */
  default void registerSecrets(Value value) {
    value.forEachScalar(part -> {
      if (part instanceof Value.Text || part instanceof Value.Num) {
        registerSecret(Secret.of(part.toString()));
      }
    });
  }

  /** Rejects encrypted values: there is no password. */
  Decryption NONE =
      new Decryption() {
        @Override
        public Optional<String> decrypt(String encrypted, Place place, Diagnostics problems) {
          problems.addError(
              "Vault password missing",
              place,
              """
              This value is encrypted, but no vault password was given. Use one of these options:
                  --vault-password-file FILE
                  --ask-vault-pass\
              """);
          return Optional.empty();
        }

        @Override
        public void registerSecret(Secret secret) {
          throw new IllegalStateException("Nothing was opened. This is a bug in plumb.");
        }
      };
}
