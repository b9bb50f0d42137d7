package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayContext;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.PlayTargets;
import dev.plumb.engine.TaskRunner;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTask;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskOnHost;
import dev.plumb.engine.task.TaskRun;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.restore.RestoreModule;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the items of an undo or a prune as tasks of the engine, and then their handlers. */
public record Restorations(
    PlayContext shared, RunVars vars, ModuleRegistry modules, boolean hasOnePlay) {
  /**
   * What one host is to do.
   *
   * @param play decides its connection
   * @param handlers the users who write the markers, by recorded marker
   * @param due the handlers that these stand for, once they are found
   * @param recordLines what each user's record gets before the first change
   * @param stopped the services that a task has stopped, and that stay so
   */
  public record Work(
      HostRun host,
      Play play,
      List<RestoreCall> calls,
      Map<String, RunAs> handlers,
      List<Due> due,
      Map<RunAs, String> recordLines,
      Set<Resource> stopped) {

    public Work(HostRun host, Play play) {
      this(host, play, new ArrayList<>(), new HashMap<>());
    }

    public Work(HostRun host, Play play, List<RestoreCall> calls, Map<RunAs, String> recordLines) {
      this(host, play, calls, new TreeMap<>(), new ArrayList<>(), recordLines, new HashSet<>());
    }

    Work onlyHandlers() {
      return new Work(host, play, List.of(), handlers, due, Map.of(), stopped);
    }

    /** Returns the markers of the due handlers, with and without their places. */
    public Set<String> markers() {
      return due.stream()
          .flatMap(each -> Stream.of(each.marker(), HandlerMarkers.name(each.marker())))
          .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns nothing to do yet for each host. */
    public static List<Work> of(Map<HostRun, Play> hosts) {
      return hosts.entrySet().stream()
          .map(each -> new Work(each.getKey(), each.getValue()))
          .toList();
    }
  }

  /** A handler of a play, with its marker and the user who writes that. */
  public record Due(PlayRun play, Task handler, String marker, RunAs as) {}

  public static Restorations of(EngineRun run) {
    return new Restorations(
        run.shared(),
        run.vars(),
        run.modules(),
        run.playbooks().stream().mapToInt(each -> each.plays().size()).sum() <= 1);
  }

  /**
   * @param plays those that may have the handlers, of this or another run
   */
  public void run(String name, List<Work> all, List<PlayRun> plays) {
    findHandlers(all, plays, shared.tasks().events()::warn);
    announce(all);
    runCalls(name, all);
    runHandlers(all, plays, false);
  }

  /** Finds today's handlers for the recorded markers. They may be in another role. */
  public void findHandlers(List<Work> all, List<PlayRun> plays, Consumer<Diagnostic> warn) {
    Set<String> existing = new HashSet<>();
    Map<HostName, Map<PlayRun, HostRun>> playsOfHosts = new HashMap<>();
    for (PlayRun play : plays) {
      names(play).forEach(existing::add);
      play.hosts()
          .forEach(host ->
              playsOfHosts
                  .computeIfAbsent(host.name(), _ -> new LinkedHashMap<>())
                  .put(play, host));
    }
    for (Work work : all) {
      Map<PlayRun, HostRun> own = playsOfHosts.getOrDefault(work.host().name(), Map.of());
      HandlerMarkers.removeRepeated(work.handlers());
      work.due().clear();
      work.handlers()
          .forEach((marker, as) -> {
            String name = HandlerMarkers.name(marker);
            // Another use of a role serves another application.
            String general = HandlerMarkers.hasUse(marker) ? marker : name;
            List<String> namesakes =
                existing.contains(name)
                    ? List.of(general)
                    : own.keySet().stream()
                        .flatMap(Restorations::names)
                        .filter(
                            each -> HandlerMarkers.label(each).equals(HandlerMarkers.label(name)))
                        .distinct()
                        .toList();
            Stream.concat(Stream.of(marker), namesakes.stream().filter(_ -> namesakes.size() == 1))
                .map(each -> find(each, as, own))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .ifPresentOrElse(
                    work.due()::addAll,
                    () -> {
                      // If only other hosts have the handler, it stays pending until this one
                      // has it again.
                      work.due()
                          .addAll(
                              find(
                                  general,
                                  as,
                                  plays.stream()
                                      .collect(
                                          Collectors.toMap(
                                              play -> play,
                                              _ -> work.host(),
                                              (one, _) -> one,
                                              LinkedHashMap::new))));
                      warn.accept(
                          Diagnostic.warning(
                              "Handler not run",
                              Place.NONE,
                              "A check of the playbook finds no handler \"%s\" for %s. Run it by hand if a service must read the change."
                                  .formatted(HandlerMarkers.label(marker), work.host().name())));
                    });
          });
    }
  }

  private static Stream<String> names(PlayRun play) {
    return play.handlers().all().stream().map(handler -> HandlerMarkers.name(handler.task()));
  }

  /** Returns the handlers of a marker in the first play that has some. */
  private static List<Due> find(String marker, RunAs as, Map<PlayRun, HostRun> plays) {
    List<Due> found = new ArrayList<>();
    plays.forEach((play, host) -> {
      if (found.isEmpty()) {
        play.handlers()
            .find(marker, host)
            .forEach((handler, present) -> found.add(new Due(play, handler, present, as)));
      }
    });
    return found;
  }

  /** Removes the files of a marker that this run has written. */
  public static void withdraw(HostRun host, String marker, RunAs as) {
    List<String> files = host.handlers().ownFiles(marker);
    if (!files.isEmpty()) {
      host.session()
          .executeBookkeeping(
              RoundTrip.Cause.HANDLER_MARKERS, as, List.of(HandlerMarkers.remove(files)));
    }
  }

  /** Does something on each host that has not failed; one that is lost or locked drops out. */
  public void forEach(List<Work> all, Consumer<Work> action) {
    forEach(shared.tasks(), all, Work::host, action);
  }

  /** Acts for the hosts that have not failed, in parallel. */
  public static <T> void forEach(
      TaskContext context, List<T> all, Function<T, HostRun> host, Consumer<T> action) {
    context
        .executor()
        .runUntilBlocked(
            all.stream().filter(each -> !host.apply(each).isFailed()).toList(),
            each ->
                TaskRunner.catchingUnreachable(
                    context, host.apply(each), () -> action.accept(each)));
  }

  /**
   * Writes markers and records first, so that neither a watcher nor an interruption leaves half of
   * it.
   */
  public void announce(List<Work> all) {
    if (!shared.tasks().mode().check()) {
      forEach(all, this::announce);
    }
  }

  private void announce(Work work) {
    HostSession session = work.host().session();
    for (RunAs as : work.due().stream().map(Due::as).distinct().toList()) {
      Step write =
          shared
              .markers()
              .write(
                  work.host().name(),
                  work.due().stream()
                      .filter(each -> each.as().equals(as))
                      .map(Due::marker)
                      .toList());
      if (session.executeBookkeeping(RoundTrip.Cause.HANDLER_MARKERS, as, List.of(write)).getLast()
          instanceof Exec.Exited written) {
        work.host().handlers().addOwnMarkers(written.out().lines().toList());
      }
    }
    amendRecords(work);
  }

  /**
   * Writes the lines for the records, and notes for an undo their former lines and the handlers.
   */
  public void amendRecords(Work work) {
    TaskContext context = shared.tasks();
    HostSession session = work.host().session();
    work.recordLines()
        .forEach((as, lines) -> {
          lock(session, as);
          DriftTracker.Owner owner = new DriftTracker.Owner(session, as);
          context
              .feature(UndoRecorder.class)
              .note(
                  owner, context.applied().amend(owner, lines), work.host().name(), work.markers());
          context.applied().save(owner, List.of());
        });
  }

  public static void lock(HostSession session, RunAs as) {
    try {
      session.lock(as);
    } catch (HostLockedException.OutdatedProbesException _) {
      // The run has the lock, and each item is probed again.
    }
  }

  public void runCalls(String name, List<Work> all) {
    Map<Place, List<Work>> byPlay =
        all.stream()
            .filter(work -> !work.calls().isEmpty())
            .collect(
                Collectors.groupingBy(
                    work -> work.play().place(), LinkedHashMap::new, Collectors.toList()));
    for (List<Work> together : byPlay.values()) {
      Play play = together.getFirst().play();
      TaskInstance instance = task(name, play, together);
      // The items can be of any play of the host, and the last one only gives the connection.
      newRun(play, together, List.of(instance)).run(hasOnePlay ? play.name() : name, false);
    }
  }

  /** Runs the calls of one host in the middle of a play, on the thread that has the host. */
  public void runNow(String name, Work work, PlayRun play) {
    TaskOnHost on =
        new TaskOnHost(task(name, work.play(), List.of(work)), work.host(), shared.tasks());
    new TaskRun(new HostTask(on, play.handlers(), shared.hosts()), shared.hosts()).run();
  }

  /** Returns a task of a play whose items on each host are the calls of its work. */
  private TaskInstance task(String name, Play play, List<Work> all) {
    RestoreModule module = new RestoreModule(modules);
    Task task =
        Task.plain(name, Value.nothing(), Place.NONE, new ModuleRegistry(List.of()), Set.of(), ".");
    TaskInstance instance = TaskInstance.of(play, List.of(task)).getFirst();
    for (Work work : all) {
      List<PreparedTask.Item> items = new ArrayList<>();
      for (RestoreCall call : work.calls()) {
        items.add(
            new PreparedTask.Item.Ready(
                ModuleCall.of(
                    instance,
                    items.size(),
                    call.item().describe().replace("\n", "\\n"),
                    module,
                    new RestoreModule.Spec(call.item(), call.secret(), call.needsCopy()),
                    call.as(),
                    call.isHidden())));
      }
      work.host().prepared().provide(instance, items);
    }
    return instance;
  }

  /**
   * @param stopsAtFailure whether a failure in a batch of a block leaves the later ones pending
   */
  public void runHandlers(List<Work> all, List<PlayRun> plays, boolean stopsAtFailure) {
    Map<HostName, Work> byHost = new HashMap<>();
    for (Work work : all) {
      byHost.put(work.host().name(), work);
      shared
          .tasks()
          .feature(RepeatedHandlers.class)
          .withdraw(
              work.host().name(),
              Stream.concat(
                      work.stopped().stream(),
                      work.calls().stream().flatMap(call -> call.stopped().stream()))
                  .collect(Collectors.toSet()));
    }
    for (PlayRun play : plays) {
      Iterator<List<HostRun>> batches = play.batchesOfBlock().iterator();
      while (batches.hasNext()) {
        List<Work> batch =
            batches.next().stream()
                .flatMap(host -> Stream.ofNullable(byHost.get(host.name())))
                .filter(work -> !work.host().isFailed())
                .toList();
        runHandlers(play, batch);
        List<HostRun> failed = batch.stream().map(Work::host).filter(HostRun::isFailed).toList();
        if (stopsAtFailure && batches.hasNext() && !failed.isEmpty()) {
          warnOfStop(failed);
          return;
        }
      }
    }
  }

  private void warnOfStop(List<HostRun> failed) {
    shared
        .tasks()
        .events()
        .warn(
            Diagnostic.warning(
                "Earlier batch failed",
                Place.NONE,
                "The handlers of the later batches stay pending, because %s failed. Remove the cause, and apply the playbook."
                    .formatted(HostName.join(EngineRun.names(failed)))));
  }

  private void runHandlers(PlayRun play, List<Work> all) {
    List<Work> due =
        all.stream()
            .filter(work -> work.due().stream().anyMatch(each -> each.play().equals(play)))
            .toList();
    if (!due.isEmpty()) {
      PlayRun run = newRun(play.target().play(), due, List.of());
      run.handlers()
          .addIncluded(play.handlers().all().stream().map(TaskInstance::copyOfHandler).toList());
      for (Work work : due) {
        work.due().stream()
            .filter(each -> each.play().equals(play))
            .forEach(each ->
                run.handlers().notifyMarked(work.host(), each.handler(), each.marker(), each.as()));
      }
      vars.playHosts(
          EngineRun.names(play.target().hosts()), EngineRun.names(play.hosts()), _ -> false);
      run.run(play.target().play().name(), false);
    }
  }

  /** Runs some tasks of a play on one of its hosts. */
  public void runTasks(PlayRun play, HostRun host, List<TaskInstance> tasks) {
    Play definition = play.target().play();
    vars.playHosts(
        EngineRun.names(play.target().hosts()), EngineRun.names(play.hosts()), _ -> false);
    newRun(definition, List.of(new Work(host, definition)), tasks).run(definition.name(), false);
  }

  private PlayRun newRun(Play play, List<Work> all, List<TaskInstance> tasks) {
    List<HostRun> hosts = all.stream().map(Work::host).toList();
    hosts.forEach(host -> host.upcoming().set(tasks, true, hosts.size() == 1));
    return new PlayRun(
        new PlayTargets.PlayTarget(
            play, hosts, List::of, List.of(hosts), Optional.empty(), tasks, List.of(), false),
        hosts,
        shared);
  }
}
