package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.option.Flags;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb help [COMMAND]}: the same as {@code --help}. */
final class HelpCommand implements Subcommand<List<String>> {

  @Override
  public Usage usage() {
    return new Usage("help", "Describe a command.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "COMMAND", "Command to describe (default: list the commands).");
    // The help of a command includes its subcommands.
    Flags.surplus(spec);
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public List<String> options(ParseResult given, ProcessEnvironment environment) {
    return Stream.concat(Flags.positionals(given).stream(), Stream.of("--help")).toList();
  }

  @Override
  public int run(List<String> words, ProcessEnvironment environment) {
    return new Cli(environment).run(words.toArray(String[]::new));
  }
}
