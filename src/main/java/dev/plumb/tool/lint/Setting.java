package dev.plumb.tool.lint;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.internal.SpecifiedType;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A variable that a role describes for inventories, or a key within one. It is an option of the
 * entry {@value #ENTRY} in the role's {@code meta/argument_specs.yml}.
 */
public record Setting(Value.Entries rules) {

  private static final String ENTRY = "plumb_inventory";

  /** Returns the settings of roles by name. Loading a role reports the errors of its file. */
  public static Map<String, Setting> ofRoles(Collection<Path> roles) {
    Map<String, Setting> all = new LinkedHashMap<>();
    for (Path role : roles) {
      read(role.resolve("meta/argument_specs.yml"))
          .flatMap(file -> mapping(file, "argument_specs"))
          .flatMap(specs -> mapping(specs, ENTRY))
          .ifPresent(entry -> all.putAll(new Setting(entry).keys()));
    }
    return all;
  }

  private static Optional<Value> read(Path file) {
    try {
      String text = Files.isRegularFile(file) ? InputFile.text(file) : "";
      return text.contains(ENTRY)
          ? YamlReader.read(new SourceText(file.toString(), text), new Diagnostics())
          : Optional.empty();
    } catch (IOException | BadInputException _) {
      return Optional.empty();
    }
  }

  private static Optional<Value.Entries> mapping(Value value, String key) {
    return value instanceof Value.Entries entries
            && entries.map().get(key) instanceof Value.Entries inner
        ? Optional.of(inner)
        : Optional.empty();
  }

  /** Returns the keys of the mapping, or of each entry of the list; none if any key is valid. */
  public Map<String, Setting> keys() {
    Map<String, Setting> keys = new LinkedHashMap<>();
    mapping(rules, "options")
        .orElse(Value.Entries.EMPTY)
        .map()
        .forEach((name, option) ->
            keys.put(
                name,
                new Setting(option instanceof Value.Entries own ? own : Value.Entries.EMPTY)));
    return keys;
  }

  /** Returns the types, of which a value must have one. */
  public List<String> types() {
    return rules.get("type").isPresent() ? words("type") : List.of("str");
  }

  /** Returns the setting that each entry of the list must fit. */
  public Setting element() {
    return new Setting(
        Value.object(
            "type",
            rules.get("elements").orElse(Value.text("raw")),
            "options",
            rules.get("options"),
            "choices",
            rules.get("choices")));
  }

  /** Returns the only valid scalars; none if all of its types are. */
  public List<String> choices() {
    return words("choices");
  }

  /** Returns the words that are valid in spite of the types and choices. */
  public List<String> also() {
    return words("also");
  }

  public boolean isRequired() {
    return Value.bool(true).equals(rules.map().get("required"));
  }

  public String description() {
    return String.join(" ", words("description"));
  }

  /** Returns the keys of a default that a given mapping replaces. */
  public List<String> defaultKeys() {
    return words("default_keys");
  }

  /** Returns the setting whose keys are added to that default. */
  public Optional<String> addTo() {
    return words("add_to").stream().findFirst();
  }

  /** Returns what a value must be: {@code "an integer or auto"}. */
  public String takes() {
    return Stream.concat(
            types().stream()
                .map(type ->
                    switch (type) {
                      case "duration" -> "a time in seconds";
                      case "str" ->
                          choices().isEmpty()
                              ? SpecifiedType.words(type)
                              : "one of " + String.join(", ", choices());
                      default -> SpecifiedType.words(type);
                    }),
            choices().isEmpty() ? also().stream() : Stream.<String>empty())
        .collect(Collectors.joining(" or "));
  }

  /** Returns whether a value has one of the types. Unlike in Ansible, a string is no list. */
  boolean hasType(Value value) {
    for (String type : types()) {
      boolean fits =
          switch (type) {
            case "list" -> value instanceof Value.Items;
            case "duration" ->
                value.isScalar() && value.toString().strip().matches("([0-9.]++(ms|[hms])?){1,4}");
            default -> SpecifiedType.fits(type, value);
          };
      if (fits) {
        return true;
      }
    }
    return false;
  }

  private List<String> words(String key) {
    return switch (rules.map().get(key)) {
      case null -> List.of();
      case Value.Null _ -> List.of();
      case Value.Items items -> items.list().stream().map(Value::toString).toList();
      case Value one -> List.of(one.toString());
    };
  }
}
