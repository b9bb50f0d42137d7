package dev.plumb.project.ansible;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.module.PlumbModule;
import dev.plumb.project.inventory.InventoryRules;
import dev.plumb.project.inventory.PluginLayer;
import dev.plumb.project.playbook.read.ProjectLayout;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** A project with Ansible content or plugins. */
public final class AnsibleProject implements ProjectLayout, InventoryRules {

  private static final String NO_ANSIBLE =
      "It needs Ansible on the control machine, but there is no ansible-playbook in PATH.";

  /** The version whose behaviour plumb follows for Ansible content. */
  public static final String RELEASE = "2.20.3";

  private static final Value VERSION =
      Value.object("full", RELEASE, "string", RELEASE, "major", 2, "minor", 20, "revision", 3);

  /**
   * What the options select.
   *
   * @param whole whether all files are Ansible content
   * @param content otherwise, the directories that are
   * @param roles directories of roles, before those of Ansible's settings
   * @param plugins whether modules and plugins that plumb does not have may run
   * @param modules directories of modules, before all others
   */
  public record Choice(
      boolean whole, List<Path> content, List<Path> roles, boolean plugins, List<Path> modules) {}

  private final Choice choice;
  private final AnsibleConfig config;
  private final Locations locations;
  private final ModuleFinder modules;
  private final JinjaPlugins plugins;
  private final VarsPlugins varsPlugins;
  private final ActionProcess actions;

  /**
   * @param path the value of {@code PATH}
   */
  public AnsibleProject(Choice choice, AnsibleConfig config, String path) {
    this.choice = choice;
    this.config = config;
    this.locations =
        new Locations(config, choice.content(), choice.modules(), InstalledAnsible.find(path));
    this.modules = new ModuleFinder(locations);
    this.plugins = new PythonPlugins(locations, modules, config, choice.plugins());
    this.varsPlugins = new VarsPlugins(locations, config);
    this.actions = new ActionProcess(locations);
  }

  public Choice choice() {
    return choice;
  }

  /** Returns the filters, tests and lookups that plumb does not have itself. */
  public JinjaPlugins jinjaPlugins() {
    return plugins;
  }

  public AnsibleConfig config() {
    return config;
  }

  @Override
  public Language language(Path file) {
    Path whole = file.toAbsolutePath().normalize();
    return choice.whole()
            || locations.isInInstalledCollection(whole)
            || choice.content().stream()
                .anyMatch(folder -> whole.startsWith(folder.toAbsolutePath().normalize()))
        ? Language.JINJA2
        : Language.FREEMARKER;
  }

  @Override
  public List<Path> roleFolders() {
    return Stream.concat(
            choice.roles().stream(),
            (choice.whole() ? config.searchPath("roles") : choice.content()).stream())
        .toList();
  }

  @Override
  public Optional<Path> collection(String name) {
    return locations.collection(name);
  }

  @Override
  public boolean mergesMappings() {
    return config.is("hash_behaviour", "merge");
  }

  @Override
  public Optional<Boolean> sharesRoleVariables() {
    return config.own("private_role_vars").map(given -> given.text().equals("false"));
  }

  @Override
  public boolean requiresHandlers() {
    return !config.is("error_on_missing_handler", "false");
  }

  @Override
  public Value.Entries playKeywords() {
    return config.playKeywords();
  }

  @Override
  public void visit(Path folder) {
    locations.add(folder);
  }

  @Override
  public Optional<String> remedyForRole(String name) {
    return new Requirements(locations.visited()).forRole(name);
  }

  /** Returns one of Ansible's modules, if plugins may run and plumb can run this one. */
  public Optional<PlumbModule<?, ?>> module(String name) {
    if (choice.plugins()
        && locations.installation().isPresent()
        && modules.find(name, true) instanceof ModuleFinder.Lookup.ActionPlugin) {
      return Optional.of(new ActionPluginModule(name, locations, actions));
    }
    if (!choice.plugins()
        || !(modules.find(name, true) instanceof ModuleFinder.Lookup.Program file)) {
      return Optional.empty();
    }
    ModuleProgram program = new ModuleProgram(name, file, locations, modules);
    String python = config.own("interpreter").map(Value.Text::text).orElse("auto");
    return program.needsAnsible() && locations.installation().isEmpty()
        ? Optional.empty()
        : Optional.of(new HostModule(name, program, python));
  }

  @Override
  public boolean knowsModule(String name) {
    ModuleFinder.Lookup found = modules.find(name, choice.plugins());
    return found instanceof ModuleFinder.Lookup.Program
        || found instanceof ModuleFinder.Lookup.ActionPlugin;
  }

  @Override
  public Optional<String> remedyForModule(String name) {
    String option =
        choice.plugins()
            ? ""
            : "\nTo run Ansible's modules, add the option:\n    --ansible-plugins";
    return Optional.of(
        switch (modules.find(name, choice.plugins())) {
          case ModuleFinder.Lookup.Program(Path file, _) ->
              "Ansible has it in " + file + "." + (choice.plugins() ? " " + NO_ANSIBLE : option);
          case ModuleFinder.Lookup.ActionPlugin(Path file) ->
              "It is an action plugin (%s).".formatted(file)
                  + (choice.plugins() ? " " + NO_ANSIBLE : option);
          case ModuleFinder.Lookup.Removed(String advice) -> "Ansible has removed it. " + advice;
          case ModuleFinder.Lookup.NoCollection(String collection) ->
              new Requirements(locations.visited()).forCollection(collection) + option;
          case ModuleFinder.Lookup.NotFound _ ->
              choice.plugins()
                  ? (locations.installation().isEmpty()
                      ? NO_ANSIBLE
                      : "Ansible has none for POSIX hosts either.")
                  : option.strip();
        });
  }

