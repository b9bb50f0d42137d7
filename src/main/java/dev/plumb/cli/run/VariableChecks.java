package dev.plumb.cli.run;

import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.engine.prepare.MisreadValues;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.tool.lint.GivenVariables;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the variables that a command is given.
 *
 * @param hosts the variables of each host of the inventory
 */
public record VariableChecks(
    List<Playbook> playbooks,
    Collection<Map<String, Value>> hosts,
    Map<String, Value> extraVars,
    SkippedRules skipped,
    ProcessEnvironment environment) {

  /**
   * Prints the warnings before a run.
   *
   * @throws BadInputException if there is a mistake
   */
  public void require() {
    Diagnostics found = new Diagnostics();
    found.addAll(find(false));
    found.throwIfErrors();
    environment.printProblems(found.all());
  }

  /** Returns the findings for {@code plumb lint}. */
  public List<Diagnostic> forLint() {
    return find(true);
  }

  private List<Diagnostic> find(boolean isLint) {
    Path here = environment.workingDirectory();
    // Any other working directory may be a home directory, or the root.
    boolean isProject =
        ProjectSettings.exist(environment)
            || Files.exists(here.resolve("ansible.cfg"))
            || Files.isDirectory(here.resolve("roles"));
    List<Diagnostic> found =
        new ArrayList<>(new MisreadValues(skipped).in(playbooks, hosts, extraVars));
    found.addAll(
        new GivenVariables(hosts, extraVars)
            .check(playbooks, isProject ? Optional.of(here) : Optional.empty(), isLint, skipped));
    return found;
  }
}
