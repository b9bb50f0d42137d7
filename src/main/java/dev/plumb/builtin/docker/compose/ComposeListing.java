package dev.plumb.builtin.docker.compose;

import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonReader;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The containers and images of a project as compose lists them, for the result. A list is missing
 * if compose failed.
 */
record ComposeListing(Optional<List<Value>> containers, Optional<List<Value>> images) {

  static final ComposeListing NONE = new ComposeListing(Optional.empty(), Optional.empty());

  /** Reads both lists. A complete one ends with a NUL. */
  static Reading<ComposeListing> parse(Exec.Exited answer) {
    String[] parts = answer.out().split("\0", -1);
    return answer.succeeded()
        ? Reading.of(
            new ComposeListing(
                parts.length > 1 ? Optional.of(readContainers(parts[0])) : Optional.empty(),
                parts.length > 2 ? Optional.of(readImages(parts[1])) : Optional.empty()))
        : Reading.unreadable("The project could not be listed: " + answer.err().strip());
  }

  /** Compose prints a list, or since 2.21 one container on each line. */
  static List<Value> readContainers(String printed) {
    return (printed.startsWith("[")
            ? JsonView.parseList(printed).orElse(List.of()).stream()
            : printed.lines().flatMap(line -> JsonView.parseObject(line).stream()))
        .map(ComposeListing::container)
        .toList();
  }

  private static Value container(JsonView listed) {
    Map<String, Value> labels = new LinkedHashMap<>();
    for (String label : words(listed.text("Labels"))) {
      String[] parts = label.split("=", 2);
      labels.put(parts[0], Value.text(parts.length > 1 ? parts[1] : ""));
    }
    return listed
        .json()
        .overriddenBy(
            Value.object(
                "Labels",
                labels,
                "Names",
                words(listed.text(listed.text("Names").isEmpty() ? "Name" : "Names")),
                "Networks",
                words(listed.text("Networks")),
                "Publishers",
                listed.objects("Publishers").stream().map(JsonView::json).toList()));
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(","));
  }

  /** Compose prints a list, or since 2.37 a mapping by container. */
  static List<Value> readImages(String printed) {
    return switch (JsonReader.read(printed).orElse(Value.nothing())) {
      case Value.Items items -> items.list();
      case Value.Entries entries -> List.copyOf(entries.map().values());
      default -> List.of();
    };
  }
}
