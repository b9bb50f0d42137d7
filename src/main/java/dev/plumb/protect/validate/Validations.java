package dev.plumb.protect.validate;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.Machine;
import dev.plumb.engine.task.HostCall;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Connects the tasks of a check with the views of their hosts, and reports the verdicts.
 * Thread-safe.
 */
public final class Validations implements Feature {

  private final EngineRun run;

  /** Whether validators run; otherwise they are only counted. */
  private final boolean isEnabled;

  private final Map<Machine, FutureHost> machines = new ConcurrentHashMap<>();
  private final ValidationReport report = new ValidationReport();

  /** In a safe apply. */
  private Optional<DueValidations> due = Optional.empty();

  /** In the check before a safe apply: the apply's. */
  private Optional<Validations> apply = Optional.empty();

  public Validations(EngineRun run) {
    this.run = run;
    this.isEnabled = run.shared().tasks().mode().check() && run.options().probes().validates();
  }

  @Override
  public boolean covers(Turn turn) {
    return due.isPresent() && turn.call().module() instanceof TaskModule;
  }

  @Override
  public <S extends Record, T> void probed(HostCall<S, T> on, T state) {
    if (precedesApply()) {
      on.task().host().tests().probed(on, state);
    }
  }

  /**
   * Lets a safe apply report the results of its silent check, and run what that leaves open. It
   * must be called before the check runs.
   */
  public void continueAfter(Validations check) {
    due = Optional.of(new DueValidations(report));
    check.apply = Optional.of(this);
  }

  /**
   * Runs the validators that are still due on the real files of hosts whose tasks have all run. A
   * rejection is a second result of its task. Failed hosts are passed over.
   *
   * @return the hosts that have failed by it
   */
  public List<HostRun> runDue(TaskContext context, List<HostRun> hosts) {
    return due.isEmpty() || context.interruption().isRequested()
        ? List.of()
        : due.get().finish(context, hosts);
  }

  /** Sends the steps of a call in an apply, unless a service would load files that it rejects. */
  @Override
  public Outcome around(Turn turn, Supplier<Impact> impact, Supplier<Outcome> steps) {
    return due.orElseThrow().around(turn, impact.get(), steps);
  }

  /**
   * Returns the services that ran before, and that a validator has kept from a restart. Their next
   * one would fail, so the files need an undo as much as after an outage.
   */
  public Set<String> avertedOutages(HostName host) {
    return due.map(each -> each.avertedOutages(host)).orElse(Set.of());
  }

  /** Returns whether this is the check before a safe apply. */
  public boolean precedesApply() {
    return apply.isPresent();
  }

  /** Notes a command that reports no change: it may only test files or control a service. */
  @Override
  public void unchanging(HostTask task, HostSession session, Command command) {
    if (isEnabled) {
      machine(session)
          .addUnchanging(
              source(task, task.instance().task().inherited().noLog().isPresent()), command);
    }
  }

  /** Takes a leftover out of the view, as an apply removes it before a task. */
  public void addRemoval(TaskInstance task, HostRun host, RemotePath path) {
    if (isEnabled) {
      machine(host.session())
          .addRemoval(new Source(task, task.task().name().toString(), host.name(), false), path);
    }
  }

  /** A validator may have to see the host before a call changes it. */
  @Override
  public boolean allowsEarly(Turn turn) {
    return !due.orElseThrow().needsOwnTurn(turn.host(), turn.call());
  }

  private FutureHost machine(HostSession session) {
    return machines.computeIfAbsent(session.machine(), _ -> new FutureHost(session));
  }

  static Source source(HostTask task, boolean hidden) {
    return new Source(
        task.instance(),
        task.context().expressions().name(task.instance(), task.host().vars()),
        task.host().name(),
        hidden);
  }

  @Override
  public void checking(HostCall<?, ?> onHost) {
    if (isEnabled && onHost.call().hasQuestions()) {
      machine(onHost.session()).reachedBy(onHost.session(), onHost.call().runAs());
      machine(onHost.session()).declare(onHost.call().footprint());
    }
  }

  /** Adds what a call would change. Returns its failure if the playbook handles that itself. */
  @Override
  public Optional<Outcome> predicted(HostCall<?, ?> onHost, Impact impact, boolean isCertain) {
    HostTask task = onHost.task();
    if (!isEnabled) {
      if (task.context().mode().check()) {
        FutureHost.validatorsOf(impact)
            .forEach(title ->
                report.add(
                    task.host().name(),
                    title,
                    onHost.call().noLog(),
                    ValidationResult.Kind.SKIPPED,
                    ""));
      }
      return Optional.empty();
    }
    FutureHost machine = machine(onHost.session());
    // Other hosts may delegate to the same machine.
    synchronized (machine) {
      Set<Integer> own =
          machine.add(
              source(task, onHost.call().noLog()),
              onHost.call(),
              impact,
              isCertain,
              task.notified());
      if (own.isEmpty() || !handlesFailure(task.instance().task())) {
        return Optional.empty();
      }
      List<ValidatorVerdict> verdicts = machine.runNow(own);
      verdicts.forEach(verdict -> note(verdict, task.context()));
      Optional<ValidatorVerdict> rejection =
          verdicts.stream()
              .filter(verdict -> verdict.result() == ValidationResult.Kind.FAILED)
              .findFirst();
      rejection.ifPresent(_ -> machine.discardFrom(Collections.min(own)));
      return rejection.map(verdict -> failure(verdict, task.context()));
    }
  }

