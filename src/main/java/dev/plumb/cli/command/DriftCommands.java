package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.terminal.DriftAdvice;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Repeats the command line of a check for the commands that answer its drift.
 *
 * @param typed without the project's settings, which those commands read themselves
 */
record DriftCommands(ParseResult typed, List<Playbook> playbooks, Redaction redaction)
    implements DriftAdvice.Commands {

  @Override
  public String apply() {
    return line(
        "apply",
        Flags.positionals(typed),
        Set.of("--limit", "--fleet", "--relay", "--tags", "--skip-tags", "--start-at-task"));
  }

  @Override
  public String prune() {
    return line("prune", Flags.positionals(typed), Set.of("--limit", "--fleet", "--relay"));
  }

  @Override
  public String adopt(HostName host, String play) {
    List<String> named = Flags.positionals(typed);
    int index =
        IntStream.range(0, Math.min(named.size(), playbooks.size()))
            .filter(
                i -> playbooks.get(i).plays().stream().anyMatch(each -> each.name().equals(play)))
            .findFirst()
            .orElse(0);
    return line("adopt", List.of(named.get(index), "--limit", host.value()), Set.of());
  }

  /**
   * @param more the options to repeat beside those that describe the project and the login
   */
  private String line(String command, List<String> arguments, Set<String> more) {
    CommandSpec common = CommandSpec.create();
    HostOptions.declare(common);
    List<String> words = new ArrayList<>(arguments);
    for (OptionSpec option : typed.matchedOptionsSet()) {
      String name = Flags.name(option);
      if (!more.contains(name) && (common.findOption(name) == null || name.equals("--limit"))) {
        continue;
      }
      if (option.arity().max() == 0) {
        words.add(name);
      } else {
        option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
      }
    }
    return "plumb "
        + command
        + " "
        + ShellQuote.arguments(words.stream().map(redaction::filter).toList());
  }
}
