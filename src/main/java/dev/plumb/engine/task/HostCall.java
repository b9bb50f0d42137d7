package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.UnappliedEdit;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.lookahead.Lookahead;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.HiddenFiles;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.Findings;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.CacheableVariables;
import dev.plumb.module.internal.ChangesFacts;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.module.internal.Interactive;
import dev.plumb.module.internal.KnownEdits;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.ShowsVersions;
import dev.plumb.module.internal.Simulates;
import dev.plumb.module.internal.UnknownSource;
import dev.plumb.module.internal.UnnamedLoss;
import dev.plumb.module.internal.Warns;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.remote.Exec;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** One call of a task module on its host: what {@link ModuleCheck} and {@link ModuleRun} share. */
public record HostCall<S extends Record, T>(
    ModuleCall<S, T> call, TaskModule<S, T> module, HostTask task, Lookahead lookahead) {

  HostCall(ModuleCall<S, T> call, TaskModule<S, T> module, Turn turn) {
    this(call, module, turn.task(), turn.lookahead());
  }

  static <S extends Record, T> boolean isInSync(ModuleCall<S, T> call, Turn turn) {
    try {
      return call.module() instanceof TaskModule<S, T> module
          && new HostCall<>(call, module, turn).probe() instanceof Reading.Observed<T>(T state)
          && module.plan(call.spec(), state) instanceof Plan.InSync<T>;
    } catch (FollowedEdits edits) {
      return isInSync(edits.addTo(call), turn);
    }
  }

  public HostSession session() {
    return lookahead.session();
  }

  public Reading<T> probe() {
    Reading<T> reading = lookahead.probe(call);
    if (reading instanceof Reading.Observed<T>(T found)) {
      reading = completed(found);
    }
    if (module instanceof Interactive<S, T> program
        && reading instanceof Reading.Observed<T>(T due)
        && program.awaitsProbe(due)) {
      reading = Interaction.of(program, this, true);
    }
    if (reading instanceof Reading.Observed<T>(T found)) {
      Optional<KnownEdits> edits = editsToFollow(found);
      if (edits.isPresent()) {
        throw new FollowedEdits(edits.get());
      }
      reading = Reading.of(stateToPlan(found));
    }
    List<Diagnostic> warnings = task.context().preparer().inputs().takeWarnings();
    if (reading instanceof Reading.Observed<T>(T state)) {
      task.outcomes().probed(innermost(module, state));
      UnknownSource.of(module, call.spec(), state).ifPresent(file -> requireSource(file, state));
      compareCreations(state, warnings);
      task.context().guards().forEach(each -> each.probed(this, state));
      for (Diagnostic warning : Warns.of(module, call.spec(), state)) {
        warnings.add(
            Diagnostic.warning(
                warning.summary(), call.instance().task().location().module(), warning.detail()));
      }
      differenceFromAnsible(state).ifPresent(warnings::add);
    }
    warnings.forEach(warning -> task.context().events().publish(new Event.Warned(warning)));
    return reading;
  }

  private boolean canFollowEdits() {
    return call.spec() instanceof KnownEdits.Follower spec
        && spec.edits().equals(KnownEdits.NONE)
        && !AnsibleRule.UNAPPLIED_EDITS_WARN.appliesTo(call.instance().task().language());
  }

  /** A saved plan is compared with a check that reads no record, and would find other changes. */
  public boolean mayFollowRecord() {
    return task.context().plan().equals(PlanGuard.NONE);
  }

  private Optional<KnownEdits> editsToFollow(T state) {
    return canFollowEdits()
        ? task.context().guards().stream()
            .flatMap(each -> each.editsToFollow(this, state).stream())
            .findFirst()
        : Optional.empty();
  }

  private T stateToPlan(T found) {
    T state = found;
    for (Observer each : task.context().guards()) {
      state = each.stateToPlan(this, state);
    }
    return state;
  }

  /** Returns whether the call would be planned in another way in its own turn. */
  boolean needsOwnTurn(T state) {
    return editsToFollow(state).isPresent() || !stateToPlan(state).equals(state);
  }

  /** Follows or reports the edits of arguments that act only at creation. */
  private void compareCreations(T state, List<Diagnostic> warnings) {
    List<UnappliedEdit> edits =
        task.context()
            .applied()
            .compareCreations(
                () -> new DriftTracker.Call(session(), call, Map.of(), Findings.NONE),
                () -> Creation.all(module, call.spec(), state),
                this::mayVary);
    for (UnappliedEdit edit : edits) {
      if (canFollowEdits()
          && mayFollowRecord()
          && call.spec() instanceof KnownEdits.Follower spec
          && spec.followedArguments().containsAll(edit.arguments())) {
        throw new FollowedEdits(
            new KnownEdits(Set.copyOf(edit.arguments()), Optional.empty(), List.of()));
      }
      // An earlier task may be the remedy, which only the apply shows.
      boolean isCertain =
          !session().pendingChanges().mayChange(Impact.unknown(call, module))
              && call.footprint().paths().stream()
                  .filter(use -> use.access() == PathUse.Access.READS)
                  .noneMatch(use -> session().pendingChanges().mayChangeContent(use.path()))
              && task.host().unknowns().whyUncertain(call.instance()).isEmpty();
      edit.report(task.context().preparer(), isCertain, warnings::add);
    }
  }

  /** Prepares and visits the tasks after the call's, while the visitor returns true. */
  public void visitLater(BiPredicate<TaskInstance, List<PreparedTask.Item>> visitor) {
    // The task of an early change comes after the one that runs.
    boolean[] isAfter = {call.instance().equals(task.instance())};
    task.host()
        .upcoming()
        .visitAfter(
            task.instance(),
            (next, items) -> {
              boolean continues = !isAfter[0] || visitor.test(next, items);
              isAfter[0] |= next.equals(call.instance());
              return continues;
            });
  }

  /** Adds to a state what only the call's own turn shows. */
  @SuppressWarnings("unchecked") // A module implements both interfaces for its own types.
  private Reading<T> completed(T found) {
    T state =
        task.host()
            .part(EarlierDeclarations.class, EarlierDeclarations::new)
            .follow(session(), module, call.spec(), found);
    return module instanceof Simulates<?, ?> simulates
        ? ((Simulates<S, T>) simulates)
            .simulation(call.spec(), state)
            .map(probe -> session().probeFurther(call, probe))
            .orElseGet(() -> Reading.of(state))
        : Reading.of(state);
  }

  /** Returns a plan, or its refusal if it takes away what no task has ever declared. */
  Plan<T> sparingUnnamed(Plan<T> plan, T state) {
    if (!(plan instanceof Plan.Needed || plan instanceof Plan.Action)
        || AnsibleRule.UNNAMED_THINGS_GO.appliesTo(call.instance().task().language())) {
      return plan;
    }
    return UnnamedLoss.of(module, call.spec(), state)
        .filter(loss ->
            !task.context()
                .applied()
                .hasDeclared(
                    DriftTracker.Call.of(session(), call, state),
                    loss.things().isEmpty() ? subjects(state) : loss.things()))
        .map(loss -> Plan.<T>refused(UnnamedLoss.SUMMARY, loss.detail()))
        .orElse(plan);
  }

  /** Returns the identities of what a call declares, without the files that have it. */
  private List<String> subjects(T state) {
    return probed(state).things().values().stream()
        .filter(thing -> !thing.isPath())
        .map(Thing::id)
        .toList();
  }

  /** Fails rather than guess: the file may be outdated, or edited on purpose. */
  private void requireSource(UnknownSource file, T state) {
    DriftTracker applied = task.context().applied();
    if (applied.isEdited(DriftTracker.Call.of(session(), call, state), file.harmless())) {
      Probe<Optional<Diagnostic>> probe = call.withEnvironment(file.doubt());
      Optional<Diagnostic> doubt =
          switch (session().queryNow(RoundTrip.Cause.DEFERRED_PROBES, call.runAs(), probe)) {
            case Reading.Observed<Optional<Diagnostic>>(Optional<Diagnostic> found) -> found;
            case Reading.Unreadable<Optional<Diagnostic>>(String why) ->
                Optional.of(Diagnostic.error("Source of the file unknown", why));
          };
      if (doubt.isPresent()) {
        throw new BadInputException(
            doubt.get().summary(),
            call.instance().task().location().module(),
            doubt.get().detail());
      }
    }
  }

  /** Returns whether an argument can have another value in the next run without an edit. */
  public boolean mayVary(String argument) {
    return task.context()
        .expressions()
        .mayVary(argument, call.instance(), task.host().vars(), call.loopVars());
  }

  private Optional<Diagnostic> differenceFromAnsible(T state) {
    if (!AnsibleRule.DIFFERENCES_WARN.appliesTo(call.instance().task().language())) {
      return Optional.empty();
    }
    Probe<Optional<String>> probe = DiffersFromAnsible.of(module, call.spec(), state);
    Reading<Optional<String>> reading =
        probe.questions().isEmpty()
            ? probe.read(List.of())
            : session().queryNow(RoundTrip.Cause.DEFERRED_PROBES, call.runAs(), probe);
    Place place = call.instance().task().location().module();
    return switch (reading) {
      case Reading.Observed<Optional<String>>(Optional<String> detail) ->
          detail.map(text -> Diagnostic.warning("Result differs from Ansible's", place, text));
      case Reading.Unreadable<Optional<String>> _ ->
          Optional.of(
              Diagnostic.warning(
                  "Result not compared with Ansible's",
                  place,
                  "A query has failed, so plumb cannot tell whether Ansible would leave another host. For the known differences, run:\n    plumb doc "
                      + module.name()));
    };
  }

  /**
   * Returns the outcome of a call that has nothing to change, and sets the variables that it finds.
   *
   * @param waited the result of its wait, if any
   */
  Outcome inSync(T state, List<Exec> waited) {
    return inSync(state, waited, UnaryOperator.identity());
  }

  /**
   * @param known leaves of the variables and of the result what a check knows
   */
  Outcome inSync(T state, List<Exec> waited, UnaryOperator<Map<String, Value>> known) {
    TaskContext context = task.context();
    HostVars target = factsTarget();
    Map<String, Value> found = known.apply(module.facts(call.spec(), state));
    if (call.instance().task().has(ModuleTrait.ADDS_FACTS) || module instanceof OpaqueModule) {
      target.addFacts(context.expressions().adjustedFacts(found, call.instance(), target));
      boolean asVariables =
          AnsibleRule.MODULE_FACTS_ARE_VARIABLES.appliesTo(call.instance().task().language())
              || module instanceof OpaqueModule;
      if (asVariables
          && context.preparer().inputs().injectsFacts()
          && !call.instance().task().has(ModuleTrait.GATHERS_FACTS)
          && found.get(HostVars.FACTS) instanceof Value.Entries facts) {
        // As in Ansible, each of these facts is a variable too.
        target.addFacts(facts.map());
        context.preparer().inputs().addVariableNames(facts.map().keySet());
        context.preparer().inputs().addVariableNames(Set.of(HostVars.FACTS));
      }
    } else {
      found.forEach(target::set);
      if (call.spec() instanceof CacheableVariables spec && spec.cacheable()) {
        target.addAsFacts(found);
      }
      context.preparer().inputs().addVariableNames(found.keySet());
      if (ConnectionVars.leadElsewhere(found.keySet())) {
        task.host().continueWith(context, call.instance().play());
      }
    }
    return Outcome.ok(known.apply(result(state, waited)), context.mode().verbosity());
  }

  /** Sets the facts that the call has changed, or would change. */
  void updateFacts() {
    if (call.instance().task().has(TaskFlag.CHANGES_FACTS)
        && call.spec() instanceof ChangesFacts spec
        && session().queryNow(RoundTrip.Cause.FACTS, call.runAs(), spec.newFacts())
            instanceof Reading.Observed<Map<String, Value>>(var facts)) {
      HostVars target = factsTarget();
      // In a check, a later gathering would bring back the old values.
      if (target.awaitsFacts()) {
        task.context().facts().gather(target, call.instance().play(), true);
      }
      target.addAsFacts(facts);
      // A call that was in sync has set some as variables.
      facts.forEach((name, value) -> {
        if (target.isSet(name)) {
          target.set(name, value);
        }
      });
    }
  }

  /** Returns the variables of the host that receives the call's facts. */
  private HostVars factsTarget() {
    return call.delegate()
        .filter(_ -> call.instance().task().inherited().options().delegateFacts())
        .map(task.context().sessions()::vars)
        .orElse(task.host().vars());
  }

  Outcome failed(Diagnostic reason, T state, List<Exec> ran) {
    return Outcome.failed(reason).with(result(state, ran));
  }

  Map<String, Value> result(T state, List<Exec> ran) {
    return module.result(call.spec(), state, ran);
  }

  /**
   * Returns changes as people see them: with versions and, if the task shows a diff, with lines.
   *
   * @param state what they were planned for
   */
  List<Change> shown(List<Change> changes, T state) {
    List<Change> described =
        ShowsVersions.of(module, call.spec(), state, changes, session().pendingChanges());
    FileTextLoader.noteModes(changes, call, session(), hiddenFiles());
    if (!task.context().mode().diffs(call.instance())) {
      if (!changes.isEmpty() && !call.instance().task().inherited().options().diff().orElse(true)) {
        hiddenFiles().add(call);
      }
      return described;
    }
    Optional<ShowsLines.Hints> hints = ShowsLines.hintsOf(module, call.spec(), state);
    List<FileTextLoader.Loaded> loaded =
        FileTextLoader.load(
            described,
            change -> ShowsLines.of(module, call.spec(), state, change),
            call,
            session(),
            hints.orElse(ShowsLines.Hints.NONE),
            hiddenFiles());
    task.outcomes().show(loaded, hints);
    return loaded.stream().map(FileTextLoader.Loaded::change).toList();
  }

  /** As {@link #shown(List, Object)}, for a plan of this call. */
  @SuppressWarnings("unchecked") // The impact was made of a state of this module.
  List<Change> shown(Impact impact) {
    return impact.state().map(state -> shown(impact.changes(), (T) state)).orElse(List.of());
  }

  /** Returns a plan of this call in which no new file is more public than its content. */
  Plan<T> inPrivate(Plan<T> plan) {
    return new PrivateCreation(call, task).protect(plan, this);
  }

  HiddenFiles hiddenFiles() {
    return task.context().preparer().hiddenFiles(call, task.host().name());
  }

  public ProbedCall<S, T> probed(T state) {
    return new ProbedCall<>(module, call.spec(), state);
  }

  /** Returns a state as the module within the decorators has it. */
  public Object innermost(T state) {
    return innermost(module, state);
  }

  @SuppressWarnings("unchecked") // A decorator implements both interfaces for its own types.
  private static Object innermost(TaskModule<?, ?> outer, Object state) {
    return outer instanceof DecoratedModule<?, ?, ?> decorator
        ? innermost(
            decorator.inner(), ((DecoratedModule<?, Object, ?>) decorator).innerState(state))
        : state;
  }
}
