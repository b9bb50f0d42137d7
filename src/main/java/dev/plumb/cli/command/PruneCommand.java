package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.Reversal;
import dev.plumb.engine.RunOptions;
import dev.plumb.process.ProcessEnvironment;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb prune}. */
public final class PruneCommand implements Subcommand<PruneCommand.Options> {
  /** The options of the command. */
  public record Options(
      PlaybookCommand.Options run, List<String> named, List<String> forgotten, boolean confirmed) {}

  @Override
  public Usage usage() {
    return new Usage("prune", "Remove what a playbook once made and no longer declares.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1..*", "PLAYBOOK", "Playbooks, as they were applied.");
    Flags.flag(
        spec, "Only show what would be removed; exit status 2 if there is any.", "-C", "--check");
    Flags.flag(spec, "Remove without asking; required without a terminal.", "-y", "--yes");
    Flags.values(spec, "NAME", "Also remove this account, package or doubtful leftover.", "--also");
    Flags.values(spec, "NAME", "Keep this leftover, and no longer list it.", "--forget");
    HostOptions.declare(spec);
    PlaybookCommand.declareTags(spec);
    ReportOptions.declare(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    boolean check = Flags.has(given, "--check");
    boolean confirmed = Flags.has(given, "--yes");
    if (!check && !confirmed && !environment.prompter().isInteractive()) {
      throw new BadInputException(
          "No terminal to ask on",
          "A prune asks before it removes anything. Look at the list with -C, then add --yes.");
    }
    PlaybookCommand.Options run =
        PlaybookCommand.read(
            Flags.positionals(given),
            check ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
            given,
            environment);
    if (!run.hosts().run().records().findsLeftovers()) {
      throw new BadInputException(
          "Prune with tags",
          "Only all tasks together show what a playbook declares. Remove --tags and --skip-tags, also from the settings.");
    }
    return new Options(run, Flags.all(given, "--also"), Flags.all(given, "--forget"), confirmed);
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.of(options.run(), options.run().playbooks(), environment)
        .reverse(
            prompter ->
                new Reversal.Prune(
                    options.named(),
                    options.forgotten(),
                    count ->
                        options.confirmed()
                            || prompter
                                .prompt(
                                    "Remove %d leftover%s? (y/N) "
                                        .formatted(count, count == 1 ? "" : "s"),
                                    false)
                                .orElse("")
                                .strip()
                                .matches("(?i)y|yes")));
  }
}
