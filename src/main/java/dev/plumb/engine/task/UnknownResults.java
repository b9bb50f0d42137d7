package dev.plumb.engine.task;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.handler.HostHandlers;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What follows on one host from results that a check does not know: the tasks that an apply may or
 * may not reach, and the commands that unknown results go back to. Used by one thread at a time.
 */
public final class UnknownResults {
  /** A block in which a task may fail. */
  private static final class PossibleFailure {
    private final Set<TaskInstance> causes = new LinkedHashSet<>();

    /** What the rest of the block sets, which a failure would leave as it was. */
    private final Set<String> setLater = new HashSet<>();
  }

  private final HostVars vars;
  private final HostHandlers handlers;
  private final Supplier<BlockState> blocks;
  private final Map<Block, PossibleFailure> possibleFailures = new HashMap<>();
  private final Map<TaskInstance, String> uncertain = new HashMap<>();
  private final Map<String, Set<TaskInstance>> causesOfVariables = new HashMap<>();
  private final Map<String, Set<String>> sourcesOfVariables = new HashMap<>();
  private final Map<String, ResultCause> wordedCauses = new HashMap<>();
  private final Map<TaskInstance, ResultCause> causesOfTasks = new HashMap<>();
  private final Set<TaskInstance> notRun = new LinkedHashSet<>();
  private final Map<TaskInstance, Set<TaskInstance>> consequences = new LinkedHashMap<>();
  private Optional<Set<TaskInstance>> lastPossibleFailure = Optional.empty();
  private boolean mayHaveEnded;
  private boolean hasUnknownCheckMode;

  UnknownResults(HostVars vars, HostHandlers handlers, Supplier<BlockState> blocks) {
    this.vars = vars;
    this.handlers = handlers;
    this.blocks = blocks;
  }

  void beginPlay() {
    mayHaveEnded = false;
  }

  /** Notes a call that depends on {@code ansible_check_mode}, in the check of a plan. */
  void addUnknownCheckMode() {
    hasUnknownCheckMode = true;
  }

  boolean hasUnknownCheckMode() {
    return hasUnknownCheckMode;
  }

  /** Notes that an apply may end the play here. */
  public void mayEndPlay() {
    mayHaveEnded = true;
  }

  /** Notes included tasks, and why an apply may not reach them, if so. */
  public void include(List<TaskInstance> tasks, Optional<String> why) {
    tasks.forEach(task -> uncertain.compute(task, (_, _) -> why.orElse(null)));
  }

  /** Returns why an apply may not run a task that the check runs. */
  public Optional<String> whyUncertain(TaskInstance instance) {
    if (handlers.isPossible(instance)) {
      return Optional.of("it runs if an earlier task changes something");
    }
    if (!blocks.get().uncertainRescues(instance.task().location().blocks()).isEmpty()) {
      return Optional.of("it runs if an earlier task fails");
    }
    return mayHaveEnded
        ? Optional.of("an earlier task may end the play")
        : Optional.ofNullable(uncertain.get(instance));
  }

  /** Notes a command that the check would run if the user declared it a query. */
  void addNotRun(TaskInstance command) {
    notRun.add(command);
  }

  Set<TaskInstance> notRun() {
    return notRun;
  }

  void enter(TaskInstance instance) {
    for (Block.Position at : instance.task().location().blocks()) {
      PossibleFailure failure = possibleFailures.get(at.block());
      if (failure != null && at.part() == Block.Part.RESCUE) {
        failure.setLater.forEach(name -> forget(name, failure.causes));
        failure.setLater.clear();
      }
    }
  }

