package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.language.function.Combinations;
import dev.plumb.project.playbook.Loop;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the items of each form of a loop. */
final class Loops {

  static final int MAX_ITEMS = 100_000;

  private Loops() {}

  /**
   * @throws BadInputException if the form does not accept the value
   */
  static List<Value> items(Loop loop, Value over) {
    List<Value> items = expand(loop, over);
    requireFew(loop, items.size());
    // Immutable, so that the position of each item can share it.
    return List.copyOf(items);
  }

  static void requireFew(Loop loop, double count) {
    if (count > MAX_ITEMS) {
      throw invalid(loop, "must have no more than " + MAX_ITEMS + " items");
    }
  }

  private static List<Value> expand(Loop loop, Value over) {
    return switch (loop.form()) {
      case LOOP, LIST -> list(loop, over);
      case ITEMS -> flatten(terms(loop, over), 1);
      case FLATTENED -> flatten(terms(loop, over), Integer.MAX_VALUE);
      case DICT -> entries(loop, over);
      case INDEXED -> indexed(flatten(list(loop, over), 1));
      case NESTED, CARTESIAN -> product(loop, list(loop, over));
      case TOGETHER -> together(loop, list(loop, over));
      case SUBELEMENTS -> subelements(loop, list(loop, over));
      case SEQUENCE -> LoopSequence.items(loop, over);
      case FILEGLOB, FIRST_FOUND, INVENTORY_HOSTNAMES ->
          throw new IllegalStateException("must be looked up: " + loop.form());
    };
  }

  /** Returns Ansible's {@code ansible_loop}. */
  static Value position(int index, List<Value> all) {
    Map<String, Value> position = new LinkedHashMap<>();
    position.put("allitems", Value.list(all));
    position.put("index", Value.number(index + 1));
    position.put("index0", Value.number(index));
    position.put("revindex", Value.number(all.size() - index));
    position.put("revindex0", Value.number(all.size() - index - 1));
    position.put("length", Value.number(all.size()));
    position.put("first", Value.bool(index == 0));
    position.put("last", Value.bool(index == all.size() - 1));
    if (index > 0) {
      position.put("previtem", all.get(index - 1));
    }
    if (index < all.size() - 1) {
      position.put("nextitem", all.get(index + 1));
    }
    return Value.map(position);
  }

  private static List<Value> list(Loop loop, Value value) {
    if (value instanceof Value.Items items) {
      return items.list();
    }
    throw invalid(loop, "must be a list, but was " + value.kind());
  }

  /** As in Ansible, a template may yield a single item, or a mapping for its keys. */
  private static List<Value> terms(Loop loop, Value value) {
    if (value instanceof Value.Entries entries) {
      requireComplete(entries);
      return Value.texts(List.copyOf(entries.map().keySet())).list();
    }
    // A plain text is more likely the name of a variable.
    return value.isScalar() && loop.over() instanceof Value.Text text && text.template()
        ? List.of(value)
        : list(loop, value);
  }

  private static List<Value> flatten(List<Value> list, int deep) {
    List<Value> flat = new ArrayList<>();
    for (Value each : list) {
      if (each instanceof Value.Items inner && deep > 0) {
        flat.addAll(flatten(inner.list(), deep - 1));
      } else {
        flat.add(each);
      }
    }
    return flat;
  }

  private static List<Value> entries(Loop loop, Value over) {
    if (!(over instanceof Value.Entries entries)) {
      throw invalid(loop, "must be a mapping, but was " + over.kind());
    }
    requireComplete(entries);
    List<Value> all = new ArrayList<>();
    entries
        .map()
        .forEach((key, value) -> {
          Map<String, Value> item = new LinkedHashMap<>();
          item.put("key", Value.text(key));
          item.put("value", value);
          all.add(Value.map(item));
        });
    return all;
  }

  private static List<Value> indexed(List<Value> list) {
    List<Value> all = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      all.add(Value.list(List.of(Value.number(i), list.get(i))));
    }
    return all;
  }

  private static List<Value> product(Loop loop, List<Value> lists) {
    List<List<Value>> columns = new ArrayList<>();
    for (Value one : lists) {
      // What follows an empty list is not examined.
      if (list(loop, one).isEmpty()) {
        return List.of();
      }
      columns.add(list(loop, one));
    }
    requireFew(loop, Combinations.count(columns));
    return lists.isEmpty()
        ? List.of()
        : Combinations.product(columns).stream().<Value>map(Value::list).toList();
  }

  private static List<Value> together(Loop loop, List<Value> lists) {
    List<List<Value>> columns = lists.stream().map(each -> list(loop, each)).toList();
    return Combinations.zip(columns, Optional.of(Value.nothing())).stream()
        .<Value>map(Value::list)
        .toList();
  }

  /** Pairs each entry with each element of its list under a key. */
  private static List<Value> subelements(Loop loop, List<Value> given) {
    if (given.size() < 2) {
      throw invalid(loop, "must be a list of a list and a key, as in [users, ssh_keys]");
    }
    boolean skipMissing =
        given.size() > 2
            && given.get(2) instanceof Value.Entries flags
            && flags
                .get("skip_missing")
                .filter(f -> f.toString().matches("(?i)true|yes|on|1"))
                .isPresent();
    String path = given.get(1).toString();
    List<Value> pairs = new ArrayList<>();
    for (Value each :
        given.getFirst() instanceof Value.Entries all
            ? all.map().values()
            : list(loop, given.getFirst())) {
      Value at = each;
      for (String key : path.split("\\.")) {
        if (at instanceof Value.Entries result && result.get(key).isEmpty()) {
          requireComplete(result);
        }
        at =
            at instanceof Value.Entries entries && entries.get(key).isPresent()
                ? entries.get(key).get()
                : Value.nothing();
      }
      if (skipMissing && at instanceof Value.Null) {
        continue;
      }
      if (!(at instanceof Value.Items elements)) {
        throw invalid(loop, "needs a list under \"" + path + "\" in each entry, but one has none");
      }
      elements.list().forEach(element -> pairs.add(Value.list(List.of(each, element))));
    }
    return pairs;
  }

  static BadInputException invalid(Loop loop, String what) {
    return new BadInputException(
        "Invalid loop", loop.over().place(), "\"" + loop.form().keyword() + "\" " + what + ".");
  }

  private static void requireComplete(Value.Entries entries) {
    if (entries.open()) {
      throw new UnknownValueException("the loop depends on an earlier task");
    }
  }
}
