package dev.plumb.reversal;

import dev.plumb.engine.Engine;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.undo.HostLogs;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The runs that an engine does for playbooks in place of their tasks. */
public record Reversals(Engine engine) {

  /** Returns what runs an undo or a prune. */
  public RunExecutor executor(Reversal reversal) {
    return new RunExecutor() {
      @Override
      public Event.RunEnded run(
          List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
        EngineRun run = engine.newRun(playbooks, inventory, options, hooks);
        Function<RunOptions, Function<EventSink, EngineRun>> checks =
            own -> sink -> engine.newRun(playbooks, inventory, own, hooks, sink);
        return switch (reversal) {
          case Reversal.Undo undo ->
              new UndoRun(
                      run,
                      checks
                          .apply(options.in(RunOptions.Mode.CHECK))
                          .andThen(EngineRun::acceptingUnknownNames))
                  .undo(undo);
          case Reversal.Prune prune ->
              new PruneRun(
                      run,
                      prune,
                      options.records(),
                      new ProjectChecks(
                          checks.apply(options.checking(ProbeOptions.Goal.PRUNE)),
                          (other, hosts) -> other.check(hosts, options, hooks)))
                  .run(engine.problemsBeforeRun(playbooks));
        };
      }

      @Override
      public void interrupt() {
        engine.interrupt();
      }
    };
  }

  /** Reads and edits the records of the hosts of the playbooks, and of one more play. */
  public Event.RunEnded review(
      List<Playbook> playbooks,
      Play others,
      LiveInventory inventory,
      RunOptions options,
      RunHooks hooks,
      RecordReview review) {
    EngineRun run = engine.newRun(playbooks, inventory, options, hooks);
    return visit(run, others, host -> review.visit(host, run.shared().tasks()));
  }

  /** Passes on what the hosts of the playbooks and of one more play have saved for an undo. */
  public Event.RunEnded savedRuns(
      List<Playbook> playbooks,
      Play others,
      LiveInventory inventory,
      RunOptions options,
      Consumer<HostLogs> found) {
    return visit(
        engine.newRun(playbooks, inventory, options, RunHooks.NONE),
        others,
        host -> found.accept(new HostLogs(host.session())));
  }

  private static Event.RunEnded visit(EngineRun run, Play others, Consumer<HostRun> action) {
    List<Restorations.Work> hosts = Restorations.Work.of(run.connect(others));
    return run.report(
        () -> Restorations.of(run).forEach(hosts, each -> action.accept(each.host())),
        _ -> Optional.empty());
  }
}
