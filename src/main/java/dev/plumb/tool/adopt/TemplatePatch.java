package dev.plumb.tool.adopt;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import dev.plumb.change.TextDiff;
import dev.plumb.tool.adopt.NewLines.Insertion;
import dev.plumb.tool.adopt.TemplateText.Block;
import dev.plumb.tool.adopt.TemplateText.Kind;
import dev.plumb.tool.adopt.TemplateText.Piece;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries the differences between a rendered text and the host's into the literal text of the
 * templates. It refuses what a variable decides: an expression never becomes a constant.
 */
final class TemplatePatch {

  /** Each added line may need some renderings. */
  private static final int MAX_DIFFERENCES = 500;

  private static final int MAX_SHIFT = 20;

  /** Words the places of a refusal. */
  interface Places {
    /** Returns a line of a template as {@code FILE:LINE}. */
    String of(TemplateText file, int offset);

    /** Returns sentences that name the variables of some code, and where they are set. */
    String variables(String code, Piece around);
  }

  private final SourceMap map;
  private final TemplateText main;
  private final Function<Map<TemplateText, String>, Optional<String>> render;
  private final Places places;
  private final Predicate<String> hasSecret;
  private final List<String> lines;

  /** The offset of each line in the result, and its length. */
  private final int[] starts;

  private final List<TemplateEdit> edits = new ArrayList<>();

  /** Text within a line can precede or follow a condition that renders nothing there. */
  private final IdentityHashMap<TemplateEdit, List<TemplateEdit>> bothSides =
      new IdentityHashMap<>();

  private final List<List<Insertion>> insertions = new ArrayList<>();
  private final Set<Block> renderedBlocks;

  /** The characters of the lines that the host has removed, or has made comments. */
  private final BitSet deleted = new BitSet();

  /** The lines with values that the host has edited or removed, and its lines without any. */
  private final List<Integer> withValues = new ArrayList<>();

  private final List<String> constants = new ArrayList<>();

  /**
   * @param render returns the result of other texts of some files
   */
  TemplatePatch(
      SourceMap map,
      TemplateText main,
      Function<Map<TemplateText, String>, Optional<String>> render,
      Places places,
      Predicate<String> hasSecret) {
    this.map = map;
    this.main = main;
    this.render = render;
    this.places = places;
    this.hasSecret = hasSecret;
    this.lines = LinePair.lines(map.result);
    this.renderedBlocks =
        IntStream.range(0, map.result.length())
            .mapToObj(map::owner)
            .flatMap(Optional::stream)
            .distinct()
            .flatMap(Piece::blocks)
            .collect(Collectors.toSet());
    this.starts = new int[lines.size() + 1];
    for (int i = 0; i < lines.size(); i++) {
      starts[i + 1] = starts[i] + lines.get(i).length();
    }
  }

  /** Returns the texts of the templates that give a text. */
  Map<TemplateText, String> toward(String wanted) {
    List<AbstractDelta<String>> deltas = deltas(wanted);
    for (int i = 0; i < deltas.size(); i++) {
      AbstractDelta<String> delta = deltas.get(i);
      compare(
          delta.getSource().getPosition(),
          delta.getSource().size(),
          delta.getTarget().getLines(),
          i == 0 ? 0 : deltas.get(i - 1).getSource().last() + 2,
          i + 1 < deltas.size() ? deltas.get(i + 1).getSource().getPosition() - 1 : lines.size());
    }
    for (int line : withValues) {
      // The line was moved, or its former text has become a comment.
      LinePair pair = pair(line);
      List<String> literals = pair.literals();
      boolean isGone = deleted.get(starts[line]);
      if (constants.stream()
          .anyMatch(
              other -> LinePair.fits(literals, other) || (isGone && pair.isSetAgainBy(other)))) {
        throw changedValue(line, 0);
      }
    }
    refuseNewSecret();
    refuseEmptiedBlocks();
    placeInsertions();
    return Stream.of(edits, onOneSide(List::getFirst), onOneSide(List::getLast))
        .distinct()
        .flatMap(some -> TemplateEdit.apply(some).stream())
        .filter(texts -> render.apply(texts).filter(wanted::equals).isPresent())
        .findFirst()
        .orElseThrow(() ->
            notRendered(
                edits.stream().map(TemplateEdit::piece).toList(),
                deltas.getFirst().getSource().getPosition()));
  }

