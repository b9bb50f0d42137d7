package dev.plumb.cli.option;

import dev.plumb.process.ProcessEnvironment;
import dev.plumb.shell.ShellQuote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
          ReportOptions.DIFF_BY_SETTING,
          "--live",
          "--recalled-inventory",
          "--recalled-run",
          "--own-inventory",
          "--own-vars",
          "--keep-runs",
          "--warm");

  /** They decide what a playbook declares on which hosts, and how plumb reaches these. */
  private static final Pattern WITH_VALUE =
      Pattern.compile(
          "--(inventory(-file)?|limit|extra-vars|connection|user|private-key|key-file|host-keys|become-(user|method)|ssh-(common|extra)-args|vault-id|[a-z]+-password-file|roles-path|module-path|ansible-content)");

  private static final Pattern WITHOUT_VALUE =
      Pattern.compile("--(ansible(-plugins)?|become|undo-on-failure|ask-[a-z-]+)");

  private RunWords() {}

  /**
   * Returns the arguments of another command for the same playbooks and hosts, without those that
   * the settings give.
   */
  public static String ofSameProject(List<String> words, ProcessEnvironment environment) {
    List<String> kept =
        new ArrayList<>(words.stream().skip(1).takeWhile(word -> !word.startsWith("--")).toList());
    for (int i = kept.size() + 1; i < words.size(); i++) {
      String option = words.get(i);
      String setting = option.replaceFirst("^--", "").replace('-', '_');
      if (WITH_VALUE.matcher(option).matches() && i + 1 < words.size()) {
        String value = words.get(++i);
        // An option replaces all values of its setting.
        if (!Set.copyOf(ProjectSettings.words(setting, environment))
            .equals(Set.copyOf(values(words, option)))) {
          kept.addAll(List.of(option, value));
        }
      } else if (WITHOUT_VALUE.matcher(option).matches()
          && !ProjectSettings.isOn(setting, environment)) {
        kept.add(option);
      }
    }
    return ShellQuote.arguments(kept);
  }

  /** Returns what removes the options that the project's settings give today. */
  public static UnaryOperator<List<String>> withoutSettings(ProcessEnvironment environment) {
    List<List<String>> settings = ProjectSettings.asOptions(environment);
    return words -> {
      List<String> kept = new ArrayList<>(words);
      for (List<String> option : settings) {
        int at = Collections.indexOfSubList(kept, option);
        if (at >= 0) {
          kept.subList(at, at + option.size()).clear();
        }
      }
      return kept;
    };
  }

  /** Returns the words without an option that has a value. */
  public static List<String> withoutOption(List<String> words, String option) {
    return IntStream.range(0, words.size())
        .filter(i -> !words.get(i).equals(option) && (i == 0 || !words.get(i - 1).equals(option)))
        .mapToObj(words::get)
        .toList();
  }

  /** Returns the values of an option among the words. */
  public static List<String> values(List<String> words, String option) {
    return IntStream.range(1, words.size())
        .filter(i -> words.get(i - 1).equals(option))
        .mapToObj(words::get)
        .toList();
  }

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

  public static List<String> of(ParseResult given) {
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
