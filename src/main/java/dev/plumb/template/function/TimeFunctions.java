package dev.plumb.template.function;

import dev.plumb.value.Value;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Functions for dates and times. None of them reads the clock: its results would never converge.
 */
public final class TimeFunctions {

  private static final Pattern PART = Pattern.compile("%(.?)|[^%]+", Pattern.DOTALL);

  /** Python's directives and the patterns of {@link DateTimeFormatter}. */
  private static final Map<String, String> DIRECTIVES =
      Map.ofEntries(
          Map.entry("Y", "uuuu"),
          Map.entry("y", "uu"),
          Map.entry("m", "MM"),
          Map.entry("d", "dd"),
          Map.entry("H", "HH"),
          Map.entry("I", "hh"),
          Map.entry("M", "mm"),
          Map.entry("S", "ss"),
          Map.entry("f", "SSSSSS"),
          Map.entry("p", "a"),
          Map.entry("j", "DDD"),
          Map.entry("a", "EEE"),
          Map.entry("A", "EEEE"),
          Map.entry("b", "MMM"),
          Map.entry("B", "MMMM"),
          Map.entry("z", "xx"),
          Map.entry("Z", "zzz"),
          Map.entry("F", "uuuu-MM-dd"),
          Map.entry("T", "HH:mm:ss"),
          Map.entry("%", "'%'"));

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "strftime(format, [second], utc = false)",
              "Formats a time, which is given in seconds since 1970, with the directives of Python."
                  + " It uses the control machine's time zone, or UTC. The current time is"
                  + " ansible_date_time.epoch.",
              "strftime('%Y-%m-%d %H:%M', 1700000000, true)",
              "\"2023-11-14 22:13\"",
              (args, _) -> {
                if (args.size() < 2) {
                  throw new IllegalArgumentException(
                      "It requires the seconds since 1970. For the current time of the host, write:\n    strftime('%s', ansible_date_time.epoch)"
                          .formatted(args.getFirst()));
                }
                ZoneId zone = Arguments.isTrue(args, 2) ? ZoneOffset.UTC : ZoneId.systemDefault();
                return Value.text(
                    formatter(args.getFirst().toString())
                        .format(Instant.ofEpochSecond(seconds(args.get(1))).atZone(zone)));
              }),
          new ExpressionFunction(
              "to_datetime(text, format = '%Y-%m-%d %H:%M:%S')",
              "Reads a time in UTC, with the directives of Python. Returns seconds since 1970.",
              "to_datetime('2023-11-14', '%Y-%m-%d')",
              "1699920000",
              (args, _) -> {
                String text = args.getFirst().toString();
                String format =
                    Arguments.at(args, 1).map(Value::toString).orElse("%Y-%m-%d %H:%M:%S");
                try {
                  // Python also accepts single digits: 1 Jan 2020.
                  String padded = text.replaceAll("(?<!\\d)\\d(?!\\d)", "0$0");
                  return Value.number(
                      LocalDateTime.parse(padded, formatter(format)).toEpochSecond(ZoneOffset.UTC));
                } catch (DateTimeException e) {
                  throw new IllegalArgumentException(
                      "\"%s\" has not the format \"%s\".".formatted(text, format), e);
                }
              }));

  private TimeFunctions() {}

  private static long seconds(Value value) {
    try {
      return (long) Double.parseDouble(value.toString());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("\"" + value + "\" is not a number of seconds.", e);
    }
  }

  private static DateTimeFormatter formatter(String format) {
    DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder();
    Matcher part = PART.matcher(format);
    while (part.find()) {
      if (part.group(1) == null) {
        builder.appendLiteral(part.group());
      } else if (DIRECTIVES.containsKey(part.group(1))) {
        builder.appendPattern(DIRECTIVES.get(part.group(1)));
      } else {
        throw new IllegalArgumentException(
            "The format \"%s\" has an unknown directive. Known are: %%%s"
                .formatted(format, String.join(", %", new TreeSet<>(DIRECTIVES.keySet()))));
      }
    }
    if (!format.matches("(?s).*%[HIT].*")) {
      builder.parseDefaulting(ChronoField.HOUR_OF_DAY, 0);
    }
    return builder.toFormatter(Locale.ENGLISH);
  }
}
