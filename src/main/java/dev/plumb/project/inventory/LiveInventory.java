package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The current inventory of a run: includes hosts and groups that tasks added and can be reloaded.
 * Not thread-safe.
 */
public final class LiveInventory {

  private final InventoryLoader loader;
  private final List<String> sources;
  private final List<Path> playbookFolders;
  private final List<AddedHost> addedHosts = new ArrayList<>();
  private final List<Diagnostic> warnings = new ArrayList<>();
  private InventoryLoader.Sources read;
  private Inventory current;
  private UnaryOperator<Inventory> view = UnaryOperator.identity();
  private final Map<Path, Inventory> ofImports = new ConcurrentHashMap<>();

  /**
   * @param listed whether the sources had the host already
   */
  private record AddedHost(
      HostName host, List<String> groups, Map<String, Value> vars, boolean listed) {}

  LiveInventory(InventoryLoader loader, List<String> sources, List<Path> playbookFolders) {
    this.loader = loader;
    this.sources = sources;
    this.playbookFolders = playbookFolders;
    this.read = loader.read(new GroupTree(), sources);
    this.current = loader.assemble(read, playbookFolders, (_, _) -> {}, warnings::add);
  }

  /** Passes each state of the inventory through a function from now on, and returns it. */
  public LiveInventory seenThrough(UnaryOperator<Inventory> other) {
    view = other;
    current = view.apply(current);
    ofImports.clear();
    return this;
  }

  public Inventory current() {
    return current;
  }

  /** Returns it with the variables beside an imported playbook. Any thread may call it. */
  public Inventory beside(Path folder) {
    return ofImports.computeIfAbsent(
        folder,
        _ -> {
          synchronized (this) {
            return view.apply(loader.assemble(read, folders(Optional.of(folder))));
          }
        });
  }

  private List<Path> folders(Optional<Path> imported) {
    return Stream.concat(playbookFolders.stream(), imported.stream()).toList();
  }

  /** Returns the warnings of the first reading. */
  public List<Diagnostic> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns whether it was read from anything; without sources, it has only localhost. */
  public boolean hasSources() {
    return !sources.isEmpty();
  }

  /** Returns the directory of the sources; empty if there are several, or none. */
  public Optional<Path> folder() {
    return read.folders().size() == 1
        ? Optional.of(read.folders().getFirst().toAbsolutePath().normalize())
        : Optional.empty();
  }

  /**
   * A host to add, or groups and variables to add to an existing one.
   *
   * @param groups are created if they are missing
   */
  public record AddedEntry(HostName host, List<String> groups, Map<String, Value> vars) {}

  /**
   * Adds hosts. The variables of all hosts are computed again, but only once.
   *
   * @throws BadInputException when variables files of the new groups are invalid
   */
  public Inventory addHosts(List<AddedEntry> additions) {
    Set<HostName> listed = new HashSet<>(current.hosts());
    addedHosts.stream().filter(each -> !each.listed).map(AddedHost::host).forEach(listed::remove);
    for (AddedEntry each : additions) {
      AddedHost added =
          new AddedHost(each.host, each.groups, each.vars, listed.contains(each.host));
      addedHosts.add(added);
      apply(added);
    }
    current = view.apply(loader.assemble(read, playbookFolders));
    ofImports.clear();
    return current;
  }

  /**
   * Reads the sources again and keeps added hosts. Hosts that the sources no longer list are gone,
   * with the groups that tasks gave them.
   *
   * @throws BadInputException with every problem of every file
   */
  public Inventory reload() {
    read = loader.read(new GroupTree(), sources);
    Set<HostName> hosts = Set.copyOf(loader.assemble(read, playbookFolders).hosts());
    addedHosts.stream()
        .filter(added -> !added.listed() || hosts.contains(added.host()))
        .forEach(this::apply);
    current = view.apply(loader.assemble(read, playbookFolders));
    ofImports.clear();
    return current;
  }

  /** Takes back what the tasks of a check have added. */
  public void forgetAdditions() {
    if (!addedHosts.isEmpty()) {
      addedHosts.clear();
      Inventory _ = reload();
    }
  }

  private void apply(AddedHost added) {
    read.tree().addHost(added.host(), added.groups(), added.vars());
  }

  /** Returns for each host the variables of its groups by their source, the weakest first. */
  public List<List<Map<String, Value>>> groupLayers() {
    Map<HostName, List<List<Map<String, Value>>>> all = new LinkedHashMap<>();
    Inventory _ =
        loader.assemble(
            read,
            playbookFolders,
            (host, layers) -> all.computeIfAbsent(host, _ -> new ArrayList<>()).add(layers),
            _ -> {});
    // The host's own come last.
    return all.values().stream()
        .map(layers -> layers.subList(0, layers.size() - 1).stream().flatMap(List::stream).toList())
        .toList();
  }

  /** Returns the variables of a host by their source, the weakest first. */
  public List<Map<String, Value>> layers(HostName host, Optional<Path> imported) {
    List<Map<String, Value>> all = new ArrayList<>();
    Inventory _ =
        loader.assemble(
            read,
            folders(imported),
            (each, layers) -> all.addAll(each.equals(host) ? layers : List.of()),
            _ -> {});
    return all;
  }
}
