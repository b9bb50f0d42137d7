package dev.plumb.module;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.value.Value;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The names and aliases of a module's arguments: finds values by them, and reports wrong names. */
final class ArgumentNames {

  private final String owner;
  private final List<Argument> args;

  /** In their order; the argument that takes the rest has no name. */
  private final Map<String, Argument> byName = new LinkedHashMap<>();

  /**
   * @param owner what has the arguments, for messages
   */
  ArgumentNames(String owner, List<Argument> args) {
    this.owner = owner;
    this.args = args;
    for (Argument arg : args) {
      if (!arg.rest()) {
        arg.names().forEach(name -> byName.putIfAbsent(name, arg));
      }
    }
  }

  @Nullable Argument get(String name) {
    return byName.get(name);
  }

  /** Reports unknown, repeated and missing arguments. */
  void check(Value.Entries entries, Place place, Diagnostics problems) {
    Map<String, String> seen = new LinkedHashMap<>();
    Set<Argument> misspelled = new HashSet<>();
    for (String key : entries.map().keySet()) {
      Argument arg = byName.get(key);
      if (arg == null && args.stream().noneMatch(Argument::rest)) {
        Optional<String> meant = DidYouMean.nearest(key, byName.keySet());
        meant.map(byName::get).ifPresent(misspelled::add);
        problems.addError(
            Unsupported.UNKNOWN_ARGUMENT,
            entries.keyPlace(key),
            "The %s has no argument \"%s\". Valid arguments: %s.%s"
                .formatted(
                    owner,
                    key,
                    args.stream().map(Argument::name).sorted().collect(Collectors.joining(", ")),
                    meant.map(DidYouMean::suggestion).orElse("")));
      } else if (arg != null) {
        String first = seen.putIfAbsent(arg.name(), key);
        if (first != null && entries.place().language() != Language.JINJA2) {
          problems.addError(
              "Argument given twice",
              entries.keyPlace(key),
              "\"%s\" and \"%s\" are the same argument of %s. Keep one of them."
                  .formatted(first, key, owner));
        }
      }
    }
    for (Argument arg : args) {
      if (arg.required() && find(arg, entries).isEmpty() && !misspelled.contains(arg)) {
        problems.add(missing(arg, place));
      }
    }
  }

  /**
   * Keeps one name of each argument that a task of Ansible content names twice: as in Ansible, the
   * last alias that is not omitted.
   */
  void removeRepeated(Map<String, Value> given, ArgContext context) {
    for (Argument arg : args) {
      String kept = null;
      for (String name : arg.names()) {
        Value value = given.get(name);
        if (value == null) {
          continue;
        }
        if (kept == null) {
          kept = name;
        } else if (context.render(value) instanceof Value.Null) {
          given.remove(name);
        } else {
          given.remove(kept);
          kept = name;
        }
      }
    }
  }

  Diagnostic missing(Argument arg, Place place) {
    return Diagnostic.error(
        "Missing argument",
        place,
        "The %s needs the argument \"%s\": %s For example:\n    %s: %s"
            .formatted(owner, arg.name(), arg.doc(), arg.name(), arg.example()));
  }

  Optional<Value> find(Argument arg, Value.Entries entries) {
    if (arg.rest()) {
      Map<String, Value> rest = new LinkedHashMap<>(entries.map());
      rest.keySet().removeAll(byName.keySet());
      return Optional.of(new Value.Entries(rest, entries.keyPlaces(), false, entries.place()));
    }
    for (String name : arg.names()) {
      Optional<Value> value = entries.get(name);
      if (value.isPresent()
          && (!(value.get() instanceof Value.Null) || arg.takesAsEmpty(value.get()))) {
        return value;
      }
    }
    return Optional.empty();
  }
}
