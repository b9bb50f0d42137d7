package dev.plumb.engine.cluster;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.prepare.HostChoice;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.MissedTasks.Unknown;
import dev.plumb.engine.task.Outcome;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.Turn;
import dev.plumb.module.ClusterModule;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task of a cluster module on all its hosts, with its loop. Item {@code i} is planned over
 * the hosts that have an item {@code i}.
 */
public final class ClusterTaskRun {

  private static final String EXCLUDED = "it is excluded from the rest of this run, and: ";
  private static final String MAY_DEPEND =
      "That may depend on a task that it has missed after its failure";

  private final TaskInstance instance;
  private final ClusterModule<?, ?> module;
  private final List<HostPart> parts;
  private final List<HostRun> out;
  private final HostChoice choice;
  private final int concurrency;
  private final TaskContext context;
  private boolean hasWarned;

  /** The task on one host. */
  private static final class HostPart {
    private final HostTask task;
    private @Nullable PreparedTask prepared;

    /** How the task ended on the host before the end of its loop. */
    private @Nullable Outcome earlyEnd;

    private boolean hasLeftLoop;

    private HostPart(HostTask task) {
      this.task = task;
    }

    private HostName name() {
      return task.host().name();
    }

    private void prepare() {
      tryTo(() -> prepared = task.prepare());
    }

    /** Ends the task on this host if the work fails. */
    private void tryTo(Runnable work) {
      Outcome outcome =
          Outcome.catching(() -> {
            work.run();
            return Outcome.ok(Map.of());
          });
      earlyEnd = outcome.failed() ? outcome : earlyEnd;
    }

    private Optional<PreparedTask.Item> item(int index) {
      return prepared == null ? Optional.empty() : itemAt(prepared, index);
    }

    private List<PreparedTask.Item> itemsAfter(int index) {
      return prepared == null
          ? List.of()
          : prepared.items().subList(index + 1, prepared.items().size());
    }

    private void itemEnded(int index, Outcome outcome) {
      if (task.endsLoop(outcome)) {
        earlyEnd = outcome;
      } else if (prepared != null && index < prepared.items().size()) {
        PreparedTask.Item item = prepared.items().get(index);
        task.outcomes().itemEnded(prepared, item, outcome);
        if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
          tryTo(() -> hasLeftLoop = task.breaksLoop(call, outcome));
        }
      }
    }

