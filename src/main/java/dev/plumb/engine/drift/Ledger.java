package dev.plumb.engine.drift;

import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a host's record that lists who declares each thing, and whether plumb has made it. A
 * key is the thing's identity, a dot, and a digest of project, playbook and host. Thread-safe.
 * Hosts on one machine can share it, so a change that depends on a reading holds its monitor.
 */
public final class Ledger {
  private static final String KIND = " thing ";
  private static final String GONE = "-";

  /** The entries that a record had. Each is parsed only when needed: a check in sync needs none. */
  static final class Stored {
    private final NavigableMap<String, String> entries;
    private final Map<String, List<String>> keysByOwner;

    /** By their texts, the entries of things with several owners, each of which asks for all. */
    private final Map<String, LedgerEntry> common = new ConcurrentHashMap<>();

    /** By host, in groups of the hosts of the inventory that have the same first run. */
    private @Nullable Map<String, Map<String, List<String>>> ownersByFirstRun;

    /** Reads the lines of things among those of a record. {@link RecordLog} finds damage. */
    Stored(String record) {
      entries = new TreeMap<>(lines(record));
      keysByOwner = entries.keySet().stream().collect(Collectors.groupingBy(Ledger::ownerOf));
    }

    private synchronized Map<String, Map<String, List<String>>> ownersByFirstRun(
        Set<HostName> inventory) {
      if (ownersByFirstRun == null) {
        Ledger unchanged = new Ledger(this);
        Map<String, Map<String, List<String>>> groups = new HashMap<>();
        for (String owner : keysByOwner.keySet()) {
          Holder holder =
              unchanged.sample(owner).map(LedgerEntry::holder).orElse(Holder.ofPlaybook(""));
          String group = holder.isIn(inventory) ? holder.firstRun().orElse(holder.machine()) : GONE;
          groups
              .computeIfAbsent(group, _ -> new HashMap<>())
              .computeIfAbsent(holder.host(), _ -> new ArrayList<>())
              .add(owner);
        }
        ownersByFirstRun = groups;
      }
      return ownersByFirstRun;
    }
  }

  /** Other hosts may share it, so it never changes. */
  private final Stored stored;

  private final NavigableMap<String, String> changed = new TreeMap<>();
  private final Map<String, Set<String>> changedByOwner = new HashMap<>();
  private final Set<String> unwritten = new LinkedHashSet<>();
  private final Map<List<String>, Set<String>> inventories = new HashMap<>();

  /** The keys of made things by their file. Only a run that deletes something needs it. */
  private @Nullable NavigableMap<String, Set<String>> byFile;

  Ledger(Stored stored) {
    this.stored = stored;
  }

  private static Map<String, String> lines(String record) {
    Map<String, String> found = new HashMap<>();
    for (String part : record.split(RecordLog.OUTDATED, -1)) {
      // The runs that did not see the earlier part took what plumb had made for somebody else's.
      Map<String, String> unseen = new HashMap<>(found);
      for (int at = part.indexOf(KIND); at >= 0; at = part.indexOf(KIND, at + 1)) {
        int end = part.indexOf('\n', at);
        String[] words =
            part.substring(at + KIND.length(), end < 0 ? part.length() : end).split(" ");
        if (words.length == 2
            && words[0].contains(".")
            && !disowns(words[1], unseen.getOrDefault(words[0], GONE))) {
          found.put(words[0], words[1]);
          unseen.remove(words[0]);
        }
      }
    }
    return found;
  }

  private static boolean disowns(String later, String earlier) {
    return !earlier.equals(GONE)
        && !later.equals(GONE)
        && LedgerEntry.read(earlier).made().isPresent()
        && LedgerEntry.read(later).made().isEmpty();
  }

  public static String thingOf(String key) {
    return key.substring(0, key.indexOf('.'));
  }

  public static String ownerOf(String key) {
    return key.substring(key.indexOf('.') + 1);
  }

  public synchronized List<String> keys() {
    return present(stored.entries.keySet(), changed.keySet());
  }

  public synchronized Set<String> owners() {
    Set<String> all = new TreeSet<>(stored.keysByOwner.keySet());
    all.addAll(changedByOwner.keySet());
    return all;
  }

  /**
   * Leaves out other names of a holder's machine: if each judged all others, the time would be
   * quadratic.
   */
  Stream<String> storedOwnersExceptAliases(Holder own, Set<HostName> inventory) {
    String ownGroup = own.firstRun().orElse(own.machine());
    return stored.ownersByFirstRun(inventory).entrySet().stream()
        .flatMap(group ->
            group.getKey().equals(ownGroup)
                ? group.getValue().getOrDefault(own.host(), List.of()).stream()
                : group.getValue().values().stream().flatMap(List::stream));
  }

  /** Returns one of an owner's entries, which all state the same holder. */
  synchronized Optional<LedgerEntry> sample(String owner) {
    return Stream.concat(
            changedByOwner.getOrDefault(owner, Set.of()).stream(),
            stored.keysByOwner.getOrDefault(owner, List.of()).stream())
        .map(this::text)
        .filter(text -> !text.equals(GONE))
        .findFirst()
        .map(text -> stored.common.computeIfAbsent(text, LedgerEntry::read));
  }

