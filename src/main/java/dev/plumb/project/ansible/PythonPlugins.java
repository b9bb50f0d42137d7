package dev.plumb.project.ansible;

import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.language.function.Surroundings;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The filter, test and lookup plugins of a project and of collections. They run in one process of
 * Python, which starts with the first call and ends when it is idle.
 */
final class PythonPlugins implements JinjaPlugins {

  static final Duration LIMIT = Duration.ofMinutes(2);

  private final Locations locations;
  private final ProjectLookups lookups;
  private final boolean enabled;
  private final ModuleFinder routing;
  private @Nullable Process process;

  /**
   * @param enabled whether they may run; otherwise errors only name them
   */
  PythonPlugins(Locations locations, ModuleFinder routing, AnsibleConfig config, boolean enabled) {
    this.routing = routing;
    this.lookups = new ProjectLookups(locations, config);
    this.locations = locations;
    this.enabled = enabled;
  }

  @Override
  public Optional<Value> call(Kind kind, String name, List<Value> args, Map<String, Value> named) {
    return request(kind, name, args, named)
        .flatMap(request -> value(ask(JsonWriter.write(request))));
  }

  @Override
  public Optional<Value> lookup(
      String name, List<Value> terms, Map<String, Value> options, Surroundings around) {
    return lookups
        .call(name, terms, options)
        .or(() ->
            request(Kind.LOOKUP, name, terms, options)
                .flatMap(request -> withVariables(request, around)));
  }

  /**
   * Sends only the variables that the plugin reads, because rendering one can gather facts or run
   * other lookups. The plugin stops at a variable that it lacks, and is then called again.
   */
  private Optional<Value> withVariables(Value.Entries request, Surroundings around) {
    Map<String, Value> known = new LinkedHashMap<>();
    while (true) {
      Value.Entries answer =
          ask(
              JsonWriter.write(
                  request.overriddenBy(
                      Value.object(
                          "known",
                          known,
                          "search",
                          around.folders(""),
                          "folder",
                          around.folder()))));
      Optional<String> needed = answer.get("needs").map(Value::toString);
      if (needed.isEmpty()) {
        return value(answer);
      }
      around.countStep();
      List<String> words =
          ((Value.Items) JsonReader.read(needed.get()).orElseThrow())
              .list().stream().map(Value::toString).toList();
      known.put(needed.get(), variable(words.getFirst(), words.subList(1, words.size()), around));
    }
  }

  /** Answers a question of {@code plugin_variables.py}. */
  private static Value variable(String question, List<String> path, Surroundings around) {
    if (path.isEmpty()) {
      return Value.texts(List.copyOf(around.variables()));
    }
    Object found = around.variable(path.getFirst());
    for (String key : path.subList(1, path.size())) {
      found = found instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return question.equals("names") && found instanceof Map<?, ?> map
        ? Value.texts(map.keySet().stream().map(String::valueOf).toList())
        : Value.list(found == null ? List.of() : List.of(PyValues.toValue(found)));
  }

  @Override
  public Optional<Value> callInContext(
      Kind kind, String name, List<Value> args, Map<String, Value> named, Surroundings around) {
    return request(kind, name, args, named).flatMap(request -> withVariables(request, around));
  }

  /** Returns what the process needs for a call; empty if no plugin that may run has the name. */
  private Optional<Value.Entries> request(
      Kind kind, String written, List<Value> args, Map<String, Value> named) {
    List<Path> own = enabled ? files(kind, written) : List.of();
    String name = enabled && own.isEmpty() ? redirected(kind, written) : written;
    List<Path> files = name.equals(written) ? own : files(kind, name);
    List<String> paths = files.stream().map(file -> file.toAbsolutePath().toString()).toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Value.object(
                "files",
                paths,
                "kind",
                kind.word(),
                "name",
                shortName(name),
                "args",
                args,
                "named",
                named));
  }

  private static Optional<Value> value(Value.Entries answer) {
    Optional<Value> error = answer.get("error");
    if (error.isPresent()) {
      throw new IllegalArgumentException(error.get().toString());
    }
    return answer.get("value");
  }

