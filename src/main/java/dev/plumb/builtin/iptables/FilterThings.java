package dev.plumb.builtin.iptables;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.lockout.ConfirmedChange;
import dev.plumb.host.lockout.ManagementConnection;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules as prune removes them, and chains as an undo restores them. Rules of others stay. */
record FilterThings(TableRef where) {
  private static final String RULE = "packet filter rule";
  private static final String RULES = "rules of the chain";
  private static final Duration LOCKOUT_TIMER = Duration.ofSeconds(30);

  /** The address has the backend in use, whether or not the task names it. */
  Thing thing(String module, String kind, String name, TableState state, List<String> more) {
    FirewallBackend backend =
        state instanceof TableState.Table table ? table.backend() : where.backend();
    List<String> address =
        new ArrayList<>(List.of(where.table().name(), where.ipVersion().name(), backend.name()));
    address.addAll(more);
    String prefix =
        (where.ipVersion() == IpVersion.IPV6 ? "IPv6 " : "")
            + (where.table() == TableRef.Table.FILTER ? "" : where.table() + " ");
    return new Thing(
        module, kind, prefix + name, "", address, Thing.UNKNOWN, where.backend().name());
  }

  static TableRef tableOf(Thing thing) {
    return new TableRef(
        TableRef.Table.valueOf(thing.address().get(0)),
        IpVersion.valueOf(thing.address().get(1)),
        FirewallBackend.valueOf(thing.detail()),
        Optional.empty());
  }

  Thing rule(String chain, FirewallRule rule, TableState state) {
    Thing thing = thing("iptables", RULE, chain + " " + rule, state, List.of(chain, stored(rule)));
    return state instanceof TableState.Table table
        ? thing.with(Thing.presence(table.rules(chain).contains(rule)))
        : thing;
  }

  private static String stored(FirewallRule rule) {
    return Words.join(Words.join(rule.toWords()), Words.join(rule.unparsed()));
  }

  private static FirewallRule readRule(String stored) {
    List<String> parts = Words.split(stored);
    return new FirewallRule(
        FirewallRule.parse(Words.split(parts.get(0))).clauses(), Words.split(parts.get(1)));
  }

  /** Returns the policy and the rules of a chain. */
  static String value(Optional<TableState.Chain> found) {
    return found
        .map(chain ->
            Words.join(
                Stream.concat(
                        Stream.of(chain.policy().orElse("")),
                        chain.rules().stream().map(FilterThings::stored))
                    .toList()))
        .orElse(Thing.ABSENT);
  }

  private static List<FirewallRule> rules(Thing chain) {
    return Words.split(chain.value()).stream().skip(1).map(FilterThings::readRule).toList();
  }

  /** Adds the changed chains. A chain comes before the jumps to it, and goes after them. */
  UndoScope undoScope(UndoScope files, TableState before, TableState after) {
    if (!(before instanceof TableState.Table old) || !(after instanceof TableState.Table now)) {
      return UndoScope.IMPOSSIBLE;
    }
    UndoScope scope = files;
    for (String name :
        Stream.concat(old.chains().keySet().stream(), now.chains().keySet().stream())
            .distinct()
            .filter(name -> !old.chain(name).equals(now.chain(name)))
            .sorted(
                Comparator.comparingInt((String name) ->
                        old.chain(name).isEmpty() ? 0 : now.chain(name).isEmpty() ? 2 : 1)
                    .thenComparing(name -> name))
            .toList()) {
      Thing chain = thing("iptables", RULES, name, old, List.of(name));
      scope = scope.and(chain.with(value(old.chain(name))), chain.with(value(now.chain(name))));
    }
    return scope;
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    FilterThings things = new FilterThings(tableOf(left));
    return ConfirmedChange.afterTrial(
        things
            .where
            .probe()
            .and(
                ManagementConnection.probeWithRoute(),
                (state, connection) ->
                    state instanceof TableState.Table table
                        ? things.plan(left, desired, table, connection)
                        : new Restorer.Found(
                            left,
                            Plan.blocked(ChainChecks.notInstalled(things.where)),
                            UndoScope.NOTHING)));
  }

