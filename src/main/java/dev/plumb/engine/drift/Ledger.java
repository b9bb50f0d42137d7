package dev.plumb.engine.drift;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of a host's record that lists who declares each thing, and whether plumb has made it. A
 * key is the thing's identity, a dot, and a digest of project, playbook and host. Thread-safe.
 */
public final class Ledger {
  private static final String KIND = " thing ";
  private static final String GONE = "-";

  /** Entries are parsed only when needed: a check in sync needs none. */
  private final NavigableMap<String, String> entries = new TreeMap<>();

  private final Set<String> unwritten = new LinkedHashSet<>();

  /** Reads the lines of things among those of a record. {@link RecordFile} finds damage. */
  Ledger(String record) {
    entries.putAll(lines(record));
    entries.values().removeIf(GONE::equals);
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
    return List.copyOf(entries.keySet());
  }

  /** Returns the entries of a thing by their keys. */
  public synchronized Map<String, LedgerEntry> of(String thing) {
    Map<String, LedgerEntry> found = new TreeMap<>();
    entries
        .subMap(thing + ".", thing + "/")
        .forEach((key, text) -> found.put(key, LedgerEntry.read(text)));
    return found;
  }

  synchronized void put(String key, LedgerEntry entry) {
    String text = entry.stored();
    if (!text.equals(entries.put(key, text))) {
      unwritten.add(key);
    }
  }

  public synchronized void remove(String key) {
    if (entries.remove(key) != null) {
      unwritten.add(key);
    }
  }

  /** Returns the lines that give these keys their present entries again. */
  public synchronized String linesOf(Collection<String> keys) {
    StringBuilder lines = new StringBuilder();
    keys.forEach(key -> lines.append(RecordFile.thing(key, entries.getOrDefault(key, GONE))));
    return lines.toString();
  }

  /** Applies lines, and returns those that take them back. */
  synchronized String amend(String lines) {
    Map<String, String> changed = lines(lines);
    String former = linesOf(changed.keySet());
    entries.putAll(changed);
    entries.values().removeIf(GONE::equals);
    unwritten.addAll(changed.keySet());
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