  private List<TemplateEdit> onOneSide(Function<List<TemplateEdit>, TemplateEdit> side) {
    return edits.stream()
        .map(edit -> side.apply(bothSides.getOrDefault(edit, List.of(edit))))
        .toList();
  }

  private List<AbstractDelta<String>> deltas(String wanted) {
    // That comparison ends early if it would take long.
    List<String> diff = TextDiff.unified("", map.result, wanted);
    if (diff.size() == 3
        || diff.stream().filter(line -> !line.startsWith(" ")).count() > MAX_DIFFERENCES) {
      throw new NotAdoptableException(
          "More than %d lines differ. Edit %s.".formatted(MAX_DIFFERENCES, places.of(main, 0)));
    }
    return DiffUtils.diff(lines, LinePair.lines(wanted)).getDeltas();
  }

  /**
   * Finds the edits for lines that the host has replaced.
   *
   * @param low the first of the lines around them that the host has kept
   */
  private void compare(int first, int count, List<String> others, int low, int high) {
    int end = first + count;
    refuseOtherBranch(first, end, others);
    if (count == 0) {
      insert(first, others, low, high);
    } else if (others.isEmpty()) {
      int from = bestShift(first, count, low, high);
      IntStream.range(from, from + count).forEach(this::delete);
    } else {
      int line = first;
      int other = 0;
      for (int at = first; at < end; at++) {
        LinePair pair = pair(at);
        int match = other;
        while (match < others.size()
            && !(pair.resembles(others.get(match))
                && pair.keptValues(others.get(match)) == pair.values().size())) {
          match++;
        }
        if (match < others.size()) {
          replace(line, at, others.subList(other, match));
          change(at, others.get(match));
          line = at + 1;
          other = match + 1;
        }
      }
      replace(line, end, others.subList(other, others.size()));
    }
  }

  /** Replaces lines by others that do not resemble them. */
  private void replace(int from, int to, List<String> others) {
    for (int line = from; line < to; line++) {
      LinePair pair = pair(line);
      if (!pair.values().isEmpty() && !others.isEmpty()) {
        int kept = pair.keptValues(others.stream().filter(pair::resembles).findFirst().orElse(""));
        throw changedValue(line, Math.min(kept, pair.values().size() - 1));
      }
      if (line - from < others.size()) {
        change(line, others.get(line - from));
      } else {
        delete(line);
      }
    }
    if (others.size() > to - from) {
      insert(to, others.subList(to - from, others.size()), to, to);
    }
  }

  private LinePair pair(int line) {
    List<LinePair.Span> values = new ArrayList<>();
    for (int at = starts[line]; at < starts[line + 1]; ) {
      int from = at;
      while (at < starts[line + 1] && map.isValue(at) && (at == from || !beginsOption(at))) {
        at++;
      }
      if (at > from) {
        boolean isList =
            (!beginsOption(from) && map.result.substring(from, at).strip().matches("(?s).*\\s.*"))
                || map.owner(at - 1)
                    .filter(piece -> piece.code().matches("(?s).*\\b(join|for|list)\\b.*"))
                    .isPresent();
        values.add(
            new LinePair.Span(from - starts[line], at - starts[line], isList, beginsOption(from)));
      } else {
        at++;
      }
    }
    return new LinePair(lines.get(line), values);
  }

  /** Returns whether a condition within a line adds words from here on, with their space. */
  private boolean beginsOption(int at) {
    Optional<Piece> owner = map.owner(at);
    return map.result.charAt(at) == ' '
        && owner.filter(Piece::isOptional).isPresent()
        && !owner.equals(map.owner(at - 1))
        && (owner.get().kind() == Kind.EXPRESSION
            || map.start(at) == Objects.requireNonNull(owner.get().block()).start);
  }

  private void change(int line, String other) {
    LinePair pair = pair(line);
    if (pair.values().isEmpty()) {
      constants.add(other);
    } else {
      withValues.add(line);
    }
    if (pair.isCommentedOutIn(other)) {
      deleted.set(starts[line], starts[line + 1]);
    }
    // An opener must be escaped as a whole.
    boolean wholeWords =
        map.owner(starts[line]).map(Piece::file).orElse(main).syntax.openers().stream()
            .anyMatch(other::contains);
    for (LinePair.Difference each : pair.differences(other, wholeWords).orElseThrow()) {
      int from = starts[line] + each.from();
      int to = starts[line] + each.to();
      refuseSilentValue(line, from, to, each.text());
      if (from < to) {
        cut(line, from, to, each.text());
      } else {
        addInsertion(line, from, each.text());
      }
    }
  }

