package dev.plumb.cli.run;

import dev.plumb.cli.option.BadOptionException;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.LinkedProject;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.ModuleTrait;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.InventoryListing;
import dev.plumb.project.inventory.InventoryLoader;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Loads the inventories that an option names, or else a default one. */
public final class Inventories {

  public static final String DEFAULT = "inventory/hosts.yml";

  private Inventories() {}

  /** Loads the inventory for a command without playbooks: none is needed for localhost. */
  public static LiveInventory load(
      HostOptions options, String pattern, ProcessEnvironment environment) {
    LiveInventory inventory =
        load(
            options.inventory(),
            DEFAULT,
            List.of(),
            options.vault(),
            options.project(),
            environment);
    requireSources(inventory, Stream.of(pattern));
    refuseJumpHosts(inventory, options, environment);
    return inventory;
  }

  /**
   * Loads an inventory for playbooks. It has no sources if none is named and there is no default
   * one; {@link #requireSources(LiveInventory, List)} then decides whether the playbooks need one.
   *
   * @param named files, directories, or host names separated by commas
   * @param defaultFile loaded if none is named
   * @param playbooks whose directories may contain variables of groups and hosts
   */
  public static LiveInventory load(
      List<String> named,
      String defaultFile,
      List<Path> playbooks,
      Decryption decryption,
      ProjectOptions project,
      ProcessEnvironment environment) {
    return new InventoryLoader(decryption, project.inventoryRules())
        .liveInventory(
            sourcesOrNone(named, defaultFile, environment),
            Stream.concat(
                    playbooks.stream().map(file -> file.resolveSibling("")),
                    // The cluster's other playbooks must have the settings of site.yml.
                    Stream.of(Path.of("")).filter(_ -> LinkedProject.isHere(environment)))
                .distinct()
                .toList());
  }

  /**
   * Checks Ansible's settings before a run, unless all hosts are local. A host that the run adds is
   * checked when it is connected.
   */
  public static void refuseJumpHosts(
      LiveInventory inventory, HostOptions options, ProcessEnvironment environment) {
    Value otherwise = Value.text(options.run().connection().local() ? "local" : "ssh");
    Inventory all = inventory.current();
    if (!all.hosts().stream()
        .map(host -> all.vars().getOrDefault(host, Map.of()))
        .allMatch(vars ->
            vars.getOrDefault("ansible_connection", otherwise).toString().equals("local"))) {
      AnsibleSettings.refuseJumpHosts(options.project(), environment);
    }
  }

  /**
   * Checks that there is an inventory, unless all plays are for localhost.
   *
   * @throws BadInputException if no source exists
   */
  public static void requireSources(LiveInventory inventory, List<Playbook> playbooks) {
    requireSources(
        inventory,
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .takeWhile(play -> !addsHostsFromLocalhost(play))
            .map(play -> play.hosts().toString()));
  }

  /** A playbook can create its hosts first, for the later plays. */
  private static boolean addsHostsFromLocalhost(Play play) {
    return Inventory.isLoopback(play.hosts().toString())
        && play.tasks().stream().anyMatch(task -> task.has(ModuleTrait.CHANGES_INVENTORY));
  }

  private static void requireSources(LiveInventory inventory, Stream<String> patterns) {
    if (!inventory.hasSources() && !patterns.allMatch(Inventory::isLoopback)) {
      throw noInventory();
    }
  }

  /** Loads an inventory to print it. The working directory may contain variables too. */
  public static InventoryListing listing(
      List<String> named,
      Decryption decryption,
      ProjectOptions project,
      ProcessEnvironment environment) {
    return new InventoryLoader(decryption, project.inventoryRules())
        .listing(sources(named, DEFAULT, environment), List.of(Path.of("")));
  }

  /** Returns the named inventories, or else those that are used by default. */
  static List<String> sources(
      List<String> named, String defaultFile, ProcessEnvironment environment) {
    List<String> sources = sourcesOrNone(named, defaultFile, environment);
    if (sources.isEmpty()) {
      throw noInventory();
    }
    return sources;
  }

  public static List<String> sourcesOrNone(
      List<String> named, String defaultFile, ProcessEnvironment environment) {
    if (named.isEmpty()) {
      return defaults(defaultFile, environment);
    }
    for (String source : named) {
      if (!source.contains(",") && !Files.exists(Path.of(source))) {
        String hint =
            source.matches(".*/.*|.*\\.(ya?ml|ini)")
                ? ""
                : " To name a host instead, add a comma:\n    -i " + source + ",";
        throw new BadOptionException(
            "--inventory", "Inventory not found", "The file " + source + " does not exist." + hint);
      }
    }
    return named;
  }

  /** plumb's own inventory describes its lab, so it is never the default for other directories. */
  private static List<String> defaults(String file, ProcessEnvironment environment) {
    if (!file.equals(DEFAULT)) {
      return environment
          .findFile(file)
          .map(found -> List.of(found.toString()))
          .orElseThrow(() ->
              new BadInputException("No inventory", "The inventory " + file + " does not exist."));
    }
    String variable = environment.variables().getOrDefault("ANSIBLE_INVENTORY", "");
    if (!variable.isEmpty()) {
      return List.of(variable.split(","));
    }
    return Stream.of(DEFAULT, DEFAULT.replace(".yml", ".yaml"))
        .filter(name -> Files.exists(environment.workingDirectory().resolve(name)))
        .limit(1)
        .toList();
  }

  private static BadInputException noInventory() {
    return new BadInputException(
        "No inventory",
        "plumb does not know which hosts to manage: there is no option -i, no \"inventory\" in"
            + " plumb.yml, no variable ANSIBLE_INVENTORY and no file "
            + DEFAULT
            + " in this directory. ansible.cfg is read only with --ansible. Name an inventory, hosts, or the control machine:\n"
            + "    -i FILE\n"
            + "    -i web1.example.com,web2.example.com\n"
            + "    -i localhost, -c local");
  }
}
