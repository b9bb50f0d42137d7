package dev.plumb.project.ansible;

import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lookups with which roles check Ansible's settings and their requirements. They run no plugin.
 */
final class ProjectLookups {

  private static final String VERSION = "community.general.collection_version";
  private static final Pattern CONFIG = Pattern.compile("(ansible\\.(builtin|legacy)\\.)?config");

  /** The name of a setting for the lookup, its environment variable, and Ansible's default. */
  private static final String SETTINGS =
      """
      ANY_ERRORS_FATAL ANY_ERRORS_FATAL false
      CACHE_PLUGIN CACHE_PLUGIN memory
      DEFAULT_ASK_PASS ASK_PASS false
      DEFAULT_ASK_VAULT_PASS ASK_VAULT_PASS false
      DEFAULT_BECOME BECOME false
      DEFAULT_BECOME_ASK_PASS BECOME_ASK_PASS false
      DEFAULT_BECOME_METHOD BECOME_METHOD sudo
      DEFAULT_BECOME_USER BECOME_USER root
      DEFAULT_EXECUTABLE EXECUTABLE /bin/sh
      DEFAULT_FORCE_HANDLERS FORCE_HANDLERS false
      DEFAULT_FORKS FORKS 5
      DEFAULT_GATHERING GATHERING implicit
      DEFAULT_HASH_BEHAVIOUR HASH_BEHAVIOUR replace
      DEFAULT_HOST_LIST INVENTORY /etc/ansible/hosts
      DEFAULT_MANAGED_STR MANAGED Ansible managed
      DEFAULT_NO_LOG NO_LOG false
      DEFAULT_PRIVATE_KEY_FILE PRIVATE_KEY_FILE
      DEFAULT_PRIVATE_ROLE_VARS PRIVATE_ROLE_VARS false
      DEFAULT_REMOTE_PORT REMOTE_PORT
      DEFAULT_REMOTE_USER REMOTE_USER
      DEFAULT_STRATEGY STRATEGY linear
      DEFAULT_TIMEOUT TIMEOUT 10
      DEFAULT_TRANSPORT TRANSPORT ssh
      DEFAULT_VAULT_IDENTITY_LIST VAULT_IDENTITY_LIST
      DEFAULT_VAULT_PASSWORD_FILE VAULT_PASSWORD_FILE
      DIFF_ALWAYS DIFF_ALWAYS false
      HOST_KEY_CHECKING HOST_KEY_CHECKING true
      INJECT_FACTS_AS_VARS INJECT_FACT_VARS true
      INTERPRETER_PYTHON PYTHON_INTERPRETER auto
      """;

  private static final Map<String, String> SEARCH_PATHS =
      Map.of(
          "COLLECTIONS_PATHS", "collections",
          "DEFAULT_FILTER_PLUGIN_PATH", "plugins/filter",
          "DEFAULT_LOOKUP_PLUGIN_PATH", "plugins/lookup",
          "DEFAULT_MODULE_PATH", "plugins/modules",
          "DEFAULT_ROLES_PATH", "roles");

  private final Locations locations;
  private final AnsibleConfig config;

  ProjectLookups(Locations locations, AnsibleConfig config) {
    this.locations = locations;
    this.config = config;
  }

  static boolean has(String name) {
    return name.equals(VERSION) || CONFIG.matcher(name).matches();
  }

  /** Returns the list that a lookup yields; empty for the name of another lookup. */
  Optional<Value> call(String name, List<Value> terms, Map<String, Value> options) {
    if (!has(name)) {
      return Optional.empty();
    }
    Function<String, Value> each =
        name.equals(VERSION) ? term -> version(term, options) : term -> setting(term, options);
    return Optional.of(Value.list(terms.stream().map(Value::toString).map(each).toList()));
  }

  private Value setting(String name, Map<String, Value> options) {
    if (Stream.of("plugin_type", "plugin_name", "show_origin").anyMatch(options::containsKey)) {
      throw new IllegalArgumentException(
          "plumb knows neither the settings of plugins nor the origins of settings.");
    }
    if (name.equals("CONFIG_FILE")) {
      return Value.of(config.file().map(ProjectLookups::absolute));
    }
    String kind = SEARCH_PATHS.get(name);
    if (kind != null) {
      return Value.texts(config.searchPath(kind).stream().map(ProjectLookups::absolute).toList());
    }
    return SETTINGS
        .lines()
        .map(line -> List.of(line.split(" ", 3)))
        .filter(row -> row.getFirst().equals(name))
        .findFirst()
        .map(row -> setting(ConfigKey.of("ANSIBLE_" + row.get(1)), row.subList(2, row.size())))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "plumb does not know the setting \"%s\". It knows: CONFIG_FILE, %s."
                    .formatted(
                        name,
                        Stream.concat(
                                SEARCH_PATHS.keySet().stream(),
                                SETTINGS.lines().map(line -> line.split(" ", 2)[0]))
                            .sorted()
                            .collect(Collectors.joining(", ")))));
  }

  private Value setting(ConfigKey key, List<String> usual) {
    List<String> given = config.values(key);
    List<String> texts = given.isEmpty() ? usual : given;
    Optional<String> first = texts.stream().findFirst();
    return switch (key.type()) {
      case STRINGS -> Value.texts(texts);
      case PATHS, SEARCH_PATH ->
          Value.texts(texts.stream().map(Path::of).map(ProjectLookups::absolute).toList());
      case PATH -> Value.of(first.map(Path::of).map(ProjectLookups::absolute));
      case BOOLEAN -> Value.bool(texts.contains("true"));
      case STRING ->
          first
              .filter(text ->
                  text.matches("[0-9]{1,9}")
                      && key.variables().getFirst().matches(".*(FORKS|PORT|TIMEOUT)"))
              .<Value>map(text -> Value.number(Integer.parseInt(text)))
              .orElse(Value.of(first));
    };
  }

  private static String absolute(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }

  private Value version(String collection, Map<String, Value> options) {
    Pattern version = Pattern.compile("(?m)(?:^version|\"version\"): *[\"']?([^\"',\\s]+)");
    return locations
        .collection(collection)
        .map(root ->
            version.matcher(
                SourceFiles.text(root.resolve("MANIFEST.json"))
                    + SourceFiles.text(root.resolve("galaxy.yml"))))
        .map(found ->
            found.find()
                ? Value.text(found.group(1))
                : options.getOrDefault("result_no_version", Value.text("*")))
        .orElse(options.getOrDefault("result_not_found", Value.nothing()));
  }
}
