package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.playbook.Task;
import dev.plumb.template.Templates;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a task sets for its commands. */
record CommandLimits(Task task, Templates templates, Redaction redaction, HostScope scope) {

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
      Value rendered = templates.render(layer, scope);
      if (!(rendered instanceof Value.Entries entries)) {
        throw new BadInputException(
            "Invalid environment",
            layer.place(),
            "\"environment\" must be a mapping, but was " + rendered.kind() + ".");
      }
      redaction.registerByName(entries.map());
      entries
          .map()
          .forEach(
              (name, value) ->
                  all.put(
                      name,
                      task.isAnsible() && value instanceof Value.Bool(boolean truth, _)
                          ? (truth ? "True" : "False")
                          : value.toString()));
    }
    return all;
  }
}
