package dev.plumb.cli.run;

import dev.plumb.engine.RunOptions;
import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.files.ProjectCopy;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;

/** What each unit carries of the machine and the checkout that started its run. */
public record SubmitterFacts(Value.Entries fields) {
  /** Variables that describe the command line, which is another one on a worker. */
  private static final Set<String> VARIABLES =
      Set.of("ansible_config_file", "ansible_inventory_sources", "ansible_limit", "inventory_file");

  static SubmitterFacts of(ProjectAccess access, RunOptions options, Value.Entries checkout) {
    Map<String, Value> variables = new TreeMap<>(options.variables().defaults());
    variables.keySet().retainAll(VARIABLES);
    return new SubmitterFacts(
        Value.object(
            "directory",
            access.paths().origin(),
            "host",
            access.hostName(),
            "time_zone",
            ZoneId.systemDefault(),
            "variables",
            variables,
            "checkout",
            checkout));
  }

  private String text(String name) {
    return fields.get(name).orElseThrow().toString();
  }

  private Value.Entries object(String name) {
    return (Value.Entries) fields.get(name).orElseThrow();
  }

  /**
   * @param unpacked the directory with the unit's files
   */
  public ProjectAccess access(Path unpacked, ControllerAccess machine) {
    return new ProjectAccess(
        machine,
        new ProjectCopy(
            unpacked,
            Path.of(text("directory")),
            Bundle.omittedFrom(unpacked),
            Bundle.attributesIn(unpacked),
            _ -> {}),
        text("host"));
  }

  public TimeZone timeZone() {
    return TimeZone.getTimeZone(ZoneId.of(text("time_zone")));
  }

  public RunOptions withVariables(RunOptions options) {
    Map<String, Value> defaults = new HashMap<>(options.variables().defaults());
    defaults.keySet().removeAll(VARIABLES);
    defaults.putAll(object("variables").map());
    return options.with(options.variables().withDefaults(defaults));
  }

  public GitCheckout checkout(List<Playbook> playbooks, ProjectCopy copy) {
    return new GitCheckout(playbooks, object("checkout"), Bundle.historyOf(copy.folder()), copy);
  }
}
