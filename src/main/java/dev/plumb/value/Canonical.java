package dev.plumb.value;

import dev.plumb.diagnostic.Place;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes records as a text that is equal for equal data, in every process: with secrets, without
 * places, and with sets and mappings in a fixed order. For digests only.
 *
 * <p>A component that its {@link StoredShape} does not list is written by name, and left out while
 * it is empty, false or the first constant of its enum. A new argument so keeps stored digests.
 */
public final class Canonical {

  /** Marks a component that no digest contains, such as the language of a task. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Omitted {}

  private Canonical() {}

  public static String text(Object value) {
    return switch (value) {
      case Place _ -> "";
      case Secret secret -> quoted(secret.reveal());
      case Bytes bytes -> bytes.sha256().hex();
      case Content content -> content.sha256().hex();
      case Sha256 digest -> digest.hex();
      case Optional<?> optional -> optional.map(Canonical::text).orElse("none");
      case Map<?, ?> map ->
          map.entrySet().stream()
              .filter(entry -> !MappingKeyType.isTemplateMark(entry))
              .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
              .sorted()
              .collect(Collectors.joining(",", "{", "}"));
      case Set<?> set ->
          set.stream().map(Canonical::text).sorted().collect(Collectors.joining(",", "{", "}"));
      case Collection<?> list ->
          list.stream().map(Canonical::text).collect(Collectors.joining(",", "[", "]"));
      // As any other record, but without reflection: a directory may have many thousands.
      case FileTree.Entry.File(String path, Content content, FileMode(int bits)) ->
          "File("
              + quoted(path)
              + ","
              + text(content)
              + ",FileMode("
              + quoted(String.valueOf(bits))
              + "))";
      case Record structure -> record(structure);
      default -> quoted(value.toString());
    };
  }

  private static String record(Record structure) {
    List<String> texts = new ArrayList<>();
    for (RecordComponent component : RecordComponents.of(structure.getClass())) {
      Object value = component(structure, component);
      if (!isLeftOut(component, value)) {
        String name = isPositional(component) ? "" : component.getName() + "=";
        texts.add(name + text(value));
      }
    }
    String name = StoredShape.of(structure.getClass()).name();
    return name.isEmpty() ? String.join(",", texts) : name + "(" + String.join(",", texts) + ")";
  }

  private static boolean isLeftOut(RecordComponent component, Object value) {
    return component.isAnnotationPresent(Omitted.class)
        || (!isPositional(component) && isUnset(value));
  }

  private static boolean isPositional(RecordComponent component) {
    return StoredShape.of(component.getDeclaringRecord())
        .positional()
        .contains(component.getName());
  }

  private static boolean isUnset(Object value) {
    return switch (value) {
      case Optional<?> optional -> optional.isEmpty();
      case Collection<?> list -> list.isEmpty();
      case Map<?, ?> map -> map.isEmpty();
      case Boolean truth -> !truth;
      case Enum<?> choice -> choice.equals(choice.getDeclaringClass().getEnumConstants()[0]);
      case Record group ->
          RecordComponents.of(group.getClass()).stream()
              .allMatch(component -> isUnset(component(group, component)));
      default -> false;
    };
  }

  /** Returns the texts of the parts of a record, and of the records within it, by their names. */
  public static SortedMap<String, String> parts(Record structure) {
    SortedMap<String, String> parts = new TreeMap<>();
    addParts(structure, parts);
    return parts;
  }

  private static void addParts(Record structure, SortedMap<String, String> parts) {
    for (RecordComponent component : RecordComponents.of(structure.getClass())) {
      Object value = component(structure, component);
      if (isLeftOut(component, value)) {
        continue;
      }
      // The records of this package are single values.
      if (value instanceof Record inner
          && !inner.getClass().getPackageName().equals(Canonical.class.getPackageName())) {
        addParts(inner, parts);
      } else {
        parts.merge(component.getName(), text(value), String::concat);
      }
    }
  }

  /** The length keeps texts apart that contain the characters between them. */
  private static String quoted(String text) {
    return text.length() + ":" + text;
  }

  /** Returns the value of a component, also of a record that is not public. */
  @SuppressWarnings("ReferenceEquality") // It asks whether the switch has replaced the value.
  public static Object component(Record structure, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      Object value = component.getAccessor().invoke(structure);
      Object narrow =
          switch (value) {
            case List<?> list when list.size() == 1 -> list.getFirst();
            case Optional<?> optional when optional.isEmpty() -> false;
            default -> value;
          };
      return narrow != value
              && StoredShape.of(structure.getClass()).widened().contains(component.getName())
          ? narrow
          : value;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