  public synchronized LedgerEntry get(String key) {
    return LedgerEntry.read(text(key));
  }

  public synchronized List<String> keysOf(List<String> owners) {
    return present(
        owners.stream()
            .flatMap(owner -> stored.keysByOwner.getOrDefault(owner, List.of()).stream())
            .toList(),
        owners.stream()
            .flatMap(owner -> changedByOwner.getOrDefault(owner, Set.of()).stream())
            .toList());
  }

  private List<String> present(Collection<String> storedKeys, Collection<String> changedKeys) {
    Set<String> keys = new TreeSet<>(storedKeys);
    keys.addAll(changedKeys);
    keys.removeIf(key -> text(key).equals(GONE));
    return List.copyOf(keys);
  }

  private String text(String key) {
    return changed.getOrDefault(key, stored.entries.getOrDefault(key, GONE));
  }

  /** Returns the entries of a thing by their keys. */
  public synchronized Map<String, LedgerEntry> of(String thing) {
    Map<String, String> texts =
        new LinkedHashMap<>(stored.entries.subMap(thing + ".", thing + "/"));
    texts.putAll(changed.subMap(thing + ".", thing + "/"));
    texts.values().removeIf(GONE::equals);
    Map<String, LedgerEntry> found = LinkedHashMap.newLinkedHashMap(texts.size());
    texts.forEach((key, text) ->
        found.put(
            key,
            texts.size() > 1
                ? stored.common.computeIfAbsent(text, LedgerEntry::read)
                : LedgerEntry.read(text)));
    return found;
  }

  /** Returns the inventories that the entries of some owners had before the run. */
  synchronized Set<String> storedInventories(List<String> owners) {
    return inventories.computeIfAbsent(
        owners,
        _ -> {
          Ledger unchanged = new Ledger(stored);
          return unchanged.keysOf(owners).stream()
              .map(key -> unchanged.get(key).holder().inventory())
              .collect(Collectors.toSet());
        });
  }

  /** Returns the keys of all that plumb has made in a file or below a directory. */
  public synchronized List<String> madeWithin(String path) {
    if (byFile == null) {
      byFile = new TreeMap<>();
      keys().forEach(this::index);
    }
    return Stream.concat(
            Stream.ofNullable(byFile.get(path)),
            byFile.subMap(path + "/", path + "0").values().stream())
        .flatMap(Set::stream)
        .filter(key -> !text(key).equals(GONE) && get(key).made().isPresent())
        .toList();
  }

  private void index(String key) {
    if (byFile != null && !text(key).equals(GONE)) {
      byFile.computeIfAbsent(get(key).file(), _ -> new HashSet<>()).add(key);
    }
  }

  public void put(String key, LedgerEntry entry) {
    set(key, entry.stored());
  }

  public void remove(String key) {
    set(key, GONE);
  }

  private synchronized void set(String key, String text) {
    if (!text.equals(text(key))) {
      changed.put(key, text);
      changedByOwner.computeIfAbsent(ownerOf(key), _ -> new HashSet<>()).add(key);
      unwritten.add(key);
      index(key);
    }
  }

  /** Returns the lines that give these keys their present entries again. */
  public synchronized String linesOf(Collection<String> keys) {
    StringBuilder lines = new StringBuilder();
    keys.forEach(key -> lines.append(RecordLog.thing(key, text(key))));
    return lines.toString();
  }

  /** Applies lines, and returns those that take them back. */
  synchronized String amend(String lines) {
    Map<String, String> amended = lines(lines);
    inheritedSince(amended).forEach(key -> amended.put(key, GONE));
    String former = linesOf(amended.keySet());
    amended.forEach(this::set);
    unwritten.addAll(amended.keySet());
    return former;
  }

  /** Returns the entries that a write must add, to one of the hosts that share the ledger. */
  synchronized Map<String, String> beginWrite() {
    Map<String, String> texts = new LinkedHashMap<>();
    // If the write is cut short, an entry that moves to another key must not be gone from both.
    unwritten.stream()
        .sorted(Comparator.comparing(key -> text(key).equals(GONE)))
        .forEach(key -> texts.put(key, text(key)));
    unwritten.clear();
    return texts;
  }

  /** An entry that has changed meanwhile is written again: this write may have arrived last. */
  synchronized void endWrite(Map<String, String> texts, boolean succeeded) {
    texts.forEach((key, text) -> {
      if (!succeeded || !text.equals(text(key))) {
        unwritten.add(key);
      }
    });
  }

  /**
   * Returns the other keys that call a thing plumb's own, if it is not by these earlier entries.
   */
  private List<String> inheritedSince(Map<String, String> earlier) {
    Set<String> things =
        earlier.keySet().stream()
            .map(Ledger::thingOf)
            .collect(Collectors.toCollection(HashSet::new));
    earlier.forEach((key, text) -> {
      if (!text.equals(GONE) && LedgerEntry.read(text).made().isPresent()) {
        things.remove(thingOf(key));
      }
    });
    return things.stream()
        .flatMap(thing -> of(thing).entrySet().stream())
        .filter(
            entry -> entry.getValue().made().isPresent() && !earlier.containsKey(entry.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
