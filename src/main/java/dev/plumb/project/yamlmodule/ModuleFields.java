package dev.plumb.project.yamlmodule;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.template.Templates;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * One mapping of a module file, read by type. A value of the wrong type is reported and then taken
 * as absent.
 *
 * @param what the mapping, for messages: {@code The argument "name"}
 */
record ModuleFields(Value.Entries entries, String what, Diagnostics problems, Templates templates) {

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]*");
  private static final Value.Entries NONE = Value.map(Map.of());

  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /** Reports every key that is not among the known ones. */
  ModuleFields only(List<String> known) {
    for (String key : entries.map().keySet()) {
      if (!known.contains(key)) {
        problem(
            "Unknown key",
            entries.keyPlace(key),
            "%s has no key \"%s\". Valid keys: %s.%s"
                .formatted(what, key, String.join(", ", known), DidYouMean.suggestion(key, known)));
      }
    }
    return this;
  }

  /** Reports the keys that are known, but have no meaning together with this one. */
  ModuleFields onlyWith(String key, String... others) {
    for (String given : entries.map().keySet()) {
      if (!given.equals(key) && !List.of(others).contains(given)) {
        problem(
            "Contradicting keys",
            entries.keyPlace(given),
            "%s cannot have \"%s\" with \"%s\", only: %s."
                .formatted(what, given, key, String.join(", ", others)));
      }
    }
    return this;
  }

  boolean has(String key) {
    return value(key).isPresent();
  }

  Optional<Value> value(String key) {
    return entries.get(key).filter(value -> !(value instanceof Value.Null));
  }

  /** Where the key is, or the mapping without it. */
  Place place(String key) {
    return entries.keyPlace(key);
  }

  Optional<Value> scalar(String key) {
    return value(key).filter(value -> value.isScalar() || wrongType(key, "a string", value));
  }

  Optional<Value> required(String key) {
    return requiredValue(key).flatMap(_ -> scalar(key));
  }

  /** As {@link #required}, for a value of any type. */
  Optional<Value> requiredValue(String key) {
    if (!has(key)) {
      problem("Missing key", entries.place(), "%s needs \"%s\".".formatted(what, key));
    }
    return value(key);
  }

  boolean flag(String key, boolean otherwise) {
    return value(key)
        .filter(value -> value instanceof Value.Bool || wrongType(key, "true or false", value))
        .map(value -> ((Value.Bool) value).truth())
        .orElse(otherwise);
  }

  Value.Entries mapping(String key) {
    return value(key)
        .filter(value -> value instanceof Value.Entries || wrongType(key, "a mapping", value))
        .map(value -> (Value.Entries) value)
        .orElse(NONE);
  }

  List<Value> list(String key) {
    return list(key, "a list");
  }

  private List<Value> list(String key, String wanted) {
    return value(key)
        .filter(value -> value instanceof Value.Items || wrongType(key, wanted, value))
        .map(value -> ((Value.Items) value).list())
        .orElse(List.of());
  }

  /** A command: a list of words, of which the first is the program. */
  List<Value> words(String key) {
    List<Value> words = list(key, "a list of words such as [ls, -l, /srv]");
    words.stream()
        .filter(word -> !word.isScalar())
        .forEach(word -> wrongType(key, "a list of words", word));
    if (words.isEmpty() && value(key).orElse(Value.nothing()) instanceof Value.Items) {
      invalid(place(key), "\"%s\" of %s needs a program.", key, subject());
    }
    return words;
  }

  /** A bare expression; reports one that is no expression. */
  Optional<Value> expression(String key) {
    Optional<Value> found = scalar(key);
    found.ifPresent(value -> problems.addAll(templates.checkExpression(value)));
    return found;
  }

  Optional<Value> requiredExpression(String key) {
    return required(key).flatMap(_ -> expression(key));
  }

  /** The one key that is present; empty, and reported, unless exactly one is. */
  String one(List<String> keys) {
    List<String> given = keys.stream().filter(this::has).toList();
    if (given.size() == 1) {
      return given.getFirst();
    }
    problem(
        given.isEmpty() ? "Missing key" : "Contradicting keys",
        given.isEmpty() ? entries.place() : place(given.get(1)),
        "%s needs one of %s, but has %s."
            .formatted(
                what,
                String.join(", ", keys),
                given.isEmpty() ? "none" : String.join(" and ", given)));
    return "";
  }

  /** Reads each mapping in a mapping of named things. */
  void each(String key, String kind, List<String> known, BiConsumer<String, ModuleFields> read) {
    Value.Entries all = mapping(key);
    all.map()
        .forEach((name, value) -> {
          checkName(name, kind, all.keyPlace(name));
          inner(value, "The " + kind + " \"" + name + "\"", known)
              .ifPresent(fields -> read.accept(name, fields));
        });
  }

  /** The value as a mapping with its own keys. */
  Optional<ModuleFields> inner(Value value, String name, List<String> known) {
    if (value instanceof Value.Entries inner) {
      return Optional.of(new ModuleFields(inner, name, problems, templates).only(known));
    }
    invalid(
        value.place(),
        "%s must be a mapping with the keys %s, but is %s.",
        name,
        String.join(", ", known),
        value.kind());
    return Optional.empty();
  }

  void checkName(String name, String kind, Place place) {
    if (!isName(name)) {
      problem(
          "Invalid name",
          place,
          "The name of each %s is made of lower-case letters, digits and \"_\" and begins with a letter, but this one is \"%s\"."
              .formatted(kind, name));
    }
  }

  /** Reports the syntax errors of all templates within a value. */
  void checkTemplates(Value value) {
    problems.addAll(templates.check(value));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is in another library
  void invalid(Place place, String detail, Object... args) {
    problem("Invalid value", place, detail.formatted(args));
  }

  void problem(String summary, Place place, String detail) {
    problems.addError(summary, place, detail);
  }

  /** The mapping within a sentence. */
  String subject() {
    return Character.toLowerCase(what.charAt(0)) + what.substring(1);
  }

  /** Always false, so that it can end a condition. */
  private boolean wrongType(String key, String wanted, Value found) {
    invalid(
        found.place(),
        "\"%s\" of %s must be %s, but is %s.",
        key,
        subject(),
        wanted,
        found.describe());
    return false;
  }
}
