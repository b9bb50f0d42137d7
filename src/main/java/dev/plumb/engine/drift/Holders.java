package dev.plumb.engine.drift;

import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.value.HostName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the holders in a ledger are to the playbook of a run on one host. Not thread-safe. */
public final class Holders {
  static final String AD_HOC = "command line";

  /** Another project can have thousands of entries, which a check should not parse. */
  private static final int SAMPLES = 20;

  /** How a holder relates to the run. */
  public enum Relation {
    OWN,
    /** Another host of the inventory that is the same machine. */
    SAME_MACHINE,
    /**
     * The run has taken its place, as after a rename. It holds only what the run never declared.
     */
    REPLACED,
    /** It may be the run under other names, or somebody else who still applies. */
    UNCLEAR,
    OTHER_PLAYBOOK,
    OTHER_INVENTORY,
    OTHER_PROJECT
  }

  /**
   * @param who the holder, for people
   */
  public record Standing(Relation relation, String who) {}

  /** An entry with the standing of its holder. */
  public record Held(String key, LedgerEntry entry, Standing by) {
    public boolean is(Relation relation) {
      return by.relation() == relation;
    }

    /** Returns whether its thing is a leftover unless the run declares it. */
    public boolean isListed() {
      return is(Relation.OWN)
          || is(Relation.REPLACED)
          || is(Relation.UNCLEAR)
          || (is(Relation.OTHER_PLAYBOOK) && entry.isDropped());
    }

    public boolean mayStillDeclare() {
      return !is(Relation.OWN) && !is(Relation.REPLACED) && !entry.isDropped();
    }

    /** Returns the holder, and what ends its hold. */
    public String describe() {
      return by.who()
          + switch (by.relation()) {
            case OTHER_PLAYBOOK ->
                " until you " + (entry.isDropped() ? "prune" : "apply") + " that playbook";
            case OTHER_INVENTORY -> " until you apply with that inventory";
            case OWN, SAME_MACHINE, REPLACED, UNCLEAR, OTHER_PROJECT -> " (see plumb record)";
          };
    }

    /** Returns whether another part of the project declared the thing when it was last applied. */
    public boolean isDeclaredElsewhere() {
      return isOfNeighbour()
          || (is(Relation.OTHER_PLAYBOOK) && !entry.isDropped())
          || Ledger.ownerOf(key).equals(Ownership.DELEGATED);
    }

    /** Returns whether it belongs to another part of the project, which lists it itself. */
    public boolean isOfNeighbour() {
      return is(Relation.SAME_MACHINE) || (is(Relation.OTHER_INVENTORY) && !entry.isDropped());
    }
  }

  private final DriftTracker applied;
  private final DriftTracker.Owner record;
  private final Ownership ownership;
  private final ProjectCheckout checkout;
  private final Ledger ledger;
  private final HostName host;
  private final Holder own;
  private final Set<HostName> inventory;
  private final Set<TaskInstance> tasks;
  private final Set<List<String>> taskKeys = new HashSet<>();
  private final Map<String, Standing> known = new HashMap<>();
  private @Nullable Boolean hasSecretIds;

  public Holders(
      DriftTracker applied,
      DriftTracker.Owner record,
      HostName host,
      Set<HostName> inventory,
      Set<TaskInstance> tasks) {
    this.tasks = tasks;
    this.applied = applied;
    this.record = record;
    this.ownership = applied.ownership();
    this.checkout = applied.checkout();
    this.ledger = applied.ledger(record);
    this.host = host;
    this.own = ownership.holder(host, record.session(), ledger);
    this.inventory = inventory;
  }

  public Ledger ledger() {
    return ledger;
  }

