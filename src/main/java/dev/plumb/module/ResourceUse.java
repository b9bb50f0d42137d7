package dev.plumb.module;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a task does with one named resource: a part of a {@link Footprint}.
 *
 * @param settings the desired values, compared with {@code equals}. Two tasks contradict each other
 *     if they have different values for the same setting
 */
public record ResourceUse(Resource resource, Access access, Map<String, Object> settings) {

  /** How a task uses a resource. */
  public enum Access {
    /** Cannot work without it. */
    NEEDS,
    /** Needs it, and any change of it can change the result. */
    READS,
    /** Keeps it present, with its settings. */
    KEEPS,
    /** Keeps it absent. */
    REMOVES,
    /** May create, change or remove it as a side effect, and does not depend on it. */
    AFFECTS
  }

  public ResourceUse {
    settings = Map.copyOf(settings);
  }

  public static ResourceUse of(Access access, Resource resource) {
    return new ResourceUse(resource, access, Map.of());
  }

  /** Returns the use of a task that keeps a resource present, or else absent. */
  public static ResourceUse of(Resource resource, boolean present) {
    return of(present ? Access.KEEPS : Access.REMOVES, resource);
  }

  public static ResourceUse of(Resource resource, Presence state) {
    return of(resource, state == Presence.PRESENT);
  }

  /** Returns the use of a task whose result depends on the whole state of a resource. */
  public static ResourceUse reading(Resource resource) {
    return of(Access.READS, resource);
  }

  /** Returns whether any change of the resource can change the result of the task. */
  public boolean reads() {
    return access == Access.READS;
  }

  /** Returns whether the task depends on the resource and leaves it alone. */
  public boolean needs() {
    return access == Access.NEEDS || access == Access.READS;
  }

  /** Adds a setting, unless it is an empty {@link Optional} or the resource is not kept. */
  public ResourceUse with(String setting, Object desired) {
    if (desired instanceof Optional<?> optional) {
      return optional.map(value -> with(setting, value)).orElse(this);
    }
    if (access != Access.KEEPS) {
      return this;
    }
    Map<String, Object> more = new HashMap<>(settings);
    more.put(setting, desired);
    return new ResourceUse(resource, access, more);
  }

  /** Returns whether the task keeps the resource in a desired state. */
  public boolean manages() {
    return access == Access.KEEPS || access == Access.REMOVES;
  }
}
