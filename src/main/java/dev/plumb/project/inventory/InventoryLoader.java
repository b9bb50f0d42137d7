package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads inventories, with the {@code group_vars} and {@code host_vars} beside them and beside the
 * playbooks. Thread-safe.
 *
 * <p>Precedence of variables as in Ansible, weakest first: the groups' {@code vars} ({@code all}
 * first, then by depth and name), {@code group_vars/all}, the other {@code group_vars}, the host's
 * own, {@code host_vars}; files beside the playbook override those beside the inventory.
 */
public final class InventoryLoader {

  private final Decryption decryption;
  private final InventoryRules rules;

  public InventoryLoader() {
    this(Decryption.NONE);
  }

  /**
   * @param decryption decrypts encrypted values
   */
  public InventoryLoader(Decryption decryption) {
    this(decryption, InventoryRules.DEFAULT);
  }

  public InventoryLoader(Decryption decryption, InventoryRules rules) {
    this.rules = rules;
    this.decryption = decryption;
  }

  /**
   * @throws BadInputException with every problem of every file
   */
  public Inventory load(Path file) {
    return load(List.of(file.toString()), List.of());
  }

  /**
   * Reads several inventories as one; later ones override variables of earlier ones.
   *
   * @param sources YAML or INI files, executables, folders of these, or comma-separated names:
   *     {@code "node0,node1"}
   * @param playbookFolders additional folders to search for {@code group_vars} and {@code
   *     host_vars}
   * @throws BadInputException with every problem of every file
   */
  public Inventory load(List<String> sources, List<Path> playbookFolders) {
    return liveInventory(sources, playbookFolders).current();
  }

  /** Reads inventories for a run that may change them. */
  public LiveInventory liveInventory(List<String> sources, List<Path> playbookFolders) {
    return new LiveInventory(this, sources, playbookFolders);
  }

  /** Reads inventories for {@code plumb inventory}. */
  public InventoryListing listing(List<String> sources, List<Path> playbookFolders) {
    GroupTree tree = new GroupTree();
    return new InventoryListing(assemble(read(tree, sources), playbookFolders), tree);
  }

  /**
   * The parsed sources, without variables files.
   *
   * @param folders the folders of the sources
   * @param problems found while reading
   */
  record Sources(GroupTree tree, List<Path> folders, List<Diagnostic> problems) {}

  Sources read(GroupTree tree, List<String> sources) {
    Diagnostics problems = new Diagnostics();
    InventorySourceReader reader = new InventorySourceReader(tree, decryption, rules, problems);
    sources.forEach(reader::read);
    tree.extractPriorities(problems);
    tree.completeHierarchy();
    return new Sources(tree, reader.folders(), problems.all());
  }

  /**
   * @throws BadInputException with the problems of sources and variables files
   */
  Inventory assemble(Sources read, List<Path> playbookFolders) {
    return assemble(read, playbookFolders, (_, _) -> {}, _ -> {});
  }

  /**
   * @param layers gets the variables of each host by their source, the weakest first
   */
  Inventory assemble(
      Sources read,
      List<Path> playbookFolders,
      BiConsumer<HostName, List<Map<String, Value>>> layers,
      Consumer<Diagnostic> warnings) {
    Diagnostics problems = new Diagnostics();
    problems.addAll(read.problems());
    Inventory inventory =
        assemble(read.tree(), read.folders(), normalized(playbookFolders), problems, layers);
    problems.throwIfErrors();
    problems.all().forEach(warnings);
    return inventory;
  }