  /** A playbook that imports the run's declares what that does. */
  private Standing of(String key, LedgerEntry entry) {
    Standing standing = of(Ledger.ownerOf(key));
    Holder holder = entry.holder();
    if (standing.relation() != Relation.OTHER_PROJECT
        && checkout.identities().contains(holder.project())) {
      String who =
          holder.playbook()
              + " with the inventory "
              + (holder.inventory().isEmpty() ? "(default)" : holder.inventory());
      if (checkout.isOtherInventory(holder.inventory())) {
        return new Standing(Relation.OTHER_INVENTORY, who);
      }
      if (ownership.isOfLostInventory(entry, host, ledger)) {
        return new Standing(Relation.UNCLEAR, who + ", which this checkout lacks");
      }
    }
    if (standing.relation() != Relation.OTHER_PROJECT && isOfSameFiles(entry)) {
      return new Standing(Relation.OWN, own.playbook());
    }
    if (standing.relation() != Relation.OTHER_PLAYBOOK) {
      return standing;
    }
    String who = standing.who() + ", whose prune can remove it";
    if (holder.project().isEmpty()) {
      // An older entry lacks the file of its play.
      return entry.uses().stream().anyMatch(use -> hasTask(use.keys()))
          ? new Standing(Relation.UNCLEAR, who)
          : standing;
    }
    return holder.host().equals(own.host())
            && entry.uses().stream().allMatch(use -> use.playFile().equals(own.playbook()))
        ? new Standing(Relation.REPLACED, who)
        : standing;
  }

  /** A playbook declares the same things whichever others one command names with it. */
  private boolean isOfSameFiles(LedgerEntry entry) {
    Holder holder = entry.holder();
    if (!holder.playbook().contains(",") && !own.playbook().contains(",")) {
      return false;
    }
    List<String> files = entry.uses().stream().map(TaskUse::playFile).toList();
    return holder.host().equals(own.host())
        && checkout.identities().contains(holder.project())
        && List.of(holder.playbook().split(",")).containsAll(files)
        && List.of(own.playbook().split(",")).containsAll(files);
  }

  private boolean hasTask(List<String> keys) {
    if (taskKeys.isEmpty()) {
      tasks.forEach(each -> taskKeys.add(TaskUse.keys(each.task())));
    }
    return taskKeys.contains(keys);
  }

  public Standing of(String owner) {
    return known.computeIfAbsent(owner, this::judge);
  }

  private Standing judge(String owner) {
    if (ownership.owners(host).contains(owner)) {
      return new Standing(Relation.OWN, own.playbook());
    }
    Optional<LedgerEntry> sample = ledger.sample(owner);
    if (sample.isEmpty() || owner.equals(Ownership.DELEGATED)) {
      return new Standing(Relation.OTHER_PROJECT, "a delegated task");
    }
    Holder other = ownership.completed(owner, sample.get().holder(), inventory);
    String playbook = other.playbook();
    if (!checkout.identities().contains(other.project())) {
      return mayBeRenamed(owner, playbook)
          ? new Standing(Relation.UNCLEAR, playbook + " under another name of the project or host")
          : new Standing(
              Relation.OTHER_PROJECT,
              playbook
                  + " of another project"
                  + applied
                      .projectOf(record, sample.get())
                      .map(name -> " (" + name + ")")
                      .orElse(""));
    }
    if (other.host().equals(own.host())) {
      return ofPlaybook(playbook);
    }
    String who = playbook + " for the host " + other.host();
    boolean exists = other.isIn(inventory);
    if (exists && other.isSameMachine(own)) {
      return new Standing(Relation.SAME_MACHINE, who);
    }
    if (ofPlaybook(playbook).relation() == Relation.OTHER_PLAYBOOK) {
      return new Standing(Relation.OTHER_PLAYBOOK, who);
    }
    return new Standing(
        !exists && (other.inventory().isEmpty() || other.inventory().equals(own.inventory()))
            ? Relation.REPLACED
            : Relation.UNCLEAR,
        exists ? who : who + ", which this inventory lacks");
  }

  private Standing ofPlaybook(String playbook) {
    if (playbook.endsWith(AD_HOC)) {
      return new Standing(Relation.REPLACED, "plumb run");
    }
    if (checkout.runs(playbook)) {
      return new Standing(Relation.REPLACED, playbook);
    }
    return checkout.hasPlaybooks(playbook)
        ? new Standing(Relation.OTHER_PLAYBOOK, playbook)
        : new Standing(Relation.REPLACED, playbook + ", which this checkout lacks");
  }

