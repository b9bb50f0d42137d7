package dev.plumb.builtin.disk;

import dev.plumb.host.text.MountEntry;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lines of fstab that belong to a task. All other lines are kept byte for byte.
 *
 * @param realPath the mount point without symbolic links, which a line can have as well
 */
record Fstab(Bytes text, MountModule.Spec spec, String realPath) {

  List<MountEntry> entries() {
    return text.lines().stream().flatMap(line -> own(line).stream()).toList();
  }

  /** Returns the text with this entry in place of the task's lines, or without them. */
  Bytes with(Optional<MountEntry> entry) {
    if (entries().stream()
        .map(Fstab::withoutPath)
        .toList()
        .equals(entry.stream().map(Fstab::withoutPath).toList())) {
      return text;
    }
    List<String> lines = new ArrayList<>(text.lines());
    int first = (int) lines.stream().takeWhile(line -> own(line).isEmpty()).count();
    lines.removeIf(line -> own(line).isPresent());
    entry.ifPresent(added -> lines.add(first, Bytes.line(added.line())));
    return Bytes.ofLines(lines);
  }

  private static List<String> withoutPath(MountEntry entry) {
    return List.of(entry.source(), entry.type(), entry.options(), entry.dump(), entry.passno());
  }

  private Optional<MountEntry> own(String line) {
    return MountEntry.parse(Bytes.ofLines(List.of(line)).utf8()).filter(this::isOwn);
  }

  private boolean isOwn(MountEntry entry) {
    String path = entry.path().replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    if (spec.path().word().isEmpty()) {
      return path.equals(spec.path().toString()) || path.equals(realPath);
    }
    // Swap areas share their word, so the device identifies one.
    return spec.src()
        .map(src -> entry.source().equals(src) && path.matches("none|swap"))
        .orElse(path.equals(spec.path().toString()));
  }
}