  /** Adds the edit for text within a line. It goes beside literal text, if there is any. */
  private void addInsertion(int line, int at, String text) {
    Optional<Piece> before = map.owner(at - 1).filter(_ -> at > starts[line]);
    Optional<Piece> after = map.owner(at).filter(_ -> at < starts[line + 1]);
    List<TemplateEdit> sides = new ArrayList<>();
    before.ifPresent(
        piece -> sides.add(new TemplateEdit(piece, map.end(at - 1), map.end(at - 1), text)));
    after.ifPresent(
        piece -> sides.add(new TemplateEdit(piece, map.start(at), map.start(at), text)));
    if (sides.isEmpty()) {
      throw notRendered(List.of(), line);
    }
    Piece first = sides.getFirst().piece();
    sides.removeIf(edit -> edit.piece().blocks().anyMatch(block -> block.isInline));
    if (sides.isEmpty()) {
      throw changedValue(first, first.code());
    }
    TemplateEdit usual = sides.getFirst().piece().isValue() ? sides.getLast() : sides.getFirst();
    edits.add(usual);
    bothSides.put(usual, sides);
  }

  /** Removes the sources of some characters. The tags between them stay. */
  private void cut(int line, int from, int to, String replacement) {
    String text = replacement;
    for (int at = from; at < to; ) {
      Piece piece = map.owner(at).orElseThrow(() -> notRendered(List.of(), line));
      int start = map.start(at);
      int end = map.end(at);
      do {
        end = Math.max(end, map.end(at++));
      } while (at < to
          && map.owner(at).equals(Optional.of(piece))
          && (!piece.isLiteral() || map.start(at) == end));
      edits.add(new TemplateEdit(piece, start, end, text));
      text = "";
    }
  }

  private void delete(int line) {
    LinePair pair = pair(line);
    int from = starts[line];
    int to = starts[line + 1];
    if (!pair.values().isEmpty()) {
      // Only a line that names its value can go with it.
      if (!LinePair.fits(pair.literals(), pair.line())
          || isWithinValue(from)
          || isWithinValue(to)
          || IntStream.range(from, to)
              .anyMatch(at ->
                  map.isValue(at)
                      && map.owner(at).stream()
                          .allMatch(piece -> piece.blocks().anyMatch(block -> block.isInline)))) {
        throw changedValue(line, 0);
      }
      withValues.add(line);
    }
    refuseSilentValue(line, from, to, "");
    cut(line, from, to, "");
    deleted.set(from, to);
  }

  private boolean isWithinValue(int at) {
    return map.owner(at).filter(Piece::isValue).isPresent()
        && map.owner(at).equals(map.owner(at - 1));
  }

  /** A deleted block that ends as its neighbor has several positions. Prefers one without tags. */
  private int bestShift(int first, int count, int low, int high) {
    int from = first;
    while (from > low
        && first - from < MAX_SHIFT
        && lines.get(from - 1).equals(lines.get(from + count - 1))) {
      from--;
    }
    while (true) {
      Set<Optional<Block>> blocks = new HashSet<>();
      IntStream.range(starts[from], starts[from + count])
          .forEach(at -> blocks.add(map.owner(at).map(Piece::block)));
      if (blocks.size() == 1) {
        return from;
      }
      if (from + count >= high
          || from - first > MAX_SHIFT
          || !lines.get(from).equals(lines.get(from + count))) {
        return first;
      }
      from++;
    }
  }

