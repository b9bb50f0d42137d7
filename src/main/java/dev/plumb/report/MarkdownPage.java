package dev.plumb.report;

import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The parts of a report in Markdown, which it fits into a number of characters. */
final class MarkdownPage {

  private static final String NOTE = "\n**Truncated:** %s here. SHA-256 of the full report: %s\n";
  private static final int NOTE_LENGTH = 180;

  /** A part of the page. */
  interface Part {
    /**
     * @param details cuts diffs, messages and tables
     * @param repeats cuts the results of one task, such as the items of a loop
     */
    String text(Shortening details, Shortening repeats);
  }

  private final List<Part> head = new ArrayList<>();
  private final List<Part> entries = new ArrayList<>();

  void begin(Part part) {
    head.add(part);
  }

  void add(Part entry) {
    entries.add(entry);
  }

  /**
   * Shortens the details first, then the names of changes, then the lists of a task's results, and
   * leaves out the last entries only after that.
   */
  String within(int limit) {
    String whole = text(Shortening.NONE, Shortening.NONE);
    if (whole.length() <= limit) {
      return whole;
    }
    String digest = Bytes.utf8(whole).sha256().hex();
    int room = limit - NOTE_LENGTH;
    Shortening all = new Shortening(0);
    if (text(all, all).length() <= room) {
      boolean namesAll = text(all, Shortening.NONE).length() <= room;
      boolean namesFit = text(all.keepingNames(true), Shortening.NONE).length() <= room;
      Function<Shortening, String> page =
          cut -> text(cut.keepingNames(namesFit), namesAll ? Shortening.NONE : cut);
      return page.apply(Shortening.mildest(room, cut -> page.apply(cut).length() <= room))
          + NOTE.formatted("the longest details are shortened", digest);
    }
    StringBuilder page = new StringBuilder(join(head, all, all));
    if (page.length() > room) {
      page.setLength(page.lastIndexOf("\n", room) + 1);
    }
    int shown = 0;
    while (shown < entries.size()
        && page.length() + entries.get(shown).text(all, all).length() <= room) {
      page.append(entries.get(shown++).text(all, all));
    }
    return page
        + NOTE.formatted(
            "%d of %d entries are missing".formatted(entries.size() - shown, entries.size()),
            digest);
  }

  private String text(Shortening details, Shortening repeats) {
    return join(head, details, repeats) + join(entries, details, repeats);
  }

  static String join(List<Part> parts, Shortening details, Shortening repeats) {
    return parts.stream().map(part -> part.text(details, repeats)).collect(Collectors.joining());
  }

  /** Returns one part for similar ones, of which at least the first stays. */
  static Part repeated(List<Part> parts) {
    return (details, repeats) -> {
      StringBuilder text = new StringBuilder();
      int shown = 0;
      while (shown < parts.size() && text.length() <= repeats.most()) {
        text.append(parts.get(shown++).text(details, repeats));
      }
      return text
          + (shown == parts.size() ? "" : "\n<p>and " + (parts.size() - shown) + " more</p>\n");
    };
  }
}
