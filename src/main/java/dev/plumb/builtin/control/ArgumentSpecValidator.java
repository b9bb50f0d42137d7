package dev.plumb.builtin.control;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.json.JsonReader;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.internal.SpecifiedType;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks values against a specification, with Ansible's types and their leniency. */
final class ArgumentSpecValidator {

  private final String subject;
  private final Diagnostics problems = new Diagnostics();

  /** The names of missing arguments, by the path of their mapping. */
  private final Map<String, Set<String>> missing = new LinkedHashMap<>();

  private final List<String> invalid = new ArrayList<>();

  /**
   * @param whose {@code The role "etcd"}
   */
  ArgumentSpecValidator(String whose) {
    this.subject = whose;
  }

  Diagnostics problems() {
    return problems;
  }

  /** Returns the problems as Ansible lists them: one entry for all that a mapping lacks. */
  List<String> errors() {
    List<String> errors = new ArrayList<>();
    missing.forEach((within, names) ->
        errors.add(
            "missing required arguments: "
                + String.join(", ", names)
                + (within.isEmpty() ? "" : " found in " + within.replace(".", " -> "))));
    errors.addAll(invalid);
    return errors;
  }

  /**
   * @param within the path to the values, with a dot behind it, or the empty string
   */
  void check(Value.Entries spec, Map<String, Value> values, String within) {
    spec.map()
        .forEach((name, said) -> {
          if (said instanceof Value.Entries rules) {
            check(
                rules,
                within + name,
                names(name, rules)
                    .flatMap(each -> Stream.ofNullable(values.get(each)))
                    .findFirst());
          }
        });
  }

  private static Stream<String> names(String name, Value rules) {
    Optional<Value> aliases =
        rules instanceof Value.Entries entries ? entries.get("aliases") : Optional.empty();
    return Stream.concat(
        Stream.of(name), aliases.map(OptionRelations::names).stream().flatMap(List::stream));
  }

  private static boolean converts(Value.Entries rules) {
    return AnsibleRule.ARGUMENT_SPEC_CONVERTS.appliesTo(rules.place().language());
  }

  /** Returns a value as Ansible converts it to a type, where plumb itself would refuse it. */
  private static Value converted(String type, Value value) {
    String text = value.toString().strip();
    return switch (value) {
      case Value.Null _ when type.matches("str|path|raw") -> Value.text("");
      case Value.Items _, Value.Entries _ when type.matches("str|path") -> Value.text(text);
      case Value.Bool(boolean truth, _) when type.matches("int|float") ->
          Value.number(truth ? 1 : 0);
      case Value.Text _ when type.equals("list") ->
          Value.texts(List.of(value.toString().split(",", -1)));
      case Value.Text _ when type.equals("dict") && text.startsWith("{") ->
          JsonReader.readObject(text).map(Value.class::cast).orElse(value);
      default ->
          type.equals("int") && text.matches("[+-]?[0-9]+\\.0*")
              ? Value.text(text.replaceFirst("\\..*", ""))
              : value;
    };
  }

  private void check(Value.Entries rules, String name, Optional<Value> written) {
    boolean required = rules.get("required").filter(ArgumentSpecValidator::isTrue).isPresent();
    Optional<Value> given =
        written.map(value ->
            converts(rules) && (required || !(value instanceof Value.Null))
                ? converted(type(rules), value)
                : value);
    if (given.isEmpty() || given.get() instanceof Value.Null) {
      if (required) {
        int dot = name.lastIndexOf('.');
        missing
            .computeIfAbsent(name.substring(0, Math.max(0, dot)), _ -> new TreeSet<>())
            .add(name.substring(dot + 1));
        problems.addError(
            "Missing argument",
            "%s needs \"%s\", %s, and it is not set."
                .formatted(subject, name, SpecifiedType.words(type(rules))));
      }
      return;
    }
    Value value = given.get();
    if (!SpecifiedType.fits(type(rules), value)) {
      addProblem(
          name,
          value,
          "must be " + SpecifiedType.words(type(rules)) + ", but was " + value.describe());
      return;
    }
    List<Value> each = value instanceof Value.Items items ? items.list() : List.of(value);
    rules
        .get("choices")
        .filter(choices -> choices instanceof Value.Items)
        .map(choices -> ((Value.Items) choices).list())
        .ifPresent(choices ->
            each.stream()
                .filter(one -> choices.stream().noneMatch(c -> same(c, one)))
                .findFirst()
                .ifPresent(one ->
                    addProblem(
                        name,
                        one,
                        "must be one of "
                            + String.join(", ", choices.stream().map(Value::toString).toList())
                            + ", but was "
                            + one.describe())));
    if (type(rules).equals("list")) {
      rules
          .get("elements")
          .map(Value::toString)
          .ifPresent(kind ->
              each.stream()
                  .filter(one ->
                      !SpecifiedType.fits(kind, converts(rules) ? converted(kind, one) : one))
                  .findFirst()
                  .ifPresent(one ->
                      addProblem(
                          name,
                          one,
                          "must be a list whose entries are each %s, but one was %s"
                              .formatted(SpecifiedType.words(kind), one.describe()))));
    }
    if (rules.get("options").orElse(Value.nothing()) instanceof Value.Entries inner) {
      for (int i = 0; i < each.size(); i++) {
        if (each.get(i) instanceof Value.Entries entries) {
          String path = value instanceof Value.Items ? name + "[" + i + "]." : name + ".";
          check(inner, entries.map(), path);
          checkRelations(rules, inner, entries, path.substring(0, path.length() - 1));
        }
      }
    }
  }

  private void checkRelations(
      Value.Entries rules, Value.Entries options, Value.Entries given, String name) {
    Set<String> unknown = new LinkedHashSet<>(given.map().keySet());
    options.map().forEach((option, own) -> names(option, own).forEach(unknown::remove));
    unknown.forEach(key -> addProblem(name, given, "must not have \"" + key + "\""));
    OptionRelations.violations(rules, given).forEach(must -> addProblem(name, given, must));
  }

  private static String type(Value.Entries rules) {
    return rules.get("type").map(Value::toString).orElse("str");
  }

  private static boolean isTrue(Value value) {
    return value.toString().toLowerCase(Locale.ROOT).matches("true|yes|on|1");
  }

  private static boolean same(Value a, Value b) {
    return a.toString().equals(b.toString());
  }

  private void addProblem(String name, Value value, String must) {
    invalid.add("\"%s\" %s".formatted(name, must));
    Place place = value.place();
    problems.addError(
        Unsupported.INVALID_ARGUMENT, place, "%s: \"%s\" %s.".formatted(subject, name, must));
  }
}
