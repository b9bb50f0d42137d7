package dev.plumb.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds any of many lines in a text, at a cost that does not grow with their number. A tree of
 * their beginnings selects a few candidates, and {@link EscapedText} compares those. Thread-safe.
 */
final class TextIndex {

  // A node has a branch for each letter and digit. Other characters share the remaining ones.
  private static final int QUOTE = 36;
  private static final int SPACE = 37;
  private static final int OTHERS = 38;
  private static final int BRANCHES = 51;

  private static final int ASCII = 128;

  /** Hardly any place of a text gets this far, so that few need a comparison. */
  private static final int MIN_DEPTH = 3;

  /** Limits the recursion. */
  private static final int MAX_DEPTH = 256;

  /** The encodings of one secret begin alike, and would need a node for each character. */
  private static final int MAX_IN_LEAF = 4;

  /** Immutable, so that a search needs no lock. */
  private static final class Node {
    static final Node EMPTY = new Node(new String[0], new Node[0]);

    final String[] lines;

    /** Empty in a leaf. */
    final @Nullable Node[] next;

    Node(String[] lines, @Nullable Node[] next) {
      this.lines = lines;
      this.next = next;
    }
  }

  private final Set<String> known = new HashSet<>();
  private final List<String> lines = new ArrayList<>();
  private int indexed;
  private volatile boolean isCurrent = true;
  private volatile Node root = Node.EMPTY;

  /** By ASCII character, whether a search from it can find a line. */
  private volatile boolean[] mayBegin = new boolean[ASCII];

  /** Adds a line. The tree gets it before the next search, if there is one. */
  synchronized void add(String line) {
    if (known.add(line)) {
      lines.add(line);
      isCurrent = false;
    }
  }

  boolean isEmpty() {
    return isCurrent && root.next.length == 0;
  }

  /** Returns the lines in the order of their addition, without a number of first ones. */
  synchronized List<String> linesAfter(int count) {
    return List.copyOf(lines.subList(count, lines.size()));
  }

  /** Returns where the longest line that begins at an index ends, or 0. */
  int end(String text, int from) {
    if (!isCurrent) {
      update();
    }
    // Most places of a long text end here.
    char first = text.charAt(from);
    return first < ASCII && !mayBegin[first] ? 0 : search(root, text, from, from);
  }

  private synchronized void update() {
    while (indexed < lines.size()) {
      root = with(root, lines.get(indexed++), 0);
    }
    boolean[] first = new boolean[ASCII];
    for (int c = 0; c < ASCII; c++) {
      first[c] = !EscapedText.isLiteral(c) || root.next[branch(c)] != null;
    }
    mayBegin = first;
    isCurrent = true;
  }

  private static Node with(Node node, String line, int depth) {
    boolean isLeaf = node.next.length == 0;
    boolean hasRoom = isLeaf && depth >= MIN_DEPTH && node.lines.length < MAX_IN_LEAF;
    int branch = hasRoom || depth == MAX_DEPTH ? -1 : branch(line, depth);
    if (branch < 0) {
      String[] more = Arrays.copyOf(node.lines, node.lines.length + 1);
      more[node.lines.length] = line;
      return new Node(more, node.next);
    }
    if (isLeaf) {
      Node inner = new Node(Node.EMPTY.lines, new Node[BRANCHES]);
      for (String each : node.lines) {
        inner = with(inner, each, depth);
      }
      return with(inner, line, depth);
    }
    @Nullable Node[] next = node.next.clone();
    Node child = next[branch];
    next[branch] = with(child == null ? Node.EMPTY : child, line, depth + 1);
    return new Node(node.lines, next);
  }

  /** Returns the branch of a line at a depth, or -1 at its end. Adjacent quotes count as one. */
  private static int branch(String line, int depth) {
    int at = 0;
    for (int i = 0; i < depth && at < line.length(); i++) {
      int c = line.codePointAt(at);
      at += Character.charCount(c);
      while (EscapedText.isQuote(c) && at < line.length() && EscapedText.isQuote(line.charAt(at))) {
        at++;
      }
    }
    return at < line.length() ? branch(line.codePointAt(at)) : -1;
  }

  private static int branch(int character) {
    int c = Character.toLowerCase(character);
    if (c >= 'a' && c <= 'z') {
      return 10 + c - 'a';
    }
    if (c >= '0' && c <= '9') {
      return c - '0';
    }
    if (c == ' ') {
      return SPACE;
    }
    return EscapedText.isQuote(c) ? QUOTE : OTHERS + c % (BRANCHES - OTHERS);
  }

  /**
   * @param at how far the way to the node has read; -1 if the text does not lead there
   */
  private static int search(@Nullable Node node, String text, int from, int at) {
    if (node == null || at < 0) {
      return 0;
    }
    int end = 0;
    for (String line : node.lines) {
      // A backslash before a first letter or digit belongs to the text around the line.
      if (isAlphanumeric(line.charAt(0)) == isAlphanumeric(text.charAt(from))) {
        end = Math.max(end, EscapedText.end(text, from, line));
      }
    }
    if (node.next.length == 0 || at == text.length()) {
      return end;
    }
    int c = text.codePointAt(at);
    return Math.max(
        end,
        EscapedText.isLiteral(c)
            ? search(node.next[branch(c)], text, from, at + Character.charCount(c))
            : searchEscaped(node, text, from, at));
  }

  /** Follows each character that the text can mean at an index. */
  private static int searchEscaped(Node node, String text, int from, int at) {
    int end = 0;
    if (node.next[QUOTE] != null) {
      end = search(node.next[QUOTE], text, from, EscapedText.afterQuotes(text, at));
    }
    if (node.next[SPACE] != null) {
      end = Math.max(end, search(node.next[SPACE], text, from, EscapedText.afterWrap(text, at)));
    }
    int plain = EscapedText.afterBackslashes(text, at);
    if (plain < text.length() && !EscapedText.isQuote(text.charAt(plain))) {
      int c = text.codePointAt(plain);
      end = Math.max(end, search(node.next[branch(c)], text, from, plain + Character.charCount(c)));
      if (c == 't') {
        end = Math.max(end, search(node.next[branch('\t')], text, from, plain + 1));
      }
    }
    int meant = EscapedText.unescaped(text, at);
    return meant < 0 || EscapedText.isQuote(meant)
        ? end
        : Math.max(
            end,
            search(node.next[branch(meant)], text, from, EscapedText.escaped(text, at, meant)));
  }

  private static boolean isAlphanumeric(char c) {
    return c <= 'z' && Character.isLetterOrDigit(c);
  }
}
