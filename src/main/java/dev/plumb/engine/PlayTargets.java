package dev.plumb.engine;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.prepare.HostChoice;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.InventoryChanges;
import dev.plumb.engine.vars.Moment;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Rollout;
import dev.plumb.value.HostName;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Resolves which hosts and tasks take part in which play. */
public final class PlayTargets {

  private final LiveInventory inventory;
  private final RunVars vars;
  private final Templates templates;
  private final Clock clock;
  private final Preparer preparer;
  private final HostSessions sessions;
  private final RunOptions options;
  private final RunHosts hosts;
  private final List<Diagnostic> warnings = new ArrayList<>();

  /** What does not match so far, of plays whose hosts earlier plays can change. */
  private final IdentityHashMap<Play, List<Diagnostic>> unmatchedUntilTurn =
      new IdentityHashMap<>();

  private final Diagnostics unknownHosts = new Diagnostics();

  private final boolean refusesUnknownNames;
  private boolean acceptsNoHosts;

  /** From then on, a host with invalid variables is unreachable; before, it stops the run. */
  private boolean hasBegun;

  /**
   * A play with its hosts and the tasks that the tags select.
   *
   * @param batches the hosts as split by {@code serial}
   * @param maxFailPercentage the percentage of a batch's hosts that may fail
   * @param outsideLimit the play's other hosts, which the limit excludes; there may be thousands,
   *     and few tasks need them
   * @param sessions those of the hosts, as far as they are known before the play
   * @param usesHostVars whether earlier plays can change its hosts or batches by setting variables
   */
  public record PlayTarget(
      Play play,
      List<HostRun> hosts,
      Supplier<List<HostRun>> outsideLimit,
      List<List<HostRun>> batches,
      Optional<BigDecimal> maxFailPercentage,
      List<TaskInstance> tasks,
      List<HostSession> sessions,
      boolean usesHostVars) {}

  PlayTargets(
      LiveInventory inventory,
      RunVars vars,
      Templates templates,
      Clock clock,
      Preparer preparer,
      HostSessions sessions,
      RunOptions options,
      RunHosts hosts) {
    this.inventory = inventory;
    this.vars = vars;
    this.templates = templates;
    this.clock = clock;
    this.preparer = preparer;
    this.sessions = sessions;
    this.options = options;
    this.hosts = hosts;
    this.refusesUnknownNames =
        Value.text("error").equals(options.variables().settings().get("host_pattern_mismatch"));
  }

