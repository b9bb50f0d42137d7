package dev.plumb.module.outage;

import dev.plumb.module.outage.ServiceStatus.Kind;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The services of a host at one moment, as {@code services.sh} prints them.
 *
 * @param time seconds on the host's clock
 * @param boot differs after a reboot
 * @param system what {@code systemctl is-system-running} prints; empty without units
 * @param dockerd the ID of its process; empty without containers
 * @param users those whose managers it describes, and the empty name
 * @param unread the managers that did not answer
 * @param services by their titles
 * @param lastEvents for each container, {@code kill} or the status with which it has ended by
 *     itself
 * @param ports the addresses on which the host listens, if it was asked
 * @param isEarly whether a service has shown that it works, and so has not had its whole time to
 *     die
 */
public record ServiceList(
    long time,
    boolean isRoot,
    String boot,
    String system,
    String dockerd,
    Set<String> users,
    Set<String> unread,
    Map<String, ServiceStatus> services,
    Map<String, String> lastEvents,
    Set<String> ports,
    boolean isEarly) {

  static final String KILLED = "kill";

  private static final Pattern TIME =
      Pattern.compile("(\\d{4})-(\\d\\d)-(\\d\\d)[ T](\\d\\d):(\\d\\d):(\\d\\d)");

  /** Of a shell or a JVM after SIGTERM. */
  static final String TERMINATED = "143";

  /** Returns nothing for a host that has neither systemd nor docker. */
  public static Optional<ServiceList> parse(String output) {
    String[] managers = output.split("(?m)^(?=@user )");
    Sections all = new Sections(managers[0]);
    Map<String, String> headings = all.headings;
    Set<String> unread = new TreeSet<>(all.unread);
    String[] host = headings.getOrDefault("@host", "").split(" ");
    if (host.length < 2) {
      return Optional.empty();
    }
    Map<String, ServiceStatus> services = new TreeMap<>();
    Set<String> users = new TreeSet<>();
    for (String text : managers) {
      Sections manager = new Sections(text);
      String user = manager.headings.getOrDefault("@user", "");
      if (user.isEmpty() || manager.unread.isEmpty()) {
        users.add(user);
        ListedUnits.of(manager, user).forEach(each -> services.put(each.title(), each));
      } else {
        unread.add("the systemd of " + user);
      }
    }
    ListedContainers.of(all).forEach(each -> services.put(each.title(), each));
    return Optional.of(
        new ServiceList(
            number(host[0]),
            host[1].equals("0"),
            host.length > 2 ? host[2] : "",
            unread.contains("systemd") ? "" : headings.getOrDefault("@system", ""),
            unread.contains("docker") ? "" : headings.getOrDefault("@containers", ""),
            users,
            unread,
            services,
            lastEvents(all.lines("@events")),
            new TreeSet<>(all.lines("@ports").stream().map(line -> line.split(" ", 2)[0]).toList()),
            headings.containsKey("@early")));
  }

  /** The output for one manager: lines below headings that begin with {@code @}. */
  static final class Sections {
    private final Map<String, String> headings = new HashMap<>();
    private final Map<String, List<String>> sections = new HashMap<>();
    private final Set<String> unread = new TreeSet<>();

    private Sections(String text) {
      List<String> section = new ArrayList<>();
      for (String line : text.split("\n")) {
        String[] heading = (line + " ").split(" ", 2);
        if (heading[0].equals("@unread")) {
          unread.add(heading[1].strip());
        } else if (line.startsWith("@")) {
          headings.put(heading[0], heading[1].strip());
          section = sections.computeIfAbsent(heading[0], _ -> new ArrayList<>());
        } else {
          section.add(line);
        }
      }
    }

    List<String> lines(String heading) {
      return sections.getOrDefault(heading, List.of());
    }

    /** Returns the rest of the last note that begins with a service and a subject. */
    Optional<String> note(String service, String subject) {
      String start = service + " " + subject + " ";
      return lines("@notes").reversed().stream()
          .filter(line -> line.startsWith(start))
          .findFirst()
          .map(line -> line.substring(start.length()));
    }
  }

  /** Returns whether it describes the managers of users, and so not the system's. */
  public boolean isOfUsers() {
    return users.size() > 1;
  }

  /** Returns whether the absence of a service from the list means that it does not run. */
  public boolean knows(Kind kind) {
    return !(kind == Kind.UNIT ? system : dockerd).isEmpty();
  }

  /** Returns this list with what only a later one, of a user with more rights, knows. */
  public ServiceList completedBy(ServiceList later) {
    Map<String, ServiceStatus> all = new TreeMap<>(services);
    later.services.values().stream()
        .filter(each -> !knows(each.kind()))
        .forEach(each -> all.put(each.title(), each));
    return new ServiceList(
        time,
        later.isRoot,
        boot,
        system.isEmpty() ? later.system : system,
        dockerd.isEmpty() ? later.dockerd : dockerd,
        users,
        later.unread,
        all,
        lastEvents,
        ports,
        isEarly);
  }

  /** Returns this list with the services that only an earlier one has seen running. */
  public ServiceList after(ServiceList earlier) {
    Map<String, ServiceStatus> all = new TreeMap<>(services);
    earlier.services.values().stream()
        .filter(each -> each.isUp() && knows(each.kind()))
        .forEach(each -> all.put(each.title(), each));
    return new ServiceList(
        Math.min(time, earlier.time),
        isRoot,
        boot,
        system,
        dockerd,
        users,
        unread,
        all,
        lastEvents,
        ports,
        isEarly);
  }

  /** Returns this list with what a later one shows of the units that it has only named. */
  public ServiceList describedBy(ServiceList later) {
    Map<String, ServiceStatus> all = new TreeMap<>(services);
    later.services.forEach((title, now) ->
        all.computeIfPresent(
            title,
            (_, own) ->
                own.isOnlyNamed() && !now.isOnlyNamed() ? own.describedBy(now, time) : own));
    return new ServiceList(
        time, isRoot, boot, system, dockerd, users, unread, all, lastEvents, ports, isEarly);
  }

  /** 137 follows the SIGKILL with which docker ends a container that ignores SIGTERM. */
  static boolean isCleanStatus(String status) {
    return Set.of("0", "137", TERMINATED).contains(status);
  }

  private static Map<String, String> lastEvents(List<String> lines) {
    Map<String, String> last = new HashMap<>();
    for (String line : lines) {
      String[] words = (line + "  ").split(" ", 3);
      String number = words[2].strip();
      switch (words[1]) {
        case "start" -> last.remove(words[0]);
        case "die" -> last.putIfAbsent(words[0], number);
        default -> {
          // SIGHUP, SIGUSR1 and SIGUSR2 ask for a reload.
          if (!Set.of("1", "10", "12").contains(number)) {
            last.put(words[0], KILLED);
          }
        }
      }
    }
    return last;
  }

  static long number(String text) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  static long time(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.find()) {
      return 0;
    }
    int[] parts = new int[6];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = Integer.parseInt(time.group(i + 1));
    }
    return Math.max(
        0,
        LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5])
            .toEpochSecond(ZoneOffset.UTC));
  }
}
