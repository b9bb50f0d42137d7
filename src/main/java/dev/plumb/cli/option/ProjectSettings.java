package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.ansible.AnsibleConfig;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/** Default options from {@code plumb.yml}. Each setting is one option. */
public final class ProjectSettings {

  static final String FILE = "plumb.yml";
  private static final String OTHER_FILE = "plumb.yaml";

  private static final Map<String, String> OPTIONS = new LinkedHashMap<>();

  static {
    OPTIONS.put("inventory", "--inventory");
    OPTIONS.put("forks", "--forks");
    OPTIONS.put("user", "--user");
    OPTIONS.put("private_key", "--private-key");
    OPTIONS.put("become", "--become");
    OPTIONS.put("become_user", "--become-user");
    OPTIONS.put("host_keys", "--host-keys");
    OPTIONS.put("lock_timeout", "--lock-timeout");
    OPTIONS.put("vault_password_file", "--vault-password-file");
    OPTIONS.put("diff", "--diff");
    OPTIONS.put("keep_runs", "--keep-runs");
    OPTIONS.put("keep_undo", "--keep-undo");
    OPTIONS.put("skip_rules", "--skip-rule");
    OPTIONS.put("warm", "--warm");
    OPTIONS.put("read_only_tasks", "--read-only-task");
    OPTIONS.put("roles_path", ProjectOptions.ROLES);
    OPTIONS.put("ansible", ProjectOptions.ANSIBLE);
    OPTIONS.put("ansible_plugins", ProjectOptions.PLUGINS);
    OPTIONS.put("strict_templates", ProjectOptions.STRICT_TEMPLATES);
    OPTIONS.put("validate", "--validate");
    OPTIONS.put("safe", "--safe");
    OPTIONS.put("settle", "--settle");
  }

  /** Not an option: the directories and jars that hold further modules. */
  private static final String MODULES = "modules";

  /** Not an option: the name by which hosts know the project. */
  public static final String PROJECT = "project";

  /** Not an option: the playbook that asks hosts whether they work. */
  public static final String HEALTH = "health";

  /** The settings that name files which plumb may run. */
  private static final Set<String> PROGRAMS =
      Set.of("inventory", "vault_password_file", MODULES, HEALTH);

  /** The settings whose values are relative to their file. */
  private static final Set<String> PATHS =
      Set.of(
          "inventory",
          "private_key",
          "vault_password_file",
          "roles_path",
          "ansible",
          MODULES,
          HEALTH);

  /** The options that are on unless another one switches them off. */
  private static final Set<String> DEFAULTS = Set.of("--safe", "--validate");

  /** In Ansible, these options add to their settings instead of replacing them. */
  private static final Set<String> ADDED_TO_SETTINGS =
      Set.of("--tags", "--skip-tags", "--vault-id", "--vault-password-file");

  private ProjectSettings() {}

  /**
   * Where further modules are.
   *
   * @param directories of module files
   * @param jars as written in plumb.yml
   */
  public record ModuleLocations(List<Path> directories, List<Value.Text> jars) {}

  /**
   * Returns the directories and jars of modules that plumb.yml names.
   *
   * @throws BadInputException when one of the directories does not exist
   */
  public static ModuleLocations moduleLocations(ProcessEnvironment environment) {
    ModuleLocations found = new ModuleLocations(new ArrayList<>(), new ArrayList<>());
    Value given =
        read(environment).flatMap(settings -> settings.get(MODULES)).orElse(Value.list(List.of()));
    Diagnostics problems = new Diagnostics();
    for (Value name : texts(given)) {
      Path path = environment.workingDirectory().resolve(name.toString());
      if (name instanceof Value.Text jar && jar.text().endsWith(".jar")) {
        found.jars().add(jar);
      } else if (Files.isDirectory(path)) {
        found.directories().add(path);
      } else {
        problems.add(
            Diagnostic.error(
                "Directory not found",
                name.place(),
                "\"%s\" must name directories or jars of modules, but \"%s\" is neither."
                    .formatted(MODULES, name)));
      }
    }
    problems.throwIfErrors();
    return found;
  }