  private Inventory assemble(
      GroupTree tree,
      List<Path> inventoryFolders,
      List<Path> playbookFolders,
      Diagnostics problems,
      BiConsumer<HostName, List<Map<String, Value>>> layers) {
    List<Path> playbooksOnly = new ArrayList<>(playbookFolders);
    playbooksOnly.removeAll(inventoryFolders);
    // First, because it limits the depth of the groups.
    List<GroupTree.Group> weakestFirst = tree.byPrecedence();
    SortedMap<String, List<HostName>> groups = new TreeMap<>();
    tree.names().forEach(name -> groups.put(name, tree.members(name)));

    List<PluginLayer> plugins =
        rules.pluginLayers(inventoryFolders, playbookFolders, tree::asValue, decryption);
    Set<String> hosts = tree.hosts().stream().map(HostName::value).collect(Collectors.toSet());
    List<VarsSource> ofGroups = new ArrayList<>();
    List<VarsSource> ofHosts = new ArrayList<>();
    for (List<Path> beside : List.of(inventoryFolders, playbooksOnly)) {
      List<PluginLayer> own =
          plugins.stream().filter(layer -> beside.contains(layer.folder())).toList();
      ofGroups.addAll(
          sources(folders(beside, "group_vars", tree.names(), problems), own, PluginLayer::groups));
      ofHosts.addAll(
          sources(folders(beside, "host_vars", hosts, problems), own, PluginLayer::hosts));
    }
    Map<HostName, Map<String, Value>> vars = new LinkedHashMap<>();
    tree.hosts().forEach(host -> vars.put(host, new LinkedHashMap<>()));
    List<GroupTree.Group> all = weakestFirst.subList(0, 1);
    List<GroupTree.Group> others = weakestFirst.subList(1, weakestFirst.size());
    setVars(
        vars,
        groups,
        weakestFirst,
        (group, files) -> {
          files.add(group.vars);
          return group.vars;
        },
        layers);
    for (List<GroupTree.Group> some : List.of(all, others)) {
      for (VarsSource source : ofGroups) {
        setVars(vars, groups, some, (group, files) -> source.vars(group.name, files), layers);
      }
    }
    vars.forEach((host, set) -> {
      rules.override(set, tree.host(host));
      List<Map<String, Value>> files = new ArrayList<>(List.of(tree.host(host)));
      for (VarsSource source : ofHosts) {
        rules.override(set, source.vars(host.value(), files));
      }
      layers.accept(host, files);
    });
    if (!tree.hasHost(HostPattern.LOCALHOST)) {
      Map<String, Value> local = new LinkedHashMap<>();
      if (rules.localhostHasVariablesOfAll()) {
        local.putAll(all.getFirst().vars);
        for (VarsSource source : ofGroups) {
          rules.override(local, source.vars(GroupTree.ALL, new ArrayList<>()));
        }
        // Ansible sets the interpreter itself, and renders no login for a local connection.
        local
            .keySet()
            .removeIf(name ->
                name.matches("ansible_(python_interpreter|ssh_.*|port|password|private_key_file)"));
        local.putAll(implicitLocalhost(HostPattern.LOCALHOST));
        for (VarsSource source : ofHosts) {
          rules.override(local, source.vars(HostPattern.LOCALHOST.value(), new ArrayList<>()));
        }
      }
      implicitLocalhost(HostPattern.LOCALHOST).forEach(local::putIfAbsent);
      vars.put(HostPattern.LOCALHOST, local);
    }
    return new Inventory(tree.hosts(), groups, vars);
  }

  /** Plays may use localhost even if no inventory lists it. */
  private static Map<String, Value> implicitLocalhost(HostName host) {
    return new LinkedHashMap<>(
        Map.of(
            "ansible_connection", Value.text("local"), "ansible_host", Value.text(host.value())));
  }

  private void setVars(
      Map<HostName, Map<String, Value>> vars,
      SortedMap<String, List<HostName>> members,
      List<GroupTree.Group> groups,
      BiFunction<GroupTree.Group, List<Map<String, Value>>, Map<String, Value>> of,
      BiConsumer<HostName, List<Map<String, Value>>> layers) {
    for (GroupTree.Group group : groups) {
      List<Map<String, Value>> files = new ArrayList<>();
      Map<String, Value> own = of.apply(group, files);
      if (!own.isEmpty()) {
        for (HostName host : members.getOrDefault(group.name, List.of())) {
          rules.override(vars.computeIfAbsent(host, _ -> new LinkedHashMap<>()), own);
          layers.accept(host, files);
        }
      }
    }
  }

  private Map<String, Value> read(
      List<VarsFolder> folders, String name, List<Map<String, Value>> files) {
    Map<String, Value> vars = new LinkedHashMap<>();
    folders.forEach(folder -> rules.override(vars, folder.vars(name, files)));
    return vars;
  }

  private List<VarsFolder> folders(
      List<Path> beside, String name, Set<String> owners, Diagnostics problems) {
    List<VarsFolder> folders = new ArrayList<>();
    beside.forEach(
        folder -> folders.add(new VarsFolder(folder.resolve(name), decryption, rules, problems)));
    folders.forEach(folder -> folder.refuseMisspelt(owners));
    return folders;
  }

  private static List<Path> normalized(List<Path> folders) {
    // "./a" and "a" are the same folder; messages use the short form.
    return folders.stream().map(Path::normalize).distinct().toList();
  }

  /** Returns the variables of a group or host, and adds them to a list by their origin. */
  private interface VarsSource {
    Map<String, Value> vars(String name, List<Map<String, Value>> files);
  }

  /** Returns the weakest first. */
  private List<VarsSource> sources(
      List<VarsFolder> folders,
      List<PluginLayer> plugins,
      Function<PluginLayer, Value.Entries> part) {
    List<VarsSource> all = new ArrayList<>();
    all.add((name, files) -> read(folders, name, files));
    int weaker = 0;
    for (PluginLayer layer : plugins) {
      all.add(
          layer.overridesFiles() ? all.size() : weaker++,
          (name, files) -> PluginLayer.vars(part.apply(layer), name, files));
    }
    return all;
  }
}
