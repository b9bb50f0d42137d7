package dev.plumb.process;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** When output has colours, by the option {@code --color}. */
public enum ColorMode {
  ALWAYS,
  /** On terminals that support them, unless NO_COLOR is set. */
  AUTO,
  NEVER;

  /**
   * Reads the mode from the arguments of the process, because errors about them have colours too.
   */
  public static ColorMode of(List<String> args) {
    ColorMode mode = AUTO;
    for (int i = 0; i < args.size(); i++) {
      String arg = args.get(i);
      if (arg.equals("--no-color")) {
        mode = NEVER;
      } else if (arg.startsWith("--color")) {
        String name =
            arg.startsWith("--color=")
                ? arg.substring("--color=".length())
                : i + 1 < args.size() ? args.get(i + 1) : "";
        mode = parse(name).orElse(mode);
      }
    }
    return mode;
  }

  public static Optional<ColorMode> parse(String name) {
    return Stream.of(values())
        .filter(mode -> mode.name().toLowerCase(Locale.ROOT).equals(name))
        .findFirst();
  }

  boolean colors(boolean terminal, Map<String, String> variables) {
    return switch (this) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AUTO ->
          terminal
              && variables.getOrDefault("NO_COLOR", "").isEmpty()
              && !variables.getOrDefault("TERM", "dumb").equals("dumb");
    };
  }
}
