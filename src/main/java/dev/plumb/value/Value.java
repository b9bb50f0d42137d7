package dev.plumb.value;

import dev.plumb.diagnostic.Place;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A value in a playbook, an inventory or a variable, with the place where it was written.
 *
 * <p>Values are equal if their data is equal; places are ignored.
 */
public sealed interface Value {

  /** Returns where it was written, or {@link Place#NONE} for computed values. */
  Place place();

  /**
   * A text.
   *
   * @param template whether it may contain a template, in the language of its place. True only for
   *     text from playbooks and inventories, never for output of hosts or programs, so output
   *     cannot run as a template.
   */
  record Text(String text, boolean template, Place place) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Text that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * A number. Loading BigDecimal takes as long as reading a playbook of forty tasks, so it is used
   * only where a long is insufficient.
   *
   * @param exact a Long if possible, a Double if it prints with the digits it was written with,
   *     otherwise a BigDecimal
   */
  record Num(Number exact, Place place) implements Value {

    public Num {
      boolean fits =
          exact instanceof Integer
              || (exact instanceof BigDecimal big
                  && big.scale() == 0
                  && big.unscaledValue().bitLength() < Long.SIZE);
      exact = fits ? exact.longValue() : exact;
    }

    /** Returns the exact value; integers have scale 0. */
    public BigDecimal number() {
      return exact instanceof BigDecimal big ? big : new BigDecimal(exact.toString());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Num that
          && ((exact instanceof Long && that.exact instanceof Long)
              ? exact.equals(that.exact)
              : number().compareTo(that.number()) == 0);
    }

    @Override
    public int hashCode() {
      return Double.hashCode(exact.doubleValue());
    }

    @Override
    public String toString() {
      return exact instanceof Long ? exact.toString() : number().toPlainString();
    }
  }

