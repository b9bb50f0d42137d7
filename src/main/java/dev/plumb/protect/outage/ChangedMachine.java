package dev.plumb.protect.outage;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.PathUse;
import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceComparison;
import dev.plumb.module.outage.ServiceComparison.Verdict;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.module.outage.Settle;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A machine that a run changes: its services before the first change, and what tasks did since. */
public final class ChangedMachine {

  /** Ends the looks at a host whose clock does not advance. */
  private static final int MAX_LOOKS = 90;

  /** After so many looks, the pause between them grows by a second. */
  private static final int LOOKS_PER_PACE = 15;

  private static final int MAX_ANNOUNCED = 3;

  private final HostName name;
  private final BooleanSupplier hasHiddenContent;
  private final Set<RunAs> listedAs = new HashSet<>();
  private final List<TaskEffect> effects = new ArrayList<>();
  private final List<ServiceOrder> orders = new ArrayList<>();
  private final Set<HostName> changers = new LinkedHashSet<>();
  private @Nullable ServiceList before;

  /** The units of users before the first task that names one, by the user who has listed them. */
  private final Map<RunAs, ServiceList> ofUsers = new LinkedHashMap<>();

  private boolean isListed;
  private boolean isUndone;

  /** The titles of the stopped services that an undo leaves so. */
  private Set<String> stayStopped = Set.of();

  /** The services of the last comparison, by their titles. */
  private final Map<String, ServiceStatus> latest = new TreeMap<>();

  private HostSession session;
  private RunAs as = RunAs.LOGIN;

  /** The number of effects at the last comparison that has covered all services. */
  private int compared;

  /** The number of effects at the last comparison of any kind. */
  private int seen;

  /** The host's time until which a service deserves another look, because its wait ended early. */
  private long youngUntil;

  /** The services that ran with an earlier version of their unit at the last comparison. */
  private List<String> outdated = List.of();

  /** The new services that had ended without an error at the last comparison. */
  private final List<ServiceStatus> ended = new ArrayList<>();

  /** The titles of the services that ran at the last comparison. */
  private final Set<String> running = new HashSet<>();

  /** Those among them that a task has asked to run. */
  private final Set<String> started = new HashSet<>();

  ChangedMachine(HostName name, HostSession session, BooleanSupplier hasHiddenContent) {
    this.name = name;
    this.hasHiddenContent = hasHiddenContent;
    this.session = session;
  }

  public HostName name() {
    return name;
  }

  /** Returns the hosts whose tasks have changed it: itself, and those that delegate to it. */
  public synchronized List<HostName> changers() {
    return List.copyOf(changers);
  }

  /** Returns the command that lists the services, unless a user with all rights has done that. */
  synchronized Optional<Command> listing(RunAs user, Settle settle) {
    boolean isNeeded =
        !listedAs.contains(user) && (!isListed || (before != null && !before.isRoot()));
    return isNeeded ? Optional.of(ServiceCommands.firstList(settle)) : Optional.empty();
  }

  synchronized void listed(RunAs user, String output) {
    listedAs.add(user);
    isListed = true;
    ServiceList first = before;
    ServiceList.parse(output)
        .filter(list ->
            first == null
                || list.isRoot()
                || Stream.of(Kind.values())
                    .anyMatch(kind -> list.knows(kind) && !first.knows(kind)))
        .ifPresent(list -> {
          before = first == null ? list : first.completedBy(list);
          as = user;
        });
  }

  /** Returns the step that lists the units of users, unless this user has done that. */
  synchronized Optional<Step> listingOfUsers(RunAs user) {
    return ofUsers.containsKey(user)
        ? Optional.empty()
        : Optional.of(new Step.Run(ServiceCommands.listOfUsers()));
  }

  synchronized void listedUsers(RunAs user, String output) {
    ServiceList.parse(output)
        .filter(ServiceList::isOfUsers)
        .ifPresent(list -> ofUsers.put(user, list));
  }

  /** Lets the comparison also cover the changes of a run that has listed the services earlier. */
  synchronized void continueAfter(RunAs user, ServiceList earlier) {
    if (before == null) {
      before = earlier;
      as = user;
      isListed = true;
    } else {
      before = before.after(earlier);
    }
  }

