package dev.plumb.builtin.file.line;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.value.Canonical;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What module {@code lineinfile} makes of a text; follows Ansible's module of that name. */
record LineEdit(LineInFileSpec spec) {

  /** The text with the line in it, or without. Everything else stays as it is, byte for byte. */
  String apply(String text) {
    List<String> lines = split(text);
    requireWholeNames(lines);
    return String.join("", spec.state() == Presence.PRESENT ? present(lines) : absent(lines));
  }

  boolean mayNotice(String line) {
    String own = spec.line().orElse("");
    return spec.moves()
        || own.contains("\n")
        || spec.edits().formerLine().isPresent()
        || withoutEnding(line).equals(own)
        || spec.matches(searched(line));
  }

  /** Refuses to change a line that has the search string only as a part of a longer name. */
  private void requireWholeNames(List<String> lines) {
    String name = spec.searchString().orElse("");
    if (name.isEmpty() || AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(spec.language())) {
      return;
    }
    List<String> found = lines.stream().filter(spec::matches).toList();
    // Without a line that has the whole name, it may be meant as a prefix. A part of a number is
    // not.
    Pattern whole = bounded(name, "\\w");
    Pattern meant = found.stream().anyMatch(whole.asPredicate()) ? whole : bounded(name, "\\d");
    long others =
        (spec.firstmatch() ? found : found.reversed())
            .stream()
                .limit(spec.state() == Presence.ABSENT ? found.size() : 1)
                .filter(meant.asPredicate().negate())
                .filter(line -> spec.ownLine().filter(withoutEnding(line)::equals).isEmpty())
                .count();
    if (others > 0) {
      String quoted = name.replaceAll("[\\\\.^$*+?()\\[\\]{}|]", "\\\\$0").replace("'", "''");
      throw new BadInputException(
          ProblemKind.PARTIAL_MATCH.summary(),
          "%s has \"%s\" as a part of a longer name in %d %s that the task would %s. Replace \"search_string\" by the first of these for the whole name, or by the second for each part:\n    regexp: '%7$s%6$s%8$s'\n    regexp: '%6$s'"
              .formatted(
                  spec.path(),
                  name,
                  others,
                  others == 1 ? "line" : "lines",
                  spec.state() == Presence.ABSENT ? "remove" : "replace",
                  quoted,
                  name.matches("(?s)\\w.*") ? "\\b" : "",
                  name.matches("(?s).*\\w") ? "\\b" : ""));
    }
  }

  /** Returns an expression for a text that no character of its own first or last kind continues. */
  private static Pattern bounded(String text, String kind) {
    return Pattern.compile(
        (text.matches("(?s)" + kind + ".*") ? "(?<!" + kind + ")" : "")
            + Pattern.quote(text)
            + (text.matches("(?s).*" + kind) ? "(?!" + kind + ")" : ""));
  }

  /** Returns the index of the task's former line, if the new one takes its place; else -1. */
  int formerLine(List<String> lines) {
    String former = spec.edits().formerLine().orElse(null);
    if (former == null) {
      return -1;
    }
    List<String> texts = lines.stream().map(LineEdit::withoutEnding).toList();
    return Collections.frequency(texts, former) == 1
            && !texts.contains(spec.line().orElseThrow())
            && index(lines, line -> spec.matches(searched(line))) < 0
        ? texts.indexOf(former)
        : -1;
  }

  /**
   * Returns what the task does only once: the place of a line, and a replacement that ends its
   * match.
   */
  List<Creation> creations(String text) {
    String wanted = spec.line().orElseThrow();
    boolean isPlaced = spec.insertafter().isPresent() || spec.insertbefore().isPresent();
    boolean hasPattern = spec.regexp().isPresent() || spec.searchString().isPresent();
    if (!isPlaced && !hasPattern) {
      return List.of();
    }
    List<String> lines = split(text);
    int own = indexOf(lines, List.of(wanted));
    int found = index(lines, line -> spec.matches(searched(line)));
    List<Creation> all = new ArrayList<>();
    if (isPlaced && !spec.backrefs()) {
      // Either can be edited together with the place.
      Creation placement = placement(lines, own, found);
      all.add(placement.identifiedBy(wanted));
      if (hasPattern) {
        all.add(
            placement.identifiedBy(Canonical.text(List.of(spec.regexp(), spec.searchString()))));
      }
    }
    if (own >= 0 && found >= 0 && !withoutEnding(lines.get(found)).equals(wanted)) {
      all.add(
          Creation.of(
                  "%s has the line in another place already".formatted(spec.path()),
                  true,
                  "That line stays, and the file will have it twice.")
              .identifiedBy(wanted)
              .with("regexp", spec.regexp(), Creation.Found.DIFFERENT)
              .with("search_string", spec.searchString(), Creation.Found.DIFFERENT));
    }
    List<String> after = present(lines);
    if (hasPattern && index(after, line -> spec.matches(searched(line))) < 0) {
      all.add(
          Creation.of(
                  "The task has replaced its line of %s already, and finds it no more"
                      .formatted(spec.path()),
                  found < 0 && formerLine(lines) < 0,
                  "The former line stays. Let \"regexp\" match that line too.")
              .identifiedBy(Canonical.text(List.of(spec.regexp(), spec.searchString())))
              .with("line", spec.line(), Creation.Found.sameIf(own >= 0))
              .onlyIfWitnessed());
    }
    return all;
  }