  private Restorer.Found plan(
      Thing left, Thing desired, TableState.Table table, ManagementConnection connection) {
    String chain = left.address().get(3);
    Optional<FirewallRule> single =
        left.kind().equals(RULE) ? Optional.of(readRule(left.address().get(4))) : Optional.empty();
    List<FirewallRule> ours = single.map(List::of).orElseGet(() -> rules(left));
    List<TableEdit> edits = new ArrayList<>();
    if (!desired.isAbsent() && table.chain(chain).isEmpty()) {
      edits.add(new TableEdit.Create(chain));
    }
    boolean canSpell = addEdits(chain, table.rules(chain), ours, rules(desired), edits);
    Words.split(desired.value()).stream()
        .findFirst()
        .filter(policy ->
            !policy.isEmpty()
                && !policy.equals(Words.split(left.value()).getFirst())
                && !table
                    .chain(chain)
                    .flatMap(TableState.Chain::policy)
                    .equals(Optional.of(policy)))
        .ifPresent(policy -> edits.add(new TableEdit.SetPolicy(chain, Policy.valueOf(policy))));
    if (!canSpell) {
      return new Restorer.Found(
          left,
          Plan.refused(
              "Rule cannot be restored",
              "The run has changed a rule of %s with options that plumb does not know. Restore the chain by hand."
                  .formatted(chain)),
          UndoScope.NOTHING);
    }
    if (single.isEmpty() && desired.isAbsent() && table.chain(chain).isPresent()) {
      if (!table.after(edits).rules(chain).isEmpty()) {
        return new Restorer.Found(
            left, Restoration.changedSince("The chain " + chain), UndoScope.NOTHING);
      }
      edits.add(new TableEdit.Remove(chain));
    }
    TableState.Table after = table.after(edits);
    List<Step> steps =
        FirewallLockout.check(where, connection, table, after).isEmpty()
            ? List.of(new Step.Run(where.restore(edits)))
            : ConfirmedChange.steps(
                where.save(), where.restore(edits), where.restoreSaved(), LOCKOUT_TIMER);
    List<Change> changes = edits.stream().map(edit -> change(edit, table)).toList();
    return new Restorer.Found(
        single.map(rule -> rule(chain, rule, table)).orElse(left),
        edits.isEmpty() ? Plan.inSync() : Plan.of(Change.withSteps(changes, steps), after),
        undoScope(UndoScope.NOTHING, table, after));
  }

  private static Change change(TableEdit edit, TableState.Table table) {
    return switch (edit) {
      case TableEdit.Insert insert -> Change.of("rule " + insert.place(), "absent", insert.rule());
      case TableEdit.Delete delete -> Change.of("rule", delete.rule(), "absent");
      case TableEdit.SetPolicy(String chain, Policy policy) ->
          Change.of(
              "policy", table.chain(chain).flatMap(TableState.Chain::policy).orElse(""), policy);
      case TableEdit.Create _ -> Change.of("chain", "absent", "present");
      default -> Change.of("chain", "present", "absent");
    };
  }

  /** Takes back the difference between two lists of rules; returns whether all edits have words. */
  private static boolean addEdits(
      String chain,
      List<FirewallRule> found,
      List<FirewallRule> left,
      List<FirewallRule> former,
      List<TableEdit> edits) {
    List<FirewallRule> now = new ArrayList<>(found);
    List<FirewallRule> touched = new ArrayList<>();
    for (FirewallRule rule : left) {
      while (Collections.frequency(left, rule) > Collections.frequency(former, rule)
          && Collections.frequency(now, rule) > Collections.frequency(former, rule)) {
        now.remove(rule);
        touched.add(rule);
        edits.add(new TableEdit.Delete(chain, rule));
      }
    }
    boolean keptOrder =
        left.stream()
            .filter(former::contains)
            .toList()
            .equals(former.stream().filter(left::contains).toList());
    int next = 0;
    for (FirewallRule rule : former) {
      int later = now.subList(next, now.size()).indexOf(rule);
      if (later >= 0) {
        next += later + 1;
      } else if (!left.contains(rule) || (!keptOrder && now.contains(rule))) {
        if (Collections.frequency(now, rule) >= Collections.frequency(former, rule)) {
          now.remove(rule);
          next--;
          edits.add(new TableEdit.Delete(chain, rule));
        }
        now.add(next++, rule);
        touched.add(rule);
        edits.add(new TableEdit.Insert(chain, next, rule));
      }
    }
    return touched.stream().allMatch(rule -> rule.unparsed().isEmpty());
  }
}
