package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Include;
import dev.plumb.project.playbook.Inherited;
import dev.plumb.project.playbook.Loop;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.RoleUse;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task at its position in a run: a role that is used twice has two instances of each task.
 * Compared by identity.
 */
public final class TaskInstance {

  private static final int MAX_DEPTH = 50;

  /** Below one task of a play. Each level of includes multiplies those below it. */
  private static final int MAX_NESTED = 50_000;

  private static final Pattern NO_NAME = Pattern.compile("\\W+");

  private final Play play;
  private final Task task;
  private final TaskPotential potential;
  private final int depth;
  private final boolean isHandler;
  private final @Nullable TaskInstance parent;
  private final Position position;

  /** The include that has added this handler to the play during the run. */
  private @Nullable TaskInstance addedBy;

  private volatile boolean includesNoLog;

  /** Counts the includes within includes below the same task of the play. */
  private final AtomicInteger nested;

  /** The variables of the loops of all includes around it. */
  private final Map<String, Value> outerVars;

  /** The included tasks by what was included. */
  private final Map<Object, Included> included = new ConcurrentHashMap<>();

  /** The files that have passed the static checks for an item of its loop. */
  private final Set<Map<String, String>> checked = ConcurrentHashMap.newKeySet();

  private final Queue<Task> unselected = new ConcurrentLinkedQueue<>();

  /** Included tasks, and the handlers of their roles. */
  public record Included(List<TaskInstance> instances, List<TaskInstance> handlers) {}

  /**
   * Where an instance is in its play. Unlike the variables of its includes, it is the same in each
   * run.
   *
   * @param item of the loop of the include
   * @param number among the tasks of the play or of the include
   */
  record Position(Optional<Position> include, int item, int number) {

    static Position of(int number) {
      return new Position(Optional.empty(), 0, number);
    }
  }

  TaskInstance(Play play, Task task) {
    this(play, task, 0, new AtomicInteger(), Map.of(), false, null, Position.of(0));
  }

  private TaskInstance(
      Play play,
      Task task,
      int depth,
      AtomicInteger nested,
      Map<String, Value> outerVars,
      boolean isHandler,
      @Nullable TaskInstance parent,
      Position position) {
    this.position = position;
    this.parent = parent;
    this.isHandler = isHandler;
    this.nested = nested;
    this.outerVars = outerVars;
    this.depth = depth;
    this.play = play;
    this.task = task;
    this.potential = TaskPotential.of(task);
  }

  public static List<TaskInstance> of(Play play, List<Task> tasks) {
    return numbered(play, tasks, false);
  }

  public static List<TaskInstance> ofHandlers(Play play, List<Task> handlers) {
    return numbered(play, handlers, true);
  }

  private static List<TaskInstance> numbered(Play play, List<Task> tasks, boolean areHandlers) {
    return IntStream.range(0, tasks.size())
        .mapToObj(i ->
            new TaskInstance(
                play,
                tasks.get(i),
                0,
                new AtomicInteger(),
                Map.of(),
                areHandlers,
                null,
                Position.of(i)))
        .toList();
  }

  public Play play() {
    return play;
  }

  /** Returns the path of the file that has its play. */
  public String playbook() {
    return play.place().source().name();
  }

  /** Returns whether a task that it has included so far, at any depth, may have {@code no_log}. */
  public boolean includesNoLog() {
    return includesNoLog;
  }

  /** Returns the index of the item for which the include around it has added it. */
  public int itemOfInclude() {
    return position.item();
  }

  /** Returns a text that no other instance of its play has, and that is the same in each run. */
  public String identity() {
    return Canonical.text(List.of(task.location().place().toString(), position));
  }

  public Task task() {
    return task;
  }

  /** Returns whether one host runs it for all. */
  public boolean runsOnce() {
    return task.inherited().options().runOnce()
        || task.has(ModuleTrait.ADDS_HOST)
        || task.has(ModuleTrait.ASKS_USER);
  }

  /** Returns the loop variables for an item. */
  public Map<String, Value> loopVars(int index, Optional<Value> item) {
    Map<String, Value> local = new LinkedHashMap<>();
    task.loop()
        .ifPresent(loop -> {
          item.ifPresent(value -> local.put(loop.itemVar(), value));
          local.put("ansible_loop_var", Value.text(loop.itemVar()));
          loop.indexVar()
              .ifPresent(name -> {
                local.put(name, Value.number(index));
                local.put("ansible_index_var", Value.text(name));
              });
        });
    return local;
  }

