package dev.plumb.builtin.docker.compose;

import dev.plumb.builtin.docker.undo.Containers;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonReader;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A project as its files describe it and as docker has it, or why it cannot be compared. */
sealed interface ComposeProject {

  /** Docker cannot be asked. */
  record Unavailable(DockerInspection why) implements ComposeProject {}

  /** Docker has no program compose. */
  record NoCompose() implements ComposeProject {}

  /** Compose cannot read the files. */
  record Invalid(String why) implements ComposeProject {}

  /**
   * A service in the files.
   *
   * @param hash what compose makes of its settings
   * @param replicas the number of its containers
   */
  record Service(String hash, int replicas) {}

  /**
   * A container of the project.
   *
   * @param hash that of the settings that it was created with
   */
  record Container(String id, String service, String hash, String status) {

    boolean runs() {
      return status.startsWith("Up");
    }

    /** Returns whether it has done its work. */
    boolean succeeded() {
      return status.startsWith("Exited (0)");
    }
  }

  /**
   * What else the files say.
   *
   * @param files the names of other files that compose reads
   * @param images those of the services
   * @param jobs the services whose successful end another one waits for
   */
  record Sources(List<String> files, List<String> images, List<String> jobs) {
    static final Sources NONE = new Sources(List.of(), List.of(), List.of());
  }

  /**
   * What an undo needs.
   *
   * @param hasCopiedFiles whether compose copies configs or secrets into new containers, of which
   *     docker shows nothing
   */
  record Saved(String name, Containers containers, boolean hasCopiedFiles) {}

  /**
   * Both sides.
   *
   * @param services by name
   * @param networks the number of its networks
   * @param volumes the number of its volumes that {@code down --volumes} removes
   * @param unrenamed the services of containers that still have their temporary name, by that name
   * @param saved empty in an expected state, and if a container has vanished during the probe
   */
  record Known(
      SortedMap<String, Service> services,
      List<Container> containers,
      int networks,
      int volumes,
      SortedMap<String, String> unrenamed,
      ComposeListing listing,
      Sources sources,
      Optional<Saved> saved)
      implements ComposeProject {

    public Known(
        SortedMap<String, Service> services,
        List<Container> containers,
        int networks,
        int volumes,
        SortedMap<String, String> unrenamed) {
      this(
          services,
          containers,
          networks,
          volumes,
          unrenamed,
          ComposeListing.NONE,
          Sources.NONE,
          Optional.empty());
    }

    Known with(ComposeListing listed) {
      return new Known(services, containers, networks, volumes, unrenamed, listed, sources, saved);
    }

    /** Equal states mean that a pull has changed nothing, and the listing has ages that advance. */
    @Override
    public boolean equals(Object other) {
      return other instanceof Known that && compared().equals(that.compared());
    }

    @Override
    public int hashCode() {
      return compared().hashCode();
    }

    private List<Object> compared() {
      return List.of(services, containers, networks, volumes, unrenamed, sources, saved);
    }
  }

  /** The separator of the parts of the answer. */
  String PART = "\0";

  /**
   * Ends a hash if the image has no name. docker lists a container so once its tag belongs to a
   * newer image.
   */
  String BY_ID = "+id";

  ShellScript AS_CREATED = ShellScript.of(ComposeProject.class, "compose-project-as-created.awk");

  ShellScript QUERY =
      ShellScript.of(ComposeProject.class, "compose-project-query.sh")
          .with(
              "'CONTAINER'",
              "'{{.Label \"PROJECT\"}} {{.ID}} {{.Label \"com.docker.compose.service\"}}"
                  + " {{.Label \"com.docker.compose.config-hash\"}}"
                  + "{{if eq (printf \"%.7s\" .Image) \"sha256:\"}}"
                  + BY_ID
                  + "{{end}} {{.Status}}'")
          .with("PROJECT", "com.docker.compose.project")
          .with("AS_CREATED", AS_CREATED.text());

