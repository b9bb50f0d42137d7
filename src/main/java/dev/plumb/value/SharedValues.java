package dev.plumb.value;

import java.util.Collection;
import java.util.stream.Stream;

/**
 * Long lists and mappings that a loop can extend without copying or reading them again. They have
 * only plain data: no template, nothing unknown, and no string under the name of a secret, which a
 * rendering must see.
 */
public final class SharedValues {
  /** Copying a shorter one is faster. */
  private static final int MIN_SIZE = 32;

  /** This many characters weigh as much as a value. */
  public static final int CHARACTERS = 64;

  private static final long NOT_PLAIN = -1;

  private SharedValues() {}

  public static boolean isShared(Value value) {
    return value instanceof Value.Items items
        ? items.list() instanceof SharedList
        : value instanceof Value.Entries entries
            && entries.map() instanceof SharedMap
            && !entries.open();
  }

  /** Returns the number of values in plain data, and a negative number for any other. */
  public static long weight(Value value) {
    return switch (value) {
      case Value.Text text -> text.template() ? NOT_PLAIN : 1 + text.text().length() / CHARACTERS;
      case Value.Items items ->
          items.list() instanceof SharedList shared ? shared.weight : weight(items.list());
      case Value.Entries entries when entries.open() -> NOT_PLAIN;
      case Value.Entries entries when entries.map() instanceof SharedMap<Value> shared ->
          shared.weight;
      case Value.Entries entries ->
          entries.map().entrySet().stream()
                  .anyMatch(each ->
                      Redaction.isSecret(
                          each.getKey().substring(each.getKey().lastIndexOf('.') + 1),
                          each.getValue()))
              ? NOT_PLAIN
              : weight(entries.map().values());
      case Value.Unknown _ -> NOT_PLAIN;
      case Value.Num _, Value.Bool _, Value.Null _ -> 1;
    };
  }

  private static long weight(Collection<Value> parts) {
    long sum = 1;
    for (Value part : parts) {
      long own = weight(part);
      if (own < 0) {
        return NOT_PLAIN;
      }
      sum += own;
    }
    return sum;
  }

  /** Returns an equal list, which is shared if it can be. */
  public static Value.Items share(Value.Items items) {
    return items.list().size() < MIN_SIZE
        ? items
        : plus(new Value.Items(SharedList.EMPTY, items.place()), items);
  }

  /** Returns an equal mapping, which is shared if it can be. */
  public static Value.Entries share(Value.Entries entries) {
    long weight = entries.map().size() < MIN_SIZE ? NOT_PLAIN : weight(entries);
    return weight < 0
        ? entries
        : new Value.Entries(
            SharedMap.of(entries.map(), weight), entries.keyPlaces(), false, entries.place());
  }

  /** Returns the items of both lists, with the place of the second. */
  public static Value.Items plus(Value.Items first, Value.Items second) {
    long added = weight(second) - 1;
    return new Value.Items(
        first.list() instanceof SharedList shared && added >= 0
            ? shared.plus(second.list(), added)
            : Stream.concat(first.list().stream(), second.list().stream()).toList(),
        second.place());
  }

  /** Returns the entries of both mappings; those of the second override. */
  public static Value.Entries plus(Value.Entries first, Value.Entries second) {
    long weight = weight(second);
    if (!(first.map() instanceof SharedMap<Value> shared) || weight < 0) {
      return first.overriddenBy(second);
    }
    long replaced =
        weight(second.map().keySet().stream().flatMap(key -> first.get(key).stream()).toList());
    return new Value.Entries(
        shared.plus(second.map(), weight - replaced),
        second.keyPlaces().isEmpty()
            ? first.keyPlaces()
            : SharedMap.of(first.keyPlaces(), 0).plus(second.keyPlaces(), 0),
        false,
        second.place());
  }
}
