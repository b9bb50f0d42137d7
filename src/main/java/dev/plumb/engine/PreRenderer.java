package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.prepare.CertainFailures;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PassedTasks;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskPotential;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.Moment;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders for every host what does not depend on its answers, before any connection is opened, so
 * that problems of the playbook are reported early. The results are cached, so nothing is rendered
 * twice.
 */
final class PreRenderer {

  private final Preparer preparer;
  private final HostExecutor executor;
  private final List<PlayTargets.PlayTarget> targets;
  private final TaskRenderer tasks;

  /** The plays with a host that is the control machine. */
  private final Set<PlayTargets.PlayTarget> localPlays =
      Collections.newSetFromMap(new IdentityHashMap<>());

  /** Renders a task for a host. */
  interface TaskRenderer {
    PreparedTask render(HostRun host, TaskInstance instance, Moment moment);
  }

  PreRenderer(
      Preparer preparer,
      HostExecutor executor,
      List<PlayTargets.PlayTarget> targets,
      TaskRenderer tasks) {
    this.preparer = preparer;
    this.executor = executor;
    this.targets = targets;
    this.tasks = tasks;
    targets.stream()
        .filter(target -> target.hosts().stream().anyMatch(host -> host.session().isLocal()))
        .forEach(localPlays::add);
  }

  /**
   * @param known problems that were found before
   * @return the warnings
   * @throws BadInputException with every problem, each once, if one of them is an error
   */
  List<Diagnostic> render(Collection<HostRun> hosts, List<Diagnostic> known) {
    Map<HostName, List<Diagnostic>> problems = new ConcurrentSkipListMap<>();
    executor.runConcurrently(
        List.copyOf(hosts), host -> problems.put(host.name(), new HostRendering(host).problems()));
    Diagnostics all = new Diagnostics();
    all.addAll(
        distinct(
            Stream.concat(known.stream(), problems.values().stream().flatMap(List::stream))
                .toList(),
            known));
    all.throwIfErrors();
    return CertainFailures.first(all.all());
  }

  /** The rendering for one host. */
  private final class HostRendering {
    private final HostRun host;
    private final List<Diagnostic> problems = new ArrayList<>();
    private final PassedTasks before = new PassedTasks();

    /** Whether a task may have written files on the control machine, which later ones read. */
    private boolean mayHaveWrittenFiles;

    /** Whether a task may have ended the play before the next one. */
    private boolean mayHaveEnded;

    /** Whether the play has included tasks that are read only at their turn. */
    private boolean followsUnknownTasks;

    /** Whether an include has reached a limit; further ones are left to their turn. */
    private boolean includesWithoutEnd;

    private HostRendering(HostRun host) {
      this.host = host;
    }

    private List<Diagnostic> problems() {
      for (PlayTargets.PlayTarget target : targets) {
        if (target.hosts().contains(host)) {
          mayHaveEnded = false;
          followsUnknownTasks = false;
          for (TaskInstance task : target.tasks()) {
            if (runsHere(task, target)) {
              render(task);
            } else {
              before.add(task.potential());
            }
            mayHaveWrittenFiles |= writesLocalFiles(task, target);
          }
          if (target.play().gatherFacts()) {
            before.addVariable(HostVars.FACTS);
          }
        } else {
          // Later plays may read in hostvars what tasks of other hosts set.
          for (TaskInstance task : target.tasks()) {
            before.add(task.potential());
            if (task.potential().includes()) {
              before.addUnknown();
            }
            mayHaveWrittenFiles |= writesLocalFiles(task, target);
          }
        }
      }
      return problems;
    }

    private boolean writesLocalFiles(TaskInstance instance, PlayTargets.PlayTarget target) {
      Task task = instance.task();
      return task.has(ModuleTrait.READS_LOCAL_FILES)
          || (!preparer.isReadOnly(instance)
              && (task.inherited()
                      .options()
                      .delegateTo()
                      .filter(name -> name.toString().matches("localhost|127\\.0\\.0\\.1"))
                      .isPresent()
                  || localPlays.contains(target)));
    }

    private boolean runsHere(TaskInstance instance, PlayTargets.PlayTarget target) {
      return !instance.task().inherited().options().runOnce()
          || target.batches().stream().anyMatch(batch -> batch.getFirst().equals(host));
    }

