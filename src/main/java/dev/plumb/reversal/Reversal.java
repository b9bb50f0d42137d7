package dev.plumb.reversal;

import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.leftover.KeepRule;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.project.playbook.Play;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** What a run does in place of the tasks of its playbooks. */
public sealed interface Reversal {
  /**
   * @param named what is to go although it goes only by name
   * @param forgotten what is to stay, and is no longer to be listed
   * @param confirms whether to remove so many things
   * @param onlyDrift whether leftovers stay, unless a check reports them as drift
   */
  record Prune(
      List<String> named,
      List<String> forgotten,
      IntPredicate confirms,
      ProjectScope project,
      boolean onlyDrift)
      implements Reversal {

    /** Returns a prune of drift, which asks nothing. */
    public static Prune ofDrift(ProjectScope project) {
      return new Prune(List.of(), List.of(), _ -> true, project, true);
    }

    /** Marks a leftover that the user wants to keep and to forget. */
    Candidate mayForget(Candidate leftover) {
      return leftover.matches(forgotten) ? leftover.keptBy(KeepRule.FORGOTTEN) : leftover;
    }
  }

  /**
   * @param hosts a play for all hosts that may have a log
   * @param resumed the unfinished undo of the same run
   * @param otherInventory the run's, if the undo has another one
   * @param failedBefore the IDs of the failed runs that it has continued
   */
  record Undo(
      SavedRun run,
      Play hosts,
      Optional<SavedRun> resumed,
      boolean partial,
      Optional<String> otherInventory,
      List<String> failedBefore)
      implements Reversal {}
}
