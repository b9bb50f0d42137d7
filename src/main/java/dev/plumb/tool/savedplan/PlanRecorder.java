package dev.plumb.tool.savedplan;

import dev.plumb.change.Change;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Sha256;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records what a check finds, each by a name for people and a keyed digest, beside its {@link
 * PlanInputs}. Two checks with equal records would change the same. Thread-safe.
 */
final class PlanRecorder implements PlanGuard, InputObserver {

  /**
   * A result that is not ok.
   *
   * @param declaration the digest of the arguments, user, delegate and environment, if known
   */
  record Result(TaskInstance instance, TaskResult reported, Optional<String> declaration) {

    Task task() {
      return instance.task();
    }
  }

  private final PlanInputs inputs;
  private final PlanValues values;
  private final boolean makesAssumptions;
  private final Map<String, Result> results = new LinkedHashMap<>();
  private final TimeConditions conditions = new TimeConditions();
  private final TreeMap<String, String> digests = new TreeMap<>();
  private final Map<PlannedCalls.Key, PlannedCalls> tasks = new HashMap<>();
  private final Set<Task> ran = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> undeclared = new TreeSet<>();

  /** The tasks of calls with an unknown condition, by a digest of their host and arguments. */
  private final Map<String, String> conditionalCalls = new HashMap<>();

  /**
   * The names of the results by a digest of their host and change, which another plan can have too.
   */
  private final Map<String, String> changeDigests = new HashMap<>();

  /** The hosts and tasks whose next result is of a call that only reads. */
  private final Set<List<Object>> reading = new HashSet<>();

  private final Set<HostName> withChanges = new HashSet<>();

  /** The places of the tasks that are not skipped, with their hosts. */
  private final Set<List<Object>> notSkipped = new HashSet<>();

  private boolean hasUnknown;
  private final long began = System.nanoTime();
  private boolean hasUnknownTasks;
  private boolean mayHaveConsequences;
  private boolean changesOnlyInApply;
  private volatile boolean hasMetAssumption;

  /**
   * @param makesAssumptions whether the check makes each {@link Assumption}, or none
   */
  PlanRecorder(PlanKey key, PlanValues values, boolean makesAssumptions) {
    this.values = values;
    this.makesAssumptions = makesAssumptions;
    this.inputs = new PlanInputs(key);
  }

  @Override
  public boolean listsPossibleRemovals() {
    return true;
  }

  /** Returns the hooks that record a check. */
  RunHooks recording() {
    return RunHooks.NONE.withGuard(this).withInputs(this).keeping(values);
  }

  /** Returns the time since its check has begun. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - began);
  }

  PlanValues values() {
    return values;
  }

  @Override
  public boolean assumes(Assumption assumption) {
    hasMetAssumption = true;
    return makesAssumptions;
  }

  /** Returns whether a check with assumptions can differ from one without. */
  boolean hasMetAssumption() {
    return hasMetAssumption;
  }

  @Override
  public synchronized void showsCopy(HostName host, String path, List<Bytes> texts) {
    inputs.copy(host, path, texts);
  }

  @Override
  public synchronized void changesOnlyInApply() {
    changesOnlyInApply = true;
  }

  /** Returns whether the apply is certain to break an assumption. */
  synchronized boolean refutesAssumptions() {
    return changesOnlyInApply;
  }

  @Override
  public synchronized void hasUnknownTasks() {
    hasUnknownTasks = true;
  }

  /** Returns the least permission with which the apply cannot stop for the plan's sake. */
  synchronized Permission needed() {
    if (hasUnknownTasks || !undeclared.isEmpty()) {
      return Permission.UNKNOWN;
    }
    return hasUnknown || mayHaveConsequences ? Permission.DECLARED : Permission.STRICT;
  }

  /** Records what is known before the run. */
  synchronized void addInputs(List<Playbook> playbooks, Inventory inventory, RunOptions options) {
    inputs.add(playbooks, inventory, options);
    conditions.add(options.extraVars());
    inventory.vars().values().forEach(conditions::add);
    playbooks.forEach(playbook -> playbook.plays().forEach(conditions::add));
  }

