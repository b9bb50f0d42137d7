package dev.plumb.engine.vars;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.CacheableVariables;
import dev.plumb.project.inventory.FactCache;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.PlayVariables;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.remote.RunAs;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables of the whole run, and the magic variables. Any thread may call it. */
public final class RunVars {
  /** No setting of Ansible is one word with a number. */
  private static final Pattern INTERFACE =
      Pattern.compile("ansible_([a-z]+\\d+(_\\d+)?|wg_\\w+|zt[a-z0-9]+|wan|lan)");

  /** The failed task that a rescue sees, by Ansible's names. */
  public static final String FAILED_TASK = "ansible_failed_task";

  public static final String FAILED_RESULT = "ansible_failed_result";

  static final String CHECK_MODE = "ansible_check_mode";

  /** Why a plan does not know a call. */
  public static final String UNKNOWN_CHECK_MODE = "it depends on " + CHECK_MODE;

  /** Names that only plumb sets. */
  public static final Set<String> MAGIC_VARIABLES =
      Set.of(
          "inventory_hostname",
          "inventory_hostname_short",
          "groups",
          "group_names",
          "hostvars",
          "ansible_play_hosts",
          "ansible_play_hosts_all",
          "ansible_play_batch",
          "play_hosts",
          "ansible_play_name",
          "ansible_check_mode",
          "ansible_parent_role_names",
          "ansible_role_name",
          "role_name",
          "role_path",
          "ansible_search_path",
          "playbook_dir");

  private final Map<String, Value> extra;
  private final VariableRules rules;
  private final Set<Diagnostic> warned = ConcurrentHashMap.newKeySet();
  private final BlockingQueue<Diagnostic> warnings = new LinkedBlockingQueue<>();
  private final boolean checkMode;
  private final Predicate<String> facts;
  private final Map<HostName, HostVars> hosts = new LinkedHashMap<>();
  private final Set<String> setByTasks = ConcurrentHashMap.newKeySet();

  /** What {@link #varsOf} last returned for a host. Each host may read those of all others. */
  private record Visible(List<Object> state, Value.Entries variables) {}

  private final Map<HostVars, Visible> visible = new ConcurrentHashMap<>();

  private final AtomicInteger hostVarsVersion = new AtomicInteger();

  /** What {@link #hostVars} last returned. */
  private volatile Optional<Visible> allVisible = Optional.empty();

  /** With those of included roles, by the place of the play. */
  private final Map<Place, Value.Entries> roleDefaults = new ConcurrentHashMap<>();

  private final Map<Place, Value.Entries> roleVars = new ConcurrentHashMap<>();
  private final IdentityHashMap<Play, Integer> playNumbers = new IdentityHashMap<>();
  private final RoleNames roleNames = new RoleNames();

  /** The variables of plays whose files have changed. */
  private final Map<PlayVariables, Value.Entries> playVars =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** The directories of imported playbooks that have variables, by the name of the playbook. */
  private final Map<String, Path> imports = new ConcurrentHashMap<>();

  private volatile Function<Path, Inventory> ofImport = _ -> inventory();

  private volatile Inventory inventory;
  private volatile ControlPaths paths = ControlPaths.LOCAL;
  private volatile Optional<KeptValues> kept = Optional.empty();
  private volatile Optional<InputUses> uses = Optional.empty();
  private volatile BooleanSupplier hidesCheckMode = () -> false;
  private volatile boolean hasHiddenCheckMode;
  private volatile Value groups;
  private volatile Index index;
  private volatile List<HostName> playHosts = List.of();
  private volatile List<HostName> playBatch = List.of();
  private volatile Predicate<HostName> hasFailed = _ -> false;
  private volatile Optional<FactsSource> factsSource = Optional.empty();

  /** What magic variables need of an inventory for each host. */
  private record Index(Set<String> hostNames, Map<HostName, List<String>> groupsByHost) {
    static Index of(Inventory inventory) {
      Index index = new Index(new LinkedHashSet<>(), new HashMap<>());
      inventory.hosts().forEach(host -> index.hostNames.add(host.value()));
      inventory
          .groups()
          .forEach((group, members) -> {
            for (HostName host : group.equals("all") ? List.<HostName>of() : members) {
              index.groupsByHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(group);
            }
          });
      return index;
    }
  }

  /** Asks hosts about themselves. */
  public interface FactsSource {
    /**
     * @param own whether a task of the host itself uses them
     */
    void gather(HostVars host, Play play, boolean own);

