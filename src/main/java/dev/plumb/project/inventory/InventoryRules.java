package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** How the inventories of a project are read. Thread-safe. */
public interface InventoryRules {

  /** Those of a project without Ansible content. */
  InventoryRules DEFAULT = new InventoryRules() {};

  default Language language(Path file) {
    return Language.FREEMARKER;
  }

  /**
   * Returns whether a mapping in a variable is merged with a weaker one, instead of replacing it.
   */
  default boolean mergesMappings() {
    return false;
  }

  /** Adds stronger variables to others. */
  default void override(Map<String, Value> vars, Map<String, Value> stronger) {
    if (mergesMappings()) {
      stronger.forEach((name, value) -> vars.merge(name, value, Value.Entries::merge));
    } else {
      vars.putAll(stronger);
    }
  }

  /**
   * Returns the command that prints the inventory of a file with {@code plugin:}, as an executable
   * inventory does with {@code --list}.
   *
   * @param sources those before the file, on which a plugin may build, and the file
   * @param place of the plugin's name
   * @throws BadInputException if plugins cannot be run
   */
  default List<String> pluginCommand(List<String> sources, Place place) {
    throw new BadInputException(
        "Inventory plugin",
        place,
        "This file needs an inventory plugin of Ansible. To run it with the installed Ansible, add the option:\n    --ansible-plugins");
  }

  /**
   * Returns whether an entry of an inventory's directory is left out.
   *
   * @param byDefault whether its suffix is one of the usual ones
   */
  default boolean ignores(String name, boolean byDefault) {
    return byDefault;
  }

  /**
   * Runs the vars plugins; returns their variables, the weakest first.
   *
   * @param inventory its groups and hosts with their own variables
   */
  default List<PluginLayer> pluginLayers(
      List<Path> inventoryFolders,
      List<Path> playbookFolders,
      Supplier<Value> inventory,
      Decryption decryption) {
    return List.of();
  }

  /**
   * Returns whether a localhost that no inventory lists gets the variables of {@code all} and its
   * {@code host_vars}.
   */
  default boolean localhostHasVariablesOfAll() {
    return false;
  }
}
