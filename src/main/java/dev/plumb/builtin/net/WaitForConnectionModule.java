package dev.plumb.builtin.net;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.module.internal.Reconnects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;

/** Waits until plumb can log in to the host. */
public final class WaitForConnectionModule
    implements TaskModule<WaitForConnectionModule.Spec, WaitForConnectionModule.None>,
        ChangesNothing {

  record Spec(
      @Arg(doc = "How long to try, in seconds.", example = "300", defaultValue = "600")
          Duration timeout,
      @Arg(doc = "The time before the first try, in seconds.", example = "10", defaultValue = "0")
          Duration delay,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "5", defaultValue = "1")
          Duration sleep,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "5", defaultValue = "5")
          Duration connectTimeout)
      implements Reconnects {}

  /** Nothing is probed: the host may be down. */
  enum None {
    NOTHING
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "wait_for_connection",
        Spec.class,
        "Waits until plumb can log in to the host, over a new connection.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Probe<None> probe(Spec spec) {
    return Probe.constant(None.NOTHING);
  }

  @Override
  public Plan<None> plan(Spec spec, None state) {
    return new Plan.Waiting<>(
        new Step.Reconnect(Command.of("true"), spec.delay(), spec.timeout()),
        Diagnostic.error(
            "No connection",
            "plumb could not log in within %d seconds.".formatted(spec.timeout().toSeconds())),
        true);
  }
}
