package dev.plumb.cli.status;

import static java.util.Objects.requireNonNull;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.host.text.JsonView;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Collects what the hosts print in playbooks/status.yml, and derives the state of the cluster. */
public final class ClusterStatus implements EventSink {

  private static final List<String> WITH_LEADER = List.of("etcd", "zookeeper", "mesos", "swarm");

  private final SortedMap<String, JsonView> hosts = new TreeMap<>();

  @Override
  public synchronized void accept(Event event) {
    if (!(event instanceof Event.TaskEnded(TaskResult result, _))) {
      return;
    }
    String host = result.host().value();
    if (result.problem().isPresent() && !result.ignored()) {
      String problem = result.problem().get().summary() + ": " + result.problem().get().detail();
      hosts.put(
          host,
          new JsonView(
              Value.object(
                  "state",
                  result.status() == Status.UNREACHABLE ? "unreachable" : "failed",
                  "problems",
                  Value.texts(List.of(problem)))));
    } else if (result.printsMessage()) {
      result.message().flatMap(JsonView::parseObject).ifPresent(report -> add(host, report));
    }
  }

  void add(String host, JsonView report) {
    hosts.put(host, new JsonView(Value.object("state", "up").overriddenBy(report.json())));
  }

  /** Returns whether no host has been asked. */
  public boolean isEmpty() {
    return hosts.isEmpty();
  }

  /** Requests all addresses at once, and notes in each report why its own does not answer. */
  public void tryAddresses() {
    Map<String, CompletableFuture<Optional<String>>> answers = new TreeMap<>();
    for (String name : names(host -> !host.text("url").isEmpty())) {
      String url = requireNonNull(hosts.get(name)).text("url");
      answers.put(
          name,
          CompletableFuture.supplyAsync(
              () -> NotebookAddress.problem(url), Thread::startVirtualThread));
    }
    answers.forEach((name, answer) ->
        answer
            .join()
            .ifPresent(why -> hosts.computeIfPresent(name, (_, host) -> unanswered(host, why))));
  }

  /** A port may be closed on purpose, unless the inventory declares it public. */
  private static JsonView unanswered(JsonView host, String why) {
    List<String> problems = new ArrayList<>(host.texts("problems"));
    Value.Entries kinds = host.object("problem_kinds").json();
    if (host.isTrue("url_is_public")) {
      problems.add(
          "%s answers on its host, but not from this machine (%s). Open the port in the provider's firewall and on the host. If it is closed on purpose, set http_proxy_public: false"
              .formatted(host.text("url"), why));
      kinds = kinds.overriddenBy(Value.object(problems.getLast(), "address"));
    }
    return new JsonView(
        host.json()
            .overriddenBy(
                Value.object(
                    "url_problem",
                    why,
                    "problems",
                    Value.texts(problems),
                    "problem_kinds",
                    kinds)));
  }

  /** Returns the state in the form of {@code plumb status --json}. */
  public JsonView json() {
    Map<String, Value> reports = new LinkedHashMap<>();
    Map<String, Value> members = new TreeMap<>();
    hosts.forEach((name, host) -> {
      reports.put(name, host.json());
      members.putAll(host.object("members").json().map());
    });
    Map<String, Value> leaders = new LinkedHashMap<>();
    electing().forEach(part -> leaders.put(part, first(leaders(part))));
    return new JsonView(
        Value.object(
            "notebook", first(notebooks()),
            "leaders", Value.map(leaders),
            "members", Value.map(members),
            "last_backup", lastBackup(),
            "problems", Value.texts(problems()),
            "hosts", Value.map(reports)));
  }

  /** Returns what needs attention, each with its host. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    hosts.forEach(
        (name, host) -> host.texts("problems").forEach(text -> problems.add(name + ": " + text)));
    if (hosts.isEmpty()) {
      problems.add("no host has reported: the inventory must have the groups of the cluster");
    }
    for (String part : electing()) {
      requireOne(leaders(part), "the leader of " + part, problems);
    }
    if (!withRole("docker").isEmpty()) {
      requireOne(notebooks(), "the notebook", problems);
    }
    oldBackup().ifPresent(problems::add);
    return problems;
  }

  private static void requireOne(List<String> found, String what, List<String> problems) {
    if (found.isEmpty()) {
      problems.add("no host that answered runs " + what);
    } else if (found.size() > 1) {
      problems.add("several hosts run " + what + ": " + String.join(", ", found));
    }
  }

  /** Only an inventory with a schedule or a limit makes the age of the backup a problem. */
  private Optional<String> oldBackup() {
    long limit = latest("backup_max_age");
    if (limit == 0) {
      return Optional.empty();
    }
    String remedy = ". To make one now, apply playbooks/backup.yml";
    if (!(lastBackup() instanceof Value.Entries backup)) {
      return Optional.of("no host that answered knows of a backup" + remedy);
    }
    long age = latest("time") - StatusText.seconds(new JsonView(backup), "time");
    return Optional.of("the last backup is %d hours old".formatted(age / 3600) + remedy)
        .filter(_ -> age > limit);
  }

  private long latest(String key) {
    return hosts.values().stream().mapToLong(host -> StatusText.seconds(host, key)).max().orElse(0);
  }

  private Value lastBackup() {
    return hosts.values().stream()
        .map(host -> host.object("last_backup"))
        .filter(backup -> StatusText.seconds(backup, "time") > 0)
        .max(Comparator.comparingLong(backup -> StatusText.seconds(backup, "time")))
        .<Value>map(JsonView::json)
        .orElse(Value.nothing());
  }

  private List<String> electing() {
    return WITH_LEADER.stream().filter(part -> !withRole(part).isEmpty()).toList();
  }

  private List<String> withRole(String part) {
    return names(host -> !host.object("roles").text(part).isEmpty());
  }

  private List<String> leaders(String part) {
    return names(host -> host.object("roles").text(part).equals("leader"));
  }

  private List<String> notebooks() {
    return names(host -> host.isTrue("runs_notebook"));
  }

  private List<String> names(Predicate<JsonView> wanted) {
    return hosts.entrySet().stream()
        .filter(host -> wanted.test(host.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Value first(List<String> names) {
    return names.isEmpty() ? Value.nothing() : Value.text(names.getFirst());
  }
}
