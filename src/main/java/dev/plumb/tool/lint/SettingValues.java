package dev.plumb.tool.lint;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compares a value, as it is written, with its {@link Setting}. No message has the value, which may
 * be a secret.
 */
record SettingValues(Consumer<Diagnostic> found) {

  /**
   * @param name the variable, with the keys that lead to the value
   */
  void check(String name, Setting setting, Value value) {
    if (value instanceof Value.Null
        || value instanceof Value.Unknown
        || (value instanceof Value.Text text
            && (text.template() || setting.also().contains(text.text())))) {
      return;
    }
    if (!setting.hasType(value)) {
      report(
          value.place(),
          "\"%s\" must be %s, but is %s.".formatted(name, setting.takes(), value.kind()));
    } else if (value instanceof Value.Items items) {
      Setting element = setting.element();
      items.list().forEach(item -> check(name + "[]", element, item));
    } else if (value instanceof Value.Entries entries) {
      checkKeys(name, setting.keys(), entries);
      checkDefaults(name, setting, entries);
    } else if (!setting.choices().isEmpty() && !setting.choices().contains(value.toString())) {
      report(
          value.place(),
          "\"%s\" must be one of %s.%s"
              .formatted(
                  name,
                  String.join(", ", setting.choices()),
                  DidYouMean.suggestion(value.toString(), setting.choices())));
    }
  }

  private void checkKeys(String name, Map<String, Setting> keys, Value.Entries given) {
    // An empty mapping switches a part off.
    if (keys.isEmpty() || given.map().isEmpty()) {
      return;
    }
    given
        .map()
        .forEach((key, value) -> {
          Setting setting = keys.get(key);
          if (setting != null) {
            check(name + "." + key, setting, value);
          } else {
            report(
                given.keyPlace(key),
                "\"%s\" has no key \"%s\", so it has no effect. The keys are %s.%s"
                    .formatted(
                        name,
                        key,
                        String.join(", ", keys.keySet()),
                        DidYouMean.suggestion(key, keys.keySet())));
          }
        });
    keys.forEach((key, setting) -> {
      if (setting.isRequired() && given.get(key).isEmpty()) {
        report(given.place(), "\"%s\" must have the key \"%s\".".formatted(name, key));
      }
    });
  }

  /** A mapping that is empty, or repeats a key of the default, replaces it on purpose. */
  private void checkDefaults(String name, Setting setting, Value.Entries given) {
    List<String> lost = setting.defaultKeys();
    if (!lost.isEmpty()
        && !given.map().isEmpty()
        && lost.stream().noneMatch(given.map()::containsKey)) {
      report(
          given.place(),
          "\"%s\" replaces its default as a whole, which drops %s. %s"
              .formatted(
                  name,
                  String.join(", ", lost),
                  setting
                      .addTo()
                      .map("To add a key, set \"%s\" instead."::formatted)
                      .orElse("Repeat what you want to keep.")));
    }
  }

  private void report(Place place, String detail) {
    found.accept(GivenVariables.finding(LintRule.INVALID_SETTING, true, place, detail));
  }
}
