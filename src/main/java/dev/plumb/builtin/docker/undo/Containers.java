package dev.plumb.builtin.docker.undo;

import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import dev.plumb.restore.Thing;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The containers of one task, as docker has them: a single one, or those of a compose project.
 *
 * @param members sorted by name
 * @param networks the bodies of the requests that create the project's networks, by name
 */
public record Containers(List<SavedContainer> members, SortedMap<String, JsonView> networks) {

  public static final Containers NONE = new Containers(List.of(), new TreeMap<>());

  private static final String SERVICE = "com.docker.compose.service";

  private static final Set<String> NETWORK_SETTINGS =
      Set.of(
          "Name",
          "Driver",
          "EnableIPv4",
          "EnableIPv6",
          "IPAM",
          "Internal",
          "Attachable",
          "Options",
          "Labels");

  /**
   * @param others containers whose namespaces it may share
   */
  public static Containers of(JsonView container, Stream<JsonView> others) {
    return new Containers(List.of(SavedContainer.of(container, names(others))), new TreeMap<>());
  }

  /** Reads both parts that {@code inspect-containers.sh} prints. */
  public static Optional<Containers> parse(String containers, String networks) {
    return JsonView.parseList(containers)
        .flatMap(shown -> JsonView.parseList(networks).map(own -> of(shown, own)));
  }

  private static Containers of(List<JsonView> containers, List<JsonView> networks) {
    Map<String, String> names = names(containers.stream());
    SortedMap<String, JsonView> byName = new TreeMap<>();
    for (JsonView network : networks) {
      Map<String, Value> kept = new TreeMap<>(network.json().map());
      kept.keySet().retainAll(NETWORK_SETTINGS);
      byName.put(network.text("Name"), new JsonView(Value.map(kept)));
    }
    return new Containers(
        containers.stream()
            .map(each -> SavedContainer.of(each, names))
            .sorted(Comparator.comparing(SavedContainer::name))
            .toList(),
        byName);
  }

  private static Map<String, String> names(Stream<JsonView> containers) {
    Map<String, String> names = new HashMap<>();
    containers.forEach(each -> names.put(each.text("Id"), SavedContainer.nameOf(each)));
    return names;
  }

  static Containers read(JsonView stored) {
    SortedMap<String, JsonView> networks = new TreeMap<>();
    stored.objects("networks").forEach(each -> networks.put(each.text("Name"), each));
    return new Containers(
        stored.objects("containers").stream().map(SavedContainer::read).toList(), networks);
  }

  /**
   * @param tagged the IDs of the containers whose images get their names back
   */
  String stored(Set<String> tagged) {
    return JsonWriter.write(
        Value.object(
            "containers", members.stream().map(SavedContainer::stored).toList(),
            "networks", networks.values().stream().map(JsonView::json).toList(),
            "tagged", tagged.stream().sorted().toList()));
  }

  public boolean isEmpty() {
    return members.isEmpty() && networks.isEmpty();
  }

  public Set<String> ids() {
    return members.stream().map(SavedContainer::id).collect(Collectors.toSet());
  }

  /** Returns whether one has a volume, whose content no undo brings back. */
  public boolean hasVolumes() {
    return members.stream().flatMap(SavedContainer::volumes).findAny().isPresent();
  }

  /** Returns the value of their thing: a digest of their settings, and one of their states. */
  String value() {
    return isEmpty()
        ? Thing.ABSENT
        : digest(each -> each.name() + " " + each.settings()) + " " + digest(SavedContainer::state);
  }

  private String digest(Function<SavedContainer, String> part) {
    return SavedContainer.digest(
        Value.texts(
            Stream.concat(members.stream().map(part), networks.keySet().stream()).toList()));
  }

  Optional<SavedContainer> named(String name) {
    return members.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the members, each after those that it needs. */
  List<SavedContainer> inOrder() {
    Set<String> begun = new LinkedHashSet<>();
    List<SavedContainer> ordered = new ArrayList<>();
    members.forEach(each -> add(each, begun, ordered));
    return ordered;
  }

  private void add(SavedContainer container, Set<String> begun, List<SavedContainer> ordered) {
    if (begun.add(container.name())) {
      Stream.concat(
              container.shared().flatMap(name -> named(name).stream()), awaited(container, ""))
          .forEach(need -> add(need, begun, ordered));
      ordered.add(container);
    }
  }

  /** Returns the members that compose starts before one, with a condition that begins so. */
  Stream<SavedContainer> awaited(SavedContainer container, String condition) {
    // Each is SERVICE:CONDITION:RESTART.
    List<String> needs = List.of(container.label("com.docker.compose.depends_on").split(","));
    return members.stream()
        .filter(each ->
            needs.stream()
                .anyMatch(need ->
                    (need + ":").startsWith(each.label(SERVICE) + ":" + condition)
                        && !need.isEmpty()));
  }

  /** Returns the members of some services, or all. */
  public Containers ofServices(List<String> services) {
    return new Containers(
        members.stream()
            .filter(each -> services.isEmpty() || services.contains(each.label(SERVICE)))
            .toList(),
        networks);
  }

  /** Hides the settings. */
  @Override
  public String toString() {
    return members.stream().map(SavedContainer::name).toList().toString();
  }
}
