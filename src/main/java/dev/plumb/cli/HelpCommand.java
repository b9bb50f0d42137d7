package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.option.Flags;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb help [COMMAND]}: the same as {@code --help}. */
final class HelpCommand implements Subcommand<HelpCommand.Options> {

  /**
   * @param command its name, or nothing for plumb itself
   */
  record Options(List<String> command, boolean all) {}

  @Override
  public Usage usage() {
    return new Usage("help", "Describe a command.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "COMMAND", "Command to describe (default: list the commands).");
    // The help of a command includes its subcommands.
    Flags.surplus(spec);
    Flags.flag(spec, "Describe the rarer commands or options too.", "--all");
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return new Options(Flags.positionals(given), Flags.has(given, "--all"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    String name = String.join("", options.command());
    if (options.all() && (name.isEmpty() || Cli.commandNames().contains(name))) {
      CommandLine plumb = Cli.commandLine(name);
      environment
          .out()
          .println(HelpText.of(plumb.getSubcommands().getOrDefault(name, plumb), true));
      return ExitStatus.DONE.number();
    }
    return new Cli(environment)
        .run(Stream.concat(options.command().stream(), Stream.of("--help")).toArray(String[]::new));
  }
}
