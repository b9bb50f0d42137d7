package dev.plumb.protect.health;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.protect.outage.ChangedMachine;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first and the latest answers of the web servers. A playbook can mean a new 403, 404 or 503,
 * so one of these is an outage only if the changes of the run cannot have meant it.
 */
final class SiteChanges {

  private static final String WEB_SETTINGS =
      ".*/(nginx|apache2|httpd|haproxy|caddy|lighttpd)[/.].*";

  private final EngineRun run;

  /** Both are by the key of the task that has found the sites. */
  private final Map<String, WebAnswers> first = new HashMap<>();

  private final Map<String, WebAnswers> latest = new HashMap<>();

  private final Map<HostName, WebAnswers> byHost = new HashMap<>();

  /** Until then, a later play may still give a balancer its servers. */
  private boolean havePlaysEnded;

  SiteChanges(EngineRun run) {
    this.run = run;
  }

  /** Returns whether a host has the same site, and that works there. */
  boolean serves(HostName host, WebAnswers.Site site) {
    return Stream.ofNullable(byHost.get(host))
        .flatMap(each -> each.sites().stream())
        .anyMatch(each -> each.title().equals(site.title()) && each.works());
  }

  void add(String task, HostName host, WebAnswers now) {
    byHost.put(host, now);
    first.putIfAbsent(task, now);
    latest.put(task, now);
  }

  WebAnswers first(String task, WebAnswers now) {
    return first.getOrDefault(task, now);
  }

  boolean isEmpty() {
    return first.isEmpty();
  }

  void endPlays() {
    havePlaysEnded = true;
  }

  boolean isBroken(String task, HostName host, WebAnswers now, WebAnswers.Site site) {
    if (site.mayBeStarting()
        && isOnlyStopped(host, site, now.keepsRoutes(site, first(task, now)))) {
      return false;
    }
    if (now.hasLostRoute(site, first(task, now))) {
      // An application that moves to another path takes its web server along.
      return allMachines().noneMatch(each -> each.hasChanged(WEB_SETTINGS));
    }
    if (site.isBroken() || !now.hasLost(site, first(task, now))) {
      return site.isBroken();
    }
    boolean isFailed = run.host(host).filter(HostRun::isFailed).isPresent();
    return site.cause() == WebAnswers.Cause.NO_PAGE
        ? machines(List.of(host)).stream()
            .anyMatch(each -> each.hasOnlyReplaced(now.roots(), isFailed))
        : havePlaysEnded && isMisrouted(host) && !isTakenDown();
  }

  /** Returns whether a task has stopped a service, and no task has touched the way to a site. */
  private boolean isOnlyStopped(HostName host, WebAnswers.Site site, boolean keepsRoutes) {
    return hasStop()
        && !anyHost(WebAnswers::hasMovedSince)
        && (keepsRoutes
            || machines(List.of(host)).stream()
                .noneMatch(
                    each -> each.hasChanged("/etc/" + Pattern.quote(site.program()) + "/.*")));
  }

  private boolean hasStop() {
    return allMachines().anyMatch(each -> !each.namesOfStopped().isEmpty());
  }

  private Stream<ChangedMachine> allMachines() {
    return machines(EngineRun.names(List.copyOf(run.shared().hosts().all()))).stream();
  }

  private boolean isMisrouted(HostName balancer) {
    return anyHost(WebAnswers::hasMovedSince)
        || machines(List.of(balancer)).stream()
            .anyMatch(each -> each.hasChanged("/etc/haproxy/.*\\.cfg"));
  }

  private boolean isTakenDown() {
    return anyHost(WebAnswers::hasMaintenanceSince)
        || run.plays().stream().anyMatch(play -> play.draining().hasClosed())
        || hasStop();
  }

  private boolean anyHost(BiPredicate<WebAnswers, WebAnswers> since) {
    return latest.entrySet().stream()
        .anyMatch(each -> since.test(each.getValue(), first(each.getKey(), each.getValue())));
  }

  private List<ChangedMachine> machines(List<HostName> hosts) {
    return run.feature(ServiceWatch.class).changedBy(hosts);
  }
}
