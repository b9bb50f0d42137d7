package dev.plumb.project.playbook;

import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What an entry, an import or an include gives a role, as written. Each distinct use has its own
 * handlers.
 *
 * @param when the conditions that its handlers inherit, except those of includes
 */
public record RoleUse(
    String role,
    Value.Entries variables,
    List<Value> when,
    Optional<Value> becomeUser,
    Optional<Value> delegateTo) {

  public static RoleUse of(String role, Value.Entries variables, Inherited around) {
    return new RoleUse(
        role,
        around.vars().overriddenBy(variables),
        around.when().stream()
            .filter(each -> !each.ofInclude())
            .map(WhenCondition::expression)
            .toList(),
        around.become().user(),
        around.options().delegateTo());
  }
}
