package dev.plumb.module;

import dev.plumb.value.RecordComponents;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes a component of a built-in module's spec that is no argument. Its type has the static
 * method {@code derive(Map<String, Object> earlier, ArgContext context)}, which gets the components
 * before it by their names.
 */
record Derivation(Method method, List<String> earlier) {

  static Optional<Derivation> of(RecordComponent component) {
    try {
      Method method = component.getType().getDeclaredMethod("derive", Map.class, ArgContext.class);
      method.setAccessible(true);
      return Optional.of(
          new Derivation(
              method,
              RecordComponents.of(component.getDeclaringRecord()).stream()
                  .map(RecordComponent::getName)
                  .takeWhile(name -> !name.equals(component.getName()))
                  .toList()));
    } catch (NoSuchMethodException _) {
      return Optional.empty();
    }
  }

  Object derive(@Nullable Object[] values, ArgContext context) {
    Map<String, Object> byName = new HashMap<>();
    for (int i = 0; i < earlier.size(); i++) {
      byName.put(earlier.get(i), Objects.requireNonNull(values[i]));
    }
    try {
      return method.invoke(null, byName, context);
    } catch (InvocationTargetException | IllegalAccessException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
