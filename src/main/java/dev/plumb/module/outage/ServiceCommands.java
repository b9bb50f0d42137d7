package dev.plumb.module.outage;

import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands that list the services of a host, read a log, and start one. None of them fails. */
public final class ServiceCommands {

  /** How much longer a service gets to die on a busy host, where it waits for a processor. */
  private static final int BUSY_SECONDS = 25;

  /** A service that was started this long before the first list may be in a loop of restarts. */
  private static final int RECENT_SECONDS = 2 * ServiceComparison.STABLE_SECONDS;

  /** A list in a variable must stay below the kernel's limit for one string. */
  private static final int MAX_LISTED = 1000;

  /** The option of systemctl for a user's manager. */
  public static final String USER_OPTION = "--user";

  private static final Map<String, String> OF_USERS = Map.of("PLUMB_USERS", "yes");

  /** Names the containers whose daemon must test its files. */
  private static final String TESTED = "PLUMB_TESTED";

  private static final int LOG_LINES = 12;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final ShellScript LIST = ShellScript.of(ServiceCommands.class, "list-services.sh");
  private static final ShellScript COMPARE =
      ShellScript.of(ServiceCommands.class, "compare-services.sh")
          .with("BUSY_SECONDS", Integer.toString(BUSY_SECONDS));
  private static final ShellScript FORGET =
      ShellScript.of(ServiceCommands.class, "forget-young.sh");
  private static final ShellScript LOG =
      ShellScript.of(ServiceCommands.class, "service-log.sh")
          .with("LOG_LINES", Integer.toString(LOG_LINES));
  private static final ShellScript START = ShellScript.of(ServiceCommands.class, "start-again.sh");

  private static final ShellScript PATHS =
      ShellScript.of(ServiceCommands.class, "service-paths.sh");

  private ServiceCommands() {}

  public static Command list() {
    return LIST.command().withTimeout(TIMEOUT);
  }

