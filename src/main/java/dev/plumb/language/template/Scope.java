package dev.plumb.language.template;

import dev.plumb.diagnostic.Place;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The variables of a template. Values may contain templates, which are rendered in the same scope
 * on use. A variable whose value is {@link Value.Unknown} is defined but not yet known.
 */
public interface Scope {

  Optional<Value> lookup(String name);

  /**
   * Returns a mapping with the wanted members that it lacks so far. Called before a member is
   * treated as missing, and before all members are listed.
   *
   * @param path how a template refers to the mapping: {@code hostvars.node1}
   * @param member the name of the member; empty for all members
   */
  default Value.Entries complete(Value.Entries known, String path, Optional<String> member) {
    return known;
  }

  /**
   * Returns the scope in which the templates of a value are rendered, if not in this one.
   *
   * @param path how a template refers to the value: {@code hostvars.node1.address}
   */
  default Optional<Scope> scopeOf(String path) {
    return Optional.empty();
  }

  /**
   * Called on a scope of {@link #scopeOf} in which the value has an error. Returns the value to use
   * instead, if there is one.
   *
   * @param inReader renders it in the scope that reads it
   */
  default Optional<Value> fallback(Supplier<Value> inReader) {
    return Optional.empty();
  }

  /**
   * Called for each member of a mapping that a template reads.
   *
   * @param path how the template refers to the mapping
   */
  default void noteMember(String path, String name, Value member) {}

  /** Returns the folders in which files of the control machine are searched, in order. */
  default List<String> folders() {
    return List.of(lookup("playbook_dir").map(Value::toString).orElse("."));
  }

  /** Returns where files of a kind are searched, which is also the name of a directory. */
  default List<String> folders(String kind) {
    return folders().stream().flatMap(folder -> Stream.of(folder + "/" + kind, folder)).toList();
  }

  /**
   * Returns the hosts of the inventory that a pattern matches.
   *
   * @throws IllegalArgumentException with a full sentence if there is no inventory
   */
  default List<String> hosts(String pattern) {
    throw new IllegalArgumentException("The inventory is not available here.");
  }

  Set<String> names();

  /** Returns where the task is written, whose comment can skip a rule. */
  default Place taskPlace() {
    return Place.NONE;
  }

  /** Returns the names to suggest for an undefined variable. */
  default Set<String> suggestions() {
    return names();
  }

  /**
   * Called before anything outside the variables is used: a file, a command, a plugin.
   *
   * @throws UnknownValueException if the variables are only expected, so that the run may never get
   *     here
   */
  default void refuseIfSpeculative() {}

  /**
   * Returns the source of the time and of random values. The same variables may then give another
   * result.
   */
  default VaryingValues varying() {
    return VaryingValues.FRESH;
  }
}
