package dev.plumb.language.function.python;

import dev.plumb.value.Bytes;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The methods of Python's strings. */
public final class StringMethods {

  private static final Signatures METHODS =
      new Signatures(
          """
          lower() upper() casefold() swapcase() capitalize() title()
          strip(chars) lstrip(chars) rstrip(chars) removeprefix(prefix) removesuffix(suffix)
          split(sep maxsplit) rsplit(sep maxsplit) splitlines(keepends) partition(sep) rpartition(sep)
          join(items) replace(old new count) translate(table) maketrans(from to removed)
          startswith(part start end) endswith(part start end) count(part start end)
          find(part start end) rfind(part start end) index(part start end) rindex(part start end)
          ljust(width fill) rjust(width fill) center(width fill) zfill(width) expandtabs(tabsize)
          format(* **) format_map(mapping) encode(encoding errors)
          isalnum() isalpha() isascii() isdecimal() isdigit() isnumeric() isidentifier() islower()
          isupper() istitle() isspace() isprintable()
          """);

  private static final String LINE_ENDS = "\n\r\u000B\f\u001C\u001D\u001E\u0085\u2028\u2029";

  private StringMethods() {}

  static @Nullable PyCallable find(String text, String name) {
    return METHODS.method(name, (method, args) -> apply(method, text, args));
  }

  /** Calls a method. */
  public static Object call(String text, String name, Object... args) {
    return METHODS.call(name, CallArgs.of(args), (method, bound) -> apply(method, text, bound));
  }

  private static Object apply(String name, String text, CallArgs args) {
    return switch (name) {
      case "lower" -> text.toLowerCase(Locale.ROOT);
      case "upper" -> text.toUpperCase(Locale.ROOT);
      case "casefold" -> text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
      case "swapcase" ->
          mapped(
              text,
              c -> Character.isUpperCase(c) ? Character.toLowerCase(c) : Character.toUpperCase(c));
      case "capitalize" -> {
        int first = text.isEmpty() ? 0 : text.offsetByCodePoints(0, 1);
        yield title(text.substring(0, first)) + text.substring(first).toLowerCase(Locale.ROOT);
      }
      case "title" -> title(text);
      case "strip", "lstrip", "rstrip" -> {
        String chars = args.string("chars", "");
        IntPredicate removed =
            args.has("chars") ? c -> chars.indexOf(c) >= 0 : StringMethods::isSpace;
        yield strip(text, removed, !name.equals("rstrip"), !name.equals("lstrip"));
      }
      case "removeprefix" ->
          text.substring(
              text.startsWith(args.string("prefix")) ? args.string("prefix").length() : 0);
      case "removesuffix" ->
          text.substring(
              0,
              text.length()
                  - (text.endsWith(args.string("suffix")) ? args.string("suffix").length() : 0));
      case "split" -> split(text, args.get("sep", Py.NONE), args.integer("maxsplit", -1));
      case "rsplit" -> {
        Object separator = args.has("sep") ? reversed(args.string("sep")) : Py.NONE;
        List<Object> parts = split(reversed(text), separator, args.integer("maxsplit", -1));
        parts.replaceAll(part -> reversed(Py.str(part)));
        yield new ArrayList<>(parts.reversed());
      }
      case "splitlines" -> lines(text, args.flag("keepends"));
      case "partition", "rpartition" -> partition(text, args.string("sep"), name.startsWith("r"));
      case "join" -> join(text, Py.items(args.get("items")).stream().map(Py::string).toList());
      case "replace" ->
          replace(text, args.string("old"), args.string("new"), args.integer("count", -1));
      case "translate" -> translate(text, Py.mapping(args.get("table")));
      case "maketrans" -> translation(args);
      case "startswith", "endswith" -> {
        String part = within(text, args);
        List<Object> wanted =
            args.get("part") instanceof PyTuple tuple ? tuple : List.of(args.get("part"));
        yield wanted.stream()
            .map(Py::string)
            .anyMatch(name.equals("endswith") ? part::endsWith : part::startsWith);
      }
      case "count" -> count(within(text, args), args.string("part"));
      case "find", "rfind", "index", "rindex" -> index(name, text, args);
      case "ljust", "rjust", "center" ->
          justify(name, text, args.integer("width"), args.string("fill", " "));
      case "zfill" -> {
        int sign = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        yield text.substring(0, sign)
            + justify("rjust", text.substring(sign), args.integer("width") - sign, "0");
      }
      case "expandtabs" -> expandTabs(text, SizeLimit.width(args.integer("tabsize", 8)));
      case "format" -> BraceFormat.apply(text, args.list(), args.named());
      case "format_map" -> BraceFormat.apply(text, List.of(), Py.mapping(args.get("mapping")));
      case "encode" ->
          encode(text, args.string("encoding", "utf-8"), args.string("errors", "strict"));
      default -> is(name, text);
    };
  }

