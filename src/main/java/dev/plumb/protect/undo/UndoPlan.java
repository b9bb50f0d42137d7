package dev.plumb.protect.undo;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Draining;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.TaskRunner;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Holder;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.shell.SimpleCommand;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the logs of a run ask of some hosts, and what stands in the way. */
public final class UndoPlan {

  private static final String TASK = "undo";
  private static final String IMPOSSIBLE = "Cannot be undone";

  private final Restorations restorations;
  private final TaskContext context;
  private final List<Restorations.Work> work;
  private final SavedRun run;
  private final UndoRecorder undo;
  private final Function<HostRun, Optional<UndoSelection>> selections;

  private final Map<HostName, SelectedItems> unselected = new ConcurrentHashMap<>();

  /** The hosts on which it has left out a handler. */
  private final Set<HostName> withPending = ConcurrentHashMap.newKeySet();

  /**
   * By host and name: the handlers that follow a repeatable one, and that the run has not reached.
   */
  private final Set<List<Object>> unreached = ConcurrentHashMap.newKeySet();

  private boolean isRedo;
  private final Map<HostName, Map<RunAs, UndoLog>> logs = new ConcurrentHashMap<>();
  private final Map<HostName, List<RestoreCall>> refusals = new ConcurrentHashMap<>();
  private final Map<HostName, Set<String>> stays = new ConcurrentHashMap<>();

  /** Those that stay because of foreign content or a running program, which is no obstacle. */
  private final Map<HostName, List<String>> directories = new ConcurrentHashMap<>();

  /** The commands that do not run again, which is no obstacle either. */
  private final Map<HostName, Set<String>> notRepeated = new ConcurrentHashMap<>();

  /** For each file whose newer version is to be kept, the path that this gets. */
  private final Map<HostName, List<String>> kept = new ConcurrentHashMap<>();

  /** Removes the markers of dropped handlers, once their host is restored. */
  private final Queue<Map.Entry<HostRun, Runnable>> needless = new ConcurrentLinkedQueue<>();

  private List<HostName> waiting = List.of();

  /**
   * Reads the logs, and probes each item.
   *
   * @param isOwn whether the run is the current one, which knows its logs
   */
  public UndoPlan(
      Restorations restorations, SavedRun run, List<Restorations.Work> work, boolean isOwn) {
    this(restorations, run, work, isOwn, _ -> Optional.empty());
  }

  /**
   * @param selections returns empty for a host that gets all of the run back
   */
  UndoPlan(
      Restorations restorations,
      SavedRun run,
      List<Restorations.Work> work,
      boolean isOwn,
      Function<HostRun, Optional<UndoSelection>> selections) {
    this.run = run;
    this.selections = selections;
    this.undo = restorations.shared().tasks().feature(UndoRecorder.class);
    this.restorations = restorations;
    this.context = restorations.shared().tasks();
    this.work = work;
    Function<HostName, List<UndoLog.Pointer>> known =
        host -> isOwn ? undo.references(host) : List.of();
    restorations.forEach(work, each -> read(each, known.apply(each.host().name())));
    Set<String> found =
        logs.values().stream()
            .flatMap(byUser -> byUser.values().stream())
            .flatMap(log -> log.ids().stream())
            .collect(Collectors.toSet());
    Map<String, Restorations.Work> byName =
        work.stream().collect(Collectors.toMap(each -> each.host().name().value(), each -> each));
    logs.forEach((host, byUser) -> {
      Stream.concat(
              known.apply(host).stream(),
              byUser.values().stream().flatMap(log -> log.others().stream()))
          .filter(other -> !found.contains(other.id()))
          .forEach(other -> stays(host).add(describe(other, byName.containsKey(other.host()))));
      byUser.forEach((as, log) ->
          log.handlers()
              .forEach((name, markers) ->
                  Optional.ofNullable(byName.get(name))
                      .ifPresent(each ->
                          markers.stream()
                              .filter(marker -> isSelected(each.host(), marker))
                              .forEach(marker -> each.handlers().putIfAbsent(marker, as)))));
    });
    work.forEach(each -> HandlerMarkers.removeRepeated(each.handlers()));
  }