    private void render(TaskInstance instance) {
      // What was read from files may be outdated at the task's turn.
      if (mayHaveWrittenFiles
          && (instance.play().varsFiles().isPresent()
              || !instance.task().location().includes().isEmpty())) {
        before.addUnknown();
      }
      for (PreparedTask.Item item :
          tasks
              .render(host, instance, Moment.ahead(before.variables(), isCertain(instance)))
              .items()) {
        switch (item) {
          case PreparedTask.Item.Invalid wrong -> report(instance, wrong.problems());
          case PreparedTask.Item.Ready(ModuleCall<?, ?> call)
              when instance.task().include().isPresent() ->
              include(call);
          case PreparedTask.Item.Deferred _ -> {
            if (instance.potential().includes()) {
              before.addUnknown();
              followsUnknownTasks |= !instance.task().has(ModuleTrait.INCLUDES_VARS);
            }
            mayHaveEnded |= instance.potential().ending() == TaskPotential.Ending.BY_REQUEST;
          }
          case PreparedTask.Item.Ready(ModuleCall<?, ?> call) ->
              mayHaveEnded |= call.endsPlay() && !instance.task().isGuarded();
          case PreparedTask.Item.Skipped _ -> {}
        }
      }
      before.add(instance.potential());
    }

    private void include(ModuleCall<?, ?> call) {
      if (includesWithoutEnd) {
        return;
      }
      try {
        call.instance().include(call, preparer).instances().forEach(this::render);
      } catch (BadInputException e) {
        report(call.instance(), e.diagnostics());
        includesWithoutEnd |= e.diagnostics().stream().anyMatch(TaskInstance::isEndless);
        if (includesWithoutEnd) {
          before.addUnknown();
        }
      }
    }

    /** Reports what is certain to be reached and certain to fail; the rest fails at its turn. */
    private void report(TaskInstance instance, List<Diagnostic> wrong) {
      if (AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(instance.task().language())
          && !mayHaveEnded
          && !instance.task().isGuarded()
          && (!before.maySetAny()
              || (instance.depth() == 0 && CertainFailures.isUnconditional(instance.task())))) {
        wrong.stream()
            .filter(ProblemKind::isUnsupported)
            .map(cause -> CertainFailures.of(cause.withContext(context(instance))))
            .map(failure -> followsUnknownTasks ? CertainFailures.afterInclude(failure) : failure)
            .forEach(problems::add);
      }
      if (isCertain(instance)) {
        wrong.stream()
            .filter(problem ->
                !mayHaveWrittenFiles
                    || !(ProblemKind.mayLackFile(problem)
                        || ProblemKind.FUNCTION_FAILED.matches(problem)))
            .map(problem -> problem.withContext(context(instance)))
            .map(problem ->
                AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(instance.task().language())
                        && LintRule.of(problem).isEmpty()
                    ? problem.asWarning()
                    : problem)
            .forEach(problems::add);
      }
    }

    private boolean isCertain(TaskInstance instance) {
      return !before.maySetAny() && !mayHaveEnded && !instance.task().isGuarded();
    }

    private String context(TaskInstance instance) {
      return "in task \"" + instance.task().name() + "\", for host " + host.name();
    }
  }

  /**
   * Keeps the first of equal problems, on several hosts or found before, and no warning about what
   * is an error.
   */
  private static List<Diagnostic> distinct(List<Diagnostic> problems, List<Diagnostic> known) {
    Set<List<Object>> errors =
        problems.stream()
            .filter(Diagnostic::isError)
            .map(p -> List.<Object>of(p.summary(), p.place()))
            .collect(Collectors.toSet());
    Map<List<Object>, Diagnostic> once = new LinkedHashMap<>();
    problems.stream()
        .filter(p -> p.isError() || !errors.contains(List.<Object>of(p.summary(), p.place())))
        .forEach(p ->
            once.merge(
                ProblemKind.identity(p).subList(0, 3),
                p,
                // The variables of a host improve the advice.
                (first, later) ->
                    !later.detail().equals(first.detail()) && known.contains(first)
                        ? later
                        : first));
    return List.copyOf(once.values());
  }
}