  /** Returns the nearest directory with settings, from one up to the top of its repository. */
  public static Optional<Path> directoryAround(Path directory) {
    for (Path each = directory; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(fileName(each)))) {
        return Optional.of(each);
      }
      if (Files.exists(each.resolve(".git"))) {
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the environment with the settings above a playbook, if the working directory has none.
   *
   * @throws BadInputException if they name an inventory, and the working directory has its own
   */
  public static ProcessEnvironment around(ParseResult given, ProcessEnvironment environment) {
    Path here = environment.workingDirectory();
    Optional<ProcessEnvironment> found =
        Flags.positionals(given).stream()
            .filter(name -> name.matches("[^\\x00]*\\.ya?ml") && !exist(environment))
            .map(name -> here.resolve(name).toAbsolutePath().normalize())
            .filter(Files::isRegularFile)
            .findFirst()
            .flatMap(playbook -> directoryAround(playbook.resolveSibling("")))
            .map(environment::withSettingsOf);
    if (found.isPresent()
        && given.commandSpec().findOption("--inventory") != null
        && !Flags.has(given, "--inventory")
        && Files.exists(here.resolve("inventory/hosts.yml"))
        && !inventory(false, found.get()).isEmpty()) {
      throw new BadInputException(
          "Two inventories",
          "%s names an inventory, and the working directory has inventory/hosts.yml. Choose one:\n    -i FILE"
              .formatted(found.get().settingsDirectory().resolve(FILE)));
    }
    return found.orElse(environment);
  }

  /** Returns the name of the project that contains a directory, wherever plumb is started. */
  public static Optional<String> projectName(Path directory, ProcessEnvironment environment) {
    Optional<Value> name =
        directoryAround(directory)
            .map(top -> top.resolve(fileName(top)))
            .filter(file -> PrivateFiles.doubt(file, environment).isEmpty())
            .flatMap(file ->
                YamlMapping.read(file, file.toString(), Decryption.NONE, Language.FREEMARKER)
                    .get(PROJECT));
    if (name.isPresent() && !(name.get() instanceof Value.Text text && !text.text().isBlank())) {
      throw new BadInputException(
          "Invalid setting",
          name.get().place(),
          "\"project\" must be a name, such as shop-servers.");
    }
    return name.map(Value::toString);
  }

  /** Returns whether a safe apply asks the sites of its hosts. */
  static boolean asksSites(ProcessEnvironment environment) {
    return !(read(environment).flatMap(all -> all.get(HEALTH)).orElse(null)
            instanceof Value.Bool(boolean truth, _))
        || truth;
  }

  /**
   * Returns the health playbook.
   *
   * @throws BadInputException if its file is missing
   */
  public static Optional<Path> health(ProcessEnvironment environment) {
    Optional<Value> given = read(environment).flatMap(all -> all.get(HEALTH));
    if (given.isEmpty() || given.get() instanceof Value.Null || given.get() instanceof Value.Bool) {
      return Optional.empty();
    }
    if (!(given.get() instanceof Value.Text name) || name.text().isBlank()) {
      throw new BadInputException(
          "Invalid setting",
          given.get().place(),
          "\"health\" must name one playbook, such as health.yml, or be false.");
    }
    Path file = environment.workingDirectory().resolve(name.text());
    if (Files.isRegularFile(file)) {
      // The working directory of the process is another one only in tests, and in a warm run.
      return Optional.of(
          environment.workingDirectory().toAbsolutePath().equals(Path.of("").toAbsolutePath())
              ? Path.of(name.text())
              : file);
    }
    throw new BadInputException(
        "Health playbook not found",
        name.place(),
        "The file %s does not exist. Write it, or remove the setting.".formatted(name.text()));
  }

  /** Returns whether a setting is true. */
  public static boolean isOn(String setting, ProcessEnvironment environment) {
    return read(environment).flatMap(all -> all.get(setting)).orElse(null)
            instanceof Value.Bool bool
        && bool.truth();
  }

  /** Returns the values of a setting that takes a list. */
  public static List<String> words(String setting, ProcessEnvironment environment) {
    return read(environment).flatMap(all -> all.get(setting)).stream()
        .flatMap(value -> texts(value).stream())
        .flatMap(value -> Stream.of(value.toString().split(",", -1)))
        .toList();
  }

  /** Returns the words of the command line that each setting stands for. */
  static List<List<String>> asOptions(ProcessEnvironment environment) {
    Value.Entries settings = read(environment).orElse(Value.Entries.EMPTY);
    List<List<String>> options = new ArrayList<>();
    OPTIONS.forEach((key, option) -> {
      for (Value value : settings.get(key).map(ProjectSettings::texts).orElse(List.of())) {
        List<String> words = new ArrayList<>();
        add(option, value, words, new Diagnostics());
        options.add(words);
      }
    });
    return options;
  }

  /** Returns the setting that is the default of an option. */
  static Optional<Value> defaultOf(String option, ProcessEnvironment environment) {
    Value.Entries settings = read(environment).orElse(Value.Entries.EMPTY);
    return OPTIONS.entrySet().stream()
        .filter(setting -> setting.getValue().equals(option))
        .flatMap(setting -> settings.get(setting.getKey()).stream())
        .findFirst();
  }

  /** Returns the names of all settings. */
  public static List<String> names() {
    List<String> names = new ArrayList<>(OPTIONS.keySet());
    names.add(HEALTH);
    names.add(MODULES);
    names.add(PROJECT);
    return names;
  }

  /** Returns the option whose default a setting is, if any. */
  public static Optional<String> option(String setting) {
    return Optional.ofNullable(OPTIONS.get(setting));
  }

  /** Returns whether the command has a file of settings. */
  public static boolean exist(ProcessEnvironment environment) {
    return Files.exists(
        environment.settingsDirectory().resolve(fileName(environment.settingsDirectory())));
  }

  private static String fileName(Path folder) {
    return !Files.exists(folder.resolve(FILE)) && Files.exists(folder.resolve(OTHER_FILE))
        ? OTHER_FILE
        : FILE;
  }

  /**
   * Reads the settings. Their paths become relative to the working directory.
   *
   * @throws BadInputException if it is in doubt which ones hold, or other users could write them
   */
  private static Optional<Value.Entries> read(ProcessEnvironment environment) {
    Path folder = environment.settingsDirectory();
    boolean isHere = folder.equals(environment.workingDirectory());
    Path file = folder.resolve(fileName(folder));
    String name = isHere ? fileName(folder) : file.toString();
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    if (file.endsWith(FILE) && Files.exists(file.resolveSibling(OTHER_FILE))) {
      throw new BadInputException(
          "Two files of settings",
          "%s has a %s beside it. Merge them.".formatted(name, OTHER_FILE));
    }
    requirePrivate(file, name, Place.NONE, environment);
    Value.Entries all = YamlMapping.read(file, name, Decryption.NONE, Language.FREEMARKER);
    Map<String, Value> settings = new LinkedHashMap<>(all.map());
    settings.replaceAll(
        (key, value) -> isHere || !PATHS.contains(key) ? value : below(folder, value));
    settings.forEach((key, value) ->
        texts(value).stream()
            .filter(_ -> PROGRAMS.contains(key))
            .forEach(path ->
                requirePrivate(
                    environment.workingDirectory().resolve(path.toString()),
                    key,
                    path.place(),
                    environment)));
    return Optional.of(new Value.Entries(settings, all.keyPlaces(), all.open(), all.place()));
  }

  /** A comma makes an inventory a list of hosts. */
  private static Value below(Path folder, Value setting) {
    return switch (setting) {
      case Value.Items items ->
          Value.list(items.list().stream().map(each -> below(folder, each)).toList());
      case Value.Text text when !text.text().matches("~.*|.*,.*") ->
          new Value.Text(folder.resolve(text.text()).toString(), text.template(), text.place());
      default -> setting;
    };
  }

  static List<Value> texts(Value value) {
    return value instanceof Value.Items items ? items.list() : List.of(value);
  }

  private static void requirePrivate(
      Path file, String setting, Place place, ProcessEnvironment environment) {
    Optional<String> doubt =
        Files.exists(file) ? PrivateFiles.doubt(file, environment) : Optional.empty();
    if (doubt.isPresent()) {
      throw new BadInputException(
          "Unsafe settings",
          place,
          "\"%s\" could make plumb run programs of other users. %s"
              .formatted(setting, doubt.get()));
    }
  }

  /**
   * Returns arguments for the options that the command has and the user did not give.
   *
   * @throws BadInputException for all unknown settings and invalid values
   */
  public static List<String> asArguments(ParseResult given, ProcessEnvironment environment) {
    return asArguments(given, _ -> true, environment);
  }

  /** Returns the same for a command whose option --inventory has no default. */
  public static List<String> asArgumentsWithoutInventory(
      ParseResult given, ProcessEnvironment environment) {
    return asArguments(given, option -> !option.equals("--inventory"), environment);
  }

  /** Returns the same for some options. */
  public static List<String> asArguments(
      ParseResult given, Predicate<String> hasDefault, ProcessEnvironment environment) {
    Predicate<String> isMissing =
        hasDefault.and(option ->
            given.commandSpec().findOption(option) != null
                && !given.hasMatchedOption(option)
                && !Flags.has(given, option.replace("--", "--no-")));
    Value.Entries settings = read(environment).orElse(Value.map(Map.of()));
    Diagnostics problems = new Diagnostics();
    List<String> words = new ArrayList<>();
    List<String> names = names();
    settings
        .map()
        .forEach((key, value) -> {
          String option =
              key.equals("ansible") && !(value instanceof Value.Bool)
                  ? ProjectOptions.CONTENT
                  : OPTIONS.get(key);
          if (option == null && !names.contains(key)) {
            problems.add(
                Diagnostic.error(
                    "Unknown setting",
                    settings.keyPlace(key),
                    "\"%s\" is not a setting. The settings of \"%s\" are %s. If it is a setting of a newer version, upgrade plumb.%s"
                        .formatted(
                            key,
                            FILE,
                            String.join(", ", names),
                            DidYouMean.suggestion(key, names))));
          } else if (option != null && isMissing.test(option)) {
            SettingErrors.checkType(key, value, given.commandSpec().findOption(option), problems);
            add(option, value, words, problems);
          }
        });
    problems.throwIfErrors();
    if (Flags.has(given, ProjectOptions.ANSIBLE) || words.contains(ProjectOptions.ANSIBLE)) {
      addSettingsOfAnsible(given, environment, words);
    }
    if (words.contains("--diff")
        && given.commandSpec().findOption(ReportOptions.DIFF_BY_SETTING) != null) {
      words.add(ReportOptions.DIFF_BY_SETTING);
    }
    return words;
  }

  /** Adds what Ansible's settings say about options that nothing else has set. */
  private static void addSettingsOfAnsible(
      ParseResult given, ProcessEnvironment environment, List<String> words) {
    AnsibleConfig config = ProjectOptions.config(environment);
    boolean runsPlugins =
        Flags.has(given, ProjectOptions.PLUGINS) || words.contains(ProjectOptions.PLUGINS);
    Diagnostics problems = new Diagnostics();
    problems.addAll(
        config.warnings(
            runsPlugins,
            Flags.has(given, "--inventory") || words.contains("--inventory"),
            given.commandSpec().name().matches("apply|ansible-playbook|up|run|prune")));
    problems.throwIfErrors();
    environment.printProblems(problems.all());
    config
        .note(runsPlugins)
        .ifPresent(line -> environment.printError(_ -> Redaction.withoutControls(line) + "\n"));
    config
        .options()
        .forEach((option, values) -> {
          if (given.commandSpec().findOption(option) != null
              && (ADDED_TO_SETTINGS.contains(option) || !given.hasMatchedOption(option))
              && !words.contains(option)) {
            if (values.isEmpty()) {
              words.add(option);
            }
            values.stream()
                .filter(value ->
                    !ADDED_TO_SETTINGS.contains(option)
                        || !Flags.all(given, option).contains(value))
                .forEach(value -> words.addAll(List.of(option, value)));
          }
        });
  }

  private static void add(String option, Value value, List<String> words, Diagnostics problems) {
    switch (value) {
      case Value.Bool bool -> {
        if (bool.truth()) {
          words.add(option);
        } else if (DEFAULTS.contains(option)) {
          words.add(option.replace("--", "--no-"));
        }
      }
      case Value.Text _, Value.Num _ -> words.addAll(List.of(option, value.toString()));
      case Value.Items items ->
          items.list().forEach(item -> words.addAll(List.of(option, item.toString())));
      case Value.Entries _, Value.Null _, Value.Unknown _ ->
          problems.add(
              Diagnostic.error(
                  "Invalid setting",
                  value.place(),
                  "The value must be valid for the option %s, but is %s."
                      .formatted(option, value.kind())));
    }
  }

  /** Returns the inventories that the settings name. */
  public static List<String> inventory(boolean isAnsible, ProcessEnvironment environment) {
    return read(environment)
        .flatMap(settings -> settings.get("inventory"))
        .map(value -> texts(value).stream().map(Value::toString).toList())
        .orElseGet(() ->
            isAnsible
                ? ProjectOptions.config(environment)
                    .options()
                    .getOrDefault("--inventory", List.of())
                : List.of());
  }
}
