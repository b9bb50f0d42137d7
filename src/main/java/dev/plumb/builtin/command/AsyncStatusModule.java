package dev.plumb.builtin.command;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the result of a command that a task with {@code poll: 0} left in the background. */
public final class AsyncStatusModule
    implements TaskModule<AsyncStatusModule.Spec, AsyncStatusModule.JobState> {

  /** What to do with the job. */
  enum Mode {
    STATUS,
    CLEANUP
  }

  record Spec(
      @Arg(
              doc = "The job: the entry \"ansible_job_id\" of the task's registered result.",
              example = "${download.ansible_job_id}")
          String jid,
      @Arg(
              doc = "status reads the result, cleanup removes it from the host.",
              example = "cleanup",
              defaultValue = "status")
          Mode mode) {}

  /**
   * A job.
   *
   * @param status its exit status, "running" or "none"
   */
  record JobState(String status, String stdout, String stderr) {

    boolean finished() {
      return !status.equals("running");
    }
  }

  private static final String FOLDER =
      "# job\n"
          + StateFolder.find("/jobs")
          + "\ncase $1 in '' | *[!A-Za-z0-9]*) echo 'it has an invalid ID' >&2; exit 2 ;; esac\n";

  private static final String STATUS =
      FOLDER
          + """
          if [ "$1" = 0 ] || [ "$1" = 1 ]; then echo 0
          elif [ -e "$d/$1/status" ]; then cat -- "$d/$1/status"
          elif [ -d "$d/$1" ]; then echo running
          else echo none; fi
          """;

  private static final String OUTPUT = FOLDER + "[ ! -e \"$d/$1/$2\" ] || cat -- \"$d/$1/$2\"\n";

  private static final String REMOVE =
      FOLDER.replace("# job", "# remove job") + "rm -rf -- \"$d/$1\"\n";

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "async_status",
        Spec.class,
        "Reads the result of a command that a task with \"poll: 0\" left in the background.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<JobState> probe(Spec spec) {
    return Probe.combine(
        Probe.output(Command.shell(STATUS, spec.jid())),
        Probe.output(Command.shell(OUTPUT, spec.jid(), "out")),
        Probe.output(Command.shell(OUTPUT, spec.jid(), "err")),
        JobState::new);
  }

  @Override
  public Plan<JobState> plan(Spec spec, JobState job) {
    if (spec.mode() == Mode.CLEANUP) {
      return job.status().equals("none") || spec.jid().length() == 1
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "job", "present", "absent", new Step.Run(Command.shell(REMOVE, spec.jid())))),
              new JobState("none", "", ""));
    }
    return switch (job.status()) {
      case "running" -> Plan.inSync();
      // The ID 0 stands for a task without changes; a job exists only for steps.
      case "0" ->
          spec.jid().equals("0")
              ? Plan.inSync()
              : new Plan.Action<>(
                  List.of(Change.of("job", "started", "finished", Step.run("true"))),
                  Plan.CheckVerdict.CHANGES);
      case "none" ->
          Plan.failed(
              "No such job",
              "The user of the task has no job %s on the host. Results are kept for a week."
                  .formatted(spec.jid()));
      default ->
          Plan.failed(
              "Command failed",
              "The command in the background exited with status %s%s:\n    %s"
                  .formatted(
                      job.status(),
                      job.status().equals("124") ? ", because it took too long" : "",
                      job.stderr().strip().replace("\n", "\n    ")));
    };
  }

  @Override
  public Map<String, Value> result(Spec spec, JobState job, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("ansible_job_id", Value.text(spec.jid()));
    if (spec.mode() == Mode.CLEANUP) {
      result.put("erased", Value.text(spec.jid()));
    }
    result.put("started", Value.bool(true));
    result.put("finished", Value.bool(job.finished()));
    result.put("stdout", Value.text(job.stdout()));
    result.put("stderr", Value.text(job.stderr()));
    result.put("stdout_lines", Value.lines(job.stdout()));
    result.put("stderr_lines", Value.lines(job.stderr()));
    if (job.status().matches("\\d+")) {
      result.put("rc", Value.number(Long.parseLong(job.status())));
    }
    return result;
  }
}
