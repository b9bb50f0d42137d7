package dev.plumb.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The command and the options that lead to the same run, to repeat it later. */
public final class RunWords {

  /** They concern the output or the process of one command, not the run. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "--output",
          "--report",
          "--format",
          "--verbose",
          "--profile",
          "--color",
          "--no-color",
          "--diff",
          "--live",
          "--recalled-inventory",
          "--recalled-run",
          "--own-inventory",
          "--own-vars",
          "--keep-runs",
          "--warm");

  private RunWords() {}

  /**
   * Returns recorded words without the options that are given again, such as the key to log in with
   * on another control machine. Variables add up.
   */
  public static List<String> withoutRepeated(List<String> words, ParseResult given) {
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      OptionSpec option = given.commandSpec().findOption(words.get(i));
      if (option != null
          && given.hasMatchedOption(option)
          && !option.longestName().equals("--extra-vars")) {
        i += option.arity().max() == 0 ? 0 : 1;
      } else {
        kept.add(words.get(i));
      }
    }
    return kept;
  }

  static List<String> of(ParseResult given) {
    List<String> words = new ArrayList<>();
    words.add(given.commandSpec().name());
    words.addAll(Flags.positionals(given));
    for (OptionSpec option : given.matchedOptions()) {
      String name = Flags.name(option);
      if (LEFT_OUT.contains(name)) {
        continue;
      }
      if (option.arity().max() == 0) {
        words.add(name);
      } else {
        option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
      }
    }
    return List.copyOf(words);
  }
}
