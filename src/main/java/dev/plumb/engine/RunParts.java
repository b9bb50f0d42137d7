package dev.plumb.engine;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.handler.MarkerOwners;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.session.Connector;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostLock;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.session.Interruption;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.FactsGatherer;
import dev.plumb.engine.task.InventoryUpdater;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TaskMode;
import dev.plumb.engine.trace.Tracing;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Makes the parts of one run from its options and hooks. */
record RunParts(
    RunOptions options,
    RunHooks hooks,
    Redaction redaction,
    Interruption interruption,
    Clock clock,
    Instant began) {

  private boolean isCheck() {
    return options.mode() == RunOptions.Mode.CHECK;
  }

  private boolean isSafeApply() {
    return options.records().safe() && !isCheck();
  }

  private boolean hasPlan() {
    return !hooks.guard().equals(PlanGuard.NONE);
  }

  RunVars vars(
      List<Playbook> playbooks,
      LiveInventory inventory,
      Templates templates,
      Predicate<String> facts) {
    var variables = options.variables().withDefaults(defaults(inventory, templates));
    RunVars vars =
        new RunVars(
            inventory.current(), playbooks, options.extraVars(), variables, isCheck(), facts);
    vars.paths(templates.paths());
    vars.importsFrom(inventory, playbooks);
    hooks.kept().ifPresent(vars::keep);
    vars.hideCheckMode(() -> !hooks.guard().assumes(PlanGuard.Assumption.CHECK_MODE));
    hooks.confinement().flatMap(Confinement::uses).ifPresent(vars::follow);
    return vars;
  }

  /** Returns variables of Ansible that the inventory and playbooks may override. */
  private Map<String, Value> defaults(LiveInventory inventory, Templates templates) {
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
        .ifPresent(folder ->
            defaults.put(
                "inventory_dir", Value.text(templates.paths().absolute(folder).toString())));
    defaults.putAll(options.variables().defaults());
    return defaults;
  }

  Preparer preparer(
      RunVars vars,
      ModuleRegistry modules,
      Templates templates,
      LocalFiles files,
      Connector connector) {
    return new Preparer(
        vars,
        modules,
        templates,
        files,
        redaction,
        options.tags(),
        options.connection(),
        options.probes(),
        isCheck() || hasPlan(),
        hooks.repair().isPresent(),
        language -> !isCheck() && hooks.repair().isEmpty() && !connector.canAsk(language));
  }

  TaskContext tasks(
      RunVars vars,
      Templates templates,
      Preparer preparer,
      TaskModule<?, ?> factsModule,
      Connector connector,
      EventSink events) {
    HostExecutor executor = new HostExecutor(options.forks(), interruption);
    DriftTracker applied = applied(vars.inventorySize());
    EventPublisher publisher =
        new EventPublisher(
            events,
            clock,
            redaction,
            preparer.hiddenArguments(),
            options.diff(),
            hooks.guard(),
            hooks.calls(),
            applied);
    HostSessions sessions =
        new HostSessions(
            vars,
            new ConnectionVars(vars, templates, options.connection(), redaction),
            connector,
            executor,
            interruption,
            new HostLock.Settings(
                options.connection().lock(), EngineRun.runId(began), publisher::publishBusy),
            new Tracing(hooks.traces(), redaction),
            hooks.memory().filter(_ -> options.probes().lookahead()));
    FactsGatherer facts =
        new FactsGatherer(factsModule, vars, sessions, executor, options.probes().lookahead());
    vars.factsSource(facts);
    hooks
        .confinement()
        .ifPresent(test -> test.represented().forEach(host -> vars.host(host).factsDue(true)));

    return new TaskContext(
        new TaskMode(isCheck(), options.diff(), options.verbosity(), hooks.repair(), isSafeApply()),
        preparer,
        new TaskExpressions(vars, templates, redaction),
        hooks.inputs(),
        facts,
        sessions,
        executor,
        interruption,
        publisher,
        new CopyOnWriteArrayList<>(),
        hooks.guard(),
        hooks.confinement(),
        applied,
        false);
  }

  private DriftTracker applied(int hosts) {
    DriftTracker applied =
        new DriftTracker(
            hooks.checkout(),
            new Event.RunStarted(EngineRun.runId(began), isCheck() ? "check" : "apply", began),
            hooks.repair().isPresent(),
            options.records().findsLeftovers(),
            hosts,
            redaction.withoutCredentials());
    options
        .records()
        .part()
        .ifPresent(part -> applied.ownership().continueAfter(part.earlierPlays(), part.plays()));
    return applied;
  }

  PlayContext plays(TaskContext context, RunHosts hosts, LiveInventory inventory) {
    return new PlayContext(
        context,
        hosts,
        new InventoryUpdater(inventory, context.preparer().inputs(), context.events()),
        new MarkerOwners(
            hooks.owner(),
            context.expressions(),
            () -> context.preparer().inputs().inventory().vars().keySet(),
            context.events()::warn),
        options.forceHandlers(),
        hooks.accepts());
  }
}
