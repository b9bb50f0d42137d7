package dev.plumb.engine.vars;

import dev.plumb.diagnostic.Place;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.template.Scope;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The variables that a task sees on a host, in Ansible's order of precedence (strongest first):
 * magic variables, extra vars, loop variables, include params, role params, registered and
 * set_fact, task and import vars, role vars, play vars, facts, inventory, role defaults, defaults
 * of the run.
 *
 * <p>Created for each rendering. Records which variables were used that the run may still change,
 * so that a caller knows how long the result is valid.
 */
public final class HostScope implements Scope {

  /** In place of a user whose home directory is wanted: the directory in which tasks begin. */
  public static final String WORKING_DIRECTORY = ".";

  /** The local name of {@code _task}, which yields to a variable of the project. */
  public static final String CURRENT_RESULT = " " + Task.CURRENT;

  private static final String HOSTVARS = "hostvars.";
  private static final String DELEGATED_VARS = "ansible_delegated_vars";
  private static final String LOCALHOST = "localhost";

  private static final Set<String> ADDED_FACTS =
      Set.of("packages", "services", "mount_points", "aggregate_mounts");

  /** The names of one setting of the connection. */
  private static final Map<String, String> OTHER_NAMES =
      Map.of(
          "ansible_ssh_host", "ansible_host",
          "ansible_user", "ansible_ssh_user",
          "ansible_ssh_user", "ansible_user",
          "ansible_port", "ansible_ssh_port",
          "ansible_ssh_port", "ansible_port",
          "ansible_password", "ansible_ssh_pass",
          "ansible_ssh_pass", "ansible_password",
          "ansible_private_key_file", "ansible_ssh_private_key_file",
          "ansible_ssh_private_key_file", "ansible_private_key_file");

  /** Magic variables that are known when the play begins. */
  private static final Set<String> OF_THE_PLAY =
      Set.of("ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch", "play_hosts");

  /** Magic variables that are the same for all hosts. */
  private static final Set<String> OF_THE_RUN =
      Set.of("groups", "ansible_play_name", "ansible_check_mode", "playbook_dir");

  /** Magic variables of the task's role. */
  private static final Set<String> OF_THE_ROLE =
      Set.of(
          "ansible_parent_role_names",
          "ansible_role_name",
          "ansible_search_path",
          "role_name",
          "role_path");

  /** Magic variables that {@code hostvars} has, too. */
  private static final Set<String> OF_OTHER_HOSTS =
      Set.of("group_names", "groups", "inventory_hostname_short");

  private final RunVars run;
  private final HostVars host;
  private final Play play;
  private Optional<Task> task;
  private final Map<String, Value> local;
  private final Predicate<String> notYetSet;
  private final boolean ahead;
  private final Moment moment;

  private final HostDependence dependence = new HostDependence();
  private Optional<HostName> delegate = Optional.empty();
  private Optional<Supplier<Value>> checkMode = Optional.empty();
  private VaryingValues varying;
  private final Set<String> foundByOtherName = new HashSet<>();
  private boolean hasOtherNames = true;
  private boolean hasDelegateAddress;
  private boolean usedMissingFacts;
  private boolean usedTaskResults;
  private boolean usedHostVars;

  /**
   * @param local the loop's variables and, in conditions on results, the registered result
   */
  public HostScope(
      RunVars run,
      HostVars host,
      Play play,
      Optional<Task> task,
      Map<String, Value> local,
      Moment moment) {
    this.moment = moment;
    this.run = run;
    this.host = host;
    this.play = play;
    this.task = task;
    this.local = local;
    this.notYetSet = moment.notYetSet();
    this.ahead = moment.ahead();
    this.varying = varying(Optional.empty());
  }