  /** Returns the services that ran before the run, and that a task has stopped for now. */
  public synchronized List<Set<String>> namesOfStopped() {
    return stopped().map(ServiceStatus::names).toList();
  }

  private Stream<ServiceStatus> stopped() {
    return before().stream()
        .flatMap(list -> list.services().values().stream())
        .filter(each -> each.isUp() && !running.contains(each.title()))
        .filter(each -> orders.stream().anyMatch(order -> !order.starts() && order.names(each)));
  }

  /**
   * Returns a service that a task has started, and that ran at the last comparison but not before.
   */
  public synchronized Optional<String> newService() {
    Map<String, ServiceStatus> former = before().map(ServiceList::services).orElse(Map.of());
    return started.stream()
        .filter(title -> !former.containsKey(title) || !former.get(title).isUp())
        .sorted()
        .findFirst();
  }

  synchronized Optional<ServiceList> before() {
    return Optional.ofNullable(before);
  }

  synchronized boolean hasServices() {
    return before != null;
  }

  /**
   * @param over the latest session is the one that is most likely to work still
   */
  synchronized void add(TaskEffect effect, HostSession over) {
    effects.add(effect);
    orders.addAll(effect.orders());
    changers.add(effect.host());
    session = over;
  }

  synchronized void add(ServiceOrder order) {
    orders.add(order);
  }

  /** Returns whether a task without {@code changed_when} has sent steps, even if it has failed. */
  public synchronized boolean hasCertainChange() {
    return effects.stream().anyMatch(TaskEffect::isChange);
  }

  private Stream<PathUse> paths() {
    return effects.stream().flatMap(each -> each.paths().stream());
  }

  public synchronized boolean hasChanged(String pattern) {
    return paths().anyMatch(use -> use.path().value().matches(pattern));
  }

  /**
   * Returns whether tasks have replaced a directory that has one of some others, by a link or a
   * tree, and have changed no file elsewhere. Such a file could close a site on purpose.
   *
   * @param isUnfinished whether the task that replaces a removed one may have failed
   */
  public synchronized boolean hasOnlyReplaced(List<String> directories, boolean isUnfinished) {
    List<PathUse> releases =
        paths()
            .filter(use -> directories.stream().anyMatch(use.path()::contains))
            .filter(use ->
                use.access() == PathUse.Access.LINK
                    || (use.tree() && use.access() == PathUse.Access.WRITES)
                    || (isUnfinished && use.access() == PathUse.Access.REMOVES))
            .toList();
    return !releases.isEmpty()
        && paths()
            .filter(use -> !use.tree() || use.access() == PathUse.Access.REMOVES)
            .filter(use -> use.access() != PathUse.Access.DIRECTORY)
            .allMatch(use -> releases.stream().anyMatch(each -> use.mayChange(each.path())));
  }

  /**
   * Lets later comparisons expect what ran before.
   *
   * @param revives tests the names of a service that a task has stopped
   */
  public synchronized void noteUndo(Predicate<Set<String>> revives) {
    stayStopped =
        stopped()
            .filter(each -> !revives.test(each.names()))
            .map(ServiceStatus::title)
            .collect(Collectors.toSet());
    isUndone = true;
  }

  /** Leaves a machine alone that a task has turned off. */
  synchronized void forget() {
    before = null;
  }

  /** Returns whether a task has changed it since its last complete comparison. */
  public synchronized boolean isDue() {
    return before != null && effects.size() > compared;
  }

  /** Returns a warning for each running service whose unit the run has changed without effect. */
  public synchronized List<Diagnostic> unloadedEdits() {
    return outdated.stream()
        .flatMap(unit ->
            effects.stream()
                .filter(each -> !each.isHidden() && each.editedUnits().contains(unit))
                .limit(1)
                .map(each -> unloaded(unit, each.place())))
        .toList();
  }

