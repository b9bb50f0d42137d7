package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Shlex;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.SizeLimit;
import dev.plumb.language.function.python.StringMethods;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Filters that lay out strings. */
final class StringFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          StringFilters::apply,
          """
          lower(value) upper(value) capitalize(value) title(value) trim(value chars) center(value width)
          replace(value old new count) split(value sep maxsplit) format(value * **) wordcount(value)
          indent(value width first blank) truncate(value length killwords end leeway) quote(value)
          wordwrap(value width break_long_words wrapstring break_on_hyphens) comment(value style **)
          """);

  private static final Pattern WORD =
      Pattern.compile("[^-\\s({\\[<]+", Pattern.UNICODE_CHARACTER_CLASS);

  /** After a hyphen between letters, a line may end. */
  private static final String HYPHEN = "|(?<=\\p{L}{2}-|\\p{L}-\\p{L}-)(?=\\p{L}-?\\p{L})";

  private StringFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    String text = Py.str(value);
    return switch (name) {
      case "lower", "upper", "capitalize" -> StringMethods.call(text, name);
      case "title" ->
          WORD.matcher(text)
              .replaceAll(word ->
                  Matcher.quoteReplacement(Py.str(StringMethods.call(word.group(), "capitalize"))));
      case "trim" -> StringMethods.call(text, "strip", args.get("chars", Py.NONE));
      case "center" -> StringMethods.call(text, name, args.get("width", 80L));
      case "replace" ->
          StringMethods.call(
              text,
              name,
              Py.str(args.get("old")),
              Py.str(args.get("new")),
              args.integer("count", -1));
      case "split" ->
          StringMethods.call(
              Py.string(value), name, args.get("sep", Py.NONE), args.integer("maxsplit", -1));
      case "format" -> {
        Map<String, Object> named = new LinkedHashMap<>(args.named());
        named.remove("value");
        yield PyOperators.binary("%", text, named.isEmpty() ? new PyTuple(args.list()) : named);
      }
      case "wordcount" -> Pattern.compile("(?U)\\w+").matcher(text).results().count();
      case "indent" -> indent(Py.string(value), args);
      case "truncate" -> truncate(Py.string(value), args);
      case "quote" -> Shlex.quote(value == Py.NONE ? "" : text);
      case "wordwrap" -> {
        List<Object> lines = new ArrayList<>();
        StringMethods.lines(Py.string(value), false)
            .forEach(line -> lines.addAll(wrap(Py.str(line), args)));
        yield StringMethods.join(args.string("wrapstring", "\n"), lines);
      }
      case "comment" -> {
        Map<String, Object> parts = new LinkedHashMap<>(args.named());
        parts.keySet().removeAll(List.of("value", "style"));
        parts.replaceAll((part, given) ->
            part.endsWith("_count") ? NumberFilters.toInteger(given, 10, given) : given);
        yield CommentLayout.of(Py.str(args.get("style", "plain")), parts).apply(Py.string(value));
      }
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static String indent(String text, CallArgs args) {
    String space =
        args.get("width", 4L) instanceof String given
            ? given
            : " ".repeat(SizeLimit.width(args.integer("width", 4)));
    List<Object> lines = StringMethods.lines(text + "\n", false);
    SizeLimit.characters((long) lines.size() * space.length());
    for (int i = 0; i < lines.size(); i++) {
      if (i == 0 ? args.flag("first") : args.flag("blank") || !lines.get(i).equals("")) {
        lines.set(i, space + lines.get(i));
      }
    }
    return StringMethods.join("\n", lines);
  }

  private static String truncate(String text, CallArgs args) {
    long length = args.integer("length", 255);
    String end = args.string("end", "...");
    if (length < Py.length(end)) {
      throw PyError.failure("The length must be at least that of the ending.");
    }
    if (Py.length(text) <= length + args.integer("leeway", 5)) {
      return text;
    }
    String kept = Py.str(PyOperators.slice(text, 0L, length - Py.length(end), Py.NONE));
    return (args.flag("killwords") || !kept.contains(" ")
            ? kept
            : kept.substring(0, kept.lastIndexOf(' ')))
        + end;
  }

  private static List<String> wrap(String paragraph, CallArgs args) {
    int width = SizeLimit.width(args.integer("width", 79));
    if (width == 0) {
      throw PyError.failure("The width must be positive.");
    }
    boolean hyphens = args.flag("break_on_hyphens", true);
    Deque<String> chunks =
        new ArrayDeque<>(
            List.of(paragraph.split("(?<=\\s)(?=\\S)|(?<=\\S)(?=\\s)" + (hyphens ? HYPHEN : ""))));
    List<String> lines = new ArrayList<>();
    while (!chunks.isEmpty()) {
      if (!lines.isEmpty() && chunks.getFirst().isBlank()) {
        chunks.remove();
      }
      StringBuilder line = new StringBuilder();
      while (!chunks.isEmpty() && line.length() + chunks.getFirst().length() <= width) {
        line.append(chunks.remove());
      }
      if (!chunks.isEmpty() && chunks.getFirst().length() > width) {
        if (args.flag("break_long_words", true)) {
          String word = chunks.remove();
          int room = width - line.length();
          int hyphen = hyphens ? word.lastIndexOf('-', room - 1) : -1;
          int end = hyphen > 0 ? hyphen + 1 : room;
          line.append(word, 0, end);
          chunks.push(word.substring(end));
        } else if (line.isEmpty()) {
          line.append(chunks.remove());
        }
      }
      if (!line.toString().isBlank()) {
        lines.add(line.toString().stripTrailing());
      }
    }
    return lines.isEmpty() ? List.of("") : lines;
  }
}
