package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.prepare.CertainFailures;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.RootCauses;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Become;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Rollout;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Digits;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run of the engine: resolves hosts, renders ahead, runs the plays, and summarizes. */
public final class EngineRun {

  private final Engine engine;
  private final List<Playbook> playbooks;
  private final RunHooks hooks;
  private final LiveInventory inventory;
  private final RunVars vars;
  private final PlayTargets targets;
  private final Clock clock;
  private final Instant began;
  private final PlayContext shared;
  private final TaskContext context;
  private final RunOptions options;
  private final ModuleRegistry modules;
  private final List<Feature> features = new CopyOnWriteArrayList<>();
  private final List<PlayRun> plays = new ArrayList<>();
  private final NavigableMap<HostName, List<String>> undone = new TreeMap<>();
  private final Map<HostName, HealthAfterUndo> healthAfterUndo = new HashMap<>();
  private final Map<HostName, NotUndone> notUndone = new TreeMap<>();
  private final List<HostName> stopped = new ArrayList<>();
  private final List<HostName> notAttempted = new ArrayList<>();

  EngineRun(
      Engine engine,
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunVars vars,
      PlayTargets targets,
      Clock clock,
      Instant began,
      PlayContext shared,
      ModuleRegistry modules,
      RunOptions options,
      RunHooks hooks) {
    this.engine = engine;
    this.hooks = hooks;
    this.options = options;
    this.modules = modules;

    this.playbooks = playbooks;
    this.inventory = inventory;
    this.vars = vars;
    this.targets = targets;
    this.clock = clock;
    this.began = began;
    this.shared = shared;
    this.context = shared.tasks();
  }

  /** Adds a feature, before the first task. */
  public void attach(Feature feature) {
    features.add(feature);
    context.guards().add(feature);
  }

  public <F> F feature(Class<F> type) {
    return context.feature(type);
  }

  /** Prepares a stage of this run, with its inventory, its connections and its interruption. */
  public EngineRun beside(List<Playbook> others, RunOptions own, RunHooks hooks, EventSink events) {
    return engine.newRun(others, inventory, own, hooks, events, context.sessions().lender());
  }

  /** Runs the playbooks, after everything that can be found wrong without a host. */
  public Event.RunEnded run() {
    return run(engine.problemsBeforeRun(playbooks));
  }

  /**
   * @param found problems of the playbooks; warnings are published at the beginning
   * @throws BadInputException with them and everything else that is wrong, if there is an error
   */
  public Event.RunEnded run(List<Diagnostic> found) {
    return run(found, Set.of());
  }

  /** Fails if the hosts of a play have turned out to be unknown. */
  public void requireKnownHosts() {
    targets.requireKnownHosts();
  }

  /**
   * Such a playbook may lack variables. That fails a task at its turn, so the earlier ones count.
   */
  public boolean isUnasked() {
    return options.probes().goal() == ProbeOptions.Goal.PRUNE_OF_OTHER;
  }

  public Optional<HostRun> host(HostName name) {
    return shared.hosts().find(name);
  }

  /**
   * @param ignoredMarkers those of pending handlers that the run passes over
   */
  public Event.RunEnded run(List<Diagnostic> found, Set<String> ignoredMarkers) {
    List<PlayTargets.PlayTarget> resolved = resolve(found, false);
    shared.hosts().all().forEach(host -> host.handlers().ignoreMarkers(ignoredMarkers));
    List<Diagnostic> early =
        isUnasked()
            ? List.of()
            : preRender(
                resolved, found, (host, task, moment) -> host.prepared().prepare(task, moment));
    refuseCertainFailures(early);
    plays.addAll(plays(resolved));
    features.forEach(each -> each.beforePlays(plays));

    return report(() -> {
      early.stream().filter(ProblemKind.CERTAIN_FAILURE::matches).forEach(context.events()::warn);
      Stream.of(inventory.warnings(), found, targets.warnings())
          .flatMap(Collection::stream)
          .forEach(context.events()::warn);
      features.forEach(each -> each.begin(plays));
      boolean isComplete = features.stream().allMatch(each -> each.admit(plays)) && runPlaysOrEnd();
      features.forEach(each -> each.afterPlays(plays));
      if (isComplete
          && context.applied().findsLeftovers()
          && !context.interruption().isRequested()) {
        features.reversed().forEach(Feature::afterWholeRun);
      }
    });
  }

