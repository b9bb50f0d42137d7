package dev.plumb.protect.outage;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.ManagesUnits;
import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the steps of a call ask of services, and which they mention.
 *
 * @param isChange false if {@code changed_when} decides that
 * @param marker of the handler that has made the call; empty for a task
 * @param notified the markers of the handlers that it notifies
 * @param mentioned the parts of its paths and the names of its resources
 * @param editedUnits the services whose files or drop-ins it changes
 * @param paths those that it changes
 */
public record TaskEffect(
    HostName host,
    String task,
    Place place,
    boolean isHidden,
    boolean isChange,
    boolean installsPackages,
    String marker,
    List<String> notified,
    List<ServiceOrder> orders,
    Set<String> mentioned,
    Set<String> editedUnits,
    List<PathUse> paths) {

  private static final Pattern UNIT_FILE =
      Pattern.compile(
          "(?:/etc|/run|(?:/usr)?/lib)/systemd/system/([^/]+\\.service)(?:\\.d/[^/]+\\.conf)?");

  static TaskEffect of(
      HostName host, ModuleCall<?, ?> call, List<Step> steps, List<String> notified) {
    Task task = call.instance().task();
    Footprint footprint = call.footprint();
    return new TaskEffect(
        host,
        task.name().toString(),
        task.location().place(),
        call.noLog(),
        task.changedWhen().isEmpty(),
        footprint.reach() == Footprint.Reach.INSTALLS_PACKAGES,
        call.instance().isHandler() ? HandlerMarkers.name(task) : "",
        notified,
        ordersOf(call, steps),
        wordsOf(footprint),
        footprint.paths().stream()
            .filter(PathUse::changes)
            .map(use -> UNIT_FILE.matcher(use.path().value()))
            .filter(Matcher::matches)
            .map(file -> file.group(1))
            .collect(Collectors.toSet()),
        footprint.paths().stream().filter(PathUse::changes).toList());
  }

  /** Returns what the steps of a call ask of services. */
  public static List<ServiceOrder> ordersOf(ModuleCall<?, ?> call, List<Step> steps) {
    List<ServiceOrder> orders = new ArrayList<>();
    boolean isCommandLine = call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE);
    for (Step step : steps) {
      if (step instanceof Step.Run(Command command)) {
        for (ServiceOrder order : ServiceOrder.of(command.words(), isCommandLine)) {
          orders.add(hasUserScope(call) ? forUser(order) : order);
        }
      }
    }
    return orders;
  }

  /** Returns whether a call of a module is for the units of its user. */
  static boolean hasUserScope(ModuleCall<?, ?> call) {
    return call.spec() instanceof ManagesUnits spec && spec.isForUser();
  }

  static ServiceOrder forUser(ServiceOrder order) {
    Set<String> words = new HashSet<>(order.words());
    words.add(ServiceCommands.USER_OPTION);
    return new ServiceOrder(order.kind(), order.starts(), words, order.isVerified());
  }

  boolean namesUserUnit() {
    return orders.stream().anyMatch(ServiceCommands::isForUser);
  }

  /** Returns whether it names a service, or a path or a package that is called like it. */
  boolean concerns(ServiceStatus service) {
    return orders.stream().anyMatch(order -> order.names(service))
        || service.isCalledLike(mentioned);
  }

  /** Returns the words by which the paths and resources of a call may name a service. */
  public static Set<String> wordsOf(Footprint footprint) {
    Set<String> words = new HashSet<>();
    footprint.paths().forEach(use -> words.addAll(List.of(use.path().value().split("[/.]"))));
    footprint.resources().forEach(use -> words.add(ServiceStatus.stem(use.resource().name())));
    return words;
  }
}
