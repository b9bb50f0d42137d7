package dev.plumb.value;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable list that shares its beginning with the list that it extends. Each segment is more
 * than twice as long as the next, so an item is copied a logarithmic number of times.
 */
final class SharedList extends AbstractList<Value> {
  static final SharedList EMPTY = new SharedList(List.of(), 0, 1);

  private final List<List<Value>> segments;
  private final int size;

  /** See {@link SharedValues#weight}. */
  final long weight;

  private SharedList(List<List<Value>> segments, int size, long weight) {
    this.segments = segments;
    this.size = size;
    this.weight = weight;
  }

  SharedList plus(List<Value> more, long addedWeight) {
    List<List<Value>> all = new ArrayList<>(segments);
    List<Value> last = new ArrayList<>(more);
    while (!all.isEmpty() && all.getLast().size() <= 2 * last.size()) {
      last.addAll(0, all.removeLast());
    }
    all.add(last);
    return new SharedList(all, size + more.size(), weight + addedWeight);
  }

  @Override
  public Value get(int index) {
    int rest = index;
    for (List<Value> segment : segments) {
      if (rest < segment.size()) {
        return segment.get(rest);
      }
      rest -= segment.size();
    }
    throw new IndexOutOfBoundsException(index);
  }

  @Override
  public int size() {
    return size;
  }
}
