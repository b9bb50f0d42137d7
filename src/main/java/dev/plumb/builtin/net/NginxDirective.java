package dev.plumb.builtin.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directive of nginx's configuration.
 *
 * @param words its name, and its arguments without their quotes
 */
record NginxDirective(List<String> words, List<NginxDirective> block) {

  private static final int MAX_DEPTH = 50;

  String name() {
    return words.isEmpty() ? "" : words.getFirst();
  }

  List<String> arguments() {
    return words.subList(Math.min(1, words.size()), words.size());
  }

  Stream<NginxDirective> all(String name) {
    return block.stream().filter(each -> each.name().equals(name));
  }

  /** Returns those of its block, at any depth. */
  Stream<NginxDirective> below() {
    return block.stream().flatMap(each -> Stream.concat(Stream.of(each), each.below()));
  }

  /** Reads a file as ngx_conf_read_token does. What is malformed ends it, or is left out. */
  static List<NginxDirective> parse(String text) {
    Deque<List<NginxDirective>> open = new ArrayDeque<>(List.of(new ArrayList<>()));
    List<String> words = new ArrayList<>();
    int at = 0;
    while (at < text.length() && open.size() < MAX_DEPTH) {
      char next = text.charAt(at);
      if (next == '#') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (next == ';' || next == '{') {
        List<NginxDirective> block = new ArrayList<>();
        open.getLast().add(new NginxDirective(List.copyOf(words), block));
        if (next == '{') {
          open.add(block);
        }
        // The block of the module for Lua has another syntax.
        at =
            next == '{' && !words.isEmpty() && words.getFirst().endsWith("_by_lua_block")
                ? endOfCode(text, at)
                : at + 1;
        words.clear();
      } else if (next == '}') {
        if (open.size() > 1) {
          open.removeLast();
        }
        words.clear();
        at++;
      } else if (Character.isWhitespace(next)) {
        at++;
      } else {
        at = readWord(text, at, words);
      }
    }
    return open.getFirst();
  }

  private static int endOfCode(String text, int start) {
    int depth = 0;
    for (int at = start; at < text.length(); at++) {
      depth += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
      if (depth == 0) {
        return at;
      }
    }
    return text.length();
  }

  /** Returns the position behind the word. */
  private static int readWord(String text, int start, List<String> words) {
    char quote = text.charAt(start);
    boolean isQuoted = quote == '"' || quote == '\'';
    StringBuilder word = new StringBuilder();
    int at = isQuoted ? start + 1 : start;
    for (; at < text.length(); at++) {
      char next = text.charAt(at);
      if (isQuoted
          ? next == quote
          : Character.isWhitespace(next)
              || next == ';'
              || (next == '{' && text.charAt(at - 1) != '$')) {
        break;
      }
      word.append(next == '\\' && at + 1 < text.length() ? text.charAt(++at) : next);
    }
    words.add(word.toString());
    return isQuoted ? at + 1 : at;
  }
}
