package dev.plumb.module.outage;

import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.module.outage.ServiceStatus.State;
import dev.plumb.module.outage.ServiceStatus.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides from two lists which services an apply has left down.
 *
 * @param orders what the tasks have asked of services, in their order
 * @param firstLook the time of the first list after the changes
 * @param isUndone whether the run was taken back, so that its stops are no longer meant
 * @param isGuarded whether an outage fails the host, which is worth a longer wait
 */
public record ServiceComparison(
    ServiceList before,
    ServiceList now,
    List<ServiceOrder> orders,
    long firstLook,
    boolean isUndone,
    boolean isGuarded) {

  /** A service may die this long after the first look, as while its database starts. */
  public static final int PATIENCE_SECONDS = 10;

  /** A service that was restarted automatically has recovered once it has run this long. */
  public static final int STABLE_SECONDS = 15;

  /** How long a guarded run waits for a health check that has not run since the changes. */
  private static final int CHECK_SECONDS = 65;

  /** How long it waits for a unit that is starting, or a container whose check fails. */
  private static final int VERDICT_SECONDS = 240;

  /** How long a daemon gets to answer the signal for a reload. */
  private static final int RELOAD_SECONDS = 2;

  /** How a service has fared. */
  public sealed interface Verdict {

    /** It runs, or is not meant to. */
    record Fine() implements Verdict {}

    /** A later list will show. */
    record Open(ServiceStatus service) implements Verdict {}

    /** A task has started it anew, and it has ended without an error, as a job does. */
    record Ended(ServiceStatus service) implements Verdict {}

    /** The time is up, and it neither works nor has failed. */
    record Unsettled(ServiceStatus service, String how) implements Verdict {}

    /**
     * @param how completes "the service ..."
     * @param ranBefore whether it worked before the run
     */
    record Down(ServiceStatus service, String how, boolean ranBefore, boolean wasBroken)
        implements Verdict {}
  }

  private static final Verdict FINE = new Verdict.Fine();

  public ServiceComparison {
    before = before.describedBy(now);
  }

  public List<Verdict> verdicts() {
    // The units of a host that shuts down are on their way out.
    if (now.system().equals("stopping")) {
      return List.of();
    }
    Map<String, ServiceStatus> all = new TreeMap<>(now.services());
    before.services().forEach((title, former) -> all.putIfAbsent(title, former.in(State.REMOVED)));
    List<Verdict> verdicts = new ArrayList<>();
    for (ServiceStatus service : all.values()) {
      // A dockerd that did not run had no running containers.
      boolean wasKnown =
          before.knows(service.kind())
              || (service.kind() == Kind.CONTAINER && before.isRoot() && before.unread().isEmpty());
      if (wasKnown
          && now.knows(service.kind())
          && before.users().contains(service.user())
          && now.users().contains(service.user())) {
        verdicts.add(new Case(this, service).verdict());
      }
    }
    return verdicts;
  }

  private int longestWait() {
    return isGuarded ? VERDICT_SECONDS : PATIENCE_SECONDS + STABLE_SECONDS;
  }

  /** Returns the orders for the manager of a service. A user and the system can share a name. */
  private Stream<ServiceOrder> ordersFor(ServiceStatus service) {
    return orders.stream()
        .filter(order ->
            service.kind() == Kind.CONTAINER
                || ServiceCommands.isForUser(order) != service.user().isEmpty());
  }

  private boolean isRebooted() {
    return !before.boot().equals(now.boot());
  }

  /**
   * Returns whether a unit that one requires, also through others, has failed or was restarted, or
   * a task names it.
   */
  private boolean hasLostNeed(ServiceStatus service, Set<String> seen) {
    if (ordersFor(service).anyMatch(order -> order.namesNeedOf(service))) {
      return true;
    }
    for (String stem : service.needs()) {
      String title = ServiceStatus.title(stem + ".service", service.user());
      ServiceStatus need = now.services().get(title);
      ServiceStatus former = before.services().get(title);
      if (need != null
          && former != null
          && seen.add(stem)
          && (need.state() == State.STOPPED
              ? ordersFor(need).anyMatch(order -> order.names(need)) || hasLostNeed(need, seen)
              : need.state() != State.REMOVED
                  && (!need.isUp() || need.started() != former.started()))) {
        return true;
      }
    }
    return false;
  }

  /** One service in both lists. */
  private static final class Case {

    private final ServiceComparison lists;
    private final ServiceStatus service;
    private final ServiceStatus former;
    private final List<ServiceOrder> orders;
    private final boolean wasBroken;
    private final boolean ranBefore;
    private final long waited;

    Case(ServiceComparison lists, ServiceStatus service) {
      this.lists = lists;
      this.service = service;
      this.former =
          lists.before.services().getOrDefault(service.title(), service.in(State.STOPPED));
      this.orders = lists.ordersFor(service).filter(order -> order.names(service)).toList();
      this.wasBroken =
          former.state() == State.FAILED
              || (former.state() == State.RESTARTING && !former.endedCleanly())
              || former.isUnsteady(lists.before.time());
      this.ranBefore = (former.isUp() || isCycling(former)) && !wasBroken;
      this.waited = lists.now.time() - lists.firstLook;
    }

    /** A worker may end after some work, and leave its restart to the manager. */
    private static boolean isCycling(ServiceStatus status) {
      return status.state() == State.RESTARTING
          ? status.endedCleanly()
          : status.state() == State.RUNNING && status.is(Trait.CYCLING);
    }

    /** Returns whether it ends normally, and a task's restart has not turned a daemon into that. */
    private boolean isWorker() {
      return isCycling(service) && (!ranBefore || !isToRun() || isCycling(former));
    }

    /** A timer can also start a daemon: once, or whenever that does not run. */
    private boolean isJob() {
      return service.is(Trait.ONE_SHOT)
          || (ranBefore ? former.is(Trait.TIMED) && !isToRun() : service.is(Trait.TIMED));
    }

    private boolean isToRun() {
      return !orders.isEmpty() && orders.getLast().starts();
    }

    private boolean isToStop() {
      return !orders.isEmpty() && !orders.getLast().starts();
    }

    /** Jobs are left to their tasks and timers, and what was broken to its owner. */
    private boolean isOfRun() {
      if (ranBefore) {
        return !isJob() || former.state() == State.ACTIVE;
      }
      // A user's session starts units of its own.
      if (isJob() || ((wasBroken || !service.user().isEmpty()) && !isToRun())) {
        return false;
      }
      // A package starts its services without naming them.
      return isToRun()
          || (service.kind() == Kind.UNIT
              ? service.name().endsWith(".service")
                  && !service.is(Trait.TRANSIENT)
                  && (service.is(Trait.ENABLED) || !service.is(Trait.ON_DEMAND))
              : service.is(Trait.ENABLED) || service.is(Trait.COMPOSED));
    }

    /** dockerd keeps only 256 events. After a crash, the restart policy would have acted. */
    private boolean hasForgottenStop() {
      return service.kind() == Kind.CONTAINER
          && (service.state() == State.FAILED || service.state() == State.STOPPED)
          && !service.endedCleanly()
          && service.is(Trait.ENABLED)
          && ranBefore
          && orders.isEmpty()
          && service.started() == former.started()
          && service.restarts() == former.restarts()
          && !lists.isRebooted()
          && lists.before.dockerd().equals(lists.now.dockerd())
          && lastEvent().isEmpty();
    }

    Verdict verdict() {
      if (!isOfRun()) {
        return FINE;
      }
      if (hasForgottenStop()) {
        return new Verdict.Unsettled(
            service,
            "has ended" + ending() + ", and docker no longer has the event that shows why");
      }
      if (lists.isUndone
          && ranBefore
          && isToStop()
          && (service.state() == State.STOPPED || service.state() == State.FAILED)) {
        return down("was stopped by a task");
      }
      return switch (service.state()) {
        case RUNNING -> running();
        case ACTIVE ->
            former.state() == State.RUNNING && ranBefore && !isToStop()
                ? down("has no process left")
                : reloaded();
        case BUSY -> busy();
        case RESTARTING -> isWorker() ? FINE : waited < PATIENCE_SECONDS ? open() : restarting();
        case FAILED ->
            isStoppedOnPurpose()
                ? FINE
                : service.endedCleanly() ? stopped() : down("has failed" + ending());
        case STOPPED ->
            isStoppedOnPurpose()
                ? FINE
                : service.endedCleanly() ? stopped() : down("has ended" + ending());
        case REMOVED ->
            lastEvent()
                .filter(status ->
                    ranBefore
                        && !status.equals(ServiceList.KILLED)
                        && !ServiceList.isCleanStatus(status))
                .map(status -> down("has ended with exit status " + status + ", and is gone"))
                .orElse(FINE);
      };
    }

    private Verdict running() {
      boolean wasRestarted =
          service.restarts() > 0
              && (service.restarts() != former.restarts() || service.started() != former.started());
      // systemd does not count a start by a socket, a timer or a watchdog.
      wasRestarted |=
          service.is(Trait.HAS_FAILED)
              && !lists.isUndone
              && (ranBefore || service.is(Trait.ON_DEMAND));
      if (!wasRestarted || isWorker() || lists.now.time() - service.started() >= STABLE_SECONDS) {
        Verdict reloaded = reloaded();
        return reloaded.equals(FINE) ? service.health().map(this::checked).orElse(FINE) : reloaded;
      }
      return service.started() - lists.firstLook < PATIENCE_SECONDS ? open() : restarting();
    }

    private Verdict busy() {
      boolean isMissed = ranBefore && former.state() == State.RUNNING && !isToStop();
      if (waited < (isMissed ? lists.longestWait() : PATIENCE_SECONDS + STABLE_SECONDS)) {
        return open();
      }
      // A worker is often found between two runs.
      if (!isMissed || isCycling(former)) {
        return FINE;
      }
      String how = "has not come up within %d seconds".formatted(lists.longestWait());
      return lists.isGuarded ? down(how) : new Verdict.Unsettled(service, how);
    }

    /** Judges a container by its health check, unless that did not pass before either. */
    private Verdict checked(Health health) {
      if (former.health().filter(Health::isDoubtful).isPresent()
          || health.hasPassedAfter(lists.firstLook)) {
        return FINE;
      }
      boolean isDecidedInTime =
          (health.isStarting() || health.isFailing())
              && health.verdictAt() <= lists.firstLook + lists.longestWait();
      int limit = isDecidedInTime ? lists.longestWait() : lists.isGuarded ? CHECK_SECONDS : 0;
      boolean isCheckDue = waited < limit && health.nextCheck() <= lists.firstLook + limit;
      if (health.isUnhealthy()) {
        // The failed checks may be from the middle of the run, or of a slow start.
        return waited < PATIENCE_SECONDS || (health.checked() <= lists.firstLook && isCheckDue)
            ? open()
            : down("is unhealthy");
      }
      if (isCheckDue) {
        return open();
      }
      return lists.isGuarded && health.isFailing()
          ? new Verdict.Unsettled(service, "fails its health check, but is not unhealthy yet")
          : FINE;
    }

    private Verdict reloaded() {
      // A unit without a process is not described in the first list.
      if (service.rejection().isEmpty()
          || service.rejection().equals(former.rejection())
          || (service.state() == State.ACTIVE && service.changed() < lists.before.time())) {
        // The host has waited for a unit that systemd has started or reloaded.
        return service.is(Trait.RELOADS_LATER)
                && isToRun()
                && service.changed() < lists.before.time()
                && waited < RELOAD_SECONDS
            ? open()
            : FINE;
      }
      boolean wasRejecting = !former.rejection().isEmpty();
      return wasRejecting && !isToRun()
          ? FINE
          : new Verdict.Down(
              service,
              "has rejected a reload, so its new configuration is not in effect",
              ranBefore && !wasRejecting,
              wasBroken || wasRejecting);
    }

    private Verdict restarting() {
      if (service.restarts() == 0 && service.state() == State.RUNNING) {
        return down("keeps failing, and is started again each time");
      }
      return down(
          service.restarts() == 0
              ? "waits for a restart" + ending()
              : "keeps restarting (%d %s so far)"
                  .formatted(service.restarts(), service.restarts() == 1 ? "restart" : "restarts"));
    }

    /** Some programs end with an error when they are asked to stop. */
    private boolean isStoppedOnPurpose() {
      if (service.kind() == Kind.CONTAINER) {
        boolean hasNoPolicy = lists.isRebooted() && !service.is(Trait.ENABLED) && !isToRun();
        return isToStop()
            || hasNoPolicy
            || lastEvent().filter(ServiceList.KILLED::equals).isPresent();
      }
      // A package may have started it again after the stop.
      return isToStop()
          && (!ranBefore
              || orders.getLast().isVerified()
              || service.started() == former.started()
              || service.endedCleanly()
              || orders.stream().anyMatch(ServiceOrder::starts));
    }

    /** Judges a service that has ended without an error. */
    private Verdict stopped() {
      if (ranBefore
          && !lists.isRebooted()
          && (service.is(Trait.ENABLED) || !service.is(Trait.ON_DEMAND))
          && lists.hasLostNeed(service, new HashSet<>())) {
        return down("was stopped with a unit that it requires");
      }
      if (service.is(Trait.ON_DEMAND) || isJob()) {
        return FINE;
      }
      if (!ranBefore) {
        return service.kind() == Kind.UNIT && isToRun() && endedSoon() && !lists.isRebooted()
            ? new Verdict.Ended(service)
            : FINE;
      }
      if (lists.isRebooted()) {
        return service.is(Trait.ENABLED) && service.is(Trait.UNTRIED)
            ? down("was not started by the reboot")
            : FINE;
      }
      if (service.kind() == Kind.CONTAINER
          && !lists.before.dockerd().equals(lists.now.dockerd())
          && lastEvent().isEmpty()) {
        return down("was stopped with dockerd, and did not start again");
      }
      // Nobody has asked docker for the signal.
      Optional<String> status = lastEvent().filter(each -> !each.equals("0"));
      if (status.isPresent()) {
        return down("has ended with exit status " + status.get());
      }
      if (isToRun() && endedSoon()) {
        return down("has ended right after its start");
      }
      return FINE;
    }

    /** systemd forgets the times of a stopped unit that no other one refers to. */
    private boolean endedSoon() {
      return service.started() == 0
          || service.started() == former.started()
          || service.changed() - service.started() < PATIENCE_SECONDS;
    }

    private Optional<String> lastEvent() {
      return Optional.ofNullable(lists.now.lastEvents().get(service.name()))
          .filter(_ -> service.kind() == Kind.CONTAINER);
    }

    private String ending() {
      return service.ending().isEmpty() ? "" : " (" + service.ending() + ")";
    }

    private Verdict open() {
      return new Verdict.Open(service);
    }

    private Verdict down(String how) {
      return new Verdict.Down(service, how, ranBefore, wasBroken);
    }
  }
}