  /** Returns a warning for each new service that has ended, which is right for a one-time job. */
  public synchronized List<Diagnostic> earlyEnds() {
    return ended.stream()
        .flatMap(service ->
            effects.stream()
                .filter(each ->
                    !each.isHidden()
                        && each.orders().stream()
                            .anyMatch(order -> order.starts() && order.names(service)))
                .limit(1)
                .map(each -> earlyEnd(service, each.place())))
        .toList();
  }

  /** Returns a warning for each container whose mounted file the run has replaced. */
  public synchronized List<Diagnostic> replacedMounts() {
    return before().stream()
        .flatMap(list -> list.services().values().stream())
        .filter(each ->
            each.kind() == Kind.CONTAINER && !each.isOutdated() && outdated.contains(each.title()))
        .map(each ->
            Diagnostic.warning(
                "Changed file not in effect",
                Place.NONE,
                "The %s on %s mounts a path that was replaced or removed during the run, and does not see the new content, even after a reload. Restart the container, or mount the parent directory."
                    .formatted(each.title(), name)))
        .toList();
  }

  private Diagnostic earlyEnd(ServiceStatus service, Place task) {
    return Diagnostic.warning(
        "Started service has ended",
        task.withoutText(),
        "%s on %s has ended without an error after this task started it. If its program goes into the background, the unit needs Type=forking. A one-time job should have Type=oneshot."
            .formatted(service.title(), name));
  }

  private Diagnostic unloaded(String unit, Place task) {
    return Diagnostic.warning(
        "Changed unit not in effect",
        task.withoutText(),
        "%s on %s still runs with its former settings, so a mistake would show only after a later restart. To use the new ones now, notify a handler that restarts it."
            .formatted(unit, name));
  }

  /**
   * Returns whether the last comparison came before a service had had its whole time to die, and no
   * task has changed the machine since.
   */
  public synchronized boolean isYoung() {
    return before != null && youngUntil > 0 && seen == effects.size();
  }

  /**
   * What a comparison needs of the run.
   *
   * @param isGuarded whether an outage fails the host, which is worth a longer wait
   * @param run its ID
   * @param announce gets what the comparison is doing
   */
  public record Waits(
      Consumer<Duration> pause,
      BooleanSupplier isInterrupted,
      boolean isGuarded,
      Settle settle,
      String run,
      Consumer<String> announce) {}

  /**
   * The result of a comparison.
   *
   * @param gap why it may lack services
   */
  public record Result(List<DownService> down, Optional<Diagnostic> gap) {}

  /**
   * Returns the services that are down. It takes one round trip unless one is down or restarts.
   *
   * @param isLast false if a later play may still set up a service that the run has started
   */
  public synchronized Result compare(boolean isLast, Waits waits) {
    ServiceList first = before;
    if (first == null) {
      return new Result(List.of(), Optional.empty());
    }
    seen = effects.size();
    compared = isLast ? seen : compared;
    running.clear();
    started.clear();
    ended.clear();
    try {
      List<Result> all = new ArrayList<>(List.of(compare(first, as, isLast, waits)));
      ofUsers.forEach((user, list) -> all.add(compare(list, user, isLast, waits)));
      // Root and a user can both have listed a unit.
      Map<String, DownService> down = new LinkedHashMap<>();
      all.forEach(each -> each.down().forEach(one -> down.putIfAbsent(one.title(), one)));
      return new Result(
          List.copyOf(down.values()),
          all.stream().flatMap(each -> each.gap().stream()).findFirst());
    } catch (UnreachableException e) {
      return gap(e.reason().summary() + ".");
    }
  }

