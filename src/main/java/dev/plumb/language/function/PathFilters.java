package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.PyTuple;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.language.function.python.StringMethods;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Filters for paths and URLs. */
public final class PathFilters {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          PathFilters::apply,
          """
          basename(value) dirname(value) splitext(value) normpath(value) relpath(value start)
          realpath(value) expanduser(value) expandvars(value) path_join(value) commonpath(value)
          fileglob(value) win_basename(value) win_dirname(value) win_splitdrive(value)
          urlsplit(value query) urlencode(value) urldecode(value)
          """);

  private static final Pattern URL =
      Pattern.compile(
          "(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?://([^/?#]*))?([^?#]*)(?:\\?([^#]*))?(?:#(.*))?",
          Pattern.DOTALL);

  private static final Pattern AUTHORITY =
      Pattern.compile("(?:([^:]*)(?::(.*))?@)?(?:\\[(.*)\\]|([^:]*))(?::(.*))?", Pattern.DOTALL);
  private static final Pattern DRIVE =
      Pattern.compile("(?s)^(?:.:|[\\\\/]{2}[^\\\\/]*(?:[\\\\/][^\\\\/]*)?)?");

  private PathFilters() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    Object value = args.get("value");
    return switch (name) {
      case "path_join" ->
          value instanceof String
              ? value
              : Py.items(value).stream().map(Py::string).reduce("", PathFilters::join);
      case "commonpath" -> common(value);
      case "urlencode" -> encode(value);
      default -> ofString(name, Py.string(value), args, around);
    };
  }

  private static Object ofString(String name, String text, CallArgs args, Surroundings around) {
    return switch (name) {
      case "basename" -> text.substring(text.lastIndexOf('/') + 1);
      case "dirname" -> directory(text);
      case "expanduser" -> expandUser(text, around);
      case "splitext" -> splitExtension(text);
      case "normpath" -> normalized(text);
      case "relpath" ->
          normalized(
              absolute(args.string("start", "."), around)
                  .relativize(absolute(text, around))
                  .toString());
      case "realpath" -> around.controller().realPath(text, ".");
      case "expandvars" ->
          Pattern.compile("\\$(\\w+|\\{[^}]*\\})")
              .matcher(text)
              .replaceAll(found ->
                  Matcher.quoteReplacement(
                      around
                          .controller()
                          .env(found.group(1).replaceAll("[{}]", ""))
                          .orElse(found.group())));
      case "fileglob" ->
          Py.list(
              around.controller().matching(text, List.of(".")).stream()
                  .map(found -> asWritten(found, text))
                  .toList());
      case "win_basename", "win_dirname", "win_splitdrive" -> windows(name, text);
      case "urlsplit" -> {
        Map<Object, Object> parts = urlParts(text);
        if (args.flag("query") && !parts.containsKey(args.get("query"))) {
          throw PyError.failure(
              "The part must be one of " + StringMethods.join(", ", Py.items(parts)) + ".");
        }
        yield args.flag("query") ? PyOperators.item(parts, args.get("query")) : parts;
      }
      case "urldecode" ->
          URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
      default -> throw Signatures.unimplemented(name);
    };
  }

  /** Returns a found file in the directory that the pattern names, which may be relative. */
  private static String asWritten(String found, String pattern) {
    return pattern.substring(0, pattern.lastIndexOf('/') + 1)
        + found.substring(found.lastIndexOf('/') + 1);
  }

  private static Path absolute(String path, Surroundings around) {
    return around.controller().paths().absolute(Path.of(path));
  }

  static String expandUser(String path, Surroundings around) {
    return path.equals("~") || path.startsWith("~/")
        ? around.controller().env("HOME").orElse("~") + path.substring(1)
        : path;
  }

  private static String directory(String path) {
    String head = path.substring(0, path.lastIndexOf('/') + 1);
    return head.matches("/*") ? head : head.replaceFirst("/+$", "");
  }

  private static PyTuple splitExtension(String path) {
    int name = path.lastIndexOf('/') + 1;
    int dot = path.lastIndexOf('.');
    int end = dot <= name || path.substring(name, dot).matches("\\.*") ? path.length() : dot;
    return PyTuple.of(path.substring(0, end), path.substring(end));
  }

  static String join(String folder, String name) {
    return name.startsWith("/")
        ? name
        : folder.isEmpty() || folder.endsWith("/") ? folder + name : folder + "/" + name;
  }

  private static String normalized(String path) {
    String plain = Path.of(path).normalize().toString();
    // POSIX leaves the meaning of exactly two slashes open.
    return plain.isEmpty() ? "." : path.matches("(?s)//(?!/).*") ? "/" + plain : plain;
  }

  private static String common(Object value) {
    List<String> paths =
        value instanceof List<?> list ? list.stream().map(Py::string).toList() : List.of();
    if (paths.stream().map(path -> path.startsWith("/")).distinct().count() != 1) {
      throw PyError.failure("It requires a list of paths that are all absolute or all relative.");
    }
    List<List<String>> all =
        paths.stream()
            .map(path -> Stream.of(path.split("/")).filter(part -> !part.matches("\\.?")).toList())
            .toList();
    List<String> first = all.getFirst();
    long count =
        IntStream.range(0, first.size())
            .takeWhile(i ->
                all.stream()
                    .allMatch(parts -> i < parts.size() && parts.get(i).equals(first.get(i))))
            .count();
    return (paths.getFirst().startsWith("/") ? "/" : "")
        + String.join("/", first.subList(0, (int) count));
  }

  private static Object windows(String name, String path) {
    String rest = DRIVE.matcher(path).replaceFirst("");
    String drive = path.substring(0, path.length() - rest.length());
    int last = Math.max(rest.lastIndexOf('/'), rest.lastIndexOf('\\')) + 1;
    return switch (name) {
      case "win_basename" -> rest.substring(last);
      case "win_dirname" ->
          drive + rest.substring(0, last).replaceFirst("(?<=[^\\\\/])[\\\\/]+$", "");
      default -> PyTuple.of(drive, rest);
    };
  }

  static Map<Object, Object> urlParts(String url) {
    Map<Object, Object> parts = splitUrl(url);
    if (parts.get("port") instanceof String) {
      throw PyError.failure("\"" + url + "\" is not a URL.");
    }
    return parts;
  }

  /** Returns the parts of a URL. A port that is not a number stays a string. */
  public static Map<Object, Object> splitUrl(String url) {
    Matcher parts = URL.matcher(url.stripLeading());
    Matcher authority = AUTHORITY.matcher(parts.matches() ? group(parts, 2) : "");
    if (!authority.matches()) {
      throw PyError.failure("\"" + url + "\" is not a URL.");
    }
    String port = group(authority, 5);
    String host = (group(authority, 3) + group(authority, 4)).toLowerCase(Locale.ROOT);
    return Py.dict(
        "fragment", group(parts, 5),
        "hostname", host.isEmpty() ? Py.NONE : host,
        "netloc", group(parts, 2),
        "password", Objects.<Object>requireNonNullElse(authority.group(2), Py.NONE),
        "path", group(parts, 3),
        "port", port.isEmpty() ? Py.NONE : port.matches("\\d{1,5}") ? Long.valueOf(port) : port,
        "query", group(parts, 4),
        "scheme", group(parts, 1).toLowerCase(Locale.ROOT),
        "username", Objects.<Object>requireNonNullElse(authority.group(1), Py.NONE));
  }

  private static String group(Matcher match, int number) {
    return Objects.requireNonNullElse(match.group(number), "");
  }

  private static String encode(Object value) {
    if (value instanceof String || !Py.isIterable(value)) {
      return inQuery(value).replace("+", "%20").replace("%2F", "/");
    }
    return (value instanceof Map<?, ?> ? Py.pairs(value) : Py.items(value))
        .stream()
            .map(pair ->
                inQuery(PyOperators.item(pair, 0L)) + "=" + inQuery(PyOperators.item(pair, 1L)))
            .collect(Collectors.joining("&"));
  }

  private static String inQuery(Object value) {
    return URLEncoder.encode(Py.str(value), StandardCharsets.UTF_8)
        .replace("*", "%2A")
        .replace("%7E", "~");
  }
}
