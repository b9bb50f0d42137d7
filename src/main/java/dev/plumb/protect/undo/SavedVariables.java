package dev.plumb.protect.undo;

import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.restore.Words;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables of a run's command line, for the handlers of its undo. Hosts get no secret. A host
 * may also be hostile, so it can return only words that no shell or template gives a meaning, and
 * nothing that decides a connection.
 *
 * @param texts by name: the JSON of a plain value, and an empty string for any other
 */
public record SavedVariables(SortedMap<String, String> texts) {

  private static final Pattern PLAIN = Pattern.compile("(?!-)[\\w.:/@+=,-]{0,200}");
  private static final int MAX_LENGTH = 1000;

  public static SavedVariables of(Map<String, Value> variables, Redaction redaction) {
    SortedMap<String, String> texts = new TreeMap<>();
    variables.forEach((name, value) -> {
      if (isRepeatable(name)) {
        String text = isPlain(value) ? JsonWriter.write(Value.object("v", value)) : "";
        texts.put(
            name,
            text.length() > MAX_LENGTH || redaction.hasSecret(text) || text.contains(Secret.MASK)
                ? ""
                : text);
      }
    });
    return new SavedVariables(texts);
  }

  private static boolean isRepeatable(String name) {
    return name.matches("(?!ansible_|plumb_)\\w+");
  }

  private static boolean isPlain(Value value) {
    return switch (value) {
      case Value.Items items -> items.list().stream().allMatch(SavedVariables::isPlain);
      case Value.Entries entries ->
          entries.map().entrySet().stream()
              .allMatch(each -> PLAIN.matcher(each.getKey()).matches() && isPlain(each.getValue()));
      default -> PLAIN.matcher(value.toString()).matches() && !value.toString().contains("..");
    };
  }

  String stored() {
    return Words.join(
        texts.entrySet().stream()
            .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
            .toList());
  }

  static SavedVariables read(String stored) {
    List<String> words = Words.split(stored);
    SortedMap<String, String> texts = new TreeMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      if (isRepeatable(words.get(i))) {
        texts.put(words.get(i), words.get(i + 1));
      }
    }
    return new SavedVariables(texts);
  }

  /** Returns those that an undo can take over. */
  public Map<String, Value> values() {
    Map<String, Value> values = new TreeMap<>();
    texts.forEach((name, text) ->
        JsonReader.readObject(text)
            .flatMap(object -> object.get("v"))
            .filter(SavedVariables::isPlain)
            .ifPresent(value -> values.put(name, value)));
    return values;
  }

  /** Drops the values in which another host's copy differs. */
  public SavedVariables confirmedBy(SavedVariables other) {
    SortedMap<String, String> common = new TreeMap<>(other.texts);
    common.putAll(texts);
    common.replaceAll(
        (name, text) -> Objects.equals(texts.get(name), other.texts.get(name)) ? text : "");
    return new SavedVariables(common);
  }
}
