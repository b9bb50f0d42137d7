package dev.plumb.tool.savedplan;

import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.RecordedEvents;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a command does with a plan. */
public sealed interface PlanUse {

  /**
   * Saves the result of a check.
   *
   * @param arguments the words of the command line that lead to the same run
   */
  record Save(Path file, List<String> arguments) implements PlanUse {}

  /** Prints a plan. */
  record Show(Path file) implements PlanUse {

    /** The check that made a plan, and the version of plumb that ran it. */
    public record Check(String version, List<RecordedEvents.Timed> timeline) {}

    public Check read(ProcessEnvironment environment) {
      PlanFile plan = PlanFile.read(file, environment);
      return new Check(plan.version(), RecordedEvents.readTimed(plan.events()));
    }
  }

  /**
   * Applies a plan.
   *
   * @param allowUnknown whether to run tasks whose changes the plan does not know
   * @param allowDeclared whether to run them with the arguments that the plan shows
   * @param approved the digest that the file must have
   * @param reviewed a directory of plans that must have each of its changes
   */
  record Apply(
      Path file,
      boolean allowUnknown,
      boolean allowDeclared,
      Optional<String> approved,
      Optional<Path> reviewed)
      implements PlanUse {

    /** Returns the words of the command line that made the plan. */
    public List<String> arguments(ProcessEnvironment environment) {
      return PlanFile.readVerified(file, approved, environment)
          .warnIfNewer(file, environment)
          .arguments();
    }
  }
}
