package dev.plumb.tool.adopt;

import dev.plumb.tool.adopt.TemplateText.Kind;
import dev.plumb.tool.adopt.TemplateText.Piece;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which part of which template has made each character of a result. It renders the templates with
 * numbered markers, so it holds for both languages, and through loops, macros and includes.
 */
final class SourceMap {

  /** Without letters, which a filter could change, and in each encoding. */
  private static final Pattern MARKER = Pattern.compile("`\\^(\\d{1,8})\\^`");

  private enum Role {
    /** After the last visible character that a piece has in a line. */
    IN_TEXT,
    OPENS,
    CLOSES
  }

  private record Marker(Role role, Piece piece, int offset) {}

  /**
   * An offset in a literal piece that is known to be at one in the result.
   *
   * @param around the expression that has rendered the piece, such as the call of a macro
   */
  private record Anchor(Piece piece, int offset, int output, @Nullable Piece around) {}

  final String result;
  private final @Nullable Piece[] owners;
  private final int[] offsets;

  private SourceMap(String result) {
    this.result = result;
    this.owners = new Piece[result.length()];
    this.offsets = new int[result.length()];
  }

  /**
   * Returns the map, unless markers change more of the result than to appear in it.
   *
   * @param render returns the result of other texts of some files
   */
  static Optional<SourceMap> of(
      List<TemplateText> files,
      String result,
      Function<Map<TemplateText, String>, Optional<String>> render) {
    List<Marker> markers = new ArrayList<>();
    Map<TemplateText, String> marked = new HashMap<>();
    files.forEach(file -> marked.put(file, marked(file, markers)));
    return render
        .apply(marked)
        .filter(text ->
            !MARKER.matcher(result).find() && MARKER.matcher(text).replaceAll("").equals(result))
        .map(text -> new SourceMap(result).read(text, markers));
  }

  private static String marked(TemplateText file, List<Marker> markers) {
    Function<Marker, String> number =
        marker -> {
          markers.add(marker);
          return "`^" + (markers.size() - 1) + "^`";
        };
    StringBuilder text = new StringBuilder();
    for (Piece piece : file.pieces) {
      if (piece.kind() == Kind.EXPRESSION) {
        // A marker must not come between a minus sign and the space that it removes.
        String start = file.syntax.start("variable");
        String end = file.syntax.end("variable");
        boolean isJinja = file.syntax.isJinja();
        text.append(isJinja && piece.text().startsWith(start + "-") ? start + "- '' " + end : "")
            .append(number.apply(new Marker(Role.OPENS, piece, piece.start())))
            .append(piece.text())
            .append(number.apply(new Marker(Role.CLOSES, piece, piece.end())))
            .append(isJinja && piece.text().endsWith("-" + end) ? start + " '' -" + end : "");
      } else if (piece.isLiteral()) {
        int offset = piece.start();
        for (String line : LinePair.lines(piece.text())) {
          String visible = line.stripTrailing();
          text.append(visible);
          if (!visible.isEmpty()) {
            text.append(number.apply(new Marker(Role.IN_TEXT, piece, offset + visible.length())));
          }
          text.append(line, visible.length(), line.length());
          offset += line.length();
        }
      } else {
        text.append(piece.text());
      }
    }
    return text.toString();
  }

  private SourceMap read(String marked, List<Marker> markers) {
    List<Anchor> anchors = new ArrayList<>();
    Deque<Piece> open = new ArrayDeque<>();
    int output = 0;
    int copied = 0;
    for (Matcher found = MARKER.matcher(marked); found.find(); copied = found.end()) {
      Arrays.fill(owners, output, output + found.start() - copied, open.peek());
      output += found.start() - copied;
      Marker marker = markers.get(Integer.parseInt(found.group(1)));
      if (marker.role() == Role.CLOSES) {
        open.removeFirstOccurrence(marker.piece());
      }
      int beside = marker.offset() - (marker.role() == Role.CLOSES ? 0 : 1);
      for (Piece piece : marker.piece().file().between(beside, beside + 1)) {
        if (piece.isLiteral()) {
          anchors.add(new Anchor(piece, marker.offset(), output, open.peek()));
        }
      }
      if (marker.role() == Role.OPENS) {
        open.push(marker.piece());
      }
    }
    // Space that a tag removes could be taken for the space of a neighbor, so own lines come first.
    anchors.forEach(anchor -> spread(anchor, -1, true));
    anchors.forEach(anchor -> spread(anchor, 1, true));
    anchors.forEach(anchor -> spread(anchor, 1, false));
    anchors.stream()
        .filter(anchor -> !followsTag(anchor))
        .forEach(anchor -> spread(anchor, -1, false));
    findLineEnds();
    anchors.forEach(anchor -> spread(anchor, -1, false));
    return this;
  }

  /** Returns whether only the line end of a tag, which that usually removes, precedes a line. */
  private static boolean followsTag(Anchor anchor) {
    Piece piece = anchor.piece();
    return piece.file().text.lastIndexOf('\n', anchor.offset() - 1) == piece.start();
  }

  /** Assigns the characters beside an anchor to its piece, as far as they are equal. */
  private void spread(Anchor anchor, int step, boolean withinLine) {
    Piece piece = anchor.piece();
    int from = anchor.offset() + Math.min(step, 0);
    for (int at = anchor.output() + Math.min(step, 0); at >= 0 && at < owners.length; at += step) {
      if (from < piece.start() || from >= piece.end()) {
        return;
      }
      char c = piece.file().text.charAt(from);
      Piece owner = owners[at];
      boolean isOwn = piece.equals(owner) && offsets[at] == from;
      if (c != result.charAt(at)
          || (owner != null && !isOwn && !owner.equals(anchor.around()))
          || (withinLine ? c == '\n' && step < 0 : !isOwn && !Character.isWhitespace(c))) {
        return;
      }
      owners[at] = piece;
      offsets[at] = from;
      if (withinLine && c == '\n') {
        return;
      }
      from += step;
    }
  }

  /** Assigns the line ends between two tags, where a marker would keep what the tags remove. */
  private void findLineEnds() {
    for (int at = 1; at < owners.length; at++) {
      Piece before = owners[at - 1];
      if (owners[at] == null && before != null && result.charAt(at) == '\n') {
        String text = before.file().text;
        boolean isBlank = result.charAt(at - 1) == '\n';
        int found = text.indexOf(isBlank ? "\n\n" : "\n", end(at - 1) - (isBlank ? 1 : 0));
        int offset = found + (isBlank ? 1 : 0);
        for (Piece piece :
            found < 0 ? List.<Piece>of() : before.file().between(offset, offset + 1)) {
          if (piece.isLiteral() && piece.text().isBlank()) {
            owners[at] = piece;
            offsets[at] = offset;
          }
        }
      }
    }
  }

  /** Returns the piece that has made a character; empty also beyond the ends of the result. */
  Optional<Piece> owner(int at) {
    return Optional.ofNullable(at < 0 || at >= owners.length ? null : owners[at]);
  }

  /** Returns whether a character is no literal text that an edit can change. */
  boolean isValue(int at) {
    return owner(at).map(Piece::isValue).orElse(result.charAt(at) != '\n');
  }

  /** Returns where the source of a character with an owner begins. */
  int start(int at) {
    Piece owner = owner(at).orElseThrow();
    return owner.isLiteral() ? offsets[at] : owner.start();
  }

  int end(int at) {
    Piece owner = owner(at).orElseThrow();
    return owner.isLiteral() ? offsets[at] + 1 : owner.end();
  }
}
