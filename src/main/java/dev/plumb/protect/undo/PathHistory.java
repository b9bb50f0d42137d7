package dev.plumb.protect.undo;

import dev.plumb.restore.FileState;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.UndoScope;
import dev.plumb.value.RemotePath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The first and the last state of each path in a log. */
final class PathHistory {
  private final String directory;
  private final NavigableMap<String, Entry> entries = new TreeMap<>();
  private final Set<String> trees = new HashSet<>();
  private final Set<String> secret = new HashSet<>();
  private final Set<String> edited = new TreeSet<>();
  private final Map<String, String> lost = new TreeMap<>();

  private final Map<String, FileState> section = new LinkedHashMap<>();
  private final Map<String, String> problems = new HashMap<>();
  private final Map<String, String> digests = new HashMap<>();
  private final Set<String> described = new HashSet<>();
  private String path = "";
  private boolean isAfter;

  /**
   * @param isOpen whether a change has begun whose result is not noted
   */
  private record Entry(
      UndoLog.Position position, FileState before, FileState after, boolean isOpen) {}

  PathHistory(String directory) {
    this.directory = directory;
  }

  /** Discards a section that was cut off. If it saved the former state, no step has followed. */
  void begin(boolean after) {
    isAfter = after;
    section.clear();
    problems.clear();
    digests.clear();
    described.clear();
  }

  void add(String line, Supplier<UndoLog.Position> position) {
    switch (line.charAt(0)) {
      case 'A' -> begin(true);
      case 'E' -> {
        section.forEach((name, state) -> end(name, state, position.get()));
        begin(false);
      }
      case 'P' -> {
        path = RemotePath.of(line.substring(2)).value();
        section.putIfAbsent(path, FileState.MISSING);
      }
      case 'M' -> described.add(path);
      case 'T' -> trees.add(path);
      case 'H' -> secret.add(path);
      case '!' -> problems.put(path, line.substring(2));
      case 'S', 'L', 'X', 'C' -> {
        section.computeIfPresent(path, (_, state) -> state.with(line));
        if (line.startsWith("S")) {
          described.add(path);
        }
      }
      // sha256sum begins a line so if it has doubled the backslashes of the name.
      case '\\' -> digests.put(line.substring(67).replace("\\\\", "\\"), line.substring(1, 65));
      default -> digests.put(line.substring(66), line.substring(0, 64));
    }
  }

  private void end(String name, FileState noted, UndoLog.Position position) {
    Entry old = entries.get(name);
    String digest = digests.get(isAfter ? name : noted.copy());
    FileState state =
        digest == null
            ? noted
            : noted
                .with("D " + digest)
                .with("C " + (isAfter ? "" : directory + "/" + noted.copy()));
    boolean isEdited = old != null && !isAfter && !old.isOpen() && !state.hasContentOf(old.after());
    if (problems.containsKey(name)
        && (old == null
            || isEdited
            || state.isDirectory()
            || (old.before().isFile() && old.before().copy().isEmpty()))) {
      lost.put(name, problems.get(name));
    }
    if (!described.contains(name)) {
      return;
    }
    if (isEdited) {
      // The first state lacks what somebody else has done since.
      edited.add(name);
      entries.put(name, new Entry(position, state, FileState.MISSING, true));
    } else if (old != null) {
      entries.put(
          name,
          isAfter
              ? new Entry(old.position(), old.before(), state.or(old.after()), false)
              : new Entry(old.position(), old.before().or(state), old.after(), true));
    } else if (!isAfter) {
      entries.put(name, new Entry(position, state, FileState.MISSING, true));
    } else if (parents(name).anyMatch(trees::contains)) {
      entries.put(name, new Entry(position, FileState.MISSING, state, false));
    }
  }

  static Stream<String> parents(String path) {
    return Stream.iterate(
            path, each -> !each.isEmpty(), each -> each.substring(0, each.lastIndexOf('/')))
        .skip(1);
  }

  /** Returns the paths that existed, and that the run has changed without a copy. */
  List<String> unsaved() {
    return lost.keySet().stream()
        .filter(name -> !entries.containsKey(name) || entries.get(name).before().mode() != 0)
        .toList();
  }

  /** Adds the paths that differ from their first state, and describes those that cannot return. */
  void collect(Set<String> written, boolean diff, List<UndoLog.Item> items, Set<String> stays) {
    entries.forEach((name, entry) -> {
      if (lost.containsKey(name) || (!entry.isOpen() && entry.after().matches(entry.before()))) {
        return;
      }
      if (entry.before().isSpecial()) {
        stays.add(name + ", a special file");
      } else if (parents(name).noneMatch(lost::containsKey) || entry.before().mode() != 0) {
        items.add(
            new UndoLog.Item(
                entry.position(),
                new FormerFile(
                    name,
                    entry.before(),
                    Optional.of(entry.after()).filter(_ -> !entry.isOpen()),
                    written,
                    Set.of(),
                    diff && !secret.contains(name),
                    Optional.empty()),
                secret.contains(name)));
      }
    });
    edited.forEach(name -> stays.add(UndoLog.editedMeanwhile(name)));
    lost.forEach((name, why) ->
        stays.add(
            name
                + switch (why) {
                  case "size" ->
                      ", which exceeded the limit of "
                          + (UndoSpace.MAX_BYTES >> 20)
                          + " MiB for the removals of a run";
                  case "entries" ->
                      ", which has more than "
                          + UndoScope.MAX_ENTRIES
                          + " entries, or control characters in a name";
                  case "space" -> ", for whose copy the disk had no room";
                  default ->
                      ", which could not be read safely, or has control characters in its name";
                }));
  }
}
