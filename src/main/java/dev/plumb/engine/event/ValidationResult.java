package dev.plumb.engine.event;

import dev.plumb.value.HostName;
import java.util.Locale;

/**
 * What became of one validator in a check.
 *
 * @param validator its command, for people
 * @param reason why it has no verdict; otherwise empty
 */
public record ValidationResult(HostName host, String validator, Kind result, String reason) {

  /** The summary of the problem of a task whose files are rejected. */
  public static final String FAILURE = "Validation failed";

  /** The summary of the warning about files that no validator could judge. */
  public static final String OMISSION = "Not validated";

  /** Only {@link #FAILED} fails a check. */
  public enum Kind {
    PASSED,
    FAILED,
    /** The host has the same error without the pending changes. */
    EXISTING_ERROR,
    NOT_VALIDATED,
    /** The check was not asked to validate. */
    SKIPPED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