  static Reading<ComposeProject> parse(Exec.Exited answer) {
    Optional<DockerInspection> unavailability = DockerInspection.unavailability(answer);
    if (unavailability.isPresent()) {
      return Reading.of(new Unavailable(unavailability.get()));
    }
    if (answer.status() == 126) {
      return Reading.of(new NoCompose());
    }
    if (answer.status() == 125) {
      return Reading.of(new Invalid(answer.err().strip()));
    }
    String[] parts = answer.out().split(PART, -1);
    Optional<Value.Entries> config = JsonReader.readObject(parts[0].strip());
    if (!answer.succeeded() || parts.length < 4 || config.isEmpty()) {
      return Reading.unreadable("The project could not be read: " + answer.err().strip());
    }
    String name = config.get().get("name").map(Value::toString).orElse("");
    SortedMap<String, Service> services = services(config.get(), parts[1]);
    List<String> hashes = parts[1].lines().toList();
    List<Container> containers = new ArrayList<>();
    for (String line : parts[2].lines().toList()) {
      String[] words = line.split(" ", 5);
      if (words.length == 5 && words[0].equals(name)) {
        // Without how long ago that was.
        String status = words[4].replaceFirst("^(Up|\\w+ \\(\\d+\\)).*", "$1");
        // Each hash of a service is as good as its first.
        String hash = words[3].replace(BY_ID, "");
        Service service = services.get(words[2]);
        if (service != null && hashes.contains(words[2] + " " + hash)) {
          words[3] = words[3].replace(hash, service.hash().replace(BY_ID, ""));
        }
        containers.add(new Container(words[1], words[2], words[3], status));
      }
    }
    List<String> others = parts[3].lines().toList();
    return Reading.of(
        new Known(
            services,
            containers,
            Collections.frequency(others, name),
            (int)
                ownVolumes(config.get())
                    .filter(volume -> others.contains(name + " " + volume))
                    .count(),
            unrenamed(config.get(), others),
            ComposeListing.NONE,
            sources(config.get(), parts.length > 4 ? parts[4] : ""),
            parts.length > 7
                ? Containers.parse(parts[5], parts[6])
                    .map(all -> new Saved(name, all, hasCopiedFiles(new JsonView(config.get()))))
                : Optional.empty()));
  }

  private static boolean hasCopiedFiles(JsonView config) {
    return Stream.of("configs", "secrets")
        .map(config::object)
        .flatMap(all -> all.json().map().keySet().stream().map(all::object))
        .anyMatch(each -> !(each.text("content") + each.text("environment")).isEmpty());
  }

  private static Sources sources(Value.Entries config, String files) {
    List<String> images = new ArrayList<>();
    List<String> jobs = new ArrayList<>();
    Value.Entries services = entries(config, "services");
    for (String name : services.map().keySet()) {
      Value.Entries service = entries(services, name);
      service.get("image").map(Value::toString).ifPresent(images::add);
      Value.Entries awaited = entries(service, "depends_on");
      awaited.map().keySet().stream()
          .filter(other ->
              new JsonView(entries(awaited, other))
                  .text("condition")
                  .equals("service_completed_successfully"))
          .forEach(jobs::add);
    }
    return new Sources(ComposeInputs.namedIn(files), images, jobs);
  }

  /**
   * Compose creates a replacement as OLD-ID_NAME, and renames it once the old container is gone.
   */
  private static SortedMap<String, String> unrenamed(Value.Entries config, List<String> lines) {
    SortedMap<String, String> services = new TreeMap<>();
    for (String line : lines) {
      String[] words = line.split(" ");
      if (words.length == 3 && words[2].matches("[0-9a-f]{12}_.+")) {
        String declared =
            new JsonView(config).object("services").object(words[1]).text("container_name");
        if (!words[2].equals(declared) && !words[2].startsWith(words[0] + "_")) {
          services.put(words[2], words[1]);
        }
      }
    }
    return services;
  }

  /** Returns docker's names of the volumes that the files declare, except external ones. */
  private static Stream<String> ownVolumes(Value.Entries config) {
    Value.Entries volumes = entries(config, "volumes");
    return volumes.map().keySet().stream()
        .map(key -> new JsonView(entries(volumes, key)))
        .filter(volume -> !volume.isTrue("external"))
        .map(volume -> volume.text("name"));
  }

  private static SortedMap<String, Service> services(Value.Entries config, String hashes) {
    SortedMap<String, Service> services = new TreeMap<>();
    for (String line : hashes.lines().toList()) {
      String[] words = line.split(" ", 2);
      if (words.length == 2) {
        Value.Entries service = entries(entries(config, "services"), words[0]);
        int replicas =
            entries(service, "deploy")
                .get("replicas")
                .or(() -> service.get("scale"))
                .map(number -> Integer.parseInt(number.toString()))
                .orElse(1);
        boolean byId = service.get("image").map(Value::toString).orElse("").startsWith("sha256:");
        services.putIfAbsent(words[0], new Service(words[1] + (byId ? BY_ID : ""), replicas));
      }
    }
    return services;
  }

  private static Value.Entries entries(Value.Entries of, String key) {
    return of.get(key).orElse(null) instanceof Value.Entries found
        ? found
        : new Value.Entries(Map.of(), Map.of(), false, of.place());
  }
}
