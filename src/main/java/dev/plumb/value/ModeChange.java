package dev.plumb.value;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file mode or a change of it, in chmod's syntax: octal, or symbolic as in {@code
 * u=rw,g-w,o=,a+X}.
 *
 * @param text the mode as written
 */
public record ModeChange(String text) {

  private static final Pattern CLAUSE = Pattern.compile("([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)");

  /** The umask that is assumed for clauses without u, g, o or a, such as {@code +w}. */
  private static final int UMASK = 022;

  public ModeChange {
    if (!isOctal(text)
        && !List.of(text.split(",", -1)).stream().allMatch(c -> CLAUSE.matcher(c).matches())) {
      throw new IllegalArgumentException(
          "must be a mode in octal digits such as \"0644\" or in words such as \"u=rw,go=r\", but was \"%s\""
              .formatted(text));
    }
  }

  /** Not a regular expression: this runs for each file of a directory. */
  private static boolean isOctal(String text) {
    int start = text.startsWith("0o") ? 2 : text.length() == 5 && text.charAt(0) == '0' ? 1 : 0;
    for (int i = start; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '7') {
        return false;
      }
    }
    return text.length() > start && text.length() - start <= 4;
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
    if (isOctal(text)) {
      return FileMode.of(text);
    }
    int bits = before.bits();
    for (String clause : text.split(",")) {
      int start = nextSign(clause, 0);
      String named = clause.substring(0, start);
      String who = named.isEmpty() || named.contains("a") ? "ugo" : named;
      while (start < clause.length()) {
        int end = nextSign(clause, start + 1);
        String what = clause.substring(start + 1, end);
        for (int i = 0; i < who.length(); i++) {
          int meant = meant(bits, who.charAt(i), what, directory);
          bits =
              applyAction(
                  bits,
                  who.charAt(i),
                  clause.charAt(start),
                  named.isEmpty() ? meant & ~UMASK : meant,
                  directory);
        }
        start = end;
      }
    }
    return new FileMode(bits);
  }

  private static int nextSign(String clause, int from) {
    int at = from;
    while (at < clause.length() && "-+=".indexOf(clause.charAt(at)) < 0) {
      at++;
    }
    return at;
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

  private static int applyAction(int bits, char who, char sign, int meant, boolean directory) {
    return switch (sign) {
      case '+' -> bits | meant;
      case '-' -> bits & ~meant;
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
