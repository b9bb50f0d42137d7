package dev.plumb.engine.event;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.HostName;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A service that an apply has left down, at least until its undo. Secrets are already masked.
 *
 * @param service the name of a unit, {@code container NAME}, {@code health check "TASK"} or {@link
 *     #LOGIN}
 * @param problem an error if it has failed the host, otherwise a warning
 * @param command starts the service again; empty for what is no service
 * @param wasBroken whether it was down before the run too, whatever an undo has made of it
 */
public record Outage(
    HostName host,
    String service,
    State state,
    Diagnostic problem,
    String command,
    boolean wasBroken) {

  public static final String LOGIN = "the login";

  public static final String FIREWALL = "the firewall";

  /** The summary of the problem of a service that still runs. */
  public static final String REJECTION = "Reload rejected";

  public Outage(HostName host, String service, State state, Diagnostic problem, String command) {
    this(host, service, state, problem, command, state == State.ALREADY_DOWN);
  }

  /** How the run has left the service. */
  public enum State {
    DOWN,
    /** It was broken before the run too, and the run has tried to start it. */
    ALREADY_DOWN,
    /** It runs again after the undo. */
    BACK,
    /** It did not run before the run, and the undo has stopped it. */
    WITHDRAWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Outage in(State other) {
    return new Outage(host, service, other, problem, command, wasBroken);
  }

  /** Returns whether the problem of a failed result is this one. */
  public boolean isReportedBy(Diagnostic failure) {
    return failure.summary().equals(problem.summary()) && failure.place().equals(problem.place());
  }

  /** Returns its command, unless that has a mask. */
  public Optional<String> exactCommand() {
    return PrintedCommands.ifExact(command, UnaryOperator.identity());
  }

  /** Returns whether it runs with its former settings, and would fail at its next start. */
  public boolean isRejection() {
    return problem.summary().equals(REJECTION);
  }

  /** Returns what is wrong with it, as a predicate. */
  public String trouble() {
    return command.isEmpty() ? "fails" : isRejection() ? "has rejected its reload" : "is down";
  }

  public boolean isDown() {
    return state == State.DOWN || state == State.ALREADY_DOWN;
  }

  /** Returns {@link #describe} and, unless a failed result has it, the problem. */
  public String explain() {
    return problem.isError() ? describe() : describe() + "\n" + problem.detail();
  }

  /** Returns a sentence that says how the service is now. */
  public String describe() {
    return "%s on %s %s"
        .formatted(
            service,
            host,
            switch (state) {
              case DOWN ->
                  command.isEmpty()
                      ? "fails."
                      : trouble()
                          + ". Remove the cause, then "
                          + exactCommand().map("run there: "::concat).orElse("start it there.");
              case ALREADY_DOWN -> "is down, as before the run.";
              case BACK ->
                  command.isEmpty()
                      ? "failed, and works again."
                      : isRejection()
                          ? "rejected its reload, and has its former settings."
                          : "went down, and runs again.";
              case WITHDRAWN -> "did not keep running, and is stopped as before the run.";
            });
  }
}
