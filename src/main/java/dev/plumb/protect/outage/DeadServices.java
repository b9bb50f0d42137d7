package dev.plumb.protect.outage;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.Footprint;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Postpones the tasks that fail at a service which was down before the run: a later task or a
 * handler may repair it. Thread-safe.
 */
public final class DeadServices {
  private static final Set<PathUse.Access> COPYING =
      Set.of(PathUse.Access.READS, PathUse.Access.WRITES, PathUse.Access.AFFECTS);

  private final ServiceWatch watch;
  private final Map<HostName, Set<Place>> postponed = new ConcurrentHashMap<>();
  private final Map<HostName, Set<Place>> done = new ConcurrentHashMap<>();
  private final Set<HostName> withUnsavedData = ConcurrentHashMap.newKeySet();
  private volatile boolean isStarted;

  DeadServices(ServiceWatch watch) {
    this.watch = watch;
  }

  /** Until then it postpones nothing. */
  public void start() {
    isStarted = true;
  }

  /** Postpones a failed call if its module starts or needs a dead service, and returns that. */
  public Optional<String> postpone(HostName host, HostSession session, ModuleCall<?, ?> call) {
    if (!isStarted
        || call.instance().isHandler()
        || call.instance().task().isGuarded()
        || call.instance().task().failedWhen().isPresent()) {
      return Optional.empty();
    }
    Stream<String> declared =
        call.outputs().resources().stream()
            .filter(use -> use.needs() || use.access() == ResourceUse.Access.KEEPS)
            .map(ResourceUse::resource)
            .filter(resource -> resource.kind().equals(Resource.RUNNING_SERVICE))
            .map(unit -> ServiceStatus.stem(unit.name()));
    List<String> needed = Stream.concat(declared, servers(call.module().name())).toList();
    if (needed.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> dead =
        watch.before(session).or(() -> list(session, call)).stream()
            .flatMap(list -> list.services().values().stream())
            .filter(ServiceStatus::isDead)
            .filter(service -> needed.stream().anyMatch(service.names()::contains))
            .map(ServiceStatus::title)
            .findFirst();
    dead.ifPresent(_ -> addPostponed(host, call));
    return dead;
  }

  /** The modules of a server have its name as their prefix. Those of MySQL also manage MariaDB. */
  private static Stream<String> servers(String module) {
    String prefix = module.substring(0, Math.max(0, module.indexOf('_')));
    return prefix.isEmpty()
        ? Stream.empty()
        : Stream.of(prefix, prefix.replace("mysql", "mariadb"));
  }

  public void addPostponed(HostName host, ModuleCall<?, ?> call) {
    add(postponed, host, call);
    if (mayCopyData(call)) {
      withUnsavedData.add(host);
    }
  }

  private static void add(Map<HostName, Set<Place>> tasks, HostName host, ModuleCall<?, ?> call) {
    tasks
        .computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet())
        .add(call.instance().task().location().place());
  }

  /** A dump, a restore and a copy do. A start, an account and a removal do not. */
  private static boolean mayCopyData(ModuleCall<?, ?> call) {
    Footprint footprint = call.outputs();
    return mayDoAnything(call)
        || (footprint.resources().stream().noneMatch(DeadServices::isStart)
            && footprint.paths().stream().map(PathUse::access).anyMatch(COPYING::contains));
  }

  private static boolean isStart(ResourceUse use) {
    return use.access() == ResourceUse.Access.KEEPS
        && use.resource().kind().equals(Resource.RUNNING_SERVICE);
  }

  private static boolean mayDoAnything(ModuleCall<?, ?> call) {
    return call.module() instanceof OpaqueModule
        || call.outputs().reach() == Footprint.Reach.UNDECLARED;
  }

  /**
   * Returns whether a call must wait for a postponed one, because it may destroy what that should
   * have saved. Handlers run, since the repair needs them. A command can be the repair too, so it
   * waits only if there is something to save.
   */
  public boolean holdsBack(HostName host, ModuleCall<?, ?> call) {
    if (!postponed.containsKey(host)
        || !call.needsHost()
        || call.instance().isHandler()
        || call.hasReadOnlyModule()
        || call.instance().task().declaredReadOnly()) {
      return false;
    }
    Footprint footprint = call.outputs();
    return mayDoAnything(call)
        || (call.isChangingCommand() && withUnsavedData.contains(host))
        || footprint.paths().stream()
            .anyMatch(use ->
                use.access() == PathUse.Access.REMOVES
                    || (use.access() == PathUse.Access.WRITES && use.tree()))
        || footprint.resources().stream()
            .anyMatch(use -> use.access() == ResourceUse.Access.REMOVES);
  }

  private static Optional<ServiceList> list(HostSession session, ModuleCall<?, ?> call) {
    return session.queryNow(Cause.SERVICES, call.runAs(), Probe.output(ServiceCommands.list()))
            instanceof Reading.Observed<String>(String output)
        ? ServiceList.parse(output)
        : Optional.empty();
  }

  /** Notes a task that has not run, perhaps because it needs the result of a postponed one. */
  public void addUnknown(HostName host, Place task) {
    Set<Place> tasks = postponed.get(host);
    if (tasks != null) {
      tasks.add(task);
      withUnsavedData.add(host);
    }
  }

  /** Notes a command that is held back, but whose guards would not have let it run. */
  public void addDone(HostName host, ModuleCall<?, ?> call) {
    add(done, host, call);
  }

  public boolean wasDone(HostName host, Place task) {
    return done.getOrDefault(host, Set.of()).contains(task);
  }

  /** Returns the places of the postponed tasks. */
  public Map<HostName, Set<Place>> postponed() {
    return Map.copyOf(postponed);
  }
}
