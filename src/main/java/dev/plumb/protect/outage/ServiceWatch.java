package dev.plumb.protect.outage;

import dev.plumb.change.Change;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.Feature;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.HiddenArguments;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.Machine;
import dev.plumb.engine.session.StepResults;
import dev.plumb.engine.task.ChangeRequest;
import dev.plumb.engine.task.HostCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.StoredFormat;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.module.outage.Settle;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists the services of each machine in the request of its first change, and notes what the tasks
 * do to them. Thread-safe.
 */
public final class ServiceWatch implements Feature {

  private final Map<Machine, ChangedMachine> machines = new ConcurrentHashMap<>();

  private final Map<HostName, Set<ChangedMachine>> byHost = new ConcurrentHashMap<>();

  /** The machines on which a task with {@code no_log} keeps what plumb cannot mask in a log. */
  private final Set<Machine> withHiddenContent = ConcurrentHashMap.newKeySet();

  private final DeadServices dead = new DeadServices(this);
  private final boolean isStarted;
  private final Settle settle;
  private volatile Keeper keeper = (_, _, listing) -> listing;

  /** By machine: the services that tasks have found stopped before its first change. */
  private final Map<Machine, Set<ServiceOrder>> stops = new ConcurrentHashMap<>();

  /** Lets a host keep its first list. */
  public interface Keeper {
    /** Returns a command with the same output. */
    Command keeping(HostSession session, RunAs as, Command listing);
  }

  public ServiceWatch(EngineRun run) {
    this.isStarted = !run.shared().tasks().mode().check() && run.hooks().checkout().isPresent();
    this.settle = run.options().records().settle();
    // A plan must not fail where its safe apply would continue.
    if (run.makesPlan()) {
      dead.start();
    }
  }

  public void keepListsWith(Keeper other) {
    keeper = other;
  }

  private ChangedMachine machine(HostName name, HostSession session) {
    return machines.computeIfAbsent(
        session.machine(),
        key -> new ChangedMachine(name, session, () -> withHiddenContent.contains(key)));
  }