  /** True or false. */
  record Bool(boolean truth, Place place) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Bool that && truth == that.truth;
    }

    @Override
    public int hashCode() {
      return Boolean.hashCode(truth);
    }

    @Override
    public String toString() {
      return Boolean.toString(truth);
    }
  }

  /** An explicit null. */
  record Null(Place place) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Null;
    }

    @Override
    public int hashCode() {
      return 0;
    }

    @Override
    public String toString() {
      return "null";
    }
  }

  /** A list. */
  record Items(List<Value> list, Place place) implements Value {
    public Items {
      list = list instanceof TextLines || list instanceof SharedList ? list : List.copyOf(list);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Items that && list.equals(that.list);
    }

    @Override
    public int hashCode() {
      return list.hashCode();
    }

    @Override
    public String toString() {
      return list.toString();
    }
  }

  /**
   * A mapping in source order.
   *
   * @param keyPlaces where each key was written; absent for computed keys
   * @param open whether missing keys are unknown instead of absent: true for the result of a task
   *     that a check did not run
   */
  record Entries(Map<String, Value> map, Map<String, Place> keyPlaces, boolean open, Place place)
      implements Value {
    public Entries {
      map =
          map instanceof LazyMap || map instanceof SharedMap
              ? map
              : Collections.unmodifiableMap(new LinkedHashMap<>(map));
      keyPlaces = keyPlaces instanceof SharedMap ? keyPlaces : Map.copyOf(keyPlaces);
    }

    /** A mapping without keys. */
    public static final Entries EMPTY = new Entries(Map.of(), Map.of(), false, Place.NONE);

    /** Returns both mappings merged; {@code inner} overrides this one. */
    public Entries overriddenBy(Entries inner) {
      if (inner.map.isEmpty()) {
        return this;
      }
      if (map.isEmpty()) {
        return inner;
      }
      Map<String, Value> all = new LinkedHashMap<>(map);
      all.putAll(inner.map);
      Map<String, Place> places = new LinkedHashMap<>(keyPlaces);
      places.putAll(inner.keyPlaces);
      return new Entries(all, places, false, inner.place);
    }

    /** As {@link #overriddenBy}, but mappings under the same key are merged in the same way. */
    public Entries mergedWith(Entries inner) {
      Entries all = overriddenBy(inner);
      Map<String, Value> merged = new LinkedHashMap<>(map);
      inner.map.forEach((key, value) -> merged.merge(key, value, Entries::merge));
      return new Entries(merged, all.keyPlaces, false, all.place);
    }

    /** Returns the stronger value; of two mappings, both {@linkplain #mergedWith merged}. */
    public static Value merge(Value weaker, Value stronger) {
      return weaker instanceof Entries outer && stronger instanceof Entries inner
          ? outer.mergedWith(inner)
          : stronger;
    }

    public Optional<Value> get(String key) {
      return Optional.ofNullable(map.get(key));
    }

    /** Returns where the key was written, or the mapping's place. */
    public Place keyPlace(String key) {
      return keyPlaces.getOrDefault(key, place);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Entries that && map.equals(that.map) && open == that.open;
    }

    @Override
    public int hashCode() {
      return map.hashCode();
    }

    @Override
    public String toString() {
      return map.entrySet().stream()
          .map(e -> e.getKey() + ": " + e.getValue())
          .collect(Collectors.joining(", ", "{", "}"));
    }
  }

  /**
   * A value that is only known after an apply. Everything computed from it is unknown too.
   *
   * @param why half a sentence for people: {@code "registered by task \"x\", which check does not
   *     run"}
   */
  record Unknown(String why, Place place) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Unknown;
    }

    @Override
    public int hashCode() {
      return 1;
    }

    @Override
    public String toString() {
      return "(known after apply)";
    }
  }

  /** Returns a text that is not a template. */
  static Text text(String text) {
    return new Text(text, false, Place.NONE);
  }

  /** Returns a text of a playbook or an inventory, which may contain templates. */
  static Text written(String text, Place place) {
    boolean template = place.language().isTemplate(text) || !JinjaExpression.in(text).isEmpty();
    return new Text(text, template, place);
  }

  static Num number(long number) {
    return new Num(number, Place.NONE);
  }

  static Bool bool(boolean truth) {
    return new Bool(truth, Place.NONE);
  }

  static Null nothing() {
    return new Null(Place.NONE);
  }

  static Items list(List<? extends Value> list) {
    return new Items(List.copyOf(list), Place.NONE);
  }

  /** Returns a list of texts that are not templates. */
  static Items texts(List<String> texts) {
    return list(texts.stream().map(Value::text).toList());
  }

  /** Returns the lines of a text, without their terminators. */
  static Items lines(String text) {
    return new Items(new TextLines(text), Place.NONE);
  }

  static Entries map(Map<String, ? extends Value> map) {
    return new Entries(new LinkedHashMap<>(map), Map.of(), false, Place.NONE);
  }

  /**
   * Returns a mapping whose values are made on first use.
   *
   * @param keys must not change; it is not copied
   */
  static Entries lazyMap(Set<String> keys, Function<String, Value> make) {
    return new Entries(new LazyMap(keys, make), Map.of(), false, Place.NONE);
  }

  /** Returns a mapping in the order of its arguments: a name, its value as for {@link #of}, ... */
  static Entries object(Object... namesAndValues) {
    Map<String, Value> map = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      map.put(namesAndValues[i].toString(), of(namesAndValues[i + 1]));
    }
    return map(map);
  }

  /**
   * Returns a value of Java's types: a list, a mapping, true or false, a whole number, an optional
   * one; else a text.
   */
  static Value of(Object plain) {
    return switch (plain) {
      case Value value -> value;
      case List<?> list -> list(list.stream().map(Value::of).toList());
      case Map<?, ?> map -> {
        Map<String, Value> all = new LinkedHashMap<>();
        map.forEach((key, value) -> all.put(key.toString(), of(value)));
        yield map(all);
      }
      case Optional<?> optional -> optional.map(Value::of).orElseGet(Value::nothing);
      case Boolean truth -> bool(truth);
      case Integer number -> number(number);
      case Long number -> number(number);
      default -> text(plain.toString());
    };
  }

  /** Passes on this value, or everything in it that is neither a list nor a mapping. */
  default void forEachScalar(Consumer<Value> action) {
    switch (this) {
      case Items items -> items.list().forEach(item -> item.forEachScalar(action));
      case Entries entries -> entries.map().values().forEach(item -> item.forEachScalar(action));
      case Text _, Num _, Bool _, Null _, Unknown _ -> action.accept(this);
    }
  }

  /** Returns the value with other texts in it; they are not templates. */
  default Value mapTexts(UnaryOperator<String> change) {
    return switch (this) {
      case Text text -> text(change.apply(text.text()));
      case Items items -> list(items.list().stream().map(item -> item.mapTexts(change)).toList());
      case Entries entries -> {
        Map<String, Value> map = new LinkedHashMap<>();
        entries.map().forEach((key, item) -> map.put(key, item.mapTexts(change)));
        yield map(map);
      }
      case Num _, Bool _, Null _, Unknown _ -> this;
    };
  }

  /** Returns whether this is a text, a number or a boolean. */
  default boolean isScalar() {
    return this instanceof Text || this instanceof Num || this instanceof Bool;
  }

  /** Returns what messages call this value: a scalar in quotes, others by their kind. */
  default String describe() {
    return isScalar() ? "\"" + this + "\"" : kind();
  }

  /** Returns the name of this kind of value for messages: {@code "a list"}. */
  default String kind() {
    return switch (this) {
      case Text _ -> "a string";
      case Num _ -> "a number";
      case Bool _ -> "true or false";
      case Null _ -> "nothing";
      case Items _ -> "a list";
      case Entries _ -> "a mapping";
      case Unknown _ -> "unknown before an apply";
    };
  }
}
