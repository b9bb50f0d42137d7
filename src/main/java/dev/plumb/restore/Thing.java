package dev.plumb.restore;

import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Something on a host, in one state. Hosts store it, so kinds and addresses are a stored format.
 *
 * @param module the one that is its {@link Restorer}; empty for a path, and if it has none
 * @param name for people
 * @param file its own path, or the file that contains it; empty if there is none
 * @param address with its kind and file, what identifies it
 * @param value its state: {@link #ABSENT}, {@link #UNKNOWN}, or text that only its module reads
 * @param detail what else its module needs
 */
public record Thing(
    String module,
    String kind,
    String name,
    String file,
    List<String> address,
    String value,
    String detail) {
  public static final String ABSENT = "";
  public static final String PRESENT = "present";
  public static final String UNKNOWN = "?";

  public static final String PATH = "path";
  public static final String HOME = "home";
  public static final String LINE = "line";
  public static final String MEMBERSHIP = "membership of";

  public static final String POSTGRES_GRANT = "PostgreSQL grant";

  /** A record has neither a module nor a value for it. Its address has the packets it matches. */
  public static final String UFW_RULE = "ufw rule";

  /** Its address has the user, the marker above it, and its text. */
  public static final String CRONTAB_LINE = "crontab line";

  /** The detail of an account whose number another one has too. */
  public static final String SHARED_NUMBER = "shared";

  private static final Pattern ACCESS_KIND =
      Pattern.compile(
          "(.* )?(user|role|account|authorized keys?)|"
              + MEMBERSHIP
              + "|htpasswd entry|"
              + POSTGRES_GRANT);
  private static final Pattern ACCESS_FILE =
      Pattern.compile(
          "(?s).*/(sudoers(\\.d/.*)?|doas\\.conf|authorized_(keys|principals).*|\\.?htpasswd|pg_hba\\.conf|polkit-1/rules\\.d/.*)");

  /** Returns a thing that its name identifies. */
  public static Thing named(String module, String kind, Object name, boolean exists) {
    return new Thing(
        module, kind, name.toString(), "", List.of(name.toString()), presence(exists), "");
  }

  /** Returns a line of a file. Its value is how often the text has it. */
  public static Thing line(RemotePath file, String line, String text) {
    long count = text.lines().filter(line::equals).count();
    return new Thing(
        "lineinfile",
        LINE,
        line,
        file.value(),
        List.of(line),
        count == 0 ? ABSENT : Long.toString(count),
        "");
  }

  public static String presence(boolean exists) {
    return exists ? PRESENT : ABSENT;
  }

  public String id() {
    return Bytes.utf8(kind + "\0" + file + "\0" + String.join("\0", address))
        .sha256()
        .hex()
        .substring(0, 20);
  }

  public boolean isAbsent() {
    return value.isEmpty();
  }

  public boolean isPath() {
    return kind.equals(PATH);
  }

  /** Returns whether it is a part of a file. */
  public boolean isInFile() {
    return !file.isEmpty() && !isPath();
  }

  /**
   * Returns whether it lets somebody log in or gain privileges, as far as its kind or its file
   * shows.
   */
  public boolean grantsAccess() {
    return ACCESS_KIND.matcher(kind).matches()
        || (!value.equals(PathThings.DIRECTORY) && ACCESS_FILE.matcher(file).matches());
  }

  /** Returns whether a file lists who may log in or gain privileges. */
  public static boolean grantsAccess(String file) {
    return ACCESS_FILE.matcher(file).matches();
  }

  public Thing with(String otherValue) {
    return with(otherValue, detail);
  }

  public Thing with(String otherValue, String otherDetail) {
    return new Thing(module, kind, name, file, address, otherValue, otherDetail);
  }

  /** Returns a thing that can only be listed, because its text is not kept. */
  public Thing anonymous(String shownFile) {
    return new Thing("", isPath() ? "file" : kind, "(hidden)", shownFile, List.of(), value, "");
  }

  public String describe() {
    return name.equals(file) ? name : kind + " " + name + (isInFile() ? " in " + file : "");
  }

  public String stored() {
    return Words.join(
        module, kind, name.equals(file) ? "" : name, file, Words.join(address), value, detail);
  }

  public static Thing read(String stored) {
    List<String> words = Words.split(stored);
    return new Thing(
        words.get(0),
        words.get(1),
        words.get(words.get(2).isEmpty() ? 3 : 2),
        words.get(3),
        Words.split(words.get(4)),
        words.get(5),
        words.get(6));
  }
}
