package dev.plumb.engine.session;

import dev.plumb.remote.RunAs;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Probes that are sent with the next request of their user. Used by one thread at a time. */
final class PiggybackedProbes {

  private final Map<RunAs, Probe<?>> pending = new HashMap<>();
  private final Map<RunAs, Reading<?>> readings = new HashMap<>();

  void add(RunAs as, Probe<?> probe) {
    if (!readings.containsKey(as)) {
      pending.put(as, probe);
    }
  }

  /** Returns the probe that was not sent yet. */
  Optional<Probe<?>> pending(RunAs as) {
    return Optional.ofNullable(pending.get(as));
  }

  Reading<?> read(RunAs as, Reading<?> reading) {
    pending.remove(as);
    readings.put(as, reading);
    return reading;
  }

  Optional<Reading<?>> reading(RunAs as) {
    return Optional.ofNullable(readings.get(as));
  }

  void discard(RunAs as) {
    readings.remove(as);
  }

  void clear() {
    readings.clear();
  }
}
