package dev.plumb.value;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * As {@link SharedList}, for a mapping. Later segments override earlier ones; a key keeps its
 * position.
 */
final class SharedMap<V> extends AbstractMap<String, V> {
  private final List<Map<String, V>> segments;
  private final int size;

  /** See {@link SharedValues#weight}. */
  final long weight;

  private SharedMap(List<Map<String, V>> segments, int size, long weight) {
    this.segments = segments;
    this.size = size;
    this.weight = weight;
  }

  /**
   * @param entries must not change
   */
  static <V> SharedMap<V> of(Map<String, V> entries, long weight) {
    return entries instanceof SharedMap<V> shared
        ? shared
        : new SharedMap<>(List.of(entries), entries.size(), weight);
  }

  SharedMap<V> plus(Map<String, V> more, long addedWeight) {
    List<Map<String, V>> all = new ArrayList<>(segments);
    Map<String, V> last = new LinkedHashMap<>(more);
    while (!all.isEmpty() && all.getLast().size() <= 2 * last.size()) {
      last = joined(List.of(all.removeLast(), last));
    }
    all.add(last);
    int added = (int) more.keySet().stream().filter(key -> !containsKey(key)).count();
    return new SharedMap<>(all, size + added, weight + addedWeight);
  }

  private static <V> Map<String, V> joined(List<Map<String, V>> parts) {
    Map<String, V> all = new LinkedHashMap<>();
    parts.forEach(all::putAll);
    return all;
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    V found = null;
    for (int i = segments.size() - 1; i >= 0 && found == null; i--) {
      found = segments.get(i).get(key);
    }
    return found;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    return Collections.unmodifiableMap(
            segments.size() == 1 ? segments.getFirst() : joined(segments))
        .entrySet();
  }
}