  private void insert(int line, List<String> others, int low, int high) {
    if (isWithinValue(starts[line])) {
      Piece piece = map.owner(starts[line]).orElseThrow();
      throw changedValue(piece, piece.code());
    }
    constants.addAll(others);
    List<Insertion> forms =
        new ArrayList<>(List.of(new Insertion(starts[line], String.join("", others))));
    List<String> shifted = new ArrayList<>(others);
    for (int at = line;
        at > Math.max(low, line - MAX_SHIFT) && lines.get(at - 1).equals(shifted.getLast());
        at--) {
      shifted.addFirst(shifted.removeLast());
      forms.add(new Insertion(starts[at - 1], String.join("", shifted)));
    }
    shifted = new ArrayList<>(others);
    for (int at = line;
        at < Math.min(high, line + MAX_SHIFT) && lines.get(at).equals(shifted.getFirst());
        at++) {
      shifted.addLast(shifted.removeFirst());
      forms.add(new Insertion(starts[at + 1], String.join("", shifted)));
    }
    insertions.add(forms);
  }

  private void placeInsertions() {
    NewLines finder = new NewLines(map, main, some -> TemplateEdit.apply(some).flatMap(render));
    Map<String, List<List<Insertion>>> byText =
        insertions.stream()
            .collect(
                Collectors.groupingBy(
                    forms -> forms.getFirst().text(), LinkedHashMap::new, Collectors.toList()));
    List<TemplateEdit> added = new ArrayList<>();
    for (List<List<Insertion>> equal : byText.values()) {
      Optional<TemplateEdit> common =
          equal.size() > 1
              ? finder.forAll(equal.stream().map(List::getFirst).toList())
              : Optional.empty();
      common.ifPresent(added::add);
      for (List<Insertion> forms : common.isPresent() ? List.<List<Insertion>>of() : equal) {
        int at = forms.getFirst().at();
        added.add(
            finder
                .forOne(forms)
                .orElseThrow(
                    () -> notRendered(map.owner(Math.max(0, at - 1)).stream().toList(), 0)));
      }
    }
    // At one offset, new lines precede the edit of a line, but follow the end that the last one
    // gets.
    edits.addAll(map.result.endsWith("\n") ? 0 : edits.size(), added);
  }

  /** Refuses an edit where a value or a condition has rendered nothing, and may give the text. */
  private void refuseSilentValue(int line, int from, int to, String text) {
    int first = Math.max(from - 1, starts[line]);
    int last = Math.min(to, starts[line + 1] - 1);
    Set<Piece> rendered = new HashSet<>();
    IntStream.rangeClosed(first, last).forEach(at -> map.owner(at).ifPresent(rendered::add));
    if (map.owner(first).isEmpty()) {
      return;
    }
    TemplateText file = map.owner(first).get().file();
    int start =
        first < from ? map.end(first) : file.text.lastIndexOf('\n', map.start(first) - 1) + 1;
    int end =
        map.owner(last).filter(piece -> piece.file().equals(file)).isPresent()
            ? map.start(last)
            : file.text.indexOf('\n', start);
    for (Piece piece : file.between(start, end)) {
      boolean isWithin =
          from < to
              && map.owner(from).isPresent()
              && map.owner(to - 1).isPresent()
              && piece.start() >= map.start(from)
              && piece.end() <= map.end(to - 1);
      if (piece.isValue()
          && !rendered.contains(piece)
          && (isWithin || (text.isEmpty() && to == starts[line + 1]) || piece.mayYield(text))) {
        throw changedValue(piece, piece.code());
      }
    }
  }

  /** Refuses lines that the template already has at this place, under a condition that is false. */
  private void refuseOtherBranch(int first, int end, List<String> others) {
    List<Integer> around =
        IntStream.rangeClosed(first, end).mapToObj(line -> starts[line]).toList();
    for (int at : around) {
      Optional<Piece> before = map.owner(at - 1);
      Optional<Piece> after = map.owner(at);
      TemplateText file = before.or(() -> after).map(Piece::file).orElse(main);
      int from = before.isPresent() ? map.end(at - 1) : 0;
      int to =
          after.filter(piece -> piece.file().equals(file)).isPresent()
              ? map.start(at)
              : file.text.length();
      if ((before.isEmpty() && at > 0) || to <= from) {
        continue;
      }
      List<String> literals = new ArrayList<>(List.of(""));
      for (Piece piece : file.between(from, to)) {
        if (piece.kind() == Kind.EXPRESSION) {
          literals.add("");
        } else if (piece.isLiteral()) {
          for (String part :
              LinePair.lines(
                  file.text.substring(Math.max(from, piece.start()), Math.min(to, piece.end())))) {
            literals.add(literals.removeLast() + part);
            if (part.endsWith("\n")) {
              List<String> line = List.copyOf(literals);
              if (piece.block() != null
                  && !renderedBlocks.contains(piece.block())
                  && others.stream().anyMatch(other -> LinePair.fits(line, other))) {
                throw otherBlock(
                    piece, "The template has the host's line in a block that it does not render");
              }
              literals = new ArrayList<>(List.of(""));
            }
          }
        }
      }
    }
  }

