package dev.plumb.tool.savedplan;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import dev.plumb.value.Credentials;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The reasons to refuse a plan before its first change, each with the remedy that helps. */
final class PlanRefusals {

  private static final int MAX_NAMED = 20;

  private PlanRefusals() {}

  static RefusedException unknown(List<String> tasks) {
    return refusal(
        "Plan with unknown changes",
        "The changes of these tasks are known only when they run:\n"
            + list(tasks)
            + "To run them with the arguments that the plan shows:\n    --allow-declared\n"
            + "To run them nevertheless, and the includes and rescues that they lead to:\n    --allow-unknown");
  }

  static RefusedException undeclared(List<String> tasks) {
    return refusal(
        "Arguments not in the plan",
        "The plan does not show the arguments that these tasks would get:\n"
            + list(tasks)
            + "To run them nevertheless:\n    --allow-unknown");
  }

  static RefusedException varying(Collection<String> tasks) {
    return refusal(
        "Arguments not in the plan",
        ofVarying(tasks) + "To run them nevertheless:\n    --allow-unknown");
  }

  static String ofVarying(Collection<String> tasks) {
    return "These tasks get other arguments in each run, for example from a command or a plugin, so no plan can show them:\n"
        + list(tasks);
  }

  /**
   * @param otherVersions those of the reviewed plans, without this one
   */
  static RefusedException unreviewed(List<String> tasks, Collection<String> otherVersions) {
    return refusal(
        "Changes not reviewed",
        "No reviewed plan has the changes of these tasks:\n"
            + list(tasks)
            + (otherVersions.isEmpty()
                ? ""
                : "A plan of plumb %s counts only where this version runs the same commands. Plan again to have them reviewed.\n"
                    .formatted(String.join(" or ", otherVersions)))
            + "Read this plan, and apply it without --reviewed.");
  }

  /**
   * @param failures those of the check, which would keep a new plan from being saved
   */
  static RefusedException outdated(
      PlanFile plan, List<String> differences, List<TaskResult> failures) {
    return refusal(
        "Plan outdated",
        (plan.isOfThisVersion()
                ? "Since the plan was made, these have changed:\n"
                : "plumb %s made the plan, and this is plumb %s. These have changed since, or differ between the versions:\n"
                    .formatted(plan.version(), ProcessEnvironment.version()))
            + list(differences)
            + (failures.isEmpty()
                ? plan.isOfThisVersion() ? "Make a new plan." : "Plan again with this version."
                : "The check now fails:\n"
                    + list(failures.stream().map(PlanRefusals::describe).toList())
                    + "\"plumb check\" shows why. Remove the cause, and apply the plan again."));
  }

  static RefusedException otherTime(List<String> skipped, List<TaskResult> failures) {
    return refusal(
        "Plan outdated",
        "A plan keeps its time, but with the present time, the playbook skips these tasks or fails at them:\n"
            + list(
                failures.isEmpty()
                    ? skipped
                    : failures.stream().map(PlanRefusals::describe).toList())
            + "Apply the plan at a time that their conditions permit.");
  }

  private static String describe(TaskResult failure) {
    return PlanRecorder.taskName(failure)
        + failure.problem().map(why -> ": " + why.summary()).orElse("");
  }

  private static RefusedException refusal(String summary, String detail) {
    return new RefusedException(ExitStatus.REFUSED, summary, detail);
  }

  static String list(Collection<String> names) {
    return names.stream()
            .limit(MAX_NAMED)
            .map(name -> "    " + Credentials.mask(name) + "\n")
            .collect(Collectors.joining())
        + (names.size() > MAX_NAMED ? "    and %d more\n".formatted(names.size() - MAX_NAMED) : "");
  }
}
