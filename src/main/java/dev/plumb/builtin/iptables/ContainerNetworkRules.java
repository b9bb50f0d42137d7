package dev.plumb.builtin.iptables;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes the rules of Calico and Weave. Their containers write legacy tables, whichever packet
 * filter the host uses, and their rules concern only the packets of containers.
 */
final class ContainerNetworkRules {

  private static final Pattern CHAIN = Pattern.compile("cali-.+|WEAVE(-.+)?|plumb-(calico|weave)");
  private static final Pattern INTERFACE = Pattern.compile("cali\\+|weave");
  private static final Pattern DOCKER_BRIDGE =
      Pattern.compile("docker0|docker_gwbridge|br-[0-9a-f]{12}");

  /** Weave's ports and DNS, which it closes and opens for containers on docker's bridge. */
  private static final List<String> WEAVE_PORTS = List.of("53", "6783", "6784");

  /** Weave's mark on packets that must leave the host encrypted. */
  private static final String WEAVE_MARK = "0x20000/0x20000";

  private ContainerNetworkRules() {}

  static boolean contains(String chain, FirewallRule rule) {
    return CHAIN.matcher(chain).matches()
        || matches(CHAIN, rule.clause(MatchClause.JUMP))
        || matches(INTERFACE, rule.clause(MatchClause.IN_INTERFACE))
        || matches(INTERFACE, rule.clause(MatchClause.OUT_INTERFACE))
        || (rule.clause(MatchClause.IN_INTERFACE).equals(Optional.of("docker0"))
            && rule.clause(MatchClause.DESTINATION_PORT).filter(WEAVE_PORTS::contains).isPresent())
        || (chain.equals("OUTPUT") && rule.unparsed().contains(WEAVE_MARK));
  }

  /**
   * Returns whether the rule is Felix's jump in INPUT or OUTPUT. Felix moves it back to the top
   * every few seconds; the packets that it does not drop continue to the next rule.
   */
  static boolean passesOn(FirewallRule rule) {
    return rule.clause(MatchClause.JUMP)
        .filter(target -> target.equals("cali-INPUT") || target.equals("cali-OUTPUT"))
        .isPresent();
  }

  /**
   * Returns whether the chain belongs to Calico or Weave, and the rule matches only packets within
   * another bridge. Docker appends such a rule for docker_gwbridge at each start.
   */
  static boolean isUnrelated(String chain, FirewallRule rule) {
    Optional<String> from = rule.clause(MatchClause.IN_INTERFACE);
    return CHAIN.matcher(chain).matches()
        && matches(DOCKER_BRIDGE, from)
        && from.equals(rule.clause(MatchClause.OUT_INTERFACE));
  }

  private static boolean matches(Pattern pattern, Optional<String> value) {
    return value.filter(text -> pattern.matcher(text).matches()).isPresent();
  }
}
