package dev.plumb.tool.lint;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the variables of an inventory and of the command line against the playbooks: their names,
 * and the values of {@linkplain Setting settings}. It renders nothing and asks no host.
 */
public final class GivenVariables {

  private final Map<String, List<Value>> given = new LinkedHashMap<>();
  private final Set<String> extraNames;

  /**
   * @param hosts the variables of each host
   */
  public GivenVariables(Collection<Map<String, Value>> hosts, Map<String, Value> extraVars) {
    this.extraNames = extraVars.keySet();
    // Hosts share the values of their groups.
    Map<String, Set<Value>> seen = new LinkedHashMap<>();
    List<Map<String, Value>> all = new ArrayList<>(hosts);
    all.add(extraVars);
    for (Map<String, Value> vars : all) {
      vars.forEach((name, value) -> {
        if (seen.computeIfAbsent(name, _ -> Collections.newSetFromMap(new IdentityHashMap<>(2)))
            .add(value)) {
          given.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
        }
      });
    }
  }

  /**
   * Returns the findings. Their places have no text: a misspelt name hides a secret from the masks.
   *
   * @param project the directory of the project, if it is known
   * @param isLint whether to add unused names that only begin as the settings do
   */
  public List<Diagnostic> check(
      List<Playbook> playbooks, Optional<Path> project, boolean isLint, SkippedRules skipped) {
    if (playbooks.isEmpty()) {
      return List.of();
    }
    LoadedFiles files = new LoadedFiles(playbooks);
    Map<String, Setting> settings = Setting.ofRoles(files.roles());
    List<Diagnostic> found = new ArrayList<>();
    SettingValues values = new SettingValues(found::add);
    given.forEach((name, all) -> {
      Setting setting = settings.get(name);
      if (setting != null) {
        all.forEach(value -> values.check(name, setting, value));
      }
    });
    new MisspeltNames(files, settings, project)
        .among(given, extraNames, isLint)
        .forEach((name, meant) ->
            given
                .getOrDefault(name, List.of())
                .forEach(value ->
                    found.add(
                        finding(
                            LintRule.MISSPELT_VARIABLE,
                            meant.isPresent(),
                            placeOfName(name, value.place()),
                            "No playbook, role or template uses \"%s\", so it has no effect.%s"
                                .formatted(
                                    name,
                                    meant
                                        .map(DidYouMean::suggestion)
                                        .orElse(
                                            " It is none of the settings that the roles describe."))))));

    return condensed(skipped.remaining(found, Place.NONE));
  }

  /** Ansible runs with such a variable, and so does Ansible content. */
  static Diagnostic finding(LintRule rule, boolean isCertain, Place place, String detail) {
    return isCertain && place.language() == Language.FREEMARKER
        ? rule.mistake(place, detail)
        : rule.warning(place, detail);
  }

  /** An inventory keeps the place of a value, which begins on the line of its name or below. */
  private static Place placeOfName(String name, Place value) {
    List<String> lines = value.source().lines();
    for (int line = Math.min(value.line(), lines.size()); line > 0; line--) {
      String text = lines.get(line - 1);
      int at = text.indexOf(name);
      if (at >= 0 && !text.stripLeading().startsWith("#")) {
        return new Place(value.source(), line, at + 1, name.length());
      }
      if (line < value.line() && !text.isBlank() && !text.stripLeading().startsWith("#")) {
        break;
      }
    }
    return value;
  }

  /** Returns one finding for a mistake that is repeated, as for each of many hosts. */
  private static List<Diagnostic> condensed(List<Diagnostic> found) {
    Map<String, List<Diagnostic>> equal = new LinkedHashMap<>();
    found.stream()
        .distinct()
        .forEach(each -> equal.computeIfAbsent(each.detail(), _ -> new ArrayList<>()).add(each));
    return equal.values().stream()
        .map(same ->
            same.getFirst()
                .withoutText()
                .withContext(same.size() == 1 ? "" : "the first of " + same.size() + " places"))
        .toList();
  }
}
