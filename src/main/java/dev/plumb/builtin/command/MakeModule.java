package dev.plumb.builtin.command;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes a target of a Makefile if it is not up to date. */
public final class MakeModule implements TaskModule<MakeModule.Spec, MakeModule.TargetState> {

  record Spec(
      @Arg(doc = "The directory to run make in.", example = "/usr/src/app") RemotePath chdir,
      @Arg(doc = "The target. Default: the first of the Makefile.", example = "install")
          Optional<String> target,
      @Arg(doc = "Variables of make.", example = "{PREFIX: /usr/local}") Map<String, Value> params,
      @Arg(doc = "The Makefile.", example = "/usr/src/app/Makefile.linux")
          Optional<RemotePath> file,
      @Arg(doc = "The number of jobs to run concurrently.", example = "4") Optional<Integer> jobs) {

    Command make(boolean question) {
      CommandBuilder make =
          new CommandBuilder("make")
              .addIf(question, "--question")
              .option("--file", file)
              .addIf(jobs.isPresent(), "--jobs=" + jobs.orElse(1));
      new TreeMap<>(params)
          .forEach(
              (name, value) -> make.add(value instanceof Value.Null ? name : name + "=" + value));
      target.ifPresent(make::add);
      return make.build().inFolder(chdir.value()).withTimeout(Duration.ofHours(1));
    }
  }

  /** Whether make has something to do. */
  enum TargetState {
    CURRENT,
    OUTDATED
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "make", Spec.class, "Makes a target of a Makefile if \"make --question\" requires it.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .readsTree(spec.chdir())
        .with(PathUse.Access.READS, spec.file().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<TargetState> probe(Spec spec) {
    return Probe.of(
        spec.make(true),
        answer ->
            // A make that this one starts passes its answer on as an error.
            (answer.status() <= 1 || answer.err().contains("] Error 1"))
                    && !answer.err().contains("Permission denied")
                ? Reading.of(answer.succeeded() ? TargetState.CURRENT : TargetState.OUTDATED)
                : Reading.unreadable(
                    "make ended with status %d:\n    %s"
                        .formatted(answer.status(), answer.err().strip())));
  }

  @Override
  public Plan<TargetState> plan(Spec spec, TargetState found) {
    // A target such as "install" is never up to date.
    return found == TargetState.CURRENT
        ? Plan.inSync()
        : new Plan.Action<>(
            List.of(
                Change.of(
                    "target " + spec.target().orElse("default"),
                    "outdated",
                    "made",
                    new Step.Run(spec.make(false)))),
            Plan.CheckVerdict.CHANGES);
  }

  @Override
  public Map<String, Value> result(Spec spec, TargetState found, List<Exec> ran) {
    Map<String, Value> result = new HashMap<>();
    if (!ran.isEmpty() && ran.getFirst() instanceof Exec.Exited exited) {
      result.put("stdout", Value.text(exited.out()));
      result.put("stderr", Value.text(exited.err()));
    }
    return result;
  }
}
