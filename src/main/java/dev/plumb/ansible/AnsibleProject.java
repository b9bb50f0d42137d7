package dev.plumb.ansible;

import dev.plumb.diagnostic.Language;
import dev.plumb.inventory.InventoryRules;
import dev.plumb.playbook.read.ProjectLayout;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A project with Ansible content or plugins. */
public final class AnsibleProject implements ProjectLayout, InventoryRules {

  /** The version whose behaviour plumb follows for Ansible content. */
  private static final Value VERSION =
      Value.object("full", "2.20.3", "string", "2.20.3", "major", 2, "minor", 20, "revision", 3);

  /**
   * What the options select.
   *
   * @param whole whether all files are Ansible content
   * @param content otherwise, the directories that are
   * @param roles directories of roles, before those of Ansible's settings
   * @param plugins whether modules and plugins that plumb does not have may run
   */
  public record Choice(boolean whole, List<Path> content, List<Path> roles, boolean plugins) {}

  private final Choice choice;
  private final AnsibleConfig config;
  private final Locations locations;

  /**
   * @param path the value of {@code PATH}
   */
  public AnsibleProject(Choice choice, AnsibleConfig config, String path) {
    this.choice = choice;
    this.config = config;
    this.locations = new Locations(config, choice.content(), Installation.find(path));
  }

  public Choice choice() {
    return choice;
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
}
