package dev.plumb.language.function.python;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The directives of {@code strftime} and {@code strptime}, as on Linux in the locale C. */
public final class TimeFormat {

  private static final Pattern DIRECTIVE = Pattern.compile("%([-_0^]?)(.)");
  private static final Pattern PART = Pattern.compile("%(.)|\\s+|.", Pattern.DOTALL);
  private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";

  private TimeFormat() {}

  private static String expanded(String pattern) {
    return DIRECTIVE
        .matcher(pattern)
        .replaceAll(found ->
            switch (found.group(2)) {
              case "F" -> "%Y-%m-%d";
              case "T", "X" -> "%H:%M:%S";
              case "R" -> "%H:%M";
              case "r" -> "%I:%M:%S %p";
              case "D", "x" -> "%m/%d/%y";
              case "c" -> "%a %b %e %H:%M:%S %Y";
              default -> "$0";
            });
  }

  /**
   * @param zoned whether the zone is shown
   */
  public static String format(String pattern, ZonedDateTime time, boolean zoned) {
    return DIRECTIVE
        .matcher(expanded(pattern))
        .replaceAll(found -> {
          String text = field(found.group(2), time, zoned).orElse(found.group());
          return Matcher.quoteReplacement(
              switch (found.group(1)) {
                case "-" -> text.replaceFirst("^[0 ]+(?=\\d)", "");
                case "_" -> text.replaceAll("\\G0(?=\\d)", " ");
                case "0" -> text.replace(' ', '0');
                case "^" -> text.toUpperCase(Locale.ROOT);
                default -> text;
              });
        });
  }

  /** Returns the first directive that {@link #format} would print as it is. */
  public static Optional<String> unknownDirective(String pattern) {
    ZonedDateTime any = LocalDate.EPOCH.atStartOfDay(ZoneOffset.UTC);
    return DIRECTIVE
        .matcher(expanded(pattern))
        .results()
        .filter(found -> field(found.group(2), any, false).isEmpty())
        .map(MatchResult::group)
        .findFirst();
  }

  private static Optional<String> field(String letter, ZonedDateTime time, boolean zoned) {
    int weekday = time.getDayOfWeek().getValue();
    return Optional.ofNullable(
        switch (letter) {
          case "Y" -> java("u", time);
          case "y" -> java("uu", time);
          case "C" -> twoDigits(time.getYear() / 100);
          case "m" -> java("MM", time);
          case "d" -> java("dd", time);
          case "e" -> java("ppd", time);
          case "H" -> java("HH", time);
          case "k" -> java("ppH", time);
          case "I" -> java("hh", time);
          case "l" -> java("pph", time);
          case "M" -> java("mm", time);
          case "S" -> java("ss", time);
          case "f" -> java("SSSSSS", time);
          case "p" -> java("a", time);
          case "P" -> java("a", time).toLowerCase(Locale.ROOT);
          case "j" -> java("DDD", time);
          case "a" -> java("EEE", time);
          case "A" -> java("EEEE", time);
          case "b", "h" -> java("MMM", time);
          case "B" -> java("MMMM", time);
          case "z" -> zoned ? java("xx", time) : "";
          case "Z" -> zoned ? java("zzz", time).replaceFirst("^Z$", "UTC") : "";
          case "s" -> String.valueOf(time.toEpochSecond());
          case "u" -> String.valueOf(weekday);
          case "w" -> String.valueOf(weekday % 7);
          case "U" -> twoDigits((time.getDayOfYear() + 6 - weekday % 7) / 7);
          case "W" -> twoDigits((time.getDayOfYear() + 7 - weekday) / 7);
          case "V" -> twoDigits(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
          case "G" -> String.valueOf(time.get(IsoFields.WEEK_BASED_YEAR));
          case "n" -> "\n";
          case "t" -> "\t";
          case "%" -> "%";
          default -> null;
        });
  }

  private static String java(String pattern, ZonedDateTime time) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
  }

  private static String twoDigits(int number) {
    return (number < 10 ? "0" : "") + number;
  }

  public static PyDateTime parse(String text, String pattern) {
    List<String> letters = new ArrayList<>();
    StringBuilder regex = new StringBuilder();
    for (Matcher part = PART.matcher(expanded(pattern)); part.find(); ) {
      if (part.group(1) == null) {
        regex.append(part.group().isBlank() ? "\\s+" : Pattern.quote(part.group()));
      } else {
        letters.add(part.group(1));
        regex.append('(').append(accepted(part.group(1))).append(')');
      }
    }
    Matcher found = Pattern.compile(regex.toString(), Pattern.CASE_INSENSITIVE).matcher(text);
    if (!found.matches()) {
      throw PyError.failure("\"%s\" does not have the format \"%s\".".formatted(text, pattern));
    }
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i < letters.size(); i++) {
      fields.put(letters.get(i), found.group(i + 1).strip().toLowerCase(Locale.ROOT));
    }
    return assembled(fields);
  }

  private static String accepted(String letter) {
    return switch (letter) {
      case "Y" -> "\\d{4}";
      case "m", "I" -> "1[0-2]|0?[1-9]";
      case "d", "e" -> "3[01]|[12]\\d|[ 0]?[1-9]";
      case "y", "H", "M", "S" -> "\\d\\d?";
      case "j" -> "\\d{1,3}";
      case "f" -> "\\d{1,9}";
      case "p" -> "am|pm";
      case "b", "h" -> MONTHS;
      case "B" -> "(?:" + MONTHS + ")[a-z]*";
      case "a", "A" -> "[a-z]+";
      case "Z" -> "[a-z][a-z_/]*(?:[-+]\\d\\d:\\d\\d)??|[-+]\\d\\d:\\d\\d";
      case "z" -> "z|[-+]\\d\\d:?\\d\\d";
      case "%" -> "%";
      default -> throw PyError.failure("The directive %" + letter + " cannot be read.");
    };
  }

  private static PyDateTime assembled(Map<String, String> fields) {
    int shortYear = number(fields, "y", -1);
    int year =
        number(fields, "Y", shortYear < 0 ? 1900 : shortYear + (shortYear < 69 ? 2000 : 1900));
    String name =
        fields.getOrDefault("b", fields.getOrDefault("B", fields.getOrDefault("h", "jan")));
    int month = number(fields, "m", MONTHS.indexOf(name.substring(0, 3)) / 4 + 1);
    LocalDate date =
        fields.containsKey("j")
            ? LocalDate.ofYearDay(year, number(fields, "j", 1))
            : LocalDate.of(year, month, number(fields, "d", number(fields, "e", 1)));
    int hour =
        number(fields, "H", number(fields, "I", 0) % 12 + ("pm".equals(fields.get("p")) ? 12 : 0));
    boolean endOfDay = hour == 24 && number(fields, "M", 0) + number(fields, "S", 0) == 0;
    int micros = Integer.parseInt((fields.getOrDefault("f", "") + "000000").substring(0, 6));
    return new PyDateTime(
        (endOfDay
                ? date.plusDays(1).atStartOfDay()
                : date.atTime(hour, number(fields, "M", 0), number(fields, "S", 0)))
            .with(ChronoField.MICRO_OF_SECOND, micros),
        Optional.ofNullable(fields.get("z"))
            .map(zone -> ZoneOffset.of(zone.toUpperCase(Locale.ROOT))));
  }

  private static int number(Map<String, String> fields, String letter, int otherwise) {
    String digits = fields.get(letter);
    return digits == null ? otherwise : Integer.parseInt(digits);
  }
}
