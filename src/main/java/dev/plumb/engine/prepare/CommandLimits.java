package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import dev.plumb.value.WrittenScalars;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a task sets for its commands. */
record CommandLimits(
    Task task, Templates templates, Redaction redaction, HostScope scope, HostVars host) {

  Optional<Duration> timeout() {
    return task.inherited()
        .options()
        .timeout()
        .map(value -> templates.render(value, scope))
        .filter(value -> value.toString().strip().matches("[0-9]{1,9}"))
        .map(value -> Duration.ofSeconds(Long.parseLong(value.toString().strip())))
        .filter(Duration::isPositive);
  }

  Map<String, String> environment() {
    Map<String, String> all = new TreeMap<>();
    for (Value layer : task.inherited().environment()) {
      Value rendered =
          templates.omits(layer, scope) ? Value.Entries.EMPTY : templates.render(layer, scope);

      if (!AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(task.language())) {
        rendered.forEachScalar(
            part -> templates.skipped().refuse(WrittenScalars.otherWord(part), scope.taskPlace()));
        rendered = WrittenScalars.asTyped(rendered);
      }
      if (!(rendered instanceof Value.Entries entries)) {
        throw new BadInputException(
            "Invalid environment",
            layer.place(),
            "\"environment\" must be a mapping, but was " + rendered.kind() + ".");
      }
      redaction.registerByName(entries.map());
      entries
          .map()
          .forEach((name, value) ->
              all.put(
                  name,
                  AnsibleRule.PYTHON_BOOLEANS_IN_ENVIRONMENT.appliesTo(task.language())
                          && value instanceof Value.Bool(boolean truth, _)
                      ? (truth ? "True" : "False")
                      : value.toString()));
    }
    if (!AnsibleRule.FACTS_WITH_BECOME.appliesTo(task.language())) {
      all.computeIfPresent("PATH", (_, path) -> withSystemDirectories(path));
    }
    return all;
  }

  /**
   * A task that extends {@code ansible_env.PATH} must find all that it finds otherwise. That fact
   * is the login user's, and lacks the directories that plumb's shell appends.
   */
  private String withSystemDirectories(String path) {
    boolean extendsFact =
        host.facts().get("ansible_env") instanceof Value.Entries variables
            && variables.get("PATH").filter(login -> path.contains(login.toString())).isPresent();
    List<String> present = List.of(path.split(":"));
    return path
        + Stream.of("/usr/local/sbin", "/usr/sbin", "/sbin")
            .filter(directory -> extendsFact && !present.contains(directory))
            .map(directory -> ":" + directory)
            .collect(Collectors.joining());
  }
}
