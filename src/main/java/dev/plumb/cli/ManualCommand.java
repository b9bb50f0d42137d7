package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.doc.ManualPage;
import dev.plumb.cli.doc.Reference;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb manual}: prints the manual page; the build of a release runs it. */
final class ManualCommand implements Subcommand<Reference> {

  @Override
  public Usage usage() {
    return new Usage("manual", "");
  }

  @Override
  public void declare(CommandSpec spec) {}

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public Reference options(ParseResult given, ProcessEnvironment environment) {
    return new Reference(Cli.commandLine("").getCommandSpec());
  }

  @Override
  public int run(Reference reference, ProcessEnvironment environment) {
    environment.out().print(ManualPage.of(reference, ProcessEnvironment.version()));
    return ExitStatus.DONE.number();
  }
}