  private Result compare(ServiceList first, RunAs as, boolean isLast, Waits waits) {
    Probe<Optional<ServiceList>> probe =
        Probe.output(
                ServiceCommands.compare(
                    first,
                    orders,
                    effects.stream()
                        .flatMap(each -> each.editedUnits().stream())
                        .collect(Collectors.toSet()),
                    waits.settle(),
                    waits.run()))
            .map(ServiceList::parse);
    announce(
        first.services().values().stream()
            .filter(each ->
                !waits.settle().time().isZero()
                    && orders.stream().anyMatch(order -> order.starts() && order.names(each))),
        waits);
    long firstLook = 0;
    for (int looks = 1; ; looks++) {
      Reading<Optional<ServiceList>> reading = session.queryNow(Cause.SERVICES, as, probe);
      if (!(reading instanceof Reading.Observed<Optional<ServiceList>>(var list))
          || list.isEmpty()) {
        return gap(
            reading instanceof Reading.Unreadable<?>(String why) ? why : "Its manager is gone.");
      }
      ServiceList now = list.get();
      firstLook = looks == 1 ? now.time() : firstLook;
      List<Verdict> verdicts =
          new ServiceComparison(first, now, orders, firstLook, isUndone, waits.isGuarded())
              .verdicts();
      if (verdicts.stream().noneMatch(Verdict.Open.class::isInstance)
          || looks == MAX_LOOKS
          || waits.isInterrupted().getAsBoolean()) {
        List<Verdict.Down> down =
            verdicts.stream()
                .flatMap(
                    each -> each instanceof Verdict.Down found ? Stream.of(found) : Stream.of())
                .filter(each -> isLast || each.ranBefore())
                .filter(each -> !stayStopped.contains(each.service().title()))
                .toList();
        latest.putAll(now.services());
        now.services().values().stream()
            .filter(ServiceStatus::isUp)
            .forEach(service -> {
              running.add(service.title());
              if (orders.stream().anyMatch(order -> order.starts() && order.names(service))) {
                started.add(service.title());
              }
            });
        for (Verdict verdict : verdicts) {
          if (isLast && !isUndone && verdict instanceof Verdict.Ended(ServiceStatus service)) {
            ended.add(service);
          }
        }
        if (!first.isOfUsers()) {
          before = first.describedBy(now);
          outdated =
              isLast && !isUndone
                  ? now.services().values().stream()
                      .filter(ServiceStatus::isOutdated)
                      .map(ServiceStatus::title)
                      .toList()
                  : List.of();
          youngUntil =
              now.isEarly()
                  ? now.time() + waits.settle().time().toSeconds()
                  : now.time() < youngUntil ? youngUntil : 0;
        }
        return new Result(
            explained(down, first, as), unread(first, now).or(() -> unsettled(verdicts)));
      }
      announce(
          verdicts.stream()
              .flatMap(each ->
                  each instanceof Verdict.Open(ServiceStatus open) ? Stream.of(open) : Stream.of()),
          waits);
      waits.pause().accept(Duration.ofSeconds(1L + looks / LOOKS_PER_PACE));
    }
  }

  private static void announce(Stream<ServiceStatus> awaited, Waits waits) {
    String names =
        awaited.limit(MAX_ANNOUNCED).map(ServiceStatus::title).collect(Collectors.joining(", "));
    waits
        .announce()
        .accept(
            names.isEmpty()
                ? "comparing its services"
                : "waiting for " + names + " to keep running");
  }

  private Optional<Diagnostic> unsettled(List<Verdict> verdicts) {
    String all =
        verdicts.stream()
            .flatMap(each ->
                each instanceof Verdict.Unsettled(ServiceStatus service, String how)
                    ? Stream.of(service.title() + " " + how + ".")
                    : Stream.of())
            .collect(Collectors.joining(" "));
    return all.isEmpty() ? Optional.empty() : gap(all).gap();
  }

  /** An ordinary user may have no access to a manager at all, and then cannot stop its services. */
  private Optional<Diagnostic> unread(ServiceList first, ServiceList now) {
    Set<String> managers = new LinkedHashSet<>(now.unread());
    if (first.isRoot()) {
      managers.addAll(first.unread());
    } else {
      managers.removeAll(first.unread());
    }
    return managers.isEmpty() || now.system().equals("stopping")
        ? Optional.empty()
        : gap(String.join(" and ", managers) + " did not answer.").gap();
  }

  private Result gap(String why) {
    return new Result(
        List.of(),
        Optional.of(
            Diagnostic.warning(
                "Services not compared",
                Place.NONE,
                "plumb cannot tell whether the services of %s still run. %s"
                    .formatted(name, why))));
  }