  /**
   * Makes this the scope of the conditions and arguments of a call, which a plan must predict.
   *
   * @param call tells it from the other calls of its play
   * @param asInApply whether {@code ansible_check_mode} is false even in a check
   */
  public HostScope ofCall(Supplier<String> call, boolean asInApply) {
    checkMode = Optional.of(asInApply ? () -> Value.bool(false) : run::checkModeOfCall);
    varying =
        varying(
            Optional.of(
                () -> Canonical.text(List.of(host.host(), run.numberOf(play), call.get()))));
    return this;
  }

  /** Makes this the scope of an include's condition, which sees the check mode as calls do. */
  public HostScope ofInclude() {
    checkMode = Optional.of(run::checkModeOfCall);
    return this;
  }

  /** Gives it the present time, also in the apply of a plan. */
  public HostScope atPresent() {
    varying = VaryingValues.FRESH;
    return this;
  }

  private VaryingValues varying(Optional<Supplier<String>> purpose) {
    return run.kept().isEmpty()
        ? VaryingValues.FRESH
        : new KeptRendering(run.kept().get(), taskPlace(), purpose);
  }

  @Override
  public VaryingValues varying() {
    return varying;
  }

  /** Returns the host whose variables these are, also if the task is delegated. */
  public HostName host() {
    return host.host();
  }

  @Override
  public Place taskPlace() {
    return task.map(each -> each.location().place()).orElse(Place.NONE);
  }

  /** Sets the host that the task is delegated to, whose variables it also sees. */
  public void delegatedTo(HostName other) {
    delegate = Optional.of(other);
  }

  /** Evaluates something with the variables of another task; this scope records what it uses. */
  public boolean as(Task other, BooleanSupplier condition) {
    Optional<Task> own = task;
    task = Optional.of(other);
    try {
      return condition.getAsBoolean();
    } finally {
      task = own;
    }
  }

  /** Returns whether a fact was used that is not gathered yet. */
  public boolean needsFacts() {
    return usedMissingFacts;
  }

  /** Returns whether a variable was used that tasks of this run set. */
  public boolean usedTaskResults() {
    return usedTaskResults;
  }

  /** Returns whether {@code hostvars} was used, which tasks of any host may change. */
  public boolean usedHostVars() {
    return usedHostVars;
  }

  /** Returns which variables of the host were used. */
  public HostDependence dependence() {
    return dependence;
  }

  /** Makes this a scope for the connection itself, whose variables have only their own names. */
  HostScope ofConnection() {
    hasOtherNames = false;
    return this;
  }

  @Override
  public Optional<Value> lookup(String name) {
    Optional<Value> found = lookupAsWritten(name);
    return found.isPresent() || !OTHER_NAMES.containsKey(name) ? found : byOtherName(name);
  }

  /** In a delegated task, the connection is the delegate's. */
  private Optional<Value> byOtherName(String name) {
    if (!hasOtherNames
        || task.filter(each -> AnsibleRule.CONNECTION_ALIASES.appliesTo(each.language()))
            .isEmpty()) {
      return Optional.empty();
    }
    String other = Objects.requireNonNull(OTHER_NAMES.get(name));
    Optional<Value> found =
        delegate.isEmpty()
            ? lookupAsWritten(other)
            : delegatedVars(delegate.get())
                .get(name)
                .or(() -> delegatedVars(delegate.get()).get(other));
    // What the scope of its templates uses is not recorded here.
    usedTaskResults |=
        delegate.isPresent()
            || (found.orElse(null) instanceof Value.Text text
                && text.template()
                && text.place().language().hasInterpolation(text.text()));
    found.ifPresent(_ -> foundByOtherName.add(name));
    return found;
  }

  /** As {@link #lookup}, without the other names of connection variables. */
  Optional<Value> lookupAsWritten(String name) {
    Optional<Value> found = strongest(name);
    noteUse(name, found);
    if (varying instanceof KeptRendering kept) {
      kept.noteVariable(name);
    }
    return run.mergesMappings()
            && found.orElse(null) instanceof Value.Entries mapping
            && !RunVars.MAGIC_VARIABLES.contains(name)
            && !local.containsKey(name)
        ? Optional.of(mergedWithWeaker(name, mapping))
        : found;
  }

