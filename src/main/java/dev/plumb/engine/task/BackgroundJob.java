package dev.plumb.engine.task;

import dev.plumb.engine.event.Status;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command of a task with {@code poll: 0}, which continues on the host after the task. The module
 * {@code async_status} reads its result. Tasks with several steps are not run in the background.
 */
public final class BackgroundJob {

  /** The ID of a job that ended with its task. */
  private static final String FINISHED = "0";

  /** The ID of a job that ended with its task, and changed the host. */
  private static final String CHANGED = "1";

  private static final String ID = "ansible_job_id";
  private static final int INTERVAL_SECONDS = 5;
  private static final Duration DEFAULT_LIMIT = Duration.ofHours(1);

  private static final ShellScript START =
      ShellScript.of(BackgroundJob.class, "background-job.sh")
          .with("SYSTEM_PATH", Command.SYSTEM_PATH)
          .with("FIND_DIRECTORY", StateFolder.find("/jobs"));

  private BackgroundJob() {}

  /** Returns whether steps can run as a job. */
  static boolean fits(List<Step> steps) {
    return steps.size() == 1 && steps.getFirst() instanceof Step.Run;
  }

  /** Returns the step that starts the steps of a task as a job, if they are a single command. */
  static Optional<Step> start(List<Step> steps) {
    if (!fits(steps)) {
      return Optional.empty();
    }
    Command command = ((Step.Run) steps.getFirst()).command();
    long seconds = command.timeout().orElse(DEFAULT_LIMIT).toSeconds();
    long limit = lifetime(seconds);
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", START.text(), "sh", Long.toString(limit)));
    words.addAll(command.words());
    return Optional.of(
        new Step.Run(
            new Command(
                words,
                false,
                command.environment(),
                command.folder(),
                command.input(),
                Optional.empty())));
  }

  /**
   * Ansible waits for one interval, and then counts whole ones. Delayed reboots with {@code async:
   * 1} depend on that.
   */
  private static long lifetime(long seconds) {
    return seconds == 0 ? 0 : INTERVAL_SECONDS * (1 + Math.ceilDiv(seconds, INTERVAL_SECONDS));
  }

  /** Returns what is registered of a job that was started. */
  static Map<String, Value> started(List<Exec> ran) {
    return Map.of(
        ID,
        Value.text(ran.getLast() instanceof Exec.Exited exited ? exited.out() : ""),
        "started",
        Value.bool(true),
        "finished",
        Value.bool(false));
  }

  /** Adds to the outcome of a task what is registered of a job, if the task did not start one. */
  public static Outcome withJob(Outcome outcome) {
    return outcome.result().containsKey(ID)
        ? outcome
        : outcome
            .with(ID, Value.text(outcome.status() == Status.CHANGED ? CHANGED : FINISHED))
            .with("started", Value.bool(true))
            .with("finished", Value.bool(true));
  }
}
