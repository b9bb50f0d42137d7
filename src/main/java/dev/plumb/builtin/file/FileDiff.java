package dev.plumb.builtin.file;

import dev.plumb.host.files.FileEntry;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code diff} that module {@code file} returns in Ansible content. */
final class FileDiff {

  private static final Map<String, String> NAMES = Map.of("uid", "owner", "gid", "group");

  private final Map<String, Object> was = new LinkedHashMap<>();
  private final Map<String, Object> now = new LinkedHashMap<>();

  private FileDiff() {}

  /** Returns the path and the properties that differ, by Ansible's names. */
  static Value of(FileSpec spec, FileFound before, FileFound after) {
    FileDiff diff = new FileDiff();
    List.of(diff.was, diff.now).forEach(side -> side.put("path", spec.path().value()));
    Map<String, Value> first = before.entry().result(spec.path());
    Map<String, Value> second = after.entry().result(spec.path());
    for (String key : List.of("state", "uid", "gid", "mode")) {
      if (first.containsKey(key) && second.containsKey(key)) {
        diff.add(NAMES.getOrDefault(key, key), first.get(key), second.get(key));
      }
    }
    if (before.entry() instanceof FileEntry.Link old
        && after.entry() instanceof FileEntry.Link made) {
      diff.add("src", old.target(), made.target());
    }
    if (before.entry() instanceof FileEntry.Present old
        && after.entry() instanceof FileEntry.Present made) {
      for (FileTime.Fixed time : before.unsetTimes()) {
        long seconds = time.of(made);
        // Only the host knows its time zone, so a check has no seconds for the new time.
        diff.add(
            time.modification() ? "mtime" : "atime",
            time.of(old),
            seconds == time.of(old) ? time.time().toString() : seconds);
      }
    }
    return Value.object("before", diff.was, "after", diff.now);
  }

  private void add(String name, Object before, Object after) {
    if (!before.equals(after)) {
      was.put(name, before);
      now.put(name, after);
    }
  }
}
