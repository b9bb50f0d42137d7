package dev.plumb.builtin.iptables;

import dev.plumb.builtin.iptables.TableState.Chain;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.lockout.ConfirmedChange;
import dev.plumb.host.lockout.ManagementConnection;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Manages all rules of a chain, in their order, in the running kernel and across reboots.
 *
 * <p>On any difference the chain is rebuilt by one atomic iptables-restore. Foreign rules and
 * chains are not touched: of a built-in chain, plumb manages a single rule that jumps to a separate
 * chain.
 */
public final class IptablesChainModule
    implements TaskModule<IptablesChainSpec, IptablesChainModule.ObservedChain>,
        Reversible<IptablesChainSpec, IptablesChainModule.ObservedChain>,
        Restorer,
        Creation.Source<IptablesChainSpec, IptablesChainModule.ObservedChain> {

  /** The table, and its persistence if the task manages it. */
  record ObservedChain(
      TableState table,
      ManagementConnection connection,
      Optional<ChainPersistence> persisted,
      RuleSpelling spelling) {}

  @Override
  public ModuleInfo<IptablesChainSpec> info() {
    return ModuleInfo.of(
        "iptables_chain",
        IptablesChainSpec.class,
        "Manages all rules of an iptables chain, in their order, also across reboots.");
  }

  @Override
  public Footprint footprint(IptablesChainSpec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "iptables chain",
                        List.of(
                            spec.table().table(),
                            spec.table().ipVersion(),
                            spec.chain(),
                            spec.name())),
                    spec.state())
                .with("arguments", spec))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(IptablesChainSpec spec, ObservedChain found) {
    Resource rules = Resource.all(IptablesModule.rulesOf(spec.table(), spec.chain()));
    Footprint all = HostInputs.withPacketFilterServices(footprint(spec));
    // In a built-in chain it owns only a jump, which a flush removes.
    return spec.isBuiltIn()
        ? all.needs(Resource.of(rules.kind(), spec.name()))
        : all.reads(rules).affects(rules);
  }

  @Override
  public Probe<ObservedChain> probe(IptablesChainSpec spec) {
    Probe<Optional<ChainPersistence>> persisted =
        spec.persist()
            ? ChainPersistence.probe(spec).map(Optional::of)
            : Probe.constant(Optional.<ChainPersistence>empty());
    return ConfirmedChange.afterTrial(
        Probe.combine(
            spec.table().probe(),
            ManagementConnection.probeWithRoute(),
            persisted,
            RuleSpelling.probe(spec.table(), spec.ownChain(), spec.wantedRules()),
            ObservedChain::new));
  }

  @Override
  public Plan<ObservedChain> plan(IptablesChainSpec spec, ObservedChain found) {
    return switch (found.table()) {
      case TableState.NotInstalled _ -> Plan.blocked(ChainChecks.notInstalled(spec.table()));
      case TableState.Table table ->
          ChainChecks.otherFilterInUse(spec.table(), table)
              .or(() -> found.persisted().flatMap(ChainPersistence::missingSystemd))
              .or(found.spelling()::rejection)
              .or(() -> nameInUse(spec, table))
              .<Plan<ObservedChain>>map(Plan::blocked)
              .orElseGet(() -> plan(spec, found, table));
    };
  }

  @Override
  public List<Creation> creations(IptablesChainSpec spec, ObservedChain found) {
    return List.of(
        Creation.ofBootFiles("the chain " + spec.chain(), spec.persist())
            .identifiedBy(spec.name()));
  }

  /** Returns the other built-in chain that jumps to the task's separate chain, if there is one. */
  private static Optional<String> otherOwner(IptablesChainSpec spec, TableState.Table table) {
    return spec.table().table().chains().stream()
        .filter(chain ->
            spec.name().isPresent()
                && !chain.equals(spec.chain())
                && table.rules(chain).contains(FirewallRule.jumpTo(spec.ownChain())))
        .findFirst();
  }

  private static Optional<Diagnostic> nameInUse(IptablesChainSpec spec, TableState.Table table) {
    return otherOwner(spec, table)
        .filter(_ -> spec.state() == Presence.PRESENT)
        .map(other ->
            Diagnostic.error(
                "Name is in use",
                "%s has the rules of the chain %s, which this task would replace. Choose another \"name\", or first remove those rules with \"state: absent\"."
                    .formatted(spec.ownChain(), other)));
  }

  private static Plan<ObservedChain> plan(
      IptablesChainSpec spec, ObservedChain found, TableState.Table table) {
    List<TableEdit> edits = new ArrayList<>();
    List<Change> changes = new ArrayList<>();
    if (spec.state() == Presence.PRESENT) {
      planPresent(spec, table, found.spelling(), edits, changes);
    } else {
      planAbsent(spec, table, edits, changes);
    }
    planPolicy(spec, table, edits, changes);
    TableRef where = spec.table();
    TableState.Table after = table.after(edits);
    Optional<Diagnostic> lockOut = FirewallLockout.check(where, found.connection(), table, after);
    if (lockOut.isPresent() && !spec.risk().allowLockoutRisk()) {
      return new Plan.Refused<>(lockOut.get(), true);
    }
    if (!changes.isEmpty()) {
      List<Step> steps =
          lockOut.isEmpty()
              ? List.of(new Step.Run(where.restore(edits)))
              : ConfirmedChange.steps(
                  where.save(),
                  where.restore(edits),
                  where.restoreSaved(),
                  spec.risk().lockoutTimer());
      Change first = changes.getFirst();
      changes.set(
          0, new Change(first.property(), first.before(), first.after(), steps, first.file()));
    }
    // After the rules, so that rules on trial are persisted only once they are confirmed.
    found.persisted().ifPresent(persisted -> changes.addAll(persisted.changes(spec)));
    return Plan.of(
        changes,
        new ObservedChain(
            after,
            found.connection(),
            found.persisted().map(persisted -> persisted.wanted(spec)),
            RuleSpelling.CERTAIN));
  }

  private static void planPresent(
      IptablesChainSpec spec,
      TableState.Table table,
      RuleSpelling spelling,
      List<TableEdit> edits,
      List<Change> changes) {
    List<FirewallRule> wanted = spec.wantedRules();
    Optional<List<FirewallRule>> own =
        table.chain(spec.ownChain()).map(chain -> spelling.respell(chain.rules(), wanted));
    if (own.isEmpty()) {
      changes.add(Change.of("chain " + spec.ownChain(), "absent", ruleCount(wanted)));
      edits.addAll(spec.fillEdits());
    } else if (!own.get().equals(wanted)) {
      changes.addAll(ruleChanges(own.get(), wanted));
      edits.addAll(spec.fillEdits());
    }
    if (spec.isBuiltIn()) {
      ensureJump(spec, table.rules(spec.chain()), edits, changes);
    }
  }

  private static List<Change> ruleChanges(List<FirewallRule> found, List<FirewallRule> wanted) {
    List<Change> changes = new ArrayList<>();
    minus(wanted, found).forEach(rule -> changes.add(Change.of("rule", "absent", rule)));
    minus(found, wanted).forEach(rule -> changes.add(Change.of("rule", rule, "absent")));
    if (changes.isEmpty()) {
      int first = 0;
      while (found.get(first).equals(wanted.get(first))) {
        first++;
      }
      changes.add(Change.of("rule " + (first + 1), found.get(first), wanted.get(first)));
    }
    return changes;
  }

  /** Returns the rules without those of the other list, counting duplicates. */
  private static List<FirewallRule> minus(List<FirewallRule> rules, List<FirewallRule> others) {
    List<FirewallRule> rest = new ArrayList<>(rules);
    others.forEach(rest::remove);
    return rest;
  }

  private static void ensureJump(
      IptablesChainSpec spec,
      List<FirewallRule> rules,
      List<TableEdit> edits,
      List<Change> changes) {
    FirewallRule jump = FirewallRule.jumpTo(spec.ownChain());
    int times = Collections.frequency(rules, jump);
    boolean first = spec.position() == IptablesChainSpec.Position.FIRST;
    int at = rules.indexOf(jump);
    if (times == 1
        && (first ? rules.subList(0, at) : rules.subList(at + 1, rules.size()))
            .stream()
                .allMatch(rule ->
                    sharesPosition(rule)
                        || ContainerNetworkRules.isUnrelated(spec.ownChain(), rule))) {
      return;
    }
    changes.add(
        Change.of(
            "jump to " + spec.ownChain(),
            times == 0
                ? "absent"
                : times == 1 ? "rule " + (rules.indexOf(jump) + 1) : times + " rules",
            (first ? "first" : "last") + " rule of " + spec.chain()));
    edits.addAll(Collections.nCopies(times, new TableEdit.Delete(spec.chain(), jump)));
    edits.add(spec.jumpEdit());
  }

  /** Returns whether the rule would compete for the position of plumb's jump in every run. */
  private static boolean sharesPosition(FirewallRule rule) {
    String target = rule.clause(MatchClause.JUMP).orElse("");
    return ContainerNetworkRules.passesOn(rule)
        || (target.startsWith(IptablesChainSpec.PREFIX)
            && rule.equals(FirewallRule.jumpTo(target)));
  }

  private static void planAbsent(
      IptablesChainSpec spec, TableState.Table table, List<TableEdit> edits, List<Change> changes) {
    int times =
        spec.isBuiltIn()
            ? Collections.frequency(table.rules(spec.chain()), FirewallRule.jumpTo(spec.ownChain()))
            : 0;
    Optional<Chain> own = table.chain(spec.ownChain());
    if (times > 0) {
      changes.add(
          Change.of(
              "jump to " + spec.ownChain(), times == 1 ? "1 rule" : times + " rules", "absent"));
      edits.addAll(
          Collections.nCopies(
              times, new TableEdit.Delete(spec.chain(), FirewallRule.jumpTo(spec.ownChain()))));
    }
    if (own.isPresent() && otherOwner(spec, table).isEmpty()) {
      changes.add(Change.of("chain " + spec.ownChain(), ruleCount(own.get().rules()), "absent"));
      edits.addAll(
          List.of(new TableEdit.Flush(spec.ownChain()), new TableEdit.Remove(spec.ownChain())));
    }
  }

  private static void planPolicy(
      IptablesChainSpec spec, TableState.Table table, List<TableEdit> edits, List<Change> changes) {
    String found = table.chain(spec.chain()).flatMap(Chain::policy).orElse("");
    spec.policy()
        .filter(wanted -> !wanted.name().equals(found))
        .ifPresent(wanted -> {
          changes.add(Change.of("policy of " + spec.chain(), found, wanted));
          edits.add(new TableEdit.SetPolicy(spec.chain(), wanted));
        });
  }

  private static String ruleCount(List<FirewallRule> rules) {
    return rules.size() == 1 ? "1 rule" : rules.size() + " rules";
  }

  @Override
  public List<Thing> things(IptablesChainSpec spec, ObservedChain found) {
    Thing chain =
        new FilterThings(spec.table())
            .thing(
                name(),
                "packet filter chain",
                spec.ownChain(),
                found.table(),
                List.of(spec.chain(), spec.name().orElse("")));
    return List.of(
        found.table() instanceof TableState.Table table
            ? chain.with(FilterThings.value(table.chain(spec.ownChain())))
            : chain);
  }

  @Override
  public Optional<UndoScope> undoScope(
      IptablesChainSpec spec, ObservedChain before, ObservedChain after) {
    return Optional.of(
        new FilterThings(spec.table())
            .undoScope(
                UndoScope.ofFiles(ChainPersistence.files(spec)), before.table(), after.table()));
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    TableRef table = FilterThings.tableOf(left);
    String name = left.address().get(4);
    Value.Entries args =
        Value.object(
            "table",
            table.table().toString(),
            "ip_version",
            table.ipVersion().name().toLowerCase(Locale.ROOT),
            "backend",
            table.backend().name().toLowerCase(Locale.ROOT),
            "chain",
            left.address().get(3),
            "state",
            "absent");
    return ProbedCall.restoring(
        left, this, name.isEmpty() ? args : args.overriddenBy(Value.object("name", name)));
  }
}
