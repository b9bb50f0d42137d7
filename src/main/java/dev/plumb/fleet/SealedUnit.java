package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A unit as it travels: encrypted with the key of the run, which is encrypted for each worker, and
 * signed by the submitter.
 *
 * @param unit its content
 * @param keys the key of the run for each worker, by the worker's public key
 */
record SealedUnit(Unit unit, RunKey key, Map<String, Value> keys) {

  /** The format of messages. One without a number has the format 1. */
  private static final int FORMAT = 2;

  private static final String FORMAT_FIELD = "plumb_fleet";

  /** Returns the body of a message. */
  byte[] body() {
    byte[] encrypted = key.encrypt(Bytes.utf8(unit.toJson()).toArray(), "unit");
    return Bytes.utf8(
            JsonWriter.write(
                Value.map(
                    Map.of(
                        FORMAT_FIELD,
                        Value.number(FORMAT),
                        "keys",
                        Value.map(keys),
                        "unit",
                        Value.text(Base64.getEncoder().encodeToString(encrypted))))))
        .toArray();
  }

  static Headers headers(byte[] body, FleetKey submitter) {
    return new Headers().add("Key", submitter.publicKey()).add("Signature", submitter.sign(body));
  }

  /**
   * Reads a message.
   *
   * @param allowed the public keys of submitters
   * @throws BadInputException if the submitter is unknown, or the unit is not for this worker
   */
  static SealedUnit open(Message message, List<String> allowed, FleetKey worker) {
    byte[] body = message.getData();
    if (!FleetKey.isSigned(body, header(message, "Key"), header(message, "Signature"), allowed)) {
      throw refused("The key of the submitter is not in the file of the option --allow.");
    }
    return decrypt(body, worker);
  }

  /**
   * Reads a body whose signature was verified.
   *
   * @throws BadInputException if it is not for this worker
   */
  static SealedUnit decrypt(byte[] body, FleetKey worker) {
    Optional<Value.Entries> fields =
        JsonReader.readObject(new String(body, StandardCharsets.UTF_8));
    String format = fields.flatMap(all -> all.get(FORMAT_FIELD)).map(Value::toString).orElse("1");
    if (!format.matches("\\d{1,9}") || Integer.parseInt(format) > FORMAT) {
      throw refused(
          "It has the format %s of a newer plumb; this one reads formats up to %d. Upgrade plumb."
              .formatted(format, FORMAT));
    }
    if (Integer.parseInt(format) < FORMAT) {
      throw refused(
          "It has the format %s of an older plumb. Start the run again.".formatted(format));
    }
    Map<String, Value> keys =
        fields
            .flatMap(all -> all.get("keys"))
            .map(all -> ((Value.Entries) all).map())
            .orElse(Map.of());
    RunKey key =
        Optional.ofNullable(keys.get(worker.publicKey()))
            .flatMap(own -> RunKey.decrypt(own.toString(), worker))
            .orElseThrow(() ->
                refused(
                    "The submitter had not listed this worker's key in fleet.workers when the run began."));
    try {
      return new SealedUnit(
          fields
              .flatMap(all -> all.get("unit"))
              .flatMap(text -> key.decrypt(Base64.getDecoder().decode(text.toString()), "unit"))
              .map(json -> Unit.ofJson(new String(json, StandardCharsets.UTF_8)))
              .orElseThrow(() -> new IllegalArgumentException("must have a unit")),
          key,
          keys);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw refused("It is damaged, or of another version of plumb: " + e.getMessage() + ".");
    }
  }

  private static BadInputException refused(String why) {
    return new BadInputException("Unit refused", why);
  }

  private static String header(Message message, String name) {
    String value = message.hasHeaders() ? message.getHeaders().getFirst(name) : null;
    return value == null ? "" : value;
  }
}
