package dev.plumb.builtin.system;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The groups of a user and those that a task names, compared by their IDs.
 *
 * @param joined names by ID, the primary group first; empty if the task has no {@code groups}
 * @param requested IDs by the task's spelling, of the groups that exist
 * @param local the IDs in /etc/group, if the task removes memberships
 */
record UserGroups(
    Map<String, String> joined, Map<String, String> requested, Optional<Set<String>> local) {

  /** Only this form of id's output separates names that contain spaces. */
  private static final Pattern IDS = Pattern.compile(" gid=(.*?)(?: groups=(.*))?$");

  /** id searches the local groups for the name as given, but a login for the host's spelling. */
  private static final String ID =
      """
      # groups of
      ids=$(id -- "$1")
      case $ids in *"($1) gid="*) printf '%s\\n' "$ids"; exit ;; esac
      account=$(getent passwd "$1") || account=$1
      exec id -- "${account%%:*}"
      """;

  static Probe<UserGroups> probe(UserSpec spec) {
    List<String> keys = keys(spec);
    List<String> getent = new ArrayList<>(List.of("getent", "group"));
    getent.addAll(keys);
    return Probe.combine(
        spec.groups().isPresent()
            ? Probe.of(Command.shell(ID, spec.name().value()).inEnglish(), UserGroups::readJoined)
            : Probe.constant(Map.<String, String>of()),
        keys.isEmpty()
            ? Probe.constant(Map.<String, String>of())
            : Probe.of(Command.of(getent), answer -> readRequested(keys, answer)),
        spec.groups().isPresent() && !spec.append()
            ? Probe.output("cut", "-d:", "-f3", "/etc/group")
                .map(ids -> Optional.of(ids.lines().collect(Collectors.toSet())))
            : Probe.constant(Optional.<Set<String>>empty()),
        UserGroups::new);
  }

  private static List<String> keys(UserSpec spec) {
    List<String> keys = new ArrayList<>();
    spec.group().ifPresent(group -> keys.add(group.value()));
    spec.otherGroups().ifPresent(keys::addAll);
    return keys;
  }

  private static Reading<Map<String, String>> readJoined(Exec.Exited id) {
    if (id.err().contains("no such user") || id.err().contains("unknown user")) {
      return Reading.of(Map.of());
    }
    Matcher ids = IDS.matcher(id.out().strip());
    // The status is 1 if a group has no name.
    if (!ids.find() || (!id.succeeded() && ids.group(2) == null)) {
      return UserProbe.unreadable("the groups of the user", id);
    }
    Map<String, String> joined = new LinkedHashMap<>();
    for (String group :
        (ids.group(1) + (ids.group(2) == null ? "" : "," + ids.group(2))).split(",(?=\\d)", -1)) {
      int open = group.indexOf('(');
      joined.putIfAbsent(
          open < 0 ? group : group.substring(0, open),
          open < 0 ? group : group.substring(open + 1, group.lastIndexOf(')')));
    }
    return Reading.of(joined);
  }

  /** getent prints the groups that it finds in order, and in the host's spelling. */
  private static Reading<Map<String, String>> readRequested(List<String> keys, Exec.Exited getent) {
    if (!getent.succeeded() && !UserProbe.isNotFound(getent)) {
      return UserProbe.unreadable("the groups", getent);
    }
    List<String> lines = getent.out().lines().toList();
    Map<String, String> ids = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = lines.get(i).split(":", -1);
      if (getent.succeeded()) {
        ids.put(keys.get(i), fields[2]);
      } else {
        keys.stream()
            .filter(key -> key.equals(fields[0]) || key.equals(fields[2]))
            .forEach(key -> ids.put(key, fields[2]));
      }
    }
    return Reading.of(ids);
  }

  List<String> missing(UserSpec spec) {
    return keys(spec).stream().filter(key -> !requested.containsKey(key)).toList();
  }

  /**
   * Returns the groups other than the primary one, as the task spells them. Those of a directory
   * service are left out unless the task names them, because a host cannot remove them.
   */
  Set<String> others(UserSpec spec, String gid) {
    Set<String> names = new TreeSet<>();
    Map<String, String> unnamed = new LinkedHashMap<>(joined);
    for (String key : spec.otherGroups().orElse(Set.of())) {
      String id = requested.getOrDefault(key, "");
      if (joined.containsKey(id) && !key.equals(joined.get(gid))) {
        names.add(key);
        unnamed.remove(id);
      }
    }
    unnamed.remove(gid);
    local.ifPresent(unnamed.keySet()::retainAll);
    names.addAll(unnamed.values());
    return names;
  }

  /** Returns the named groups that the user has from a directory service. */
  Set<String> fromDirectory() {
    return requested.entrySet().stream()
        .filter(group ->
            joined.containsKey(group.getValue())
                && local.filter(ids -> !ids.contains(group.getValue())).isPresent())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
