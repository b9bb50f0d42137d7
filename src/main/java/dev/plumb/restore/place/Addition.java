package dev.plumb.restore.place;

import dev.plumb.module.Resource;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Something in a place, which a task may or may not declare.
 *
 * @param thing as the module that manages such things states it
 * @param ids the identities under which tasks can declare it, its own first
 * @param source the file that lists it; empty for a path
 * @param directory the place of a path; else empty
 * @param text by which a line or a block of that file shows that it is the same thing
 * @param age since the last change of its path or its source
 * @param size the bytes of a file
 * @param target the file that a link leads to; else empty
 * @param isPrivate whether its own mode keeps other users from reading it
 */
public record Addition(
    Thing thing,
    List<String> ids,
    String source,
    String directory,
    String text,
    String owner,
    Duration age,
    Addition.Need need,
    long size,
    String target,
    boolean isPrivate) {

  /** Creates an entry of a list. */
  Addition(
      Thing thing,
      List<String> ids,
      String source,
      String text,
      String owner,
      Duration age,
      Addition.Need need) {
    this(thing, ids, source, "", text, owner, age, need, 0, "", false);
  }

  static final String KEY = "authorized key";

  /** What depends on a thing, whatever the project declares. */
  public enum Need {
    NOTHING,
    /** A package owns it, or plumb logs in with it. It is not reported. */
    KNOWN,
    /** It has a rule of sudo for plumb's login, among others. */
    SUDO_OF_LOGIN,
    /** It is a key of plumb's login, and the connection does not show which one it has used. */
    POSSIBLE_KEY,
    /** It is the primary group of an account, which no membership removes. */
    PRIMARY_GROUP,
    /** It is a member by another source than /etc/group, such as LDAP. */
    OTHER_SOURCE
  }

  /** Returns the file that a link leads to, as far as tasks can declare it. */
  public Optional<Addition> ofTarget() {
    return Optional.of(target)
        .filter(path -> !path.isEmpty())
        .map(path -> new Thing("", Thing.PATH, path, path, List.of(), thing.value(), ""))
        .map(file -> new Addition(file, List.of(file.id()), "", target, owner, age, need));
  }

  public String kind() {
    return thing.isPath() ? PathThings.type(thing) : thing.kind();
  }

  /** Returns its path, or the file that lists it. */
  public String file() {
    return thing.isPath() ? thing.file() : source;
  }

  /** Returns its name for {@code except}. Anybody can give a key the comment of another. */
  public String exception() {
    return thing.isPath()
        ? text.replace('*', '?')
        : thing.kind().equals(KEY) ? text : thing.describe();
  }

  /** Returns what people need beside its {@link #exception}; mostly nothing. */
  public String remark() {
    return thing.kind().equals(KEY) ? "the key " + thing.name() + " of " + owner : "";
  }

  /** Returns its owner and its age, for people. */
  public String describe() {
    long minutes = Math.max(0, age.toMinutes());
    String time =
        age.toDays() > 1
            ? age.toDays() + " days"
            : age.toHours() > 1 ? age.toHours() + " hours" : minutes + " min";
    return (thing.kind().equals(Resource.USER) ? "uid " : "owner ")
        + owner
        + ", "
        + (thing.isPath() ? time + " old" : "its file changed " + time + " ago");
  }
}
