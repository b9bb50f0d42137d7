package dev.plumb.cli.run;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.files.ProjectCopy;
import dev.plumb.language.template.ControllerCalls;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.read.ProjectLayout;
import dev.plumb.restore.place.Places;
import dev.plumb.value.Canonical;
import dev.plumb.value.RecordComponents;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds calls that need the control machine where only the answers of hosts lead: in branches of
 * templates, and in files whose names are not known yet. A variable in Jinja2 counts only if the
 * run names it.
 */
final class LateCalls {
  private static final String OF_TASKS =
      "(?s)(.*/)?(tasks|handlers|vars|defaults)/.*\\.(ya?ml|json)";
  private static final String TEMPLATE = "(?s).*\\.(ftl|j2)|(.*/)?templates/.*";

  private static final Pattern WORD = Pattern.compile("\\w+");

  /** The engine reads these variables itself. */
  private static final Pattern BUILT_IN = Pattern.compile("(ansible|plumb)_");

  private final Set<String> named = new HashSet<>();
  private final Map<String, List<Value>> notNamed = new HashMap<>();
  private final ControllerCalls calls = new ControllerCalls();
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final ProjectCopy project;

  LateCalls(ProjectCopy project) {
    this.project = project;
  }

  /** Adds variables, each of which is searched as soon as its name occurs. */
  void define(Map<String, Value> variables) {
    if (!visited.add(variables)) {
      return;
    }
    if (variables.containsKey(Places.VARIABLE)) {
      project.require("the other playbooks of the project, for " + Places.VARIABLE);
    }
    variables.forEach((name, value) -> {
      if (value.place().language() != Language.JINJA2
          || named.contains(name)
          || BUILT_IN.matcher(name).lookingAt()) {
        search(value);
      } else {
        search(value.place());
        notNamed.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
      }
    });
  }

  private void searchVariablesIn(String text) {
    WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(named::add)
        .map(notNamed::remove)
        .filter(Objects::nonNull)
        .forEach(this::search);
  }

  /** Searches all values in plays or variables, and requires the files that they come from. */
  void search(Object part) {
    if (!visited.add(part)) {
      return;
    }
    switch (part) {
      case Value.Text text -> {
        calls.first(text).ifPresent(call -> refuse(call, text.place()));
        searchVariablesIn(text.toString());
      }
      case Play play ->
          Stream.of(play.vars(), play.roleDefaults(), play.roleVars())
              .map(Value.Entries::map)
              .forEach(this::define);
      case Role role ->
          Stream.of(role.defaults(), role.vars()).map(Value.Entries::map).forEach(this::define);
      default -> {}
    }
    switch (part) {
      case SourceText source when new File(source.name()).isFile() ->
          project.locate(Path.of(source.name()));
      case Optional<?> optional -> optional.ifPresent(this::search);
      case Map<?, ?> map -> map.values().forEach(this::search);
      case Collection<?> list -> list.forEach(this::search);
      case Record structure ->
          RecordComponents.of(structure.getClass())
              .forEach(each -> search(Canonical.component(structure, each)));
      default -> {}
    }
  }

  /** Searches the templates of the project and of the plays' roles, and what includes can reach. */
  void searchFiles(List<Play> plays, Bundle bundle, ProjectLayout layout) {
    List<Task> tasks =
        plays.stream()
            .flatMap(play -> Stream.concat(play.tasks().stream(), play.handlers().stream()))
            .toList();
    boolean includes = tasks.stream().anyMatch(task -> task.include().isPresent());
    List<Path> roles =
        tasks.stream()
            .flatMap(task -> task.location().role().stream())
            .map(Role::folder)
            .distinct()
            .map(folder -> project.locate(Path.of(folder)))
            .toList();
    bundle
        .texts()
        .forEach((name, text) -> {
          Path file = project.folder().resolve(name);
          boolean isTemplate = name.matches(TEMPLATE);
          boolean isReachable =
              includes
                  ? isTemplate || name.matches(OF_TASKS)
                  : isTemplate
                      && (!name.matches("(?s)(.*/)?roles/.*")
                          || roles.stream().anyMatch(file::startsWith));
          if (isReachable) {
            searchFile(new SourceText(name, text).in(layout.language(file)), isTemplate);
          }
        });
  }

  private void searchFile(SourceText source, boolean isTemplate) {
    if (isTemplate) {
      calls.first(source).ifPresent(call -> refuse(call, source.name()));
    }
    if (isTemplate || !ControllerCalls.mayBeIn(source.text())) {
      searchVariablesIn(source.text());
      return;
    }
    YamlReader.read(source, new Diagnostics())
        .ifPresent(content -> {
          if (content instanceof Value.Entries variables) {
            define(variables.map());
          } else {
            search(content);
          }
        });
  }

  private void refuse(String call, Object place) {
    project.require("the control machine for \"%s\" in %s".formatted(call, place));
  }
}