  /** A check goes on, so that it shows how much of a foreign project plumb can run. */
  private void refuseCertainFailures(List<Diagnostic> early) {
    if (!context.mode().check()) {
      CertainFailures.refuse(context.preparer().skippedRules().remaining(early, Place.NONE));
    }
  }

  private boolean runPlaysOrEnd() {
    try {
      return runPlays();
    } catch (BadInputException e) {
      throw new BadInputException(e.diagnostics().stream().map(ProblemKind::duringRun).toList());
    }
  }

  /** Returns whether the run has reached its end. */
  private boolean runPlays() {
    if (context.preparer().looksAhead()) {
      plays.forEach(PlayRun::probeMarkers);
    }
    for (int i = 0; i < plays.size(); i++) {
      PlayRun play = plays.get(i);
      targets.reportUnmatched(play.target(), context.events()::warn);
      int inventoryChanges = shared.inventory().changeCount();
      vars.playHosts(
          names(play.target().hosts()),
          names(play.hosts()),
          name -> shared.hosts().find(name).filter(HostRun::isFailed).isPresent());
      List<TaskInstance> upcoming = upcoming(plays.subList(i, plays.size()));
      for (HostRun host : play.hosts()) {
        host.upcoming()
            .set(upcoming, host.equals(play.hosts().getFirst()), play.hosts().size() == 1);
      }
      boolean moreBatches = i + 1 < plays.size() && plays.get(i + 1).target().equals(play.target());
      play.run(moreBatches, this::judge);
      if (vars.cachesFacts() && !context.interruption().isRequested()) {
        context.facts().gatherUnused(play.hosts(), play.target().play());
      }
      features.forEach(each -> each.playEnded(play));
      boolean halts =
          judge(
              new HostBatch(
                  HostBatch.Point.END_OF_PLAY,
                  play,
                  play.hosts(),
                  play.hosts(),
                  play.target(),
                  moreBatches));
      if (halts) {
        play.stopIfFailed(moreBatches);
      }
      while (play.playEnded()
          && i + 1 < plays.size()
          && plays.get(i + 1).target().equals(play.target())) {
        i++;
      }
      if (shared.inventory().changeCount() > inventoryChanges) {
        resolveRemaining(plays, i + 1, play.target());
      }
      if (play.isStopped()
          || (halts && moreBatches)
          || (play.hasHalted() && i + 1 < plays.size())) {
        stopped.addAll(
            names(
                play.hosts().stream()
                    .filter(host -> !host.isFailed() || host.isStoppedByOther())
                    .toList()));
        plays.subList(i + 1, plays.size()).stream()
            .flatMap(later -> later.hosts().stream())
            .filter(host -> !host.isFailed())
            .map(HostRun::name)
            .filter(host -> !stopped.contains(host) && !notAttempted.contains(host))
            .forEach(notAttempted::add);
        return false;
      }
      if (i + 1 < plays.size() && isProvisional(plays.get(i + 1), play)) {
        PlayTargets.PlayTarget next = plays.get(i + 1).target();
        plays.removeIf(batch -> batch.target().equals(next));
        plays.addAll(i + 1, plays(List.of(resolveAgain(next))));
      }
    }
    return true;
  }

  private boolean judge(HostBatch batch) {
    boolean halts = false;
    for (Feature each : features) {
      halts |= each.judge(batch);
    }
    return halts;
  }

  /** Does work between the first and the last event of the run. */
  public Event.RunEnded report(Runnable work) {
    context
        .events()
        .publish(
            new Event.RunStarted(runId(began), context.mode().check() ? "check" : "apply", began));
    try {
      work.run();
    } finally {
      Map<DriftTracker.Owner, List<Step>> last = new HashMap<>();
      for (Feature each : features) {
        each.lastSteps()
            .forEach((owner, steps) ->
                last.computeIfAbsent(owner, _ -> new ArrayList<>()).addAll(steps));
      }
      context.applied().save(context.executor(), last);
      context.applied().unwritten().forEach(context.events()::warn);
      features.forEach(Feature::close);
      context.sessions().closeAll();
    }
    if (vars.cachesFacts()) {
      vars.saveFacts().map(Event.Warned::new).ifPresent(context.events()::publish);
    }
    RootCauses.warning(shared.hosts().all())
        .map(Event.Warned::new)
        .ifPresent(context.events()::publish);
    RootCauses.uncheckedCommands(
            shared.hosts().all(), context.mode().verbosity() > 0, context.inputs().needsAllFiles())
        .map(Event.Warned::new)
        .ifPresent(context.events()::publish);
    Event.RunEnded ended =
        new Event.RunEnded(
            summaries(),
            Duration.between(began, clock.instant()),
            context.interruption().isRequested(),
            stopped,
            notAttempted,
            undone,
            List.copyOf(notUndone.values()),
            features.stream().flatMap(each -> each.outages().stream()).toList(),
            healthAfterUndo);
    context.events().publish(ended);
    return ended;
  }

