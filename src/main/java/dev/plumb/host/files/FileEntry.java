package dev.plumb.host.files;

import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The state of a path. */
public sealed interface FileEntry {

  /** Nothing, though its folder may be there. */
  record Missing() implements FileEntry {}

  /** Nothing, and nothing can be made there: a part of the path before it is no folder. */
  record Obstructed() implements FileEntry {}

  /** Something. */
  sealed interface Present extends FileEntry {
    FileAttributes attributes();

    Present with(FileAttributes changed);

    /** The word for it: {@code "file"}. */
    String kind();
  }

  /** A regular file. */
  record Regular(FileAttributes attributes) implements Present {
    @Override
    public Regular with(FileAttributes changed) {
      return new Regular(changed);
    }

    @Override
    public String kind() {
      return "file";
    }
  }

  /** A directory. */
  record Directory(FileAttributes attributes) implements Present {
    @Override
    public Directory with(FileAttributes changed) {
      return new Directory(changed);
    }

    @Override
    public String kind() {
      return "directory";
    }
  }

  /** A symbolic link; only found when links are not followed. */
  record Link(String target, FileAttributes attributes) implements Present {
    @Override
    public Link with(FileAttributes changed) {
      return new Link(target, changed);
    }

    @Override
    public String kind() {
      return "link to " + target;
    }
  }

  /** A device, a pipe or a socket. */
  record Other(String kind, FileAttributes attributes) implements Present {
    @Override
    public Other with(FileAttributes changed) {
      return new Other(kind, changed);
    }
  }

  /**
   * Returns the entry for {@link Findings}.
   *
   * @param content stands for the content of a regular file
   */
  default Findings.Entry finding(Object content) {
    if (!(this instanceof Present present)) {
      return Findings.Entry.MISSING;
    }
    FileAttributes found = present.attributes();
    Object permissions = List.of(found.mode(), found.ownerName(), found.groupName());
    return switch (present) {
      case Regular _ -> new Findings.Entry(Findings.Type.FILE, permissions, content);
      case Directory _ -> new Findings.Entry(Findings.Type.DIRECTORY, permissions, "");
      case Link link -> new Findings.Entry(Findings.Type.LINK, permissions, link.target());
      case Other _ -> new Findings.Entry(Findings.Type.OTHER, permissions, "");
    };
  }

  /** Returns a new directory if the entry is missing and earlier tasks provide one at its path. */
  default FileEntry orProvidedDirectory(RemotePath path, EarlierTasks earlier) {
    return this instanceof Missing && earlier.provideDirectory(path)
        ? new Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER))
        : this;
  }

  /** Returns the device and inode of a regular file that exists already. */
  default Optional<Object> identity() {
    return this instanceof Regular(FileAttributes found) && found.inode() != 0
        ? Optional.of(List.of(found.device(), found.inode()))
        : Optional.empty();
  }

  /** The entry in words, for messages. */
  default String describe() {
    return switch (this) {
      case Missing _, Obstructed _ -> "absent";
      case Present present -> present.kind();
    };
  }

  /** Returns what a task registers of a file. */
  default Map<String, Value> result(RemotePath path) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("path", Value.text(path.value()));
    result.put("dest", Value.text(path.value()));
    result.put("state", Value.text(describe().split(" ", 2)[0]));
    if (this instanceof Present present) {
      FileAttributes found = present.attributes();
      // As in Ansible, with a zero also before a digit for the set-id bits.
      String bits = Integer.toOctalString(found.mode().bits());
      result.put("mode", Value.text("0" + "0".repeat(Math.max(0, 3 - bits.length())) + bits));
      result.put("owner", Value.text(found.ownerName()));
      result.put("group", Value.text(found.groupName()));
      result.put("uid", Value.number(found.uid()));
      result.put("gid", Value.number(found.gid()));
      result.put("size", Value.number(found.size()));
    }
    return result;
  }

  // A name cannot hold a colon, and the path comes last, so the record can be taken apart whatever
  // the path holds. %f is type and mode as one number, the same in every version of stat.
  String STAT_FORMAT = "--printf=%f:%u:%g:%h:%i:%d:%s:%X:%Y:%Z:%U:%G:%N:%n\\0";

  /** Whether something exists at the path; a link that leads nowhere does not count. */
  static Probe<Boolean> exists(RemotePath path) {
    return probeFollowingLinks(path.value()).map(entry -> entry instanceof Present);
  }

  /** Reads the path itself. Any number of these are one process on the host. */
  static Probe<FileEntry> probe(String path) {
    return ask(List.of("stat", STAT_FORMAT, "--"), path);
  }

  /** Reads the target of a link at the path. */
  static Probe<FileEntry> probeFollowingLinks(String path) {
    return ask(List.of("stat", "-L", STAT_FORMAT, "--"), path);
  }

  private static Probe<FileEntry> ask(List<String> stat, String path) {
    Command question = Command.ofMergeable(stat, path).withEnvironment(FileErrors.OF_STAT);
    return Probe.of(question, answer -> parse(path, answer));
  }

  static Reading<FileEntry> parse(String path, Exec.Exited stat) {
    String told = stat.err().strip();
    if (FileErrors.isMissing(stat)) {
      return Reading.of(
          FileErrors.failedWith(stat, FileErrors.NO_DIRECTORY) ? new Obstructed() : new Missing());
    }
    String[] fields = stat.out().split(":", 13);
    if (!stat.succeeded() || fields.length < 13) {
      return Reading.unreadable(
          "stat could not read " + path + ": " + (told.isEmpty() ? stat.out() : told));
    }
    int type = Integer.parseInt(fields[0], 16);
    FileAttributes attributes =
        new FileAttributes(
            new FileMode(type & 07777),
            Long.parseLong(fields[1]),
            Long.parseLong(fields[2]),
            fields[10],
            fields[11],
            Long.parseLong(fields[3]),
            Long.parseLong(fields[4]),
            Long.parseLong(fields[5]),
            Long.parseLong(fields[6]),
            Long.parseLong(fields[7]),
            Long.parseLong(fields[8]),
            Long.parseLong(fields[9]));
    return Reading.of(
        switch (type & 0170000) {
          case 0100000 -> new Regular(attributes);
          case 0040000 -> new Directory(attributes);
          case 0120000 ->
              new Link(LinkTarget.read(path, fields[12], attributes.size()), attributes);
          case 0060000 -> new Other("block device", attributes);
          case 0020000 -> new Other("character device", attributes);
          case 0010000 -> new Other("pipe", attributes);
          case 0140000 -> new Other("socket", attributes);
          default -> new Other("unknown kind", attributes);
        });
  }
}
