package dev.plumb.project.playbook;

import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The role of a task.
 *
 * @param folder the role's folder, with its files in {@code files} and its templates in {@code
 *     templates}
 * @param defaults the variables with the lowest precedence
 * @param vars override the play's variables
 * @param params set where the role is used; override {@code vars}
 * @param parent the role that uses this one, whose variables it sees
 * @param entries those that lead to this use of the role; none for its handlers
 * @param uses those of the roles around it, outermost first, and its own
 */
public record Role(
    String name,
    String folder,
    Value.Entries defaults,
    Value.Entries vars,
    Value.Entries params,
    Optional<Role> parent,
    List<RoleEntry> entries,
    List<RoleUse> uses) {

  private static final Pattern COLLECTION =
      Pattern.compile(".*/ansible_collections/(\\w+)/(\\w+)/roles/.*");

  /** Returns the role as its handlers have it. */
  public Role forHandlers() {
    return entries.isEmpty()
        ? this
        : new Role(
            name, folder, defaults, vars, params, parent.map(Role::forHandlers), List.of(), uses);
  }

  /** Returns a variable of this role, or of the nearest role that uses it. */
  public Optional<Value> find(Function<Role, Value.Entries> level, String variable) {
    return level
        .apply(this)
        .get(variable)
        .or(() -> parent.flatMap(outer -> outer.find(level, variable)));
  }

  /** Returns this role and those that use it, the outermost last. */
  public Stream<Role> withParents() {
    return Stream.concat(Stream.of(this), parent.stream().flatMap(Role::withParents));
  }

  /** Returns the collection that contains the role, as {@code NAMESPACE.NAME}. */
  public Optional<String> collection() {
    Matcher found = COLLECTION.matcher(folder);
    return found.matches() ? Optional.of(found.group(1) + "." + found.group(2)) : Optional.empty();
  }

  /** Returns the notifications for a handler or topic that address only this role. */
  public Stream<String> qualify(String handler) {
    String inRole = name + " : " + handler;
    return Stream.concat(Stream.of(inRole), collection().stream().map(each -> each + "." + inRole));
  }

  /** Returns the name with the collection, if any. */
  public String fullName() {
    return collection().map(each -> each + ".").orElse("") + name;
  }

  /** Returns the variables with the names of this role and its parents, as Ansible has them. */
  public Value.Entries names() {
    Value.Entries own =
        Value.object(
            "role_name",
            name,
            "ansible_role_name",
            fullName(),
            "ansible_collection_name",
            collection());
    return parent
        .map(outer ->
            own.overriddenBy(
                Value.object(
                    "ansible_parent_role_names", outer.withParents().map(Role::fullName).toList())))
        .orElse(own);
  }
}
