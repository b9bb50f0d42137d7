package dev.plumb.value;

import dev.plumb.diagnostic.Place;
import java.util.Map;

/**
 * The type that a key of a mapping has in Jinja2. In plumb's own values, every key is a string.
 *
 * <p>The type is an entry of the mapping's {@code keyPlaces}, which every copy takes along. Stored
 * digests contain that entry.
 */
public enum MappingKeyType {
  STRING,
  INTEGER,
  FLOAT,
  BOOLEAN;

  /** Returns the type of a scalar that is used as a key. */
  public static MappingKeyType of(Value key) {
    return switch (key) {
      case Value.Num number ->
          number.exact() instanceof Long ? INTEGER : number.number().scale() == 0 ? STRING : FLOAT;
      case Value.Bool _ -> BOOLEAN;
      default -> STRING;
    };
  }

  /** Returns the recorded type of a key. */
  public static MappingKeyType of(Value.Entries entries, String key) {
    Place place = entries.keyPlaces().get(key);
    for (MappingKeyType type : values()) {
      // A key that overrides this one in a merge has another place.
      if (type != STRING
          && place != null
          && place.equals(entries.keyPlaces().get(type.mark(key)))) {
        return type;
      }
    }
    return STRING;
  }

  /** Records the place of a key of this type. */
  public void put(Map<String, Place> keyPlaces, String key, Place place) {
    keyPlaces.put(key, place);
    if (this != STRING) {
      keyPlaces.put(mark(key), place);
    }
  }

  /**
   * Records a key that a user wrote with a template. Ansible renders it once it is a loop item or
   * the value of a fact.
   */
  public static void putTemplate(Map<String, Place> keyPlaces, String key, Place place) {
    keyPlaces.put(key, place);
    keyPlaces.put(key + "\0TEMPLATE", place);
  }

  /** Returns whether {@link #putTemplate} has recorded a key. */
  public static boolean isTemplate(Value.Entries entries, String key) {
    return entries.keyPlace(key).equals(entries.keyPlaces().get(key + "\0TEMPLATE"));
  }

  /** Returns whether an entry of {@code keyPlaces} marks a template. No stored digest has those. */
  static boolean isTemplateMark(Map.Entry<?, ?> entry) {
    return entry.getValue() instanceof Place && entry.getKey().toString().endsWith("\0TEMPLATE");
  }

  private String mark(String key) {
    return key + '\0' + name();
  }
}