  private Creation placement(List<String> lines, int own, int found) {
    int at = found >= 0 ? found : own;
    List<String> others = new ArrayList<>(lines);
    if (at >= 0) {
      others.remove(at);
    }
    Creation.Found place = Creation.Found.sameIf(place(others) == at);
    return Creation.of(
            "%s has the line already".formatted(spec.path()),
            at >= 0 && !spec.moves(),
            "To move the line, apply the task once with \"state: absent\".")
        .with("insertafter", spec.insertafter(), place)
        .with("insertbefore", spec.insertbefore(), place)
        .with("firstmatch", spec.firstmatch(), place);
  }

  private List<String> absent(List<String> lines) {
    boolean byPattern = spec.regexp().isPresent() || spec.searchString().isPresent();
    return lines.stream()
        .filter(line ->
            byPattern
                ? !spec.matches(searched(line))
                : !withoutEnding(line).equals(spec.line().orElseThrow()))
        .toList();
  }

  private List<String> present(List<String> lines) {
    String wanted = spec.line().orElseThrow();
    // An expression would find one of several lines again, and repeat the others.
    if (wanted.contains("\n") && indexOf(lines, split(wanted)) >= 0) {
      return lines;
    }
    int found = Math.max(formerLine(lines), index(lines, line -> spec.matches(searched(line))));
    int moved = found >= 0 ? found : indexOf(lines, List.of(wanted));
    if (spec.moves() && moved >= 0) {
      List<String> others = new ArrayList<>(lines);
      others.remove(moved);
      if (place(others) != moved) {
        return insert(others, wanted);
      }
    }
    if (found >= 0) {
      String old = lines.get(found);
      String replaced =
          spec.backrefs()
              ? withoutEnding(
                  spec.regexp().orElseThrow().expand(wanted, searched(old), spec.language()))
              : wanted;
      return with(lines, found, replaced + ending(old));
    }
    boolean there = lines.stream().anyMatch(line -> withoutEnding(line).equals(wanted));
    return there || spec.backrefs() ? lines : insert(lines, wanted);
  }

  private List<String> insert(List<String> lines, String wanted) {
    // A new line ends as the first one does, so that a file from elsewhere stays of one kind.
    String end =
        lines.isEmpty() || ending(lines.getFirst()).isEmpty() ? "\n" : ending(lines.getFirst());
    int at = place(lines);
    List<String> longer = new ArrayList<>(lines);
    if (at == lines.size() && at > 0 && ending(lines.getLast()).isEmpty()) {
      longer.set(at - 1, lines.getLast() + end);
    }
    longer.add(at, wanted + end);
    return longer;
  }

  private int place(List<String> lines) {
    if (spec.insertbefore().isPresent()) {
      LinePattern before = spec.insertbefore().get();
      int found =
          before.text().equals("BOF") ? 0 : index(lines, line -> before.matches(searched(line)));
      return found < 0 ? lines.size() : found;
    }
    if (spec.insertafter().isPresent()) {
      LinePattern after = spec.insertafter().get();
      if (after.text().equals("BOF")) {
        return 0;
      }
      int found =
          after.text().equals("EOF") ? -1 : index(lines, line -> after.matches(searched(line)));
      return found < 0 ? lines.size() : found + 1;
    }
    return lines.size();
  }

  /** Of the last line that is meant, or of the first when that was asked for; -1 when none is. */
  private int index(List<String> lines, Predicate<String> meant) {
    int found = -1;
    for (int i = 0; i < lines.size(); i++) {
      if (meant.test(lines.get(i))) {
        if (spec.firstmatch()) {
          return i;
        }
        found = i;
      }
    }
    return found;
  }

  /** Returns where consecutive lines begin, whatever their line endings; -1 if they are missing. */
  static int indexOf(List<String> lines, List<String> part) {
    return Collections.indexOfSubList(
        lines.stream().map(LineEdit::withoutEnding).toList(),
        part.stream().map(LineEdit::withoutEnding).toList());
  }

  private static List<String> with(List<String> lines, int index, String line) {
    List<String> changed = new ArrayList<>(lines);
    changed.set(index, line);
    return changed;
  }

  /** Lines with their ends. */
  static List<String> split(String text) {
    List<String> lines = new ArrayList<>();
    for (int from = 0; from < text.length(); ) {
      int end = text.indexOf('\n', from);
      int next = end < 0 ? text.length() : end + 1;
      lines.add(text.substring(from, next));
      from = next;
    }
    return lines;
  }

  /** As in Ansible, a pattern such as {@code key\s} may match the end of the line. */
  private static String searched(String line) {
    return line.endsWith("\r\n") ? withoutEnding(line) + "\n" : line;
  }

  static String withoutEnding(String line) {
    return line.substring(0, line.length() - ending(line).length());
  }

  static String ending(String line) {
    return line.endsWith("\r\n") ? "\r\n" : line.endsWith("\n") ? "\n" : "";
  }
}
