package dev.plumb.builtin.command;

import dev.plumb.diagnostic.Language;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.module.internal.AsksVersions;
import dev.plumb.module.internal.HasCommandLine;
import dev.plumb.module.internal.MayWait;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.shell.ShellQuote;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs a program without a shell. The guards ({@code creates}, {@code removes}, {@code unless},
 * {@code onlyif}) decide whether it runs; without any it runs every time, and a check reports its
 * result as unknown.
 */
public final class CommandModule
    implements InvocationModule<CommandModule.Spec>,
        AsksVersions<CommandModule.Spec, CommandState> {

  private static final int NOT_FOUND = 127;
  private static final int ENOENT = 2;

  record Spec(
      @Arg(
              doc =
                  "The program and its arguments in one line. Split into words like a shell does,"
                      + " quotes included. Only environment variables are replaced.",
              example = "/srv/db/upgrade --all",
              aliases = "_raw_params",
              freeForm = true)
          Optional<String> cmd,
      @Arg(
              doc = "The program and its arguments as a list, without quoting.",
              example = "[/srv/db/upgrade, --all]")
          List<String> argv,
      @Arg(
              doc = "Whether environment variables and ~ are replaced in the words. Default: true.",
              example = "false")
          Optional<Boolean> expandArgumentVars,
      @Arg(
              doc = "Refused, since no shell runs the program; ignored in Ansible content.",
              example = "/bin/bash")
          Optional<String> executable,
      CommandOptions options,
      Language language)
      implements MayWait, AsksServers, HasCommandLine {

    Spec {
      if (cmd.isPresent() != argv.isEmpty()) {
        throw new IllegalArgumentException("must have either \"cmd\" or \"argv\"");
      }
      if (cmd.map(QuotedWords::split).orElse(argv).isEmpty()) {
        throw new IllegalArgumentException("must have a program to run");
      }
      cmd.ifPresent(CommandOptions::rejectInlineArguments);
    }

    List<String> words() {
      return cmd.map(QuotedWords::split).orElse(argv);
    }

    @Override
    public String commandLine() {
      return ShellQuote.line(words());
    }

    @Override
    public List<String> servers() {
      return AsksServers.inUrls(String.join(" ", words()));
    }

    @Override
    public boolean mayWait() {
      return ReadOnlyCommands.waits(words());
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("command", Spec.class, "Runs a program without a shell.")
        .with(ModuleTrait.TAKES_COMMAND_LINE);
  }

  @Override
  public CommandInvocation invocation(Spec spec) {
    List<String> words = spec.words();
    Command command =
        spec.expandArgumentVars().orElse(true) ? WordVariables.expand(words) : Command.of(words);
    return new CommandInvocation(command, spec.options(), Value.texts(words));
  }

  @Override
  public boolean onlyReads(Spec spec) {
    return !spec.options().hasGuards() && ReadOnlyCommands.includes(spec.words());
  }

  @Override
  public Optional<Probe<CommandState>> versionProbe(Spec spec) {
    return invocation(spec).versionProbe(List.of(spec.words()));
  }

  /** Ansible starts the program without a shell, and reports the error number of a missing one. */
  @Override
  public Map<String, Value> result(Spec spec, CommandState state, List<Exec> ran) {
    Map<String, Value> result = InvocationModule.super.result(spec, state, ran);
    String program = spec.words().getFirst();
    if (AnsibleRule.MISSING_PROGRAM_STATUS.appliesTo(spec.language())
        && Value.number(NOT_FOUND).equals(result.get("rc"))
        && String.valueOf(result.get("stderr"))
            .matches(
                "(.*[ '\u2018])?"
                    + Pattern.quote(program)
                    + "['\u2019]?: (.*not found|No such file or directory)")) {
      result.put("rc", Value.number(ENOENT));
      result.put("changed", Value.bool(false));
      result.put("msg", Value.text("Error executing command."));
      result.put("stderr", Value.text(""));
      result.put("stderr_lines", Value.lines(""));
    }
    return result;
  }
}
