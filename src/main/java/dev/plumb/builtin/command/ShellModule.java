package dev.plumb.builtin.command;

import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.module.internal.AsksVersions;
import dev.plumb.module.internal.HasCommandLine;
import dev.plumb.module.internal.MayWait;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/** Runs a line in a shell; with guards as in {@link CommandModule}. */
public final class ShellModule
    implements InvocationModule<ShellModule.Spec>, AsksVersions<ShellModule.Spec, CommandState> {

  record Spec(
      @Arg(
              doc = "The line for the shell: pipes, redirections and variables work.",
              example = "zcat /srv/dump.gz | psql app",
              aliases = "_raw_params",
              freeForm = true)
          String cmd,
      @Arg(
              doc = "The shell that runs the line: an absolute path, or a name to find in PATH.",
              from = Arg.Source.HOST_PATH,
              example = "/bin/bash",
              defaultValue = "/bin/sh")
          Program executable,
      CommandOptions options)
      implements MayWait, AsksServers, HasCommandLine {

    Spec {
      if (cmd.isBlank()) {
        throw new IllegalArgumentException("must have a line to run");
      }
      CommandOptions.rejectInlineArguments(cmd);
    }

    @Override
    public String commandLine() {
      return cmd;
    }

    @Override
    public List<String> servers() {
      return AsksServers.inUrls(cmd);
    }

    @Override
    public boolean mayWait() {
      return ReadOnlyCommands.lineWaits(cmd);
    }
  }

  /**
   * A program.
   *
   * @param isSearched whether only the name of the path counts, and is searched for in PATH
   */
  record Program(RemotePath executable, boolean isSearched) {
    public static Program of(String text) {
      return text.contains("/")
          ? new Program(RemotePath.of(text), false)
          : new Program(RemotePath.of("/" + (text.isEmpty() ? "sh" : text)), true);
    }

    boolean isPosixShell() {
      return executable.name().matches("(ba|da)?sh");
    }

    String word() {
      return isSearched ? executable.name() : executable.value();
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("shell", Spec.class, "Runs a line in a shell.")
        .alias("raw")
        .with(ModuleTrait.TAKES_COMMAND_LINE, ModuleTrait.RUNS_SHELL);
  }

  @Override
  public boolean onlyReads(Spec spec) {
    return !spec.options().hasGuards()
        && spec.executable().isPosixShell()
        && ReadOnlyCommands.includesLine(spec.cmd());
  }

  @Override
  public CommandInvocation invocation(Spec spec) {
    return new CommandInvocation(
        Command.of(spec.executable().word(), "-c", spec.cmd()),
        spec.options(),
        Value.text(spec.cmd()));
  }

  @Override
  public Optional<Probe<CommandState>> versionProbe(Spec spec) {
    return ReadOnlyCommands.commands(spec.cmd())
        .filter(_ -> spec.executable().isPosixShell())
        .flatMap(invocation(spec)::versionProbe);
  }
}
