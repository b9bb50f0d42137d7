package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.StaticChecks;
import dev.plumb.engine.session.Connector;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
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
  private final Consumer<EngineRun> features;
  private final Interruption interruption = new Interruption();

  /**
   * @param factNames whether a variable's name is that of a fact
   * @param events receives all events, from one thread at a time
   * @param redaction knows what must not be shown already, such as what was encrypted
   * @param features attaches those of a new run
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
      Consumer<EngineRun> features) {
    this.features = features;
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

    Map<String, List<VariableOrigins.Variable>> all = new LinkedHashMap<>();
    for (PlayRun batch : run.resolvePlays()) {
      if (EngineRun.names(batch.hosts()).contains(host)) {
        Play play = batch.target().play();
        VariableOrigins origins =
            new VariableOrigins(
                run.vars(),
                templates,
                run.vars().host(host),
                inventory.layers(host, run.vars().importedFrom(play)));
        String title = "Play \"" + play.name() + "\" at " + play.place();
        List<VariableOrigins.Variable> common = origins.in(play, Optional.empty());
        all.put(title, common);
        VariableOrigins.roles(play)
            .forEach(role ->
                origins.in(play, Optional.of(role)).stream()
                    .filter(each -> !common.contains(each))
                    .forEach(each ->
                        all.computeIfAbsent(title + ", role " + role.name(), _ -> new ArrayList<>())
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
    options.connection().password().ifPresent(redaction::register);
    options.connection().becomePassword().ifPresent(redaction::register);
    inventory.current().hosts().forEach(host -> redaction.registerName(host.value()));
    playbooks.forEach(book -> book.plays().forEach(play -> redaction.registerName(play.name())));
    RunParts parts = new RunParts(options, hooks, redaction, interruption, clock, clock.instant());
    RunVars vars = parts.vars(playbooks, inventory, this.templates, factNames);
    LocalFiles files =
        new LocalFiles(
            hooks.inputs()::read, decryption, this.templates.paths(), this.templates.skipped());
    hooks.confinement().flatMap(Confinement::uses).ifPresent(uses -> files.follow(uses::file));
    Templates templates =
        this.templates.checkingFiles(files::requireKnown).until(interruption::isRequested);
    Preparer preparer = parts.preparer(vars, modules, templates, files, connector);
    TaskContext context = parts.tasks(vars, templates, preparer, factsModule(), connector, events);
    RunHosts hosts = new RunHosts();
    EngineRun run =
        new EngineRun(
            this,
            playbooks,
            inventory,
            vars,
            new PlayTargets(
                inventory, vars, templates, clock, preparer, context.sessions(), options, hosts),
            clock,
            parts.began(),
            parts.plays(context, hosts, inventory),
            modules,
            options,
            hooks);
    features.accept(run);
    hooks.setup().accept(run);
    return run;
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

  Redaction redaction() {
    return redaction;
  }
}
