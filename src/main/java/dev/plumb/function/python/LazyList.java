package dev.plumb.function.python;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** A mutable list whose first items are made on first use. */
public final class LazyList extends AbstractList<Object> {

  private record Unmade(int index) {}

  private final List<Object> items = new ArrayList<>();
  private final IntFunction<Object> make;

  public LazyList(int size, IntFunction<Object> make) {
    this.make = make;
    for (int i = 0; i < size; i++) {
      items.add(new Unmade(i));
    }
  }

  @Override
  public Object get(int index) {
    if (items.get(index) instanceof Unmade(int original)) {
      items.set(index, make.apply(original));
    }
    return items.get(index);
  }

  @Override
  public int size() {
    return items.size();
  }

  @Override
  public Object set(int index, Object item) {
    Object before = get(index);
    items.set(index, item);
    return before;
  }

  @Override
  public void add(int index, Object item) {
    items.add(index, item);
  }

  @Override
  public Object remove(int index) {
    Object before = get(index);
    items.remove(index);
    return before;
  }
}
