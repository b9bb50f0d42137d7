package dev.plumb.module;

import dev.plumb.value.RemotePath;
import java.util.HashMap;
import java.util.Map;

/**
 * What a state shows of the paths and resources of a {@link Footprint}. A check compares the
 * findings before a plan with the expected ones, to learn which parts of the footprint the plan
 * changes. What has no findings counts as changed in every way that the footprint allows.
 *
 * @param resources for each a value that differs, by {@code equals}, if the resource does
 */
public record Findings(Map<RemotePath, Entry> paths, Map<Resource, Object> resources) {

  /** What is at a path. */
  public enum Type {
    MISSING,
    FILE,
    DIRECTORY,
    LINK,
    OTHER
  }

  /**
   * The state of a path.
   *
   * @param permissions a value that differs, by {@code equals}, if mode, owner or group do
   * @param content likewise for the content of a file or the target of a link
   */
  public record Entry(Type type, Object permissions, Object content) {

    public static final Entry MISSING = new Entry(Type.MISSING, "", "");
  }

  public static final Findings NONE = new Findings(Map.of(), Map.of());

  public Findings {
    paths = Map.copyOf(paths);
    resources = Map.copyOf(resources);
  }

  public Findings with(RemotePath path, Entry entry) {
    Map<RemotePath, Entry> more = new HashMap<>(paths);
    more.put(path, entry);
    return new Findings(more, resources);
  }

  public Findings with(Resource resource, Object state) {
    Map<Resource, Object> more = new HashMap<>(resources);
    more.put(resource, state);
    return new Findings(paths, more);
  }
}
