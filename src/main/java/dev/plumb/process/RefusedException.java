package dev.plumb.process;

import dev.plumb.diagnostic.Diagnostic;

/** Ends a command before it changed a host. */
public final class RefusedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final ExitStatus status;
  private final transient Diagnostic reason;

  public RefusedException(ExitStatus status, String summary, String detail) {
    super(summary);
    this.status = status;
    this.reason = Diagnostic.error(summary, detail);
  }

  public ExitStatus status() {
    return status;
  }

  public Diagnostic reason() {
    return reason;
  }
}