    private void end() {
      task.end(
          earlyEnd != null || prepared == null
              ? Objects.requireNonNull(earlyEnd)
              : task.outcomes().combined(prepared));
    }
  }

  /** A host with an item of the loop. */
  private record HostAttempt(HostPart part, ClusterCall.Caller caller) {}

  /** Why the arguments on a host are unknown. */
  private record UnknownCall(HostName host, String why) {}

  /**
   * The module calls for one item of the loop.
   *
   * @param calls those of every host, probed or not
   */
  private record ItemCalls(
      SortedMap<HostName, ModuleCall<?, ?>> calls,
      List<HostAttempt> attempts,
      List<UnknownCall> deferred,
      List<UnknownCall> unknown) {

    private void end(int index, Outcome outcome) {
      attempts.forEach(each -> each.part.itemEnded(index, outcome));
    }
  }

  /**
   * @param tasks the hosts that are still in the play
   * @param out the play's other hosts, which have the task but are not probed
   * @param concurrency how many hosts may change at the same time
   */
  public ClusterTaskRun(
      TaskInstance instance,
      ClusterModule<?, ?> module,
      List<HostTask> tasks,
      List<HostRun> out,
      int concurrency,
      TaskContext context) {
    this.instance = instance;
    this.module = module;
    this.parts = tasks.stream().map(HostPart::new).toList();
    this.out = out;
    this.choice = new HostChoice(module, instance.task());
    this.concurrency = concurrency;
    this.context = context;
  }

  public void run() {
    context.executor().runUntilBlocked(parts, HostPart::prepare);
    int items = 0;
    for (HostPart part : parts) {
      items = Math.max(items, part.prepared == null ? 0 : part.prepared.items().size());
    }
    for (int i = 0; i < items && !context.interruption().isRequested(); i++) {
      runItem(i);
    }
    parts.forEach(HostPart::end);
  }

  private void runItem(int index) {
    parts.stream()
        .filter(part -> part.earlyEnd == null && !part.hasLeftLoop && part.item(index).isPresent())
        .findFirst()
        .ifPresent(part -> part.tryTo(() -> part.task.retries().pauseBeforeItem(index)));
    ItemCalls asked = collectCalls(index);
    if (!asked.unknown().isEmpty()) {
      asked.end(index, callUnknown(asked.unknown().getFirst()));
    } else if (!asked.deferred().isEmpty()) {
      UnknownCall first = asked.deferred().getFirst();
      asked
          .attempts()
          .forEach(each -> context.guards().forEach(guard -> guard.deferred(each.part.task)));
      asked.end(
          index,
          Outcome.unknownUntilApply("on " + first.host() + ", " + first.why())
              .because(ResultCause.Kind.OTHER_HOST));
    } else if (!asked.attempts().isEmpty()) {
      try {
        if (asked.calls().size() > 1) {
          choice.checkRunOnce();
        }
        ClusterCall.run(
            module,
            asked.attempts().stream().map(HostAttempt::caller).toList(),
            asked.calls(),
            concurrency);
        asked.attempts().forEach(each -> each.part.itemEnded(index, each.caller.outcome));
      } catch (BadInputException e) {
        asked.end(index, Outcome.invalid(e.diagnostics()));
      }
    }
  }

  /** Without the call of a host, a plan would take the host for removed. */
  private Outcome callUnknown(UnknownCall untold) {
    return Outcome.failed(
        Diagnostic.error(
            "Could not plan",
            ("The task's arguments on %s are unknown: %s.\n"
                    + "The module %s plans for all hosts of the task together, so this task planned"
                    + " and changed nothing.")
                .formatted(untold.host(), untold.why(), module.name())));
  }

  private ItemCalls collectCalls(int index) {
    ItemCalls asked =
        new ItemCalls(new TreeMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (HostPart part : parts) {
      if (part.earlyEnd != null) {
        collectCallWithoutProbing(part.name(), part.item(index), asked);
        if (part.prepared == null) {
          asked.unknown().add(new UnknownCall(part.name(), "its facts could not be gathered"));
        }
      } else if (!part.hasLeftLoop) {
        part.item(index).ifPresent(item -> collectCalls(part, index, item, asked));
      } else if (choice.keepsHostsTogether()) {
        collectCallWithoutProbing(part.name(), part.item(index), asked);
      }
    }
    for (HostRun host : out) {
      try {
        collectCallOfAbsent(host, index, asked);
      } catch (UnreachableException e) {
        asked
            .unknown()
            .add(
                new UnknownCall(
                    host.name(),
                    "they need its facts, but it is unreachable (%s)"
                        .formatted(e.reason().summary())));
      }
    }
    return asked;
  }

  private void collectCallOfAbsent(HostRun host, int index, ItemCalls asked) {
    if (host.awaitsRescue() && !host.missed().mayInclude(instance, Unknown.NAMED)) {
      warnOfExclusion(host, MAY_DEPEND);
      return;
    }
    PreparedTask prepared = host.prepared().now(instance);
    Optional<PreparedTask.Item> item = itemAt(prepared, index);
    if (host.awaitsRescue() && item.orElse(null) instanceof PreparedTask.Item.Invalid) {
      // A missed task may define what its condition lacks.
      item = itemAt(host.missed().prepare(instance, Unknown.NAMED), index);
    }
    collectCallWithoutProbing(host.name(), item, asked);
    if (!asked.attempts().isEmpty()
        && item.map(PreparedTask.Item.Skipped.class::isInstance).orElse(true)) {
      checkExclusion(host, prepared, index, asked);
    }
  }

  /** Finds out whether a host lacks an item only because it has not run earlier tasks. */
  private void checkExclusion(HostRun host, PreparedTask prepared, int index, ItemCalls asked) {
    // Playbooks drop hosts that have failed for good on purpose, by a variable that the others set.
    Optional<String> why =
        host.awaitsRescue() ? whyUnknown(host, index, Unknown.NAMED) : Optional.empty();
    if (why.isPresent()) {
      asked.unknown().add(new UnknownCall(host.name(), "it awaits its rescue, and " + why.get()));
      return;
    }
    if (!hasWarned
        && !host.missed().isEmpty()
        && whyUnknown(host, index, Unknown.POSSIBLE).isPresent()) {
      warnOfExclusion(host, MAY_DEPEND);
    }
    // Not an error: the task that sets the variable may be skipped on that host anyway.
    for (String name : new TreeSet<>(prepared.dependence().taskVars())) {
      if (!hasWarned
          && !host.vars().isSet(name)
          && parts.stream().anyMatch(part -> part.task.host().vars().isSet(name))) {
        warnOfExclusion(
            host,
            "That depends on \"%s\", which no task has set there, perhaps because of --limit, serial or a failure"
                .formatted(name));
      }
    }
  }

  private Optional<String> whyUnknown(HostRun host, int index, Unknown which) {
    return itemAt(host.missed().prepare(instance, which), index).orElse(null)
            instanceof PreparedTask.Item.Deferred(_, String why)
        ? Optional.of(why)
        : Optional.empty();
  }

  private void warnOfExclusion(HostRun host, String why) {
    if (!hasWarned) {
      hasWarned = true;
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Host left out of the cluster",
                  instance.task().location().place(),
                  "%s plans as if %s were no member. %s. Choose the members by variables of the inventory."
                      .formatted(module.name(), host.name(), why)));
    }
  }

  private void collectCalls(HostPart part, int index, PreparedTask.Item item, ItemCalls asked) {
    switch (item) {
      case PreparedTask.Item.Skipped(Optional<Value> _, String why) ->
          part.itemEnded(index, Outcome.skipped(why));
      case PreparedTask.Item.Deferred(Optional<Value> _, String why) -> {
        context.guards().forEach(guard -> guard.deferred(part.task));
        part.itemEnded(
            index, Outcome.unknownUntilApply(why).because(ResultCause.Kind.UNKNOWN_VALUE));
        asked.deferred().add(new UnknownCall(part.name(), why));
      }
      case PreparedTask.Item.Invalid(Optional<Value> _, List<Diagnostic> problems) -> {
        part.itemEnded(index, Outcome.invalid(problems));
        asked.unknown().add(new UnknownCall(part.name(), problems.getFirst().summary()));
      }
      case PreparedTask.Item.Ready(ModuleCall<?, ?> call) -> {
        asked.calls().put(part.name(), call);
        Turn turn = part.task.turn(call, part.itemsAfter(index));
        turn.beforeProbe()
            .ifPresentOrElse(
                outcome -> part.itemEnded(index, outcome),
                () -> asked.attempts().add(new HostAttempt(part, new ClusterCall.Caller(turn))));
      }
    }
  }

  /** Collects the call of a host that has the task but is not probed. */
  private static void collectCallWithoutProbing(
      HostName host, Optional<PreparedTask.Item> item, ItemCalls asked) {
    if (item.isEmpty()) {
      return;
    }
    switch (item.get()) {
      case PreparedTask.Item.Skipped _ -> {}
      case PreparedTask.Item.Deferred(Optional<Value> _, String why) ->
          asked.unknown().add(new UnknownCall(host, EXCLUDED + why));
      case PreparedTask.Item.Invalid(Optional<Value> _, List<Diagnostic> problems) ->
          asked.unknown().add(new UnknownCall(host, EXCLUDED + problems.getFirst().summary()));
      case PreparedTask.Item.Ready(ModuleCall<?, ?> call) -> asked.calls().put(host, call);
    }
  }

  private static Optional<PreparedTask.Item> itemAt(PreparedTask prepared, int index) {
    List<PreparedTask.Item> items = prepared.items();
    if (index < items.size()) {
      return Optional.of(items.get(index));
    }
    // An unknown loop represents any number of items.
    return items.stream()
        .filter(item -> item.item().isEmpty())
        .filter(item -> !(item instanceof PreparedTask.Item.Skipped))
        .findFirst();
  }
}