  @Override
  public void noteMember(String path, String name, Value member) {
    if (run.uses().isPresent() && (path.startsWith(HOSTVARS) || path.equals("vars"))) {
      noteUse(name, Optional.of(member));
    }
  }

  private void noteUse(String name, Optional<Value> found) {
    if (run.uses().isPresent()) {
      run.uses().get().variable(host.host(), task, name, found);
    }
  }

  /** Merges the mappings that all levels have under a name. */
  private Value mergedWithWeaker(String name, Value.Entries strongest) {
    Optional<Role> role = task.flatMap(each -> each.location().role());
    return Stream.of(
            pick(run.roleDefaults(play).map(), name),
            role.flatMap(r -> r.find(Role::defaults, name)),
            inventory(name),
            pick(run.playVars(play).map(), name),
            pick(run.roleVars(play).map(), name),
            role.flatMap(r -> r.find(Role::vars, name)),
            task.flatMap(t -> pick(t.inherited().vars().map(), name)),
            pick(host.set(), name),
            role.flatMap(r -> r.find(Role::params, name)),
            task.flatMap(t -> pick(t.inherited().params().map(), name)),
            Optional.<Value>of(strongest))
        .flatMap(Optional::stream)
        .reduce(Value.Entries::merge)
        .orElseThrow();
  }

  private Optional<Value> strongest(String name) {
    if (checkMode.isPresent() && name.equals(RunVars.CHECK_MODE)) {
      return checkMode.map(Supplier::get);
    }
    if (RunVars.MAGIC_VARIABLES.contains(name)) {
      if (!OF_THE_RUN.contains(name) && !OF_THE_ROLE.contains(name)) {
        dependence.addMore();
      }
      if (OF_THE_PLAY.contains(name)) {
        dependence.taskVars().add(HostDependence.PLAY_HOSTS);
      }
      usedTaskResults |= OF_THE_PLAY.contains(name) || run.isSetByTask(name);
      if (name.equals("hostvars")) {
        refuseIfSpeculative();
        usedHostVars = true;
        usedTaskResults |= run.awaitsVariables(notYetSet);
      }
      Optional<Value> magic = run.magic(name, host, play, task, notYetSet);
      // Outside of roles, a playbook may have its own role_name.
      if (magic.isPresent()) {
        return magic;
      }
    }
    if (delegate.isPresent() && name.equals(DELEGATED_VARS)) {
      usedTaskResults = true;
      return Optional.of(Value.object(delegate.get().value(), delegatedVars(delegate.get())));
    }
    Optional<Value> found =
        pick(run.extra(), name)
            .or(() -> pick(local, name))
            .or(() -> task.flatMap(t -> pick(t.inherited().params().map(), name)));
    if (found.isPresent()) {
      return found;
    }
    Optional<Role> role = task.flatMap(task -> task.location().role());
    if (run.isSetByTask(name)) {
      usedTaskResults = true;
      dependence.taskVars().add(name);
      if (!ahead) {
        host.noteUse(name);
      }
      if (notYetSet.test(name)) {
        return Optional.of(
            new Value.Unknown("\"" + name + "\" is set by a task that has not run", Place.NONE));
      }
    }
    return role.flatMap(r -> r.find(Role::params, name))
        .or(() -> moment.expected().flatMap(values -> pick(values, name)))
        .or(() -> pick(host.set(), name))
        .or(() -> task.flatMap(t -> pick(t.inherited().vars().map(), name)))
        .or(() -> role.flatMap(r -> r.find(Role::vars, name)))
        .or(() -> pick(run.roleVars(play).map(), name))
        .or(() -> pick(run.playVars(play).map(), name))
        .or(() -> fact(name))
        .or(() -> inventory(name).filter(value -> !yieldsToDelegate(name, value)))
        .or(() -> role.flatMap(r -> r.find(Role::defaults, name)))
        .or(() -> task.flatMap(t -> pick(t.inherited().connection().map(), name)))
        .or(() -> pick(run.roleDefaults(play).map(), name))
        .or(() -> pick(run.defaults(), name))
        .or(() -> addedFact(name))
        .or(() -> otherInterface(name))
        .or(() ->
            name.equals(HostVars.FACTS)
                    && AnsibleRule.FACTS_ALWAYS_DEFINED.appliesTo(play.place().language())
                ? Optional.of(Value.Entries.EMPTY)
                : Optional.empty())
        .or(() ->
            task.filter(each ->
                    !name.equals("role_names")
                        || AnsibleRule.ROLE_NAMES_VARIABLE.appliesTo(each.language()))
                .flatMap(t -> run.roleNames().variable(name, play, t, run)))
        .or(() -> name.equals(Task.CURRENT) ? currentResult() : Optional.empty())
        .or(() -> name.equals("ansible_host") ? Optional.of(address()) : Optional.empty());
  }

