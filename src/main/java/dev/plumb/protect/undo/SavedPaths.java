package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.SavingStep;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.UndoScope;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The paths that a host must save for one batch, and the calls of save-before.sh that do it. */
final class SavedPaths {
  private static final ShellScript SAVE =
      ShellScript.of(SavedPaths.class, "save-before.sh")
          .with("MAX_BYTES", Long.toString(UndoSpace.MAX_BYTES))
          .with("MAX_ENTRIES", Integer.toString(UndoScope.MAX_ENTRIES + 1));

  private static final ShellScript REPLACED = ShellScript.of(SavedPaths.class, "save-replaced.sh");

  /** Linux limits the size of a program's arguments. */
  private static final int PATHS_AT_ONCE = 1000;

  private final Batch batch;
  private final boolean requiresCopies;

  /** Each path after its flags. */
  private final Set<String> paths = new LinkedHashSet<>();

  /** Present if the batch's own step names further paths. */
  private Optional<String> flagsOfStep = Optional.empty();

  /**
   * @param requiresCopies whether a file that a service needs is replaced only after its copy
   */
  SavedPaths(Batch batch, boolean requiresCopies) {
    this.batch = batch;
    this.requiresCopies = requiresCopies;
  }

  boolean isEmpty() {
    return paths.isEmpty();
  }

  void add(
      ModuleCall<?, ?> call, UndoScope scope, CallSteps steps, boolean secret, boolean notifies) {
    String privacy = secret ? "s" : "";
    boolean isRequired = requiresCopies && !(call.spec() instanceof RestoreModule.Spec);
    String ofReplaced = privacy + (isRequired ? (notifies ? "gn" : "g") : "");
    // A job would write to the log after its request has ended.
    boolean namesEntries =
        steps.own().stream().anyMatch(SavingStep::isMarked)
            && !call.instance().task().has(TaskFlag.RUNS_IN_BACKGROUND);
    if (namesEntries) {
      flagsOfStep = Optional.of(ofReplaced);
    }
    // A write keeps the extended attributes, and renames the new file into place.
    String ofSteps = steps.own().stream().allMatch(Step.Write.class::isInstance) ? "l" : "x";
    boolean onlyRemoves = onlyRemoves(call, steps);
    for (PathUse use : scope.paths()) {
      String common =
          onlyRemoves || use.access() == PathUse.Access.REMOVES ? privacy + "r" : ofReplaced;
      paths.add(common + ofSteps + flags(namesEntries ? use.withTree(false) : use) + use.path());
    }
  }

  private static boolean onlyRemoves(ModuleCall<?, ?> call, CallSteps steps) {
    if (call.spec() instanceof RestoreModule.Spec spec) {
      return spec.item() instanceof Restoration.OfThing(var thing, _) && thing.isPath();
    }
    return steps.own().stream()
        .allMatch(step -> step instanceof Step.Write write && write.content().size() == 0);
  }

  private static String flags(PathUse use) {
    return switch (use.access()) {
      case REMOVES -> "ct";
      case LINK -> use.permissions().isEmpty() ? "c" : "cf";
      case DIRECTORY, ADJUSTS -> use.tree() ? "ft" : "f";
      default -> use.tree() ? "cft" : "cf";
    };
  }

  /**
   * Returns the steps that save the paths.
   *
   * @param arguments those of the script before the paths
   * @param input for the first step
   */
  List<Step> steps(List<String> arguments, Bytes input) {
    List<List<String>> shares =
        isEmpty()
            ? List.of(List.of())
            : paths.stream().gather(Gatherers.windowFixed(PATHS_AT_ONCE)).toList();
    List<Step> steps = new ArrayList<>();
    for (List<String> share : shares) {
      steps.add(
          new Step.Run(
              Command.of(words(arguments, share))
                  .withInput(steps.isEmpty() ? input : Bytes.EMPTY)));
    }
    return steps;
  }

  /** Returns the batch with a step that can save what it finds to replace. */
  Batch batch(List<String> arguments) {
    if (flagsOfStep.isEmpty()) {
      return batch;
    }
    String line = ShellQuote.line(words(arguments, List.of()));
    List<Step> own =
        batch.steps().own().stream()
            .map(step ->
                SavingStep.with(
                    step,
                    REPLACED.text(),
                    Map.of("PLUMB_SAVE", line, "PLUMB_SAVE_FLAGS", flagsOfStep.orElseThrow())))
            .toList();
    return new Batch(
        batch.call(), new CallSteps(batch.steps().markers(), own), batch.group(), batch.probes());
  }

  /** The name in place of $0 keeps the paths of hidden tasks out of -vv. */
  private static List<String> words(List<String> arguments, List<String> paths) {
    return Stream.of(
            List.of("/bin/sh", "-c", SAVE.text(), "save the former state"), arguments, paths)
        .flatMap(List::stream)
        .toList();
  }
}
