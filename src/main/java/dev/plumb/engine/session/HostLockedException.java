package dev.plumb.engine.session;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.HostName;

/** A host must not be changed, because another run changes it. Nothing was changed. */
public class HostLockedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Diagnostic reason;

  private HostLockedException(Diagnostic reason) {
    super(reason.summary(), null, false, false);
    this.reason = reason;
  }

  HostLockedException(HostName host, String holder) {
    this(
        Diagnostic.error(
            "Host locked by another run",
            """
            %s is being changed by %s.
            To wait for that run, set or raise --lock-timeout SECONDS. If it no longer exists, remove its lock:
                plumb unlock %s\
            """
                .formatted(host, holder, host)));
  }

  public Diagnostic reason() {
    return reason;
  }

  /** The host is locked by this run now, but another run had the lock since it was probed. */
  public static final class OutdatedProbesException extends HostLockedException {
    private static final long serialVersionUID = 1L;

    OutdatedProbesException(HostName host) {
      super(
          Diagnostic.error(
              "Host changed by another run",
              "Another run changed %s after it was probed. Run plumb again.".formatted(host)));
    }
  }
}
