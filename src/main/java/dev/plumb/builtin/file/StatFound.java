package dev.plumb.builtin.file;

import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.value.FoundFile;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What module {@code stat} finds.
 *
 * @param access one line of the letters r, w and x, then the path that a link leads to
 * @param details what {@link StatDetails} found
 */
record StatFound(
    FileEntry entry, Optional<String> digest, String access, Map<String, Value> details)
    implements FoundFile {

  @Override
  public Optional<Object> fileIdentity() {
    return entry.identity();
  }

  /** As Ansible's stat reports it. */
  Value toValue(String path) {
    return switch (entry) {
      case FileEntry.Missing _, FileEntry.Obstructed _ ->
          Value.map(Map.of("exists", Value.bool(false)));
      case FileEntry.Present present -> Value.map(toValue(path, present));
    };
  }

  private Map<String, Value> toValue(String path, FileEntry.Present present) {
    FileAttributes found = present.attributes();
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("exists", Value.bool(true));
    result.put("path", Value.text(path));
    result.put("mode", Value.text(found.mode().toString()));
    result.put("isreg", Value.bool(present instanceof FileEntry.Regular));
    result.put("isdir", Value.bool(present instanceof FileEntry.Directory));
    result.put("islnk", Value.bool(present instanceof FileEntry.Link));
    result.put("isblk", Value.bool(present.kind().equals("block device")));
    result.put("ischr", Value.bool(present.kind().equals("character device")));
    result.put("isfifo", Value.bool(present.kind().equals("pipe")));
    result.put("issock", Value.bool(present.kind().equals("socket")));
    result.put("uid", Value.number(found.uid()));
    result.put("gid", Value.number(found.gid()));
    result.put("pw_name", Value.text(found.ownerName()));
    result.put("gr_name", Value.text(found.groupName()));
    result.put("size", Value.number(found.size()));
    result.put("inode", Value.number(found.inode()));
    result.put("dev", Value.number(found.device()));
    result.put("nlink", Value.number(found.links()));
    result.put("atime", Value.number(found.accessed()));
    result.put("mtime", Value.number(found.modified()));
    result.put("ctime", Value.number(found.changed()));
    result.putAll(FileAttributes.modeBits(found.mode()));
    String[] lines = access.split("\n", 2);
    result.put("readable", Value.bool(lines[0].contains("r")));
    result.put("writeable", Value.bool(lines[0].contains("w")));
    result.put("executable", Value.bool(lines[0].contains("x")));
    if (present instanceof FileEntry.Link(String target, FileAttributes _)) {
      result.put("lnk_target", Value.text(target));
      result.put("lnk_source", Value.text(lines[lines.length - 1].stripTrailing()));
    }
    if (present instanceof FileEntry.Regular) {
      digest.ifPresent(digits -> result.put("checksum", Value.text(digits)));
    }
    result.putAll(details);
    return result;
  }
}
