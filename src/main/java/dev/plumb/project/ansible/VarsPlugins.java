package dev.plumb.project.ansible;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.project.inventory.PluginLayer;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the vars plugins of a project in a process of the installed Ansible. Thread-safe. */
final class VarsPlugins {
  static final String DIRECTORY = "vars_plugins";
  private static final String FILES = "host_group_vars";

  private final Locations locations;
  private final AnsibleConfig config;

  VarsPlugins(Locations locations, AnsibleConfig config) {
    this.locations = locations;
    this.config = config;
  }

  List<PluginLayer> run(
      List<Path> inventoryFolders,
      List<Path> playbookFolders,
      Supplier<Value> inventory,
      Decryption decryption) {
    List<String> enabled =
        config.values(ConfigKey.of("ANSIBLE_VARS_ENABLED")).stream()
            .flatMap(list -> Stream.of(list.split(",")))
            .map(String::strip)
            .toList();
    List<String> plugins =
        absolute(
            Stream.concat(
                    playbookFolders.stream().map(folder -> folder.resolve(DIRECTORY)),
                    config.searchPath("plugins/vars").stream())
                .filter(Files::isDirectory));
    if (plugins.isEmpty() && enabled.stream().allMatch(name -> name.endsWith(FILES))) {
      return List.of();
    }
    List<Path> folders =
        Stream.concat(inventoryFolders.stream(), playbookFolders.stream()).distinct().toList();
    Map<String, Object> environment = new LinkedHashMap<>();
    config.file().ifPresent(file -> environment.put("ANSIBLE_CONFIG", file.toAbsolutePath()));
    environment.put(
        "ANSIBLE_COLLECTIONS_PATH",
        String.join(
            ":",
            absolute(
                Stream.concat(
                        playbookFolders.stream().map(folder -> folder.resolve("collections")),
                        locations.collectionRoots())
                    .filter(Files::isDirectory))));
    String request =
        JsonWriter.write(
            Value.object(
                "environment",
                environment,
                "plugins",
                plugins,
                "enabled",
                enabled,
                "folders",
                absolute(folders.stream()),
                "sources",
                absolute(inventoryFolders.stream()),
                "base",
                absolute(playbookFolders.stream().limit(1)),
                "inventory",
                inventory.get()));
    return layers(ask(request, decryption), folders);
  }

  private static List<String> absolute(Stream<Path> paths) {
    return paths.map(path -> path.toAbsolutePath().normalize().toString()).toList();
  }

  private String ask(String request, Decryption decryption) {
    if (locations.installation().isEmpty()) {
      throw failure("There is no ansible-playbook in PATH");
    }
    try {
      Process python = PythonScript.start("vars_process.py", locations);
      try {
        String line = request;
        while (true) {
          Value.Entries answer =
              PythonPlugins.exchange(python, line)
                  .flatMap(JsonReader::readObject)
                  .orElseThrow(
                      () -> failure("Its Python process ended, or did not answer in time"));
          Optional<Value> encrypted = answer.get("decrypt");
          if (encrypted.isEmpty()) {
            return answer
                .get("value")
                .orElseThrow(() -> failure(answer.get("error").orElseThrow().toString()))
                .toString();
          }
          line = JsonWriter.write(Value.text(decrypted(encrypted.get().toString(), decryption)));
        }
      } finally {
        python.destroy();
      }
    } catch (IOException e) {
      throw failure("Python cannot be started: " + e.getMessage());
    }
  }

  private static BadInputException failure(String cause) {
    return new BadInputException(
        "Vars plugin failed",
        cause
            + ".\nThe plugins are those in vars_plugins and in the setting vars_plugins_enabled.");
  }

  private static List<PluginLayer> layers(String yaml, List<Path> folders) {
    Diagnostics problems = new Diagnostics();
    Optional<Value> read =
        YamlReader.read(
            SourceText.hidden("the variables of a vars plugin", yaml).in(Language.JINJA2),
            problems,
            Decryption.NONE);
    problems.throwIfErrors();
    return ((Value.Items) read.orElseThrow())
        .list().stream()
            .map(layer -> ((Value.Items) layer).list())
            .map(parts ->
                new PluginLayer(
                    folders.get(Integer.parseInt(parts.get(0).toString())),
                    ((Value.Bool) parts.get(1)).truth(),
                    (Value.Entries) parts.get(2),
                    (Value.Entries) parts.get(3)))
            .toList();
  }

  /** The text is a single secret, or a file of variables. */
  private static String decrypted(String encrypted, Decryption decryption) {
    Diagnostics problems = new Diagnostics();
    String text = decryption.decryptValue(encrypted, Place.NONE, problems).toString();
    problems.throwIfErrors();
    YamlReader.readData(SourceText.hidden("a file of a vars plugin", text), problems)
        .ifPresent(decryption::registerSecrets);
    return text;
  }
}
