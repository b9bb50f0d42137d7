package dev.plumb.project.ansible;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.project.inventory.FactCache;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of Ansible: its {@code ansible.cfg}, overridden by its environment variables. */
public final class AnsibleConfig {

  private static final String FILE = "ansible.cfg";
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)})");

  private final Path directory;
  private final Map<String, String> environment;
  private final Optional<Path> file;
  private final Map<ConfigKey, List<Value.Text>> values = new LinkedHashMap<>();

  private AnsibleConfig(
      Path directory, Map<String, String> environment, Optional<Path> file, boolean overrides) {
    this.directory = directory;
    this.environment = environment;
    this.file = file;
    Map<String, Value.Text> written = file.map(this::parse).orElse(Map.of());
    Path folder = file.map(Path::getParent).orElse(directory);
    for (ConfigKey setting : ConfigKey.ALL) {
      Optional<String> variable =
          setting.variables().stream()
              .filter(name -> overrides && environment.containsKey(name))
              .findFirst();
      String given = variable.map(environment::get).orElse("");
      if (variable.isEmpty()) {
        setting.keys().stream()
            .flatMap(key -> Stream.ofNullable(written.get(key)))
            .findFirst()
            .filter(text -> !text.text().isEmpty())
            .ifPresent(text -> values.put(setting, convert(setting, text, folder)));
      } else if (!given.isEmpty() || setting.type() == ConfigKey.Type.BOOLEAN) {
        // An empty variable hides the file's value too.
        Place place = new Place(SourceText.hidden("the variable " + variable.get(), ""), 0, 0, 0);
        values.put(setting, convert(setting, new Value.Text(given, false, place), directory));
      }
    }
  }

  /**
   * Reads the first file that exists, in Ansible's order.
   *
   * @param directory the working directory
   * @param doubt returns why a file in it is not safe
   * @throws BadInputException if the file is invalid or not safe
   */
  public static AnsibleConfig read(
      Path directory, Map<String, String> environment, Function<Path, Optional<String>> doubt) {
    Optional<Path> named =
        Optional.ofNullable(environment.get("ANSIBLE_CONFIG"))
            .map(name -> directory.resolve(expanded(name, environment)))
            .map(path -> Files.isDirectory(path) ? path.resolve(FILE) : path)
            .filter(Files::isRegularFile);
    Path own = directory.resolve(FILE);
    Optional<String> unsafe =
        named.isEmpty() && Files.exists(own) ? doubt.apply(own) : Optional.empty();
    if (unsafe.isPresent()) {
      throw new BadInputException(
          "Unsafe settings",
          "%s could make plumb run programs of other users. %s To use it anyway, name it:\n    export ANSIBLE_CONFIG=%s"
              .formatted(FILE, unsafe.get(), own));
    }
    Optional<Path> file =
        named.or(() ->
            Stream.of(own, home(environment).resolve("." + FILE), Path.of("/etc/ansible", FILE))
                .filter(Files::isRegularFile)
                .findFirst());
    return new AnsibleConfig(directory, environment, file, true);
  }

  /** Reads only the file in a directory: the settings that are the same on every machine. */
  public static AnsibleConfig ofProject(Path directory, Map<String, String> environment) {
    return new AnsibleConfig(
        directory,
        environment,
        Optional.of(directory.resolve(FILE)).filter(Files::isRegularFile),
        false);
  }

  /** Returns Ansible's defaults. */
  public static AnsibleConfig defaults(Path directory, Map<String, String> environment) {
    return new AnsibleConfig(directory, environment, Optional.empty(), false);
  }

  /** Returns whether a fleet's workers, which get only the project, have the same settings. */
  public boolean isOfProject() {
    return withEffect().equals(ofProject(directory, environment).withEffect())
        && values.keySet().stream().noneMatch(setting -> setting.target().endsWith("_password"));
  }

  private Map<ConfigKey, List<Value.Text>> withEffect() {
    Map<ConfigKey, List<Value.Text>> some = new LinkedHashMap<>(values);
    some.keySet().removeIf(setting -> setting.target().contains("callback"));
    return some;
  }

  private Map<String, Value.Text> parse(Path path) {
    try {
      return AnsibleCfg.parse(new SourceText(shown(path).toString(), InputFile.text(path)));
    } catch (IOException e) {
      throw new BadInputException(
          "File cannot be read", path + " cannot be read: " + e.getMessage() + ".");
    }
  }

  private List<Value.Text> convert(ConfigKey setting, Value.Text written, Path folder) {
    String text = written.text();
    Stream<String> parts =
        switch (setting.type()) {
          case STRING -> Stream.of(text);
          case BOOLEAN -> Stream.of(String.valueOf(text.matches("(?i)y|yes|on|1|t|true")));
          case PATH -> Stream.of(path(text, folder));
          case STRINGS ->
              split(text, ",").map(each -> each.replace("@~/", "@" + home(environment) + "/"));
          case PATHS -> split(text, ",").map(each -> path(each, folder));
          case SEARCH_PATH -> split(text, ":").map(each -> path(each, folder));
        };
    return parts.map(part -> new Value.Text(part, false, written.place())).toList();
  }

  private static Stream<String> split(String text, String separator) {
    return Stream.of(text.split(separator)).map(String::strip).filter(part -> !part.isEmpty());
  }

  private String path(String written, Path folder) {
    return shown(
            folder.resolve(expanded(written.replace("{{CWD}}", directory.toString()), environment)))
        .toString();
  }

  /** Replaces environment variables and the home directory. */
  private static String expanded(String path, Map<String, String> environment) {
    String text =
        VARIABLE
            .matcher(path)
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    environment.getOrDefault(
                        Objects.requireNonNullElse(found.group(1), found.group(2)),
                        found.group())));
    return text.matches("~(/.*)?") ? home(environment) + text.substring(1) : text;
  }

  /** Returns a path as a user would write it. */
  private Path shown(Path path) {
    Path current = Path.of("").toAbsolutePath();
    Path whole = path.normalize();
    return whole.startsWith(current) && !whole.equals(current) ? current.relativize(whole) : whole;
  }

  private static Path home(Map<String, String> environment) {
    return Path.of(environment.getOrDefault("HOME", "/nonexistent"));
  }

  Optional<Path> file() {
    return file;
  }

  /** Returns the values of plumb's options by their names; a flag that is set has none. */
  public Map<String, List<String>> options() {
    Map<String, List<String>> options = new LinkedHashMap<>();
    each(
        ConfigKey.Use.OPTION,
        (setting, given) -> {
          List<String> words = given.stream().map(Value.Text::text).toList();
          if (setting.type() != ConfigKey.Type.BOOLEAN) {
            options.put(setting.target(), words);
          } else if (words.contains("true")) {
            options.put(setting.target(), List.of());
          }
        });
    // As an option, the general setting would override the setting of one become method.
    List<String> general = options.getOrDefault("--become-user", List.of());
    if (engineSettings().entrySet().stream()
        .anyMatch(each ->
            each.getKey().endsWith("_user") && !general.contains(each.getValue().toString()))) {
      options.remove("--become-user");
    }
    // As in Ansible, a project may name an inventory that each user creates.
    List<String> inventories =
        options.getOrDefault("--inventory", List.of("/etc/ansible/hosts")).stream()
            .filter(name ->
                Files.exists(Path.of(name))
                    || (options.containsKey("--inventory") && is("any_unparsed_is_failed", "true")))
            .toList();
    options.compute(
        "--inventory",
        (_, named) ->
            !inventories.isEmpty() ? inventories : is("unparsed_is_failed", "true") ? named : null);
    return options;
  }

  /** Returns the weakest values of variables. */
  Map<String, Value> variables() {
    Map<String, Value> variables = new LinkedHashMap<>();
    each(
        ConfigKey.Use.VARIABLE,
        (setting, given) -> variables.put(setting.target(), given.getFirst()));
    variables.computeIfPresent("ansible_managed", (_, text) -> ManagedHeader.template(text));
    return variables;
  }

  /** Returns the settings that the engine asks for. */
  public Map<String, Value> engineSettings() {
    Map<String, Value> settings = new LinkedHashMap<>();
    each(
        ConfigKey.Use.ENGINE, (setting, given) -> settings.put(setting.target(), given.getFirst()));
    // A password in a file counts as one of the command line.
    settings
        .keySet()
        .removeIf(name -> name.endsWith("_pass") && own("ansible_become_password").isPresent());
    return settings;
  }

  /** Returns the passwords that are in files, by the names of their variables. */
  Map<String, Value> passwords() {
    Map<String, Value> passwords = new LinkedHashMap<>();
    for (String name : List.of("ansible_password", "ansible_become_password")) {
      own(name).ifPresent(path -> passwords.put(name, Value.text(PasswordFile.read(path))));
    }
    return passwords;
  }

  /** Returns the defaults of the keywords of plays. */
  Value.Entries playKeywords() {
    Map<String, Value> keywords = new LinkedHashMap<>();
    each(
        ConfigKey.Use.KEYWORD,
        (setting, given) -> keywords.put(setting.target(), given.getFirst()));
    if (is("gathering", "explicit")) {
      keywords.put("gather_facts", Value.bool(false));
    }
    own("task_timeout")
        .filter(seconds -> !seconds.text().equals("0"))
        .ifPresent(seconds -> keywords.put("timeout", seconds));
    return Value.map(keywords);
  }

  /**
   * Returns a warning for each setting that would change a result, and that plumb does not follow.
   *
   * @param hasInventory whether an option names one, so that the setting has no effect
   * @param changesHosts whether a setting that gives variables other values is an error
   */
  public List<Diagnostic> warnings(
      boolean runsPlugins, boolean hasInventory, boolean changesHosts) {
    List<Diagnostic> warnings = new ArrayList<>();
    values.forEach((setting, given) -> {
      String key = setting.name();
      for (Value.Text value : given) {
        boolean ignored =
            setting.use() == ConfigKey.Use.FIXED
                ? !value.text().matches(setting.target())
                : (key.equals("executable") && value.text().contains(" "))
                    || (key.equals("vars_plugins") && Files.isDirectory(Path.of(value.text())));
        boolean needsPlugins =
            key.equals("vars_plugins")
                || (key.equals("vars_plugins_enabled") && value.text().contains("host_group_vars"));
        if (ignored
            && !(needsPlugins && runsPlugins)
            && !(key.equals("fact_caching") && hasFactCache())) {
          Diagnostic problem =
              Diagnostic.error(
                  "Setting of Ansible not supported",
                  value.place(),
                  "plumb does not follow this value of \"%s\", so results may differ from Ansible's. %s"
                      .formatted(key, needsPlugins ? "It needs --ansible-plugins." : "Remove it."));
          // Many projects set these without depending on them.
          boolean isOftenIdle =
              key.matches(
                  "fact_caching|facts_modules|force_valid_group_names|become_allow_same_user");
          warnings.add(changesHosts && !isOftenIdle ? problem : problem.asWarning());
        } else if (key.equals("inventory")
            && !hasInventory
            && !Files.exists(Path.of(value.text()))) {
          warnings.add(
              Diagnostic.warning(
                  "Inventory not found", value.place(), "The file " + value + " does not exist."));
        }
      }
    });
    Stream.concat(
            IgnoredPlugins.directories(directory),
            all("plugins/callback").stream().map(path -> Path.of(path.text())))
        .map(folder -> shown(folder.toAbsolutePath()))
        .distinct()
        .flatMap(folder -> IgnoredPlugins.warning(folder).stream())
        .forEach(warnings::add);
    return warnings.stream().distinct().toList();
  }

  /**
   * Returns one line about the callbacks that do not run, and the ignored settings that change no
   * host.
   */
  public Optional<String> note(boolean runsPlugins) {
    List<String> ignored = new ArrayList<>();
    // Without the cache, a play gathers its facts; those of other hosts are reported as undefined.
    if (hasFactCache() && !runsPlugins) {
      ignored.add("fact_caching (it needs --ansible-plugins)");
    }
    each(
        ConfigKey.Use.NOTED,
        (setting, given) -> {
          if (!given.getFirst().text().matches(setting.target())) {
            ignored.add(setting.name());
          }
        });
    all("callbacks").stream()
        .map(Value.Text::text)
        .filter(name -> !name.matches("(ansible\\.builtin\\.)?default"))
        .distinct()
        .forEach(name -> ignored.add("the callback " + name));
    return ignored.isEmpty()
        ? Optional.empty()
        : Optional.of("Of Ansible's settings, plumb ignores " + String.join(", ", ignored) + ".");
  }

  /** Returns whether {@link #warnings} covers the plugins next to the playbooks in a directory. */
  boolean isWorkingDirectory(Path folder) {
    return folder.toAbsolutePath().normalize().equals(directory.toAbsolutePath().normalize());
  }

  private void each(ConfigKey.Use use, BiConsumer<ConfigKey, List<Value.Text>> action) {
    values.forEach((setting, given) -> {
      if (setting.use() == use) {
        action.accept(setting, given);
      }
    });
  }

  private List<Value.Text> all(String name) {
    return values.entrySet().stream()
        .filter(entry ->
            entry.getKey().use() == ConfigKey.Use.OWN && entry.getKey().target().equals(name))
        .flatMap(entry -> entry.getValue().stream())
        .toList();
  }

  /** Returns nothing for a setting that has its default. */
  List<String> values(ConfigKey setting) {
    return values.getOrDefault(setting, List.of()).stream().map(Value.Text::text).toList();
  }

  Optional<Value.Text> own(String name) {
    return all(name).stream().findFirst();
  }

  boolean is(String name, String value) {
    return own(name).filter(text -> text.text().equals(value)).isPresent();
  }

  /**
   * Returns the directories in which Ansible searches for a kind of content.
   *
   * @param kind its directory below Ansible's home: {@code roles}, {@code plugins/filter}
   */
  List<Path> searchPath(String kind) {
    List<Path> given = all(kind).stream().map(path -> Path.of(path.text())).toList();
    if (!given.isEmpty()) {
      return given;
    }
    Path home =
        own("home").map(path -> Path.of(path.text())).orElse(home(environment).resolve(".ansible"));
    Stream<Path> system =
        Stream.of("/usr/share/ansible", "/etc/ansible")
            .limit(kind.equals("roles") ? 2 : 1)
            .map(Path::of);
    return Stream.concat(Stream.of(home), system).map(folder -> folder.resolve(kind)).toList();
  }

  private boolean hasFactCache() {
    return own("cache_connection").isPresent()
        && values(ConfigKey.of("ANSIBLE_CACHE_PLUGIN")).stream()
            .anyMatch(name -> name.matches("(ansible\\.builtin\\.)?jsonfile"));
  }

  /** Returns the cache of facts, if it is one that plumb has. */
  public Optional<FactCache> factCache(Instant now, boolean flush) {
    if (!hasFactCache()) {
      return Optional.empty();
    }
    Value.Text timeout = own("cache_timeout").orElse(new Value.Text("86400", false, Place.NONE));
    if (!timeout.text().matches("\\d{1,12}")) {
      throw new BadInputException(
          "Invalid setting",
          timeout.place(),
          "\"fact_caching_timeout\" must be a number of seconds.");
    }
    long seconds = Long.parseLong(timeout.text());
    return Optional.of(
        new JsonFactCache(
            Path.of(own("cache_connection").orElseThrow().text()),
            own("cache_prefix").map(Value.Text::text).orElse(""),
            flush ? Instant.MAX : seconds == 0 ? Instant.MIN : now.minusSeconds(seconds)));
  }
}
