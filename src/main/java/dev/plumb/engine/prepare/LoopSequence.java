package dev.plumb.engine.prepare;

import dev.plumb.project.playbook.Loop;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The numbers of {@code with_sequence}: {@code start=1 end=5 stride=2 format=node%02d}, {@code
 * count=5}, or the short form {@code 1-5/2:node%02d}.
 */
final class LoopSequence {

  private static final String NUMBER = "-?(?:0x[0-9a-fA-F]+|\\d+)";
  private static final Pattern SHORT_FORM =
      Pattern.compile(
          "(?:(?<start>%1$s)-)?(?<end>%1$s)(?:/(?<stride>%1$s))?(?::(?<format>.+))?"
              .formatted(NUMBER));

  private final Loop loop;
  private final Value over;
  private final Map<String, String> given = new HashMap<>();

  private LoopSequence(Loop loop, Value over) {
    this.loop = loop;
    this.over = over;
    Matcher shortForm = SHORT_FORM.matcher(over.toString().strip());
    if (shortForm.matches()) {
      shortForm
          .namedGroups()
          .forEach((name, group) -> {
            if (shortForm.group(group) != null) {
              given.put(name, shortForm.group(group));
            }
          });
      return;
    }
    for (String word : over.toString().strip().split("\\s+")) {
      int equals = word.indexOf('=');
      if (equals < 1
          || !List.of("start", "end", "count", "stride", "format")
              .contains(word.substring(0, equals))) {
        throw Loops.invalid(
            loop, "takes start=, end= or count=, stride= and format=, but was \"" + over + "\"");
      }
      given.put(word.substring(0, equals), word.substring(equals + 1));
    }
  }

  static List<Value> items(Loop loop, Value over) {
    return new LoopSequence(loop, over).items();
  }

  private List<Value> items() {
    if (given.containsKey("count") == given.containsKey("end")) {
      throw Loops.invalid(loop, "must have either count= or end=, but was \"" + over + "\"");
    }
    long start = number("start", 1);
    long stride = number("stride", 1);
    long count = given.containsKey("count") ? number("count", 0) : count(start, stride);
    Loops.requireFew(loop, (double) count);
    List<Value> all = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      all.add(Value.text(formatted(start + i * stride)));
    }
    return all;
  }

  private long count(long start, long stride) {
    long end = number("end", 0);
    if (stride == 0) {
      return 0;
    }
    if (stride > 0 ? end < start : end > start) {
      throw Loops.invalid(
          loop,
          "counts from %d to %d, so its stride must be %s"
              .formatted(start, end, end < start ? "negative" : "positive"));
    }
    // The difference may not fit into a long.
    double rough = ((double) end - start) / stride;
    Loops.requireFew(loop, rough);
    return (end - start) / stride + 1;
  }

  private long number(String name, long absent) {
    try {
      return given.containsKey(name) ? Long.decode(decimal(given.get(name))) : absent;
    } catch (NumberFormatException e) {
      throw Loops.invalid(
          loop, "has \"%s=%s\", which is not an integer".formatted(name, given.get(name)));
    }
  }

  /** A leading zero does not make a number octal. */
  private static String decimal(String number) {
    return number.replaceFirst("^(-?)0+(?=\\d)", "$1");
  }

  private String formatted(long number) {
    String format = given.getOrDefault("format", "%d");
    if (format.replace("%%", "").indexOf('%') < 0) {
      throw Loops.invalid(loop, "has a format without a number, such as %02d: \"" + over + "\"");
    }
    if (format.matches("(?s).*%[-#+ 0,(]*+\\d{4}.*")) {
      throw Loops.invalid(loop, "has a format that is wider than 999 digits: \"" + over + "\"");
    }
    try {
      return String.format(Locale.ROOT, format, number);
    } catch (IllegalFormatException e) {
      throw Loops.invalid(loop, "has a format that cannot be used: \"" + over + "\"");
    }
  }
}
