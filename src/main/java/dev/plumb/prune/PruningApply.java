package dev.plumb.prune;

import dev.plumb.engine.Engine;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.Reversals;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** An apply, and then a prune of the hosts that it has finished. Reports get them as one run. */
public final class PruningApply implements RunExecutor {

  private final EventSink events;
  private final RunExecutor apply;
  private final RunExecutor prune;

  /**
   * @param engines returns a new engine for a receiver of its events
   */
  public PruningApply(Function<EventSink, Engine> engines, Prune removal, EventSink events) {
    this.events = events;
    this.apply =
        engines.apply(event -> {
          if (!(event instanceof Event.RunEnded || event instanceof Event.LeftoversFound)) {
            events.accept(event);
          }
        });
    this.prune =
        new Reversals(
                engines.apply(event -> {
                  if (!(event instanceof Event.RunStarted || event instanceof Event.RunEnded)) {
                    events.accept(event);
                  }
                }))
            .executor(removal);
  }

  @Override
  public Event.RunEnded run(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
    Event.RunEnded applied = apply.run(playbooks, inventory, options, hooks);
    Event.RunEnded ended = applied;
    try {
      Set<HostName> unfinished = new TreeSet<>(applied.stopped());
      unfinished.addAll(applied.notAttempted());
      applied
          .hosts()
          .forEach((host, counts) -> {
            if (counts.isUnfinished()) {
              unfinished.add(host);
            }
          });
      if (!applied.interrupted() && !unfinished.containsAll(applied.hosts().keySet())) {
        inventory.forgetAdditions();
        RecordOptions records = options.records();
        RunOptions own =
            options.with(
                new RecordOptions(
                    records.keepUndo(),
                    records.undoOnFailure(),
                    records.safe(),
                    true,
                    Optional.empty(),
                    records.settle(),
                    records.safeguards()));
        ended =
            merged(
                applied,
                prune.run(
                    playbooks,
                    inventory,
                    own.without(unfinished),
                    RunHooks.NONE
                        .recording(hooks.checkout().orElseThrow())
                        .withHealth(hooks.health())
                        .withTraces(hooks.traces())));
      }
    } finally {
      events.accept(ended);
    }
    return ended;
  }

  private static Event.RunEnded merged(Event.RunEnded applied, Event.RunEnded pruned) {
    SortedMap<HostName, HostSummary> hosts = new TreeMap<>(applied.hosts());
    pruned.hosts().forEach((host, counts) -> hosts.merge(host, counts, HostSummary::plus));
    SortedMap<HostName, List<String>> undone = new TreeMap<>(applied.undone());
    undone.putAll(pruned.undone());
    Map<HostName, HealthAfterUndo> health = new HashMap<>(applied.health());
    health.putAll(pruned.health());
    return new Event.RunEnded(
        hosts,
        applied.duration().plus(pruned.duration()),
        pruned.interrupted(),
        applied.stopped(),
        applied.notAttempted(),
        undone,
        Stream.concat(applied.notUndone().stream(), pruned.notUndone().stream()).toList(),
        Stream.concat(applied.outages().stream(), pruned.outages().stream()).toList(),
        health);
  }

  @Override
  public void interrupt() {
    apply.interrupt();
    prune.interrupt();
  }
}