  private Optional<Value> currentResult() {
    return pick(local, CURRENT_RESULT)
        .or(() -> task.flatMap(Task::projections).map(_ -> host.current()));
  }

  /** As in Ansible, a task sees the address that it connects to if nothing sets another. */
  private Value address() {
    dependence.addMore();
    if (delegate.isPresent()
        && task.filter(each -> AnsibleRule.DELEGATE_ADDRESS.appliesTo(each.language()))
            .isPresent()) {
      usedTaskResults = true;
      hasDelegateAddress = true;
      return address(delegate.get());
    }
    return lookupAsWritten("ansible_ssh_host").orElseGet(() -> Value.text(host.host().value()));
  }

  /** The implicit localhost has an address that nobody has set, unlike in Ansible. */
  private boolean yieldsToDelegate(String name, Value value) {
    return delegate.isPresent()
        && name.equals("ansible_host")
        && value.equals(Value.text(LOCALHOST))
        && !run.inventory().hosts().contains(host.host());
  }

  private Value address(HostName other) {
    Value.Entries vars = run.varsOf(run.host(other), play, notYetSet);
    return vars.get("ansible_host")
        .or(() -> vars.get("ansible_ssh_host"))
        .orElse(Value.text(other.value()));
  }

  private Value.Entries delegatedVars(HostName other) {
    Map<String, Value> all =
        new LinkedHashMap<>(run.varsOf(run.host(other), play, notYetSet).map());
    all.putIfAbsent("ansible_host", address(other));
    // As in Ansible, the task still runs for its own host.
    all.put("inventory_hostname", Value.text(host.host().value()));
    return Value.map(all);
  }

  private Optional<Value> inventory(String name) {
    dependence.addInventoryVar(name);
    if (run.importedFrom(play).isPresent()) {
      dependence.addMore();
    }
    return pick(run.inventoryVars(host, play), name);
  }

  private Optional<Value> fact(String name) {
    if (!run.isFact(name)) {
      return run.isSetByTask(name) ? pick(host.facts(), name) : Optional.empty();
    }
    return gathered(name);
  }

  /** An interface can have any name, so a variable of the project takes precedence. */
  private Optional<Value> otherInterface(String name) {
    boolean mayBeFact =
        RunVars.mayBeInterface(name)
            || (name.startsWith("ansible_") && host.facts().containsKey(name));
    return mayBeFact ? gathered(name) : Optional.empty();
  }

  private Optional<Value> gathered(String name) {
    usedTaskResults |= run.isSetByTask(HostVars.FACTS);
    boolean stale = notYetSet.test(HostVars.FACTS);
    boolean missing = !host.factsGathered() && (play.gatherFacts() || host.awaitsFacts());
    Optional<Value> known = pick(host.facts(), name);
    if (!stale && ((known.isPresent() && !host.factsExpired()) || !missing)) {
      return known;
    }
    if (ahead) {
      return Optional.of(new Value.Unknown(notGathered(name, host), Place.NONE));
    }
    run.gatherFacts(host, play);
    return pick(host.facts(), name);
  }

