package dev.plumb.value;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file mode or a change of it, in chmod's syntax: octal, or symbolic as in {@code
 * u=rw,g-w,o=,a+X}.
 *
 * @param text the mode as written
 */
public record ModeChange(String text) {

  private static final Pattern OCTAL = Pattern.compile("(0o?)?[0-7]{1,4}");
  private static final Pattern CLAUSE = Pattern.compile("([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)");
  private static final Pattern ACTION = Pattern.compile("([-+=])([ugo]|[rwxXst]*)");

  /** The umask that is assumed for clauses without u, g, o or a, such as {@code +w}. */
  private static final int UMASK = 022;

  public ModeChange {
    boolean symbolic =
        List.of(text.split(",", -1)).stream().allMatch(c -> CLAUSE.matcher(c).matches());
    if (!symbolic && !OCTAL.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "must be a mode in octal digits such as \"0644\" or in words such as \"u=rw,go=r\", but was \"%s\""
              .formatted(text));
    }
  }

  public static ModeChange of(String text) {
    return new ModeChange(text);
  }

  /** Reads a mode from YAML; a bare number is read as {@link FileMode#of(Value)} does. */
  public static ModeChange of(Value value) {
    return value instanceof Value.Num ? to(FileMode.of(value)) : of(value.toString());
  }

  public static ModeChange to(FileMode mode) {
    return new ModeChange(mode.toString());
  }

  /** Returns the resulting mode. */
  public FileMode applyTo(FileMode before, boolean directory) {
    if (OCTAL.matcher(text).matches()) {
      return FileMode.of(text);
    }
    int bits = before.bits();
    for (String clause : text.split(",")) {
      Matcher parts = CLAUSE.matcher(clause);
      if (parts.matches()) {
        boolean masked = parts.group(1).isEmpty();
        String who = masked || parts.group(1).contains("a") ? "ugo" : parts.group(1);
        Matcher action = ACTION.matcher(parts.group(2));
        while (action.find()) {
          for (int i = 0; i < who.length(); i++) {
            int meant = meant(bits, who.charAt(i), action.group(2), directory);
            bits =
                applyAction(
                    bits,
                    who.charAt(i),
                    action.group(1),
                    masked ? meant & ~UMASK : meant,
                    directory);
          }
        }
      }
    }
    return new FileMode(bits);
  }

  private static int meant(int bits, char who, String what, boolean directory) {
    int shift = shift(who);
    int meant = 0;
    for (int i = 0; i < what.length(); i++) {
      meant |=
          switch (what.charAt(i)) {
            case 'r' -> 4 << shift;
            case 'w' -> 2 << shift;
            case 'x' -> 1 << shift;
            case 'X' -> directory || (bits & 0111) != 0 ? 1 << shift : 0;
            case 's' -> who == 'o' ? 0 : special(who);
            case 't' -> who == 'o' ? special(who) : 0;
            default -> ((bits >> shift(what.charAt(i))) & 7) << shift;
          };
    }
    return meant;
  }

  private static int applyAction(int bits, char who, String sign, int meant, boolean directory) {
    return switch (sign) {
      case "+" -> bits | meant;
      case "-" -> bits & ~meant;
      // As in chmod, "=" keeps a directory's set-id bits and the sticky bit.
      default ->
          (bits & ~(7 << shift(who)) & ~(directory || who == 'o' ? 0 : special(who))) | meant;
    };
  }

  private static int special(char who) {
    return who == 'u' ? 04000 : who == 'g' ? 02000 : 01000;
  }

  private static int shift(char who) {
    return who == 'u' ? 6 : who == 'g' ? 3 : 0;
  }

  @Override
  public String toString() {
    return text;
  }

  /**
   * The mode that a copy gets.
   *
   * @param change the mode as declared; the source's when absent
   */
  public record Copied(Optional<ModeChange> change) {

    /** Reads {@code preserve}, or a mode as {@link ModeChange} does. */
    public static Copied of(Value value) {
      return new Copied(
          value.toString().equals("preserve")
              ? Optional.empty()
              : Optional.of(ModeChange.of(value)));
    }

    /** Returns the mode of a copy of a file with the given mode. */
    public ModeChange ofSource(FileMode source) {
      return change.orElseGet(() -> ModeChange.to(source));
    }
  }
}
