package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.SizeLimit;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.PythonPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/** Filters with Python's regular expressions. */
public final class RegexFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          RegexFilters::apply,
          """
          regex_replace(value pattern replacement ignorecase multiline count mandatory_count)
          regex_findall(value regex multiline ignorecase) regex_search(value regex * **)
          regex_escape(value re_type)
          """);

  private static final Pattern REFERENCE = Pattern.compile("\\\\(?:(\\d+)|g<(\\w+)>)");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:g<(\\w+)>|(0[0-7]{0,2}|[1-3][0-7]{2})|([1-9]\\d?)|(.))", Pattern.DOTALL);

  private RegexFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    String text = Py.str(args.get("value"));
    return switch (name) {
      case "regex_replace" ->
          search(args.string("pattern", ""), text, args, matcher -> replace(matcher, args));
      case "regex_findall" -> search(args.string("regex"), text, args, RegexFilters::all);
      case "regex_search" ->
          search(
              args.string("regex"),
              text,
              args,
              matcher -> matcher.find() ? first(matcher, args.list()) : Py.NONE);
      case "regex_escape" ->
          switch (args.string("re_type", "python")) {
            case "python" -> escape(text);
            case "posix_basic" -> text.replaceAll("[\\].\\[^$*\\\\]", "\\\\$0");
            case "posix_extended" -> text.replaceAll("[\\].\\[^$*+?{}()|\\\\]", "\\\\$0");
            default ->
                throw PyError.failure("The type must be python, posix_basic or posix_extended.");
          };
      default -> throw Signatures.unimplemented(name);
    };
  }

  /** Applies a pattern with the options {@code ignorecase} and {@code multiline}. */
  public static <T> T search(
      String pattern, String text, CallArgs options, Function<Matcher, T> result) {
    Pattern compiled;
    try {
      compiled =
          PythonPattern.compile(
              (options.flag("ignorecase") ? "(?i)" : "")
                  + (options.flag("multiline") ? "(?m)" : "")
                  + pattern);
    } catch (PatternSyntaxException e) {
      throw PyError.failure(
          "\"%s\" is not a regular expression: %s."
              .formatted(pattern, e.getDescription().toLowerCase(Locale.ROOT)));
    }
    return PythonPattern.search(() -> result.apply(BoundedRegex.matcher(compiled, text)));
  }

  private static Object group(MatchResult match, String name, Object unmatched) {
    try {
      String group =
          Character.isDigit(name.charAt(0))
              ? match.group(Integer.parseInt(name))
              : match.group(PythonPattern.groupName(name));
      return group == null ? unmatched : group;
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      throw PyError.failure("The pattern has no group \"" + name + "\".");
    }
  }

  private static Object first(Matcher match, List<Object> references) {
    List<Object> groups = new ArrayList<>();
    for (Object written : references) {
      Matcher reference = REFERENCE.matcher(Py.string(written));
      if (!reference.lookingAt()) {
        throw PyError.failure(Py.repr(written) + " is not a reference to a group.");
      }
      groups.add(
          group(
              match, Objects.requireNonNullElse(reference.group(1), reference.group(2)), Py.NONE));
    }
    return references.isEmpty() ? match.group() : groups;
  }

  private static Object all(Matcher match) {
    List<Object> found = new ArrayList<>();
    while (match.find()) {
      List<Object> groups =
          IntStream.rangeClosed(1, match.groupCount())
              .mapToObj(i -> group(match, String.valueOf(i), ""))
              .toList();
      found.add(
          groups.isEmpty()
              ? match.group()
              : groups.size() == 1 ? groups.getFirst() : new PyTuple(groups));
    }
    return found;
  }

  private static String replace(Matcher match, CallArgs args) {
    String replacement = args.string("replacement", "");
    long most = args.integer("count", 0);
    long count = 0;
    StringBuilder text = new StringBuilder();
    while ((most == 0 || count < most) && match.find()) {
      count++;
      match.appendReplacement(text, "");
      text.append(
          ESCAPE
              .matcher(replacement)
              .replaceAll(escape -> Matcher.quoteReplacement(expand(escape, match))));
      SizeLimit.characters(text.length());
    }
    long required = args.integer("mandatory_count", 0);
    if (required != 0 && required != count) {
      throw PyError.failure(
          "The pattern must match %d times, but matches %d times.".formatted(required, count));
    }
    return match.appendTail(text).toString();
  }

  private static String expand(MatchResult escape, MatchResult match) {
    if (escape.group(2) != null) {
      return Character.toString(Integer.parseInt(escape.group(2), 8));
    }
    String letter = escape.group(4);
    if (letter == null) {
      return Py.str(group(match, Objects.requireNonNullElse(escape.group(1), escape.group(3)), ""));
    }
    int known = "abfnrtv\\".indexOf(letter);
    if (known < 0 && letter.matches("[A-Za-z]")) {
      throw PyError.failure("The replacement has the unknown escape \\" + letter + ".");
    }
    return known < 0 ? escape.group() : "\u0007\b\f\n\r\t\u000B\\".substring(known, known + 1);
  }

  static String escape(String text) {
    return text.replaceAll("[\\s#$&()*+.?\\[\\\\\\]^{|}~-]", "\\\\$0");
  }
}
