package dev.plumb.fleet;

import dev.plumb.engine.vars.HostLeases;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import io.nats.client.KeyValue;
import io.nats.client.api.KeyValueEntry;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The leases of a worker, one entry for each host in the broker: the fence and the worker's sign of
 * life. A lease is valid as long as that sign of life. Any thread may call it.
 */
final class FleetLeases implements HostLeases {

  private final Bus bus;
  private final KeyValue hosts;
  private final KeyValue alive;
  private final SignOfLife worker;
  private final InstantSource clock;

  /** The number of the entry that holds a lease of this worker, and its fence. */
  private record Held(long revision, int fence) {}

  private final Map<HostName, Held> held = new ConcurrentHashMap<>();

  FleetLeases(Bus bus, SignOfLife worker, InstantSource clock) {
    this.bus = bus;
    this.hosts = bus.hosts();
    this.alive = bus.alive();
    this.worker = worker;
    this.clock = clock;
  }

  @Override
  public Lease take(HostName host) {
    if (worker.isLost()) {
      return refused("another worker, because this one lost its connection to the broker");
    }
    Held known = held.get(host);
    return known == null ? request(host) : new Lease(known.fence(), Optional.empty());
  }

  private Lease request(HostName host) {
    try {
      Optional<KeyValueEntry> entry = bus.find(hosts, key(host));
      String[] last = entry.map(FleetLeases::text).orElse("0 ").split(" ", 2);
      if (!last[1].isEmpty() && !last[1].equals(worker.key())) {
        Optional<KeyValueEntry> holder = bus.find(alive, last[1]);
        if (holder.isPresent()) {
          return refused(
              SignOfLife.read(holder.get())
                  .flatMap(worker -> worker.get("name"))
                  .map(Value::toString)
                  .orElse("another worker"));
        }
      }
      // The time, so that fences also grow if the broker lost its data. A shell may have 32 bits.
      int fence = (int) Math.max(Integer.parseInt(last[0]) + 1L, clock.instant().getEpochSecond());
      byte[] lease = Bytes.utf8(fence + " " + worker.key()).toArray();
      long revision =
          bus.ask(() ->
              entry.isEmpty()
                  ? hosts.create(key(host), lease)
                  : hosts.update(key(host), lease, entry.get().getRevision()));
      held.put(host, new Held(revision, fence));
      return new Lease(fence, Optional.empty());
    } catch (Bus.RefusedRequestException e) {
      return refused(
          e.isConflict()
              ? "another worker, which was faster"
              : "the broker, which refuses the lease: " + e.getMessage());
    } catch (BrokerLostException _) {
      return refused("the broker, which does not answer");
    }
  }

  private static Lease refused(String holder) {
    return new Lease(0, Optional.of(holder));
  }

  /** Returns all leases. The fences stay. */
  void release() {
    try (ExecutorService all = Executors.newVirtualThreadPerTaskExecutor()) {
      held.forEach((host, lease) -> all.execute(() -> release(host, lease)));
    }
    held.clear();
  }

  private void release(HostName host, Held lease) {
    byte[] free = Bytes.utf8(lease.fence() + " ").toArray();
    try {
      bus.ask(() -> hosts.update(key(host), free, lease.revision()));
    } catch (Bus.RefusedRequestException | BrokerLostException _) {
      // Another worker has it, or gets it when this one has no sign of life any more.
    }
  }

  private static String text(KeyValueEntry entry) {
    return new String(entry.getValue(), StandardCharsets.UTF_8);
  }

  /** Host names may have characters that keys cannot have. */
  private static String key(HostName host) {
    return Bytes.utf8(host.value()).sha256().hex();
  }
}