  private List<DownService> explained(List<Verdict.Down> down, ServiceList first, RunAs as) {
    if (down.isEmpty()) {
      return List.of();
    }
    List<Command> questions =
        down.stream().map(each -> ServiceCommands.log(each.service(), first)).toList();
    List<Exec> logs =
        session.queryNow(Cause.SERVICES, as, new Probe<>(questions, Reading::of))
                instanceof Reading.Observed<List<Exec>>(var answers)
            ? answers
            : List.of();
    List<DownService> all = new ArrayList<>();
    for (Verdict.Down each : down) {
      String log =
          all.size() < logs.size() && logs.get(all.size()) instanceof Exec.Exited exited
              ? exited.out()
              : "";
      all.add(
          new DownService(name, each, List.copyOf(effects), log, hasHiddenContent.getAsBoolean()));
    }
    return all;
  }

  /** Starts services after an undo, which restores only those that tasks name. */
  public synchronized void startAgain(List<DownService> services) {
    long since = before().map(ServiceList::time).orElse(Long.MAX_VALUE);
    send(
        // systemd would start what a service requires.
        services.stream()
            .map(DownService::service)
            .filter(each ->
                each.needs().stream().noneMatch(unit -> stayStopped.contains(unit + ".service")))
            .toList(),
        each -> ServiceCommands.start(each, since));
  }

  /** Returns its services with their paths, which costs a round trip. */
  public synchronized List<KnownService> services() {
    Map<String, ServiceStatus> former = before().map(ServiceList::services).orElse(Map.of());
    Map<String, ServiceStatus> all = new TreeMap<>(former);
    all.putAll(latest);
    all.values().removeIf(each -> each.kind() == Kind.UNIT && !each.name().endsWith(".service"));
    Map<String, Set<String>> paths = new HashMap<>();
    try {
      if (session.queryNow(Cause.SERVICES, as, ServiceCommands.paths(all.values()))
          instanceof Reading.Observed<Map<String, Set<String>>>(var found)) {
        paths.putAll(found);
      }
    } catch (UnreachableException _) {
      // The undo reports it.
    }
    long since = before().map(ServiceList::time).orElse(0L);
    return all.values().stream()
        .map(each ->
            new KnownService(
                name,
                each,
                running.contains(each.title())
                    && (each.started() >= since
                        || (each.kind() == Kind.UNIT && started.contains(each.title()))),
                paths.getOrDefault(each.title(), Set.of())))
        .toList();
  }

  /** Returns whether it had containers of compose, which no redo could make again. */
  synchronized List<ServiceStatus> composed(Predicate<String> titles) {
    return before().stream()
        .flatMap(list -> list.services().values().stream())
        .filter(each -> each.isUp() && !each.composeUp().isEmpty() && titles.test(each.title()))
        .toList();
  }

  /**
   * Brings the containers back that a command has replaced, once their compose files are restored.
   */
  synchronized void composeAgain(Predicate<String> titles) {
    before()
        .ifPresent(
            list -> send(composed(titles), each -> ServiceCommands.compose(each, list.time())));
  }

  private void send(List<ServiceStatus> services, Function<ServiceStatus, Command> command) {
    Map<RunAs, Set<Step>> steps = new LinkedHashMap<>();
    for (ServiceStatus each : services) {
      steps
          .computeIfAbsent(managerOf(each), _ -> new LinkedHashSet<>())
          .add(new Step.Run(command.apply(each)));
    }
    try {
      steps.forEach((user, own) -> {
        List<Exec> _ = session.executeBookkeeping(Cause.SERVICES, user, List.copyOf(own));
      });
    } catch (UnreachableException _) {
      // The next comparison reports it.
    }
  }

  /** Returns the user who has listed a service. */
  private RunAs managerOf(ServiceStatus service) {
    return ofUsers.entrySet().stream()
        .filter(each -> each.getValue().services().containsKey(service.title()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(as);
  }

  /** Returns whether a service ran at the last comparison. */
  public synchronized boolean runs(DownService service) {
    return running.contains(service.title());
  }

  /** Returns whether it had a unit before the run. */
  public synchronized boolean hadUnit(String name) {
    ServiceList first = before;
    return first != null
        && first.services().values().stream().anyMatch(each -> each.name().equals(name));
  }
}