  @Override
  public boolean precedes(Kind kind, String name) {
    return enabled
        && YieldingNames.contains(shortName(name))
        && name.matches("(ansible\\.legacy\\.)?\\w+")
        && !files(kind, name).isEmpty();
  }

  @Override
  public boolean mayHave(Kind kind, String name) {
    return (kind == Kind.LOOKUP && ProjectLookups.has(name))
        || request(kind, name, List.of(), Map.of()).isPresent();
  }

  @Override
  public String missing(Kind kind, String name) {
    Optional<String> collection =
        collection(name).filter(each -> locations.collection(each).isEmpty());
    if (collection.isPresent()) {
      return new Requirements(locations.visited()).forCollection(collection.get());
    }
    return files(kind, name).stream()
        .findFirst()
        .filter(_ -> !enabled)
        .map(file ->
            "The plugin %s may define it. To run plugins, add the option:\n    --ansible-plugins"
                .formatted(file))
        .orElse("");
  }

  /**
   * Returns the files that mention a name, or the lookup of that name, so that no other plugin is
   * loaded.
   */
  private List<Path> files(Kind kind, String name) {
    List<Path> folders =
        collection(name)
            .map(each ->
                locations
                    .collection(each)
                    .map(root -> root.resolve("plugins").resolve(kind.word()))
                    .filter(Files::isDirectory)
                    .stream()
                    .toList())
            .orElseGet(() -> locations.plugins(kind.word()));
    return folders.stream()
        .flatMap(folder -> SourceFiles.below(folder).stream())
        .filter(file ->
            kind == Kind.LOOKUP
                ? file.endsWith(shortName(name) + ".py")
                : file.toString().endsWith(".py")
                    && mayDefine(SourceFiles.text(file), shortName(name)))
        .toList();
  }

  private static Optional<String> collection(String name) {
    return name.matches("(?!ansible\\.(legacy|builtin)\\.)\\w+\\.\\w+\\.\\w+")
        ? Optional.of(name.substring(0, name.lastIndexOf('.')))
        : Optional.empty();
  }

  private static String shortName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private synchronized Value.Entries ask(String request) {
    try {
      // A process that has been idle may end at any moment, before it reads the request.
      Optional<String> line =
          process != null && process.isAlive() ? exchange(process, request) : Optional.empty();
      if (line.isEmpty() && (process == null || process.waitFor() == 0)) {
        process = PythonScript.start("plugin_process.py", locations);
        line = exchange(process, request);
      }
      if (line.isEmpty()) {
        process = null;
      }
      return line.flatMap(JsonReader::readObject)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "Its Python process ended, or did not answer within %d s."
                      .formatted(LIMIT.toSeconds())));
    } catch (IOException e) {
      throw new IllegalArgumentException("Python cannot be started: " + e.getMessage() + ".", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("It was interrupted.", e);
    }
  }

  /** Returns the answer; empty if the process has ended. */
  static Optional<String> exchange(Process python, String request) {
    return exchange(
        python.outputWriter(StandardCharsets.UTF_8),
        python.inputReader(StandardCharsets.UTF_8),
        python.toHandle(),
        request,
        LIMIT);
  }

  static Optional<String> exchange(
      Writer requests,
      BufferedReader answers,
      ProcessHandle python,
      String request,
      Duration limit) {
    CompletableFuture<Boolean> answered =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, limit.toSeconds(), TimeUnit.SECONDS);
    var _ =
        answered.thenAccept(inTime -> {
          if (!inTime) {
            python.destroyForcibly();
          }
        });
    try {

      requests.write(request + "\n");
      requests.flush();
      return Optional.ofNullable(answers.readLine());
    } catch (IOException _) {
      return Optional.empty();
    } finally {
      answered.complete(true);
    }
  }

  /** A file may also take all its filters from a library: {@code return library.filters()}. */
  private static boolean mayDefine(String source, String name) {
    return source.contains(name)
        || source.matches("(?s).*def (filters|tests)\\(self\\):\\s*return [\\w.]+\\(\\).*");
  }

  private String redirected(Kind kind, String written) {
    String name = written;
    Set<String> seen = new HashSet<>();
    while (seen.add(name)) {
      name = routing.redirect(kind.word(), collection(name), shortName(name)).orElse(name);
    }
    return name;
  }
}
