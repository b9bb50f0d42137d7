package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The variables, options and files that a check depends on, each by a name for people and a keyed
 * digest. Thread-safe.
 */
final class PlanInputs {

  private static final String FILE = "the file ";

  private final PlanKey key;
  private final Map<String, String> digests = new TreeMap<>();

  PlanInputs(PlanKey key) {
    this.key = key;
  }

  /** Records what is known before the run. */
  synchronized void add(List<Playbook> playbooks, Inventory inventory, RunOptions options) {
    digests.put("the variables of the command line", digest(withoutVerbosity(options.extraVars())));
    digests.put("the options of the command line", digest(selection(options)));
    digests.put("the groups of the inventory", digest(inventory.groups()));
    inventory
        .vars()
        .forEach((host, vars) -> digests.put("the inventory variables of " + host, digest(vars)));
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        Stream.of(play.vars(), play.roleDefaults(), play.roleVars())
            .flatMap(vars -> vars.map().values().stream())
            .forEach(value -> source(value.place()));
        source(play.place());
        Stream.concat(play.tasks().stream(), play.handlers().stream())
            .map(Task::location)
            .forEach(location -> source(location.place()));
        digests.merge(
            "the variables of the play \"" + play.name() + "\"",
            digest(play.vars()),
            (one, other) -> key.digest(one + other));
      }
    }
  }

  /** A plan may be applied with more or less output than it was made with. */
  private static Map<String, Value> withoutVerbosity(Map<String, Value> extraVars) {
    Map<String, Value> others = new HashMap<>(extraVars);
    others.remove(RunOptions.VERBOSITY);
    return others;
  }

  /** The options that select hosts and tasks, and the users that run them. */
  private static List<Object> selection(RunOptions options) {
    ConnectionOptions connection = options.connection();
    return List.of(
        options.limit(),
        options.tags(),
        options.forceHandlers(),
        connection.local(),
        connection.user(),
        connection.become(),
        connection.becomeUser());
  }

  synchronized void source(Place place) {
    SourceText source = place.source();
    if (!source.text().isEmpty()) {
      // As for a file that a task copies, which may be the same one.
      digests.computeIfAbsent(
          FILE + source.name(), _ -> digest(Bytes.utf8(source.text()).sha256()));
    }
  }

  String digest(Object value) {
    return key.digest(Canonical.text(value));
  }

  synchronized void read(String file, Sha256 content) {
    digests.put(FILE + file, digest(content));
  }

  /** Returns whether the check has read another content of a file. */
  synchronized boolean hasOther(String file, Sha256 content) {
    return !digests.getOrDefault(FILE + file, digest(content)).equals(digest(content));
  }

  /** Records the texts of a copy whose lines the plan shows. */
  synchronized void copy(HostName host, String path, List<Bytes> texts) {
    digests.put(
        "the copy to " + path + " on " + host, digest(texts.stream().map(Bytes::sha256).toList()));
  }

  synchronized Map<String, String> digests() {
    return new TreeMap<>(digests);
  }
}
