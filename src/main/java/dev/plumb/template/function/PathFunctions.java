package dev.plumb.template.function;

import dev.plumb.value.Value;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Functions for names of files and for URLs. No file is accessed. */
public final class PathFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "basename(path)",
              "Returns the part after the last slash.",
              "basename('/etc/etcd/etcd.conf')",
              "\"etcd.conf\"",
              (args, _) -> Value.text(text(args).substring(text(args).lastIndexOf('/') + 1))),
          new ExpressionFunction(
              "dirname(path)",
              "Returns the part before the last slash.",
              "dirname('/etc/etcd/etcd.conf')",
              "\"/etc/etcd\"",
              (args, _) -> Value.text(directory(text(args)))),
          new ExpressionFunction(
              "splitext(path)",
              "Returns a list of the path without its extension, and the extension with its dot.",
              "splitext('/tmp/a.tar.gz')",
              "[\"/tmp/a.tar\",\".gz\"]",
              (args, _) -> {
                String path = text(args);
                int name = path.lastIndexOf('/') + 1;
                int dot = path.lastIndexOf('.');
                boolean none = dot <= name || path.substring(name, dot).matches("\\.*");
                int end = none ? path.length() : dot;
                return Value.texts(List.of(path.substring(0, end), path.substring(end)));
              }),
          new ExpressionFunction(
              "expanduser(path)",
              "Replaces ~ at the beginning by the home directory on the control machine.",
              "expanduser('/a')",
              "\"/a\"",
              (args, caller) -> Value.text(expandUser(text(args), caller))),
          new ExpressionFunction(
              "relpath(path, start)",
              "Returns the path relative to a directory.",
              "relpath('/a/b/c', '/a/d')",
              "\"../b/c\"",
              (args, _) -> {
                String relative =
                    Path.of(args.get(1).toString())
                        .normalize()
                        .relativize(Path.of(text(args)).normalize())
                        .toString();
                return Value.text(relative.isEmpty() ? "." : relative);
              }),
          new ExpressionFunction(
              "urlsplit(url, [part])",
              "Returns the parts of a URL as a mapping, or one of them: scheme, hostname, port, path,"
                  + " query, fragment, username, password or netloc.",
              "urlsplit('https://example.org:8443/a?b=c', 'port')",
              "8443",
              (args, _) -> {
                Map<String, Value> parts = parts(text(args));
                return args.size() < 2
                    ? Value.map(parts)
                    : Optional.ofNullable(parts.get(args.get(1).toString()))
                        .orElseThrow(
                            () ->
                                new IllegalArgumentException(
                                    "The part must be one of %s, but was \"%s\"."
                                        .formatted(
                                            String.join(", ", parts.keySet()), args.get(1))));
              }));

  private PathFunctions() {}

  private static String text(List<Value> args) {
    return args.getFirst().toString();
  }

  static String expandUser(String path, ExpressionFunction.Caller caller) {
    return path.equals("~") || path.startsWith("~/")
        ? caller.controller().env("HOME").orElse("~") + path.substring(1)
        : path;
  }

  private static String directory(String path) {
    String head = path.substring(0, path.lastIndexOf('/') + 1);
    return head.matches("/*") ? head : head.replaceFirst("/+$", "");
  }

  private static Map<String, Value> parts(String url) {
    URI uri;
    try {
      uri = URI.create(url);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("\"" + url + "\" is not a URL.", e);
    }
    String user = Optional.ofNullable(uri.getRawUserInfo()).orElse("");
    int colon = user.indexOf(':');
    Map<String, Value> parts = new LinkedHashMap<>();
    parts.put("scheme", value(uri.getScheme()));
    parts.put("netloc", value(uri.getRawAuthority()));
    parts.put("hostname", value(uri.getHost()));
    parts.put("port", uri.getPort() < 0 ? Value.nothing() : Value.number(uri.getPort()));
    parts.put("path", value(uri.getRawPath()));
    parts.put("query", value(uri.getRawQuery()));
    parts.put("fragment", value(uri.getRawFragment()));
    parts.put("username", value(colon < 0 ? user : user.substring(0, colon)));
    parts.put("password", value(colon < 0 ? "" : user.substring(colon + 1)));
    return parts;
  }

  private static Value value(@Nullable String part) {
    return Value.text(part == null ? "" : part);
  }
}