  /**
   * Resolves the hosts of all plays, and renders for each host what does not depend on its answers.
   *
   * @param found problems of the playbooks
   * @throws BadInputException with them and everything else that is wrong, if there is an error
   */
  List<PlayTargets.PlayTarget> rehearse(List<Diagnostic> found) {
    List<PlayTargets.PlayTarget> resolved = resolve(found, false);
    Rehearsal rehearsal = new Rehearsal(context);
    refuseCertainFailures(preRender(resolved, found, rehearsal));
    resolved.forEach(rehearsal::tryHandlers);
    return resolved;
  }

  /** As {@link #rehearse}, but returns the warnings. */
  List<Diagnostic> problems(List<Diagnostic> found, PreRenderer.TaskRenderer tasks) {
    return preRender(resolve(found, true), found, tasks);
  }

  private List<PlayTargets.PlayTarget> resolve(List<Diagnostic> found, boolean forLint) {
    try {
      return targets.resolveAll(playbooks, forLint);
    } catch (BadInputException e) {
      throw new BadInputException(
          Stream.concat(found.stream(), e.diagnostics().stream()).distinct().toList());
    }
  }

  private List<Diagnostic> preRender(
      List<PlayTargets.PlayTarget> resolved,
      List<Diagnostic> found,
      PreRenderer.TaskRenderer tasks) {
    return new PreRenderer(context.preparer(), context.executor(), resolved, tasks)
        .render(shared.hosts().all(), found);
  }

  SortedMap<HostName, Value> gatherFacts(String pattern, Consumer<Diagnostic> unreachable) {
    SortedMap<HostName, Value> found = new TreeMap<>();
    Play play =
        new Play(
            "facts",
            Place.NONE,
            Value.text(pattern),
            Value.map(Map.of()),
            List.of(),
            true,
            Become.UNSET,
            Rollout.DEFAULT,
            Value.Entries.EMPTY,
            Value.Entries.EMPTY,
            List.of(),
            List.of(),
            Optional.empty());
    try {
      for (HostName name : inventory.current().match(pattern, Place.NONE)) {
        HostRun host = targets.host(name, play);
        try {
          context.facts().gather(host.vars(), play, true);
          found.put(name, Value.map(host.vars().facts()));
        } catch (UnreachableException e) {
          unreachable.accept(e.reason().withContext("on " + name));
        }
      }
    } finally {
      context.sessions().closeAll();
    }
    return found;
  }

  /**
   * Lets a stage of another run pass a group that only a change would fill, and have none of its
   * hosts.
   */
  public EngineRun acceptingUnknownNames() {
    targets.acceptUnknownNames();
    return this;
  }

  public PlayContext shared() {
    return shared;
  }

  public List<Playbook> playbooks() {
    return playbooks;
  }

  public ModuleRegistry modules() {
    return modules;
  }

  public RunOptions options() {
    return options;
  }

  public RunHooks hooks() {
    return hooks;
  }

  public Instant began() {
    return began;
  }

  /** Returns the secrets of the run. */
  public Redaction redaction() {
    return engine.redaction();
  }

  /** Returns whether it is a check that becomes a saved plan. */
  public boolean makesPlan() {
    return context.mode().check()
        && hooks.inputs().needsAllFiles()
        && hooks.confinement().isEmpty();
  }

  /** Notes for the summary that the changes of a host were taken back, except for some. */
  public void noteUndone(HostName host, List<String> remaining, Optional<HealthAfterUndo> found) {
    found.ifPresent(answers -> healthAfterUndo.put(host, answers));
    undone.put(host, remaining);
    notUndone.remove(host);
  }

  /** Notes for the summary that the failures of other hosts keep some from their turn. */
  public void noteNotAttempted(List<HostName> hosts) {
    notAttempted.addAll(hosts);
  }

  /** Notes for the summary that a host keeps changes which a command can take back. */
  public void note(NotUndone host) {
    notUndone.put(host.host(), host.maskedBy(shared().tasks().events()::masked));
  }

  public LiveInventory inventory() {
    return inventory;
  }

