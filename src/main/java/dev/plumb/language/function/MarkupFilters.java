package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.Signatures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Filters for HTML and XML. */
final class MarkupFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          MarkupFilters::apply,
          """
          escape|e|forceescape(value) safe(value) striptags(value) xmlattr(value autospace)
          urlize(value trim_url_limit nofollow target rel extra_schemes)
          """);

  private static final Pattern ENTITY =
      Pattern.compile("&(?:#(\\d{1,6})|#[xX](\\p{XDigit}{1,5})|(\\w+));");

  private static final Map<String, String> ENTITIES =
      Map.of(
          "amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "nbsp", "\u00A0", "copy",
          "©", "laquo", "«", "raquo", "»");

  private static final Pattern LINK =
      Pattern.compile("((?:\\(|&lt;)*+)(\\S+?)((?:[).,]|&gt;)*+)(?!\\S)");

  private MarkupFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "escape" -> escape(value);
      case "safe" -> Py.str(value);
      case "striptags" ->
          ENTITY
              .matcher(
                  Py.str(value)
                      .replaceAll("(?s)<!--.*?-->|<[^>]*>", "")
                      .strip()
                      .replaceAll("\\s+", " "))
              .replaceAll(entity -> Matcher.quoteReplacement(character(entity)));
      case "xmlattr" -> {
        String all =
            Py.mapping(value).entrySet().stream()
                .filter(
                    entry -> entry.getValue() != Py.NONE && !(entry.getValue() instanceof PyError))
                .map(entry ->
                    attributeName(entry.getKey()) + "=\"" + escape(entry.getValue()) + "\"")
                .collect(Collectors.joining(" "));
        yield !all.isEmpty() && args.flag("autospace", true) ? " " + all : all;
      }
      case "urlize" ->
          LINK.matcher(escape(value))
              .replaceAll(word ->
                  Matcher.quoteReplacement(
                      word.group(1) + link(word.group(2), args) + word.group(3)));
      default -> throw Signatures.unimplemented(name);
    };
  }

  private static String escape(Object value) {
    return Py.str(value)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("'", "&#39;")
        .replace("\"", "&#34;");
  }

  private static String attributeName(Object key) {
    if (!Py.string(key).matches("[^\\s/>=]*")) {
      throw PyError.failure(Py.repr(key) + " is not the name of an attribute.");
    }
    return escape(key);
  }

  private static String character(MatchResult entity) {
    if (entity.group(3) == null) {
      return Character.toString(
          entity.group(1) != null
              ? Integer.parseInt(entity.group(1))
              : Integer.parseInt(entity.group(2), 16));
    }
    String known = ENTITIES.get(entity.group(3));
    if (known == null) {
      throw PyError.failure("The entity " + entity.group() + " is not supported.");
    }
    return known;
  }

  private static String link(String word, CallArgs args) {
    if (word.matches("(?!www\\.)(mailto:)?[^:]+@\\w[\\w.-]*\\.\\w+")) {
      return "<a href=\"mailto:%1$s\">%1$s</a>".formatted(word.replaceFirst("^mailto:", ""));
    }
    boolean complete =
        word.matches("(?i)https?://[\\w\\[].*")
            || (args.has("extra_schemes")
                && Py.items(args.get("extra_schemes")).stream()
                    .map(Py::string)
                    .anyMatch(word::startsWith));
    if (!complete
        && !word.matches(
            "(?i)(www\\.[\\w.%-]+|([\\w%-]{2,}\\.)+(com|net|int|edu|gov|org|info|mil))(:\\d+)?([/?#].*)?")) {
      return word;
    }
    Set<String> relations =
        new TreeSet<>(
            List.of(
                (args.string("rel", "") + " noopener" + (args.flag("nofollow") ? " nofollow" : ""))
                    .strip()
                    .split("\\s+")));
    int limit = (int) Math.clamp(args.integer("trim_url_limit", word.length()), 0L, word.length());
    return "<a href=\"%s\" rel=\"%s\"%s>%s</a>"
        .formatted(
            complete ? word : "https://" + word,
            escape(String.join(" ", relations)),
            args.flag("target") ? " target=\"" + escape(args.get("target")) + "\"" : "",
            limit < word.length() ? word.substring(0, limit) + "..." : word);
  }
}
