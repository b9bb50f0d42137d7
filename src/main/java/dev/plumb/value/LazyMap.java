package dev.plumb.value;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A mapping whose values are made on first use. */
final class LazyMap extends AbstractMap<String, Value> {

  private final Set<String> keys;
  private final Function<String, Value> make;
  private final Map<String, Value> made = new ConcurrentHashMap<>();

  LazyMap(Set<String> keys, Function<String, Value> make) {
    this.keys = Collections.unmodifiableSet(keys);
    this.make = make;
  }

  @Override
  public @Nullable Value get(@Nullable Object key) {
    return key instanceof String name && keys.contains(name) ? value(name) : null;
  }

  private Value value(String key) {
    return made.computeIfAbsent(key, make);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return keys.contains(key);
  }

  @Override
  public Set<String> keySet() {
    return keys;
  }

  @Override
  public Set<Entry<String, Value>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<String, Value>> iterator() {
        return keys.stream().map(key -> Map.entry(key, value(key))).iterator();
      }

      @Override
      public int size() {
        return keys.size();
      }
    };
  }
}
