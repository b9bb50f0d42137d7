package dev.plumb.engine.vars;

import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The variables of one host: from the inventory, from facts, and those that tasks registered or
 * set. Written by the host's own thread, read by those of other hosts (hostvars).
 */
public final class HostVars {

  /** The variable that holds all facts; stands for all of them where tasks gather facts. */
  public static final String FACTS = "ansible_facts";

  private final HostName host;
  private final Map<String, Value> set = new ConcurrentHashMap<>();
  private final Map<String, String> homes = new ConcurrentHashMap<>();
  private final Map<WhenCondition, Boolean> decisions = new ConcurrentHashMap<>();
  private final Map<List<String>, String> firstValues = new ConcurrentHashMap<>();
  private final Map<List<String>, String> expectedFirstValues = new ConcurrentHashMap<>();
  private final Set<String> used = ConcurrentHashMap.newKeySet();
  private final AtomicInteger version = new AtomicInteger();
  private final AtomicInteger runVersion;
  private final Predicate<String> isFact;
  private volatile Map<String, Value> inventory;
  private volatile Map<String, Value> facts = Map.of();
  private volatile Map<String, Value> cachedFacts = Map.of();
  private volatile Value.Entries current = Value.Entries.EMPTY;
  private volatile boolean factsGathered;
  private volatile Optional<String> loginUser = Optional.empty();
  private volatile boolean factsDue;
  private volatile boolean isAskedByOther;
  private volatile boolean factsUsed;
  private volatile boolean factsExpired;
  private volatile boolean changedSinceFacts;

  /** Creates the variables of a host that other hosts do not see. */
  public HostVars(HostName host, Map<String, Value> inventory) {
    this(host, inventory, _ -> false, new AtomicInteger());
  }

  /**
   * @param isFact whether a name is a fact
   * @param runVersion grows after each change that other hosts can see
   */
  HostVars(
      HostName host,
      Map<String, Value> inventory,
      Predicate<String> isFact,
      AtomicInteger runVersion) {
    this.host = host;
    this.inventory = inventory;
    this.isFact = isFact;
    this.runVersion = runVersion;
  }

  public HostName host() {
    return host;
  }

  /** Returns a number that grows after each change of what other hosts see in hostvars. */
  int version() {
    return version.get();
  }

  private void changed() {
    version.incrementAndGet();
    runVersion.incrementAndGet();
  }

  Map<String, Value> inventory() {
    return inventory;
  }

  /** Replaces the inventory after tasks have changed it. */
  void inventory(Map<String, Value> changed) {
    inventory = changed;
    changed();
  }

  /** Registered results and variables set by tasks. */
  public Map<String, Value> set() {
    return set;
  }

  /** Returns whether a task has set or registered a variable. */
  public boolean isSet(String name) {
    return set.containsKey(name);
  }

  public void set(String name, Value value) {
    set.put(name, value);
    changed();
  }

  /** Removes what a task has set or registered. */
  public void unset(String name) {
    set.remove(name);
    changed();
  }

  /** Returns {@code _task} between the items of a loop; otherwise it is empty. */
  public Value.Entries current() {
    return current;
  }

  public void current(Value.Entries results) {
    current = results;
  }

  /**
   * Returns the value that a call has first given a key.
   *
   * @param ahead whether the call's turn has not come, so that it may yet be skipped
   */
  String firstValue(List<String> key, String value, boolean ahead) {
    return ahead
        ? firstValues.getOrDefault(key, expectedFirstValues.computeIfAbsent(key, _ -> value))
        : firstValues.computeIfAbsent(key, _ -> value);
  }

  /** Copies a variable that a task set to other hosts. */
  public void copy(String name, List<HostVars> others) {
    Value value = set.get(name);
    if (value != null) {
      others.forEach(other -> other.set(name, value));
    }
  }

  /** The facts gathered so far. */
  public Map<String, Value> facts() {
    return facts;
  }

  /** Adds the facts that a task gathered. */
  public synchronized void addFacts(Map<String, Value> found) {
    Map<String, Value> all = new LinkedHashMap<>(facts);
    found.forEach((name, value) ->
        all.merge(
            name,
            value,
            (old, other) ->
                name.equals(FACTS)
                        && old instanceof Value.Entries before
                        && other instanceof Value.Entries after
                    ? before.overriddenBy(after)
                    : other));
    facts = all;
    changed();
  }