  /** Two projects share neither commits nor the content of a file. */
  private boolean mayBeRenamed(String owner, String playbook) {
    if (ofPlaybook(playbook).relation() == Relation.OTHER_PLAYBOOK) {
      return false;
    }
    List<String> keys = ledger.keysOf(List.of(owner));
    return keys.stream()
            .anyMatch(
                key -> ownership.isWritten(Ledger.thingOf(key)) && ledger.get(key).writesWhole())
        || keys.stream()
            .limit(SAMPLES)
            .map(key -> ledger.get(key).revision())
            .anyMatch(checkout::has);
  }

  public Held held(String key) {
    LedgerEntry entry = ledger.get(key);
    return new Held(key, entry, of(key, entry));
  }

  /** Returns all entries of the thing of a key. */
  public Stream<Held> ofThing(String key) {
    return ledger.of(Ledger.thingOf(key)).entrySet().stream()
        .map(each -> new Held(each.getKey(), each.getValue(), of(each.getKey(), each.getValue())));
  }

  /**
   * Returns the entries of others who declare the same thing, but for whom its name is a secret.
   */
  public Stream<Held> underSecretName(Held held) {
    // Such an identity is slow to compute.
    if (hasSecretIds == null) {
      hasSecretIds = ledger.keys().stream().anyMatch(key -> key.startsWith(Digests.SLOW));
    }
    return hasSecretIds
        ? held.entry().made().stream()
            .flatMap(thing -> ofThing(ownership.secretId(Ledger.thingOf(held.key()), thing) + "."))
            .filter(Held::mayStillDeclare)
        : Stream.empty();
  }

  /** Returns the listed entries apart from those of some things, the run's own first. */
  public List<Held> listed(Set<String> declared) {
    Set<Relation> unlisted = Set.of(Relation.SAME_MACHINE, Relation.OTHER_PROJECT);
    synchronized (ledger) {
      List<String> owners =
          Stream.concat(
                  ownership.owners(host).stream(), ledger.storedOwnersExceptAliases(own, inventory))
              .distinct()
              .filter(owner -> !unlisted.contains(of(owner).relation()))
              .toList();
      return undeclared(owners, declared)
          .filter(Held::isListed)
          .sorted(Comparator.comparing(each -> each.by().relation()))
          .toList();
    }
  }

  public boolean isOfLostInventory(LedgerEntry entry) {
    return checkout.identities().contains(entry.holder().project())
        && ownership.isOfLostInventory(entry, host, ledger);
  }

  public boolean hasOwnEntries() {
    return ownership.owners(host).stream().anyMatch(owner -> ledger.sample(owner).isPresent());
  }

  /** Returns the run's own entries for things that are not declared. */
  public List<Held> own(Set<String> declared) {
    synchronized (ledger) {
      return undeclared(ownership.owners(host), declared)
          .filter(each -> each.is(Relation.OWN))
          .toList();
    }
  }

  private Stream<Held> undeclared(List<String> owners, Set<String> declared) {
    return ledger.keysOf(owners).stream()
        .filter(key -> !declared.contains(Ledger.thingOf(key)))
        .map(this::held);
  }

  /** Gives an entry to the run's playbook, unless that has its own for the thing. */
  public void adopt(String key) {
    String thing = Ledger.thingOf(key);
    Map<String, LedgerEntry> others = ledger.of(thing);
    LedgerEntry entry = Objects.requireNonNull(others.remove(key));
    String ownKey = ownership.ownKey(thing, host, others, ledger);
    if (!others.containsKey(ownKey) || !held(ownKey).is(Relation.OWN)) {
      ledger.put(ownKey, entry.heldBy(own, entry.revision()));
    }
    if (!key.equals(ownKey)) {
      ledger.remove(key);
    }
  }
}