  /** Returns the command for the list before a run, which only names most units that run. */
  public static Command firstList(Settle settle) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("PLUMB_RECENT", Integer.toString(RECENT_SECONDS));
    if (settle.endsWithEvidence()) {
      settings.put("PLUMB_LISTS_PORTS", "yes");
    }
    return list().withEnvironment(settings);
  }

  /** Returns the command that removes lines of a host's note of young services. */
  public static Command forgetYoung(List<String> lines) {
    return FORGET.command(lines.toArray(String[]::new));
  }

  /** Returns the command that lists the units of the user who runs it; for root, of all users. */
  public static Command listOfUsers() {
    return list().withEnvironment(OF_USERS);
  }

  /** Returns whether an order is for a user's manager. */
  public static boolean isForUser(ServiceOrder order) {
    return order.kind() == Kind.UNIT && order.words().contains(USER_OPTION);
  }

  /**
   * Returns the command that lists again, once the services that were started since are old enough.
   *
   * @param edited the units whose files the run has changed
   * @param run its ID, for the note of young services
   */
  public static Command compare(
      ServiceList first, List<ServiceOrder> orders, Set<String> edited, Settle settle, String run) {
    List<String> containers = new ArrayList<>();
    List<String> reloaded = new ArrayList<>();
    List<String> units = new ArrayList<>();
    for (ServiceStatus service : first.services().values()) {
      // A unit without a process can fail to reload too.
      if (service.state() == ServiceStatus.State.RUNNING
          || (service.state() == ServiceStatus.State.ACTIVE
              && orders.stream().anyMatch(order -> order.starts() && order.names(service)))) {
        (service.kind() == Kind.UNIT ? units : containers).add(service.name());
        if (service.kind() == Kind.CONTAINER
            && orders.stream().anyMatch(order -> order.reloads() && order.names(service))) {
          reloaded.add(service.name());
        }
      }
    }
    units.addAll(0, List.of(Long.toString(first.time()), String.join("\n", containers)));
    Map<String, String> settings = new TreeMap<>(first.isOfUsers() ? OF_USERS : testing(reloaded));
    settings.put("PLUMB_SETTLE", Long.toString(settle.time().toMillis() / 10));
    if (!first.isOfUsers()) {
      settings.putAll(described(first, orders, edited));
      settings.putAll(settle.endsWithEvidence() ? evidence(first, run) : Map.of());
    }
    return COMPARE
        .command(units.toArray(String[]::new))
        .withEnvironment(settings)
        .withTimeout(TIMEOUT.plus(settle.time()))
        .unshared();
  }

  /** The second list describes what the first has, and what a task names. */
  private static Map<String, String> described(
      ServiceList first, List<ServiceOrder> orders, Set<String> edited) {
    List<String> names =
        first.services().values().stream()
            .filter(each -> each.kind() == Kind.UNIT && each.name().endsWith(".service"))
            .filter(each ->
                each.changed() > 0
                    || edited.contains(each.name())
                    || orders.stream().anyMatch(order -> order.names(each)))
            .map(ServiceStatus::name)
            .toList();
    return names.size() > MAX_LISTED
        ? Map.of()
        : Map.of(
            "PLUMB_RECENT",
            Integer.toString(RECENT_SECONDS),
            "PLUMB_DESCRIBED",
            String.join("\n", names));
  }

  /** A service that has died before may show that it works each time, and then die again. */
  private static Map<String, String> evidence(ServiceList first, String run) {
    List<String> doubted =
        first.services().values().stream()
            .filter(each -> each.isDead() || each.isUnsteady(first.time()))
            .map(each -> (each.kind() == Kind.UNIT ? "" : "/") + each.name())
            .toList();
    return doubted.size() > MAX_LISTED || first.ports().size() > MAX_LISTED
        ? Map.of()
        : Map.of(
            "PLUMB_EVIDENCE",
            "yes",
            "PLUMB_RUN",
            run,
            "PLUMB_DOUBTED",
            String.join("\n", doubted),
            "PLUMB_PORTS",
            String.join("\n", first.ports()));
  }

  private static Map<String, String> testing(List<String> containers) {
    return containers.isEmpty() ? Map.of() : Map.of(TESTED, String.join(" ", containers));
  }

  /** Returns the command that prints the end of what a service has logged since a list. */
  public static Command log(ServiceStatus service, ServiceList since) {
    return LOG.command(kind(service), service.name(), service.user(), Long.toString(since.time()))
        .withEnvironment(
            testing(
                service.kind() == Kind.CONTAINER && !service.rejection().isEmpty()
                    ? List.of(service.name())
                    : List.of()))
        .withTimeout(TIMEOUT);
  }

  /** Returns a probe of the paths that units of the system and containers name, by their titles. */
  public static Probe<Map<String, Set<String>>> paths(Collection<ServiceStatus> services) {
    String[] names =
        services.stream()
            .filter(each -> each.user().isEmpty())
            .limit(MAX_LISTED)
            .map(each -> (each.kind() == Kind.UNIT ? "" : "/") + each.name())
            .toArray(String[]::new);
    return Probe.output(PATHS.command(names).withTimeout(TIMEOUT).unshared())
        .map(text ->
            text.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(
                    Collectors.groupingBy(
                        words -> words[0].replaceFirst("^/", "container "),
                        Collectors.mapping(words -> words[1], Collectors.toSet()))));
  }

  public static Command start(ServiceStatus service, long since) {
    return start(service, remedy(service), since);
  }

  /**
   * Returns the command that makes a container from its compose files, if a command of the run has
   * replaced it.
   */
  public static Command compose(ServiceStatus service, long since) {
    return start(service, "compose", since);
  }

  private static Command start(ServiceStatus service, String remedy, long since) {
    List<String> words =
        new ArrayList<>(
            List.of(kind(service), service.name(), service.user(), remedy, Long.toString(since)));
    List<String> up = service.composeUp();
    words.addAll(up.subList(0, Math.max(0, up.size() - ListedContainers.UP.size() - 1)));
    return START.command(words.toArray(String[]::new)).withTimeout(TIMEOUT);
  }

  /** Returns the command with which a person brings a service back, once the cause is removed. */
  public static List<String> advice(ServiceStatus service) {
    if (service.kind() == Kind.CONTAINER) {
      if (remedy(service).equals("reload")) {
        return List.of("docker", "kill", "--signal", "HUP", service.name());
      }
      return service.composeUp().isEmpty()
          ? List.of("docker", "restart", service.name())
          : service.composeUp();
    }
    return service.user().isEmpty()
        ? List.of("systemctl", remedy(service), service.name())
        : List.of(
            "systemctl", USER_OPTION, "-M", service.user() + "@", remedy(service), service.name());
  }

  /** A restart would end a daemon that still serves with its former configuration. */
  private static String remedy(ServiceStatus service) {
    return service.isUp() && !service.rejection().isEmpty() ? "reload" : "restart";
  }

  private static String kind(ServiceStatus service) {
    return service.kind().name().toLowerCase(Locale.ROOT);
  }
}
