package dev.plumb.engine.session;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.internal.MissingPackages;
import dev.plumb.module.internal.RefusingStep;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Redaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a step failed, and which steps completed before it. */
public final class StepFailure {

  private static final int MAX_OUTPUT_LINES = 20;
  private static final int MAX_OUTPUT_LENGTH = 4000;

  /** Begins the part of an error that does not describe its cause. */
  public static final String COMPLETED =
      "\nThese steps completed before it and remain in effect:\n";

  private StepFailure() {}

  /** Returns whether all steps ran and succeeded. */
  public static boolean allSucceeded(List<Step> steps, List<Exec> endings) {
    return endings.size() == steps.size() && endings.stream().allMatch(Exec::exitedWithZero);
  }

  /** Explains a step that has no secrets in its output. */
  public static Diagnostic explain(List<Step> steps, List<Exec> endings) {
    return explain(steps, endings, new Redaction());
  }

  static Diagnostic explain(List<Step> steps, List<Exec> endings, Redaction redaction) {
    int failed = Math.max(0, endings.size() - 1);
    Step step = steps.get(failed);
    Optional<String> refusal = RefusingStep.message(step);
    if (refusal.isPresent() && endings.get(failed) instanceof Exec.Exited) {
      return Diagnostic.error(
          "Repair needs a person", refusal.get() + completedSteps(steps, failed));
    }
    String detail = detail(step, endings.get(failed), redaction);
    return Diagnostic.error(
        switch (step) {
          case Step.Run _ -> "Command failed";
          case Step.Pipe _ when endings.get(failed) instanceof Exec.Exited -> "Command failed";
          case Step.Pipe _ -> "Stream failed";
          case Step.Save _ -> "File not copied";
          case Step.Ask _ -> "No answer";
          case Step.Write _ -> "File not written";
          case Step.Lock _ -> "Host not locked";
          case Step.Await _ -> "Timed out waiting";
          case Step.Reconnect _ -> "Not confirmed over a new connection";
        },
        (step instanceof Step.Write write && write.validate().isPresent()
                ? redaction.applyByWord(detail)
                : detail)
            + (step instanceof Step.Reconnect ? "" : completedSteps(steps, failed)));
  }

  /** Explains why the output of a successful step cannot be registered. */
  public static Diagnostic unread(Step step, Exec.Unread unread) {
    return Diagnostic.error(
        "Output not available",
        "The command succeeded, but its output cannot be registered: %s.\n    %s\nWrite the output to a file, or do not register it."
            .formatted(unread.reason(), step));
  }

  private static String detail(Step step, Exec ending, Redaction redaction) {
    String what = "    " + step;
    return switch (ending) {
      case Exec.Exited(int status, var out, var err) ->
          "It exited with status %d:\n%s%s"
                  .formatted(
                      status, what, tail("standard error", err.utf8(), out.utf8(), redaction))
              + MissingPackages.advice(err.utf8());
      case Exec.Killed(int signal, var out, var err) ->
          "It was killed by signal %d:\n%s%s"
              .formatted(signal, what, tail("standard error", err.utf8(), out.utf8(), redaction));
      case Exec.Unread(var end, String why) ->
          end.map(known ->
                  detail(step, known, redaction)
                      + "\nNot all of its output is available: "
                      + why
                      + ".")
              .orElse("Its result is unknown: %s.\n%s".formatted(why, what));
      case Exec.TimedOut(var limit) ->
          "It did not finish within %d s and may still be running:\n%s"
              .formatted(limit.toSeconds(), what);
      case Exec.Lost(String why) ->
          "The connection was lost (%s), so its result is unknown:\n%s\nRun plumb again: it probes the host first and continues from there."
              .formatted(why, what);
    };
  }

  /** The last lines of standard error, or of standard output if that is empty. */
  private static String tail(String name, String err, String out, Redaction redaction) {
    boolean nothing = err.isBlank();
    String text = (nothing ? out : err).stripTrailing();
    List<String> lines = redaction.tail(text, MAX_OUTPUT_LENGTH).lines().toList();
    if (lines.isEmpty() || (nothing && out.isBlank())) {
      return "\nIt produced no output.";
    }
    return "\nIts last lines on "
        + (nothing ? "standard output" : name)
        + ":\n"
        + lines.stream()
            .skip(Math.max(0, lines.size() - MAX_OUTPUT_LINES))
            .map(line -> "    " + line)
            .collect(Collectors.joining("\n"));
  }

  /** Returns the detail of a failure whose earlier steps were reverted. */
  public static String withoutCompletedSteps(String detail) {
    int start = detail.lastIndexOf(COMPLETED);
    return start < 0 ? detail : detail.substring(0, start);
  }

  private static String completedSteps(List<Step> steps, int failed) {
    if (failed == 0) {
      return "";
    }
    return COMPLETED
        + steps.subList(0, failed).stream()
            .map(step -> "    " + step)
            .collect(Collectors.joining("\n"))
        + "\nAnother run continues from here.";
  }
}
