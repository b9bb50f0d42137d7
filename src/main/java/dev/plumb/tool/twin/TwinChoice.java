package dev.plumb.tool.twin;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the hosts that get a twin.
 *
 * @param targets the logins of all plays on all their hosts
 * @param roles the names of the roles in each host's plays
 * @param edited the files in which the working tree differs from the base
 * @param peers the sets of hosts that need each other
 */
public record TwinChoice(
    Inventory inventory,
    List<Target> targets,
    Map<HostName, Set<String>> roles,
    List<String> edited,
    List<List<HostName>> peers) {
  private static final int MAX_KINDS = 3;

  /** The size of a lab of twins. */
  public static final int MAX_TWINS = 8;

  /**
   * Returns a host for each edited file that concerns only some, and then one for each set of
   * groups, preferring those with the most groups of their own. Their peers follow, if all fit.
   *
   * @param isLimited whether the user has chosen the hosts, so that equal ones count too
   * @throws BadInputException if no play has a host of the inventory
   */
  public List<HostName> hosts(boolean isLimited) {
    List<HostName> open =
        new ArrayList<>(
            targets.stream()
                .map(Target::host)
                .distinct()
                .filter(Set.copyOf(inventory.hosts())::contains)
                .toList());
    // Beside real hosts, localhost means the control machine.
    if (!open.stream().allMatch(host -> Inventory.isLoopback(host.value()))) {
      open.removeIf(host -> Inventory.isLoopback(host.value()));
    }
    if (open.isEmpty()) {
      throw new BadInputException(
          "Nothing to test",
          "No play has a host of the inventory, so no host gets a twin. Check the inventory and the hosts of the plays.");
    }
    Map<HostName, Set<String>> groups = Twins.groups(inventory);
    Set<Set<String>> kinds = new HashSet<>();
    Set<String> covered = new HashSet<>();
    List<HostName> chosen = new ArrayList<>();
    Map<HostName, Set<String>> edits = new HashMap<>();
    open.forEach(host -> edits.put(host, edits(host, groups.getOrDefault(host, Set.of()))));
    while (chosen.size() < MAX_KINDS && !open.isEmpty()) {
      HostName next =
          Collections.max(
              open,
              Comparator.<HostName>comparingInt(host -> edits.getOrDefault(host, Set.of()).size())
                  .thenComparingLong(host -> {
                    Set<String> own = groups.getOrDefault(host, Set.of());
                    return kinds.contains(own)
                        ? -1
                        : own.stream().filter(group -> !covered.contains(group)).count();
                  }));
      Set<String> tested = Set.copyOf(edits.getOrDefault(next, Set.of()));
      if (!kinds.add(groups.getOrDefault(next, Set.of())) && !isLimited && tested.isEmpty()) {
        break;
      }
      edits.values().forEach(files -> files.removeAll(tested));
      covered.addAll(groups.getOrDefault(next, Set.of()));
      chosen.add(next);
      open.remove(next);
    }
    for (List<HostName> members : peers) {
      List<HostName> missing = members.stream().filter(Set.copyOf(open)::contains).toList();
      if (!Collections.disjoint(members, chosen) && chosen.size() + missing.size() <= MAX_TWINS) {
        chosen.addAll(missing);
        open.removeAll(missing);
      }
    }
    // The kept state depends on their order.
    return inventory.hosts().stream().filter(chosen::contains).toList();
  }

  /** Returns the peers of twins that have none themselves. */
  public List<HostName> peersWithoutTwin(List<HostName> twins) {
    return peers.stream()
        .filter(members -> !Collections.disjoint(members, twins))
        .flatMap(List::stream)
        .filter(host -> !twins.contains(host) && !Inventory.isLoopback(host.value()))
        .distinct()
        .toList();
  }

  /** Returns the names and addresses of the inventory's hosts, which no twin may reach. */
  public List<String> realHosts() {
    Stream<String> written =
        inventory.vars().values().stream()
            .flatMap(vars ->
                Stream.of("ansible_host", "ansible_ssh_host")
                    .flatMap(name -> Stream.ofNullable(vars.get(name))))
            .map(Object::toString);
    return Stream.of(
            inventory.hosts().stream().map(HostName::value),
            targets.stream().map(Target::address),
            written)
        .flatMap(each -> each)
        .filter(word -> word.matches("[\\w:][\\w.:-]*"))
        .distinct()
        .toList();
  }

  private Set<String> edits(HostName host, Set<String> groups) {
    List<String> places = new ArrayList<>(List.of("/host_vars/" + host + "/"));
    groups.forEach(group -> places.add("/group_vars/" + group + "/"));
    roles.getOrDefault(host, Set.of()).forEach(role -> places.add("/roles/" + role + "/"));
    return edited.stream()
        .filter(file ->
            places.stream()
                .anyMatch(("/" + file.replaceFirst("\\.(ya?ml|json)$", "") + "/")::contains))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns a line for each twin, as lab/lib/twins.sh reads it: its name, its ports, its users, and
   * the names that lead to it.
   */
  public List<String> describe(List<HostName> twins) {
    Map<HostName, HostName> represented = Twins.represented(inventory, twins);
    List<String> lines = new ArrayList<>();
    for (HostName twin : twins) {
      List<Target> own =
          targets.stream()
              .filter(target -> twin.equals(represented.getOrDefault(target.host(), target.host())))
              .toList();
      lines.add(
          String.join(
              "\t",
              twin.value(),
              words(
                  Stream.concat(
                      Stream.of("22"),
                      own.stream()
                          .flatMap(each -> each.login().port().stream())
                          .map(String::valueOf))),
              words(
                  Stream.concat(
                      Stream.of("root"),
                      own.stream().flatMap(each -> each.login().user().stream()))),
              words(
                  Stream.concat(
                          Stream.of(twin.value()),
                          own.stream()
                              .flatMap(each -> Stream.of(each.host().value(), each.address())))
                      .filter(name -> !name.matches("[\\d.]+|localhost")))));
    }
    return lines;
  }

  private static String words(Stream<String> words) {
    return words
        .filter(word -> word.matches("\\w[\\w.-]*"))
        .distinct()
        .collect(Collectors.joining(" "));
  }
}
