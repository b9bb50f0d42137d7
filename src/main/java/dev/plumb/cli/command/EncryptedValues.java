package dev.plumb.cli.command;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers what it decrypts, to mask the passwords that are too short for {@link Redaction} to
 * mask by their value.
 */
final class EncryptedValues implements Decryption {

  private final Decryption vault;
  private final Set<String> texts = ConcurrentHashMap.newKeySet();

  EncryptedValues(Decryption vault) {
    this.vault = vault;
  }

  @Override
  public Optional<String> decrypt(String encrypted, Place place, Diagnostics problems) {
    Optional<String> text = vault.decrypt(encrypted, place, problems);
    text.ifPresent(texts::add);
    return text;
  }

  @Override
  public void registerSecret(Secret secret) {
    texts.add(secret.reveal());
    vault.registerSecret(secret);
  }

  /** Masks each value that was encrypted and has the name of a secret. */
  Value masked(Value value) {
    if (value instanceof Value.Items items) {
      return Value.list(items.list().stream().map(this::masked).toList());
    }
    if (!(value instanceof Value.Entries entries)) {
      return value;
    }
    Map<String, Value> all = new LinkedHashMap<>();
    entries
        .map()
        .forEach((name, inner) ->
            all.put(name, isSecret(name, inner) ? Value.text(Secret.MASK) : masked(inner)));
    return Value.map(all);
  }

  private boolean isSecret(String name, Value value) {
    return Redaction.isSecret(name, value)
        && (value.place().source().isHidden() || texts.contains(value.toString()));
  }
}
