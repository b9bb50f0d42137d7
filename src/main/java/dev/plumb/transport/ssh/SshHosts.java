package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.transport.shell.Timeouts;
import java.util.function.Consumer;

/** The hosts of a run. They share OpenSSH's configuration files and unlocked private keys. */
public final class SshHosts {

  private final ControlMachine control;
  private final OutputMemory memory;
  private final SshConfig config;
  private final KeyFiles keyFiles;
  private final Consumer<Diagnostic> warnings;

  /**
   * @param warnings receives warnings about the configuration, possibly for each host
   */
  public SshHosts(ControlMachine control, OutputMemory memory, Consumer<Diagnostic> warnings) {
    this.warnings = warnings;
    this.control = control;
    this.memory = memory;
    this.config =
        new SshConfig(
            control.user(),
            control.home(),
            control.sshFolder(),
            new LocalShell(control.variables()));
    this.keyFiles = new KeyFiles(control);
  }

  /** Returns a host, which connects on its first request. */
  public ShellHost to(Target target) {
    return to(target, Timeouts.DEFAULT);
  }

  ShellHost to(Target target, Timeouts timeouts) {
    return new ShellHost(target, connection(target, timeouts), timeouts, memory);
  }

  /** Returns a connection, which opens when it starts its first process. */
  public HostConnection connection(Target target, Timeouts timeouts) {
    return new SshConnection(target, control, config, keyFiles, warnings, timeouts.grace());
  }
}