  private boolean isSelected(HostRun host, String marker) {
    return selections
        .apply(host)
        .map(some ->
            some.is(UndoSelection.Extent.WHOLE)
                || some.changes().stream().anyMatch(each -> each.markers.contains(marker)))
        .orElse(true);
  }

  private static String describe(UndoLog.Pointer log, boolean isSelected) {
    return isSelected
        ? "the changes on %s as %s, whose log is missing or was not read"
            .formatted(log.host(), log.user().isEmpty() ? RunAs.LOGIN : log.user())
        : "the changes on %s, which is not part of this undo".formatted(log.host());
  }

  private Set<String> stays(HostName host) {
    return stays.computeIfAbsent(host, _ -> new LinkedHashSet<>());
  }

  private void refuse(HostName host, String what, Diagnostic why) {
    refusals
        .computeIfAbsent(host, _ -> new ArrayList<>())
        .add(new RestoreCall(RunAs.LOGIN, new Restoration.Refusal(what, why), false));
  }

  private void read(Restorations.Work each, List<UndoLog.Pointer> known) {
    HostName host = each.host().name();
    HostLogs stored = new HostLogs(each.host().session());
    Map<RunAs, UndoLog> byUser = stored.read(run, known, context.mode().diff());
    // Without a log, the trouble may be why. With one, the log names the others that matter.
    stored.problems().stream()
        .filter(_ -> byUser.isEmpty())
        .forEach(problem -> refuse(host, "saved state", problem));
    logs.put(host, byUser);
    SelectedItems selected =
        new SelectedItems(HostChanges.of(each.host()), selections.apply(each.host()));
    byUser.values().forEach(selected::narrow);
    unselected.put(host, selected);
    selected
        .stopped()
        .forEach(unit -> each.stopped().add(Resource.of(Resource.RUNNING_SERVICE, unit)));

    List<RestoreCall> calls = UndoOrder.of(byUser);
    Map<String, RestoreCall> latest = new HashMap<>();
    calls.forEach(call -> latest.putIfAbsent(call.item().describe(), call));
    Set<String> refused = new HashSet<>();
    byUser.forEach((as, log) -> {
      log.stays().forEach(one -> (selected.concerns(one) ? stays(host) : selected.left()).add(one));
      List<Restoration> own =
          calls.stream()
              .filter(call ->
                  call.as().equals(as)
                      && call.equals(latest.get(call.item().describe()))
                      && call.repeated().isEmpty())
              .map(RestoreCall::item)
              .toList();
      List<Plan<?>> plans = plans(each.host().session(), as, own);
      for (int i = 0; i < own.size(); i++) {
        Plan<?> plan =
            plans.get(i) instanceof Plan.Needed
                ? laterOwner(own.get(i), log, new DriftTracker.Owner(each.host().session(), as))
                    .<Plan<?>>map(playbook ->
                        Plan.refused(
                            "Declared since",
                            "The playbook %s has declared it after the run, so it stays. An undo with --partial restores the rest."
                                .formatted(playbook)))
                    .orElse(plans.get(i))
                : plans.get(i);
        if (plan instanceof Plan.Refused<?>(Diagnostic why, _)) {
          if (own.get(i) instanceof Restoration.OfThing(Thing left, _)
              && left.kind().equals(UndoScope.CHECKOUT)) {
            // An undo with --partial has always succeeded beside a checkout that stays.
            context.events().warn(why.asWarning());
            stays(host).add(own.get(i).describe());
          } else if (why.isError()) {
            refuse(host, own.get(i).describe(), why);
          } else {
            context.events().warn(why);
            directories.computeIfAbsent(host, _ -> new ArrayList<>()).add(own.get(i).describe());
          }
          refused.add(own.get(i).describe());
        } else if (!(plans.get(i) instanceof Plan.InSync)) {
          each.recordLines().put(as, selected.recordLines(log));
          if (own.get(i) instanceof FormerFile file) {
            file.keptAt()
                .ifPresent(path -> kept.computeIfAbsent(host, _ -> new ArrayList<>()).add(path));
          }
        }
      }
    });
    // A directory stays with what stays in it.
    calls.stream()
        .filter(call -> !refused.contains(call.item().describe()))
        .filter(call ->
            !(call.item() instanceof FormerFile file)
                || file.before().isDirectory()
                || refused.stream().noneMatch(path -> path.startsWith(file.path() + "/")))
        .forEach(each.calls()::add);
  }

