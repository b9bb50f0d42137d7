package dev.plumb.fleet;

import dev.plumb.fleet.key.FleetMember;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import io.nats.client.api.KeyValueEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reports what happens in a fleet, and cancels runs. */
public final class FleetMonitor implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** What is shown of a run without a submitter. */
  private static final Set<String> LOST_RUN = Set.of("name", "version", "command");

  private final FleetMember member;
  private final Bus bus;

  public FleetMonitor(FleetMember member) {
    this.member = member;
    this.bus = Broker.connect(member);
  }

  /**
   * Returns the workers by zone, each with {@code zone}, {@code name}, {@code version}, {@code key}
   * and, if it is not idle, {@code run} and {@code hosts}.
   */
  public List<Value.Entries> workers() {
    return described("worker.*.*", "zone");
  }

  /**
   * Returns the runs, the oldest first, each with {@code run}, {@code name} and {@code version} of
   * the submitter, {@code command}, {@code part}, {@code parts}, and for the current part {@code
   * hosts} and {@code ended}. A run whose submitter was lost has only the first four; a relayed one
   * has these and {@code relayed}.
   */
  public List<Value.Entries> runs() {
    SortedMap<String, Value.Entries> all = new TreeMap<>();
    for (KeyValueEntry run : bus.entries(bus.runs(), "*").toList()) {
      SignOfLife.read(run)
          .ifPresent(lost -> all.put(run.getKey(), described("run", run.getKey(), lost, LOST_RUN)));
    }
    described("run.*", "run")
        .forEach(run -> all.put(run.get("run").map(Value::toString).orElse(""), run));
    return List.copyOf(all.values());
  }

  public List<Replicas> streams() {
    return Replicas.all(bus);
  }

  private List<Value.Entries> described(String entries, String field) {
    List<Value.Entries> all = new ArrayList<>();
    bus.described(entries)
        .forEach((key, description) ->
            all.add(
                described(field, key.split("\\.")[1], description, description.map().keySet())));
    return all;
  }

  private static Value.Entries described(
      String field, String name, Value.Entries description, Set<String> shown) {
    Map<String, Value> fields = new LinkedHashMap<>();
    fields.put(field, Value.text(name));
    fields.putAll(description.map());
    fields.keySet().removeIf(each -> !each.equals(field) && !shown.contains(each));
    fields.remove("process");
    return Value.map(fields);
  }

  /** Cancels a run as Ctrl-C does, also if its submitter was lost; returns whether it exists. */
  public boolean cancel(String run) {
    if (!bus.isSupervised(run) && bus.isOpen(run)) {
      SharedRun.end(bus, run);
      return true;
    }
    return request(Submission.cancelSubject(run));
  }

  /**
   * Ends workers after their units; returns how many answered.
   *
   * @param name of a worker, or its beginning up to a comma, which all workers of a machine share
   */
  public int drain(String name) {
    int drained = 0;
    for (Map.Entry<String, Value.Entries> worker : bus.described("worker.*.*").entrySet()) {
      String described = worker.getValue().get("name").map(Value::toString).orElse("");
      if ((described + ",").startsWith(name + ",")
          && request(Worker.drainSubject(worker.getKey()))) {
        drained++;
      }
    }
    return drained;
  }

  /** Asks a process for something, and returns whether it answered. */
  private boolean request(String subject) {
    byte[] name = Bytes.utf8(member.name()).toArray();
    return bus.request(subject, name, PATIENCE).isPresent();
  }

  @Override
  public void close() {
    bus.close();
  }
}
