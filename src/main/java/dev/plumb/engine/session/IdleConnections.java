package dev.plumb.engine.session;

import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.RunAs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Closes connections that are not in use when there are too many: each takes about 35 KB and a file
 * descriptor. The next request opens it again. Any thread may call it.
 */
final class IdleConnections {

  private final int limit;
  private final Map<RemoteHost, Integer> users = new HashMap<>();
  private final Set<RemoteHost> idle = new LinkedHashSet<>();

  /** The users whose shells hold a lock. */
  private final Map<RemoteHost, Set<RunAs>> locks = new HashMap<>();

  IdleConnections(int limit) {
    this.limit = limit;
  }

  /** Keeps a connection open that holds a lock. */
  synchronized void addLock(RemoteHost host, RunAs as) {
    locks.computeIfAbsent(host, _ -> new HashSet<>()).add(as);
  }

  synchronized boolean hasLock(RemoteHost host, RunAs as) {
    return locks.getOrDefault(host, Set.of()).contains(as);
  }

  /** Releases the locks of hosts that are not in use, by closing their connections. */
  synchronized void releaseLocks() {
    for (RemoteHost host : List.copyOf(locks.keySet())) {
      if (!users.containsKey(host)) {
        close(host);
      }
    }
  }

  /** Closes a connection, which releases its locks. */
  synchronized void close(RemoteHost host) {
    locks.remove(host);
    host.abort();
  }

  synchronized void begin(RemoteHost host) {
    users.merge(host, 1, Integer::sum);
    idle.remove(host);
  }

  synchronized void end(RemoteHost host) {
    if (users.merge(host, -1, Integer::sum) > 0) {
      return;
    }
    users.remove(host);
    if (!locks.containsKey(host)) {
      idle.add(host);
    }
    if (idle.size() > limit) {
      RemoteHost longest = idle.iterator().next();
      idle.remove(longest);
      longest.abort();
    }
  }
}