  /**
   * Returns another playbook that has found a new path in place. The log has the entries that the
   * run knew.
   */
  private Optional<String> laterOwner(Restoration item, UndoLog log, DriftTracker.Owner owner) {
    return !(item instanceof FormerFile file) || file.before().mode() != 0
        ? Optional.empty()
        : context.applied().ledger(owner).of(PathThings.id(file.path())).entrySet().stream()
            .filter(entry -> !log.recordLines().contains(entry.getKey()))
            .map(entry -> entry.getValue().holder())
            .filter(holder ->
                !holder.playbook().equals(run.by().playbook())
                    || context.applied().checkout().isOtherInventory(holder.inventory()))
            .map(Holder::playbook)
            .findFirst();
  }

  private List<Plan<?>> plans(HostSession session, RunAs as, List<Restoration> items) {
    Probe<List<Plan<?>>> all =
        Probe.all(
            items.stream()
                .map(item -> item.probe(restorations.modules()))
                .map(probe ->
                    new Probe<Plan<?>>(
                        probe.questions(),
                        answers ->
                            Reading.<Plan<?>>of(
                                switch (probe.read(answers)) {
                                  case Reading.Observed<Restoration.Outlook>(var outlook) ->
                                      outlook.plan();
                                  case Reading.Unreadable<Restoration.Outlook>(String why) ->
                                      Plan.refused("State unknown", why);
                                })))
                .toList());
    return session.queryNow(RoundTrip.Cause.LATER_PROBES, as, all)
            instanceof Reading.Observed<List<Plan<?>>>(var plans)
        ? plans
        : List.of();
  }

  /**
   * Returns another inventory, if only that one declares the files of the run. The saved state of
   * an older plumb does not name its own.
   */
  public Optional<String> inventoryByRecord() {
    ProjectCheckout checkout = context.applied().checkout();
    List<String> inventories = new ArrayList<>();
    for (Restorations.Work each : work) {
      for (RestoreCall call : each.calls()) {
        if (call.item() instanceof FormerFile file) {
          context
              .applied()
              .ledger(new DriftTracker.Owner(each.host().session(), call.as()))
              .of(PathThings.id(file.path()))
              .values()
              .stream()
              .filter(entry -> checkout.identities().contains(entry.holder().project()))
              .forEach(entry -> inventories.add(entry.holder().inventory()));
        }
      }
    }
    return inventories.stream()
        .findFirst()
        .filter(_ -> inventories.stream().allMatch(checkout::isOtherInventory));
  }

  /** Reports an obstacle on each host that would run a handler, and changes nothing. */
  public void refuseHandlers(Diagnostic why) {
    work.stream()
        .filter(each -> !each.handlers().isEmpty())
        .forEach(each -> refuse(each.host().name(), "handlers", why));
    reportRefusals();
  }

  /** Returns whether the hosts have something to restore. */
  public boolean hasChanges() {
    return work.stream().anyMatch(each -> !each.recordLines().isEmpty());
  }

