package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Compares the compiled lab tests with what the gate and the system tests select. */
@Tag("process")
class LabSelectionTest {

  @Test
  void givesEachLabTestOneRun() throws IOException {
    List<String> selected = new ArrayList<>();
    for (String names : matches("system-tests/suites.toml", "java --lab ([\\w\\s]+)")) {
      Stream.of(names.split("\\s+")).forEach(name -> selected.add(name + "LabTest"));
    }
    for (String script : List.of(".ci/run", "src/build/verify")) {
      selected.addAll(matches(script, "-Dit\\.test=(\\w+)"));
    }

    List<Class<?>> classes =
        ReflectionSupport.findAllClassesInClasspathRoot(
            Path.of("target/test-classes").toUri(),
            type -> tests(type).anyMatch(test -> has(type, "lab") || has(test, "lab")),
            _ -> true);

    assertThat(classes)
        .as("The gate looks for its tag only in classes named *LabTest")
        .contains(FirewallLabTest.class)
        .allMatch(type -> type.getName().endsWith("LabTest"));
    assertThat(selected)
        .as("the classes that a job or a stage of the gate names")
        .doesNotHaveDuplicates()
        .containsAll(
            classes.stream()
                .filter(type -> !has(type, "gate"))
                .filter(type -> !tests(type).allMatch(test -> has(test, "gate")))
                .map(Class::getSimpleName)
                .toList());
  }

  private static List<String> matches(String file, String pattern) throws IOException {
    String text = Files.readString(Path.of(file)).replaceAll("(?m)^\\s*#.*", "");
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }

  private static Stream<Method> tests(Class<?> type) {
    return AnnotationSupport.findAnnotatedMethods(
        type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
        .stream();
  }

  private static boolean has(AnnotatedElement element, String tag) {
    return AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream()
        .anyMatch(each -> each.value().equals(tag));
  }
}
