package dev.plumb.cli.option;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.engine.vars.VariableRules;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.ansible.AnsibleConfig;
import dev.plumb.project.ansible.AnsibleProject;
import dev.plumb.project.inventory.InventoryRules;
import dev.plumb.project.playbook.read.ProjectLayout;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The options that say where roles are, and how the files of a project are read. */
public record ProjectOptions(
    ProjectLayout layout, Optional<AnsibleProject> ansible, SkippedRules skipped) {

  static final String ANSIBLE = "--ansible";
  static final String CONTENT = "--ansible-content";
  static final String PLUGINS = "--ansible-plugins";
  static final String ROLES = "--roles-path";
  static final String STRICT_TEMPLATES = "--strict-templates";

  /** No option is given. */
  public static final ProjectOptions DEFAULT =
      new ProjectOptions(
          ProjectLayout.withRoles(List.of(Path.of("roles"))), Optional.empty(), SkippedRules.NONE);

  public static void declare(CommandSpec spec) {
    Flags.flag(
        spec, "Read the project as Ansible does: Jinja2, ansible.cfg, Galaxy's roles.", ANSIBLE);
    Flags.values(spec, "DIR", "Read only this directory as Ansible content.", CONTENT);
    Flags.flag(spec, "Run Ansible's modules and plugins where plumb has none.", PLUGINS);
    Flags.values(spec, "DIR", "Search this directory for roles as well.", ROLES);
    // Stored plans and runs, and the settings that init wrote, name it.
    spec.addOption(
        OptionSpec.builder(STRICT_TEMPLATES)
            .arity("0")
            .description("It has no effect.")
            .hidden(true)
            .build());
    Flags.values(
        spec,
        "DIRS",
        "With --ansible-plugins: search these directories for modules first.",
        "-M",
        "--module-path");
  }

  public static ProjectOptions read(ParseResult given, ProcessEnvironment environment) {
    return read(given, environment, () -> config(environment));
  }

  /** Reads the options of a fleet's worker, for which only the settings of the project count. */
  public static ProjectOptions readForWorker(ParseResult given, ProcessEnvironment environment) {
    return read(
        given,
        environment,
        () -> AnsibleConfig.ofProject(environment.workingDirectory(), environment.variables()));
  }

  private static ProjectOptions read(
      ParseResult given, ProcessEnvironment environment, Supplier<AnsibleConfig> settings) {
    List<Path> roles = new ArrayList<>(directories(given, ROLES, environment));
    List<Path> content = directories(given, CONTENT, environment);
    boolean whole = Flags.has(given, ANSIBLE);
    boolean plugins = Flags.has(given, PLUGINS);
    List<String> rules = Flags.all(given, "--skip-rule");
    SkippedRules skipped =
        new SkippedRules(
            Set.copyOf(rules.isEmpty() ? ProjectSettings.words("skip_rules", environment) : rules));
    if (!whole) {
      roles.add(Path.of("roles"));
    }
    if (!whole && !plugins && content.isEmpty()) {
      return new ProjectOptions(ProjectLayout.withRoles(roles), Optional.empty(), skipped);
    }
    AnsibleProject project =
        new AnsibleProject(
            new AnsibleProject.Choice(
                whole,
                content,
                roles,
                plugins,
                Flags.all(given, "--module-path").stream()
                    .flatMap(list -> Stream.of(list.split(":")))
                    .map(environment.workingDirectory()::resolve)
                    .toList()),
            whole
                ? settings.get()
                : AnsibleConfig.defaults(environment.workingDirectory(), environment.variables()),
            environment.variables().getOrDefault("PATH", ""));
    return new ProjectOptions(project, Optional.of(project), skipped);
  }

  static AnsibleConfig config(ProcessEnvironment environment) {
    return AnsibleConfig.read(
        environment.workingDirectory(),
        environment.variables(),
        file -> PrivateFiles.doubt(file, environment));
  }

  private static List<Path> directories(
      ParseResult given, String option, ProcessEnvironment environment) {
    List<Path> found = new ArrayList<>();
    for (String name : Flags.all(given, option)) {
      // Messages show the paths of files as the user wrote them.
      Path here = environment.workingDirectory();
      Path folder = here.equals(Path.of("").toAbsolutePath()) ? Path.of(name) : here.resolve(name);
      if (!Files.isDirectory(folder)) {
        throw Flags.invalid(option, "must name a directory, but is \"" + name + "\"");
      }
      found.add(folder);
    }
    return found;
  }

  /** Returns whether the whole project is Ansible content. */
  public boolean isAnsible() {
    return ansible.isPresent() && ansible.get().choice().whole();
  }

  /** Returns the language of templates on the command line. */
  public Language language() {
    return isAnsible() ? Language.JINJA2 : Language.FREEMARKER;
  }

  public InventoryRules inventoryRules() {
    return ansible.isPresent() ? ansible.get() : InventoryRules.DEFAULT;
  }

  /**
   * Returns what the project's settings, and for Ansible content the options, say about variables.
   *
   * @param connects whether the command connects to hosts
   */
  public VariableRules variableRules(ParseResult given, boolean connects) {
    if (ansible.isEmpty()) {
      return VariableRules.DEFAULT;
    }
    Map<String, Value> variables = ansible.get().variables(connects);
    List<String> sources =
        Flags.all(given, "--inventory").stream()
            .map(source ->
                source.contains(",")
                    ? source
                    : Path.of(source).toAbsolutePath().normalize().toString())
            .toList();
    variables.put("ansible_inventory_sources", Value.texts(sources));
    if (sources.size() == 1 && Files.isRegularFile(Path.of(sources.getFirst()))) {
      variables.put("inventory_file", Value.text(sources.getFirst()));
    }
    variables.put("ansible_diff_mode", Value.bool(Flags.has(given, "--diff")));
    variables.put("ansible_forks", Value.number(given.matchedOptionValue("--forks", 10)));
    Flags.text(given, "--limit")
        .ifPresent(limit -> variables.put("ansible_limit", Value.text(limit)));
    Flags.text(given, "--user").ifPresent(user -> variables.put("ansible_user", Value.text(user)));
    return new VariableRules(
        variables,
        layout.mergesMappings(),
        ansible.get().config().engineSettings(),
        ansible.get().choice().plugins()
            ? ansible.get().config().factCache(Instant.now(), Flags.has(given, "--flush-cache"))
            : Optional.empty());
  }
}