  /** Describes what the undo has not taken back on a host. */
  public List<String> remaining(HostRun host) {
    List<String> all = new ArrayList<>(stays(host.name()));
    refusals.getOrDefault(host.name(), List.of()).forEach(call -> all.add(call.item().describe()));
    all.addAll(notRepeated.getOrDefault(host.name(), Set.of()));
    all.addAll(directories.getOrDefault(host.name(), List.of()));
    unselected(host).map(SelectedItems::left).ifPresent(all::addAll);
    return all.stream().map(context.events()::withoutSecrets).toList();
  }

  Optional<String> firstNotRepeated(HostRun host) {
    return notRepeated.getOrDefault(host.name(), Set.of()).stream().findFirst();
  }

  /** Returns whether it leaves changes that do not lead to what is broken. */
  boolean leavesOthers(HostRun host) {
    return unselected(host).filter(SelectedItems::isPartial).isPresent();
  }

  private Optional<SelectedItems> unselected(HostRun host) {
    return Optional.ofNullable(unselected.get(host.name()));
  }

  /** Returns the users who have a log on each host. */
  public List<DriftTracker.Owner> owners() {
    return work.stream()
        .flatMap(each ->
            logs.getOrDefault(each.host().name(), Map.of()).keySet().stream()
                .map(as -> new DriftTracker.Owner(each.host().session(), as)))
        .toList();
  }

  public boolean hasHandlers() {
    return work.stream().anyMatch(each -> !each.handlers().isEmpty());
  }

  public boolean isComplete() {
    return work.stream().allMatch(each -> stays(each.host().name()).isEmpty())
        && refusals.isEmpty();
  }

  /**
   * Drops the handlers that the current run has not reached: their services never saw the change.
   * Those stay that follow a repeatable one, which may have taken the host out of a balancer.
   */
  void dropUnreachedHandlers() {
    restorations.forEach(
        work,
        each -> {
          HostRun host = each.host();
          List<MadeChange> made = HostChanges.of(host).all;
          Set<String> begun =
              made.stream()
                  .filter(
                      one -> one.task.isHandler() && !one.isVoid && Draining.isDeclared(one.task))
                  .map(one -> HandlerMarkers.name(one.task.task()))
                  .collect(Collectors.toSet());
          Set<String> following =
              made.stream()
                  .filter(one -> !Collections.disjoint(one.markers, begun))
                  .flatMap(one -> one.markers.stream())
                  .collect(Collectors.toSet());
          Set<String> stillDue = new HashSet<>();
          logs.getOrDefault(host.name(), Map.of())
              .values()
              .forEach(log -> stillDue.addAll(log.stillDue()));
          unselected(host).map(SelectedItems::markers).ifPresent(stillDue::addAll);
          Map.copyOf(each.handlers())
              .forEach((marker, as) -> {
                if (host.handlers().hasStarted(marker)) {
                  return;
                }
                unreached.add(List.of(host.name(), HandlerMarkers.name(marker)));
                if (!following.contains(HandlerMarkers.name(marker))) {
                  each.handlers().remove(marker);
                  if (!refusals.containsKey(host.name())
                      && !stillDue.contains(HandlerMarkers.name(marker))) {
                    needless.add(Map.entry(host, () -> Restorations.withdraw(host, marker, as)));
                  }
                }
              });
        });
  }

  /** Restores all that it can, after a warning about the rest. */
  public void run(List<PlayRun> plays, String remedy) {
    run(TASK, plays, remedy);
  }

  /** Makes the changes again that an undo on trial has taken back. */
  void redo(List<PlayRun> plays) {
    isRedo = true;
    run("redo", plays, "");
  }