  /**
   * Lets the next comparison of a host begin with the list of a run that has not made its own.
   *
   * @param run describes that run, in place of its tasks
   */
  public void continueAfter(HostName host, HostSession session, RunAs as, String list, String run) {
    ServiceList.parse(list)
        .ifPresent(earlier -> {
          ChangedMachine machine = machine(host, session);
          machine.continueAfter(as, earlier);
          stops.getOrDefault(session.machine(), Set.of()).forEach(machine::add);
          machine.add(
              new TaskEffect(
                  host,
                  run,
                  Place.NONE,
                  false,
                  true,
                  false,
                  "",
                  List.of(),
                  List.of(),
                  Set.of(),
                  Set.of(),
                  List.of()),
              session);
          byHost.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).add(machine);
        });
  }

  @Override
  public StepResults send(ChangeRequest request, Function<ChangeRequest, StepResults> next) {
    HostName host = request.turn().host().name();
    HostSession session = request.turn().session();
    Batch batch = request.batch();
    ModuleCall<?, ?> call = batch.call();
    // The services of a control machine are its user's, unless it is a host of the run.
    if (!isStarted
        || (session.isLocal() && call.delegate().isPresent())
        || batch.steps().own().stream().allMatch(Step::leavesHostUnchanged)) {
      return next.apply(request);
    }
    ChangedMachine machine = machine(call.delegate().orElse(host), session);
    Optional<Step> listing =
        call.instance().task().neverChanges() && batch.group().changes().isEmpty()
            ? Optional.empty()
            : machine
                .listing(call.runAs(), settle)
                .map(list -> new Step.Run(keeper.keeping(session, call.runAs(), list)));
    List<TaskEffect> effects = effects(host, batch, request.handlers());
    Optional<Step> ofUsers =
        effects.stream().anyMatch(TaskEffect::namesUserUnit)
            ? machine.listingOfUsers(call.runAs())
            : Optional.empty();
    StepResults results =
        next.apply(
            request.with(
                batch,
                new Batch.Frame(
                    Stream.concat(listing.stream(), ofUsers.stream()).toList(), List.of())));
    output(listing, results).forEach(output -> machine.listed(call.runAs(), output));
    if (results.hasLostRelay()
        && listing.orElse(null) instanceof Step.Run(Command again)
        && !machine.hasServices()) {
      listAgain(machine, session, call.runAs(), again);
    }
    output(ofUsers, results).forEach(output -> machine.listedUsers(call.runAs(), output));
    if (call.instance().task().has(ModuleTrait.STOPS_HOST)
        && batch.steps().own().stream().noneMatch(Step.Reconnect.class::isInstance)) {
      machine.forget();
    }
    if (machine.hasServices()) {
      byHost.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).add(machine);
      effects.forEach(effect -> machine.add(effect, session));
    }
    return results;
  }

  /** A host that has kept its first list prints that. */
  private static void listAgain(
      ChangedMachine machine, HostSession session, RunAs as, Command listing) {
    try {
      if (session.executeWithoutLock(RoundTrip.Cause.SERVICES, as, List.of(new Step.Run(listing)))
          instanceof Exec.Exited listed) {
        machine.listed(as, listed.out());
      }
    } catch (UnreachableException _) {
      // Its task reports that.
    }
  }

  private static List<TaskEffect> effects(HostName host, Batch batch, List<String> notified) {
    return Stream.concat(
            Stream.of(TaskEffect.of(host, batch.call(), batch.steps().own(), notified)),
            batch.group().changes().stream()
                .map(early ->
                    TaskEffect.of(
                        host,
                        early.call(),
                        early.steps().own(),
                        HandlerMarkers.names(early.steps()))))
        .toList();
  }

  private static Stream<String> output(Optional<Step> step, StepResults results) {
    return step.map(results.ofFrame()::get).orElse(List.of()).stream()
        .flatMap(
            ended -> ended instanceof Exec.Exited exited ? Stream.of(exited.out()) : Stream.of());
  }

  /** Notes the services that a call has found stopped, as it declares, also without a step. */
  @Override
  public <S extends Record, T> void verified(
      HostCall<S, T> on, T before, T after, List<Change> changes) {
    HostSession session = on.session();
    ModuleCall<?, ?> call = on.call();
    if (HiddenArguments.hasUnknownContent(call)) {
      withHiddenContent.add(session.machine());
    }
    ChangedMachine machine = machines.get(session.machine());
    for (ServiceOrder order :
        isStarted ? ServiceOrder.declaredStops(call.footprint()) : List.<ServiceOrder>of()) {
      ServiceOrder stop = TaskEffect.hasUserScope(call) ? TaskEffect.forUser(order) : order;
      if (machine != null && machine.hasServices()) {
        machine.add(stop);
      } else {
        stops.computeIfAbsent(session.machine(), _ -> ConcurrentHashMap.newKeySet()).add(stop);
      }
    }
  }

  /** Returns the machines with services that the tasks of some hosts have changed. */
  public List<ChangedMachine> changedBy(List<HostName> hosts) {
    return hosts.stream()
        .flatMap(host -> byHost.getOrDefault(host, Set.of()).stream())
        .distinct()
        .sorted(Comparator.comparing(ChangedMachine::name))
        .toList();
  }

  /** Returns whether one of some units was up before the run's first change. */
  public boolean wasUp(HostSession session, List<String> units) {
    return before(session).stream()
        .flatMap(list -> list.services().values().stream())
        .anyMatch(service -> service.isUp() && units.stream().anyMatch(service.names()::contains));
  }

  public DeadServices dead() {
    return dead;
  }

  /** Returns the services of a machine before the run's first change, if there was one. */
  Optional<ServiceList> before(HostSession session) {
    return Optional.ofNullable(machines.get(session.machine())).flatMap(ChangedMachine::before);
  }

  /** Returns the advice for the lines of a note of young services that has a newer format. */
  public static Optional<String> adviceIfNewer(List<String> lines) {
    return StoredFormat.adviceIfNewer("plumb_young", String.join("\n", lines));
  }
}
