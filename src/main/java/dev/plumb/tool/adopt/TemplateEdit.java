package dev.plumb.tool.adopt;

import dev.plumb.tool.adopt.TemplateText.Kind;
import dev.plumb.tool.adopt.TemplateText.Piece;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts the host's text in place of a range of a template.
 *
 * @param piece the one in or beside which the range begins
 */
record TemplateEdit(Piece piece, int from, int to, String text) {

  /**
   * Returns the edited texts; empty if edits overlap, or if the host's text would become code. That
   * must not even be rendered, because a template can run commands.
   */
  static Optional<Map<TemplateText, String>> apply(Collection<TemplateEdit> edits) {
    Map<TemplateText, String> texts = new HashMap<>();
    for (TemplateText file : edits.stream().map(edit -> edit.piece.file()).distinct().toList()) {
      StringBuilder text = new StringBuilder();
      int copied = 0;
      for (TemplateEdit edit : inOrder(edits, file)) {
        if (edit.from < copied) {
          return Optional.empty();
        }
        text.append(file.text, copied, edit.from)
            .append(edit.piece.kind() == Kind.RAW ? edit.text : file.syntax.escape(edit.text));
        copied = edit.to;
      }
      String version = text.append(file.text, copied, file.text.length()).toString();
      if (file.gainsCodeIn(version)
          || edits.stream()
              .anyMatch(edit ->
                  edit.piece.kind() == Kind.RAW
                      && edit.text.matches("(?is).*(endraw|noparse).*"))) {
        return Optional.empty();
      }
      texts.put(file, version);
    }
    return Optional.of(texts);
  }

  /** Each round of a loop gives the same edit. A new line comes before an edit of the next one. */
  private static List<TemplateEdit> inOrder(Collection<TemplateEdit> edits, TemplateText file) {
    return edits.stream()
        .filter(edit -> edit.piece.file().equals(file))
        .distinct()
        .sorted(Comparator.comparingInt(TemplateEdit::from).thenComparingInt(TemplateEdit::to))
        .toList();
  }
}