  /**
   * Returns a fact of getent, package_facts or their siblings by its plain name. These names are
   * common, so every other variable takes precedence.
   */
  private Optional<Value> addedFact(String name) {
    if (!(ADDED_FACTS.contains(name) || name.startsWith("getent_"))
        || !run.isSetByTask(HostVars.FACTS)) {
      return Optional.empty();
    }
    usedTaskResults = true;
    if (notYetSet.test(HostVars.FACTS) && ahead) {
      return Optional.of(
          new Value.Unknown("\"" + name + "\" is set by a task that has not run", Place.NONE));
    }
    return host.facts().get(HostVars.FACTS) instanceof Value.Entries all
        ? all.get(name)
        : Optional.empty();
  }

  /**
   * Returns the home directory of a user on this or another host.
   *
   * @param user the user's name; empty for the login user
   */
  public String home(HostVars on, String user) {
    dependence.addMore();
    if (ahead && !on.homes().containsKey(RunVars.homeKey(play, user))) {
      usedMissingFacts = true;
      throw new UnknownValueException("the home directory is not known yet");
    }
    return run.home(on, play, user);
  }

  /** Returns the directory that a path with {@code ..} leads to when the task's turn has come. */
  public String resolve(HostVars on, RunAs as, String directory) {
    // An earlier task may change a link in the path.
    usedTaskResults = true;
    if (ahead) {
      throw new UnknownValueException("the host has not resolved " + directory + " yet");
    }
    return run.resolve(on, play, as, directory);
  }

  /** Returns the value that the calls of this run have first given a key on a host. */
  public String firstValue(HostVars on, List<String> key, String value) {
    usedTaskResults = true;
    return on.firstValue(key, value, ahead);
  }

  private String notGathered(String name, HostVars of) {
    usedMissingFacts = true;
    of.useFacts();
    return "\"" + name + "\" is a fact that is not gathered yet";
  }

  /** Completes the variables of hosts in {@code hostvars} by facts when they are used. */
  @Override
  public Value.Entries complete(Value.Entries known, String path, Optional<String> member) {
    if (path.equals(HostVars.FACTS)
        && host.awaitsFacts()
        && known.get("system").isEmpty()
        && member
            .map(name -> "ansible_" + name)
            .map(name -> run.isFact(name) || RunVars.mayBeInterface(name))
            .orElse(true)) {
      // A task such as package_facts has added its own before the play's were gathered.
      if (ahead) {
        throw new UnknownValueException(notGathered(path, host));
      }
      run.gatherFacts(host, play);
      return host.facts().get(path) instanceof Value.Entries all ? all.overriddenBy(known) : known;
    }
    if (path.equals("hostvars") && member.equals(Optional.of(LOCALHOST))) {
      // As in Ansible, it has variables even if no inventory lists it.
      HostVars local = run.host(new HostName(LOCALHOST));
      return Value.map(Map.of(LOCALHOST, run.varsOf(local, play, notYetSet)));
    }
    if (!path.startsWith(HOSTVARS)
        || (member.isPresent()
            && !OF_OTHER_HOSTS.contains(member.get())
            && !run.isFact(member.get())
            && !(RunVars.mayBeInterface(member.get()) && known.get(member.get()).isEmpty()))) {
      return known;
    }
    Optional<HostVars> other = run.knownHost(path.substring(HOSTVARS.length()));
    if (member.filter(OF_OTHER_HOSTS::contains).isPresent() && other.isPresent()) {
      return run.magic(member.get(), other.get(), play, task, notYetSet)
          .map(value -> known.overriddenBy(Value.map(Map.of(member.get(), value))))
          .orElse(known);
    }
    if (other.isEmpty()) {
      return known;
    }
    if (ahead && !other.get().factsGathered()) {
      throw new UnknownValueException(notGathered(member.orElse(HostVars.FACTS), other.get()));
    }
    if (other.get().awaitsFacts()) {
      run.gatherFactsOfOther(other.get(), play);
    }
    member.ifPresent(_ -> other.get().noteAskedByOther());
    // The facts may have been gathered after the mapping was made.
    return run.varsOf(other.get(), play, notYetSet);
  }

