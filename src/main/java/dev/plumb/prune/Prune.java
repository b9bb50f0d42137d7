package dev.plumb.prune;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.protect.Reversal;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.KeepRule;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The request to remove leftovers and additions.
 *
 * @param named what is to go although it goes only by name
 * @param forgotten what is to stay, and is no longer to be listed
 * @param confirms whether to remove so many things
 * @param onlyDrift whether leftovers stay, unless a check reports them as drift
 */
public record Prune(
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

  @Override
  public Event.RunEnded run(
      EngineRun run,
      BiFunction<RunOptions, EventSink, EngineRun> checks,
      Supplier<List<Diagnostic>> problems) {
    RunOptions options = run.options();
    ProjectChecks all =
        new ProjectChecks(
            sink -> checks.apply(options.checking(ProbeOptions.Goal.PRUNE), sink),
            (other, hosts) -> other.check(hosts, options, run.hooks()));
    return new PruneRun(run, this, options.records(), all).run(problems.get());
  }
}