  @Override
  public List<String> pluginCommand(List<String> sources, Place place) {
    if (!choice.plugins()) {
      return InventoryRules.super.pluginCommand(sources, place);
    }
    InstalledAnsible ansible =
        locations
            .installation()
            .orElseThrow(() -> new BadInputException("Inventory plugin", place, NO_ANSIBLE));
    // Otherwise a plugin that fails is a warning, and the inventory is empty.
    return Stream.concat(
            Stream.of(
                "env",
                "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED=true",
                ansible.programs().resolve("ansible-inventory").toString(),
                "--export"),
            sources.stream().map(source -> "--inventory=" + source))
        .toList();
  }

  /**
   * Returns the weakest values of variables.
   *
   * @param connects whether passwords are needed
   */
  public Map<String, Value> variables(boolean connects) {
    Map<String, Value> variables = config.variables();
    if (choice.whole() || !choice.content().isEmpty()) {
      variables.put("ansible_version", VERSION);
    }
    variables.put("ansible_config_file", Value.of(config.file()));
    if (connects) {
      variables.putAll(config.passwords());
    }
    return variables;
  }

  @Override
  public boolean hasOwnModule(String fullName, boolean isReserved) {
    // Without plugins, plumb's module stands in for a copy of Ansible's in a directory library.
    return (choice.plugins() || !fullName.startsWith("ansible.legacy."))
        && modules.isOwn(fullName, isReserved);
  }

  @Override
  public boolean isInActionGroup(String module, String group) {
    // plumb has modules of collections that need not be installed. Their names begin with the
    // collection's.
    String word = group.replaceFirst("\\.all$", "").replaceFirst(".*\\.", "");
    return modules
        .actionGroup(group)
        .map(members -> members.contains(module.replaceFirst(".*\\.", "")))
        .orElseGet(() -> ProjectLayout.super.isInActionGroup(module, word));
  }

  @Override
  public List<PluginLayer> pluginLayers(
      List<Path> inventoryFolders,
      List<Path> playbookFolders,
      Supplier<Value> inventory,
      Decryption decryption) {
    return runsVarsPlugins()
        ? varsPlugins.run(inventoryFolders, playbookFolders, inventory, decryption)
        : List.of();
  }

  private boolean runsVarsPlugins() {
    return choice.whole() && choice.plugins();
  }

  @Override
  public List<Diagnostic> ignoredContent(Path folder, FolderUse origin) {
    Stream<Diagnostic> notRun =
        IgnoredPlugins.directories(folder)
            .filter(directory ->
                language(directory) == Language.JINJA2 && !config.isWorkingDirectory(folder))
            .flatMap(directory -> IgnoredPlugins.warning(directory).stream());
    return Stream.concat(ignoredVariables(folder, origin).stream(), notRun).toList();
  }

  private List<Diagnostic> ignoredVariables(Path folder, FolderUse origin) {
    return Stream.of(folder.resolve(VarsPlugins.DIRECTORY))
        .filter(_ -> origin != FolderUse.PLAYBOOK || !runsVarsPlugins())
        .filter(Files::isDirectory)
        .filter(directory -> language(directory) == Language.JINJA2)
        .map(directory ->
            Diagnostic.warning(
                // A role of others can have a plugin that the project does not enable.
                (origin == FolderUse.ROLE
                        ? ProblemKind.PLUGINS_NOT_RUN
                        : ProblemKind.IGNORED_VARIABLES)
                    .summary(),
                Place.NONE,
                "plumb takes no variables from %s for %s, so results may differ from Ansible's. %s"
                    .formatted(
                        directory,
                        origin == FolderUse.ROLE ? "its role" : "the plays next to it",
                        origin == FolderUse.PLAYBOOK
                            ? "It needs --ansible and --ansible-plugins."
                            : "Move it next to the playbook that the command names.")))
        .toList();
  }

  @Override
  public boolean ignores(String name, boolean byDefault) {
    List<String> suffixes = config.values(ConfigKey.of("ANSIBLE_INVENTORY_IGNORE"));
    try {
      return (suffixes.isEmpty() ? byDefault : suffixes.stream().anyMatch(name::endsWith))
          || config.values(ConfigKey.of("ANSIBLE_INVENTORY_IGNORE_REGEX")).stream()
              .anyMatch(pattern -> Pattern.compile(pattern).matcher(name).find());
    } catch (PatternSyntaxException e) {
      throw new BadInputException(
          "Invalid setting",
          config.own("ignore_patterns").orElseThrow().place(),
          "\"%s\" is no regular expression: %s.".formatted(e.getPattern(), e.getDescription()));
    }
  }

  @Override
  public boolean localhostHasVariablesOfAll() {
    return AnsibleRule.LOCALHOST_HAS_VARIABLES.appliesTo(language(Path.of("")));
  }
}
