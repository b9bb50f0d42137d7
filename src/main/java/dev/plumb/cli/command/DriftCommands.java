package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.engine.event.PrintedCommands;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.terminal.DriftAdvice;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  /** The check has rewritten its list of unfinished hosts, and has used up its pipes. */
  private static final Pattern USED_UP =
      Pattern.compile("@(.*/)?\\.plumb/retry|(.*@)?(/dev/stdin|/(dev|proc/self)/fd/\\d+)");

  @Override
  public Optional<String> apply() {
    return line(
        "apply",
        Flags.positionals(typed),
        Set.of(
            "--limit", "--fleet", "--relay", "--tags", "--skip-tags", "--start-at-task", "--step"));
  }

  @Override
  public Optional<String> prune() {
    return line("prune", Flags.positionals(typed), Set.of("--limit", "--fleet", "--relay"));
  }

  @Override
  public Optional<String> adopt(HostName host, String play) {
    // An adoption selects no tasks.
    if (Stream.of("--tags", "--skip-tags", "--start-at-task", "--step")
        .anyMatch(typed::hasMatchedOption)) {
      return Optional.empty();
    }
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
  private Optional<String> line(String command, List<String> arguments, Set<String> more) {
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
    // Quotes could hide a credential from the filter.
    return words.stream()
            .anyMatch(word ->
                USED_UP.matcher(word).matches()
                    || PrintedCommands.ifExact(word, redaction::filter).isEmpty())
        ? Optional.empty()
        : PrintedCommands.ifExact(
            "plumb " + command + " " + ShellQuote.arguments(words), redaction::apply);
  }
}
