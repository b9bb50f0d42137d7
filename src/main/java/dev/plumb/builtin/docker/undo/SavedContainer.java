package dev.plumb.builtin.docker.undo;

import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.internal.StoredFormat;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that docker needs to make a container again. Undo logs store it, and it can have secrets.
 *
 * @param image the ID of its image
 * @param state {@link #RUNNING}, {@link #PAUSED} or {@link #STOPPED}
 * @param request the body of the request that creates it, without its networks
 * @param endpoints its settings in each network
 * @param macs its MAC address in each network. docker may have chosen them, so no digest has them
 */
public record SavedContainer(
    String name,
    String id,
    String image,
    String state,
    JsonView request,
    JsonView endpoints,
    JsonView macs) {

  static final String RUNNING = "running";
  static final String PAUSED = "paused";
  static final String STOPPED = "stopped";

  /**
   * Marks a container that an undo has made: the ID of its model, and the digest of that one's
   * settings. docker may add defaults, so its own digest could differ.
   */
  private static final String RESTORED = "dev.plumb.restored";

  private static final String HOST = "HostConfig";
  private static final String SHARED = "container:";
  private static final List<String> NAMESPACES = List.of("NetworkMode", "PidMode", "IpcMode");

  /** What {@code docker update} changes. It cannot remove a limit. */
  private static final List<String> LIMITS =
      List.of("Memory", "MemorySwap", "MemoryReservation", "NanoCpus");

  /**
   * @param names of containers by their IDs, which a replacement changes
   */
  static SavedContainer of(JsonView shown, Map<String, String> names) {
    String id = shown.text("Id");
    JsonView settings = shown.object(HOST);
    Map<String, Value> host = new TreeMap<>(settings.json().map());
    for (String key : NAMESPACES) {
      String other = names.get(settings.text(key).replace(SHARED, ""));
      if (other != null) {
        host.put(key, Value.text(SHARED + other));
      }
    }
    host.put(
        "VolumesFrom",
        Value.texts(
            settings.texts("VolumesFrom").stream()
                .map(from -> from.split("(?=:)", 2))
                .map(
                    from -> names.getOrDefault(from[0], from[0]) + (from.length > 1 ? from[1] : ""))
                .toList()));
    host.put("Mounts", Value.list(mounts(shown)));
    Map<String, Value> request = new TreeMap<>(shown.object("Config").json().map());
    request.put(HOST, Value.map(host));
    // docker fills these in, and then rejects them.
    boolean sharesNetwork = settings.text("NetworkMode").startsWith(SHARED);
    if (sharesNetwork) {
      request.remove("ExposedPorts");
    }
    if (sharesNetwork
        || settings.text("UTSMode").equals("host")
        || id.startsWith(shown.object("Config").text("Hostname"))) {
      request.remove("Hostname");
    }
    JsonView state = shown.object("State");
    return new SavedContainer(
        nameOf(shown),
        id,
        shown.text("Image"),
        state.isTrue("Paused") ? PAUSED : state.isTrue("Running") ? RUNNING : STOPPED,
        new JsonView(Value.map(request)),
        endpoints(shown),
        macs(shown));
  }

  static String nameOf(JsonView shown) {
    return shown.text("Name").replaceFirst("^/", "");
  }

  /** Names each anonymous volume, since a new container would get an empty one. */
  private static List<Value> mounts(JsonView shown) {
    JsonView host = shown.object(HOST);
    Map<String, Value.Entries> mounts = new TreeMap<>();
    host.objects("Mounts").forEach(each -> mounts.put(path(each.text("Target")), each.json()));
    Set<String> bound =
        host.texts("Binds").stream()
            .map(bind -> bind.split(":"))
            .filter(parts -> parts.length > 1)
            .map(parts -> path(parts[1]))
            .collect(Collectors.toSet());
    for (JsonView used : shown.objects("Mounts")) {
      String target = path(used.text("Destination"));
      if (used.text("Type").equals("volume")
          && !bound.contains(target)
          && !host.isTrue("AutoRemove")) {
        mounts.put(
            target,
            mounts
                .getOrDefault(
                    target,
                    Value.object(
                        "Type", "volume", "Target", target, "ReadOnly", !used.isTrue("RW")))
                .overriddenBy(Value.object("Source", used.text("Name"))));
      }
    }
    return List.copyOf(mounts.values());
  }

  private static String path(String target) {
    return target.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
  }

  private static JsonView endpoints(JsonView shown) {
    JsonView networks = shown.object("NetworkSettings").object("Networks");
    Map<String, Value> endpoints = new TreeMap<>();
    for (String network : networks.json().map().keySet()) {
      JsonView endpoint = networks.object(network);
      Map<String, Value> kept = new TreeMap<>(endpoint.json().map());
      kept.keySet().retainAll(Set.of("IPAMConfig", "Links", "DriverOpts", "GwPriority"));
      kept.put(
          "Aliases",
          Value.texts(
              endpoint.texts("Aliases").stream()
                  .filter(alias -> alias.length() != 12 || !shown.text("Id").startsWith(alias))
                  .distinct()
                  .toList()));
      endpoints.put(network, Value.map(kept));
    }
    return new JsonView(Value.map(endpoints));
  }

  /** Leaves out those that docker derives from an IP address, which another container may get. */
  private static JsonView macs(JsonView shown) {
    JsonView networks = shown.object("NetworkSettings").object("Networks");
    Map<String, Value> macs = new TreeMap<>();
    for (String network : networks.json().map().keySet()) {
      String mac = networks.object(network).text("MacAddress");
      boolean isDerived =
          mac.matches("02:42(:\\p{XDigit}{2}){4}")
              && Stream.of(mac.split(":"))
                  .skip(2)
                  .map(part -> Integer.toString(Integer.parseInt(part, 16)))
                  .collect(Collectors.joining("."))
                  .equals(networks.object(network).text("IPAddress"));
      // Both this key and an address for each network came with version 25.
      boolean isSettable = networks.object(network).json().map().containsKey("DNSNames");
      if (isSettable && !mac.isEmpty() && !isDerived) {
        macs.put(network, Value.object("MacAddress", mac));
      }
    }
    return new JsonView(Value.map(macs));
  }

  /** Returns the settings with which it joins a network. */
  Value endpoint(String network) {
    return endpoints.object(network).json().overriddenBy(macs.object(network).json());
  }

  static SavedContainer read(JsonView stored) {
    return new SavedContainer(
        stored.text("name"),
        stored.text("id"),
        stored.text("image"),
        stored.text("state"),
        stored.object("request"),
        stored.object("endpoints"),
        stored.object("macs"));
  }

  Value stored() {
    return Value.object(
        "name",
        name,
        "id",
        id,
        "image",
        image,
        "state",
        state,
        "request",
        request.json(),
        "endpoints",
        endpoints.json(),
        "macs",
        macs.json());
  }

  String imageName() {
    return request.text("Image");
  }

  String label(String key) {
    return request.object("Labels").text(key);
  }

  private JsonView host() {
    return request.object(HOST);
  }

  Set<String> networks() {
    return endpoints.json().map().keySet();
  }

  /** Returns the volumes that it needs. */
  Stream<String> volumes() {
    return Stream.concat(
            host().objects("Mounts").stream()
                .filter(mount -> mount.text("Type").equals("volume"))
                .map(mount -> mount.text("Source")),
            host().texts("Binds").stream().map(bind -> bind.split(":")[0]))
        .filter(source -> !source.isEmpty() && !source.startsWith("/"));
  }

  /** Returns the containers whose namespaces or volumes it shares. */
  Stream<String> shared() {
    return Stream.concat(
        NAMESPACES.stream()
            .map(host()::text)
            .filter(mode -> mode.startsWith(SHARED))
            .map(mode -> mode.substring(SHARED.length())),
        host().texts("VolumesFrom").stream().map(from -> from.split(":")[0]));
  }

  /**
   * Returns the advice for a container that the undo of a newer plumb has marked in another format.
   */
  Optional<String> adviceIfNewer() {
    return StoredFormat.adviceIfNewer("plumb_restored", label(RESTORED))
        .map("The container %s has the label %s. ".formatted(name, RESTORED)::concat);
  }

  boolean isMadeFrom(String modelId) {
    return label(RESTORED).startsWith(modelId + " ");
  }

  /** Returns a digest of the settings that only a new container can change. */
  String fixedSettings() {
    String[] restored = label(RESTORED).split(" ");
    if (restored.length == 2) {
      return restored[1];
    }
    Map<String, Value> host = new TreeMap<>(host().json().map());
    host.keySet().removeIf(key -> LIMITS.contains(key) || key.equals("RestartPolicy"));
    Map<String, Value> labels = new TreeMap<>(request.object("Labels").json().map());
    labels.remove("com.docker.compose.replace");
    List<String> variables = request.texts("Env").stream().sorted().toList();
    return digest(
        request.json().overriddenBy(Value.object(HOST, host, "Labels", labels, "Env", variables)));
  }

  /** Returns a digest of its image and all its settings. */
  String settings() {
    return digest(
        Value.object(
            "image",
            image,
            "fixed",
            fixedSettings(),
            "limits",
            limits(),
            "networks",
            endpoints.json()));
  }

  /** Returns the body of the request that sets its limits and restart policy. */
  Value.Entries limits() {
    Map<String, Value> limits = new TreeMap<>(host().json().map());
    limits.keySet().removeIf(key -> !LIMITS.contains(key) && !key.equals("RestartPolicy"));
    return Value.map(limits);
  }

  /** Returns whether docker can give a container these settings without a new one. */
  boolean isReachableFrom(SavedContainer now) {
    return image.equals(now.image)
        && fixedSettings().equals(now.fixedSettings())
        && LIMITS.stream().allMatch(key -> host().number(key) != 0 || now.host().number(key) == 0);
  }

  boolean hasEndpointOf(SavedContainer other, String network) {
    return networks().contains(network)
        && other.networks().contains(network)
        && digest(endpoints.object(network).json())
            .equals(digest(other.endpoints.object(network).json()));
  }

  /** Before version 25, docker takes only one network at the creation. */
  List<String> networksInOrder() {
    String first = host().text("NetworkMode").replaceFirst("^default$", "bridge");
    List<String> all = new ArrayList<>(networks());
    all.sort(Comparator.comparing(network -> !network.equals(first)));
    return all;
  }

  /** docker forgets the MAC address with which a stopped container joins a network. */
  int networksAtCreation() {
    return macs.json().map().isEmpty() ? 1 : networks().size();
  }

  /** Returns the body of the request that creates it in its first networks. */
  Value creation() {
    Map<String, Value> first = new TreeMap<>();
    networksInOrder().stream()
        .limit(networksAtCreation())
        .forEach(each -> first.put(each, endpoint(each)));
    return request
        .json()
        .overriddenBy(
            Value.object(
                "Labels",
                request
                    .object("Labels")
                    .json()
                    .overriddenBy(Value.object(RESTORED, id + " " + fixedSettings())),
                "NetworkingConfig",
                Value.object("EndpointsConfig", first)));
  }

  static String digest(Value value) {
    return Bytes.utf8(essence(value)).sha256().hex().substring(0, 32);
  }

  /** Leaves out what is empty: dockerd turns null into an empty list or false at its restart. */
  private static String essence(Value value) {
    String text =
        switch (value) {
          case Value.Entries entries ->
              new TreeMap<>(entries.map())
                  .entrySet().stream()
                      .map(entry -> Map.entry(entry.getKey(), essence(entry.getValue())))
                      .filter(entry -> !entry.getValue().isEmpty())
                      .toList()
                      .toString();
          case Value.Items items ->
              items.list().stream().map(SavedContainer::essence).toList().toString();
          default -> JsonWriter.write(value);
        };
    return Set.of("[]", "null", "false", "0", "\"\"").contains(text) ? "" : text;
  }
}
