package dev.plumb.restore;

import dev.plumb.module.internal.ChangeWords;
import dev.plumb.value.FileMode;

/**
 * What is at a path, as an undo compares and restores it. Empty strings are not known.
 *
 * @param mode with the bits of the type; 0 if nothing is there
 * @param owner the numbers of user and group
 * @param content the digest of a file, or the target of a link
 * @param extended attributes of chattr, access control list, capabilities and SELinux label
 * @param copy the path of a file's saved content
 */
public record FileState(int mode, String owner, String content, String extended, String copy) {
  public static final FileState MISSING = new FileState(0, "", "", "", "");

  /** Adds what a line of describe.sh or its callers states. */
  public FileState with(String line) {
    String text = line.substring(2);
    return switch (line.charAt(0)) {
      case 'S' -> {
        String[] words = text.split(" ");
        yield new FileState(
            Integer.parseInt(words[0], 16),
            Long.parseLong(words[1]) + ":" + Long.parseLong(words[2]),
            content,
            extended,
            copy);
      }
      case 'D', 'L' -> new FileState(mode, owner, text, extended, copy);
      case 'C' -> new FileState(mode, owner, content, extended, text);
      case 'X' -> {
        // The file system sets the other attributes itself.
        int end = text.indexOf('|');
        yield new FileState(
            mode,
            owner,
            content,
            text.substring(0, end).replaceAll("[^aAcCdDijsStTu]", "")
                + text.substring(end).replace(",|", "|"),
            copy);
      }
      default -> throw new IllegalArgumentException("must describe a file: " + line);
    };
  }

  /** Takes what is not known from another description of the same entry. */
  public FileState or(FileState other) {
    return !type().equals(other.type())
        ? this
        : new FileState(
            mode,
            owner,
            content.isEmpty() ? other.content : content,
            extended.isEmpty() ? other.extended : extended,
            copy.isEmpty() ? other.copy : copy);
  }

  public String type() {
    return switch (mode & 0170000) {
      case 0 -> ChangeWords.ABSENT;
      case 0100000 -> "file";
      case 0040000 -> "directory";
      case 0120000 -> "link";
      default -> "special file";
    };
  }

  public boolean isFile() {
    return type().equals("file");
  }

  public boolean isDirectory() {
    return type().equals("directory");
  }

  public boolean isSpecial() {
    return type().equals("special file");
  }

  /** Returns whether both agree in all that is known of both. */
  public boolean matches(FileState other) {
    return mode == other.mode
        && owner.equals(other.owner)
        && agree(content, other.content)
        && agree(extended, other.extended);
  }

  /** As {@link #matches}, for the type and the content alone. */
  public boolean hasContentOf(FileState other) {
    return type().equals(other.type()) && agree(content, other.content);
  }

  static boolean agree(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }

  FileMode permissions() {
    return new FileMode(mode & 07777);
  }

  String flags() {
    return extended(0);
  }

  String acl() {
    return extended(1);
  }

  String label() {
    return extended(3);
  }

  boolean isPrivileged() {
    return isFile() && ((mode & 06000) != 0 || !extended(2).isEmpty());
  }

  private String extended(int part) {
    return extended.isEmpty() ? "" : extended.split("\\|", -1)[part];
  }
}
