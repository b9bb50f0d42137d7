package dev.plumb.tool.twin;

import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.module.outage.ServiceStatus.State;
import dev.plumb.module.outage.ServiceStatus.Trait;
import dev.plumb.remote.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Asks one twin which services are down, and what it lacks.
 *
 * @param ask returns the output of a command, unless it fails
 */
record TwinState(Function<Command, Optional<String>> ask) {
  private static final int MAX_CANDIDATES = 50;

  /** What errors name. Only the twin's answer says whether it is missing. */
  private static final Map<String, Pattern> CANDIDATES =
      new TreeMap<>(
          Map.of(
              "certificate",
              Pattern.compile("(?<![\\w./-])(/[\\w.@/-]+\\.(?:pem|crt|cer|key))\\b"),
              "interface",
              Pattern.compile(
                  "(?:\\b|ansible_)((?:eth|en[ospx]|wg|tun|tap|br|bond|vlan|wlan|wlp|vmbr|tailscale)\\d[a-z0-9]*)\\b"),
              "user",
              Pattern.compile(
                  "(?i)(?:(?:invalid|unknown|no such|no|look up) user:?|getpwnam\\(|\\b(?:user|owner)(?= \\S+ (?:does not exist|not found)))"
                      + " ?['\"‘]?([a-z_][\\w-]*)")));

  private static final String MISSING =
      """
      while [ $# -gt 0 ]; do
        case $1 in
          certificate) [ -e "$2" ] ;;
          interface) ip link show dev "$2" ;;
          user) getent passwd "$2" ;;
        esac >/dev/null 2>&1 || echo "$1 $2"
        shift 2
      done
      """;

  /** Returns the services that should run and do not; empty if the twin does not answer. */
  Optional<List<ServiceStatus>> down() {
    return ask.apply(ServiceCommands.list())
        .map(ServiceList::parse)
        .filter(list -> list.filter(each -> each.unread().contains("systemd")).isEmpty())
        .map(list ->
            list.stream()
                .flatMap(each -> each.services().values().stream())
                .filter(TwinState::isDown)
                .toList());
  }

  /** An enabled unit is stopped if it refuses to run in a container. */
  private static boolean isDown(ServiceStatus service) {
    return service.isDead()
        || (service.state() == State.FAILED && !service.traits().contains(Trait.TIMED))
        || (service.state() == State.STOPPED
            && service.traits().contains(Trait.ENABLED)
            && Collections.disjoint(
                service.traits(), Set.of(Trait.ONE_SHOT, Trait.TIMED, Trait.ON_DEMAND)));
  }

  /** Returns the ends of the logs of the units that have failed. */
  String logs(List<ServiceStatus> down) {
    return down.stream()
        .filter(service -> service.kind() == ServiceStatus.Kind.UNIT && service.isDead())
        .map(service ->
            Command.of("journalctl", "-n", "60", "-o", "cat", "--unit=" + service.name()))
        .flatMap(log -> ask.apply(log).stream())
        .collect(Collectors.joining("\n"));
  }

  /** Returns the certificates, interfaces and users that errors name, and that are missing. */
  List<String> lacks(String text) {
    List<String> questions = new ArrayList<>();
    CANDIDATES.forEach((kind, pattern) ->
        pattern
            .matcher(text)
            .results()
            .map((MatchResult found) -> found.group(1))
            .distinct()
            .limit(MAX_CANDIDATES)
            .forEach(name -> questions.addAll(List.of(kind, name))));
    return questions.isEmpty()
        ? List.of()
        : ask.apply(Command.shell(MISSING, questions.toArray(String[]::new)))
            .map(answer -> answer.lines().toList())
            .orElse(List.of());
  }
}
