package dev.plumb.remote;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The immutable environment of a {@link Command}, sorted by name. Commands share it instead of
 * copying it: a run makes and compares several for each task on each host.
 */
final class SortedVariables extends AbstractMap<String, String> {

  private static final SortedVariables EMPTY = new SortedVariables(new TreeMap<>());

  private final Map<String, String> variables;
  private final int hash;

  private SortedVariables(SortedMap<String, String> variables) {
    this.variables = Collections.unmodifiableMap(variables);
    this.hash = variables.hashCode();
  }

  static SortedVariables of(Map<String, String> variables) {
    return EMPTY.with(variables);
  }

  /** Returns these variables and others, which override them. */
  SortedVariables with(Map<String, String> more) {
    if (more.isEmpty()) {
      return this;
    }
    if (isEmpty() && more instanceof SortedVariables sorted) {
      return sorted;
    }
    TreeMap<String, String> all = new TreeMap<>(variables);
    all.putAll(more);
    return new SortedVariables(all);
  }

  @Override
  public Set<Entry<String, String>> entrySet() {
    return variables.entrySet();
  }

  @Override
  public int size() {
    return variables.size();
  }

  @Override
  public @Nullable String get(@Nullable Object name) {
    return variables.get(name);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