  private void run(String task, List<PlayRun> plays, String remedy) {
    Map<Set<String>, List<HostName>> hosts = new LinkedHashMap<>();
    work.forEach(each ->
        hosts
            .computeIfAbsent(stays(each.host().name()), _ -> new ArrayList<>())
            .add(each.host().name()));
    hosts.remove(Set.<String>of());
    hosts.forEach((all, names) ->
        context
            .events()
            .warn(
                Diagnostic.warning(
                    IMPOSSIBLE,
                    Place.NONE,
                    "On " + HostName.join(names) + ", " + list(all) + remedy)));
    new TreeMap<>(kept).forEach(this::nameKeptVersions);
    RepeatedHandlers repetitions = context.feature(RepeatedHandlers.class);
    work.forEach(each ->
        repetitions.begin(
            each.host().name(),
            new RepeatedHandlers.Undo(
                (as, key) -> former(each, as, key), handler -> leaveOut(each.host(), handler))));
    restorations.forEach(work, this::takeFormerValues);
    work.forEach(this::dropRestartsOfRemoved);
    // After a failure, each host of the undo is broken already.
    waiting =
        new UndoBatches(restorations, task, plays, this::keepsReleases)
            .run(work, !isAfterFailure());
    work.forEach(each -> repetitions.end(each.host().name()));
    new TreeMap<>(isRedo ? Map.<HostName, Set<String>>of() : notRepeated)
        .forEach((host, all) ->
            context
                .events()
                .warn(
                    Diagnostic.warning(
                        "Commands not repeated",
                        Place.NONE,
                        "On %s, the undo neither takes back nor repeats these tasks, so they stay pending for the next apply:\n    %s\nIf an undo may repeat one, give it:\n    vars: {%s: repeatable}"
                            .formatted(
                                host,
                                context.events().withoutSecrets(String.join("\n    ", all)),
                                TaskKind.VARIABLE))));
  }

  /** Returns the hosts whose batch has not begun, because an earlier one has failed. */
  public List<HostName> waiting() {
    return waiting;
  }

  private boolean isAfterFailure() {
    return restorations.shared().hosts().isTakingBack();
  }