  /**
   * Reads the tasks that a call of it includes, and checks them like those of a playbook. Reads
   * them once, however many hosts include them.
   *
   * @throws BadInputException with all problems of the included tasks
   */
  public Included include(ModuleCall<?, ?> call, Preparer preparer) {
    List<TaskInstance> instances = new ArrayList<>();
    List<TaskInstance> handlers = new ArrayList<>();
    for (Effect effect : call.effects()) {
      if (effect instanceof Effect.ReadInclude(Map<String, String> what)) {
        Included found = include(what, call, preparer);
        instances.addAll(found.instances());
        handlers.addAll(found.handlers());
      }
    }
    return new Included(instances, handlers);
  }

  private Included include(Map<String, String> what, ModuleCall<?, ?> call, Preparer preparer) {
    if (depth == MAX_DEPTH) {
      throw new BadInputException(
          ProblemKind.INCLUDE_CYCLE.summary(),
          task.location().module(),
          "Includes are nested %d levels deep. Check whether this task includes itself."
              .formatted(MAX_DEPTH));
    }
    return included.computeIfAbsent(
        key(what, call),
        _ -> {
          if (depth > 0 && nested.incrementAndGet() > MAX_NESTED) {
            throw new BadInputException(
                ProblemKind.TOO_MANY_INCLUDES.summary(),
                task.location().module(),
                "The includes below one task include more than 50,000 further files. Check their"
                    + " loops, which multiply each other.");
          }
          Map<String, Value> loopVars = new LinkedHashMap<>(outerVars);
          loopVars.putAll(call.loopVars());
          // For each item: blocks and the conditions of includes are compared by identity.
          Included read =
              instances(
                  task.include().orElseThrow().read(what),
                  loopVars,
                  bindings(loopVars),
                  depth + 1,
                  call.index(),
                  preparer);
          if (!checked.contains(what)) {
            preparer.admit(read);
            checked.add(what);
          }
          if (what.getOrDefault("public", "").equals("true")) {
            preparer
                .inputs()
                .addPublicRoles(play, read.instances().stream().map(TaskInstance::task).toList());
          }
          return read;
        });
  }

  /** Binds its own variables to an item, because an included task may have a loop too. */
  private Map<String, Inherited.Binding> bindings(Map<String, Value> loopVars) {
    Map<String, Inherited.Binding> all = new HashMap<>(task.inherited().bindings());
    if (task.loop().isPresent()) {
      Map<String, Value> own = task.include().orElseThrow().vars().map();

      own.forEach((name, written) -> all.put(name, new Inherited.Binding(written, loopVars)));
    }
    return all;
  }

  /**
   * Reads an include around it again, whose files have changed.
   *
   * @throws BadInputException with all problems of the included tasks
   */
  public Included readAgain(EarlyRead<Include.IncludedTasks> include, Preparer preparer) {
    Included read =
        instances(include.readAgain(), outerVars, task.inherited().bindings(), depth, -1, preparer);
    preparer.admit(read);
    return read;
  }

  private Included instances(
      Include.IncludedTasks found,
      Map<String, Value> loopVars,
      Map<String, Inherited.Binding> bindings,
      int level,
      int item,
      Preparer preparer) {
    preparer.inputs().addRoleVariables(play, found.roleDefaults(), found.roleVars());
    found.tasks().stream().filter(each -> !preparer.isSelected(each)).forEach(unselected::add);
    if (found.tasks().stream()
        .flatMap(each -> each.inherited().noLog().stream())
        .anyMatch(value -> !value.toString().matches("(?i)false|no|off|0"))) {
      Stream.concat(Stream.of(this), includes()).forEach(each -> each.includesNoLog = true);
    }
    Position outside = new Position(Optional.of(position), item, 0);
    return new Included(
        IntStream.range(0, found.tasks().size())
            .filter(i -> isHandler || preparer.isSelected(found.tasks().get(i)))
            .mapToObj(i ->
                new TaskInstance(
                    play,
                    found.tasks().get(i).withOuterVars(loopVars).withBindings(bindings),
                    level,
                    nested,
                    loopVars,
                    isHandler,
                    level > depth ? this : parent,
                    new Position(outside.include(), item, i)))
            .toList(),
        handlers(found.handlers(), loopVars, bindings, outside));
  }