  @Override
  public void unplanned(HostTask task, HostSession session, List<String> words) {
    if (isEnabled) {
      machine(session)
          .addUnplanned(
              source(task, task.instance().task().inherited().noLog().isPresent()), words);
    }
  }

  static boolean handlesFailure(Task task) {
    return task.failedWhen().isPresent()
        || task.inherited().ignoreErrors().isPresent()
        || task.location().blocks().stream().anyMatch(at -> at.block().hasRescue());
  }

  private Optional<Validator> query(HostCall<?, ?> onHost) {
    ModuleCall<?, ?> call = onHost.call();
    // With guards, the probe has further questions.
    return isEnabled && call.query() != Query.NONE && call.probe().questions().size() == 1
        ? Optional.of(
            Validator.of(
                source(onHost.task(), call.noLog()),
                call.probe().questions().getFirst(),
                call.runAs(),
                Optional.empty()))
        : Optional.empty();
  }

  /**
   * Returns whether a query validates pending files that it does not name, as {@code nginx -t}
   * does.
   */
  @Override
  public boolean outdates(HostCall<?, ?> onHost) {
    return query(onHost).filter(query -> machine(onHost.session()).affects(query)).isPresent();
  }

  /**
   * Runs a query in the view. Returns its answer if the playbook uses that and it is certain;
   * another query waits for the end of the check.
   */
  @Override
  public Optional<Exec.Exited> answer(HostCall<?, ?> onHost) {
    if (precedesApply() && !onHost.call().query().waitsForTurn()) {
      // It predicts nothing, but shows whether a test passes before the run.
      Reading<?> _ = onHost.probe();
    }
    HostTask task = onHost.task();
    Task written = task.instance().task();
    Optional<Validator> query =
        query(onHost).filter(each -> machine(onHost.session()).canAnswer(each));
    if (query.isEmpty()
        || written.retry().isPresent()
        || task.host().unknowns().whyUncertain(task.instance()).isPresent()) {
      return Optional.empty();
    }
    FutureHost machine = machine(onHost.session());
    int number = machine.add(query.get());
    if (written.register().isEmpty() && written.neverChanges() && !handlesFailure(written)) {
      return Optional.empty();
    }
    ValidatorVerdict verdict = machine.runNow(Set.of(number)).getFirst();
    if (verdict.answer().isEmpty()
        && verdict.result() == ValidationResult.Kind.FAILED
        && !handlesFailure(written)) {
      // It fails, although its output is not certain.
      machine.add(query.get());
    } else if (verdict.result() != ValidationResult.Kind.FAILED || !handlesFailure(written)) {
      note(verdict, task.context());
    }
    return verdict.answer();
  }

  /** Runs the waiting validators. A rejection is a second result of its task. */
  @Override
  public void afterPlays(List<PlayRun> plays) {
    TaskContext context = run.shared().tasks();
    RunHosts hosts = run.shared().hosts();
    if (isEnabled && !context.interruption().isRequested()) {
      List<ValidatorVerdict> verdicts = Collections.synchronizedList(new ArrayList<>());
      Predicate<HostName> isComplete =
          name -> !run.hasStopped(name) && hosts.find(name).filter(HostRun::isFailed).isEmpty();
      context
          .executor()
          .runUntilBlocked(
              List.copyOf(machines.values()),
              machine -> {
                List<ValidatorVerdict> own = machine.finish(isComplete);
                verdicts.addAll(own);
                own.forEach(verdict -> handOver(verdict, machine.usual(verdict.title())));
              });
      verdicts.sort(Comparator.comparing(verdict -> verdict.source().host()));
      List<HostRun> _ =
          ValidationReport.fail(
              verdicts.stream()
                  .filter(verdict -> verdict.result() != ValidationResult.Kind.PASSED)
                  .toList(),
              context,
              name -> hosts.find(name).orElseThrow(),
              verdict -> failure(verdict, context));
      verdicts.forEach(verdict -> note(verdict, context));
    }
    apply.ifPresent(later -> later.report.addAll(report));
    report.publish(context);
  }

  private void handOver(ValidatorVerdict verdict, Optional<Validator> usual) {
    apply.flatMap(later -> later.due).ifPresent(later -> later.checked(verdict, usual));
  }

  private Outcome failure(ValidatorVerdict verdict, TaskContext context) {
    return ValidationReport.failure(
        verdict,
        context,
        "pending",
        // A test on twins has neither option.
        context.confinement().isPresent()
            ? ""
            : apply.isPresent()
                ? "\nIf the files are right, apply them with --no-safe."
                : "\nIf the files are right, check them with --no-validate.");
  }

  private void note(ValidatorVerdict verdict, TaskContext context) {
    report.add(verdict, context);
    if (!verdict.isMoot()) {
      ValidationReport.warn(verdict, context);
    }
  }
}
