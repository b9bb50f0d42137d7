package dev.plumb.protect;

import dev.plumb.engine.Engine;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunExecutor;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.undo.HostLogs;
import dev.plumb.protect.undo.Restorations;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The runs that an engine does for playbooks in place of their tasks. */
public record Reversals(Engine engine) {

  /** Returns what runs an undo or a prune. */
  public RunExecutor executor(Reversal reversal) {
    return new RunExecutor() {
      @Override
      public Event.RunEnded run(
          List<Playbook> playbooks, LiveInventory inventory, RunOptions options, RunHooks hooks) {
        return reversal.run(
            engine.newRun(playbooks, inventory, options, hooks),
            (own, sink) -> engine.newRun(playbooks, inventory, own, hooks, sink),
            () -> engine.problemsBeforeRun(playbooks));
      }

      @Override
      public void interrupt() {
        engine.interrupt();
      }
    };
  }

  /** Does something on each host of the playbooks, and of one more play. */
  public Event.RunEnded review(
      List<Playbook> playbooks,
      Play others,
      LiveInventory inventory,
      RunOptions options,
      RunHooks hooks,
      BiConsumer<HostRun, TaskContext> review) {
    EngineRun run = engine.newRun(playbooks, inventory, options, hooks);
    return visit(run, others, host -> review.accept(host, run.shared().tasks()));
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
        () -> Restorations.of(run).forEach(hosts, each -> action.accept(each.host())));
  }
}
