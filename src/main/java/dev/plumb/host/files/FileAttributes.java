package dev.plumb.host.files;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.FileMode;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The output of stat for the entry at a path. Times are seconds since 1970, sizes bytes.
 *
 * @param owner the user's name, or {@code UNKNOWN} when the host has no name for the number
 * @param group the group's name, or {@code UNKNOWN}
 */
public record FileAttributes(
    FileMode mode,
    long uid,
    long gid,
    String owner,
    String group,
    long links,
    long inode,
    long device,
    long size,
    long accessed,
    long modified,
    long changed) {

  /** Of something that is about to be made: what was not asked for is anyone's guess. */
  public static FileAttributes ofNewFile(FileMode mode) {
    return new FileAttributes(mode, 0, 0, "root", "root", 1, 0, 0, 0, 0, 0, 0);
  }

  /** Returns the bits of a mode as the modules stat and find report them. */
  public static Map<String, Value> modeBits(FileMode mode) {
    Map<String, Value> bits = new LinkedHashMap<>();
    List<String> names =
        List.of("rusr", "wusr", "xusr", "rgrp", "wgrp", "xgrp", "roth", "woth", "xoth");
    for (int i = 0; i < names.size(); i++) {
      bits.put(names.get(i), Value.bool((mode.bits() & (0400 >> i)) != 0));
    }
    bits.put("isuid", Value.bool((mode.bits() & 04000) != 0));
    bits.put("isgid", Value.bool((mode.bits() & 02000) != 0));
    return bits;
  }

  boolean ownedBy(UserName user) {
    return user.value().equals(owner) || user.value().equals(Long.toString(uid));
  }

  boolean hasGroup(UserName name) {
    return name.value().equals(group) || name.value().equals(Long.toString(gid));
  }

  /** The owner for people. */
  public String ownerName() {
    return owner.equals("UNKNOWN") ? Long.toString(uid) : owner;
  }

  /** The group for people. */
  public String groupName() {
    return group.equals("UNKNOWN") ? Long.toString(gid) : group;
  }

  FileAttributes withMode(FileMode to) {
    return new FileAttributes(
        to, uid, gid, owner, group, links, inode, device, size, accessed, modified, changed);
  }

  FileAttributes withOwner(String to) {
    return new FileAttributes(
        mode, uid, gid, to, group, links, inode, device, size, accessed, modified, changed);
  }

  FileAttributes withGroup(String to) {
    return new FileAttributes(
        mode, uid, gid, owner, to, links, inode, device, size, accessed, modified, changed);
  }

  /**
   * Returns seconds with a fraction, as stat or find print them in any locale, as Python's float.
   */
  public static Value exactTime(String printed) {
    BigDecimal seconds = BigDecimal.valueOf(Double.parseDouble(printed.replace(',', '.')));
    return new Value.Num(seconds.setScale(Math.max(1, seconds.scale())), Place.NONE);
  }
}
