package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.module.internal.Restarting;
import dev.plumb.module.internal.StoresData;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.shell.Restarts;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the change of a call can be taken back. This class alone decides that. */
public enum TaskKind {
  /** It changes nothing. */
  READ_ONLY,
  /** An undo runs it again, as a restart or a build. */
  REPEATABLE,
  /** No automatic undo takes it back, as a revocation. */
  PERMANENT,
  /** No automatic undo goes back across it. */
  MIGRATION,
  /** A module's change. Its undo scope says what an undo restores. */
  MANAGED,
  /** A module's change that former files may not fit: a package, an account or a database. */
  BINDING,
  /** A command of which plumb knows nothing. It is neither taken back nor repeated. */
  UNKNOWN;

  /** The variable by which an author states one of the first four. */
  public static final String VARIABLE = "plumb_kind";

  private static final Pattern INTERPOLATION = Pattern.compile("\\$\\{[^{}]*}|\\{\\{[^{}]*}}");

  private static final List<TaskKind> DECLARABLE =
      List.of(READ_ONLY, REPEATABLE, PERMANENT, MIGRATION);

  public static <S extends Record, T> TaskKind of(ModuleCall<S, T> call) {
    TaskKind own = ofModule(call);
    // A block or a role also has files, which an undo must restore, and tests.
    return declared(call.instance())
        .filter(kind ->
            own != READ_ONLY
                && (kind == PERMANENT
                    || kind == MIGRATION
                    || own == UNKNOWN
                    || call.module() instanceof OpaqueModule
                    || (kind == REPEATABLE && (call.instance().isHandler() || !call.mayManage()))))
        .orElse(own);
  }

  /** Returns the kind of a task whose arguments a check cannot render. */
  public static TaskKind ofUnrendered(TaskInstance instance) {
    Task task = instance.task();
    if (!task.has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return declared(instance).orElse(MANAGED);
    }
    String line =
        task.args() instanceof Value.Entries args
            ? args.get("cmd").map(Value::toString).orElse("")
            : task.args().toString();
    return declared(instance)
        .orElse(
            Restarts.isAllOf(INTERPOLATION.matcher(line).replaceAll("word"))
                ? REPEATABLE
                : UNKNOWN);
  }

  /** Returns whether a call reads, waits, or has {@code changed_when: false} for a command. */
  public static boolean isTest(ModuleCall<?, ?> call) {
    return switch (of(call)) {
      case READ_ONLY -> true;
      case UNKNOWN -> call.instance().task().neverChanges();
      case MANAGED -> call.instance().task().neverChanges() && !call.mayManage();
      case REPEATABLE, PERMANENT, MIGRATION, BINDING -> false;
    };
  }

  private static <S extends Record, T> TaskKind ofModule(ModuleCall<S, T> call) {
    if (call.hasReadOnlyModule()
        || call.query() != Query.NONE
        || call.module() instanceof ChangesNothing
        || (call.spec() instanceof ChangesNothing.ByArguments spec && spec.changesNothing())
        || (call.module() instanceof TaskModule<S, T> module && module.onlyReads(call.spec()))) {
      return READ_ONLY;
    }
    if (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return Restarts.isAllOf(call.commandLine()) ? REPEATABLE : UNKNOWN;
    }
    if (call.spec() instanceof Restarting spec && spec.restarts()) {
      return REPEATABLE;
    }
    Footprint footprint = call.footprint();
    // A module of Ansible may change anything, and the state of a cluster is a database too.
    return call.module() instanceof OpaqueModule
            || call.module() instanceof StoresData
            || (call.module() instanceof ClusterModule
                && !(call.module() instanceof IndependentHosts))
            || footprint.reach() == Footprint.Reach.INSTALLS_PACKAGES
            || footprint.resources().stream()
                .filter(ResourceUse::manages)
                .map(use -> use.resource().kind())
                .anyMatch(List.of(Resource.PACKAGE, Resource.USER, Resource.GROUP)::contains)
        ? BINDING
        : MANAGED;
  }

  /** Returns the kind that the playbook states for a task, or that its order to HAProxy has. */
  public static Optional<TaskKind> declared(TaskInstance instance) {
    Task task = instance.task();
    return declared(task)
        .or(() -> instance.play().vars().get(VARIABLE).flatMap(TaskKind::named))
        .or(() ->
            BalancerOrder.LEAVE.is(task) || BalancerOrder.RETURN.is(task)
                ? Optional.of(REPEATABLE)
                : Optional.empty());
  }

  static Optional<TaskKind> declared(Task task) {
    return written(task).flatMap(TaskKind::named);
  }

  /** Unlike other variables, the innermost one holds, and that of a role only for its own tasks. */
  static Optional<Value> written(Task task) {
    return task.inherited()
        .vars()
        .get(VARIABLE)
        .or(() -> task.inherited().params().get(VARIABLE))
        .or(() ->
            task.location().role().stream()
                .flatMap(Role::withParents)
                .flatMap(role -> Stream.of(role.params(), role.vars(), role.defaults()))
                .flatMap(level -> level.get(VARIABLE).stream())
                .findFirst());
  }

  private static Optional<TaskKind> named(Value word) {
    return DECLARABLE.stream().filter(kind -> kind.word().equals(word.toString())).findFirst();
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns why a value of the variable is no kind. */
  static Optional<Diagnostic> problem(Value word) {
    List<String> words = DECLARABLE.stream().map(TaskKind::word).toList();
    return named(word).isPresent()
        ? Optional.empty()
        : Optional.of(
            Diagnostic.error(
                "Unknown kind of task",
                word.place(),
                "%s must be one of these words, without a template: %s.%s"
                    .formatted(
                        VARIABLE,
                        String.join(", ", words),
                        DidYouMean.suggestion(word.toString(), words))));
  }
}
