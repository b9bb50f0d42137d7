package dev.plumb.module.outage;

import java.time.Duration;

/**
 * How long a service that was just started gets to die.
 *
 * @param endsWithEvidence whether the wait ends a second after the service has shown that it works
 */
public record Settle(Duration time, boolean endsWithEvidence) {
  public static final Settle FIXED = new Settle(Duration.ofSeconds(5), false);
  public static final Settle AUTO = new Settle(FIXED.time, true);
  public static final Settle NONE = new Settle(Duration.ZERO, false);

  private static final Duration CANARY = Duration.ofSeconds(10);

  /** Returns the wait of the first batch of a safe apply, if another one follows. */
  public Settle ofCanary() {
    return new Settle(time.compareTo(CANARY) > 0 ? time : CANARY, false);
  }

  /** Returns the same time, whatever a service shows. */
  public Settle whole() {
    return new Settle(time, false);
  }
}
