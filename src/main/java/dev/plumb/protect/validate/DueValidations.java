package dev.plumb.protect.validate;

import static java.util.Objects.requireNonNull;

import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.ValidationResult.Kind;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.Machine;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.Turn;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs on the real files of a safe apply the usual validators that have had no verdict in its
 * check. Thread-safe.
 */
final class DueValidations {

  private record Key(HostName host, String title) {}

  private final ValidationReport report;
  private final Map<Machine, ChangedHost> machines = new ConcurrentHashMap<>();
  private final Set<Key> judged = ConcurrentHashMap.newKeySet();
  private final Set<Key> open = ConcurrentHashMap.newKeySet();
  private final Map<HostName, Set<String>> averted = new ConcurrentHashMap<>();

  /** The check's form of each validator, which knows the files that the playbook declares. */
  private final Map<Key, Validator> planned = new ConcurrentHashMap<>();

  DueValidations(ValidationReport report) {
    this.report = report;
  }

  /** Notes a verdict of the check. */
  void checked(ValidatorVerdict verdict, Optional<Validator> usual) {
    Key key = new Key(verdict.source().host(), verdict.title());
    (verdict.result() == Kind.NOT_VALIDATED ? open : judged).add(key);
    usual.ifPresent(validator -> planned.put(key, validator));
  }

  /** Also a validator that the check has not reached is due. */
  private Optional<Validator> ifDue(Validator validator) {
    Key key = new Key(validator.source().host(), validator.title());
    return judged.contains(key) && !open.contains(key)
        ? Optional.empty()
        : Optional.of(planned.getOrDefault(key, validator).of(validator.source()));
  }

  private ChangedHost machine(HostSession session) {
    return machines.computeIfAbsent(session.machine(), _ -> new ChangedHost(session));
  }

  boolean needsOwnTurn(HostRun host, ModuleCall<?, ?> call) {
    return !open.isEmpty()
        && machine(host.session())
            .mayBeFirst(call, title -> open.contains(new Key(host.name(), title)));
  }

  Set<String> avertedOutages(HostName host) {
    return averted.getOrDefault(host, Set.of());
  }

  Outcome around(Turn turn, Impact impact, Supplier<Outcome> steps) {
    TaskContext context = turn.task().context();
    ModuleCall<?, ?> call = turn.call();
    Source source = Validations.source(turn.task(), call.noLog());
    ChangedHost machine = machine(turn.session());
    machine.reachedBy(turn.session(), call.runAs());
    Task task = call.instance().task();
    if (!Validations.handlesFailure(task) && task.retry().isEmpty()) {
      List<ValidatorVerdict> verdicts = machine.beforeLoad(call, impact);
      verdicts.forEach(verdict -> report.replace(verdict, context));
      for (ValidatorVerdict verdict : verdicts) {
        if (verdict.result() == Kind.FAILED) {
          if (context
              .feature(ServiceWatch.class)
              .wasUp(turn.session(), ChangedHost.unitsOf(call, impact))) {
            averted.put(source.host(), Set.copyOf(ChangedHost.unitsOf(call, impact)));
          }
          return ValidationReport.failure(
              verdict, context, "changed", "\nThe service still runs with its former settings.");
        }
      }
    }
    List<ChangedHost.ChangedFile> files = ChangedHost.filesOf(source, impact, this::ifDue);
    machine.beforeChange(files);
    Outcome outcome = steps.get();
    if (outcome.status() == Status.CHANGED) {
      machine.afterChange(call, impact, files);
      // A write has succeeded only if the task's own validator has.
      for (String title : FutureHost.ownValidatorsOf(source, impact)) {
        if (open.contains(new Key(source.host(), title))) {
          report.replace(
              new ValidatorVerdict(source, title, Kind.PASSED, "", List.of(), Optional.empty()),
              context);
        }
      }
    }
    return outcome;
  }

  List<HostRun> finish(TaskContext context, List<HostRun> hosts) {
    Map<HostName, HostRun> complete =
        hosts.stream()
            .filter(host -> !host.isFailed())
            .collect(Collectors.toMap(HostRun::name, host -> host, (one, _) -> one));
    List<ValidatorVerdict> verdicts = Collections.synchronizedList(new ArrayList<>());
    context
        .executor()
        .runUntilBlocked(
            machines.values().stream().filter(ChangedHost::hasDue).toList(),
            machine -> verdicts.addAll(machine.finish(complete::containsKey)));
    verdicts.sort(Comparator.comparing(verdict -> verdict.source().host()));
    List<HostRun> failed =
        ValidationReport.fail(
            verdicts.stream().filter(verdict -> verdict.result() == Kind.FAILED).toList(),
            context,
            name -> requireNonNull(complete.get(name)),
            verdict -> ValidationReport.failure(verdict, context, "changed", ""));
    failed.forEach(HostRun::failAfterTasks);
    for (ValidatorVerdict verdict : verdicts) {
      report.replace(verdict, context);
      // A validator that cannot run has found nothing, and is only counted.
      if (!verdict.output().isEmpty()) {
        ValidationReport.warn(verdict, context);
      }
    }
    return failed;
  }
}
