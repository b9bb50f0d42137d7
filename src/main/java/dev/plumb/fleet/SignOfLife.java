package dev.plumb.fleet;

import dev.plumb.fleet.key.FleetMember;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import io.nats.client.api.KeyValueEntry;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * The sign of life of a worker or a submission: an entry in the broker that its process renews, and
 * that vanishes when the process does. Only one process at a time can have an entry. It describes
 * the process as a JSON object, which all users of the broker can read. Any thread may call it.
 */
final class SignOfLife implements AutoCloseable {

  private static final String RUN = "run.";

  private final Bus bus;
  private final String key;
  private final Map<String, Value> description;
  private final Thread renewer;
  private long revision;
  private volatile long renewed = System.nanoTime();
  private volatile boolean ended;

  /**
   * @param member is described by its name and version
   * @param more is added to the description
   * @throws Bus.RefusedRequestException if another process has the entry
   */
  SignOfLife(Bus bus, String key, FleetMember member, Map<String, Value> more) {
    this.bus = bus;
    this.key = key;
    this.description =
        new ConcurrentSkipListMap<>(
            Map.of(
                "name", Value.text(member.name()),
                "version", Value.text(member.version()),
                "process", Value.text(UUID.randomUUID().toString())));
    description.putAll(more);
    renew();
    this.renewer = Thread.ofPlatform().daemon().name("presence").start(this::keepRenewing);
  }

  /** Returns the entry of the submission that waits for a run. */
  static String ofRun(String run) {
    return RUN + run;
  }

  String key() {
    return key;
  }

  /** Adds to the description, which others get with the next sign. */
  void describe(String field, Value value) {
    description.put(field, value);
  }

  /** Returns the description in an entry. */
  static Optional<Value.Entries> read(KeyValueEntry entry) {
    return JsonReader.readObject(new String(entry.getValue(), StandardCharsets.UTF_8));
  }

  private void renew() {
    long asked = System.nanoTime();
    byte[] sign = Bytes.utf8(JsonWriter.write(Value.map(description))).toArray();
    try {
      revision =
          bus.ask(() ->
              revision == 0
                  ? bus.alive().create(key, sign)
                  : bus.alive().update(key, sign, revision));
    } catch (Bus.RefusedRequestException e) {
      Optional<KeyValueEntry> found = bus.find(bus.alive(), key);
      // NATS 2.9 can lose a new entry just after its cluster has regained the majority. A run that
      // nobody else has continued goes on. A worker cannot: others may have taken its leases.
      if (found.isEmpty() && revision != 0 && key.startsWith(RUN) && !isLost()) {
        revision = 0;
        renew();
        return;
      }
      // The request may have been repeated after it succeeded.
      revision =
          found
              .filter(entry -> Arrays.equals(entry.getValue(), sign))
              .orElseThrow(() -> e)
              .getRevision();
    }
    // What was lost stays lost: others may have it.
    ended |= isLost();
    renewed = asked;
  }

  private void keepRenewing() {
    while (!isLost()) {
      try {
        TimeUnit.NANOSECONDS.sleep(bus.patience().toNanos() / 10);
        if (!ended) {
          renew();
        }
      } catch (InterruptedException | BrokerLostException _) {
        return;
      } catch (Bus.RefusedRequestException _) {
        ended = true;
      }
    }
  }

  /**
   * Returns whether others may take over what belongs to this process. True before they can: the
   * entry lasts longer than this process relies on it.
   */
  boolean isLost() {
    return ended || bus.isLost() || System.nanoTime() - renewed > bus.patience().toNanos() * 5 / 6;
  }

  /** Removes the entry, if it is still that of this process. */
  @Override
  public void close() {
    ended = true;
    renewer.interrupt();
    try {
      renewer.join();
      bus.ask(() -> {
        bus.alive().delete(key, revision);
        return true;
      });
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (BrokerLostException | Bus.RefusedRequestException _) {
      // The entry vanishes by itself, or belongs to another process.
    }
  }
}
