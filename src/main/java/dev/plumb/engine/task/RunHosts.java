package dev.plumb.engine.task;

import dev.plumb.engine.session.HostSession;
import dev.plumb.value.HostName;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The hosts of a run. More may be added between two plays. Any thread may call it. */
public final class RunHosts {

  private final SortedMap<HostName, HostRun> hosts = new ConcurrentSkipListMap<>();
  private final Map<HostSession, MadeChanges> made = new ConcurrentHashMap<>();
  private final RollingRepair repair = new RollingRepair();
  private final ObservedChanges observed = new ObservedChanges();
  private volatile boolean havePendingChange;
  private volatile boolean isTakingBack;

  public HostRun computeIfAbsent(HostName name, Function<HostName, HostRun> added) {
    return hosts.computeIfAbsent(name, added);
  }

  public Optional<HostRun> find(HostName name) {
    return Optional.ofNullable(hosts.get(name));
  }

  public Collection<HostRun> all() {
    return hosts.values();
  }

  /** Returns whether an earlier task would change any host. */
  public boolean havePendingChange() {
    return havePendingChange;
  }

  /** Records that a task would change one of the hosts. */
  public void addPendingChange() {
    havePendingChange = true;
  }

  /** Does work that takes changes back, which no plan has. No task may run meanwhile. */
  public void takeBack(Runnable work) {
    boolean wasTakingBack = isTakingBack;
    isTakingBack = true;
    try {
      work.run();
    } finally {
      isTakingBack = wasTakingBack;
    }
  }

  public boolean isTakingBack() {
    return isTakingBack;
  }

  MadeChanges madeChanges(HostSession session) {
    return made.computeIfAbsent(session, _ -> new MadeChanges());
  }

  public ObservedChanges observed() {
    return observed;
  }

  RollingRepair repair() {
    return repair;
  }

  /** Discards what was probed ahead on every host. */
  public void invalidateProbes() {
    hosts.values().forEach(host -> host.session().invalidate());
  }
}
