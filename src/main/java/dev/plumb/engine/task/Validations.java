package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.Query;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.validation.FutureHost;
import dev.plumb.engine.validation.ValidatorVerdict;
import dev.plumb.engine.validation.ViewEntry.Source;
import dev.plumb.engine.validation.ViewEntry.Validator;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Exec;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects the tasks of a check with the views of their hosts, and reports the verdicts.
 * Thread-safe.
 */
public final class Validations {

  private static final int MAX_LINES = 20;
  private static final String HIDDEN = "(hidden by no_log)";

  private final boolean isEnabled;
  private final Map<PendingChanges, FutureHost> machines = new ConcurrentHashMap<>();
  private final Set<ValidationResult> results = Collections.synchronizedSet(new LinkedHashSet<>());
  private Optional<Validations> check = Optional.empty();

  /**
   * @param isEnabled whether validators run; otherwise they are only counted
   */
  public Validations(boolean isEnabled) {
    this.isEnabled = isEnabled;
  }

  /**
   * Lets a safe apply report the results of its silent check, and run what that leaves open. It
   * must be called before the check runs.
   */
  public void continueAfter(Validations check) {
    this.check = Optional.of(check);
  }

  /**
   * Runs the validators that are still due on the real files of hosts whose tasks have all run. A
   * rejection is a second result of its task. Failed hosts are passed over.
   *
   * @return the hosts that have failed by it
   */
  public List<HostRun> runDue(TaskContext context, List<HostRun> hosts) {
    return List.of();
  }

  private FutureHost machine(HostSession session) {
    return machines.computeIfAbsent(session.pendingChanges(), _ -> new FutureHost(session));
  }

  private static Source source(HostTask task, boolean hidden) {
    return new Source(
        task.instance(),
        task.context().expressions().name(task.instance(), task.host().vars()),
        task.host().name(),
        hidden);
  }

  void begin(HostCall<?, ?> onHost) {
    if (isEnabled && onHost.call().hasQuestions()) {
      machine(onHost.session()).reachedBy(onHost.session(), onHost.call().runAs());
    }
  }

  /** Adds what a call would change. Returns its failure if the playbook handles that itself. */
  Optional<Outcome> add(HostCall<?, ?> onHost, Impact impact, boolean isCertain) {
    HostTask task = onHost.task();
    if (!isEnabled) {
      if (task.context().mode().check()) {
        FutureHost.validatorsOf(impact)
            .forEach(
                title ->
                    results.add(
                        new ValidationResult(
                            task.host().name(),
                            onHost.call().noLog() ? HIDDEN : title,
                            ValidationResult.Kind.SKIPPED,
                            "")));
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

  void addUnplanned(HostTask task, HostSession session, List<String> words) {
    if (isEnabled) {
      machine(session)
          .addUnplanned(
              source(task, task.instance().task().inherited().noLog().isPresent()), words);
    }
  }

  private static boolean handlesFailure(Task task) {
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
  boolean outdates(HostCall<?, ?> onHost) {
    return query(onHost).filter(query -> machine(onHost.session()).affects(query)).isPresent();
  }

  /**
   * Runs a query in the view. Returns its answer if the playbook uses that and it is certain;
   * another query waits for the end of the check.
   */
  Optional<Exec.Exited> answer(HostCall<?, ?> onHost) {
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
  public void finish(TaskContext context, RunHosts hosts, Predicate<HostName> wasStopped) {
    if (isEnabled && !context.interruption().isRequested()) {
      List<ValidatorVerdict> verdicts = Collections.synchronizedList(new ArrayList<>());
      Predicate<HostName> isComplete =
          name -> !wasStopped.test(name) && hosts.find(name).filter(HostRun::isFailed).isEmpty();
      context
          .executor()
          .runUntilBlocked(
              List.copyOf(machines.values()),
              machine -> verdicts.addAll(machine.finish(isComplete)));
      verdicts.sort(Comparator.comparing(verdict -> verdict.source().host()));
      Map<TaskInstance, List<ValidatorVerdict>> byTask =
          verdicts.stream()
              .filter(verdict -> verdict.result() != ValidationResult.Kind.PASSED)
              .collect(
                  Collectors.groupingBy(
                      verdict -> verdict.source().task(), LinkedHashMap::new, Collectors.toList()));
      byTask.forEach(
          (instance, ofTask) -> {
            context
                .events()
                .publish(
                    new Event.TaskStarted(
                        ofTask.getFirst().source().name(),
                        instance.task().module(),
                        instance.task().location().place()));
            ofTask.stream()
                .filter(verdict -> verdict.result() == ValidationResult.Kind.FAILED)
                .forEach(verdict -> fail(verdict, context, hosts));
          });
      verdicts.forEach(verdict -> note(verdict, context));
    }
    check.ifPresent(earlier -> results.addAll(earlier.results));
    if (!results.isEmpty()) {
      context
          .events()
          .publish(
              new Event.Validated(
                  results.stream().sorted(Comparator.comparing(ValidationResult::host)).toList()));
    }
  }

  private static void fail(ValidatorVerdict verdict, TaskContext context, RunHosts hosts) {
    Source source = verdict.source();
    HostRun host = hosts.find(source.host()).orElseThrow();
    context
        .events()
        .taskEvents(source.task(), source.name(), host)
        .ended(failure(verdict, context), Excuse.NONE, source.hidden());
    host.count(Status.FAILED, Excuse.NONE);
  }

  private static Outcome failure(ValidatorVerdict verdict, TaskContext context) {
    return Outcome.failed(
        Diagnostic.error(
            ValidationResult.FAILURE,
            verdict.source().hidden()
                ? HIDDEN
                : "%s rejects the pending files; %s"
                    .formatted(verdict.title(), details(verdict, context))));
  }

  private static String details(ValidatorVerdict verdict, TaskContext context) {
    String whole =
        verdict.reason()
            + (verdict.output().isEmpty()
                ? ""
                : ":\n" + context.events().maskedByWord(String.join("\n", verdict.output())));
    return context
        .events()
        .masked(whole)
        .lines()
        .limit(MAX_LINES)
        .map(Redaction::withoutControls)
        .collect(Collectors.joining("\n    "));
  }

  private void note(ValidatorVerdict verdict, TaskContext context) {
    Source source = verdict.source();
    String title = source.hidden() ? HIDDEN : verdict.title();
    boolean isOpen =
        verdict.result() == ValidationResult.Kind.NOT_VALIDATED
            || verdict.result() == ValidationResult.Kind.EXISTING_ERROR;
    String reason = !isOpen ? "" : source.hidden() ? HIDDEN : details(verdict, context);
    results.add(new ValidationResult(source.host(), title, verdict.result(), reason));
    if (isOpen) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Not validated",
                  source.task().task().location().place().withoutText(),
                  title + ": " + reason));
    }
  }
}