  private List<TaskInstance> handlers(
      List<Task> found,
      Map<String, Value> loopVars,
      Map<String, Inherited.Binding> bindings,
      Position at) {
    Set<List<RoleUse>> withItem =
        found.stream()
            .filter(each -> !loopVars.isEmpty() && mayUse(each, loopVars.keySet()))
            .map(TaskInstance::roleUses)
            .collect(Collectors.toSet());
    return found.stream()
        .map(each ->
            withItem.contains(roleUses(each))
                ? handler(each.withOuterVars(loopVars).withBindings(bindings), loopVars, this, at)
                : handler(each, Map.of(), this, at))
        .toList();
  }

  private TaskInstance handler(
      Task handler, Map<String, Value> loopVars, @Nullable TaskInstance include, Position at) {
    TaskInstance made =
        new TaskInstance(play, handler, 0, new AtomicInteger(), loopVars, true, null, at);
    made.addedBy = include;
    return made;
  }

  /** Returns a new instance of this handler, for another run of its play. */
  public TaskInstance copyOfHandler() {
    return handler(task, outerVars, addedBy, position);
  }

  /** Discards what it has included before its turn, if that was an empty file. */
  public void forgetEmptyIncludes() {
    included.values().removeIf(each -> each.instances().isEmpty());
  }

  /** Returns whether it is a handler, or included by one. Tags do not select these. */
  public boolean isHandler() {
    return isHandler;
  }

  /** Returns whether it is a task, not a handler, of a play or block with {@code serial}. */
  public boolean isInBatch() {
    return !isHandler
        && !(play.rollout().serial().isEmpty() && task.location().rollingBlocks().isEmpty());
  }

  /** Returns whether a problem of {@link #include} would recur in all neighbouring includes. */
  public static boolean isEndless(Diagnostic problem) {
    return ProblemKind.INCLUDE_CYCLE.matches(problem)
        || ProblemKind.TOO_MANY_INCLUDES.matches(problem);
  }

  /** Returns whether a handler may use an item. Otherwise one handler serves all items. */
  private static boolean mayUse(Task handler, Set<String> loopVars) {
    List<Value> written =
        new ArrayList<>(List.of(handler.name(), handler.args(), handler.inherited().vars()));
    written.addAll(handler.inherited().environment());
    handler.loop().map(Loop::over).ifPresent(written::add);
    roleUses(handler).forEach(use -> written.add(use.variables()));
    handler
        .location()
        .role()
        .ifPresent(role -> written.addAll(List.of(role.defaults(), role.vars())));
    Set<String> words = new HashSet<>();
    Value.list(written)
        .forEachScalar(each -> {
          if (each instanceof Value.Text text && text.template()) {
            words.addAll(List.of(NO_NAME.split(text.text())));
          }
        });
    return !Collections.disjoint(words, loopVars)
        || handler.location().role().filter(role -> !role.params().map().isEmpty()).isPresent();
  }

  /** Returns the uses of the roles around it, outermost first. */
  public List<RoleUse> roleUses() {
    return roleUses(task);
  }

  private static List<RoleUse> roleUses(Task task) {
    return task.location().role().map(Role::uses).orElse(List.of());
  }

  /** Returns what the handlers of one use of a role have in common. */
  public List<Object> use() {
    return List.of(roleUses(), outerVars);
  }

  public Map<String, Value> outerVars() {
    return outerVars;
  }

  /** Returns how many uses of roles are around both tasks. */
  public int sharedUses(TaskInstance other) {
    int first = Arrays.mismatch(roleUses().toArray(), other.roleUses().toArray());
    return first < 0 ? roleUses().size() : first;
  }

  /** Returns whether this handler is for the item of a loop around a task. */
  public boolean hasItemOf(TaskInstance other) {
    return !outerVars.isEmpty()
        && Stream.concat(Stream.of(other), other.includes())
            .anyMatch(each -> each.outerVars.equals(outerVars));
  }

  public boolean isAddedDuringRun() {
    return addedBy != null;
  }

