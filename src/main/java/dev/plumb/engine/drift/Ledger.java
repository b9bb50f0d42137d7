package dev.plumb.engine.drift;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The part of a host's record that lists who declares each thing, and whether plumb has made it. A
 * key is the thing's identity, a dot, and a digest of project, playbook and host. Thread-safe.
 */
public final class Ledger {
  private static final String KIND = " thing ";
  private static final String GONE = "-";

  /** The entries that a record had. Each is parsed only when needed: a check in sync needs none. */
  static final class Stored {
    private final NavigableMap<String, String> entries;
    private final Map<String, List<String>> keysByOwner;

    /** The things of several owners, each of which may ask for all their entries. */
    private final Map<String, SortedMap<String, LedgerEntry>> common = new ConcurrentHashMap<>();

    /** Reads the lines of things among those of a record. {@link RecordFile} finds damage. */
    Stored(String record) {
      entries = new TreeMap<>(lines(record));
      keysByOwner = entries.keySet().stream().collect(Collectors.groupingBy(Ledger::ownerOf));
    }

    private SortedMap<String, LedgerEntry> of(String thing) {
      SortedMap<String, LedgerEntry> found = common.get(thing);
      if (found == null) {
        found = overlaid(new TreeMap<>(), entries, thing);
        if (found.size() > 1) {
          common.put(thing, found);
        }
      }
      return found;
    }
  }

  /** Other hosts may share it, so it never changes. */
  private final Stored stored;

  private final NavigableMap<String, String> changed = new TreeMap<>();
  private final Set<String> unwritten = new LinkedHashSet<>();

  Ledger(Stored stored) {
    this.stored = stored;
  }

  private static Map<String, String> lines(String record) {
    Map<String, String> found = new HashMap<>();
    for (int at = record.indexOf(KIND); at >= 0; at = record.indexOf(KIND, at + 1)) {
      int end = record.indexOf('\n', at);
      String[] words =
          record.substring(at + KIND.length(), end < 0 ? record.length() : end).split(" ");
      if (words.length == 2 && words[0].contains(".")) {
        found.put(words[0], words[1]);
      }
    }
    return found;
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

  public synchronized List<String> keysOf(List<String> owners) {
    return present(
        owners.stream()
            .flatMap(owner -> stored.keysByOwner.getOrDefault(owner, List.of()).stream())
            .toList(),
        changed.keySet().stream().filter(key -> owners.contains(ownerOf(key))).toList());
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
    return overlaid(stored.of(thing), changed, thing);
  }

  private static SortedMap<String, LedgerEntry> overlaid(
      SortedMap<String, LedgerEntry> base, NavigableMap<String, String> texts, String thing) {
    SortedMap<String, LedgerEntry> found = new TreeMap<>(base);
    texts
        .subMap(thing + ".", thing + "/")
        .forEach(
            (key, text) ->
                found.compute(key, (_, _) -> text.equals(GONE) ? null : LedgerEntry.read(text)));
    return found;
  }

  void put(String key, LedgerEntry entry) {
    set(key, entry.stored());
  }

  public void remove(String key) {
    set(key, GONE);
  }

  private synchronized void set(String key, String text) {
    if (!text.equals(text(key))) {
      changed.put(key, text);
      unwritten.add(key);
    }
  }

  /** Returns the lines that give these keys their present entries again. */
  public synchronized String linesOf(Collection<String> keys) {
    StringBuilder lines = new StringBuilder();
    keys.forEach(key -> lines.append(RecordFile.thing(key, text(key))));
    return lines.toString();
  }

  /** Applies lines, and returns those that take them back. */
  synchronized String amend(String lines) {
    Map<String, String> amended = lines(lines);
    String former = linesOf(amended.keySet());
    changed.putAll(amended);
    unwritten.addAll(amended.keySet());
    return former;
  }

  synchronized boolean hasUnwritten() {
    return !unwritten.isEmpty();
  }

  synchronized String unwritten() {
    return linesOf(unwritten);
  }

  synchronized void markWritten() {
    unwritten.clear();
  }
}