  /** The handler that is left out may be the restart of the program that serves from them. */
  private boolean keepsReleases(HostName host, List<String> releases) {
    if (releases.isEmpty() || !withPending.contains(host)) {
      return false;
    }
    directories.computeIfAbsent(host, _ -> new ArrayList<>()).addAll(releases);
    String names = context.events().withoutSecrets(String.join(", ", releases));
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Directory stays",
                Place.NONE,
                "On %s, a handler has not run again, so a program may still use %s. Remove it by hand after that program's restart."
                    .formatted(host, names)));
    return true;
  }

  private void noteNotRepeated(HostName host, String task) {
    notRepeated.computeIfAbsent(host, _ -> new LinkedHashSet<>()).add(task);
  }

  private void leaveOut(HostRun host, Task handler) {
    if (!unreached.contains(List.of(host.name(), HandlerMarkers.name(handler)))) {
      withPending.add(host.name());
      noteNotRepeated(host.name(), "\"%s\" (%s)".formatted(handler.name(), handler.module()));
    }
  }

  private Optional<RepeatedCommand> former(Restorations.Work each, RunAs as, String key) {
    DriftTracker.Owner owner = new DriftTracker.Owner(each.host().session(), as);
    return isRedo
        ? undo.values().ofThisRun(owner, key)
        : undo.values().before(run, owner, key, each.calls());
  }

  /** Gives the repeated tasks the values of the last good apply, or else leaves them out. */
  private void takeFormerValues(Restorations.Work each) {
    for (RestoreCall call : List.copyOf(each.calls())) {
      RepeatedCommand.of(call.item())
          .filter(own -> !own.key().isEmpty())
          .ifPresent(own -> {
            Optional<RepeatedCommand> former = former(each, call.as(), own.key());
            if (former.isPresent()) {
              each.calls()
                  .set(
                      each.calls().indexOf(call),
                      new RestoreCall(call.as(), former.get().item(), call.secret()));
            } else if (LastGoodValues.isStrict(own.key())) {
              each.calls().remove(call);
              noteNotRepeated(each.host().name(), own.task());
            }
          });
    }
  }

  /** A command cannot restart what the undo removes, and must not start what it stops. */
  private void dropRestartsOfRemoved(Restorations.Work each) {
    Set<String> gone = new HashSet<>();
    each.stopped().forEach(unit -> gone.add(unit.name()));
    for (RestoreCall call : each.calls()) {
      call.stopped().ifPresent(unit -> gone.add(unit.name()));
      if (call.item() instanceof FormerFile file && file.before().mode() == 0) {
        gone.add(file.path().replaceFirst(".*/systemd/(system|user)/", ""));
      }
    }
    for (RestoreCall call : List.copyOf(each.calls())) {
      RepeatedCommand.of(call.item())
          .filter(restart ->
              Stream.concat(
                      SimpleCommand.names(restart.command().words()),
                      restart.command().folder().stream())
                  .anyMatch(name -> gone.contains(name) || gone.contains(name + ".service")))
          .ifPresent(restart -> {
            each.calls().remove(call);
            noteNotRepeated(each.host().name(), restart.task());
          });
    }
  }

  private void nameKeptVersions(HostName host, List<String> paths) {
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Newer version kept",
                Place.NONE,
                "On %s, the undo replaces files that may have the only copy of a key or of data. It keeps their newer versions until you delete them:\n    %s"
                    .formatted(host, String.join("\n    ", paths))));
  }

  /**
   * Ends the undo of hosts that stay undone. If it has left out a handler, all of them stay
   * pending: the restart must follow the build. Otherwise the markers of the dropped ones go.
   */
  public void settleMarkers(Collection<HostRun> hosts) {
    restorations.announce(
        work.stream()
            .filter(each -> hosts.contains(each.host()) && withPending.contains(each.host().name()))
            .map(Restorations.Work::onlyHandlers)
            .toList());
    needless.stream()
        .filter(each -> hosts.contains(each.getKey()) && !each.getKey().isFailed())
        .filter(each -> !withPending.contains(each.getKey().name()))
        .forEach(each -> TaskRunner.catchingUnreachable(context, each.getKey(), each.getValue()));
  }

  /** Leaves out what only makes sense after a change. */
  public void dropRestarts() {
    work.forEach(each -> {
      each.handlers().clear();
      each.calls().removeIf(call -> call.repeated().isPresent());
    });
  }

  /**
   * Leaves out the record's lines, and all but some things and further items. Returns those of the
   * things that it does not restore.
   */
  public List<Thing> keepOnly(List<Thing> things, Predicate<Restoration> further) {
    dropRestarts();
    Map<String, Thing> byName = new HashMap<>();
    things.forEach(each -> byName.put(each.isPath() ? each.file() : each.describe(), each));
    for (Restorations.Work each : work) {
      each.calls()
          .removeIf(
              call -> !byName.containsKey(call.item().describe()) && !further.test(call.item()));
      each.recordLines().clear();
    }
    work.forEach(each -> each.calls().forEach(call -> byName.remove(call.item().describe())));
    return List.copyOf(byName.values());
  }

  private static String list(Set<String> all) {
    return "plumb cannot take back:\n    " + String.join("\n    ", all);
  }

  /** Reports all obstacles, and changes nothing. */
  public void refuseAll() {
    stays.forEach((host, all) -> {
      if (!all.isEmpty()) {
        refuse(
            host,
            "the whole run",
            Diagnostic.error(
                IMPOSSIBLE, list(all) + "\nNothing was changed. To undo the rest, add --partial."));
      }
    });
    reportRefusals();
  }

  public void reportRefusals() {
    restorations.runCalls(
        TASK,
        work.stream()
            .map(each ->
                new Restorations.Work(
                    each.host(),
                    each.play(),
                    refusals.getOrDefault(each.host().name(), List.of()),
                    Map.of()))
            .toList());
  }
}
