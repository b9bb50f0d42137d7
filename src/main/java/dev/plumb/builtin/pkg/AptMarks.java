package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Marks declared packages as installed manually, so that no autoremove takes them. As in Ansible,
 * that is no change.
 */
final class AptMarks {

  private static final ShellScript MARK = ShellScript.of(AptMarks.class, "apt-mark-manual.sh");
  private static final Command NOTHING = Command.of("true");

  private AptMarks() {}

  /** Returns a plan that first marks those packages that came as dependencies. */
  static Plan<AptState> addTo(Plan<AptState> plan, AptState state) {
    if (!(state.ofPackages() instanceof AptState.Packages seen) || seen.automatic().isEmpty()) {
      return plan;
    }
    Command alone = before(NOTHING, seen);
    return switch (plan) {
      case Plan.InSync<AptState> _ ->
          new Plan.Waiting<>(
              new Step.Await(alone, Duration.ofSeconds(10), Duration.ofSeconds(2)),
              Diagnostic.error(
                  "Packages cannot be marked as installed manually",
                  "An autoremove could remove them. To see why, run on the host:\n    apt-mark manual "
                      + String.join(" ", seen.automatic())),
              true);
      // A task waits only once.
      case Plan.Waiting<AptState>(
              Step.Await(Command update, Duration timeout, Duration interval, _),
              Diagnostic reason,
              boolean holdsNow) ->
          new Plan.Waiting<>(
              new Step.Await(before(update, seen), timeout, interval), reason, holdsNow);
      case Plan.Needed<AptState>(List<Change> changes, AptState expected) -> {
        List<Change> all = new ArrayList<>(changes);
        List<Step> steps = new ArrayList<>(all.getFirst().steps());
        steps.addFirst(new Step.Run(alone));
        all.set(0, all.getFirst().as(all.getFirst().property(), steps));
        yield Plan.of(all, expected);
      }
      default -> plan;
    };
  }

  /**
   * Finds a package that Ansible would mark, when a task changes it that plumb marks nothing for.
   */
  static Probe<Optional<String>> difference(AptSpec spec, Plan<AptState> plan) {
    List<PackageRequest> unmarked =
        spec.packages().stream().filter(each -> spec.onlyUpgrade() || each.isPattern()).toList();
    if (unmarked.isEmpty()
        || spec.state() == AptSpec.State.ABSENT
        || !(plan instanceof Plan.Needed)) {
      return DiffersFromAnsible.NONE;
    }
    return Probe.output("apt-mark", "showauto")
        .map(automatic ->
            automatic
                .lines()
                .filter(name -> unmarked.stream().anyMatch(each -> each.acceptsName(name)))
                .findFirst()
                .map(name ->
                    "Ansible marks %s as installed manually; plumb leaves it a dependency, which an autoremove can take. To keep it, name it in a task without a pattern and without \"only_upgrade\"."
                        .formatted(name)));
  }

  private static Command before(Command next, AptState.Packages seen) {
    return MARK.around(next, String.join(" ", seen.automatic()));
  }

  /** Returns whether a task would remove packages for their marks. */
  static boolean decideRemoval(AptSpec spec, AptState state) {
    return spec.autoremove()
        && switch (state.ofPackages()) {
          case AptState.Pending pending -> !pending.packages().isEmpty();
          case AptState.Packages seen -> !seen.removal().others().isEmpty();
          default -> false;
        };
  }

  /** Returns the plan of such a task in a check, after an earlier one would change marks. */
  static Plan<AptState> unknown() {
    return new Plan.Waiting<>(
        new Step.Await(NOTHING, Duration.ZERO, Duration.ofSeconds(1)),
        Diagnostic.error(
            "An earlier task protects a package from autoremove",
            "The apply finds out which packages are no longer needed."),
        false);
  }
}
