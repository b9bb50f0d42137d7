package dev.plumb.language.function.python;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Bytes;
import dev.plumb.value.MappingKeyType;
import dev.plumb.value.SharedValues;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts between plumb's values and Python's. */
public final class PyValues {

  private PyValues() {}

  /** Converts data; its strings are not rendered. */
  public static Object of(Value value) {
    return switch (value) {
      case Value.Text text -> text.text();
      case Value.Bool bool -> bool.truth();
      case Value.Null _ -> Py.NONE;
      case Value.Num number when number.exact() instanceof BigDecimal big ->
          big.scale() == 0 ? PyNumbers.of(big.toBigInteger()) : (Object) big.doubleValue();
      case Value.Num number -> number.exact();
      case Value.Items items -> Py.list(items.list().stream().map(PyValues::of).toList());
      case Value.Entries entries -> {
        Map<Object, Object> map = Py.dict();
        entries.map().forEach((name, item) -> map.put(key(entries, name), of(item)));
        yield map;
      }
      case Value.Unknown unknown -> throw new UnknownValueException(unknown.why());
    };
  }

  /** Returns a key as Ansible reads it: plumb's keys are strings, but {@code 80:} is an integer. */
  public static Object key(Value.Entries entries, String name) {
    return switch (MappingKeyType.of(entries, name)) {
      case STRING -> name;
      case INTEGER -> Long.valueOf(name);
      case FLOAT -> Double.valueOf(name);
      case BOOLEAN -> name.matches("(?i)true|yes|on");
    };
  }

  /** Converts a value to data. */
  public static Value toValue(Object value) {
    return toValue(value, Place.NONE, PyValues::toValue);
  }

  /**
   * Converts a value, without the parts that are omitted.
   *
   * @param part converts the items of a list or mapping
   */
  public static Value toValue(Object value, Place place, Function<Object, Value> part) {
    return switch (Py.used(value)) {
      case Py constant when constant != Py.NO_ELSE -> new Value.Null(place);
      case Boolean truth -> new Value.Bool(truth, place);
      case Long number -> new Value.Num(number, place);
      case Double number when Double.isFinite(number) -> new Value.Num(number, place);
      case BigInteger number -> new Value.Num(new BigDecimal(number), place);
      case Bytes bytes -> new Value.Text(bytes.text(), false, place);
      case LazyList list when shared(list) instanceof Value.Items first ->
          SharedValues.plus(first, (Value.Items) toValue(list.additions(), place, part));
      case LazyDict map when shared(map) instanceof Value.Entries first ->
          SharedValues.plus(first, entries(map.additions(), place, part));
      case List<?> _ -> {
        List<Value> list = new ArrayList<>();
        for (Object item : Py.items(value)) {
          if (item != Py.OMIT) {
            list.add(part.apply(item));
          }
        }
        yield SharedValues.share(new Value.Items(list, place));
      }
      case Map<?, ?> map -> SharedValues.share(entries(map, place, part));
      default -> new Value.Text(Py.str(value), false, place);
    };
  }

  private static Value.Entries entries(Map<?, ?> map, Place place, Function<Object, Value> part) {
    Map<String, Value> entries = new LinkedHashMap<>();
    Map<String, Place> places = new LinkedHashMap<>();
    map.forEach((key, item) -> {
      String name = key instanceof Boolean ? key.toString() : Py.str(key);
      if (item != Py.OMIT) {
        entries.put(name, part.apply(item));
      }
      if (PyNumbers.isNumber(key)) {
        MappingKeyType.of(toValue(key)).put(places, name, place);
      } else if (name.indexOf('{') >= 0
          && key instanceof String
          && part.apply(key) instanceof Value.Text written
          && written.template()) {
        MappingKeyType.putTemplate(places, name, written.place());
      }
    });
    return new Value.Entries(entries, places, false, place);
  }

  /** Returns the part of a list or mapping that a conversion takes over unread. */
  public static @Nullable Value shared(Object value) {
    return switch (value) {
      case LazyList list -> list.shared();
      case LazyDict map when map.shared() != null && !map.additions().containsValue(Py.OMIT) ->
          map.shared();
      default -> null;
    };
  }
}
