package dev.plumb.project.ansible;

import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.python.Shlex;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file of one of Ansible's modules, and how it gets its arguments. Thread-safe. */
final class ModuleProgram {

  private static final ShellScript RUN = ShellScript.of(ModuleProgram.class, "run-module.sh");

  private static final String EMBEDDED_ARGUMENTS = "<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>";
  private static final Pattern UTILITIES =
      Pattern.compile(
          "(?m)^\\s*(from|import)\\s+(ansible\\.module_utils|ansible_collections\\.|\\.)");
  private static final Pattern DRY_RUN =
      Pattern.compile("supports_check_mode['\"]?\\s*[=:]\\s*True");

  /** The content of the file decides. */
  private enum Protocol {
    BINARY,
    /** Imports {@code module_utils}, and reads JSON from standard input. */
    PYTHON,
    EMBEDDED_JSON,
    JSON_FILE,
    PAIRS_FILE
  }

  private final String name;
  private final ModuleFinder.Lookup.Program file;
  private final Locations locations;
  private final ModuleFinder routing;
  private final String text;
  private final Protocol protocol;
  private @Nullable Bytes archive;

  ModuleProgram(
      String name, ModuleFinder.Lookup.Program file, Locations locations, ModuleFinder routing) {
    this.routing = routing;
    this.name = name;
    this.file = file;
    this.locations = locations;
    this.text = SourceFiles.text(file.file());
    this.protocol = protocol(text);
  }

  private static Protocol protocol(String text) {
    if (text.indexOf('\0') >= 0) {
      return Protocol.BINARY;
    }
    if (UTILITIES.matcher(text).find()) {
      return Protocol.PYTHON;
    }
    if (text.contains(EMBEDDED_ARGUMENTS)) {
      return Protocol.EMBEDDED_JSON;
    }
    return text.contains("WANT_JSON") ? Protocol.JSON_FILE : Protocol.PAIRS_FILE;
  }

  /** Returns whether it needs files of an installed Ansible. */
  boolean needsAnsible() {
    return protocol == Protocol.PYTHON;
  }

  /** Returns whether it declares a check mode. Any other program may ignore the request for one. */
  boolean hasCheckMode() {
    return protocol == Protocol.PYTHON && DRY_RUN.matcher(text).find();
  }

  /**
   * Returns the command that runs it. The arguments are in its input.
   *
   * @param python the interpreter on the host
   */
  Command command(Map<String, Value> given, String python, boolean check) {
    Map<String, Value> all = new LinkedHashMap<>(given);
    all.put("_ansible_check_mode", Value.bool(check));
    all.put("_ansible_diff", Value.bool(true));
    // Otherwise the module writes its arguments to the log of the host.
    all.put("_ansible_no_log", Value.bool(true));
    all.put("_ansible_module_name", Value.text(name));
    all.put("_ansible_version", Value.text(AnsibleProject.RELEASE));
    String json = JsonWriter.write(Value.map(all));
    String arguments =
        switch (protocol) {
          case PYTHON -> "{\"ANSIBLE_MODULE_ARGS\": " + json + "}";
          case BINARY, JSON_FILE, EMBEDDED_JSON -> json;
          case PAIRS_FILE -> pairs(all);
        };
    Bytes program =
        switch (protocol) {
          case PYTHON -> archive();
          case EMBEDDED_JSON -> Bytes.utf8(text.replace(EMBEDDED_ARGUMENTS, json));
          case BINARY, JSON_FILE, PAIRS_FILE -> Bytes.of(SourceFiles.bytes(file.file()));
        };
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    input.writeBytes(
        Bytes.utf8(arguments.replace("\\", "\\\\").replace("\n", "\\n") + "\n").toArray());
    input.writeBytes(program.toArray());
    String from = protocol == Protocol.PYTHON ? "stdin" : "file";
    return RUN.command(
            Stream.concat(Stream.of(from), interpreter(python).stream()).toArray(String[]::new))
        .withInput(Bytes.of(input.toByteArray()));
  }

  private synchronized Bytes archive() {
    if (archive == null) {
      archive = PythonArchive.of(file, locations, routing);
    }
    return archive;
  }

  private List<String> interpreter(String python) {
    String line =
        text.startsWith("#!")
            ? text.lines().findFirst().orElseThrow().substring(2).strip()
            : "/bin/sh";
    if (protocol == Protocol.BINARY) {
      return List.of();
    }
    return List.of(
        (protocol == Protocol.PYTHON || line.matches("(\\S*/|\\S*env\\s+)python3?") ? python : line)
            .split("\\s+"));
  }

  /** Returns the arguments as a shell can read them. */
  private static String pairs(Map<String, Value> all) {
    StringBuilder line = new StringBuilder();
    all.forEach((key, value) -> {
      String text =
          value instanceof Value.Bool bool
              ? (bool.truth() ? "True" : "False")
              : value.isScalar() ? value.toString() : JsonWriter.write(value);
      line.append(key).append('=').append(Shlex.quote(text)).append(' ');
    });
    return line.toString();
  }
}
