package dev.plumb.fleet;

import dev.plumb.value.Bytes;
import io.nats.client.KeyValue;
import io.nats.client.api.KeyValueEntry;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The claim of a worker to a unit: an entry in the broker with the number of attempts and the sign
 * of life of the worker that makes the last one. The queue alone does not keep workers apart: a
 * broker that starts again may deliver a unit that is being run, and a submission that was silent
 * may send one that has ended.
 */
final class UnitClaim {

  /** Whether a worker may run the unit. */
  enum State {
    OWN,
    /** Another worker runs it. */
    TAKEN,
    ENDED
  }

  private static final String ENDED = "ended";

  private final Bus bus;
  private final KeyValue actions;
  private final String unit;
  private final State state;
  private final int attempt;

  /** Claims a unit for a worker, if it is free. */
  UnitClaim(Bus bus, SignOfLife worker, String unit) {
    this.bus = bus;
    this.actions = bus.actions();
    this.unit = unit;
    Optional<KeyValueEntry> entry = bus.find(actions, unit);
    String[] last = entry.map(UnitClaim::text).orElse("0 ").split(" ", 2);
    this.attempt = Integer.parseInt(last[0]) + 1;
    if (last[1].equals(ENDED)) {
      this.state = State.ENDED;
    } else if (!last[1].isEmpty()
        && !last[1].equals(worker.key())
        && bus.find(bus.alive(), last[1]).isPresent()) {
      this.state = State.TAKEN;
    } else {
      this.state = take(worker.key(), entry.map(KeyValueEntry::getRevision).orElse(0L));
    }
  }

  private State take(String worker, long revision) {
    byte[] claim = claim(worker);
    try {
      bus.ask(() ->
          revision == 0 ? actions.create(unit, claim) : actions.update(unit, claim, revision));
      return State.OWN;
    } catch (Bus.RefusedRequestException _) {
      // This request may have been repeated.
      return bus.find(actions, unit)
              .filter(entry -> text(entry).equals(attempt + " " + worker))
              .isPresent()
          ? State.OWN
          : State.TAKEN;
    }
  }

  private static String text(KeyValueEntry entry) {
    return new String(entry.getValue(), StandardCharsets.UTF_8);
  }

  private byte[] claim(String holder) {
    return Bytes.utf8(attempt + " " + holder).toArray();
  }

  State state() {
    return state;
  }

  /** Returns the number of this attempt, counted from 1. */
  int attempt() {
    return attempt;
  }

  /** Leaves the unit to another worker, or ends it for all. */
  void release(boolean ended) {
    bus.ask(() -> actions.put(unit, claim(ended ? ENDED : "")));
  }
}
