package dev.plumb.builtin.iptables;

import dev.plumb.effect.HostEffect.Kind;
import dev.plumb.module.internal.StatedEffects;
import java.util.List;
import java.util.Optional;

/** What the changes of {@code iptables} and {@code iptables_chain} let in, and what they remove. */
final class FilterEffects {

  private FilterEffects() {}

  /**
   * @param declared the rules that the task keeps present
   */
  static void state(
      String chain, List<FirewallRule> declared, Optional<Policy> policy, StatedEffects effects) {
    boolean isOutgoing = chain.matches("OUTPUT|POSTROUTING");
    for (FirewallRule rule : declared) {
      String text = rule.toString();
      effects.addIf(
          !isOutgoing
              && letsIn(rule)
              && effects.has(change ->
                  (change.property().equals("rule") && change.after().equals(text))
                      // A new chain of iptables_chain has all its rules.
                      || (change.property().startsWith("chain ")
                          && change.before().equals("absent"))),
          Kind.OPEN,
          describe(rule) + " in " + chain);
    }
    effects.addIf(
        !isOutgoing
            && policy.equals(Optional.of(Policy.ACCEPT))
            && effects.has("policy", "policy of " + chain),
        Kind.OPEN,
        "all ports in " + chain);
    effects
        .changes(change -> change.after().matches("absent|none"))
        .forEach(change -> {
          if (change.property().equals("rule")) {
            effects.add(Kind.REMOVE, "the rule \"" + change.before() + "\" of " + chain);
          } else if (change.property().matches("chain .*|rules of .*")) {
            effects.add(Kind.REMOVE, "the " + change.property());
          } else if (change.property().equals("chain")) {
            effects.add(Kind.REMOVE, "the chain " + chain);
          }
        });
  }

  /** Replies and local traffic give nobody a new way in. */
  private static boolean letsIn(FirewallRule rule) {
    return rule.clause(MatchClause.JUMP)
            .filter(target -> target.matches("ACCEPT|DNAT|REDIRECT"))
            .isPresent()
        && !rule.clause(MatchClause.IN_INTERFACE).equals(Optional.of("lo"))
        && rule.clause(MatchClause.CTSTATE).filter(states -> !states.contains("NEW")).isEmpty();
  }

  private static String describe(FirewallRule rule) {
    return rule.clause(MatchClause.DESTINATION_PORT)
        .or(() -> rule.clause(MatchClause.DESTINATION_PORTS))
        .map(port ->
            "port "
                + port
                + rule.clause(MatchClause.PROTOCOL).map("/"::concat).orElse("")
                + rule.clause(MatchClause.SOURCE).map(" for "::concat).orElse(""))
        .orElse("the firewall by \"" + rule + "\"");
  }
}