  /** Returns the include that has brought both this handler and a task, for any of its items. */
  public Optional<TaskInstance> includeSharedWith(TaskInstance other) {
    return Optional.ofNullable(addedBy)
        .filter(include -> include == other.addedBy || other.includes().anyMatch(include::equals));
  }

  /** Returns its task with the variables of an include around it. */
  Task in(WhenCondition.IncludeScope scope) {
    return task.in(scope).withOuterVars(outerVars);
  }

  /** Returns the variables that all hosts get if it runs once. */
  public Collection<String> sharedVariables() {
    return task.inherited().options().delegateFacts()
        ? task.registeredNames()
        : potential.variables();
  }

  /** Returns the variable for its result on a host: none in an include that was skipped there. */
  public Optional<String> register(HostVars host) {
    return task.register().filter(_ -> IncludeConditions.areMet(task, host).orElse(true));
  }

  /** As in Ansible, equal items of a loop include their tasks again. */
  private static Object key(Map<String, String> what, ModuleCall<?, ?> call) {
    return List.of(what, call.index(), call.loopVars());
  }

  /** Returns the tasks that a call of it has included already. */
  public List<List<TaskInstance>> included(ModuleCall<?, ?> call) {
    List<List<TaskInstance>> known = new ArrayList<>();
    for (Effect effect : call.effects()) {
      if (effect instanceof Effect.ReadInclude(Map<String, String> what)) {
        Included found = included.get(key(what, call));
        if (found != null) {
          known.add(found.instances());
        }
      }
    }
    return known;
  }

  /** Returns whether an equal use of the same role has brought the same task. */
  public boolean isRepeatOf(TaskInstance known) {
    return known.task().isWrittenAt(task)
        && known.task().inherited().connection().equals(task().inherited().connection())
        && known.task().inherited().vars().equals(task().inherited().vars())
        && known.roleUses().equals(roleUses())
        // A host may have skipped the include of the known one.
        && known.task().inherited().when().stream()
            .allMatch(each -> each.isTrue() || task.inherited().when().contains(each));
  }

  /** Returns this instance and everything that it has included. */
  public Stream<TaskInstance> withIncluded() {
    return Stream.concat(
        Stream.of(this),
        included.values().stream()
            .flatMap(each -> each.instances().stream())
            .flatMap(TaskInstance::withIncluded));
  }

  public TaskPotential potential() {
    return potential;
  }

  /**
   * Returns whether a notification names this handler.
   *
   * @param ownName its name as rendered
   */
  public boolean isCalled(String notification, String ownName) {
    return notification.equals(ownName)
        || task.location()
            .role()
            .filter(role ->
                notification.endsWith(ownName)
                    && role.qualify(ownName).anyMatch(notification::equals))
            .isPresent();
  }

  /** Returns whether the includes around it hold on a host; empty if they have not begun there. */
  public Optional<Boolean> isIncludedOn(HostVars host) {
    return IncludeConditions.areMet(task, host);
  }

  /** Returns the number of includes around it that were read during the run. */
  public int depth() {
    return depth;
  }

  /** Returns the includes around it that were read during the run. */
  public Stream<TaskInstance> includes() {
    return parent == null ? Stream.empty() : Stream.concat(Stream.of(parent), parent.includes());
  }

  /** Returns the innermost of them, or the include that has added this handler. */
  public Optional<TaskInstance> includedBy() {
    return Optional.ofNullable(parent == null ? addedBy : parent);
  }

  /** Returns the items of their loops. */
  public Stream<Value> outerItems() {
    return includes()
        .flatMap(each -> each.task.loop().stream())
        .flatMap(loop -> Stream.ofNullable(outerVars.get(loop.itemVar())));
  }

  /**
   * Returns its task and those that it has included, also if the tags leave them out.
   *
   * @param hasRun selects what one host has included: others may have taken other files and items
   */
  public Stream<Task> tasks(Predicate<TaskInstance> hasRun) {
    return Stream.of(
            Stream.of(task),
            unselected.stream(),
            included.values().stream()
                .map(Included::instances)
                .filter(all ->
                    all.stream()
                        .anyMatch(each ->
                            hasRun.test(each)
                                || each.runsOnce()
                                || each.task.has(ModuleTrait.CONTROLS_PLAY)))
                .flatMap(List::stream)
                .flatMap(each -> each.tasks(hasRun)))
        .flatMap(each -> each);
  }
}
