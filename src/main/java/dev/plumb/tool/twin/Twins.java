package dev.plumb.tool.twin;

import dev.plumb.project.inventory.Inventory;
import dev.plumb.remote.BecomeOptions;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The lab hosts that take the places of inventory hosts.
 *
 * @param addresses those of the twins, by the names that they share with their hosts
 * @param aliases the DNS names that lead to one twin each, with its address
 * @param key the file of the lab's private key
 */
public record Twins(Map<HostName, String> addresses, Map<String, String> aliases, String key) {

  /** For a project whose twins are not chosen yet. */
  public static final Twins NONE = new Twins(Map.of(), Map.of(), "");

  /** Each of them costs a connection if a template lists the facts of all hosts. */
  private static final int MAX_REPRESENTED = 50;

  /** They may need secrets that a test does not have. */
  private static final Pattern PASSWORD = Pattern.compile("ansible_(\\w+_)?pass(word|phrase)?");

  /** They can name the way to the real hosts. */
  private static final Pattern ARGUMENTS = Pattern.compile("ansible_(\\w+_)?args");

  /** Returns the groups of each host. */
  static Map<HostName, Set<String>> groups(Inventory inventory) {
    Map<HostName, Set<String>> groups = new HashMap<>();
    inventory
        .groups()
        .forEach((name, hosts) ->
            hosts.forEach(host -> groups.computeIfAbsent(host, _ -> new TreeSet<>()).add(name)));
    return groups;
  }

  /** Returns the other hosts that have the same groups as a twin, each with that twin. */
  static Map<HostName, HostName> represented(Inventory inventory, List<HostName> twins) {
    Map<HostName, Set<String>> groups = groups(inventory);
    Map<HostName, HostName> represented = new LinkedHashMap<>();
    for (HostName host : inventory.hosts()) {
      if (!twins.contains(host)
          && !Inventory.isLoopback(host.value())
          && represented.size() < MAX_REPRESENTED) {
        twins.stream()
            .filter(twin -> groups.getOrDefault(host, Set.of()).equals(groups.get(twin)))
            .findFirst()
            .ifPresent(twin -> represented.put(host, twin));
      }
    }
    return represented;
  }

  /**
   * @param addresses a line for each twin, with its name and its address
   * @param described the lines of {@link TwinChoice#describe}
   */
  public static Twins read(List<String> addresses, List<String> described, String key) {
    Map<HostName, String> twins = new LinkedHashMap<>();
    Map<String, String> aliases = new HashMap<>();
    for (int at = 0; at < addresses.size(); at++) {
      String[] fields = addresses.get(at).split("\t", 2);
      twins.put(new HostName(fields[0]), fields[1]);
      for (String name : described.get(at).split("\t", -1)[3].split(" ", -1)) {
        // Hosts behind one name differ in their ports.
        aliases.merge(name, fields[1], (_, _) -> "");
      }
    }
    aliases.values().removeIf(String::isEmpty);
    return new Twins(twins, aliases, key);
  }

  public List<HostName> names() {
    return List.copyOf(addresses.keySet());
  }

  /** Returns an inventory with stand-ins for passwords, in which the twins have their addresses. */
  public Inventory redirect(Inventory inventory) {
    Map<HostName, HostName> represented = represented(inventory, names());
    Map<HostName, Map<String, Value>> all = new LinkedHashMap<>();
    inventory
        .vars()
        .forEach((host, real) -> {
          Map<String, Value> vars = new LinkedHashMap<>(real);
          vars.replaceAll((name, value) ->
              PASSWORD.matcher(name).matches()
                  ? Value.text("stand-in-for-a-secret")
                  : ARGUMENTS.matcher(name).matches() ? Value.text("") : value);
          Optional.ofNullable(addresses.get(represented.getOrDefault(host, host)))
              .map(address -> written(real, address))
              .ifPresent(address -> {
                vars.put("ansible_host", address);
                vars.replace("ansible_ssh_host", address);
                // As a new variable, it would override "connection: local" of a task.
                vars.replace("ansible_connection", Value.text("ssh"));
              });
          all.put(host, vars);
        });
    return new Inventory(inventory.hosts(), inventory.groups(), all);
  }

  /** A name stays, because playbooks also use it as the host's own. */
  private Value written(Map<String, Value> vars, String address) {
    Value name = vars.get("ansible_host");
    return name != null && address.equals(aliases.get(name.toString()))
        ? name
        : Value.text(address);
  }

  /** Returns the login of the lab for a target at the address or the name of a twin. */
  public Optional<Target> login(Target target) {
    String address = aliases.getOrDefault(target.address(), target.address());
    if (target.kind() != Target.Kind.SSH || !addresses.containsValue(address)) {
      return Optional.empty();
    }
    LoginOptions login =
        new LoginOptions(
            target.login().port(),
            target.login().user().or(() -> Optional.of("root")),
            List.of(key),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            // A playbook may replace the host keys, and only twins are in this network.
            Optional.of(LoginOptions.HostKeys.OFF),
            target.login().connectTimeout(),
            List.of());
    return Optional.of(
        new Target(target.host(), target.kind(), address, login, BecomeOptions.SUDO));
  }

  /** Returns the pattern of the hosts that run plays: the twins, and the control machine. */
  public static String limit(List<HostName> twins, Inventory inventory) {
    List<String> names = new ArrayList<>(List.of("localhost"));
    twins.stream().filter(inventory.hosts()::contains).map(HostName::value).forEach(names::add);
    return String.join(",", names);
  }
}