  private static boolean is(String name, String text) {
    return switch (name) {
      case "isalnum" -> all(text, Character::isLetterOrDigit);
      case "isalpha" -> all(text, Character::isLetter);
      case "isdecimal" -> all(text, Character::isDigit);
      case "isdigit" -> all(text, c -> Character.isDigit(c) || "²³¹".indexOf(c) >= 0);
      case "isnumeric" -> text.matches("\\p{N}+");
      case "isspace" -> all(text, StringMethods::isSpace);
      case "isascii" -> text.chars().allMatch(c -> c < 128);
      case "isprintable" -> text.codePoints().allMatch(PyRepr::isPrintable);
      case "isidentifier" -> text.matches("[\\p{L}_][\\p{L}\\p{Nd}_]*");
      case "islower" -> hasCase(text) && text.codePoints().noneMatch(Character::isUpperCase);
      case "isupper" -> hasCase(text) && text.codePoints().noneMatch(Character::isLowerCase);
      case "istitle" -> hasCase(text) && title(text).equals(text);
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static boolean all(String text, IntPredicate test) {
    return !text.isEmpty() && text.codePoints().allMatch(test);
  }

  private static boolean hasCase(String text) {
    return text.codePoints().anyMatch(StringMethods::isCased);
  }

  private static boolean isCased(int c) {
    return Character.isUpperCase(c) || Character.isLowerCase(c) || Character.isTitleCase(c);
  }

  private static boolean isSpace(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
  }

  private static String mapped(String text, IntUnaryOperator change) {
    int[] points = text.codePoints().map(change).toArray();
    return new String(points, 0, points.length);
  }

  private static String reversed(String text) {
    return new StringBuilder(text).reverse().toString();
  }

  private static String title(String text) {
    StringBuilder title = new StringBuilder();
    boolean inWord = false;
    for (int c : text.codePoints().toArray()) {
      title.appendCodePoint(inWord ? Character.toLowerCase(c) : Character.toTitleCase(c));
      inWord = isCased(c);
    }
    return title.toString();
  }

  public static String strip(String text) {
    return strip(text, StringMethods::isSpace, true, true);
  }

  private static String strip(String text, IntPredicate removed, boolean left, boolean right) {
    int from = 0;
    int to = text.length();
    while (left && from < to && removed.test(text.codePointAt(from))) {
      from = text.offsetByCodePoints(from, 1);
    }
    while (right && from < to && removed.test(text.codePointBefore(to))) {
      to = text.offsetByCodePoints(to, -1);
    }
    return text.substring(from, to);
  }

  private static List<Object> split(String text, Object separator, long most) {
    if (separator == Py.NONE) {
      return words(text, most);
    }
    String by = separator(Py.string(separator));
    List<Object> parts = new ArrayList<>();
    int from = 0;
    for (int at = text.indexOf(by); at >= 0 && parts.size() != most; at = text.indexOf(by, from)) {
      parts.add(text.substring(from, at));
      from = at + by.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static String separator(String given) {
    if (given.isEmpty()) {
      throw PyError.failure("The separator must not be empty.");
    }
    return given;
  }

  private static List<Object> words(String text, long most) {
    List<Object> words = new ArrayList<>();
    int at = 0;
    while (at < text.length()) {
      int end = at;
      while (end < text.length() && !isSpace(text.charAt(end))) {
        end++;
      }
      if (end > at) {
        end = words.size() == most ? text.length() : end;
        words.add(text.substring(at, end));
      }
      at = end + 1;
    }
    return words;
  }

  public static List<Object> lines(String text, boolean withEnds) {
    List<Object> lines = new ArrayList<>();
    int from = 0;
    for (int at = 0; at < text.length(); at++) {
      if (at >= from && LINE_ENDS.indexOf(text.charAt(at)) >= 0) {
        int next = at + (text.startsWith("\r\n", at) ? 2 : 1);
        lines.add(text.substring(from, withEnds ? next : at));
        from = next;
      }
    }
    if (from < text.length()) {
      lines.add(text.substring(from));
    }
    return lines;
  }

  private static PyTuple partition(String text, String by, boolean last) {
    int at = last ? text.lastIndexOf(separator(by)) : text.indexOf(separator(by));
    if (at < 0) {
      return last ? PyTuple.of("", "", text) : PyTuple.of(text, "", "");
    }
    return PyTuple.of(text.substring(0, at), by, text.substring(at + by.length()));
  }

  /** Joins the strings of values. */
  public static String join(String separator, List<?> items) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < items.size(); i++) {
      text.append(i == 0 ? "" : separator).append(Py.str(items.get(i)));
      SizeLimit.characters(text.length());
    }
    return text.toString();
  }

  private static String replace(String text, String old, String replacement, long most) {
    if (!old.isEmpty()) {
      return join(replacement, split(text, old, most));
    }
    List<Object> parts = Py.list(text);
    parts.addFirst("");
    parts.add("");
    int end = most < 0 ? parts.size() : (int) Math.min(most + 1, parts.size());
    return join(replacement, parts.subList(0, end)) + join("", parts.subList(end, parts.size()));
  }

  private static String translate(String text, Map<Object, Object> table) {
    return join(
        "",
        text.codePoints()
            .mapToObj(c -> table.getOrDefault((long) c, (long) c))
            .filter(to -> to != Py.NONE)
            .map(to -> to instanceof Long c ? Character.toString(c.intValue()) : to)
            .toList());
  }

  private static Map<Object, Object> translation(CallArgs args) {
    Map<Object, Object> table = Py.dict();
    if (args.get("from") instanceof Map<?, ?> given) {
      given.forEach((from, to) ->
          table.put(from instanceof String c ? (Object) (long) c.codePointAt(0) : from, to));
      return table;
    }
    int[] from = args.string("from").codePoints().toArray();
    int[] to = args.string("to").codePoints().toArray();
    if (from.length != to.length) {
      throw PyError.failure("Both strings must have the same length.");
    }
    for (int i = 0; i < from.length; i++) {
      table.put((long) from[i], (long) to[i]);
    }
    args.string("removed", "").codePoints().forEach(c -> table.put((long) c, Py.NONE));
    return table;
  }

  private static String within(String text, CallArgs args) {
    return args.has("start") || args.has("end")
        ? Py.str(
            PyOperators.slice(text, args.get("start", Py.NONE), args.get("end", Py.NONE), Py.NONE))
        : text;
  }

  private static long count(String text, String part) {
    return part.isEmpty() ? Py.length(text) + 1 : split(text, part, -1).size() - 1;
  }

  private static long index(String name, String text, CallArgs args) {
    String range = within(text, args);
    int at =
        name.startsWith("r")
            ? range.lastIndexOf(args.string("part"))
            : range.indexOf(args.string("part"));
    if (at < 0 && name.endsWith("index")) {
      throw PyError.failure("The string does not contain " + Py.repr(args.get("part")) + ".");
    }
    long start = args.integer("start", 0);
    return at < 0
        ? -1
        : range.codePointCount(0, at) + (start < 0 ? Math.max(0, start + Py.length(text)) : start);
  }

  private static String justify(String name, String text, long width, String fill) {
    if (Py.length(fill) != 1) {
      throw PyError.failure("The fill must be one character.");
    }
    SizeLimit.characters(width);
    int missing = (int) Math.max(0, width - Py.length(text));
    int before =
        switch (name) {
          case "ljust" -> 0;
          case "rjust" -> missing;
          default -> missing / 2 + (missing & (int) width & 1);
        };
    return fill.repeat(before) + text + fill.repeat(missing - before);
  }

  private static String expandTabs(String text, int size) {
    StringBuilder expanded = new StringBuilder();
    int column = 0;
    for (int c : text.codePoints().toArray()) {
      String piece =
          c == '\t' ? " ".repeat(size == 0 ? 0 : size - column % size) : Character.toString(c);
      column = c == '\n' || c == '\r' ? 0 : column + (int) Py.length(piece);
      SizeLimit.characters(expanded.append(piece).length());
    }
    return expanded.toString();
  }

  /** Returns the character set that Python has under a name. */
  public static Charset charset(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replace('_', '-');
    try {
      return Charset.forName(
          switch (plain) {
            case "utf-16" -> "x-UTF-16LE-BOM";
            case "utf-32" -> "X-UTF-32LE-BOM";
            default -> plain.replaceFirst("-(le|be)$", "$1").replace("latin-", "latin");
          });
    } catch (IllegalArgumentException _) {
      throw PyError.failure("The encoding \"%s\" is unknown.".formatted(name));
    }
  }

  static CodingErrorAction onError(String errors) {
    return switch (errors) {
      case "ignore" -> CodingErrorAction.IGNORE;
      case "replace" -> CodingErrorAction.REPLACE;
      default -> CodingErrorAction.REPORT;
    };
  }

  public static Bytes encode(String text, String encoding, String errors) {
    Charset charset = charset(encoding);
    if (charset.equals(StandardCharsets.UTF_8)) {
      return Bytes.utf8(text);
    }
    try {
      ByteBuffer encoded =
          charset.newEncoder().onUnmappableCharacter(onError(errors)).encode(CharBuffer.wrap(text));
      byte[] bytes = new byte[encoded.remaining()];
      encoded.get(bytes);
      return Bytes.of(bytes);
    } catch (CharacterCodingException _) {
      throw PyError.failure("The string has a character that " + encoding + " cannot encode.");
    }
  }
}
