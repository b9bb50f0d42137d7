package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.MissingPackages;
import dev.plumb.module.internal.NeedsPrograms;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out in a check that the steps of a plan would run a program that the host lacks. */
final class MissingPrograms {

  private static final String QUERY =
      "# programs\nfor program; do ! command -v \"$program\" >/dev/null || echo \"$program\"; done";

  private MissingPrograms() {}

  /** Returns the problem, unless an earlier task may bring the programs. */
  static <S extends Record, T> Optional<Diagnostic> of(
      HostCall<S, T> onHost, T state, List<Change> changes) {
    ModuleCall<S, T> call = onHost.call();
    PendingChanges pending = onHost.session().pendingChanges();
    List<String> doubtful =
        Stream.concat(
                NeedsPrograms.of(onHost.module(), call.spec(), state).stream(),
                changes.stream()
                    .flatMap(change -> change.steps().stream())
                    .flatMap(step ->
                        step instanceof Step.Run(Command command)
                            ? command.words().stream().limit(1)
                            : Stream.empty()))
            .filter(MissingPackages.OF_STEPS::contains)
            .filter(program -> !pending.mayHave(program))
            .distinct()
            .toList();
    if (doubtful.isEmpty() || call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return Optional.empty();
    }
    // One question serves the later tasks of the host too. It has the PATH of the steps.
    Step question =
        new Step.Run(Command.shell(QUERY, MissingPackages.OF_STEPS.toArray(String[]::new)));
    if (!(call.withEnvironment(List.of(question)).getFirst() instanceof Step.Run(Command command))
        || !(onHost.session().queryNow(Cause.PROGRAMS, call.runAs(), Probe.output(command))
            instanceof Reading.Observed<String>(String output))) {
      return Optional.empty();
    }
    pending.addPrograms(output.lines().toList());
    String advice =
        doubtful.stream()
            .filter(program -> !pending.mayHave(program))
            .map(MissingPackages::adviceFor)
            .collect(Collectors.joining());
    return Optional.of(advice.strip())
        .filter(text -> !text.isEmpty())
        .map(text -> Diagnostic.error("Program not found", text));
  }
}
