package dev.plumb.builtin.control;

import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;

/** The rules of Ansible's argument specifications that concern several options of one mapping. */
final class OptionRelations {

  private OptionRelations() {}

  /** Returns half a sentence for each rule that a mapping breaks: {@code must have ...}. */
  static List<String> violations(Value.Entries rules, Value.Entries given) {
    List<String> found = new ArrayList<>();
    for (Value group : groups(rules, "mutually_exclusive")) {
      if (count(group, given) > 1) {
        found.add("must have at most one of " + listed(group));
      }
    }
    for (Value group : groups(rules, "required_one_of")) {
      if (count(group, given) == 0) {
        found.add("must have one of " + listed(group));
      }
    }
    for (Value group : groups(rules, "required_together")) {
      if (count(group, given) > 0 && !hasAll(group, given)) {
        found.add("must have all or none of " + listed(group));
      }
    }
    for (Value rule : groups(rules, "required_if")) {
      List<Value> parts = items(rule);
      if (parts.size() >= 3
          && given
              .get(parts.get(0).toString())
              .map(Value::toString)
              .filter(parts.get(1).toString()::equals)
              .isPresent()) {
        boolean any = parts.size() > 3 && parts.get(3).toString().equalsIgnoreCase("true");
        if (any ? count(parts.get(2), given) == 0 : !hasAll(parts.get(2), given)) {
          found.add(
              "must have %s%s if %s is %s"
                  .formatted(
                      any ? "one of " : "", listed(parts.get(2)), parts.get(0), parts.get(1)));
        }
      }
    }
    if (rules.get("required_by").orElse(Value.nothing()) instanceof Value.Entries needs) {
      needs
          .map()
          .forEach((option, group) -> {
            if (given.get(option).isPresent() && !hasAll(group, given)) {
              found.add("must have %s with %s".formatted(listed(group), option));
            }
          });
    }
    return found;
  }

  /** Returns the names in a list, or a single name. */
  static List<String> names(Value group) {
    return items(group).stream().map(Value::toString).toList();
  }

  private static List<Value> groups(Value.Entries rules, String key) {
    return rules.get(key).map(OptionRelations::items).orElse(List.of());
  }

  private static List<Value> items(Value value) {
    return switch (value) {
      case Value.Items items -> items.list();
      case Value.Null _ -> List.of();
      default -> List.of(value);
    };
  }

  private static long count(Value group, Value.Entries given) {
    return names(group).stream().filter(given.map()::containsKey).count();
  }

  private static boolean hasAll(Value group, Value.Entries given) {
    return given.map().keySet().containsAll(names(group));
  }

  private static String listed(Value group) {
    return String.join(", ", names(group));
  }
}
