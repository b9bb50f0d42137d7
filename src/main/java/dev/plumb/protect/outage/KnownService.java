package dev.plumb.protect.outage;

import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.value.HostName;
import java.util.Collections;
import java.util.Set;

/**
 * A service of a changed machine, as the last comparison has found it.
 *
 * @param works whether it was started or reloaded during the run, and runs
 * @param paths those that its unit or container names
 */
public record KnownService(
    HostName machine, ServiceStatus status, boolean works, Set<String> paths) {

  /** They pass requests on and keep no data, so no migration or password binds their files. */
  private static final Set<String> PROXIES = Set.of("nginx", "haproxy", "caddy", "traefik");

  public boolean isProxy() {
    return !Collections.disjoint(status.names(), PROXIES);
  }
}