  /**
   * @param forLint lint runs no lookups, so an unknown value is no mistake there
   * @throws BadInputException with the problems of all plays
   * @throws UnknownValueException only for lint
   */
  List<PlayTarget> resolveAll(List<Playbook> playbooks, boolean forLint) {
    Diagnostics problems = new Diagnostics();
    List<PlayTarget> targets = new ArrayList<>();
    boolean mayChange = false;
    boolean addsNames = false;
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        try {
          boolean followsHosts = !hosts.all().isEmpty();
          List<Diagnostic> unmatched = new ArrayList<>();
          PlayTarget target = resolve(play, taskInstances(play), unmatched::add);
          targets.add(target);
          boolean isProvisional = followsHosts && target.usesHostVars();
          if (!addsNames && !isProvisional) {
            problems.addAll(mistakes(unmatched));
          }
          if (mayChange || isProvisional) {
            unmatchedUntilTurn.put(play, unmatched);
          } else {
            unmatched.forEach(each -> warnings.add(each.asWarning()));
          }
        } catch (BadInputException e) {
          problems.addAll(e.diagnostics());
        } catch (UnknownValueException e) {
          if (forLint) {
            throw e;
          }
          problems.add(notKnown(play, e));
        }
        mayChange |= InventoryChanges.arePossibleIn(play);
        addsNames |= play.writtenTasks().anyMatch(task -> task.has(ModuleTrait.CHANGES_INVENTORY));
      }
    }

    problems.throwIfErrors();
    if (hosts.all().isEmpty() && !targets.isEmpty()) {
      if (options.limit().isPresent()) {
        if (acceptsNoHosts) {
          return targets;
        }
        throw new BadInputException(
            "No hosts matched",
            "The limit \"" + options.limit().get() + "\" matches no host of any play.");
      }
      // A run that does nothing because of an unknown name is a typing mistake.
      problems.addAll(unknownNames(warnings));
      problems.throwIfErrors();
    }
    return targets;
  }

  /** Accepts any name in a pattern, and a limit that leaves no host. */
  void acceptUnknownNames() {
    acceptsNoHosts = true;
  }

  /** Returns what stops the run: a misspelt or empty pattern, or any unknown name by a setting. */
  private List<Diagnostic> mistakes(List<Diagnostic> unmatched) {
    return unknownNames(
        unmatched.stream()
            .filter(each -> !acceptsNoHosts && (refusesUnknownNames || each.isError()))
            .toList());
  }

  private static List<Diagnostic> unknownNames(List<Diagnostic> unmatched) {
    return unmatched.stream()
        .filter(warning -> !ProblemKind.PLAY_WITHOUT_HOSTS.matches(warning))
        .map(each -> Diagnostic.error(each.summary(), each.place(), each.detail()))
        .toList();
  }

  /** Reports what a play names and the inventory still lacks at its turn. */
  void reportUnmatched(PlayTarget target, Consumer<Diagnostic> warn) {
    List<Diagnostic> unmatched = unmatchedUntilTurn.remove(target.play());
    if (unmatched == null) {
      return;
    }
    // A task whose result is unknown in a check may add the name.
    if (!mistakes(unmatched).isEmpty()
        && hosts.all().stream().allMatch(host -> host.summary().unknown() == 0)) {
      throw new BadInputException(mistakes(unmatched));
    }
    // A group of group_by is often missing by design.
    if (target.usesHostVars()) {
      unmatched.forEach(each -> warn.accept(each.asWarning()));
    }
  }

  /** Resolves the hosts of a play again, with the same task instances. */
  PlayTarget resolveAgain(PlayTarget target, Consumer<Diagnostic> warn) {
    hasBegun = true;
    List<Diagnostic> unmatched = new ArrayList<>();
    unmatchedUntilTurn.put(target.play(), unmatched);
    try {
      return resolve(target.play(), target.tasks(), unmatched::add);
    } catch (UnknownValueException e) {
      // A repair checks most tasks, and restores only what an apply has recorded on a host.
      if (options.mode() != Mode.CHECK && !preparer.repairs()) {
        throw new BadInputException(notKnown(target.play(), e));
      }
      warn.accept(
          Diagnostic.warning(
              "Hosts known after apply",
              target.play().place(),
              "An apply may run this play on other hosts, or in other batches, than this check: %s."
                  .formatted(e.getMessage())));
      unknownHosts.add(notKnown(target.play(), e));
      if (!hasSameHosts(target)) {
        hosts.all().stream()
            .filter(host -> !host.isFailed())
            .forEach(host -> host.count(Status.UNKNOWN, Excuse.NONE));
      }
      return target;
    }
  }

  /** Refuses to continue if a check has had to guess the hosts or batches of a play. */
  void requireKnownHosts() {
    unknownHosts.throwIfErrors();
  }

  private boolean hasSameHosts(PlayTarget target) {
    try {
      return Set.copyOf(applyLimit(members(target.play(), scopeOf(target.play()), _ -> {})))
          .equals(Set.copyOf(EngineRun.names(target.hosts())));
    } catch (UnknownValueException _) {
      return false;
    }
  }

  private static Diagnostic notKnown(Play play, UnknownValueException why) {
    return Diagnostic.error(
        "Value not known yet",
        play.place(),
        "The play's hosts, their connections, serial and max_fail_percentage are determined before its turn, but %s. Use variables of the inventory or of -e, or fill a group with add_host or group_by."
            .formatted(why.getMessage()));
  }

  /**
   * @param unmatched receives what the play names and the inventory does not have
   */
  private PlayTarget resolve(
      Play play, List<TaskInstance> instances, Consumer<Diagnostic> unmatched) {
    HostScope scope = scopeOf(play);
    List<HostName> all = members(play, scope, unmatched);
    List<HostName> limited = applyLimit(all);
    List<HostRun> members = limited.stream().map(name -> host(name, play)).toList();
    Supplier<List<HostRun>> leftOut =
        () ->
            all.stream()
                .filter(name -> !limited.contains(name))
                .map(name -> hostOutside(name, play))
                .toList();
    Rollout rollout = play.rollout();
    if (members.size() > 1) {
      instances.stream()
          .filter(each -> each.runsOnce() && each.task().inherited().when().isEmpty())
          .forEach(each ->
              preparer
                  .clusterModule(each)
                  .ifPresent(module -> new HostChoice(module, each.task()).checkRunOnce()));
    }
    List<HostRun> ordered =
        Batches.order(members, rollout.order(), new Random(clock.instant().toEpochMilli()));
    List<Value> sizes =
        rollout.serial().stream().map(size -> templates.render(size, scope)).toList();
    return new PlayTarget(
        play,
        ordered,
        leftOut,
        Batches.of(ordered, sizes),
        rollout
            .maxFailPercentage()
            .map(most -> Batches.percentage(templates.render(most, scope), most.place())),
        instances,
        ordered.stream().map(host -> expectedSession(host.name(), play)).toList(),
        scope.usedHostVars());
  }

  /** Connection variables of a later play may use what an earlier one sets. */
  private HostSession expectedSession(HostName host, Play play) {
    try {
      return sessions.open(host, play);
    } catch (BadInputException e) {
      if (hasBegun || ProblemKind.UNDEFINED_VARIABLE.matches(e.diagnostics().getFirst())) {
        return sessions.session(host, play);
      }
      throw e;
    }
  }

  /** The variables that are known before hosts are resolved. */
  private HostScope scopeOf(Play play) {
    return new HostScope(
        vars,
        new HostVars(new HostName("localhost"), Map.of()),
        play,
        Optional.empty(),
        Map.of(),
        Moment.EARLY);
  }

  private List<HostName> members(Play play, HostScope scope, Consumer<Diagnostic> unmatched) {
    Value named = templates.render(play.hosts(), scope);
    if (!isEmptyList(named)) {
      return inventory.current().match(pattern(named), play.hosts().place(), unmatched);
    }
    // A list that an expression leaves empty is no typing mistake, as long as other plays have
    // hosts.
    if (!(play.hosts() instanceof Value.Text) || hosts.all().isEmpty()) {

      unmatched.accept(Inventory.withoutHosts("", play.hosts().place()));
    }
    return List.of();
  }

  private static boolean isEmptyList(Value hosts) {
    return hosts instanceof Value.Items items
        && items.list().stream().allMatch(PlayTargets::isEmptyList);
  }

  /** Returns the host pattern of a play, as far as it is known before the run. */
  String patternOf(Play play) {
    try {
      return pattern(templates.render(play.hosts(), scopeOf(play)));
    } catch (UnknownValueException e) {
      throw new BadInputException(notKnown(play, e));
    }
  }

  private static String pattern(Value hosts) {
    return hosts instanceof Value.Items items
        ? items.list().stream().map(PlayTargets::pattern).collect(Collectors.joining(","))
        : hosts.toString();
  }

  /** Returns what the plays name and the inventory does not have. */
  List<Diagnostic> warnings() {
    return warnings;
  }

  private List<HostName> applyLimit(List<HostName> members) {
    return options
        .limit()
        .map(limit -> new HashSet<>(inventory.current().match(limit, Place.NONE)))
        .map(limit -> members.stream().filter(limit::contains).toList())
        .orElse(members);
  }

  private List<TaskInstance> taskInstances(Play play) {
    return TaskInstance.of(play, play.tasks().stream().filter(preparer::isSelected).toList());
  }

  /** Takes over a host that another run has resolved. It may have invalid variables by now. */
  HostRun adopt(HostName name, Play play) {
    hasBegun = true;
    return host(name, play);
  }

  HostRun host(HostName name, Play play) {
    return hosts.computeIfAbsent(
        name,
        _ ->
            new HostRun(
                vars.host(name),
                hasBegun ? sessions.session(name, play) : sessions.open(name, play),
                preparer,
                hosts::addPendingChange));
  }

  /** A host of the play that takes no part in the run. */
  private HostRun hostOutside(HostName name, Play play) {
    return new HostRun(vars.host(name), sessions.session(name, play), preparer, () -> {});
  }
}
