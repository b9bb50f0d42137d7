package dev.plumb.engine.task;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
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
final class BackgroundJob {

  /** The ID of a job that ended with its task. */
  private static final String FINISHED = "0";

  private static final String ID = "ansible_job_id";
  private static final Duration DEFAULT_LIMIT = Duration.ofHours(1);

  // Arguments: the limit in seconds, then the command.
  private static final String START =
      "# start in the background, for at most\n"
          + Command.EXTEND_PATH
          + StateFolder.find("/jobs")
          + """

          t=$1 u=$(umask)
          shift
          umask 077
          mkdir -p -- "$d" && j=$(mktemp -d "$d/XXXXXXXXXX") && cat >"$j/in" || exit
          find "$d" -mindepth 1 -maxdepth 1 -mtime +7 -exec rm -rf -- {} +
          setsid sh -c '
            j=$1 t=$2 task_path=$4 grace=5 start=$(date +%s) limit=$(command -v timeout)
            umask "$3"
            shift 4
            # An old BusyBox lacks -k.
            if timeout -k 1 9 true; then set -- -k $grace "$t" "$@"; else set -- "$t" "$@"; fi
            PATH=$task_path "${limit:-timeout}" "$@" <"$j/in" >"$j/out" 2>"$j/err" &
            p=$!
            wait $p
            s=$?
            # ksh adds 256 to the number of a signal.
            case $s in 124 | 137 | 143 | 265 | 271)
              if [ $(($(date +%s) - start)) -ge "$t" ]; then
                s=124
                # timeout ends with the command, whose children may have ignored the signal.
                if kill -0 -$p; then sleep $grace; kill -9 -$p; fi
              fi ;;
            esac
            echo $s >"$j/new" && mv -- "$j/new" "$j/status"
          ' sh "$j" "$t" "$u" "$task_path" "$@" </dev/null >/dev/null 2>&1 &
          printf %s "${j##*/}"
          """;

  private BackgroundJob() {}

  /** Returns the step that starts the steps of a task as a job, if they are a single command. */
  static Optional<Step> start(List<Step> steps) {
    if (steps.size() != 1 || !(steps.getFirst() instanceof Step.Run(Command command))) {
      return Optional.empty();
    }
    long limit = command.timeout().orElse(DEFAULT_LIMIT).toSeconds();
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", START, "sh", Long.toString(limit)));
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
  static Outcome withJob(Outcome outcome) {
    return outcome.result().containsKey(ID)
        ? outcome
        : outcome
            .with(ID, Value.text(FINISHED))
            .with("started", Value.bool(true))
            .with("finished", Value.bool(true));
  }
}
