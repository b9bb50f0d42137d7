package dev.plumb.tool.savedplan;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.StateFolder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.util.List;

/** Records on a host that a plan is used, which is possible once. */
final class ClaimModule implements TaskModule<ClaimModule.Spec, ClaimModule.State> {

  static final String NAME = "claim_plan";

  static String arguments(Language language) {
    return language == Language.JINJA2
        ? "host={{ inventory_hostname }}"
        : "host=${inventory_hostname}";
  }

  /** Sets the directory of the records, and {@code r} to a record in memory, for a full disk. */
  private static final String FOLDER =
      StateFolder.find("/plans")
          + "r=/run; [ -w $r ] || r=${XDG_RUNTIME_DIR:-$r}; r=$r/plumb/plan.$1; ";

  private final String plan;
  private final boolean release;

  /**
   * @param release whether to remove the record, because the plan could not be used on all hosts
   */
  ClaimModule(String plan, boolean release) {
    this.plan = plan;
    this.release = release;
  }

  /**
   * @param host distinguishes hosts of the inventory that are the same machine
   */
  record Spec(@Arg(doc = "Name of the host", example = "node0") String host) {}

  record State(boolean used) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(NAME, Spec.class, "Records that a plan is used.");
  }

  @Override
  public Probe<State> probe(Spec spec) {
    String look = FOLDER + "if [ -e \"$d/$1\" ] || [ -e \"$r\" ]; then echo used; fi";
    return Probe.output("/bin/sh", "-c", look, "sh", marker(spec))
        .map(text -> new State(!text.isBlank()));
  }

  private String marker(Spec spec) {
    return plan + "." + spec.host();
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    if (release) {
      Command remove = Command.shell(FOLDER + "rm -rf \"$d/$1\" \"$r\"", marker(spec));
      return new Plan.Action<>(
          List.of(Change.of("plan", "used", "unused", new Step.Run(remove))),
          Plan.CheckVerdict.CHANGES);
    }
    Command claim =
        Command.shell(
            FOLDER
                + "mkdir -p \"$d\" && mkdir \"$d/$1\" || { [ ! -e \"$d/$1\" ] && mkdir -p \"${r%/*}\" && mkdir \"$r\"; }",
            marker(spec));
    return state.used()
        ? Plan.refused("Plan already used", "A plan is applied once. Make a new plan.")
        : new Plan.Action<>(
            List.of(Change.of("plan", "unused", "used", new Step.Run(claim))),
            Plan.CheckVerdict.CHANGES);
  }
}
