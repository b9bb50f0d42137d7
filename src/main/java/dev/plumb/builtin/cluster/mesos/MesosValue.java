package dev.plumb.builtin.cluster.mesos;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values of flags as Mesos compares them: 60secs is 1mins, and an attribute 2 is 2.0. */
final class MesosValue {

  private static final Pattern QUANTITY = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)([a-zA-Z]*)");

  /** Nanoseconds and bytes. */
  private static final Map<String, Double> UNITS =
      Map.ofEntries(
          Map.entry("", 1.0),
          Map.entry("ns", 1.0),
          Map.entry("us", 1e3),
          Map.entry("ms", 1e6),
          Map.entry("secs", 1e9),
          Map.entry("mins", 60e9),
          Map.entry("hrs", 3600e9),
          Map.entry("days", 86_400e9),
          Map.entry("weeks", 604_800e9),
          Map.entry("B", 1.0),
          Map.entry("KB", 0x1p10),
          Map.entry("MB", 0x1p20),
          Map.entry("GB", 0x1p30),
          Map.entry("TB", 0x1p40));

  private MesosValue() {}

  /** Returns whether two values of a flag are equal. Attributes and resources are unordered. */
  static boolean same(String flag, String one, String other) {
    return Set.of("attributes", "resources").contains(flag)
        ? pairs(one).equals(pairs(other))
        : canonical(one).equals(canonical(other));
  }

  private static Set<String> pairs(String text) {
    return Arrays.stream(text.split(";"))
        .map(pair -> pair.split(":", 2))
        .map(pair -> pair[0] + ":" + canonical(pair[pair.length - 1]))
        .collect(Collectors.toSet());
  }

  /** Mesos prints 15 digits of a number; the result has fewer. */
  private static String canonical(String value) {
    Matcher quantity = QUANTITY.matcher(value);
    return quantity.matches() && UNITS.containsKey(quantity.group(2))
        ? "%.12g".formatted(Double.parseDouble(quantity.group(1)) * UNITS.get(quantity.group(2)))
        : value.replace(" ", "");
  }
}
