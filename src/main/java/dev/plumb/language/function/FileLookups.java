package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import dev.plumb.language.function.python.Signatures;
import dev.plumb.value.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lookups that reach the control machine: its files, programs and network. */
final class FileLookups {

  static final FunctionFamily FAMILY =
      new FunctionFamily(
          FileLookups::apply,
          """
          file(* lstrip rstrip) unvault(*) fileglob(*) first_found(* files paths skip) pipe(*) lines(*)
          template(* template_vars convert_data jinja2_native variable_start_string variable_end_string
            comment_start_string comment_end_string trim_blocks)
          password(* **) ini(* **) csvfile(* **) filetree(* exclude)
          url(* split_lines validate_certs use_proxy username password headers force timeout http_agent
            force_basic_auth follow_redirects use_netrc)
          """);

  private FileLookups() {}

  private static Object apply(String name, CallArgs args, Surroundings around) {
    if (name.equals("first_found")) {
      return firstFound(args, "", around);
    }
    if (name.equals("filetree")) {
      return FileTreeLookup.entries(args, around);
    }
    return DataLookups.each(args.list(), term -> one(name, term, args, around));
  }

  private static List<?> one(String name, Object term, CallArgs args, Surroundings around) {
    ControllerAccess controller = around.controller();
    return switch (name) {
      case "file" -> {
        String text = read(Py.string(term), around);
        text = args.flag("lstrip") ? text.stripLeading() : text;
        yield List.of(args.flag("rstrip", true) ? text.stripTrailing() : text);
      }
      case "unvault" -> List.of(read(Py.string(term), around));
      case "fileglob" -> glob(Py.string(term), around);
      case "pipe" -> List.of(around.output(Py.str(term)).stripTrailing());
      case "lines" -> around.output(Py.str(term)).lines().toList();
      case "template" -> List.of(template(Py.string(term), args, around));
      case "password" ->
          List.of(
              PasswordLookup.password(
                  LookupTerm.of(term, args, "length", "chars", "encrypt", "ident", "seed"),
                  around));
      case "ini" -> TableLookups.ini(term, args, around);
      case "csvfile" -> TableLookups.csv(term, args, around);
      case "url" -> {
        String text = controller.download(request(Py.string(term), args));
        yield args.flag("split_lines", true) ? text.lines().toList() : List.of(text);
      }
      default -> throw Signatures.unimplemented(name);
    };
  }

  static String expanded(String path, Surroundings around) {
    return PathFilters.expandUser(path, around);
  }

  static String read(String path, Surroundings around) {
    return around.controller().file(expanded(path, around), around.folders("files"));
  }

  /** As in Ansible, the first directory with a match counts. */
  private static List<String> glob(String pattern, Surroundings around) {

    return around.folders("files").stream()
        .map(folder -> around.controller().matching(expanded(pattern, around), List.of(folder)))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static Object template(String name, CallArgs args, Surroundings around) {
    Map<String, Object> variables = new HashMap<>();
    Py.mapping(args.get("template_vars", Map.of()))
        .forEach((key, value) -> variables.put(Py.str(key), value));
    String path =
        around
            .controller()
            .find(expanded(name, around), around.folders("templates"))
            .orElseThrow(() -> notFound(List.of(name), "templates", around));
    return around.renderFile(name, path, args.named(), variables);
  }

  private static PyError notFound(List<String> names, String kind, Surroundings around) {
    return PyError.lookupFailure(
        "None of these files exists: %s. They were searched in:\n    %s"
            .formatted(String.join(", ", names), String.join("\n    ", around.folders(kind))));
  }

  /**
   * @param kind the directory in which files are searched first; empty for none
   */
  static List<String> firstFound(CallArgs args, String kind, Surroundings around) {
    Map<Object, Object> options = new HashMap<>(args.named());
    List<String> names = new ArrayList<>();
    for (Object term :
        SequenceFilters.flatten(
            args.list().isEmpty() ? List.of(args.named()) : args.list(), Long.MAX_VALUE, false)) {
      if (term instanceof Map<?, ?> given) {
        options.putAll(given);
      }
      List<String> files =
          split(
              term instanceof Map<?, ?> ? options.getOrDefault("files", List.of()) : term, "[,;]");
      List<String> paths = split(options.getOrDefault("paths", List.of()), "[,:;]");
      for (String path : paths.isEmpty() ? List.of("") : paths) {
        files.forEach(file -> names.add(PathFilters.join(path, file)));
      }
    }
    for (String name : names) {
      for (String folder : around.folders(kind)) {
        Path path =
            around.controller().paths().absolute(Path.of(folder).resolve(expanded(name, around)));
        if (around.controller().status(path.toString(), true).isPresent()) {
          return List.of(path.toString());
        }
      }
    }
    if (ValueFilters.asBoolean(options.getOrDefault("skip", false)).orElse(false)) {
      return List.of();
    }
    if (!kind.isEmpty()) {
      throw notFound(names, kind, around);
    }
    // Before 2.19, Ansible searched there too.
    return firstFound(args, "files", around);
  }

  private static List<String> split(Object names, String separators) {
    return SequenceFilters.flatten(List.of(names), Long.MAX_VALUE, true).stream()
        .flatMap(name -> Stream.of(Py.string(name).split(separators)))
        .toList();
  }

  private static ControllerAccess.UrlRequest request(String url, CallArgs args) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("User-Agent", args.string("http_agent", "ansible-httpget"));
    if (args.has("username")) {
      String login = args.string("username") + ":" + args.string("password", "");
      headers.put(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString(Bytes.utf8(login).toArray()));
    }
    Py.mapping(args.get("headers", Map.of()))
        .forEach((key, value) -> headers.put(Py.str(key), Py.str(value)));
    return new ControllerAccess.UrlRequest(
        url,
        headers,
        Duration.ofMillis((long) (1000 * PyNumbers.toFloat(args.get("timeout", 10L)).orElse(10.0))),
        args.flag("use_proxy", true),
        !args.string("follow_redirects", "urllib2").matches("none|no"));
  }
}
