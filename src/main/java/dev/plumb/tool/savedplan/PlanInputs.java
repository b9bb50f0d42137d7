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

  static final String COPY = "the copy to ";

  private static final String FILE = "the file ";
  private static final String HOST_VARS = "the inventory variables of ";
  private static final String EXTRA_VARS = "the variables of the command line";

  private final PlanKey key;
  private final boolean hasOlderVariables;
  private final Map<String, String> digests = new TreeMap<>();

  /**
   * @param version of the plumb that saves, or has saved, the plan
   */
  PlanInputs(PlanKey key, String version) {
    this.key = key;
    this.hasOlderVariables = version.matches("0\\.[12]\\..*");
  }

  /** Records what is known before the run. */
  synchronized void add(List<Playbook> playbooks, Inventory inventory, RunOptions options) {
    digests.put(EXTRA_VARS, digest(withoutVerbosity(options.extraVars())));
    digests.put("the options of the command line", digest(selection(options)));
    digests.put("the groups of the inventory", digest(inventory.groups()));
    inventory.vars().forEach((host, vars) -> digests.put(HOST_VARS + host, digest(vars)));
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

  /** Returns the digests of a plan as this version records them. */
  Map<String, String> comparable(PlanFile plan, Inventory inventory, RunOptions options) {
    Map<String, String> planned = forAnyVerbosity(plan.digests(), options);
    // Before 0.3.0, an unlisted localhost had only these. Its tasks are compared in any case.
    HostName localhost = new HostName("localhost");
    Map<String, Value> implicit =
        Map.of("ansible_connection", Value.text("local"), "ansible_host", Value.text("localhost"));
    if (hasOlderVariables && !inventory.hosts().contains(localhost)) {
      planned.replace(
          HOST_VARS + localhost,
          digest(implicit),
          digest(inventory.vars().getOrDefault(localhost, implicit)));
    }
    return planned;
  }

  /** Earlier versions included -v. */
  private Map<String, String> forAnyVerbosity(Map<String, String> planned, RunOptions options) {
    Map<String, Value> verbose = new HashMap<>(options.extraVars());
    verbose.put(RunOptions.VERBOSITY, Value.number(1));
    Map<String, String> digests = new HashMap<>(planned);
    if (List.of(digest(verbose), digest(options.extraVars()))
        .contains(planned.getOrDefault(EXTRA_VARS, ""))) {
      digests.put(EXTRA_VARS, digest(withoutVerbosity(verbose)));
    }
    return digests;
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
    return key.digest(hasOlderVariables ? Canonical.withoutKeyTypes(value) : Canonical.text(value));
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
    digests.put(COPY + path + " on " + host, digest(texts.stream().map(Bytes::sha256).toList()));
  }

  /**
   * Adds the files that only a plan has, so that the apply verifies them. Returns the names of
   * those that the plan lacks.
   */
  synchronized List<String> adoptFiles(Map<String, String> planned) {
    planned.forEach(
        (name, digest) -> {
          if (name.startsWith(FILE)) {
            digests.putIfAbsent(name, digest);
          }
        });
    return digests.keySet().stream()
        .filter(name -> name.startsWith(FILE) && !planned.containsKey(name))
        .toList();
  }

  synchronized Map<String, String> digests() {
    return new TreeMap<>(digests);
  }
}
