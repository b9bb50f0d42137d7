package dev.plumb.effect;

import java.util.Locale;
import java.util.Optional;

/**
 * A consequence of a change that interrupts, destroys or lets somebody in.
 *
 * @param object what it concerns, for people: {@code nginx}, {@code container web}; empty for the
 *     host itself
 * @param receiver who gets an access
 */
public record HostEffect(Kind kind, String object, Optional<String> receiver) {

  /** In the order in which reports list them. */
  public enum Kind {
    REBOOT,
    RESTART,
    RELOAD,
    STOP,
    /** It no longer starts by itself, or no longer protects the host. */
    DISABLE,
    REPLACE,
    REMOVE,
    GRANT,
    /** The network can reach it. */
    OPEN;

    public boolean givesAccess() {
      return this == GRANT || this == OPEN;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns a predicate such as {@code restarts nginx} or {@code may give ann sudo}. */
  public String describe(boolean isCertain) {
    String verb = receiver.isPresent() ? "give" : kind.toString();
    return (isCertain ? verb + "s" : "may " + verb)
        + receiver.map(" "::concat).orElse("")
        + (object.isEmpty() ? "" : " " + object);
  }
}
