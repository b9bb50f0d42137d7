package dev.plumb.language.function;

import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The plugins of an Ansible project, which are asked for names that plumb lacks. Thread-safe. */
public interface JinjaPlugins {

  /** What a plugin provides. */
  enum Kind {
    FILTER,
    TEST,
    LOOKUP;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Calls a plugin; empty if there is no such one.
   *
   * @param args for a filter or test, the first one is its input
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  Optional<Value> call(Kind kind, String name, List<Value> args, Map<String, Value> named);

  /**
   * Calls a lookup plugin, which can read variables and search files; empty if there is no such
   * one.
   *
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  default Optional<Value> lookup(
      String name, List<Value> terms, Map<String, Value> options, Surroundings around) {
    return call(Kind.LOOKUP, name, terms, options);
  }

  /** Calls a filter or a test, which can read variables if it asks for Jinja2's context. */
  default Optional<Value> callInContext(
      Kind kind, String name, List<Value> args, Map<String, Value> named, Surroundings around) {
    return call(kind, name, args, named);
  }

  /** Returns whether a plugin is asked first for a name that plumb has too. */
  default boolean precedes(Kind kind, String name) {
    return false;
  }

  /** Returns false if no plugin has a name, as far as that is known without running one. */
  default boolean mayHave(Kind kind, String name) {
    return true;
  }

  /** Returns sentences to add to the error about a name that nothing provides. */
  default String missing(Kind kind, String name) {
    return "";
  }
}
