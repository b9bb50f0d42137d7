package dev.plumb.tool.savedplan;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.InputObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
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
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * Records what a check depends on and what it finds, each by a name for people and a keyed digest.
 * Two checks with equal records would change the same. Thread-safe.
 */
final class PlanRecorder implements PlanGuard, InputObserver {

  /** A file of tasks may be included several times: with other variables, or in a rescue. */
  private record RecordedTask(HostName host, Place task, String inclusion) {
    static RecordedTask of(HostName host, Task task) {
      List<Block.Part> parts = task.location().blocks().stream().map(Block.Position::part).toList();
      return new RecordedTask(
          host,
          task.location().place(),
          Canonical.text(List.of(task.inherited().vars(), task.inherited().params(), parts)));
    }
  }

  /** The calls of a task on a host, by the digests of their declarations. */
  private static final class Calls {
    private final Set<String> planned = new HashSet<>();
    private final Set<String> inSync = new HashSet<>();
    private final Set<String> conditional = new HashSet<>();
    private boolean hasUnknownArguments;
    private boolean hasHousekeeping;

    private boolean mayChange() {
      return hasUnknownArguments || hasHousekeeping || !planned.isEmpty();
    }

    private boolean permits(String declaration, boolean onlyDeclared) {
      return planned.contains(declaration)
          || (onlyDeclared
              ? conditional.contains(declaration)
              : hasUnknownArguments && !inSync.contains(declaration));
    }
  }

  /**
   * A result that is not ok.
   *
   * @param declaration the digest of the arguments, user, delegate and environment, if known
   */
  record Result(
      Task task,
      TaskResult reported,
      List<Change> changes,
      Optional<String> declaration,
      boolean isSumOfLoop) {}

  private static final String FILE = "the file ";
  private static final String HOST_VARS = "the inventory variables of ";
  private static final String EXTRA_VARS = "the variables of the command line";

  private final PlanKey key;
  private final boolean hasOlderVariables;
  private final boolean showsCredentials;
  private final Map<String, Result> results = new LinkedHashMap<>();
  private final UnrecordedValues unrecorded = new UnrecordedValues();
  private final TreeMap<String, String> digests = new TreeMap<>();
  private final Map<RecordedTask, Calls> tasks = new HashMap<>();
  private final Set<Task> ran = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> undeclared = new TreeSet<>();

  /** The tasks of calls with an unknown condition, by a digest of their host and arguments. */
  private final Map<String, String> conditionalCalls = new HashMap<>();

  /** The tasks by a digest of their host and change, which another plan can have too. */
  private final Map<String, String> changeDigests = new HashMap<>();

  private boolean hasUnknown;

  /**
   * @param version of the plumb that saves, or has saved, the plan
   */
  PlanRecorder(PlanKey key, String version) {
    this.hasOlderVariables = version.matches("0\\.[12]\\..*");
    this.showsCredentials = version.matches("0\\.[1-5]\\..*");
    this.key = key;
  }

  @Override
  public boolean expectsCredentials() {
    return showsCredentials;
  }

  /** Returns the hooks that record a check. */
  RunHooks recording() {
    return RunHooks.NONE.withGuard(this).withInputs(this);
  }

