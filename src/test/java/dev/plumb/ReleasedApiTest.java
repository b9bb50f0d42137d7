package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AbstractModifier;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiClassType;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A module that was built against the released jars still compiles and runs. */
class ReleasedApiTest {

  private static final Path RELEASED = Path.of("src/test/resources/released");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plumb-api.jar",
        "plumb-testkit.jar",
        "0.2.0/plumb-api.jar",
        "0.2.0/plumb-testkit.jar",
        "0.3.0/plumb-api.jar",
        "0.3.0/plumb-testkit.jar",
        "0.4.0/plumb-api.jar",
        "0.4.0/plumb-testkit.jar",
        "0.5.0/plumb-api.jar",
        "0.5.0/plumb-testkit.jar",
        "0.6.0/plumb-api.jar",
        "0.6.0/plumb-testkit.jar"
      })
  void keepsEveryPublishedMember(String jar) throws IOException {
    assertThat(breaks(RELEASED.resolve(jar), "")).isEmpty();
  }

  @Test
  void findsARemovedClass() throws IOException {
    assertThat(breaks(RELEASED.resolve("plumb-api.jar"), "dev/plumb/value/Wildcards.class"))
        .contains("dev.plumb.value.Wildcards: CLASS_REMOVED");
  }

  /** An exhaustive switch or a record pattern breaks on a new case, which japicmp accepts. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "plumb-api.jar",
        "plumb-testkit.jar",
        "0.2.0/plumb-api.jar",
        "0.2.0/plumb-testkit.jar",
        "0.3.0/plumb-api.jar",
        "0.3.0/plumb-testkit.jar",
        "0.4.0/plumb-api.jar",
        "0.4.0/plumb-testkit.jar",
        "0.5.0/plumb-api.jar",
        "0.5.0/plumb-testkit.jar",
        "0.6.0/plumb-api.jar",
        "0.6.0/plumb-testkit.jar"
      })
  void keepsTheCasesAndComponentsOfEveryPublishedType(String jar) throws IOException {
    Path released = RELEASED.resolve(jar);
    Map<String, List<String>> expected = shapes(released);
    Map<String, List<String>> today = shapes(current(released, ""));

    assertThat(expected).isNotEmpty();
    expected.entrySet().removeIf(type -> type.getValue().equals(today.get(type.getKey())));
    today.keySet().retainAll(expected.keySet());
    assertThat(today).isEqualTo(expected);
  }

  /** Returns the permitted subclasses, enum constants and record components of public types. */
  private static Map<String, List<String>> shapes(Path jar) throws IOException {
    Map<String, List<String>> shapes = new TreeMap<>();
    try (ZipFile classes = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : classes.stream().toList()) {
        if (entry.getName().endsWith(".class")) {
          ClassModel type = ClassFile.of().parse(classes.getInputStream(entry).readAllBytes());
          if (type.flags().has(AccessFlag.PUBLIC)) {
            shapes.put(entry.getName(), shape(type));
          }
        }
      }
    }
    return shapes;
  }

  private static List<String> shape(ClassModel type) {
    List<String> parts = new ArrayList<>();
    type.findAttribute(Attributes.permittedSubclasses()).stream()
        .flatMap(permits -> permits.permittedSubclasses().stream())
        .map(subclass -> "permits " + subclass.asInternalName())
        .sorted()
        .forEach(parts::add);
    type.fields().stream()
        .filter(field -> field.flags().has(AccessFlag.ENUM))
        .forEach(constant -> parts.add("constant " + constant.fieldName()));
    type.findAttribute(Attributes.record()).stream()
        .flatMap(structure -> structure.components().stream())
        .forEach(part -> parts.add("component " + part.name() + " " + part.descriptor()));
    return parts;
  }

  private List<String> breaks(Path released, String leftOut) throws IOException {
    List<JApiClass> classes =
        new JarArchiveComparator(new JarArchiveComparatorOptions())
            .compare(
                new JApiCmpArchive(released.toFile(), "released"),
                new JApiCmpArchive(current(released, leftOut).toFile(), "current"));
    assertThat(classes).isNotEmpty();
    List<String> breaks = new ArrayList<>();
    for (JApiClass type : classes) {
      String name = type.getFullyQualifiedName();
      add(name, type, breaks);
      add(name, type.getSuperclass(), breaks);
      type.getInterfaces().forEach(each -> add(name, each, breaks));
      type.getConstructors().forEach(each -> add(name + " constructor", each, breaks));
      type.getMethods().stream()
          .filter(each -> !isNewDefault(type, each) && !isNewElementWithDefault(each))
          .forEach(each -> add(name + "." + each.getName(), each, breaks));
      type.getFields().forEach(each -> add(name + "." + each.getName(), each, breaks));
    }
    return breaks;
  }

  /** japicmp takes one that overrides another new default method for an abstract one. */
  private static boolean isNewDefault(JApiClass type, JApiMethod method) {
    return type.getClassType()
            .getNewTypeOptional()
            .equals(Optional.of(JApiClassType.ClassType.INTERFACE))
        && method.getChangeStatus() == JApiChangeStatus.NEW
        && method
            .getAbstractModifier()
            .getNewModifier()
            .equals(Optional.of(AbstractModifier.NON_ABSTRACT));
  }

  /** Existing uses of an annotation stay valid, but japicmp sees an abstract method. */
  private static boolean isNewElementWithDefault(JApiMethod method) {
    return method.getChangeStatus() == JApiChangeStatus.NEW
        && method
            .getNewMethod()
            .map(element -> element.getMethodInfo2().getAttribute("AnnotationDefault"))
            .isPresent();
  }

  private static void add(String name, JApiCompatibility part, List<String> breaks) {
    part.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> breaks.add(name + ": " + change.getType()));
  }

  /**
   * Packs today's classes with the names of the released ones: the jars are built after the tests.
   */
  private Path current(Path released, String leftOut) throws IOException {
    Path jar = folder.resolve("current.jar");
    try (ZipFile old = new ZipFile(released.toFile());
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : old.stream().map(ZipEntry::getName).toList()) {
        if (name.endsWith(".class") && !name.equals(leftOut)) {
          try (InputStream in = ReleasedApiTest.class.getResourceAsStream("/" + name)) {
            if (in != null) {
              out.putNextEntry(new ZipEntry(name));
              in.transferTo(out);
            }
          }
        }
      }
    }
    return jar;
  }
}
