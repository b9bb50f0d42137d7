package dev.plumb.module;

/**
 * Something on a host that has a name and is not a file. Two tasks, also of different modules,
 * concern the same thing if their resources are equal.
 *
 * @param kind a noun for messages: {@code user}, {@code docker volume}
 * @param name empty for something that a host has only once, such as its time zone
 */
public record Resource(String kind, String name) {

  public static final String USER = "user";
  public static final String GROUP = "group";
  public static final String PACKAGE = "package";
  public static final String RUNNING_SERVICE = "running service";
  public static final String ENABLED_SERVICE = "enabled service";

  public static Resource of(String kind, Object name) {
    return new Resource(kind, name.toString());
  }

  /** Returns something that a host has only once. */
  public static Resource of(String kind) {
    return new Resource(kind, "");
  }

  /**
   * Returns every resource of a kind, for a task that {@linkplain Footprint#reads(Resource) reads}
   * or {@linkplain Footprint#affects(Resource) affects} them all.
   */
  public static Resource all(String kind) {
    return new Resource(kind, "*");
  }

  /** Returns the number of a user or group, by which files and accounts refer to it. */
  public Resource number() {
    return new Resource(kind + " ID", name);
  }

  @Override
  public String toString() {
    return name.isEmpty() ? kind : kind + " " + name;
  }
}
