package dev.plumb.cli.run;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.engine.Engine;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.hook.CallObserver;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.tool.roletest.TestBed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Makes the runs of a test, and interrupts the current one. */
public final class TestRuns {

  private final HostOptions hosts;
  private final ModuleRegistry modules;
  private final ProcessEnvironment environment;
  private volatile Optional<Engine> running = Optional.empty();
  private volatile boolean interrupted;

  public TestRuns(HostOptions hosts, ModuleRegistry modules, ProcessEnvironment environment) {
    this.hosts = hosts;
    this.modules = modules;
    this.environment = environment;
  }

  /** Any thread may call it. */
  public void interrupt() {
    interrupted = true;
    running.ifPresent(Engine::interrupt);
  }

  public boolean isInterrupted() {
    return interrupted;
  }

  /**
   * Returns the hosts of an inventory.
   *
   * @param project the playbooks next to which variables of groups and hosts are
   */
  public TestBed on(
      List<String> sources, List<Path> project, Function<Target, TestBed.Consent> consent) {
    return new TestBed() {
      @Override
      public void run(List<Playbook> playbooks, Mode mode, CallObserver calls, EventSink events) {
        // Anew for each run: tasks can add hosts and groups.
        LiveInventory inventory =
            Inventories.load(
                sources, Inventories.DEFAULT, project, hosts.vault(), hosts.project(), environment);
        Engine engine = Wiring.engine(modules, events, environment, hosts.vault(), hosts.project());
        running = Optional.of(engine);
        if (!interrupted) {
          engine.run(
              playbooks,
              inventory,
              hosts.run().in(mode),
              RunHooks.NONE.observing(calls).recording(new GitCheckout(playbooks, environment)));
        }
      }

      @Override
      public Consent consent(Target target) {
        return consent.apply(target);
      }

      @Override
      public RemoteHost connect(Target target) {
        return Wiring.connector(environment, hosts.project()).to(target);
      }

      @Override
      public boolean isInterrupted() {
        return interrupted;
      }
    };
  }
}
