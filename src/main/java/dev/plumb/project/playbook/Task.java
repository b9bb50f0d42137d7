package dev.plumb.project.playbook;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One task: the arguments of a module and the keywords around them, not rendered.
 *
 * @param name as written, possibly with templates; default: the module's name
 * @param module the key that names the module, without {@code ansible.builtin.}
 * @param args the module's value: a mapping, or a text for free-form modules and {@code k=v} pairs
 * @param traits what the module declares about the task
 * @param loop the items to run it for
 * @param register the variable that stores the result
 * @param projections the variables that are computed from the result, with their expressions. If
 *     present, {@code register} is {@link #CURRENT}
 * @param changedWhen expressions that must all be true for the task to count as changed; default:
 *     the module decides
 * @param failedWhen expressions that must all be true for the task to count as failed; default: the
 *     module decides
 * @param listen for a handler: additional names that notify it
 * @param declaredReadOnly whether the playbook sets both {@code changed_when: false} and {@code
 *     check_mode: false}: the task may then run ahead, and in a check
 * @param include the tasks to include when it runs
 */
public record Task(
    Value name,
    String module,
    Value args,
    Set<ModuleTrait> traits,
    Set<TaskFlag> flags,
    Location location,
    Inherited inherited,
    Optional<Loop> loop,
    Optional<String> register,
    Optional<Value.Entries> projections,
    Optional<List<Value>> changedWhen,
    Optional<List<Value>> failedWhen,
    Optional<Retry> retry,
    List<String> listen,
    boolean declaredReadOnly,
    Optional<Include> include) {

  /** The variable through which the expressions of a task reach its results. */
  public static final String CURRENT = "_task";

  /** Creates a task that has only a module and its arguments. */
  public static Task plain(
      String module,
      Value args,
      Place place,
      ModuleRegistry modules,
      Set<String> tags,
      String folder) {
    return new Task(
        Value.text(module),
        module,
        args,
        modules.traits(module, args),
        Set.of(),
        new Location(place, place, Optional.empty(), folder, List.of()),
        Inherited.ofTags(tags),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        false,
        Optional.empty());
  }

  /** Returns the names of the variables that get the result, or are computed from it. */
  public Set<String> registeredNames() {
    Set<String> names = new LinkedHashSet<>();
    register.ifPresent(names::add);
    projections.ifPresent(all -> names.addAll(all.map().keySet()));
    return names;
  }

  /** Returns the names of the variables that the task sets on its host, as written. */
  public Set<String> variablesSet() {
    Set<String> names = registeredNames();
    if (traits.contains(ModuleTrait.SETS_VARIABLES) && args instanceof Value.Entries facts) {
      names.addAll(facts.map().keySet());
    }
    return names;
  }

  /** Returns the names of handlers, possibly with templates. */
  public List<Value> notifies() {
    return inherited.notifies();
  }

  /**
   * Returns whether the playbook provides for a failure of the task, or runs it only after a
   * failure. Then a mistake in it does not end the run before it begins.
   */
  public boolean isGuarded() {
    return inherited.ignoreErrors().filter(value -> !value.equals(Value.bool(false))).isPresent()
        || location.blocks().stream()
            .anyMatch(each ->
                switch (each.part()) {
                  case BLOCK -> each.block().hasRescue();
                  case RESCUE -> true;
                  case ALWAYS -> false;
                });
  }

  /**
   * Returns whether the task is Ansible content. As in Ansible, a mistake in it matters only on a
   * host that reaches it.
   */
  public boolean isAnsible() {
    return language() == Language.JINJA2;
  }

  public Language language() {
    return location.place().language();
  }

  /** Returns the same task with another name and other keywords. */
  public Task named(String otherName, Inherited keywords) {
    return new Task(
        Value.text(otherName),
        module,
        args,
        traits,
        flags,
        location,
        keywords,
        loop,
        register,
        projections,
        changedWhen,
        failedWhen,
        retry,
        listen,
        declaredReadOnly,
        include);
  }

  /** Returns the same task with the tag {@code always}. */
  public Task selectedAlways() {
    return with(location, flags, inherited.withTags(Set.of("always")), include, listen);
  }

  /** Returns the same task, which fails with these errors when a host reaches it. */
  public Task withDefects(List<Diagnostic> defects) {
    return with(location, flags, inherited.withDefects(defects), include, listen);
  }

  /** Returns whether the task's module declares a trait for it. */
  public boolean has(ModuleTrait trait) {
    return traits.contains(trait);
  }

  public boolean has(TaskFlag flag) {
    return flags.contains(flag);
  }

  /** Returns whether the module's result is used: a variable keeps it, or it is printed. */
  public boolean readsResult() {
    return register.isPresent() || has(TaskFlag.PRINTS_RESULT);
  }

  /** Returns whether no outcome counts as changed. */
  public boolean neverChanges() {
    return isFalse(changedWhen);
  }

  /** Returns whether no outcome of its module counts as failed. */
  public boolean neverFails() {
    return isFalse(failedWhen);
  }

  private static boolean isFalse(Optional<List<Value>> conditions) {
    return conditions.stream()
        .flatMap(List::stream)
        .anyMatch(c -> c instanceof Value.Bool(boolean truth, _) && !truth);
  }

  /** Returns the same task with another flag. */
  public Task with(TaskFlag flag) {
    Set<TaskFlag> more = new HashSet<>(flags);
    more.add(flag);
    return with(location, more, inherited, include, listen);
  }

  /** Returns the same task with an include. */
  public Task withInclude(Include other) {
    return with(location, flags, inherited, Optional.of(other), listen);
  }

  /** Returns the same task, which as a handler has another name that notifies it. */
  public Task listeningTo(String topic) {
    List<String> all = new ArrayList<>(listen);
    all.add(topic);
    return with(location, flags, inherited, include, all);
  }

  /** Returns the same task with additional variables, which its own override. */
  public Task withOuterVars(Map<String, Value> outer) {
    return outer.isEmpty()
        ? this
        : with(
            location,
            flags,
            inherited.withVars(
                Value.map(outer).overriddenBy(inherited.vars()),
                Value.map(outer).overriddenBy(inherited.params()),
                inherited.connection()),
            include,
            listen);
  }

  /** Returns the same task with the variables that the looped includes around it have passed. */
  public Task withBindings(Map<String, Inherited.Binding> bindings) {
    return bindings.isEmpty()
        ? this
        : with(location, flags, inherited.withBindings(bindings), include, listen);
  }

  /** Returns the tasks that are written in it, if it stands for a block with a loop. */
  public List<Task> innerTasks() {
    return include.map(Include::writtenTasks).orElse(List.of());
  }

  /** Returns it with its {@link #innerTasks}, at any depth. */
  public Stream<Task> withInnerTasks() {
    return Stream.concat(Stream.of(this), innerTasks().stream().flatMap(Task::withInnerTasks));
  }

  /** Returns whether it includes a role that is read during the run. */
  public boolean includesRole() {
    return has(ModuleTrait.INCLUDES_ROLE);
  }

  /** Returns whether both come from the same lines, as in two uses of a role. */
  public boolean isWrittenAt(Task other) {
    return location.place().toString().equals(other.location.place().toString());
  }

  /** Returns the same task with only the variables that an include around it sees. */
  public Task in(WhenCondition.IncludeScope scope) {
    Location at =
        new Location(
            location.place(),
            location.module(),
            scope.role(),
            location.folder(),
            location.blocks(),
            location.includes());
    return with(
        at,
        flags,
        inherited.withVars(scope.vars(), scope.params(), inherited.connection()),
        include,
        listen);
  }

  /** Returns the same task as a part of an include. */
  public Task within(EarlyRead<Include.IncludedTasks> outer) {
    Location at =
        new Location(
            location.place(),
            location.module(),
            location.role(),
            location.folder(),
            location.blocks(),
            Stream.concat(Stream.of(outer), location.includes().stream()).toList());
    return with(at, flags, inherited, include, listen);
  }

  private Task with(
      Location otherLocation,
      Set<TaskFlag> otherFlags,
      Inherited otherInherited,
      Optional<Include> otherInclude,
      List<String> otherListen) {
    return new Task(
        name,
        module,
        args,
        traits,
        otherFlags,
        otherLocation,
        otherInherited,
        loop,
        register,
        projections,
        changedWhen,
        failedWhen,
        retry,
        otherListen,
        declaredReadOnly,
        otherInclude);
  }

  public boolean isRepeatable() {
    return inherited().options().retry() == ExecutionOptions.Repetition.SAFE;
  }
}
