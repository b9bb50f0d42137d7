package dev.plumb.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated playbooks: changes that are sent in one request must end as if each task was run by
 * itself. For more of them: {@code -Dplumb.seed=100 -Dplumb.playbooks=1000}.
 */
@Tag("slow")
class GroupedChangesTest {

  private static final int PLAYBOOKS = Integer.getInteger("plumb.playbooks", 6);

  @TempDir Path folder;

  @Test
  void endAsIfEachTaskWasRunByItself() throws IOException {
    List<String> wrong = new ArrayList<>();
    int first = Integer.getInteger("plumb.seed", 0);
    for (int seed = first; seed < first + PLAYBOOKS; seed++) {
      Path host = folder.resolve("host" + seed);
      List<String> tasks = generate(host, seed);
      List<String> expected = new ArrayList<>();
      for (String task : tasks) {
        expected.addAll(apply(List.of(task)));
      }
      Map<String, String> expectedFiles = files(host);
      delete(host);
      generate(host, seed);
      List<String> together = apply(tasks);
      if (!together.equals(expected) || !files(host).equals(expectedFiles)) {
        wrong.add(
            "seed %d: %s instead of %s, %s instead of %s\n%s"
                .formatted(
                    seed,
                    together,
                    expected,
                    files(host),
                    expectedFiles,
                    DependentTasks.playbook(tasks)));
      }
    }
    assertThat(wrong).isEmpty();
  }

  private List<String> generate(Path host, long seed) throws IOException {
    DependentTasks generated = new DependentTasks(folder, host, seed);
    generated.createFiles();
    return generated.next(8);
  }

  private List<String> apply(List<String> tasks) throws IOException {
    Files.writeString(folder.resolve("site.yml"), DependentTasks.playbook(tasks));
    return List.copyOf(InProcess.taskStatuses(folder, "apply").values());
  }

  /** Returns the permissions and the content of each file. */
  private static Map<String, String> files(Path host) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(host)) {
      for (Path file : all.toList()) {
        files.put(
            host.relativize(file).toString(),
            Files.isSymbolicLink(file)
                ? "-> " + Files.readSymbolicLink(file)
                : PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    + (Files.isRegularFile(file) ? " " + digest(file) : ""));
      }
    }
    return files;
  }

  /** Without the times in archives, which other tasks may copy. */
  private static String digest(Path file) throws IOException {
    return file.toString().endsWith(".tar")
        ? ""
        : Files.readString(file).replaceAll("[0-7]{11}\0[0-7]{6}\0", "");
  }

  private static void delete(Path host) throws IOException {
    try (Stream<Path> all = Files.walk(host)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
