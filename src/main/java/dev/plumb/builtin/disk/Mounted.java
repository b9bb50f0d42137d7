package dev.plumb.builtin.disk;

import dev.plumb.host.text.MountEntry;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the kernel has at a mount point.
 *
 * @param realPath the mount point without symbolic links
 * @param stack the file systems there; the last one hides the others
 */
record Mounted(String realPath, Source source, List<MountEntry> stack) {

  /** The host's verdict on whether the visible file system is the task's. */
  enum Source {
    SAME,
    OTHER,
    UNKNOWN
  }

  private static final ShellScript QUERY = ShellScript.of(Mounted.class, "mount-query.sh");

  /** The flags that the kernel lists, each with the option that clears it. */
  private static final Map<String, String> FLAGS =
      Map.of(
          "ro",
          "rw",
          "noexec",
          "exec",
          "nosuid",
          "suid",
          "nodev",
          "dev",
          "noatime",
          "atime",
          "nodiratime",
          "diratime",
          "nosymfollow",
          "symfollow");

  static Probe<Mounted> probe(RemotePath path, String source, boolean bind) {
    return Probe.output(QUERY.command(path.value(), source, bind ? "bind" : ""))
        .map(Mounted::parse);
  }

  private static Mounted parse(String printed) {
    List<String> lines = printed.lines().toList();
    String path = lines.getFirst();
    return new Mounted(
        path,
        Source.valueOf(lines.get(1)),
        MountEntry.parseAll(lines.subList(2, lines.size())).stream()
            .filter(entry -> entry.path().equals(path))
            .toList());
  }

  /**
   * Returns whether another file system must make way. The host compares devices and directories;
   * other sources have only names, which count until fstab has the desired ones.
   */
  boolean hasOtherSource(MountEntry desired, Optional<MountEntry> listed) {
    MountEntry top = stack.getLast();
    if (source != Source.UNKNOWN) {
      return source == Source.OTHER;
    }
    if (listed
        .filter(old -> old.source().equals(desired.source()) && old.type().equals(desired.type()))
        .isPresent()) {
      return false;
    }
    if (isRemote(top) && isRemote(desired)) {
      return !top.source().replaceAll("/+$", "").equals(desired.source().replaceAll("/+$", ""));
    }
    // The name of a tmpfs means nothing, and a new mount would lose its content.
    return listed.isPresent()
        && !top.type().equals("autofs")
        && !top.source().equals(desired.source())
        && (desired.source().matches(".*[/=:].*") || !top.type().equals(desired.type()));
  }

  /** Returns what a remount does not take from an edited entry, if the file system stays. */
  Optional<String> kept(MountEntry desired, MountEntry listed) {
    if (stack.isEmpty() || isRemote(desired) || hasOtherSource(desired, Optional.of(listed))) {
      return Optional.empty();
    }
    MountEntry top = stack.getLast();
    if (top.type().equals(listed.type())
        && !desired.type().matches("auto|none|" + Pattern.quote(top.type()))) {
      return Optional.of("type");
    }
    if (source == Source.UNKNOWN
        && top.source().equals(listed.source())
        && !top.source().equals(desired.source())) {
      return Optional.of("source");
    }
    List<String> dropped = new ArrayList<>(settings(listed));
    dropped.removeAll(settings(desired));
    dropped.retainAll(settings(top));
    return dropped.stream().findFirst().map(name -> "option " + name);
  }

  /** Returns the names of the options that have a value. */
  private static List<String> settings(MountEntry entry) {
    return Stream.of(entry.options().split(","))
        .filter(option -> option.contains("="))
        .map(option -> option.substring(0, option.indexOf('=')))
        .toList();
  }

  static boolean isRemote(MountEntry entry) {
    return entry.source().contains(":/") || entry.source().startsWith("//");
  }

  /** Returns the flags among the options that the visible file system lacks. */
  List<String> lacks(String options) {
    MountEntry top = stack.getLast();
    if (top.type().equals("autofs")) {
      return List.of();
    }
    List<String> actual = List.of(top.options().split(","));
    List<String> desired =
        Stream.of(options.split(","))
            .flatMap(option ->
                switch (option) {
                  case "user", "users" -> Stream.of("noexec", "nosuid", "nodev");
                  case "owner", "group" -> Stream.of("nosuid", "nodev");
                  case "relatime", "strictatime" -> Stream.of("atime");
                  default -> Stream.of(option);
                })
            .toList();
    List<String> lacking = new ArrayList<>();
    new TreeMap<>(FLAGS)
        .forEach((set, clear) -> {
          int order = desired.lastIndexOf(set) - desired.lastIndexOf(clear);
          if (order != 0 && (order > 0) != actual.contains(set)) {
            lacking.add(order > 0 ? set : clear);
          }
        });
    if (top.type().matches("iso9660|squashfs|erofs|cramfs")) {
      lacking.remove("rw");
    }
    return lacking;
  }
}