  /** Gives each host of the playbooks, and of one more play, the connection of its last play. */
  public Map<HostRun, Play> connect(Play others) {
    return connect(
        targets.resolveAll(
            Stream.concat(Stream.of(new Playbook("", List.of(others))), playbooks.stream())
                .toList(),
            false));
  }

  /** Does the same for the hosts of these plays, which can be those of another run. */
  public Map<HostRun, Play> connect(List<PlayTargets.PlayTarget> resolved) {
    Map<HostRun, Play> last = new LinkedHashMap<>();
    for (PlayTargets.PlayTarget target : resolved) {
      names(target.hosts())
          .forEach(name -> last.put(targets.adopt(name, target.play()), target.play()));
    }
    last.forEach((host, play) -> host.begin(play, context));
    return last;
  }

  public String hostPattern(Play play) {
    return targets.patternOf(play);
  }

  /** Returns all hosts of a play; none if its pattern is not known yet. */
  public List<HostName> hostsWithoutLimit(Play play) {
    try {
      return inventory.current().match(hostPattern(play), Place.NONE, _ -> {});
    } catch (BadInputException | UnknownValueException _) {
      return List.of();
    }
  }

  public List<PlayRun> resolvePlays() {
    return plays(resolve(List.of(), false));
  }

  /** Returns the plays that it has run, or would have. */
  public List<PlayRun> plays() {
    return plays;
  }

  /** Returns a run of each play on each of its batches. */
  private List<PlayRun> plays(List<PlayTargets.PlayTarget> targets) {
    List<PlayRun> plays = new ArrayList<>();
    for (PlayTargets.PlayTarget target : targets) {
      for (List<HostRun> batch : target.batches()) {
        plays.add(new PlayRun(target, batch, shared));
      }
    }
    return plays;
  }

  /** Resolves the hosts of later plays again; the batches of the current play stay. */
  private void resolveRemaining(List<PlayRun> plays, int from, PlayTargets.PlayTarget current) {
    int later = from;
    while (later < plays.size() && plays.get(later).target().equals(current)) {
      later++;
    }
    List<PlayRun> rest = plays.subList(later, plays.size());
    List<PlayTargets.PlayTarget> remaining = rest.stream().map(PlayRun::target).distinct().toList();
    rest.clear();
    plays.addAll(plays(remaining.stream().map(this::resolveAgain).toList()));
  }

  private PlayTargets.PlayTarget resolveAgain(PlayTargets.PlayTarget target) {
    return targets.resolveAgain(target, context.events()::warn);
  }

  /** Returns whether a batch belongs to a later play, whose hosts are known only at its turn. */
  private static boolean isProvisional(PlayRun batch, PlayRun current) {
    return batch.target().usesHostVars() && !batch.target().equals(current.target());
  }

  public static List<HostName> names(List<HostRun> hosts) {
    return hosts.stream().map(HostRun::name).toList();
  }

  /** Returns the upcoming tasks, as long as the plays have the same hosts and connections. */
  private static List<TaskInstance> upcoming(List<PlayRun> plays) {
    List<TaskInstance> instances = new ArrayList<>();
    for (PlayRun play : plays) {
      if (isProvisional(play, plays.getFirst())
          || !play.hosts().equals(plays.getFirst().hosts())
          || !play.target().sessions().equals(plays.getFirst().target().sessions())) {
        break;
      }
      instances.addAll(play.target().tasks());
    }
    return instances;
  }

  private SortedMap<HostName, HostSummary> summaries() {
    SortedMap<HostName, HostSummary> all = new TreeMap<>();
    shared.hosts().all().forEach(host -> all.put(host.name(), host.summary()));
    return all;
  }

  /** Returns the UTC time to the millisecond. */
  static String runId(Instant began) {
    return String.join("-", Digits.ofTime(began, "", ""));
  }

  public RunVars vars() {
    return vars;
  }

  /** Takes over the hosts and variables of a check, for handlers. */
  public void adoptVariables(EngineRun check) {
    context.preparer().inputs().setInventory(check.vars.inventory());
    for (HostRun host : check.shared.hosts().all()) {
      context
          .preparer()
          .inputs()
          .addVariableNames(context.sessions().vars(host.name()).adopt(host.vars()));
    }
  }

  /** Returns whether failures of other hosts have kept one from its tasks. */
  public boolean hasStopped(HostName host) {
    return stopped.contains(host) || notAttempted.contains(host);
  }
}