  @Override
  public Optional<Scope> scopeOf(String path) {
    if (foundByOtherName.contains(path)) {
      // The value may itself ask for this name, with a default.
      return delegate.isPresent()
          ? scopeOfOtherHost(HOSTVARS + delegate.get())
          : Optional.of(new HostScope(run, host, play, task, local, moment).ofConnection());
    }
    return task.filter(each -> !each.inherited().bindings().isEmpty())
        .flatMap(each -> ItemScope.of(path, this, this, each, run::warn))
        .or(() -> scopeOfOtherHost(path));
  }

  /** As in Ansible, the variables in {@code hostvars} are rendered with those of their host. */
  Optional<Scope> scopeOfOtherHost(String path) {
    if (hasDelegateAddress && path.equals("ansible_host")) {
      return scopeOfOtherHost(HOSTVARS + delegate.orElseThrow());
    }
    if (delegate.isPresent() && path.startsWith(DELEGATED_VARS + ".")) {
      return scopeOfOtherHost(HOSTVARS + delegate.get());
    }
    if (!path.startsWith(HOSTVARS)) {
      return Optional.empty();
    }
    // Names of hosts may contain dots, too.
    for (int end = path.length(); end > HOSTVARS.length(); end = path.lastIndexOf('.', end - 1)) {
      Optional<HostVars> other = run.knownHost(path.substring(HOSTVARS.length(), end));
      if (other.isPresent()) {
        // What the other scope uses is not recorded here.
        usedTaskResults = true;
        Map<String, Value> own = run.varsOf(other.get(), play, notYetSet).map();
        HostScope scope = new HostScope(run, other.get(), play, Optional.empty(), own, moment);
        scope.checkMode = checkMode;
        scope.varying = varying;
        return Optional.of(scope);
      }
    }
    return Optional.empty();
  }

  @Override
  public List<String> folders() {
    String playbook = play.place().source().name();
    return task.map(each -> SearchPath.of(each, playbook).folders())
        .orElseGet(Scope.super::folders);
  }

  @Override
  public List<String> hosts(String pattern) {
    // A task may add hosts.
    usedTaskResults = true;
    return run.matchHosts(pattern, Place.NONE).stream().map(HostName::value).toList();
  }

  private static Optional<Value> pick(Map<String, Value> vars, String name) {
    return Optional.ofNullable(vars.get(name));
  }

  @Override
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>(RunVars.MAGIC_VARIABLES);
    names.addAll(run.defaults().keySet());
    names.addAll(run.extra().keySet());
    names.addAll(local.keySet());
    names.remove(CURRENT_RESULT);
    names.addAll(host.set().keySet());
    task.ifPresent(t -> names.addAll(t.inherited().vars().map().keySet()));
    task.flatMap(task -> task.location().role()).stream()
        .flatMap(Role::withParents)
        .forEach(role -> {
          names.addAll(role.params().map().keySet());
          names.addAll(role.vars().map().keySet());
          names.addAll(role.defaults().map().keySet());
        });
    List.of(run.playVars(play), run.roleVars(play), run.roleDefaults(play))
        .forEach(vars -> names.addAll(vars.map().keySet()));
    names.addAll(host.facts().keySet());
    if (play.gatherFacts()) {
      names.add(HostVars.FACTS);
    }
    names.addAll(run.inventoryVars(host, play).keySet());
    return names;
  }

  @Override
  public Set<String> suggestions() {
    return moment.isReported() ? names() : Set.of();
  }

  @Override
  public void refuseIfSpeculative() {
    if (moment.expected().isPresent()) {
      throw new UnknownValueException("it uses more than variables");
    }
  }

  PluginVariables pluginVariables() {
    return new PluginVariables(run, this, play.place().language());
  }
}
