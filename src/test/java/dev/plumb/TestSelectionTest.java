package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Maven selects test classes by name, and silently omits the others. */
class TestSelectionTest {

  @Test
  void selectsEveryClassWithTests() {
    List<Class<?>> all =
        ReflectionSupport.findAllClassesInClasspathRoot(
            Path.of("target/test-classes").toUri(), TestSelectionTest::hasTests, _ -> true);

    assertThat(all).contains(getClass());
    assertThat(all.stream().filter(type -> !isSelected(type, all)))
        .as("No build runs these. End the name with Test, or annotate an inner class with @Nested")
        .isEmpty();
  }

  private static boolean hasTests(Class<?> type) {
    return Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()))
            .anyMatch(member -> AnnotationSupport.isAnnotated(member, Testable.class))
        || (type.getSuperclass() != null && hasTests(type.getSuperclass()));
  }

  private static boolean isSelected(Class<?> type, List<Class<?>> all) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return all.stream().anyMatch(other -> !other.equals(type) && type.isAssignableFrom(other));
    }
    Class<?> outer = type.getEnclosingClass();
    return outer == null
        ? type.getName().endsWith("Test")
        : type.isAnnotationPresent(Nested.class) && isSelected(outer, all);
  }
}
