package dev.plumb.diagnostic;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Finds the lines that git leaves in a text that it could not merge. Not thread-safe. */
public final class ConflictMarkers {
  private static final String OURS = "<<<<<<< ";
  private static final List<String> IN_ORDER = List.of(OURS, "=======\n", ">>>>>>> ");

  private int seen;
  private int line = 1;
  private int first;
  private boolean isBinary;

  /** How much of the next marker the current line begins with; -1 if it differs. */
  private int matched;

  /** Returns the first conflict of a file's text. */
  public static List<Diagnostic> in(String file, String text) {
    ConflictMarkers markers = new ConflictMarkers();
    if (text.contains(OURS)) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      markers.read(bytes, bytes.length);
    }
    return markers.found(file);
  }

  /** Reads the next bytes of a file. */
  public void read(byte[] bytes, int length) {
    for (int i = 0; i < length && !isBinary && seen < IN_ORDER.size(); i++) {
      byte next = bytes[i];
      isBinary = next == 0;
      if (matched >= 0 && next != '\r') {
        String marker = IN_ORDER.get(seen);
        matched = next == marker.charAt(matched) ? matched + 1 : -1;
        if (matched == marker.length()) {
          first = seen++ == 0 ? line : first;
          matched = -1;
        }
      }
      if (next == '\n') {
        line++;
        matched = 0;
      }
    }
  }

  /** Returns the first conflict. It shows no line, because the file may be secret. */
  public List<Diagnostic> found(String file) {
    return seen < IN_ORDER.size()
        ? List.of()
        : List.of(
            LintRule.CONFLICT_MARKERS.mistake(
                Place.of(SourceText.hidden(file, ""), first, 1),
                "Lines %d to %d have git's markers and both sides of a conflict. Resolve it."
                    .formatted(first, line)));
  }
}
