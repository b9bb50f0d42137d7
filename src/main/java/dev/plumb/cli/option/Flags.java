package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Declares options, and reads the given ones. */
public final class Flags {

  private Flags() {}

  public static void flag(CommandSpec spec, String description, String... names) {
    spec.addOption(
        OptionSpec.builder(names).type(boolean.class).arity("0").description(description).build());
  }

  public static void value(CommandSpec spec, String label, String description, String... names) {
    spec.addOption(
        OptionSpec.builder(names)
            .type(String.class)
            .paramLabel(label)
            .description(description)
            .build());
  }

  public static void number(CommandSpec spec, String label, String description, String... names) {
    spec.addOption(
        OptionSpec.builder(names)
            .type(Integer.class)
            .paramLabel(label)
            .description(description)
            .build());
  }

  /** Declares an option that can be repeated. */
  public static void values(CommandSpec spec, String label, String description, String... names) {
    spec.addOption(
        OptionSpec.builder(names)
            .type(List.class)
            .auxiliaryTypes(String.class)
            .arity("1")
            .paramLabel(label)
            .description(description)
            .build());
  }

  /**
   * Declares the arguments that are no options.
   *
   * @param arity their number, such as {@code 1}, {@code 0..2} or {@code 1..*}
   */
  public static void positional(CommandSpec spec, String arity, String label, String description) {
    spec.addPositional(positional(arity, label).description(description).build());
  }

  /** Declares any number of arguments after the first, which have another meaning. */
  public static void further(CommandSpec spec, String label, String description) {
    spec.addPositional(positional("0..*", label).index("1..*").description(description).build());
  }

  public static List<String> further(ParseResult given) {
    return given.matchedPositionalValue(1, List.of());
  }

  /** Declares a subcommand and its arguments, which the help lists in another form. */
  public static void verb(CommandSpec spec, String arity) {
    spec.addPositional(positional(arity, "SUBCOMMAND").hidden(true).build());
  }

  private static PositionalParamSpec.Builder positional(String arity, String label) {
    String most = arity.substring(arity.lastIndexOf('.') + 1);
    return PositionalParamSpec.builder()
        .type(List.class)
        .auxiliaryTypes(String.class)
        .arity(arity)
        .required(!arity.startsWith("0"))
        // Without an end, further arguments would be accepted and ignored.
        .index(most.equals("*") ? "0..*" : "0.." + (Integer.parseInt(most) - 1))
        .paramLabel(label);
  }

  /** Accepts arguments after the first, for a command that explains where they belong. */
  public static void surplus(CommandSpec spec) {
    spec.addPositional(
        PositionalParamSpec.builder()
            .type(List.class)
            .auxiliaryTypes(String.class)
            .arity("0..*")
            .index("1..*")
            .hidden(true)
            .build());
  }

  public static List<String> surplus(ParseResult given) {
    return given.matchedPositionalValue(1, List.of());
  }

  public static boolean has(ParseResult given, String name) {
    return given.hasMatchedOption(name);
  }

  /** Returns how often an option is given. */
  public static int count(ParseResult given, String name) {
    return (int)
        given.matchedOptions().stream().filter(option -> option.longestName().equals(name)).count();
  }

  /** An error about the value of an option. */
  public static BadInputException invalid(String option, String problem) {
    return new BadOptionException(
        option, "Invalid option", "The option " + option + " " + problem + ".");
  }

  /** Does work whose errors are about the value of an option. */
  public static <T> T using(String option, Supplier<T> work) {
    try {
      return work.get();
    } catch (BadInputException e) {
      throw new BadOptionException(option, e.diagnostics());
    }
  }

  public static Optional<String> text(ParseResult given, String name) {
    return Optional.ofNullable(given.matchedOptionValue(name, (String) null));
  }

  public static List<String> all(ParseResult given, String name) {
    return given.matchedOptionValue(name, List.of());
  }

  public static List<String> positionals(ParseResult given) {
    return given.matchedPositionalValue(0, List.of());
  }

  /** Returns the name under which an option is recorded and completed. */
  public static String name(OptionSpec option) {
    return option.longestName().equals("--inventory-file") ? "--inventory" : option.longestName();
  }
}
