package dev.plumb.language.template.function;

import dev.plumb.language.function.PathFilters;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Functions for names of files and for URLs. No file is accessed. */
public final class PathFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          ExpressionFunction.ofStrings(
              "basename(path)",
              "Returns the part after the last slash.",
              "basename('/etc/etcd/etcd.conf')",
              "\"etcd.conf\""),
          ExpressionFunction.ofStrings(
              "dirname(path)",
              "Returns the part before the last slash.",
              "dirname('/etc/etcd/etcd.conf')",
              "\"/etc/etcd\""),
          ExpressionFunction.ofStrings(
              "splitext(path)",
              "Returns a list of the path without its extension, and the extension with its dot.",
              "splitext('/tmp/a.tar.gz')",
              "[\"/tmp/a.tar\",\".gz\"]"),
          ExpressionFunction.ofStrings(
              "expanduser(path)",
              "Replaces ~ at the beginning by the home directory on the control machine.",
              "expanduser('/a')",
              "\"/a\""),
          ExpressionFunction.ofStrings(
              "relpath(path, start)",
              "Returns the path relative to a directory.",
              "relpath('/a/b/c', '/a/d')",
              "\"../b/c\""),
          new ExpressionFunction(
              "urlsplit(url, [part])",
              "Returns the parts of a URL as a mapping, or one of them: scheme, hostname, port, path,"
                  + " query, fragment, username, password or netloc.",
              "urlsplit('https://example.org:8443/a?b=c', 'port')",
              "8443",
              (args, _) -> {
                Map<String, Value> parts = parts(args.getFirst().toString());
                return args.size() < 2
                    ? Value.map(parts)
                    : Optional.ofNullable(parts.get(args.get(1).toString()))
                        .orElseThrow(() ->
                            new IllegalArgumentException(
                                "The part must be one of %s, but was \"%s\"."
                                    .formatted(String.join(", ", parts.keySet()), args.get(1))));
              }));

  private PathFunctions() {}

  static String expandUser(String path, ExpressionFunction.Caller caller) {
    return path.startsWith("~") ? caller.filter("expanduser", path).toString() : path;
  }

  /** Unlike in Jinja2, a missing string is empty, and names keep their case. */
  private static Map<String, Value> parts(String url) {
    Map<String, Value> found = Arguments.mapping(PyValues.toValue(PathFilters.splitUrl(url)));
    Map<String, Value> parts = new LinkedHashMap<>();
    for (String name :
        List.of(
            "scheme",
            "netloc",
            "hostname",
            "port",
            "path",
            "query",
            "fragment",
            "username",
            "password")) {
      Value part = found.getOrDefault(name, Value.nothing());
      parts.put(name, part instanceof Value.Null && !name.equals("port") ? Value.text("") : part);
    }
    String netloc = String.valueOf(parts.get("netloc"));
    parts.put(
        "hostname",
        Value.text(netloc.substring(netloc.lastIndexOf('@') + 1).replaceFirst(":\\d*$", "")));
    parts.put(
        "scheme",
        Value.text(url.stripLeading().substring(0, String.valueOf(parts.get("scheme")).length())));
    if (parts.get("port") instanceof Value.Text) {
      // Such as several servers: mongodb://a:1,b:2/db
      parts.put("hostname", Value.text(""));
      parts.put("port", Value.nothing());
    }
    return parts;
  }
}
