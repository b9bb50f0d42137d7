package dev.plumb.builtin.iptables;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The host's answers about rules that iptables-save may print differently, such as a user's name or
 * a rate.
 *
 * @param existing the rules that the chain has
 * @param problem the reason why iptables rejects a rule, if it does
 */
record RuleSpelling(Set<FirewallRule> existing, Optional<String> problem) {

  static final RuleSpelling CERTAIN = new RuleSpelling(Set.of(), Optional.empty());

  RuleSpelling {
    existing = Set.copyOf(existing);
  }

  /** Asks only about rules whose spelling is uncertain. */
  static Probe<RuleSpelling> probe(TableRef table, String chain, List<FirewallRule> rules) {
    return ask(table, chain, rules.stream().filter(rule -> !rule.hasNormalForm()).toList());
  }

  /** Also asks about a rule whose target the host may lack: a chain, or an extension. */
  static Probe<RuleSpelling> probe(TableRef table, String chain, FirewallRule rule) {
    String target = rule.clause(MatchClause.JUMP).orElse("RETURN");
    return List.of("ACCEPT", "DROP", "REJECT", "RETURN").contains(target)
        ? probe(table, chain, List.of(rule))
        : ask(table, chain, List.of(rule));
  }

  private static Probe<RuleSpelling> ask(TableRef table, String chain, List<FirewallRule> rules) {
    return Probe.all(
            rules.stream()
                .distinct()
                .map(rule -> Probe.of(table.check(chain, rule), ended -> read(chain, rule, ended)))
                .toList())
        .map(answers -> {
          Set<FirewallRule> existing = new HashSet<>();
          answers.forEach(answer -> existing.addAll(answer.existing));
          return new RuleSpelling(
              existing, answers.stream().flatMap(one -> one.problem.stream()).findFirst());
        });
  }

  private static Reading<RuleSpelling> read(String chain, FirewallRule rule, Exec.Exited check) {
    String error = check.err().strip();
    if (check.succeeded()) {
      return Reading.of(new RuleSpelling(Set.of(rule), Optional.empty()));
    }
    // No iptables, no such rule, or no such chain.
    if (check.status() == 127
        || error.matches("(?s).*(does a matching rule exist|by that name).*")
        || error.contains("'" + chain + "'")) {
      return Reading.of(CERTAIN);
    }
    return check.status() == 2 && error.matches("(?s)ip6?tables.* v\\d.*")
        ? Reading.of(new RuleSpelling(Set.of(), Optional.of(error)))
        : Reading.unreadable("iptables could not check a rule: " + error);
  }

  /** Returns the error for a rule that iptables rejects. */
  Optional<Diagnostic> rejection() {
    return problem.map(
        text -> Diagnostic.error("Rule rejected", "iptables rejects the rule:\n    " + text));
  }

  /** Returns the rules of the chain with existing ones spelled as wanted. */
  List<FirewallRule> respell(List<FirewallRule> rules, List<FirewallRule> wanted) {
    List<FirewallRule> respelled = new ArrayList<>(rules);
    for (int i = 0; i < Math.min(rules.size(), wanted.size()); i++) {
      if (existing.contains(wanted.get(i)) && !wanted.contains(rules.get(i))) {
        respelled.set(i, wanted.get(i));
      }
    }
    return respelled;
  }
}
