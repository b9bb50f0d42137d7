package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Gives a bad value of {@code plumb.yml} its line, although it is used as an option. */
public final class SettingErrors {

  private SettingErrors() {}

  /** The parser would take such a value, or the word after the option, for something else. */
  static void checkType(String key, Value setting, OptionSpec option, Diagnostics problems) {
    for (Value value : ProjectSettings.texts(setting)) {
      expectation(value, option)
          .ifPresent(expected ->
              problems.add(
                  Diagnostic.error(
                      "Invalid setting",
                      value.place(),
                      "\"%s\" must be %s, but is \"%s\". It is the default of %s."
                          .formatted(key, expected, value, Flags.name(option)))));
    }
  }

  private static Optional<String> expectation(Value value, OptionSpec option) {
    boolean isWord = value instanceof Value.Text || value instanceof Value.Num;
    boolean isTrue = value instanceof Value.Bool bool && bool.truth();
    if (option.arity().max() == 0) {
      return Optional.of("true or false, without quotes").filter(_ -> isWord);
    }
    if (option.type() == Integer.class) {
      return Optional.of("an integer").filter(_ -> isTrue || (isWord && !isInteger(value)));
    }
    return Optional.of("a value for " + option.paramLabel()).filter(_ -> isTrue);
  }

  private static boolean isInteger(Value value) {
    try {
      Integer.parseInt(value.toString());
      return true;
    } catch (NumberFormatException _) {
      return false;
    }
  }

  /**
   * Returns the error with the place of the setting, if one has supplied the option.
   *
   * @param typed the command line without the defaults, which can also come from a recorded run
   */
  public static BadInputException located(
      BadOptionException error,
      ParseResult given,
      ParseResult typed,
      ProcessEnvironment environment) {
    String option = error.option();
    if (Flags.has(typed, option) || !Flags.has(given, option)) {
      return error;
    }
    List<String> used = given.matchedOption(option).originalStringValues();
    return ProjectSettings.defaultOf(option, environment)
        .filter(value ->
            ProjectSettings.texts(value).stream().map(Value::toString).toList().equals(used))
        .map(value -> at(value.place(), error))
        .orElse(error);
  }

  private static BadInputException at(Place place, BadInputException error) {
    return new BadInputException(
        error.diagnostics().stream().map(each -> each.withPlace(place)).toList());
  }
}
