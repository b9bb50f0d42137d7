package dev.plumb.value;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * How {@link Canonical} writes a record class. Hosts and plans hold digests of that text, so the
 * table {@code stored-shapes.txt} freezes it.
 *
 * @param name empty if the components count as those of the record around it
 * @param positional the components that are always written, without their names
 * @param widened those of them that are written as a single value where they can be
 */
record StoredShape(String name, Set<String> positional, Set<String> widened) {

  private static final String PLUMB = "dev.plumb.";

  /** The lines of the table, by the names of their classes. */
  static final Map<String, String> TABLE = readTable();

  private static final ClassValue<StoredShape> CACHE =
      new ClassValue<>() {
        @Override
        protected StoredShape computeValue(Class<?> type) {
          String line = TABLE.get(type.getName());
          return line == null ? unlisted(type) : parse(line);
        }
      };

  static StoredShape of(Class<?> record) {
    return CACHE.get(record);
  }

  /**
   * Built-in arguments that the table lacks are newer than it. Any other record, such as the spec
   * of a module from a jar, may be in a stored digest with all its components.
   */
  private static StoredShape unlisted(Class<?> type) {
    Set<String> positional = new HashSet<>();
    boolean hasArguments = false;
    for (RecordComponent component : RecordComponents.of(type)) {
      positional.add(component.getName());
      hasArguments |= type.getName().startsWith(PLUMB + "builtin.") && isArgument(component);
    }
    return new StoredShape(
        type.getSimpleName(), hasArguments ? Set.of() : Set.copyOf(positional), Set.of());
  }

  /** The package of modules depends on this one, so its annotation is known by name. */
  private static boolean isArgument(RecordComponent component) {
    for (Annotation annotation : component.getAnnotations()) {
      if (annotation.annotationType().getName().equals(PLUMB + "module.Arg")) {
        return true;
      }
    }
    return false;
  }

  private static StoredShape parse(String line) {
    int open = line.indexOf('(');
    String list = line.substring(open + 1, line.length() - 1);
    Set<String> positional = new HashSet<>();
    Set<String> widened = new HashSet<>();
    for (String word : list.isEmpty() ? List.<String>of() : List.of(list.split(","))) {
      String component = word.replace("*", "");
      positional.add(component);
      if (word.endsWith("*")) {
        widened.add(component);
      }
    }
    return new StoredShape(line.substring(0, open), Set.copyOf(positional), Set.copyOf(widened));
  }

  private static Map<String, String> readTable() {
    try (InputStream table = StoredShape.class.getResourceAsStream("stored-shapes.txt")) {
      String text =
          new String(Objects.requireNonNull(table).readAllBytes(), StandardCharsets.UTF_8);
      Map<String, String> lines = new HashMap<>();
      for (String line : text.lines().toList()) {
        if (!line.startsWith("#")) {
          int space = line.indexOf(' ');
          lines.put(PLUMB + line.substring(0, space), line.substring(space + 1));
        }
      }
      return Map.copyOf(lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
