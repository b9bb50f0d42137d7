package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.handler.MarkerOwners;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.StaticChecks;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.services.ServiceWatch;
import dev.plumb.engine.session.Connector;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostLock;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.task.ChangeGate;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.FactsGatherer;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.InventoryUpdater;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskMode;
import dev.plumb.engine.task.Validations;
import dev.plumb.engine.trace.Tracing;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.engine.undo.UndoRecorder;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.engine.vars.VariableOrigins;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs playbooks on hosts. One run at a time; {@link #interrupt()} may be called by any thread. */
public final class Engine implements RunExecutor {

  private final ModuleRegistry modules;
  private final Predicate<String> factNames;
  private final Templates templates;
  private final Connector connector;
  private final EventSink events;
  private final Clock clock;
  private final Redaction redaction;
  private final BiFunction<String, Place, String> decryption;
  private final Function<EngineRun, RunFollower> followers;
  private final Interruption interruption = new Interruption();

  /**
   * @param factNames whether a variable's name is that of a fact
   * @param events receives all events, from one thread at a time
   * @param redaction knows what must not be shown already, such as what was encrypted
   * @param followers returns what follows a check or an apply
   */
  public Engine(
      ModuleRegistry modules,
      Predicate<String> factNames,
      Templates templates,
      Connector connector,
      EventSink events,
      Clock clock,
      Redaction redaction,
      BiFunction<String, Place, String> decryption,
      Function<EngineRun, RunFollower> followers) {
    this.followers = followers;
    this.redaction = redaction;
    this.decryption = decryption;
    this.modules = modules;
    this.factNames = factNames;
    this.templates = templates;
    this.connector = connector;
    this.events = events;
    this.clock = clock;
  }

  /**
   * Runs the playbooks in order, to their end or until {@link #interrupt()}. Everything that can be
   * found wrong without a host is found first, all of it.
   *
   * @return the content of the last event, RunEnded
   * @throws BadInputException before anything is sent to any host
   */
  @Override
  public Event.RunEnded run(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
    return newRun(playbooks, inventory, options, hooks).run();
  }

  /**
   * Returns the variables of a host in each of its plays, and those that differ in a role. Asks no
   * host.
   */
  public Map<String, List<VariableOrigins.Variable>> variables(
      HostName host, List<Playbook> playbooks, LiveInventory inventory, RunOptions options) {
    EngineRun run = newRun(playbooks, inventory, options, RunHooks.NONE);
    VariableOrigins origins =
        new VariableOrigins(run.vars(), templates, run.vars().host(host), inventory.layers(host));
    Map<String, List<VariableOrigins.Variable>> all = new LinkedHashMap<>();
    for (PlayRun batch : run.resolvePlays()) {
      if (EngineRun.names(batch.hosts()).contains(host)) {
        Play play = batch.target().play();
        String title = "Play \"" + play.name() + "\" at " + play.place();
        List<VariableOrigins.Variable> common = origins.in(play, Optional.empty());
        all.put(title, common);
        VariableOrigins.roles(play)
            .forEach(
                role ->
                    origins.in(play, Optional.of(role)).stream()
                        .filter(each -> !common.contains(each))
                        .forEach(
                            each ->
                                all.computeIfAbsent(
                                        title + ", role " + role.name(), _ -> new ArrayList<>())
                                    .add(each)));
      }
    }
    return all;
  }

  /** Returns what renders the {@code hosts} of a play as at the start of a run. Asks no host. */
  public Function<Play, String> hostPatterns(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options) {
    return newRun(playbooks, inventory, options, RunHooks.NONE)::hostPattern;
  }

  /** Returns the problems of playbooks that a run reports before its first connection. */
  public List<Diagnostic> problemsBeforeRun(List<Playbook> playbooks) {
    return new StaticChecks(modules, templates, false).check(playbooks);
  }

  /** Everything that can be found wrong in playbooks without a host. */
  public List<Diagnostic> staticProblems(List<Playbook> playbooks) {
    return new StaticChecks(modules, templates, true).check(playbooks);
  }

  /**
   * Everything that can be found wrong in playbooks for the hosts of an inventory. Asks no host.
   *
   * @param found the {@link #staticProblems}, which are a part of the result
   */
  public List<Diagnostic> problems(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunOptions options,
      List<Diagnostic> found) {
    try {
      return newRun(playbooks, inventory, options, RunHooks.NONE)
          .problems(found, new SharedRenderings()::render);
    } catch (BadInputException e) {
      return e.diagnostics();
    }
  }

  /**
   * Returns the hosts of each play, after everything that can be found wrong without a host. It
   * also tries what tasks may ask of the control machine later.
   *
   * @throws BadInputException with all of it
   */
  public List<List<HostName>> hostsOfPlays(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
    return newRun(playbooks, inventory, options, hooks)
        .rehearse(problemsBeforeRun(playbooks))
        .stream()
        .map(target -> target.hosts().stream().map(HostRun::name).toList())
        .toList();
  }

  /**
   * Gathers the facts of the hosts that match a pattern.
   *
   * @param unreachable called for each host without a connection
   */
  public SortedMap<HostName, Value> facts(
      String pattern,
      LiveInventory inventory,
      RunOptions options,
      Consumer<Diagnostic> unreachable) {
    return newRun(List.of(), inventory, options, RunHooks.NONE).gatherFacts(pattern, unreachable);
  }

  /** Prepares a run, for a caller that takes it through its steps. */
  public EngineRun newRun(
      List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
    return newRun(playbooks, inventory, options, hooks, events);
  }

  public EngineRun newRun(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunOptions options,
      RunHooks hooks,
      EventSink events) {
    return newRun(playbooks, inventory, options, hooks, events, connector);
  }

  EngineRun newRun(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunOptions options,
      RunHooks hooks,
      EventSink events,
      Connector connector) {
    ConnectionOptions connection = options.connection();
    connection.password().ifPresent(redaction::register);
    connection.becomePassword().ifPresent(redaction::register);
    boolean check = options.mode() == RunOptions.Mode.CHECK;
    RunVars vars =
        new RunVars(
            inventory.current(),
            playbooks,
            options.extraVars(),
            options.variables().withDefaults(defaults(inventory, options)),
            check,
            factNames);
    vars.paths(this.templates.paths());
    hooks.kept().ifPresent(vars::keep);
    vars.hideCheckMode(() -> !hooks.guard().assumes(PlanGuard.Assumption.CHECK_MODE));
    LocalFiles files = new LocalFiles(hooks.inputs()::read, decryption, this.templates.paths());
    hooks
        .confinement()
        .flatMap(Confinement::uses)
        .ifPresent(
            uses -> {
              vars.follow(uses);
              files.follow(uses::file);
            });
    Templates templates =
        this.templates.checkingFiles(files::requireKnown).until(interruption::isRequested);
    Preparer preparer =
        new Preparer(
            vars,
            modules,
            templates,
            files,
            redaction,
            options.tags(),
            connection,
            options.probes(),
            check || !hooks.guard().equals(PlanGuard.NONE),
            hooks.repair().isPresent());
    HostExecutor executor = new HostExecutor(options.forks(), interruption);
    Instant began = clock.instant();
    DriftTracker applied =
        new DriftTracker(
            hooks.checkout(),
            new Event.RunStarted(EngineRun.runId(began), check ? "check" : "apply", began),
            hooks.repair().isPresent(),
            options.records().findsLeftovers(),
            vars.inventorySize(),
            redaction.withoutCredentials());

    options
        .records()
        .part()
        .ifPresent(part -> applied.ownership().continueAfter(part.earlierPlays(), part.plays()));
    UndoRecorder undo =
        new UndoRecorder(
            applied,
            redaction.withoutCredentials(),
            options.records().keepUndo(),
            began,
            options.records().part().map(RecordOptions.Part::order),
            options.extraVars());
    if (!check
        && hooks.repair().isEmpty()
        && (options.records().keepUndo() > 0 || options.records().isGuarded())) {
      hooks.checkout().ifPresent(_ -> undo.start(() -> undo.describe(SavedRun.APPLY, "")));
    }
    inventory.current().hosts().forEach(host -> redaction.registerName(host.value()));
    playbooks.forEach(book -> book.plays().forEach(play -> redaction.registerName(play.name())));
    EventPublisher publisher =
        new EventPublisher(
            events,
            clock,
            hooks.guard().expectsCredentials() ? redaction.withoutCredentials() : redaction,
            preparer.hiddenArguments(),
            options.diff(),
            hooks.guard(),
            hooks.calls(),
            applied);

    HostSessions sessions =
        new HostSessions(
            vars,
            new ConnectionVars(vars, templates, connection, redaction),
            connector,
            executor,
            interruption,
            new HostLock.Settings(
                connection.lock(), EngineRun.runId(began), publisher::publishBusy),
            new Tracing(hooks.traces(), redaction),
            hooks.memory().filter(_ -> options.probes().lookahead()));
    RunHosts hosts = new RunHosts();
    FactsGatherer facts =
        new FactsGatherer(factsModule(), vars, sessions, executor, options.probes().lookahead());
    vars.factsSource(facts);
    hooks
        .confinement()
        .ifPresent(test -> test.represented().forEach(host -> vars.host(host).factsDue(true)));
    ServiceWatch services = new ServiceWatch();
    if (!check && hooks.checkout().isPresent()) {
      services.start(options.records().settle());
    }
    // A plan must not fail where its safe apply would continue.
    if (check && hooks.inputs().needsAllFiles() && hooks.confinement().isEmpty()) {
      services.dead().start();
    }
    TaskContext context =
        new TaskContext(
            new TaskMode(
                check,
                options.diff(),
                options.verbosity(),
                hooks.repair(),
                options.records().safe() && !check),
            preparer,
            new TaskExpressions(vars, templates, redaction),
            hooks.inputs(),
            facts,
            sessions,
            executor,
            interruption,
            publisher,
            new ChangeGate(hooks.guard(), hooks.journal(), hooks.confinement()),
            applied,
            undo,
            new Validations(check && options.probes().validates()),
            services,
            new ConcurrentHashMap<>());
    return new EngineRun(
        this,
        playbooks,
        inventory,
        vars,
        new PlayTargets(inventory, vars, templates, clock, preparer, sessions, options, hosts),
        clock,
        began,
        new PlayContext(
            context,
            hosts,
            new InventoryUpdater(inventory, preparer.inputs(), publisher),
            new MarkerOwners(
                hooks.owner(),
                context.expressions(),
                () -> preparer.inputs().inventory().vars().keySet(),
                publisher::warn),
            options.forceHandlers(),
            hooks.accepts()),
        modules,
        options,
        hooks.health(),
        hooks.follower().orElse(followers));
  }

  /** Returns variables of Ansible that the inventory and playbooks may override. */
  private Map<String, Value> defaults(LiveInventory inventory, RunOptions options) {
    TagFilter tags = options.tags();
    Map<String, Value> defaults = new HashMap<>();
    defaults.put(
        "ansible_run_tags",
        Value.texts(
            tags.wanted().isEmpty() ? List.of("all") : tags.wanted().stream().sorted().toList()));
    defaults.put("ansible_skip_tags", Value.texts(tags.unwanted().stream().sorted().toList()));
    // As in Ansible, so that files that contain it do not change when a project moves to plumb.
    defaults.put("ansible_managed", Value.text("Ansible managed"));
    defaults.put("ansible_connection", Value.text(options.connection().local() ? "local" : "ssh"));
    // Roles compare it before they use a keyword. plumb's have the meaning of this version.
    defaults.put(
        "ansible_version",
        Value.object("full", "2.14.0", "string", "2.14.0", "major", 2, "minor", 14, "revision", 0));
    defaults.put(RunOptions.VERBOSITY, Value.number(0));
    defaults.put("ansible_playbook_python", Value.text("/usr/bin/python3"));
    inventory
        .folder()
        .ifPresent(
            folder ->
                defaults.put(
                    "inventory_dir", Value.text(templates.paths().absolute(folder).toString())));
    defaults.putAll(options.variables().defaults());
    return defaults;
  }

  private TaskModule<?, ?> factsModule() {
    return switch (modules.require(ModuleTrait.GATHERS_FACTS)) {
      case TaskModule<?, ?> module -> module;
      case ClusterModule<?, ?> module ->
          throw new IllegalStateException("must run on one host: " + module.name());
    };
  }

  /**
   * Begins no more steps; what is in flight may end within a grace time. Called a second time,
   * gives up what is in flight. Any thread may call it.
   */
  @Override
  public void interrupt() {
    interruption.request();
  }
}