  /** Refuses a new line that replaces one with a known secret, or that has the form of one. */
  private void refuseNewSecret() {
    for (int line = 0; line < lines.size() && !constants.isEmpty(); line++) {
      if (!hasSecret.test(lines.get(line))) {
        continue;
      }
      List<String> literals = pair(line).literals();
      List<Piece> values =
          IntStream.range(starts[line], starts[line + 1])
              .mapToObj(map::owner)
              .flatMap(Optional::stream)
              .filter(Piece::isValue)
              .distinct()
              .toList();
      boolean isItem = values.stream().flatMap(Piece::blocks).anyMatch(block -> block.isLoop);
      Predicate<String> isAlike =
          other -> isItem ? LinePair.hasForm(literals, other) : LinePair.fits(literals, other);
      if (!values.isEmpty()
          && (deleted.get(starts[line]) || constants.stream().anyMatch(isAlike))) {
        Piece first = values.getFirst();
        throw new NotAdoptableException(
            "A new line has what may be a secret, like the one at %s.%s"
                .formatted(
                    places.of(first.file(), first.start()),
                    places.variables(
                        values.stream().map(Piece::code).collect(Collectors.joining(" ")), first)));
      }
    }
  }

  /** Refuses to delete all that a loop or a condition renders. */
  private void refuseEmptiedBlocks() {
    Set<Piece> kept = new HashSet<>();
    for (int at = 0; at < map.result.length(); at++) {
      if (!deleted.get(at) && !Character.isWhitespace(map.result.charAt(at))) {
        map.owner(at).ifPresent(kept::add);
      }
    }
    Set<Block> remaining = kept.stream().flatMap(Piece::blocks).collect(Collectors.toSet());
    for (int at = deleted.nextSetBit(0); at >= 0; at = deleted.nextSetBit(at + 1)) {
      Piece piece = map.owner(at).orElseThrow();
      if (piece.block() != null
          && !remaining.contains(piece.block())
          && !Character.isWhitespace(map.result.charAt(at))) {
        throw otherBlock(piece, "The host has removed or commented out all lines of a block");
      }
    }
  }

  private NotAdoptableException otherBlock(Piece piece, String problem) {
    String code = piece.blocks().map(block -> block.code).collect(Collectors.joining(" "));
    return new NotAdoptableException(
        "%s, at %s.%s"
            .formatted(
                problem,
                places.of(piece.file(), Objects.requireNonNull(piece.block()).start),
                places.variables(code, piece)));
  }

  private NotAdoptableException changedValue(int line, int index) {
    LinePair.Span span = pair(line).values().get(index);
    List<Piece> pieces =
        IntStream.range(starts[line] + span.from(), starts[line] + span.to())
            .mapToObj(map::owner)
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    return pieces.isEmpty()
        ? notRendered(List.of(), line)
        : changedValue(
            pieces.getFirst(), pieces.stream().map(Piece::code).collect(Collectors.joining(" ")));
  }

  private NotAdoptableException changedValue(Piece piece, String code) {
    return new NotAdoptableException(
        "The host has another value than the one at %s.%s"
            .formatted(places.of(piece.file(), piece.start()), places.variables(code, piece)));
  }

  /**
   * @param edited the pieces that plumb has tried to edit
   */
  private NotAdoptableException notRendered(List<Piece> edited, int line) {
    for (Piece piece : edited) {
      if (piece.blocks().anyMatch(block -> block.isLoop)) {
        return otherBlock(piece, "The host differs in only some items of a loop");
      }
    }
    int at = starts[line];
    String place =
        edited.isEmpty()
            ? map.owner(at)
                .map(piece -> places.of(piece.file(), map.start(at)))
                .orElse(places.of(main, 0))
            : places.of(edited.getFirst().file(), edited.getFirst().start());
    return new NotAdoptableException(
        "No edit of literal text gives the host's file. Edit " + place + ".");
  }
}
