package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.engine.vars.ConnectionRules;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Retry;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.Value;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds every problem of playbooks that can be found without a host. */
public final class StaticChecks {

  private final ModuleRegistry modules;
  private final Templates templates;
  private final boolean all;
  private final Set<Diagnostic> found = new LinkedHashSet<>();
  private final Set<String> playVariables = new HashSet<>();
  private boolean complete = true;

  /** The variables of roles, which all their tasks share. */
  private final Set<Value> checked = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * @param all whether to report also what a run may never reach, or may recover from
   */
  public StaticChecks(ModuleRegistry modules, Templates templates, boolean all) {
    this.modules = modules;
    this.templates = templates;
    this.all = all;
  }

  /** Returns each problem once, however many hosts and roles share its place. */
  public List<Diagnostic> check(List<Playbook> playbooks) {
    for (Playbook playbook : playbooks) {
      playbook.warnings().stream()
          .filter(warning ->
              !all
                  && (ProblemKind.IGNORED_VARIABLES.matches(warning)
                      || ProblemKind.PLUGINS_NOT_RUN.matches(warning)))
          .forEach(found::add);
      playbook.plays().forEach(this::check);
    }
    return eachOnce();
  }

  /** Checks playbooks that lack what could not be read, which may have been a handler. */
  public List<Diagnostic> checkReadable(List<Playbook> playbooks) {
    complete = false;
    check(playbooks);
    // Otherwise missing files are found when the tasks are rendered.
    playbooks.stream()
        .flatMap(playbook -> playbook.plays().stream())
        .forEach(play -> add(new NamedFiles(modules, play, templates.paths()).findMissing()));
    return eachOnce();
  }

  /** Checks tasks that are included while a play runs. */
  List<Diagnostic> check(TaskInstance.Included included) {
    // A later include may bring further handlers, so notifications are not checked.
    included.instances().forEach(each -> check(each.task(), each.play(), List.of(), false));
    included.handlers().forEach(each -> check(each.task(), each.play(), List.of(), false));
    return eachOnce();
  }

  /** The tasks of a block or a role share its keywords, and so their mistakes. */
  private List<Diagnostic> eachOnce() {
    Set<List<Object>> seen = new HashSet<>();
    return templates.skipped().remaining(List.copyOf(found), Place.NONE).stream()
        .filter(each -> seen.add(List.of(ProblemKind.identity(each), each.severity())))
        .toList();
  }

  private void check(Play play) {
    List.of(play.vars(), play.roleVars(), play.roleDefaults())
        .forEach(vars -> playVariables.addAll(vars.map().keySet()));
    play.tasks().stream()
        .flatMap(Task::withInnerTasks)
        .forEach(task -> playVariables.addAll(RunVars.variablesSetBy(task)));
    found.addAll(templates.check(play.hosts()));
    play.vars().get(TaskKind.VARIABLE).flatMap(TaskKind::problem).ifPresent(found::add);
    if (all || !AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(play.place().language())) {
      add(templates.check(play.vars()));
    }
    if (all) { // A host's own variables may override them.
      add(ConnectionRules.check(play.vars().map()));
    }
    play.rollout().serial().forEach(each -> found.addAll(templates.check(each)));
    List<TaskInstance> handlers = TaskInstance.of(play, play.handlers());
    // An include may bring the handlers of a role.
    boolean allHandlers =
        complete
            && play.tasks().stream()
                .noneMatch(
                    task -> task.include().isPresent() && !task.has(ModuleTrait.INCLUDES_VARS));
    play.writtenTasks().forEach(task -> check(task, play, handlers, allHandlers));
  }

  /**
   * @param allHandlers whether there are no other handlers
   */
  private void check(Task task, Play play, List<TaskInstance> handlers, boolean allHandlers) {
    // Also in Ansible content: the protection that its author relies on would be missing.
    TaskKind.written(task).flatMap(TaskKind::problem).ifPresent(found::add);
    if (AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(task.language()) && !all) {
      return;
    }
    Diagnostics problems = new Diagnostics();
    problems.addAll(defects(task, modules));
    Optional<ModuleRegistry.RegisteredModule<?, ?>> entry = modules.find(task.module());
    if (entry.isPresent() && (all || !task.isGuarded())) {
      problems.addAll(
          OriginalModule.explain(
              task,
              entry
                  .get()
                  .reader()
                  .check(
                      task.args(),
                      task.location().module(),
                      DelegatedCopy.of(task, entry.get().module()).args()),
              modules));
      Stream.concat(expressions(task), entry.get().reader().expressions(task.args()).stream())
          .forEach(value -> problems.addAll(templates.checkExpression(value)));

      if (all || task.inherited().when().stream().allMatch(WhenCondition::isTrue)) {
        Stream.concat(templates(task), ofRole(task).filter(checked::add))
            .forEach(value -> problems.addAll(templates.check(value)));
      }
    }
    templates(task)
        .forEach(
            value -> problems.addAll(templates.checkJinja(value, name -> isVariable(name, task))));
    // Only a rendering shows whether a variable of the role is used.
    ofRole(task)
        .flatMap(value -> templates.checkJinja(value, name -> isVariable(name, task)).stream())
        .filter(problem -> all || !problem.isError())
        .forEach(problems::add);
    problems.addAll(
        new MisreadValues(templates.skipped())
            .in(task, new NamedFiles(modules, play, templates.paths())));
    if (allHandlers) {
      checkNotifications(task, handlers, problems);
    }
    for (Diagnostic problem :
        templates.skipped().remaining(problems.all(), task.location().place())) {
      String context = "in task \"" + task.name() + "\"";
      Diagnostic located =
          problem.context().isEmpty() || problem.context().startsWith(context)
              ? problem.withContext(context)
              : new Diagnostic(
                  problem.severity(),
                  problem.summary(),
                  problem.place(),
                  context + ", " + problem.context(),
                  problem.detail());
      found.add(
          AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(task.language())
              ? located.asWarning()
              : located);
    }
  }