  /** Adds facts under their own names, and without their prefix to {@code ansible_facts}. */
  public void addAsFacts(Map<String, Value> variables) {
    Map<String, Value> plain = new LinkedHashMap<>();
    variables.forEach(
        (name, value) -> plain.put(name.replaceFirst("^ansible_(?!local$)", ""), value));
    addFacts(variables);
    addFacts(Map.of(FACTS, Value.map(plain)));
  }

  /** Gathers all facts unless they are gathered. */
  public synchronized void gatherFacts(Supplier<Map<String, Value>> gathering) {
    if (!factsGathered) {
      addFacts(gathering.get());
      factsGathered = true;
      factsExpired = false;
      changedSinceFacts = false;
      changed();
    }
  }

  /** Records that a task runs steps, and whether they may change the host. */
  public synchronized void noteChange(boolean changes) {
    changedSinceFacts |= changes;
  }

  /**
   * Makes the next use of a fact gather them again, if they may be outdated; returns whether they
   * are.
   *
   * @param otherConnection whether they are now gathered over another connection
   */
  public synchronized boolean expireFacts(boolean otherConnection) {
    factsExpired |= factsGathered && (changedSinceFacts || otherConnection);
    if (factsExpired) {
      factsGathered = false;
      changed();
    }
    return factsExpired;
  }

  boolean factsExpired() {
    return factsExpired;
  }

  public synchronized void clearFacts() {
    facts = Map.of();
    factsGathered = false;
    changed();
  }

  /** Returns whether the condition of an include held when the include began; empty before. */
  public Optional<Boolean> decision(WhenCondition ofInclude) {
    return Optional.ofNullable(decisions.get(ofInclude));
  }

  /** Records whether the condition of an include holds, for all its tasks and handlers. */
  public void decide(WhenCondition ofInclude, boolean holds) {
    decisions.putIfAbsent(ofInclude, holds);
  }

  /** Returns the known home directories by user; that of the login user has no name. */
  public Map<String, String> homes() {
    return homes;
  }

  /** Records the user that a play logs in as; empty if it is the user of an ssh client. */
  public void loginUser(String user) {
    loginUser = Optional.of(loginUser.orElse(user).equals(user) ? user : "");
  }

  /** Returns the user that all plays log in as, or an empty text; nothing without a login. */
  public Optional<String> loginUser() {
    return loginUser;
  }

  /** Sets whether a play that gathers facts has begun on this host. */
  public void factsDue(boolean due) {
    factsDue = due;
    // Facts that are due hide variables of the inventory with their names, and nothing else.
    if (inventory.keySet().stream().anyMatch(isFact)) {
      changed();
    }
  }

  /** Returns whether the host has facts that are still to be gathered. */
  public boolean awaitsFacts() {
    return factsDue && !factsGathered;
  }

  void noteAskedByOther() {
    isAskedByOther = true;
  }

  /** Returns whether a task of another host has named one of its facts, and it has none. */
  public boolean withholdsFacts() {
    return isAskedByOther && !factsGathered;
  }

  boolean factsGathered() {
    return factsGathered;
  }

  /** Records before the run that a task uses facts of this host. */
  void useFacts() {
    factsUsed = true;
  }

  /** Returns whether a change must wait until the facts are gathered, which it may alter. */
  public boolean needsFactsBeforeChange() {
    return factsUsed && awaitsFacts();
  }

  void noteUse(String name) {
    used.add(name);
  }

  /** Returns what {@link #takeUsed} would. */
  public Set<String> used() {
    return Set.copyOf(used);
  }

  /** Returns the variables of tasks that were used since the last call. */
  public Set<String> takeUsed() {
    Set<String> names = Set.copyOf(used);
    used.clear();
    return names;
  }

  /** Begins with the facts of an earlier run, which a play that gathers facts replaces. */
  void restoreFacts(Map<String, Value> cached) {
    if (!cached.isEmpty()) {
      addAsFacts(cached);
      cachedFacts = facts;
      factsExpired = true;
    }
  }

  /** Returns whether its facts are still those of an earlier run, if any. */
  boolean hasOnlyCachedFacts() {
    return facts.equals(cachedFacts);
  }

  /** Takes over what tasks have set in another run, and returns the names. */
  public Set<String> adopt(HostVars other) {
    set.putAll(other.set);
    decisions.putAll(other.decisions);
    addFacts(other.facts);
    return other.set.keySet();
  }
}