  PlanInputs inputs() {
    return inputs;
  }

  String digest(Object value) {
    return inputs.digest(value);
  }

  @Override
  public void read(String file, Sha256 content) {
    inputs.read(file, content);
  }

  @Override
  public boolean needsAllFiles() {
    return true;
  }

  @Override
  public synchronized void ended(
      TaskInstance instance,
      TaskResult result,
      List<Change> changes,
      Optional<List<Object>> declaration) {
    Task task = instance.task();
    boolean onlyReads = reading.remove(List.of(result.host(), instance));
    // A result with a cause is not known, also if it is reported as skipped.
    if (declaration.map(all -> !all.isEmpty()).orElse(result.cause().isEmpty())) {
      values.uses().addKnown(instance);
    }
    inputs.source(result.place());
    ran.add(task);
    // Those of include_vars are in another file.
    task.args().forEachScalar(value -> inputs.source(value.place()));
    PlannedCalls calls =
        tasks.computeIfAbsent(
            PlannedCalls.Key.of(result.host(), instance), _ -> new PlannedCalls());
    Optional<String> declared = declaration.map(this::digest);
    if (result.status() != Status.SKIPPED) {
      notSkipped.add(List.of(result.host(), task.location().place()));
    }
    if (result.status() == Status.OK) {
      declared.ifPresent(calls.inSync::add);
      mayHaveConsequences |=
          withChanges.contains(result.target())
              && !result.printsMessage()
              && declaration.filter(all -> !all.isEmpty()).isPresent();
    }
    if (!changes.isEmpty()) {
      withChanges.add(result.target());
    }
    if (result.status() == Status.OK || result.status() == Status.SKIPPED) {
      return;
    }
    if (result.status() == Status.CHANGED && Housekeeping.isAll(changes)) {
      declared.ifPresent(calls.inSync::add);
      calls.hasHousekeeping = true;
      return;
    }
    declared.ifPresentOrElse(calls.planned::add, () -> calls.hasUnknownArguments = true);
    for (Change change : changes) {
      if (change.property().equals(ShownReleases.COMMIT) && declared.isPresent()) {
        calls.commits.computeIfAbsent(declared.get(), _ -> new HashSet<>()).add(change.after());
      }
    }
    String name = name(result);
    String unique = name;
    for (int i = 2; digests.containsKey(unique); i++) {
      unique = name + ", run " + i;
    }
    // The changes of an unknown task are only a preview, unless the check mode alone hides them.
    List<Change> certain =
        result.status() == Status.UNKNOWN && !result.hasCause(ResultCause.Kind.CHECK_MODE)
            ? List.of()
            : Housekeeping.without(changes);
    digests.put(unique, result.status() + " " + digest(List.of(certain, declared)));
    boolean isSumOfLoop = declaration.filter(List::isEmpty).isPresent();
    results.put(unique, new Result(instance, result, declared));
    hasUnknown |= result.status() == Status.UNKNOWN;
    if (!isSumOfLoop && !result.printsMessage() && !onlyReads) {
      // Steps say all that happens, so a list of packages may have grown by another plan's.
      boolean hasSteps = certain.stream().anyMatch(change -> !change.steps().isEmpty());
      Optional<List<Object>> context =
          declaration.map(all -> hasSteps ? all.subList(1, all.size()) : all);
      changeDigests.put(
          "change " + digest(List.of(result.host(), result.task(), certain, context)), name);
    }
  }

  /** Returns the tasks that may change a host, by the digests of what a reviewer approves. */
  synchronized Map<String, String> approvals() {
    Map<String, String> all = new TreeMap<>(conditionalCalls);
    all.putAll(changeDigests);
    return all;
  }

  @Override
  public synchronized void onlyReads(HostName host, TaskInstance task) {
    reading.add(List.of(host, task));
  }

  /** Returns the name of the digest of a result; a repeated one gets a number as well. */
  static String name(TaskResult result) {
    return taskName(result) + result.item().map(item -> " (item " + item + ")").orElse("");
  }