  /** Adds problems; those in Ansible content matter only when a host reaches them. */
  private void add(List<Diagnostic> problems) {
    problems.forEach(each ->
        found.add(
            AnsibleRule.ERRORS_WHEN_REACHED.appliesTo(each.place().language())
                ? each.asWarning()
                : each));
  }

  /** Returns why a task cannot run on any host, regardless of its arguments. */
  static List<Diagnostic> defects(Task task, ModuleRegistry modules) {
    Diagnostics problems = new Diagnostics();
    problems.addAll(task.inherited().defects());
    TaskKind.written(task).flatMap(TaskKind::problem).ifPresent(problems::add);
    if (!problems.hasErrors() && modules.find(task.module()).isEmpty()) {
      problems.addError(
          Unsupported.UNKNOWN_MODULE,
          task.location().module(),
          "There is no module \"%s\".%s\nTo see all modules, run:\n    plumb doc"
              .formatted(task.module(), DidYouMean.suggestion(task.module(), modules.names())));
    }

    return problems.all();
  }

  private boolean isVariable(String name, Task task) {
    return playVariables.contains(name)
        || task.inherited().vars().get(name).isPresent()
        || task.inherited().connection().get(name).isPresent()
        || task.loop().filter(loop -> loop.itemVar().equals(name)).isPresent();
  }

  private static Stream<Value> templates(Task task) {
    return Stream.of(
            Stream.of(task.name(), task.inherited().vars(), task.inherited().connection()),
            task.has(ModuleTrait.TAKES_EXPRESSIONS)
                ? Stream.<Value>empty()
                : Stream.of(task.args()),
            task.loop().stream()
                .flatMap(loop ->
                    Stream.of(Optional.of(loop.over()), loop.label(), loop.pause())
                        .flatMap(Optional::stream)),
            task.inherited().options().delegateTo().stream(),
            task.location().rollingBlocks().stream()
                .flatMap(block -> block.serial().orElseThrow().sizes().stream()),
            task.inherited().environment().stream())
        .flatMap(values -> values);
  }

  private static Stream<Value> expressions(Task task) {
    return Stream.of(
            task.inherited().when().stream().map(WhenCondition::expression),
            task.changedWhen().stream().flatMap(List::stream),
            task.failedWhen().stream().flatMap(List::stream),
            task.loop().stream().flatMap(loop -> loop.breakWhen().stream()),
            task.retry().map(Retry::until).stream().flatMap(List::stream),
            task.inherited().ignoreErrors().stream(),
            task.inherited().noLog().stream(),
            task.inherited().become().become().stream())
        .flatMap(values -> values);
  }

  private static void checkNotifications(
      Task task, List<TaskInstance> handlers, Diagnostics problems) {
    if (handlers.stream().anyMatch(handler -> isTemplate(handler.task().name()))) {
      return;
    }
    for (Value name : task.notifies()) {
      if (!isTemplate(name)
          && handlers.stream().noneMatch(handler -> answersTo(name.toString(), handler))) {
        problems.add(unknownHandler(name.toString(), task, handlers));
      }
    }
  }

  private static boolean isTemplate(Value name) {
    return name instanceof Value.Text text
        && text.template()
        && text.place().language().hasInterpolation(text.text());
  }

  private static boolean answersTo(String name, TaskInstance handler) {
    return handler.isCalled(name, writtenName(handler)) || handler.task().listen().contains(name);
  }

  private static String writtenName(TaskInstance handler) {
    return handler.task().name().toString();
  }

  /** The problem of a task that notifies a handler that does not exist. */
  public static Diagnostic unknownHandler(String name, Task task, List<TaskInstance> handlers) {
    List<String> known =
        handlers.stream()
            .flatMap(handler ->
                Stream.concat(Stream.of(writtenName(handler)), handler.task().listen().stream()))
            .toList();
    return Diagnostic.error(
        "Unknown handler",
        task.location().place(),
        "No handler of this play has the name \"%s\" or listens to it.%s"
            .formatted(name, DidYouMean.suggestion(name, known)));
  }

  private static Stream<Value> ofRole(Task task) {
    return task.location().role().stream()
        .flatMap(role -> Stream.of(role.defaults(), role.vars(), role.params()));
  }
}