  /**
   * Follows the end of a task, whose result is registered by now.
   *
   * @param arguments those of its calls with unknown results
   * @param mayFail whether it may fail in an apply without being ignored
   */
  void ended(TaskInstance instance, Outcome outcome, List<String> arguments, boolean mayFail) {
    Set<String> sources = outcome.open() ? withSources(arguments) : Set.of();
    Task task = instance.task();
    Set<TaskInstance> causes = causes(instance);
    boolean isSkipped = outcome.status() == Status.SKIPPED && !outcome.isUnknown();
    for (String name : isSkipped ? Set.<String>of() : instance.potential().namedVariables()) {
      sourcesOfVariables.put(name, sources);
      causesOfVariables.put(name, outcome.open() ? causes : Set.of());
      if (whyUncertain(instance).isPresent()) {
        forget(name, causes);
      }
      task.location().blocks().stream()
          .filter(at -> at.part() == Block.Part.BLOCK)
          .flatMap(at -> Stream.ofNullable(possibleFailures.get(at.block())))
          .forEach(failure -> failure.setLater.add(name));
    }
    if (outcome.status() == Status.UNKNOWN) {
      causes.forEach(
          cause -> consequences.computeIfAbsent(cause, _ -> new HashSet<>()).add(instance));
    }
    lastPossibleFailure = mayFail ? Optional.of(causes) : Optional.empty();
    if (mayFail) {
      addPossibleFailure(instance, causes);
    }
  }

  /** Notes what the result of a task and the variables that it has set wait for, if anything. */
  void nameCause(TaskInstance instance, Optional<ResultCause> cause) {
    causesOfTasks.compute(instance, (_, _) -> cause.orElse(null));
    for (String name : instance.potential().namedVariables()) {
      wordedCauses.compute(name, (_, _) -> cause.orElse(null));
    }
  }

  Optional<ResultCause> namedCause(TaskInstance instance) {
    return Optional.ofNullable(causesOfTasks.get(instance));
  }

  /** Returns why a variable that the current task has used is unknown. */
  Optional<ResultCause> namedCause() {
    return vars.used().stream()
        .sorted()
        .flatMap(name -> Stream.ofNullable(wordedCauses.get(name)))
        .findFirst();
  }

  /** Adds the arguments of the tasks whose unknown results the current task has used. */
  Set<String> withSources(List<String> texts) {
    Set<String> all = new HashSet<>(texts);
    vars.used().forEach(name -> all.addAll(sourcesOfVariables.getOrDefault(name, Set.of())));
    return all;
  }

  /** Takes over what another host does not know about a task that it ran for both. */
  public void share(TaskInstance instance, UnknownResults other) {
    for (String name : instance.potential().namedVariables()) {
      sourcesOfVariables.put(name, other.sourcesOfVariables.getOrDefault(name, Set.of()));
      causesOfVariables.put(name, other.causesOfVariables.getOrDefault(name, Set.of()));
    }
    sharePossibleFailure(instance, other);
  }

  /** Returns whether the task that ended last may fail in an apply. */
  public boolean lastMayFail() {
    return lastPossibleFailure.isPresent();
  }

  /** Notes that this host fails too if the task that another one has just ended does. */
  public void sharePossibleFailure(TaskInstance instance, UnknownResults other) {
    other.lastPossibleFailure.ifPresent(causes -> addPossibleFailure(instance, causes));
  }

  private void addPossibleFailure(TaskInstance instance, Set<TaskInstance> causes) {
    blocks
        .get()
        .recordPossibleFailure(instance.task().location().blocks())
        .ifPresent(block -> {
          PossibleFailure failure =
              possibleFailures.computeIfAbsent(block, _ -> new PossibleFailure());
          failure.causes.addAll(causes);
          failure.setLater.addAll(List.of(RunVars.FAILED_TASK, RunVars.FAILED_RESULT));
        });
  }

  private Set<TaskInstance> causes(TaskInstance instance) {
    Set<TaskInstance> causes = new LinkedHashSet<>();
    vars.takeUsed().stream()
        .sorted()
        .forEach(name -> causes.addAll(causesOfVariables.getOrDefault(name, Set.of())));
    blocks.get().uncertainRescues(instance.task().location().blocks()).stream()
        .flatMap(block -> Stream.ofNullable(possibleFailures.get(block)))
        .forEach(failure -> causes.addAll(failure.causes));
    if (notRun.contains(instance)) {
      causes.add(instance);
    }
    return causes;
  }

  private void forget(String name, Set<TaskInstance> causes) {
    vars.set(
        name, new Value.Unknown("\"" + name + "\" is set by a task that may not run", Place.NONE));
    causesOfVariables.put(name, causes);
  }

  /**
   * Returns the commands that the check did not run, each with the tasks that it leaves unknown.
   */
  Map<TaskInstance, Set<TaskInstance>> consequences() {
    return consequences;
  }
}