  static String taskName(TaskResult result) {
    return "the task \"%s\" on %s".formatted(result.task(), result.host());
  }

  /** Returns whether tasks that the check did not reach may change their hosts. */
  synchronized boolean permitsUnreached() {
    return hasUnknown;
  }

  /**
   * Returns the digests of the arguments of the results that are not ok, by the names of their
   * tasks.
   */
  synchronized Map<String, Set<String>> argumentsByTask() {
    Map<String, Set<String>> all = new TreeMap<>();
    for (Result result : results.values()) {
      result
          .declaration()
          .ifPresent(all.computeIfAbsent(taskName(result.reported()), _ -> new HashSet<>())::add);
    }
    return all;
  }

  /** Lets the tasks with these names change their hosts with any arguments. */
  synchronized void permitAnyArguments(Set<String> taskNames) {
    for (Result result : results.values()) {
      if (taskNames.contains(taskName(result.reported()))) {
        tasks.computeIfAbsent(
                    PlannedCalls.Key.of(result.reported().host(), result.instance()),
                    _ -> new PlannedCalls())
                .hasUnknownArguments =
            true;
      }
    }
  }

  /** Returns whether a condition or an assertion may depend on the time. */
  synchronized boolean decidesByTime() {
    ran.forEach(conditions::add);
    return ran.stream().anyMatch(conditions::decidesByTime);
  }

  /** Returns the tasks that may change a host, and that another check skips or does not reach. */
  synchronized List<String> skippedBy(PlanRecorder other) {
    return results.values().stream()
        .filter(each ->
            !other.notSkipped.contains(
                List.of(each.reported().host(), each.task().location().place())))
        .map(each -> taskName(each.reported()))
        .distinct()
        .toList();
  }

  /** Returns the results that have ended the check on their hosts. */
  synchronized List<TaskResult> failures() {
    return results.values().stream()
        .map(Result::reported)
        .filter(each -> each.isFailure() && each.item().isEmpty())
        .toList();
  }

  /** Returns the results that are not ok, in their order, by the names of their digests. */
  synchronized Map<String, Result> results() {
    return new LinkedHashMap<>(results);
  }

  /** Returns the digests of the arguments alone, and the {@link #approvals}. */
  synchronized Map<String, String> declarations() {
    Map<String, String> declarations = approvals();
    results.forEach(
        (name, result) -> result.declaration().ifPresent(digest -> declarations.put(name, digest)));
    return declarations;
  }

  /** Returns the digests by what they are of. Of results only those that are not ok. */
  synchronized Map<String, String> digests() {
    Map<String, String> all = new TreeMap<>(inputs.digests());
    all.putAll(digests);
    return all;
  }

  /** Returns the hosts with a task that changes them, or may do so. */
  synchronized List<HostName> changedHosts() {
    return tasks.entrySet().stream()
        .filter(task -> task.getValue().mayChange())
        .map(task -> task.getKey().host())
        .distinct()
        .sorted()
        .toList();
  }

  synchronized Map<PlannedCalls.Key, PlannedCalls> calls() {
    return Map.copyOf(tasks);
  }

  @Override
  public synchronized void mayCall(HostName host, String task, ModuleCall<?, ?> call) {
    values.uses().addKnown(call.instance());
    conditionalCalls.put(
        "if reached " + digest(List.of(host, task, call.declaration())),
        "the task \"%s\" on %s".formatted(task, host));
    tasks
        .computeIfAbsent(PlannedCalls.Key.of(host, call.instance()), _ -> new PlannedCalls())
        .conditional
        .add(digest(call.declaration()));
  }

  @Override
  public synchronized void hasUnknownArguments(HostName host, String task) {
    undeclared.add("the task \"%s\" on %s".formatted(task, host));
  }

  /** Returns the tasks whose arguments a reviewer of the plan has not seen. */
  synchronized List<String> undeclared(PlanFile plan) {
    Set<String> names = new TreeSet<>(undeclared);
    conditionalCalls.forEach((name, task) -> {
      if (!plan.declarations().containsKey(name)) {
        names.add(task);
      }
    });
    return List.copyOf(names);
  }
}
