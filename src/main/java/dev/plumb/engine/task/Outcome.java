package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.StepResults;
import dev.plumb.module.internal.MissingPackages;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Value;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The outcome of a call, or of a whole task.
 *
 * @param changes those made or, in a check, pending
 * @param result the module's result, for {@code register}
 * @param open whether the result has unknown entries, because nothing was run
 * @param cause what the message says, as data
 */
public record Outcome(
    Status status,
    List<Change> changes,
    Optional<String> message,
    Optional<Diagnostic> problem,
    Map<String, Value> result,
    boolean open,
    Optional<ResultCause> cause) {

  public static final String INTERRUPTED = "the run was interrupted";

  /** An entry of a result that only an apply shows. */
  static final Value NOT_KNOWN =
      new Value.Unknown("it depends on a task that has not run", Place.NONE);

  /** Made in advance: there may be no memory for it when it is needed. */
  static final Outcome OUT_OF_MEMORY =
      failed(
          Diagnostic.error(
              "Out of memory",
              "The task needs more memory than plumb has, for example for a large file or"
                  + " output, or for the values that a loop collects."));

  public static final Outcome WORKER_LOST =
      refused(
          Diagnostic.error(
              "Outcome unknown",
              "The worker that ran this task was lost before it recorded the result. The task is"
                  + " not repeated, because no probe can find out whether it is done. Check the"
                  + " host, then run the playbook again. If the task can be repeated, add:\n    retry: safe"));

  public Outcome {
    changes = List.copyOf(changes);
  }

  /** An outcome without changes, message, problem or result. */
  public static Outcome of(Status status, boolean open) {
    return new Outcome(
        status, List.of(), Optional.empty(), Optional.empty(), Map.of(), open, Optional.empty());
  }

  public static Outcome ok(Map<String, Value> result) {
    return of(Status.OK, false).with(result);
  }

  /** The outcome of a task that may be for runs that report more, such as a debug message. */
  public static Outcome ok(Map<String, Value> result, int verbosity) {
    return result.get("verbosity") instanceof Value.Num(var least, _)
            && least.intValue() > verbosity
        ? skipped(
            "The task is for a verbose run (-" + "v".repeat(Math.min(least.intValue(), 6)) + ").")
        : ok(result);
  }

  public static Outcome skipped(String why) {
    return of(Status.SKIPPED, false).withMessage(why);
  }

  /** The outcome of a task with {@code changed_when: false} whose result only an apply shows. */
  static Outcome notRunInCheck() {
    return of(Status.SKIPPED, true)
        .withMessage("not run in a check; declared to change nothing")
        .because(ResultCause.Kind.NOT_RUN);
  }

  /** Returns an unknown outcome, whose cause {@link #because} states. */
  public static Outcome unknown(String why) {
    return of(Status.UNKNOWN, true).withMessage(why).because(ResultCause.Kind.OTHER);
  }

  public static Outcome failed(Diagnostic problem) {
    return new Outcome(
        Status.FAILED,
        List.of(),
        Optional.empty(),
        Optional.of(problem),
        Map.of(),
        false,
        Optional.empty());
  }

  /** The outcome of steps that did not all succeed. A lost host is unreachable. */
  public static Outcome failed(StepResults results) {
    Outcome failed = failed(results.failure());
    return results.isLost() ? failed.with(Status.UNREACHABLE) : failed;
  }

  /** Returns the outcome of the work, or the outcome of the exception that it throws. */
  public static Outcome catching(Supplier<Outcome> work) {
    try {
      return work.get();
    } catch (UnreachableException e) {
      return Outcome.failed(e.reason()).with(Status.UNREACHABLE);
    } catch (HostLockedException e) {
      return Outcome.failed(e.reason()).with(Status.LOCKED);
    } catch (BadInputException e) {
      return invalid(e.diagnostics());
    } catch (OutOfMemoryError | StackOverflowError _) {
      return Outcome.OUT_OF_MEMORY;
    } catch (RuntimeException e) {
      return Outcome.ofBug(e);
    }
  }

  /** Returns the failure for the first problem, which is the cause of the others. */
  public static Outcome invalid(List<Diagnostic> problems) {
    return Outcome.failed(problems.getFirst());
  }

  public static Outcome unknownUntilApply(String why) {
    return Outcome.unknown("known after apply: " + why);
  }

  /** A bug may concern one host only, such as one with unusual output: the others continue. */
  private static Outcome ofBug(RuntimeException bug) {
    StringWriter trace = new StringWriter();
    bug.printStackTrace(new PrintWriter(trace));
    return failed(
        Diagnostic.error(
            "plumb failed",
            "This is a bug in plumb. Please report it with the following text.\n"
                + trace.toString().strip().indent(4).stripTrailing()));
  }

  public static Outcome refused(Diagnostic reason) {
    return failed(reason).with(Status.REFUSED);
  }

  /**
   * @param changed whether the task changed something before
   */
  public static Outcome unreadable(String why, boolean changed) {
    return failed(
        Diagnostic.error(
            "Probe failed",
            why
                + MissingPackages.advice(why)
                + (changed
                    ? "\nEarlier changes of this task remain in place."
                    : "\n"
                        + "This task changed nothing: an unreadable state is not treated as"
                        + " absent.")));
  }

  public Outcome with(Status newStatus) {
    return new Outcome(newStatus, changes, message, problem, result, open, cause);
  }

  public Outcome with(List<Change> made) {
    return new Outcome(status, made, message, problem, result, open, cause);
  }

  public Outcome with(Map<String, Value> newResult) {
    return new Outcome(status, changes, message, problem, newResult, open, cause);
  }

  /** Adds an entry to the result. */
  public Outcome with(String key, Value value) {
    Map<String, Value> more = new LinkedHashMap<>(result);
    more.put(key, value);
    return with(more);
  }

  public Outcome withMessage(String newMessage) {
    return new Outcome(
        status,
        changes,
        Optional.of(newMessage),
        problem,
        result,
        open,
        cause.map(ResultCause::withoutWords));
  }

  public Outcome because(ResultCause.Kind kind) {
    return because(ResultCause.of(kind));
  }

  public Outcome because(ResultCause why) {
    return new Outcome(status, changes, message, problem, result, open, Optional.of(why));
  }

  /** Returns the value for {@code register}: the module's result and the common keys. */
  Value.Entries registered() {
    Map<String, Value> all = new LinkedHashMap<>(result);
    if (isUnknown()) {
      if (status == Status.SKIPPED) {
        all.put("changed", Value.bool(false));
      }
      return new Value.Entries(all, Map.of(), true, Place.NONE);
    }
    switch (status) {
      case UNKNOWN -> {}
      case OK, CHANGED, SKIPPED, FAILED, REFUSED, UNREACHABLE, LOCKED -> {
        all.put("changed", Value.bool(status == Status.CHANGED));
        // As in Ansible, an unreachable host has not failed.
        all.putIfAbsent("failed", Value.bool(failed() && status != Status.UNREACHABLE));
        if (status == Status.UNREACHABLE) {
          all.put("unreachable", Value.bool(true));
        }
        // Playbooks test whether the key exists.
        if (status == Status.SKIPPED) {
          all.put("skipped", Value.bool(true));
        } else if (open) {
          // A missing key of an open result would be unknown.
          all.putIfAbsent("skipped", Value.nothing());
        }
      }
    }
    if (!changes.isEmpty()) {
      all.putIfAbsent("diff", diff());
    }
    all.remove("diff", Value.nothing());
    if (status == Status.SKIPPED && message.isPresent()) {
      all.put("skip_reason", Value.text(message.get()));
    }
    problem.ifPresent(p -> all.putIfAbsent("msg", Value.text(p.summary() + ": " + p.detail())));
    message.ifPresent(m -> all.putIfAbsent("msg", Value.text(m)));
    return new Value.Entries(all, Map.of(), open, Place.NONE);
  }

  private Value diff() {
    Map<String, Value> before = new LinkedHashMap<>();
    Map<String, Value> after = new LinkedHashMap<>();
    for (Change change : changes) {
      before.put(change.property(), Value.text(change.before()));
      after.put(change.property(), Value.text(change.after()));
    }
    return Value.map(Map.of("before", Value.map(before), "after", Value.map(after)));
  }

  public boolean failed() {
    return switch (status) {
      case FAILED, REFUSED, UNREACHABLE, LOCKED -> true;
      case OK, CHANGED, UNKNOWN, SKIPPED -> false;
    };
  }

  /** Returns whether only an apply shows how the task ends, even if it counts as no change. */
  public boolean isUnknown() {
    return status == Status.UNKNOWN || (status == Status.SKIPPED && open);
  }
}
