package dev.plumb.language.template.function;

import dev.plumb.language.function.FunctionLibrary;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.TimeFormat;
import dev.plumb.value.Value;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Functions for dates and times. None of them reads the clock: its results would never converge.
 */
public final class TimeFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "strftime(format, [second], utc = false)",
              "Formats a time, which is given in seconds since 1970, with the directives of Python."
                  + " It uses the control machine's time zone, or UTC. The current time is"
                  + " ansible_date_time.epoch.",
              "strftime('%Y-%m-%d %H:%M', 1700000000, true)",
              "\"2023-11-14 22:13\"",
              (args, caller) -> {
                if (args.size() < 2) {
                  throw new IllegalArgumentException(
                      "It requires the seconds since 1970. For the current time of the host, write:\n    strftime('%s', ansible_date_time.epoch)"
                          .formatted(args.getFirst()));
                }
                TimeFormat.unknownDirective(args.getFirst().toString())
                    .ifPresent(unknown -> {
                      throw new IllegalArgumentException(
                          "The format has the unknown directive "
                              + unknown
                              + ". For a percent sign, write %%.");
                    });
                return caller.filter(
                    "strftime",
                    args.getFirst().toString(),
                    seconds(args.get(1)),
                    Arguments.isTrue(args, 2));
              }),
          new ExpressionFunction(
              "to_datetime(text, format = '%Y-%m-%d %H:%M:%S')",
              "Reads a time, in UTC unless it has an offset, with the directives of Python. Returns seconds since 1970.",
              "to_datetime('2023-11-14', '%Y-%m-%d')",
              "1699920000",
              (args, _) -> {
                PyDateTime read =
                    FunctionLibrary.guarded(() ->
                        TimeFormat.parse(
                            args.getFirst().toString(),
                            Arguments.text(args, 1, "%Y-%m-%d %H:%M:%S")));
                return Value.number(
                    read.local().toEpochSecond(read.offset().orElse(ZoneOffset.UTC)));
              }));

  private TimeFunctions() {}

  private static long seconds(Value value) {
    try {
      return (long) Double.parseDouble(value.toString());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("\"" + value + "\" is not a number of seconds.", e);
    }
  }
}
