package dev.plumb.ansible;

import dev.plumb.jinja.library.JinjaPlugins;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The filter and test plugins of a project and of collections. They run in one process of Python,
 * which starts with the first call and ends when it is idle.
 */
final class PythonPlugins implements JinjaPlugins {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Locations locations;
  private final boolean enabled;
  private @Nullable Process process;

  /**
   * @param enabled whether they may run; otherwise errors only name them
   */
  PythonPlugins(Locations locations, boolean enabled) {
    this.locations = locations;
    this.enabled = enabled;
  }

  @Override
  public Optional<Value> call(Kind kind, String name, List<Value> args, Map<String, Value> named) {
    if (isVersionLookup(kind, name)) {
      return Optional.of(
          Value.list(
              args.stream().map(collection -> version(collection.toString(), named)).toList()));
    }
    List<Path> files = enabled ? files(kind, name) : List.of();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    List<String> paths = files.stream().map(file -> file.toAbsolutePath().toString()).toList();
    Value.Entries answer =
        ask(
            JsonWriter.write(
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
                    named)));
    Optional<Value> error = answer.get("error");
    if (error.isPresent()) {
      throw new IllegalArgumentException(error.get().toString());
    }
    return answer.get("value");
  }

  @Override
  public boolean mayHave(Kind kind, String name) {
    return isVersionLookup(kind, name) || (enabled && !files(kind, name).isEmpty());
  }

  @Override
  public String missing(Kind kind, String name) {
    if (kind == Kind.LOOKUP) {
      return "plumb does not run lookup plugins.";
    }
    Optional<String> collection =
        collection(name).filter(each -> locations.collection(each).isEmpty());
    if (collection.isPresent()) {
      return new Requirements(locations.visited()).forCollection(collection.get());
    }
    return files(kind, name).stream()
        .findFirst()
        .filter(_ -> !enabled)
        .map(
            file ->
                "The plugin %s may define it. To run plugins, add the option:\n    --ansible-plugins"
                    .formatted(file))
        .orElse("");
  }

  /** Roles check their requirements with this lookup, which only reads what is installed. */
  private static boolean isVersionLookup(Kind kind, String name) {
    return kind == Kind.LOOKUP && name.equals("community.general.collection_version");
  }

  private Value version(String collection, Map<String, Value> options) {
    Pattern version = Pattern.compile("(?m)(?:^version|\"version\"): *[\"']?([^\"',\\s]+)");
    return locations
        .collection(collection)
        .map(
            root ->
                version.matcher(
                    SourceFiles.text(root.resolve("MANIFEST.json"))
                        + SourceFiles.text(root.resolve("galaxy.yml"))))
        .map(
            found ->
                found.find()
                    ? Value.text(found.group(1))
                    : options.getOrDefault("result_no_version", Value.text("*")))
        .orElse(options.getOrDefault("result_not_found", Value.nothing()));
  }

  /** Returns the files that mention a name, so that no other plugin is loaded. */
  private List<Path> files(Kind kind, String name) {
    if (kind == Kind.LOOKUP) {
      return List.of();
    }
    List<Path> folders =
        collection(name)
            .map(
                each ->
                    locations
                        .collection(each)
                        .map(root -> root.resolve("plugins").resolve(kind.word()))
                        .filter(Files::isDirectory)
                        .stream()
                        .toList())
            .orElseGet(() -> locations.plugins(kind.word()));
    return folders.stream()
        .flatMap(folder -> SourceFiles.below(folder).stream())
        .filter(
            file ->
                file.toString().endsWith(".py") && SourceFiles.text(file).contains(shortName(name)))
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
        process = start();
        line = exchange(process, request);
      }
      if (line.isEmpty()) {
        process = null;
      }
      return line.flatMap(JsonReader::readObject)
          .orElseThrow(
              () ->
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
  private static Optional<String> exchange(Process python, String request) {
    CompletableFuture<Boolean> answered =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, LIMIT.toSeconds(), TimeUnit.SECONDS);
    var _ =
        answered.thenAccept(
            inTime -> {
              if (!inTime) {
                python.destroyForcibly();
              }
            });
    try {
      Writer requests = python.outputWriter(StandardCharsets.UTF_8);
      requests.write(request + "\n");
      requests.flush();
      return Optional.ofNullable(python.inputReader(StandardCharsets.UTF_8).readLine());
    } catch (IOException _) {
      return Optional.empty();
    } finally {
      answered.complete(true);
    }
  }

  private Process start() throws IOException {
    try (InputStream script =
        Objects.requireNonNull(PythonPlugins.class.getResourceAsStream("plugin_process.py"))) {
      String python = locations.installation().map(InstalledAnsible::python).orElse("python3");
      // Its output could contain secrets. It writes nothing into the project (-B), and imports
      // nothing from the working directory.
      return new ProcessBuilder(
              python,
              "-B",
              "-c",
              "import sys; del sys.path[0]\n"
                  + new String(script.readAllBytes(), StandardCharsets.UTF_8))
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    }
  }
}
