package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.builtin.docker.service.ServiceOptions.Attachment;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A service as one host shows it. */
sealed interface SwarmServiceState {

  /** Docker is missing or stopped. */
  record Unavailable(DockerInspection why) implements SwarmServiceState {}

  /**
   * The host cannot show services.
   *
   * @param reason the end of a sentence that begins with the host's name
   */
  record NoManager(String reason) implements SwarmServiceState {}

  /**
   * The host is a manager of a swarm that has a leader.
   *
   * @param ids those of the declared networks that exist, by name, and of stored files, by {@link
   *     StoredFile#key()}
   */
  record Managed(String swarmId, Map<String, String> ids, Optional<Service> service)
      implements SwarmServiceState {}

  /**
   * @param version what an update must name, so that it overwrites no other
   * @param spec docker's ServiceSpec
   * @param update the state of the last update, or the empty text
   * @param running the tasks that run and are to stay
   * @param desired the tasks that must run
   * @param problems what the other tasks report, newest first
   */
  record Service(
      String id,
      long version,
      Value.Entries spec,
      String update,
      long running,
      long desired,
      List<String> problems) {

    /** A global service has no tasks at first, and none if no node meets its constraints. */
    boolean runs() {
      return running == desired
          && !update.matches("updating|rollback_started")
          && (desired > 0 || !isGlobal());
    }

    boolean isGlobal() {
      return new JsonView(spec).object("Mode").json().get("Global").isPresent();
    }
  }

  /** The key of the manager's image among the ids. No network has such a name. */
  String IMAGE = "local image";

  ShellScript SCRIPT =
      ShellScript.of(SwarmServiceState.class, "swarm-service-state.sh")
          .with("NO_CURL", String.valueOf(EngineApi.NO_CURL));

  static Probe<SwarmServiceState> probe(SwarmServiceSpec spec) {
    String[] names =
        Stream.concat(Stream.of(spec.name()), spec.attachments().stream().map(Attachment::name))
            .toArray(String[]::new);
    Command command = SCRIPT.command(names);
    Probe<SwarmServiceState> service =
        Probe.of(
            spec.api()
                .limited(
                    spec.storedFiles().isEmpty()
                        ? command
                        : command.withEnvironment(Map.of("PLUMB_STORED_FILES", "yes"))),
            ended -> read(spec, ended));
    return spec.imageOfManager()
        .map(name ->
            service.and(
                DockerInspection.probe("image", List.of(name)), SwarmServiceState::withImage))
        .orElse(service);
  }

  private static SwarmServiceState withImage(SwarmServiceState state, DockerInspection image) {
    if (!(state instanceof Managed managed && image instanceof DockerInspection.Shown(var found))) {
      return state;
    }
    Map<String, String> ids = new TreeMap<>(managed.ids());
    found.values().forEach(shown -> ids.put(IMAGE, shown.text("Id")));
    return new Managed(managed.swarmId(), ids, managed.service());
  }

  private static Reading<SwarmServiceState> read(SwarmServiceSpec spec, Exec.Exited ended) {
    Optional<DockerInspection> unavailability = DockerInspection.unavailability(ended);
    if (unavailability.isPresent()) {
      return Reading.of(new Unavailable(unavailability.get()));
    }
    if (ended.status() == EngineApi.NO_CURL) {
      return Reading.of(new NoManager("has no curl, which this module requires"));
    }
    List<String> lines = ended.out().lines().filter(line -> !line.isBlank()).toList();
    Optional<JsonView> info =
        lines.stream()
            .findFirst()
            .flatMap(JsonView::parseObject)
            .filter(swarm -> !swarm.text("LocalNodeState").isEmpty());
    // Standard output is not shown: it has the environment of the service.
    if (!ended.succeeded() || info.isEmpty()) {
      return Reading.unreadable(
          "docker could not be queried for the service %s. It reported:\n    %s"
              .formatted(spec.name(), ended.err().strip()));
    }
    JsonView swarm = info.get();
    if (lines.size() == 1) {
      return Reading.of(new NoManager(whyNoManager(swarm)));
    }
    Map<String, String> ids = new TreeMap<>();
    for (String line : lines.subList(4 + spec.attachments().size(), lines.size())) {
      String[] kindNameAndId = line.split(" ", 3);
      ids.put(StoredFile.key(kindNameAndId[0], kindNameAndId[1]), kindNameAndId[2]);
    }
    for (int i = 0; i < spec.attachments().size(); i++) {
      JsonView network = JsonView.parseObject(lines.get(4 + i)).orElseThrow();
      String name = spec.attachments().get(i).name();
      // Docker also answers with a network whose id begins with the name.
      if (network.text("Name").equals(name) || network.text("Id").equals(name)) {
        ids.put(name, network.text("Id"));
      }
    }
    return Reading.of(
        new Managed(
            swarm.object("Cluster").text("ID"),
            ids,
            list(lines.get(1)).stream()
                .filter(one -> one.object("Spec").text("Name").equals(spec.name()))
                .findFirst()
                .map(one -> service(one, list(lines.get(2)), list(lines.get(3))))));
  }

  private static String whyNoManager(JsonView swarm) {
    String state = swarm.text("LocalNodeState");
    if (!swarm.text("Error").isEmpty()) {
      return "reports: " + swarm.text("Error");
    }
    return switch (state) {
      case "inactive" -> "is in no swarm";
      case "active" -> "is a worker";
      default -> "is a node in the state " + state;
    };
  }

  private static List<JsonView> list(String line) {
    return JsonView.parseList(line).orElseThrow();
  }

  private static Service service(JsonView service, List<JsonView> tasks, List<JsonView> nodes) {
    Map<String, String> names = new HashMap<>();
    nodes.forEach(node -> names.put(node.text("ID"), node.object("Description").text("Hostname")));
    List<JsonView> own =
        tasks.stream().filter(task -> task.text("ServiceID").equals(service.text("ID"))).toList();
    Predicate<JsonView> runs = task -> task.object("Status").text("State").equals("running");
    return new Service(
        service.text("ID"),
        service.object("Version").number("Index"),
        service.object("Spec").json(),
        service.object("UpdateStatus").text("State"),
        own.stream().filter(runs).filter(t -> t.text("DesiredState").equals("running")).count(),
        service.object("ServiceStatus").number("DesiredTasks"),
        own.stream()
            .filter(runs.negate())
            .filter(task -> !task.object("Status").text("State").equals("shutdown"))
            .sorted(Comparator.comparing((JsonView task) -> task.text("CreatedAt")).reversed())
            .map(task -> describe(task, names))
            .distinct()
            .limit(5)
            .toList());
  }

  private static String describe(JsonView task, Map<String, String> names) {
    JsonView status = task.object("Status");
    String node = names.get(task.text("NodeID"));
    return status.text("State")
        + (node == null ? "" : " on " + node)
        + (status.text("Err").isEmpty() ? "" : ": " + status.text("Err"));
  }
}
