package dev.plumb.tool.adopt;

import dev.plumb.tool.adopt.TemplateText.Block;
import dev.plumb.tool.adopt.TemplateText.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the place in the templates for lines that the host has added. Between two rendered lines, a
 * template can have many: before and after each tag.
 *
 * @param main the template that includes the others
 * @param render returns the result with some edits
 */
record NewLines(
    SourceMap map, TemplateText main, Function<List<TemplateEdit>, Optional<String>> render) {

  /** The lines of a template that are tried on each side. */
  private static final int REACH = 60;

  /** Whole lines, and their offset in the result. */
  record Insertion(int at, String text) {}

  private record Option(TemplateEdit edit, long rank) {}

  /** Returns the one edit that makes all of some equal insertions, as in the body of a loop. */
  Optional<TemplateEdit> forAll(List<Insertion> equal) {
    return first(options(equal.getFirst()), equal);
  }

  /**
   * Returns the edit for an insertion.
   *
   * @param forms those that give the same text: a block that ends as the one before it has several
   */
  Optional<TemplateEdit> forOne(List<Insertion> forms) {
    return first(
        forms.stream().flatMap(each -> options(each).stream()).toList(), List.of(forms.getFirst()));
  }

  private Optional<TemplateEdit> first(List<Option> options, List<Insertion> wanted) {
    StringBuilder expected = new StringBuilder(map.result);
    wanted.reversed().forEach(each -> expected.insert(each.at(), each.text()));
    return options.stream()
        .sorted(Comparator.comparingLong(Option::rank))
        .map(Option::edit)
        .distinct()
        .filter(edit ->
            render.apply(List.of(edit)).filter(text -> text.contentEquals(expected)).isPresent())
        .findFirst();
  }

  private List<Option> options(Insertion lines) {
    int before = lines.at() - 1;
    while (before >= 0 && map.owner(before).isEmpty()) {
      before--;
    }
    int after = lines.at();
    while (after < map.result.length() && map.owner(after).isEmpty()) {
      after++;
    }
    Optional<Piece> previous = map.owner(before);
    Optional<Piece> next = map.owner(after);
    TemplateText first = previous.map(Piece::file).orElse(main);
    TemplateText second = next.map(Piece::file).orElse(main);
    int from = previous.isPresent() ? map.end(before) : 0;
    int to = next.isPresent() ? map.start(after) : second.text.length();
    boolean areInOrder = first.equals(second) && from <= to;
    List<TemplateEdit> edits = new ArrayList<>();
    int last = areInOrder ? to : first.text.length();
    for (int at = from, left = REACH; at <= last && left > 0; left--) {
      add(first, at, lines, edits);
      int end = first.text.indexOf('\n', at);
      at = end >= 0 ? end + 1 : at < last ? last : last + 1;
    }
    for (int at = to, left = REACH; at >= (areInOrder ? from : 0) && left > 0; left--) {
      add(second, at, lines, edits);
      at = at == 0 ? -1 : second.text.lastIndexOf('\n', at - 2) + 1;
    }
    Optional<Block> continued = previous.map(Piece::block).filter(block -> continues(block, lines));
    return edits.stream().map(edit -> new Option(edit, rank(edit.piece(), continued))).toList();
  }

  private static void add(TemplateText file, int at, Insertion lines, List<TemplateEdit> edits) {
    // The piece with the line end before the offset shows the block in which that is.
    file.between(Math.max(0, at - 1), Math.max(1, at)).stream()
        .filter(piece -> piece.isLiteral() || at == piece.start() || at == piece.end())
        .forEach(piece -> edits.add(new TemplateEdit(piece, at, at, lines.text())));
  }

  /** Outside of loops, conditions and includes, a line depends on the fewest variables. */
  private long rank(Piece piece, Optional<Block> continued) {
    return continued.filter(block -> Objects.equals(block, piece.block())).isPresent()
        ? -1
        : piece.blocks().mapToLong(block -> block.isLoop ? 100 : 1).sum()
            + (piece.file().equals(main) ? 0 : 1);
  }

  /**
   * Returns whether lines belong to a section that a block begins, and make no sense without it.
   */
  private boolean continues(Block block, Insertion lines) {
    int start = lines.at();
    while (start > 0
        && map.owner(start - 1).stream()
            .allMatch(piece -> piece.blocks().anyMatch(block::equals))) {
      start--;
    }
    String line = lines.text().lines().findFirst().orElse("");
    return !line.isBlank()
        && !line.startsWith("[")
        && map.result
            .substring(start, lines.at())
            .lines()
            .anyMatch(each ->
                each.startsWith("[") || (!each.isBlank() && indentation(each) < indentation(line)));
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }
}
