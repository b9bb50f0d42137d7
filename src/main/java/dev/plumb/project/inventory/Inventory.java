package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Hosts, groups and their variables.
 *
 * @param hosts in the order of their first occurrence
 * @param groups the hosts of each group, including those of child groups; always contains {@code
 *     all} and {@code ungrouped}
 * @param vars the variables of each host after precedence, not rendered. Includes the implicit
 *     {@code localhost}
 */
public record Inventory(
    List<HostName> hosts,
    SortedMap<String, List<HostName>> groups,
    Map<HostName, Map<String, Value>> vars) {

  /**
   * Returns the hosts that match a pattern, in the order of its terms. Supports names, groups,
   * {@code *}, {@code ?}, {@code [abc]}, {@code ~regex}, {@code a:b} (either), {@code a:&b} (both),
   * {@code a:!b} (not), and {@code group[0]}, {@code group[0:2]}.
   *
   * @param place the place of the pattern
   * @throws BadInputException when it matches no host or refers to an unknown name
   */
  public List<HostName> match(String pattern, Place place) {
    return new HostPattern(this, place, Optional.empty()).match(pattern);
  }

  /**
   * Returns the hosts that match a pattern, which may be none.
   *
   * @param warnings receives each name that the inventory does not have; as an error if it is
   *     misspelt
   * @throws BadInputException when the pattern is invalid
   */
  public List<HostName> match(String pattern, Place place, Consumer<Diagnostic> warnings) {
    return new HostPattern(this, place, Optional.of(warnings)).match(pattern);
  }

  /** Returns the warning of a pattern without hosts. Reports fold these by their context. */
  public static Diagnostic withoutHosts(String pattern, Place place) {
    String quoted = '"' + pattern + '"';
    String detail = "No host in the inventory matches the pattern " + quoted + ".";
    return Diagnostic.warning(ProblemKind.PLAY_WITHOUT_HOSTS.summary(), place, detail)
        .withContext(quoted);
  }

  /** Returns whether a name is a loopback address that the inventory does not list. */
  public boolean meansLocalhost(String name) {
    return isLoopback(name) && !vars.containsKey(new HostName(name));
  }

  /** Returns whether a name is one that Ansible has for the control machine. */
  public static boolean isLoopback(String name) {
    return List.of("localhost", "127.0.0.1", "::1").contains(name);
  }

  /** Returns the groups of a host except {@code all}, sorted by name. */
  public List<String> groupsOf(HostName host) {
    return groups.entrySet().stream()
        .filter(group -> !group.getKey().equals(GroupTree.ALL) && group.getValue().contains(host))
        .map(Map.Entry::getKey)
        .toList();
  }
}
