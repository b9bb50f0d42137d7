package dev.plumb.module.outage;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A unit of systemd or a container of docker, at one moment. Times are seconds on the host's clock.
 *
 * @param user whose manager runs it; empty for the system's
 * @param names all by which a task can name it, without {@code .service}: its aliases, its
 *     template, the units that it is a part of, its compose project
 * @param needs the services without which systemd stops it, also without {@code .service}
 * @param ending how its process has last ended, for people
 * @param endedCleanly whether that was a normal end, or a signal that asks for one
 * @param restarts how often it was restarted automatically
 * @param started when its process was started; 0 if that is not known
 * @param changed when it got its state
 * @param rejection differs for each reload that it has rejected; empty if it has taken the last one
 * @param health of a running container that has a health check
 * @param composeUp the command with which compose makes the container anew; empty if there is none
 */
public record ServiceStatus(
    Kind kind,
    String name,
    String user,
    State state,
    Set<Trait> traits,
    Set<String> names,
    Set<String> needs,
    String ending,
    boolean endedCleanly,
    int restarts,
    long started,
    long changed,
    String rejection,
    Optional<Health> health,
    List<String> composeUp) {

  private static final String CONTAINER_TITLE = "container ";
  private static final String OF_USER = " of ";

  private static final long LONG_AGO = 1;

  public enum Kind {
    UNIT,
    CONTAINER
  }

  public enum State {
    RUNNING,
    /** Active without a process, as a socket or a finished one-shot unit. */
    ACTIVE,
    /** Starting or stopping. */
    BUSY,
    /** Waiting for an automatic restart. */
    RESTARTING,
    FAILED,
    STOPPED,
    /** Its definition is gone or masked, and it has no process. */
    REMOVED
  }

  public enum Trait {
    /** It is meant to end. */
    ONE_SHOT,
    /** A timer starts it, and may do so again. */
    TIMED,
    /** It was restarted automatically, after a normal end. */
    CYCLING,
    /** The same was true before the run. */
    CYCLED,
    /** It has failed during the run, and nobody has stopped or restarted it since. */
    HAS_FAILED,
    /** systemd has not read the present version of its files, or it mounts a replaced file. */
    OUTDATED,
    /** Its daemon is known to show a rejected reload only a moment later. */
    RELOADS_LATER,
    /** A timer, a socket, a path or the bus starts it. */
    ON_DEMAND,
    /** It starts at boot, or has a restart policy. */
    ENABLED,
    /** It belongs to a compose project. */
    COMPOSED,
    TRANSIENT,
    /** Nothing has tried to start it since the boot. */
    UNTRIED
  }

  /** Returns a service of which only the state is known. */
  static ServiceStatus of(Kind kind, String name, String user, State state) {
    return new ServiceStatus(
        kind,
        name,
        user,
        state,
        Set.of(),
        Set.copyOf(List.of(stem(name), stem(name).split("@", 2)[0])),
        Set.of(),
        "",
        state != State.FAILED,
        0,
        0,
        0,
        "",
        Optional.empty(),
        List.of());
  }

  /** Returns the same service, of which only another state is known. */
  ServiceStatus in(State other) {
    return of(kind, name, user, other);
  }

  /** Returns whether it is a unit that runs, and that a list has only named. */
  boolean isOnlyNamed() {
    return kind == Kind.UNIT && state == State.RUNNING && started == 0 && changed == 0;
  }

  /**
   * Returns such a unit with what a later description shows of it.
   *
   * @param listed the time of its own list
   */
  ServiceStatus describedBy(ServiceStatus later, long listed) {
    boolean isSameProcess = later.started > 0 && later.started < listed;
    Set<Trait> lasting = new HashSet<>(later.traits);
    // The first list describes each unit that a timer has started.
    lasting.removeIf(each -> each == Trait.TIMED || (each == Trait.CYCLING && !isSameProcess));
    if (later.is(Trait.CYCLED)) {
      lasting.add(Trait.CYCLING);
    }
    return new ServiceStatus(
        kind,
        name,
        user,
        state,
        lasting,
        later.names,
        later.needs,
        "",
        true,
        isSameProcess ? later.restarts : 0,
        isSameProcess ? later.started : LONG_AGO,
        LONG_AGO,
        later.changed < listed ? later.rejection : "",
        health,
        composeUp);
  }

  /** Returns whether it was found up shortly after a crash, as in a loop of restarts. */
  public boolean isUnsteady(long listed) {
    return state != State.RESTARTING
        && state != State.STOPPED
        && restarts > 0
        && !is(Trait.CYCLING)
        && listed - changed < ServiceComparison.STABLE_SECONDS;
  }

  public static String stem(String name) {
    return name.endsWith(".service") ? name.substring(0, name.lastIndexOf('.')) : name;
  }

  /** Returns its name for people, which no other service has. */
  public String title() {
    return kind == Kind.UNIT ? title(name, user) : CONTAINER_TITLE + name;
  }

  static String title(String unit, String user) {
    return user.isEmpty() ? unit : unit + OF_USER + user;
  }

  /** Returns the name of the service with that {@link #title()}. */
  public static String nameIn(String title) {
    return title.replaceFirst("^" + CONTAINER_TITLE + "|" + OF_USER + "\\S+$", "");
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Returns whether it is meant to run, but has failed or keeps restarting. */
  public boolean isDead() {
    return (state == State.FAILED || state == State.RESTARTING)
        && !is(Trait.ONE_SHOT)
        && !is(Trait.TIMED);
  }

  /** Returns whether it runs with an earlier version of its unit, or of a mounted file. */
  public boolean isOutdated() {
    return state == State.RUNNING && is(Trait.OUTDATED);
  }

  public boolean isUp() {
    return state == State.RUNNING || state == State.ACTIVE;
  }

  /** Returns whether one of some words is its name, or the first part of that. */
  public boolean isCalledLike(Set<String> words) {
    return names.stream()
        .flatMap(each -> Stream.of(each, each.split("-", 2)[0]))
        // They stand in most paths, and begin the names of many units.
        .filter(each -> !Set.of("systemd", "system", "user").contains(each))
        .anyMatch(words::contains);
  }
}