    /**
     * Returns the home directory of a user.
     *
     * @param user the user's name; empty for the login user
     */
    String home(HostVars host, Play play, String user);

    /** Returns the path of a directory without links and {@code ..}, as the host resolves it. */
    String resolve(HostVars host, Play play, RunAs as, String directory);
  }

  /**
   * @param facts whether a name is a fact
   */
  public RunVars(
      Inventory inventory,
      List<Playbook> playbooks,
      Map<String, Value> extra,
      VariableRules rules,
      boolean check,
      Predicate<String> facts) {
    this.inventory = inventory;
    this.extra = extra;
    this.rules = rules;
    this.checkMode = check;
    this.facts = facts;
    this.groups = groups(inventory);
    this.index = Index.of(inventory);
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        playNumbers.put(play, playNumbers.size());
        play.tasks().forEach(task -> addNames(variablesSetBy(task)));
        play.handlers().forEach(task -> addNames(variablesSetBy(task)));
      }
    }
  }

  /** Gives imported plays the {@code group_vars} and {@code host_vars} beside their playbook. */
  public void importsFrom(LiveInventory live, List<Playbook> playbooks) {
    ofImport = live::beside;
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        String file = play.place().source().name();
        Path folder = Path.of(file).resolveSibling("");
        if (!folder.equals(Path.of(playbook.file()).resolveSibling(""))
            && Stream.of("group_vars", "host_vars")
                .map(folder::resolve)
                .anyMatch(Files::isDirectory)) {
          imports.put(file, folder);
          live.beside(folder);
        }
      }
    }
  }

  /** Returns the directory of a play that is imported and has variables beside it. */
  public Optional<Path> importedFrom(Play play) {
    return Optional.ofNullable(imports.get(play.place().source().name()));
  }

  /** Returns the variables that the inventory gives a host in a play. */
  Map<String, Value> inventoryVars(HostVars host, Play play) {
    return importedFrom(play)
        .map(folder -> ofImport.apply(folder).vars().get(host.host()))
        .orElseGet(host::inventory);
  }

  public void factsSource(FactsSource source) {
    factsSource = Optional.of(source);
  }

  /** Sets the time and the random values of a plan. */
  public void keep(KeptValues values) {
    kept = Optional.of(values);
  }

  public void follow(InputUses observer) {
    uses = Optional.of(observer);
  }

  public Optional<InputUses> uses() {
    return uses;
  }

  /** Tells the plays of a playbook that is imported twice apart. */
  String numberOf(Play play) {
    return play.place() + " " + playNumbers.getOrDefault(play, -1);
  }

  Optional<KeptValues> kept() {
    return kept;
  }

  /** Returns gathered facts with the time that a plan keeps for the host. */
  public Map<String, Value> withKeptTime(HostName host, Map<String, Value> gathered) {
    Value found = gathered.get("ansible_date_time");
    if (kept.isEmpty() || found == null) {
      return gathered;
    }
    Value time = kept.get().timeOf(host, found);
    Map<String, Value> all = new LinkedHashMap<>(gathered);
    all.put("ansible_date_time", time);
    if (all.get(HostVars.FACTS) instanceof Value.Entries plain) {
      all.put(HostVars.FACTS, plain.overriddenBy(Value.map(Map.of("date_time", time))));
    }
    return all;
  }

  /** Sets what decides whether {@code ansible_check_mode} is unknown to the calls of a check. */
  public void hideCheckMode(BooleanSupplier isHidden) {
    hidesCheckMode = isHidden;
  }

  /** Returns {@code ansible_check_mode} as the conditions and arguments of a call see it. */
  Value checkModeOfCall() {
    if (!checkMode || !hidesCheckMode.getAsBoolean()) {
      return Value.bool(checkMode);
    }
    hasHiddenCheckMode = true;
    return new Value.Unknown(UNKNOWN_CHECK_MODE, Place.NONE);
  }

  /** Returns whether a call has found {@code ansible_check_mode} unknown. */
  public boolean hasHiddenCheckMode() {
    return hasHiddenCheckMode;
  }

  public void gatherFacts(HostVars host, Play play) {
    factsSource.ifPresent(source -> source.gather(host, play, true));
  }

  void gatherFactsOfOther(HostVars host, Play play) {
    factsSource.ifPresent(source -> source.gather(host, play, false));
  }

  String home(HostVars host, Play play, String user) {
    return host.homes()
        .computeIfAbsent(
            homeKey(play, user), _ -> factsSource.orElseThrow().home(host, play, user));
  }

  /** Returns the key in {@link HostVars#homes}. Local tasks begin beside their playbook. */
  static String homeKey(Play play, String user) {
    return user.equals(HostScope.WORKING_DIRECTORY) ? "/" + play.place().source().name() : user;
  }

  String resolve(HostVars host, Play play, RunAs as, String directory) {
    return factsSource.orElseThrow().resolve(host, play, as, directory);
  }

  /** Returns the hosts whose facts are still to be gathered. */
  public synchronized List<HostVars> awaitingFacts() {
    return hosts.values().stream().filter(HostVars::awaitsFacts).toList();
  }

  synchronized Optional<HostVars> knownHost(String name) {
    return Optional.ofNullable(HostName.isValid(name) ? hosts.get(new HostName(name)) : null);
  }

  /** Returns the host that a task is delegated to by this name. */
  public HostName delegate(String name) {
    return new HostName(inventory.meansLocalhost(name) ? "localhost" : name);
  }

  /** Returns the hosts that currently match a pattern. */
  public List<HostName> matchHosts(String pattern, Place place) {
    return pattern.isBlank() ? List.of() : inventory.match(pattern, place);
  }

  /** Adds names of variables that tasks set; returns whether one is new. */
  public boolean addNames(Set<String> names) {
    return setByTasks.addAll(names);
  }

  /** Adds the variables of an included role that the rest of its play sees. */
  public synchronized void addRoleVariables(Play play, Value.Entries defaults, Value.Entries vars) {
    roleDefaults.put(play.place(), roleDefaults(play).overriddenBy(defaults));
    roleVars.put(play.place(), roleVars(play).overriddenBy(vars));
  }

  public RoleNames roleNames() {
    return roleNames;
  }

  Value.Entries playVars(Play play) {
    return play.varsFiles().map(playVars::get).orElse(play.vars());
  }

  /** Replaces the variables of a play that has files of them. Answers to its prompts stay. */
  public void setPlayVars(Play play, Value.Entries vars) {
    PlayVariables first = play.varsFiles().orElseThrow();
    Map<String, Value> answers = new LinkedHashMap<>(play.vars().map());
    answers
        .entrySet()
        .removeIf(each -> each.getValue().equals(first.vars().map().get(each.getKey())));
    playVars.put(first, vars.overriddenBy(Value.map(answers)));
  }

  Value.Entries roleDefaults(Play play) {
    return roleDefaults.isEmpty()
        ? play.roleDefaults()
        : roleDefaults.getOrDefault(play.place(), play.roleDefaults());
  }

  Value.Entries roleVars(Play play) {
    return roleVars.isEmpty()
        ? play.roleVars()
        : roleVars.getOrDefault(play.place(), play.roleVars());
  }

  public Inventory inventory() {
    return inventory;
  }

  /** Returns the number of hosts in the inventory. */
  public int inventorySize() {
    return inventory.vars().size();
  }

  /** Replaces the inventory after tasks have changed it. */
  public synchronized void setInventory(Inventory changed) {
    inventory = changed;
    groups = groups(changed);
    index = Index.of(changed);
    hosts.forEach(
        (name, host) -> host.inventory(changed.vars().getOrDefault(name, implicitVars(name))));
    hostVarsVersion.incrementAndGet();
  }

  private static Value groups(Inventory inventory) {
    Map<String, Value> named = new TreeMap<>();
    inventory.groups().forEach((group, members) -> named.put(group, names(members)));
    return Value.map(named);
  }

  /** Returns the names of the variables that a task sets. */
  public static Set<String> variablesSetBy(Task task) {
    Set<String> names = task.variablesSet();
    if (task.has(ModuleTrait.CHANGES_INVENTORY)) {
      names.addAll(InventoryChanges.CHANGED_VARIABLES);
    }
    if (task.has(ModuleTrait.ADDS_FACTS)
        || task.has(TaskFlag.CHANGES_FACTS)
        || (task.has(ModuleTrait.SETS_VARIABLES) && CacheableVariables.mayBeAskedBy(task.args()))) {

      names.add(HostVars.FACTS);
    }
    if (task.has(ModuleTrait.ADDS_HOST) && task.args() instanceof Value.Entries entries) {
      names.addAll(entries.map().keySet());
    }
    if (!task.location().blocks().isEmpty()) {
      names.add(FAILED_TASK);
      names.add(FAILED_RESULT);
    }
    return names;
  }

  Map<String, Value> extra() {
    return extra;
  }

  Map<String, Value> defaults() {
    return rules.defaults();
  }

  boolean mergesMappings() {
    return rules.mergesMappings();
  }

  boolean isFact(String name) {
    return name.startsWith("ansible_") && facts.test(name);
  }

  /** Returns whether it is worth gathering facts for a name that nothing else defines. */
  static boolean mayBeInterface(String name) {
    return name.startsWith("ansible_") && INTERFACE.matcher(name).matches();
  }

  /** Returns whether a task of the run sets a variable of this name. */
  public boolean isSetByTask(String name) {
    return setByTasks.contains(name);
  }

  /** Returns the variables of a host. */
  public synchronized HostVars host(HostName name) {
    return hosts.computeIfAbsent(
        name,
        host ->
            withCachedFacts(
                new HostVars(
                    host,
                    inventory.vars().getOrDefault(host, implicitVars(host)),
                    this::isFact,
                    hostVarsVersion)));
  }

  /** The variables of a host that is not in the inventory, for delegation. */
  private static Map<String, Value> implicitVars(HostName host) {
    return host.value().equals("localhost")
        ? Map.of("ansible_connection", Value.text("local"))
        : Map.of();
  }

  /**
   * Sets the hosts of the play that begins.
   *
   * @param failed whether the play has ended for a host; may change while the play runs
   */
  public void playHosts(List<HostName> all, List<HostName> batch, Predicate<HostName> failed) {
    playHosts = List.copyOf(all);
    playBatch = List.copyOf(batch);
    hasFailed = failed;
  }

  /** Sets the hosts of the current batch, and returns the former ones. */
  public List<HostName> replaceBatch(List<HostName> batch) {
    List<HostName> former = playBatch;
    playBatch = List.copyOf(batch);
    return former;
  }

  private Value hostsOfPlay(String name) {
    return switch (name) {
      case "ansible_play_hosts_all" -> names(playHosts);
      case "ansible_play_hosts" -> names(withoutFailed(playHosts));
      default -> names(withoutFailed(playBatch));
    };
  }

  private List<HostName> withoutFailed(List<HostName> all) {
    return all.stream().filter(hasFailed.negate()).toList();
  }

  /**
   * @param notYetSet names that earlier tasks set but have not set yet
   */
  Optional<Value> magic(
      String name, HostVars host, Play play, Optional<Task> task, Predicate<String> notYetSet) {
    if (notYetSet.test(name)) {
      return Optional.of(
          new Value.Unknown(
              "\"" + name + "\" may be changed by a task that has not run", Place.NONE));
    }
    String hostName = host.host().value();
    return switch (name) {
      case "inventory_hostname" -> Optional.of(Value.text(hostName));
      case "inventory_hostname_short" ->
          Optional.of(Value.text(hostName.replaceFirst("\\..*", "")));
      case "groups" -> Optional.of(groups);
      case "group_names" -> Optional.of(groupsOf(host.host()));
      case "hostvars" -> Optional.of(hostVars(play, notYetSet));
      case "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch", "play_hosts" ->
          Optional.of(
              playHosts.isEmpty()
                  ? new Value.Unknown("\"" + name + "\" is known when the play begins", Place.NONE)
                  : hostsOfPlay(name));
      case "ansible_play_name" -> Optional.of(Value.text(play.name()));
      case "ansible_check_mode" -> Optional.of(Value.bool(checkMode));
      case "ansible_parent_role_names" ->
          task.flatMap(each -> each.location().role())
              .flatMap(Role::parent)
              .map(parent -> Value.texts(parent.withParents().map(Role::fullName).toList()));
      case "ansible_role_name" ->
          task.flatMap(each -> each.location().role()).map(role -> Value.text(role.fullName()));
      case "role_name" ->
          task.flatMap(each -> each.location().role()).map(Role::name).map(Value::text);
      case "role_path" ->
          task.flatMap(each -> each.location().role()).map(Role::folder).map(this::absolute);
      case "ansible_search_path" ->
          task.map(each -> SearchPath.of(each, play.place().source().name()).folders())
              .map(folders -> Value.list(folders.stream().map(this::absolute).toList()));
      case "playbook_dir" ->
          Optional.of(absolute(SearchPath.parentFolder(Path.of(play.place().source().name()))));
      default -> throw new IllegalArgumentException("must be a magic variable: " + name);
    };
  }

  /** Sets how variables name the directories of the control machine. */
  public void paths(ControlPaths others) {
    paths = others;
  }

  Value absolute(String folder) {
    return Value.text(paths.absolute(Path.of(folder)).toString());
  }

  private Value groupsOf(HostName host) {
    return Value.texts(index.groupsByHost().getOrDefault(host, List.of()));
  }

  /** Most uses need one host, so building all of them would make a loop over hosts quadratic. */
  private Value hostVars(Play play, Predicate<String> notYetSet) {
    List<String> unset = unset(notYetSet);
    List<Object> state = List.of(hostVarsVersion(), unset, importedFrom(play));
    Visible last = allVisible.orElse(null);
    if (last == null || !last.state().equals(state)) {
      last =
          new Visible(
              state,
              Value.lazyMap(
                  index.hostNames(), name -> varsOf(host(new HostName(name)), play, unset)));
      allVisible = Optional.of(last);
    }
    return last.variables();
  }

  /** Returns a number that grows after each change of {@code hostvars}. */
  public int hostVarsVersion() {
    return hostVarsVersion.get();
  }

  /** Returns whether {@code hostvars} has variables that tasks will set but have not set yet. */
  boolean awaitsVariables(Predicate<String> notYetSet) {
    return !unset(notYetSet).isEmpty();
  }

  /** Returns the variables of a host that tasks of other hosts see. */
  Value.Entries varsOf(HostVars host, Play play, Predicate<String> notYetSet) {
    return varsOf(host, play, unset(notYetSet));
  }

  private List<String> unset(Predicate<String> notYetSet) {
    return setByTasks.isEmpty() ? List.of() : setByTasks.stream().filter(notYetSet).toList();
  }

  private Value.Entries varsOf(HostVars host, Play play, List<String> unset) {
    // Read before the variables, so that a change meanwhile outdates the result.
    List<Object> state = List.of(host.version(), unset, importedFrom(play));
    Visible last = visible.get(host);
    if (last == null || !last.state().equals(state)) {
      last = new Visible(state, collect(host, play, unset));
      visible.put(host, last);
    }
    return last.variables();
  }

  private Value.Entries collect(HostVars host, Play play, List<String> unset) {
    Map<String, Value> all = new LinkedHashMap<>(inventoryVars(host, play));
    if (host.awaitsFacts()) {
      // Facts override the inventory, also those that are not gathered yet.
      all.keySet().removeIf(this::isFact);
    }
    all.putAll(host.facts());
    if (cachesFacts() && host.awaitsFacts() && host.factsExpired()) {
      all.keySet().removeIf(this::isFact);
    }
    for (String name : unset) {
      all.put(
          name,
          new Value.Unknown("\"" + name + "\" is set by a task that has not run", Place.NONE));
    }
    all.putAll(host.set());
    all.putAll(extra);
    all.put("inventory_hostname", Value.text(host.host().value()));
    return Value.map(all);
  }

  private static Value names(List<HostName> hosts) {
    return Value.texts(hosts.stream().map(HostName::value).toList());
  }

  public Optional<Value> setting(String name) {
    return Optional.ofNullable(rules.settings().get(name));
  }

  void warn(Diagnostic warning) {
    if (warned.add(warning)) {
      warnings.add(warning);
    }
  }

  /** Moves the warnings about variables since the last call into a list. */
  public void takeWarnings(List<Diagnostic> into) {
    warnings.drainTo(into);
  }

  public boolean cachesFacts() {
    return rules.factCache().isPresent();
  }

  private HostVars withCachedFacts(HostVars host) {
    if (cachesFacts()) {
      Map<String, Value> cached = rules.factCache().orElseThrow().read(host.host());
      host.restoreFacts(cached);
      cached.keySet().stream().filter(name -> !isFact(name)).forEach(setByTasks::add);
    }
    return host;
  }

  /** Writes the facts that have changed to the cache; returns a warning if that fails. */
  public synchronized Optional<Diagnostic> saveFacts() {
    FactCache cache = rules.factCache().orElseThrow();
    if (cache.isFlushed()) {
      inventory.hosts().forEach(this::host);
    }
    try {
      for (HostVars host : hosts.values()) {
        if (cache.isFlushed() || !host.hasOnlyCachedFacts()) {
          Map<String, Value> all = new LinkedHashMap<>(host.facts());
          all.remove(HostVars.FACTS);
          cache.write(host.host(), all);
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          Diagnostic.warning(
              "Facts not cached",
              Place.NONE,
              "The cache cannot be written: "
                  + e.getMessage()
                  + ". Check fact_caching_connection."));
    }
  }
}
