package dev.plumb.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CanonicalTest {

  /** Any other record with these components. */
  private record Any(String path, Content content, FileMode mode) {}

  @Test
  void writesFilesLikeOtherRecords() {
    Content content = Content.utf8("x");
    FileMode mode = new FileMode(0644);

    assertThat(Canonical.text(new FileTree.Entry.File("a/b", content, mode)))
        .isEqualTo(Canonical.text(new Any("a/b", content, mode)).replace("Any(", "File("))
        .startsWith("File(3:a/b,");
  }

  @Test
  void findsEachClassAndComponentOfTheTable() {
    assertThat(StoredShape.TABLE)
        .isNotEmpty()
        .allSatisfy((name, line) -> {
          Class<?> type = classOf(name);
          StoredShape shape = StoredShape.of(type);
          assertThat(
                  RecordComponents.of(type).stream()
                      .map(RecordComponent::getName)
                      .filter(shape.positional()::contains)
                      .collect(Collectors.joining(",", shape.name() + "(", ")")))
              .as(name)
              .isEqualTo(line.replace("*", ""));
        });
  }

  private static Class<?> classOf(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError("Give stored-shapes.txt the new name of " + name, e);
    }
  }
}
