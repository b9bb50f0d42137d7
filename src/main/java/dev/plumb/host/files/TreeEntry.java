package dev.plumb.host.files;

import dev.plumb.change.Change;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Samples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Something below a directory that is kept with {@code recurse}. */
public record TreeEntry(RemotePath path, FileEntry.Present entry) {

  public static Probe<List<TreeEntry>> probe(RemotePath directory) {
    return Probe.of(
        Command.of(
            "find",
            "-H",
            directory.value(),
            "-mindepth",
            "1",
            "-printf",
            "%y:%m:%U:%G:%u:%g:%p\\0"),
        TreeEntry::parse);
  }

  static Reading<List<TreeEntry>> parse(Exec.Exited find) {
    // A missing directory has nothing below it; an entry that vanished during the probe does not
    // exist either.
    boolean seenAll = FileErrors.reportsOnly(find, FileErrors.NO_ENTRY);
    if (!seenAll) {
      return Reading.unreadable("find could not read everything:\n" + find.err().strip());
    }
    List<TreeEntry> found = new ArrayList<>();
    for (String record : find.out().split("\0")) {
      String[] fields = record.split(":", 7);
      if (fields.length == 7) {
        FileAttributes attributes =
            new FileAttributes(
                new FileMode(Integer.parseInt(fields[1], 8)),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                fields[4],
                fields[5],
                1,
                0,
                0,
                0,
                0,
                0,
                0);
        FileEntry.Present entry =
            switch (fields[0]) {
              case "f" -> new FileEntry.Regular(attributes);
              case "d" -> new FileEntry.Directory(attributes);
              case "l" -> new FileEntry.Link("", attributes);
              default -> new FileEntry.Other("device, pipe or socket", attributes);
            };
        found.add(new TreeEntry(RemotePath.of(fields[6]), entry));
      }
    }
    return Reading.of(List.copyOf(found));
  }

  /**
   * The changes that give all of them the requested values: one for each property, without steps.
   */
  public static List<Change> changes(List<TreeEntry> all, Permissions access) {
    Map<String, List<String>> paths = new LinkedHashMap<>();
    Map<String, SortedSet<String>> reached = new HashMap<>();
    Function<TreeEntry, List<Change>> differences = differences(access);
    for (TreeEntry one : all) {
      for (Change change : differences.apply(one)) {
        paths.computeIfAbsent(change.property(), _ -> new ArrayList<>()).add(one.path.value());
        reached.computeIfAbsent(change.property(), _ -> new TreeSet<>()).add(change.after());
      }
    }
    List<Change> changes = new ArrayList<>();
    paths.forEach((property, differing) -> {
      Change counted =
          Change.of(
              property + " below",
              differing.size() + " of " + all.size() + " differ",
              String.join(" or ", reached.getOrDefault(property, new TreeSet<>())));
      String some = Samples.of(differing.stream().sorted().toList());
      changes.add(
          counted.describedAs(
              counted.property(), counted.before() + " (" + some + ")", counted.after()));
    });
    return changes;
  }

  public static List<TreeEntry> appliedTo(List<TreeEntry> all, Permissions access) {
    return all.stream().map(one -> new TreeEntry(one.path, access.appliedTo(one.entry))).toList();
  }

  /**
   * Returns what finds the changes of entries. Alike ones share them, so their steps are useless.
   */
  static Function<TreeEntry, List<Change>> differences(Permissions access) {
    Map<FileEntry, List<Change>> known = new HashMap<>();
    return one -> known.computeIfAbsent(one.entry, _ -> access.changes(one.path, one.entry));
  }
}
