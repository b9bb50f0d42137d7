package dev.plumb.module.outage;

import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.shell.Restarts;
import dev.plumb.shell.SimpleCommand;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A command that starts or stops the services that its words name. It is read from the words of a
 * step, so a module and a user's {@code systemctl stop} count alike.
 *
 * @param isVerified whether a module has then found them so
 */
public record ServiceOrder(Kind kind, boolean starts, Set<String> words, boolean isVerified) {

  private static final Set<String> STARTS = Set.of("start", "systemd-run");
  private static final Set<String> STOPS =
      Set.of("stop", "kill", "pkill", "killall", "quit", "remove", "purge");
  private static final Set<String> STARTS_CONTAINER = Set.of("up", "--detach", "-d");
  private static final Set<String> STOPS_CONTAINER = Set.of("rm", "down");
  private static final Pattern RELOAD_SIGNAL = Pattern.compile("-?(SIG)?(HUP|USR[12])");

  public static List<ServiceOrder> declaredStops(Footprint footprint) {
    return footprint.resources().stream()
        .filter(use -> use.access() == ResourceUse.Access.REMOVES)
        .map(ResourceUse::resource)
        .filter(resource -> resource.kind().equals(Resource.RUNNING_SERVICE))
        .map(unit ->
            new ServiceOrder(Kind.UNIT, false, Set.of(ServiceStatus.stem(unit.name())), true))
        .toList();
  }

  /**
   * @param isOfUser whether a word can be a line of shell; otherwise such a word is a script of
   *     plumb, whose arguments say what it does
   */
  public static List<ServiceOrder> of(List<String> words, boolean isOfUser) {
    return SimpleCommand.in(
            words.stream().filter(word -> isOfUser || !word.contains("\n")).toList())
        .stream()
        .flatMap(command -> order(command.parts()).stream())
        .toList();
  }

  private static Optional<ServiceOrder> order(List<String> words) {
    Set<String> names = new HashSet<>();
    words.forEach(word -> names.add(ServiceStatus.stem(word.substring(word.lastIndexOf('/') + 1))));
    boolean isNow = names.contains("--now");
    boolean isDocker = false;
    for (String path : words) {
      String word = path.substring(path.lastIndexOf('/') + 1);
      boolean starts =
          STARTS.contains(word)
              || Restarts.isVerb(word)
              || (isNow && word.equals("enable"))
              || (isDocker && STARTS_CONTAINER.contains(word));
      if (starts
          || STOPS.contains(word)
          || (isNow && (word.equals("disable") || word.equals("mask")))
          || (isDocker && STOPS_CONTAINER.contains(word))) {
        return Optional.of(
            new ServiceOrder(
                isDocker ? Kind.CONTAINER : Kind.UNIT,
                starts || words.stream().anyMatch(RELOAD_SIGNAL.asMatchPredicate()),
                names,
                false));
      }
      // "service docker stop" and "/etc/init.d/docker stop" concern the unit.
      isDocker |=
          word.matches("docker(-compose)?")
              && !names.contains("service")
              && !path.contains("init.d/");
    }
    return Optional.empty();
  }

  boolean reloads() {
    return starts && words.contains("reload");
  }

  public boolean names(ServiceStatus service) {
    return kind == service.kind() && !Collections.disjoint(words, service.names());
  }

  /** Returns whether it names a unit without which systemd stops a service. */
  public boolean namesNeedOf(ServiceStatus service) {
    return kind == Kind.UNIT && !Collections.disjoint(words, service.needs());
  }
}
