package dev.plumb.builtin.facts;

import dev.plumb.host.text.MountEntry;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code mount-details.sh} prints about file systems.
 *
 * @param usage sizes by mount point; missing for a file system that did not answer in time
 * @param uuids by device
 */
record MountDetails(Map<String, Value.Entries> usage, Map<String, String> uuids) {

  static MountDetails of(FactSections host) {
    Map<String, Value.Entries> usage = new HashMap<>();
    for (String line : host.of("usage")) {
      String[] words = line.split(" ", 6);
      if (words.length == 6) {
        long[] numbers =
            Stream.of(words).limit(5).mapToLong(word -> FactSections.number(word, 0)).toArray();
        usage.put(words[5], usage(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]));
      }
    }
    Map<String, String> uuids = new HashMap<>();
    host.of("uuids").stream()
        .map(FactSections::words)
        .filter(words -> words.size() == 2)
        .forEach(words -> uuids.put(words.getFirst(), words.getLast()));
    return new MountDetails(usage, uuids);
  }

  private static Value.Entries usage(
      long blockSize, long blocks, long freeBlocks, long inodes, long freeInodes) {
    return Value.object(
        "block_size",
        blockSize,
        "block_total",
        blocks,
        "block_available",
        freeBlocks,
        "block_used",
        blocks - freeBlocks,
        "size_total",
        blockSize * blocks,
        "size_available",
        blockSize * freeBlocks,
        "inode_total",
        inodes,
        "inode_available",
        freeInodes,
        "inode_used",
        inodes - freeInodes);
  }

  /**
   * Returns the facts of a mount.
   *
   * @param noUuid the value for a device without a UUID
   */
  Value.Entries describe(MountEntry entry, Value noUuid) {
    Value uuid =
        entry.source().startsWith("UUID=")
            ? Value.text(entry.source().substring(5))
            : Optional.ofNullable(uuids.get(entry.source())).<Value>map(Value::text).orElse(noUuid);
    return Value.object(
            "device",
            entry.source(),
            "mount",
            entry.path(),
            "fstype",
            entry.type(),
            "options",
            entry.options(),
            "dump",
            FactSections.number(entry.dump(), 0),
            "passno",
            FactSections.number(entry.passno(), 0),
            "uuid",
            uuid)
        .overriddenBy(usage.getOrDefault(entry.path(), Value.Entries.EMPTY));
  }
}
