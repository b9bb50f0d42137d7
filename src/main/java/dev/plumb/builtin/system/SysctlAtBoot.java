package dev.plumb.builtin.system;

import dev.plumb.host.files.TextFile;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files from which systemd sets kernel parameters when a host boots; see sysctl.d(5). It reads
 * /etc/sysctl.conf only through a link among them, which Debian 13 no longer has.
 *
 * @param applies whether the host has systemd-sysctl, and the task's file is meant for it
 * @param files in the order of the precedence of their directories
 */
record SysctlAtBoot(boolean applies, List<SysctlAtBoot.File> files) {

  static final SysctlAtBoot IRRELEVANT = new SysctlAtBoot(false, List.of());

  /**
   * A file of a directory sysctl.d.
   *
   * @param isOfTask whether it is the task's file, or a link to it
   */
  record File(RemotePath path, boolean isOfTask, Bytes content) {

    String name() {
      return nameOf(path);
    }
  }

  /** A value, and the file that sets it. */
  record Setting(String value, RemotePath file) {}

  private static final ShellScript QUERY =
      ShellScript.of(SysctlAtBoot.class, "sysctl-at-boot-query.sh");

  SysctlAtBoot {
    files = List.copyOf(files);
  }

  static Probe<SysctlAtBoot> probe(RemotePath fileOfTask) {
    return Probe.of(QUERY.command(fileOfTask.value()), SysctlAtBoot::parse);
  }

  private static Reading<SysctlAtBoot> parse(Exec.Exited answer) {
    String[] fields = answer.out().split("\0", -1);
    if (answer.succeeded() && fields.length == 1) {
      return Reading.of(IRRELEVANT);
    }
    if (!answer.succeeded() || fields.length % 3 != 2) {
      return Reading.unreadable(
          "The files in the directories sysctl.d could not be read: "
              + (answer.succeeded() ? "one contains a NUL character" : answer.err().strip()));
    }
    List<File> files = new ArrayList<>();
    for (int i = 1; i + 2 < fields.length; i += 3) {
      files.add(
          new File(RemotePath.of(fields[i]), !fields[i + 1].isEmpty(), Bytes.utf8(fields[i + 2])));
    }
    return Reading.of(new SysctlAtBoot(true, files));
  }

  /**
   * Returns the file that repeats the lines of a task's file that would have no effect. It sorts
   * after the numbered ones. Each file has its own, so that a task for another leaves it alone.
   */
  static RemotePath dropIn(RemotePath fileOfTask) {
    return RemotePath.of("/etc/sysctl.d/zz-plumb-" + nameOf(fileOfTask));
  }

  private static String nameOf(RemotePath path) {
    return path.value().substring(path.value().lastIndexOf('/') + 1);
  }

  TextFile text(RemotePath path) {
    return files.stream()
        .filter(file -> file.path().equals(path))
        .<TextFile>map(file -> new TextFile.Present(file.content()))
        .findFirst()
        .orElseGet(TextFile.Missing::new);
  }

  /** Returns the files after one of them was written. */
  SysctlAtBoot with(RemotePath path, boolean isOfTask, Bytes content) {
    List<File> all = new ArrayList<>();
    for (File file : files) {
      boolean same = file.path().equals(path) || (isOfTask && file.isOfTask());
      all.add(same ? new File(file.path(), file.isOfTask(), content) : file);
    }
    if (text(path) instanceof TextFile.Missing && path.parent().value().endsWith("/sysctl.d")) {
      all.addFirst(new File(path, isOfTask, content));
    }
    return new SysctlAtBoot(applies, all);
  }

  /** Returns the last setting of a parameter. Patterns never override one with its full name. */
  Optional<Setting> setting(SysctlKey key) {
    SortedMap<String, File> byName = new TreeMap<>();
    files.forEach(file -> byName.putIfAbsent(file.name(), file));
    Optional<Setting> last = Optional.empty();
    for (File file : byName.values()) {
      for (String line : file.content().lines()) {
        Optional<String> value = key.valueIn(line);
        if (value.isPresent()) {
          last = Optional.of(new Setting(value.get(), file.path()));
        }
      }
    }
    return last;
  }
}