  /** Records what is known before the run. */
  synchronized void inputs(List<Playbook> playbooks, Inventory inventory, RunOptions options) {
    digests.put(EXTRA_VARS, digest(withoutVerbosity(options.extraVars())));
    digests.put("the options of the command line", digest(selection(options)));
    digests.put("the groups of the inventory", digest(inventory.groups()));
    inventory.vars().forEach((host, vars) -> digests.put(HOST_VARS + host, digest(vars)));
    unrecorded.add(options.extraVars());
    inventory.vars().values().forEach(unrecorded::add);
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        unrecorded.add(play);
        Stream.of(play.vars(), play.roleDefaults(), play.roleVars())
            .flatMap(vars -> vars.map().values().stream())
            .forEach(value -> source(value.place()));
        source(play.place());
        Stream.concat(play.tasks().stream(), play.handlers().stream())
            .map(Task::location)
            .forEach(location -> source(location.place()));
        digests.merge(
            "the variables of the play \"" + play.name() + "\"",
            digest(play.vars()),
            (one, other) -> key.digest(one + other));
      }
    }
  }

  /** A plan may be applied with more or less output than it was made with. */
  private static Map<String, Value> withoutVerbosity(Map<String, Value> extraVars) {
    Map<String, Value> others = new HashMap<>(extraVars);
    others.remove(RunOptions.VERBOSITY);
    return others;
  }

  /** Returns the digests of a plan as this version records them. */
  Map<String, String> comparable(PlanFile plan, Inventory inventory, RunOptions options) {
    Map<String, String> planned = forAnyVerbosity(plan.digests(), options);
    // Before 0.3.0, an unlisted localhost had only these. Its tasks are compared in any case.
    HostName localhost = new HostName("localhost");
    Map<String, Value> implicit =
        Map.of("ansible_connection", Value.text("local"), "ansible_host", Value.text("localhost"));
    if (hasOlderVariables && !inventory.hosts().contains(localhost)) {
      planned.replace(
          HOST_VARS + localhost,
          digest(implicit),
          digest(inventory.vars().getOrDefault(localhost, implicit)));
    }
    return planned;
  }

  /** Earlier versions included -v. */
  private Map<String, String> forAnyVerbosity(Map<String, String> planned, RunOptions options) {
    Map<String, Value> verbose = new HashMap<>(options.extraVars());
    verbose.put(RunOptions.VERBOSITY, Value.number(1));
    Map<String, String> digests = new HashMap<>(planned);
    if (List.of(digest(verbose), digest(options.extraVars()))
        .contains(planned.getOrDefault(EXTRA_VARS, ""))) {
      digests.put(EXTRA_VARS, digest(withoutVerbosity(verbose)));
    }
    return digests;
  }

  /** The options that select hosts and tasks, and the users that run them. */
  private static List<Object> selection(RunOptions options) {
    ConnectionOptions connection = options.connection();
    return List.of(
        options.limit(),
        options.tags(),
        options.forceHandlers(),
        connection.local(),
        connection.user(),
        connection.become(),
        connection.becomeUser());
  }

  private void source(Place place) {
    SourceText source = place.source();
    if (!source.text().isEmpty()) {
      // As for a file that a task copies, which may be the same one.
      digests.computeIfAbsent(
          FILE + source.name(), _ -> digest(Bytes.utf8(source.text()).sha256()));
    }
  }

  private String digest(Object value) {
    return key.digest(hasOlderVariables ? Canonical.withoutKeyTypes(value) : Canonical.text(value));
  }

  @Override
  public synchronized void read(String file, Sha256 content) {
    digests.put(FILE + file, digest(content));
  }

  @Override
  public boolean needsAllFiles() {
    return true;
  }

  @Override
  public synchronized void ended(
      Task task, TaskResult result, List<Change> changes, Optional<List<Object>> declaration) {
    source(result.place());
    ran.add(task);
    // Those of include_vars are in another file.
    task.args().forEachScalar(value -> source(value.place()));
    Calls calls = tasks.computeIfAbsent(RecordedTask.of(result.host(), task), _ -> new Calls());
    Optional<String> declared = declaration.map(this::digest);
    if (result.status() == Status.OK) {
      declared.ifPresent(calls.inSync::add);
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
    String name = name(result);
    String unique = name;
    for (int i = 2; digests.containsKey(unique); i++) {
      unique = name + ", run " + i;
    }
    // The changes of an unknown task are only a preview of what its arguments declare.
    List<Change> certain =
        result.status() == Status.UNKNOWN ? List.of() : Housekeeping.without(changes);
    digests.put(unique, result.status() + " " + digest(List.of(certain, declared)));
    boolean isSumOfLoop = declaration.filter(List::isEmpty).isPresent();
    results.put(unique, new Result(task, result, changes, declared, isSumOfLoop));
    hasUnknown |= result.status() == Status.UNKNOWN;
    if (!isSumOfLoop && !result.printsMessage()) {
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

  /** Returns the name of the digest of a result; a repeated one gets a number as well. */
  static String name(TaskResult result) {
    return taskName(result) + result.item().map(item -> " (item " + item + ")").orElse("");
  }

  static String taskName(TaskResult result) {
    return "the task \"%s\" on %s".formatted(result.task(), result.host());
  }

  /** Lets the task of a result change its host only with these digests of arguments. */
  synchronized void permitOnly(Result result, Set<String> declarations) {
    Calls calls = new Calls();
    calls.planned.addAll(declarations);
    tasks.put(RecordedTask.of(result.reported().host(), result.task()), calls);
  }

  /** Sets whether tasks that the check did not reach may change their hosts. */
  synchronized void permitUnreached(boolean permitted) {
    hasUnknown = permitted;
  }

  /**
   * Adds the files that only a plan has, so that the apply verifies them. Returns the names of
   * those that the plan lacks.
   */
  synchronized List<String> adoptFiles(Map<String, String> planned) {
    planned.forEach(
        (name, digest) -> {
          if (name.startsWith(FILE)) {
            digests.putIfAbsent(name, digest);
          }
        });
    return digests.keySet().stream()
        .filter(name -> name.startsWith(FILE) && !planned.containsKey(name))
        .toList();
  }

  /** Returns the results that are not ok, in their order, by the names of their digests. */
  synchronized Map<String, Result> results() {
    return new LinkedHashMap<>(results);
  }

  /** Returns the digests of the arguments alone, which do not depend on the version of plumb. */
  synchronized Map<String, String> declarations() {
    Map<String, String> declarations = approvals();
    results.forEach(
        (name, result) -> result.declaration().ifPresent(digest -> declarations.put(name, digest)));
    return declarations;
  }

  /** Returns whether the arguments of a task can differ while all other digests are the same. */
  synchronized boolean hasUnrecordedArguments(Task task) {
    ran.forEach(unrecorded::add);
    ran.clear();
    return unrecorded.areUsedBy(task);
  }

  /** Returns the digests by what they are of. Of results only those that are not ok. */
  synchronized Map<String, String> digests() {
    return new TreeMap<>(digests);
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

  /**
   * Returns the hooks that permit only the changes recorded here, as long as their files are the
   * same. A task whose changes are unknown may lead to tasks that the check did not reach, such as
   * those of a rescue.
   *
   * @param onlyDeclared whether to permit only the calls whose arguments the check knew
   * @param allowsUnknown whether a call may do what the check could not know
   */
  synchronized RunHooks permitting(boolean onlyDeclared, boolean allowsUnknown) {
    Map<RecordedTask, Calls> reached = Map.copyOf(tasks);
    Map<String, String> recorded = digests();
    boolean more = hasUnknown && !onlyDeclared;
    Set<String> moved = new ConcurrentSkipListSet<>();

    InputObserver inputs =
        (file, content) -> {
          if (!recorded.getOrDefault(FILE + file, digest(content)).equals(digest(content))) {
            moved.add(file);
          }
        };
    PlanGuard guard =
        new PlanGuard() {

          @Override
          public Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
            if (!moved.isEmpty()) {
              return Optional.of(
                  Diagnostic.error(
                      "Plan outdated",
                      "While the plan was applied, these files have changed: "
                          + String.join(", ", moved)
                          + ". Make a new plan."));
            }
            Calls calls = reached.get(RecordedTask.of(host, call.instance().task()));
            String declaration = digest(call.declaration());
            // The plan declares the newest packages, whichever the lists have by now.
            if (allowsUnknown
                && calls != null
                && calls.inSync.contains(declaration)
                && call.spec() instanceof Housekeeping.FollowsLists spec
                && spec.followsLists()) {

              return Optional.empty();
            }
            return (calls == null ? more : calls.permits(declaration, onlyDeclared))
                ? Optional.empty()
                : Optional.of(
                    Diagnostic.error(
                        "Change not in the plan",
                        "The plan has no change by this task with these arguments on "
                            + host
                            + ", but it would change something now. Make a new plan."));
          }
        };
    return RunHooks.NONE.withGuard(guard).withInputs(inputs);
  }

  @Override
  public synchronized void mayCall(HostName host, String task, ModuleCall<?, ?> call) {
    conditionalCalls.put(
        "if reached " + digest(List.of(host, task, call.declaration())),
        "the task \"%s\" on %s".formatted(task, host));
    tasks
        .computeIfAbsent(RecordedTask.of(host, call.instance().task()), _ -> new Calls())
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
    conditionalCalls.forEach(
        (name, task) -> {
          if (!plan.declarations().containsKey(name)) {
            names.add(task);
          }
        });
    return List.copyOf(names);
  }
}
