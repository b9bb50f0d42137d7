package dev.plumb.transport.local;

import dev.plumb.remote.Target;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.transport.shell.Timeouts;

/** The control machine as a host, or a container on it, through a local shell. */
public final class LocalHost extends ShellHost {

  public LocalHost(Target target, OutputMemory memory) {
    this(target, Timeouts.DEFAULT, ControlMachine.local(), memory);
  }

  public LocalHost(
      Target target, Timeouts timeouts, ControlMachine workstation, OutputMemory memory) {
    super(target, LocalConnection.to(target, workstation.user()), timeouts, memory);
  }
}
