package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.json.JsonReader;
import dev.plumb.module.PlumbModule;
import dev.plumb.project.catalog.Modules;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the examples of the modules' pages to new hosts, except those of not-run.txt. */
@OnTheLab
@NewHosts({"node0", "node1", "node2"})
@Tag("long")
class ModuleExamplesLabTest {

  private static final Path PROJECT = Path.of("src/test/resources/module-examples");
  private static final Path PROGRAMS =
      Path.of("src/test/resources/generated/interruptions-programs.sh");

  /** The lab's network in the examples. */
  private static final String NETWORK = "192.168.199.";

  @TempDir Path directory;

  @Test
  void succeedWithDebiansPrograms() throws IOException {
    succeed("site.yml", "programs.yml");
  }

  @Test
  void succeedWithOtherProgramsAndDisks() throws IOException {
    succeed("programs.yml", "site.yml");
  }

  /** Applies a playbook, which must have a result for each example that the other one lacks. */
  private void succeed(String playbook, String other) throws IOException {
    copyProject();
    String elsewhere = Files.readString(PROJECT.resolve(other));
    List<String> locations =
        writeExamples().stream().filter(at -> !elsewhere.contains(at.split(":")[0])).toList();
    Path report = directory.resolve("report.json");

    LabHosts.Ran run =
        LabHosts.plumb(
                "apply", directory.resolve(playbook).toString(), "--report", "json=" + report)
            .endedWith(0);

    Value.Entries document =
        (Value.Entries) JsonReader.read(Files.readString(report)).orElseThrow();
    List<Value> results = ((Value.Items) document.get("tasks").orElseThrow()).list();
    assertThat(results.stream().map(result -> field(result, "status")))
        .as(run.out())
        .isSubsetOf("ok", "changed", "skipped");
    assertThat(locations)
        .as("examples with a result")
        .filteredOn(at -> !at.startsWith("examples/meta.yml")) // It reports none.
        .allMatch(at -> results.stream().anyMatch(result -> field(result, "at").contains(at)));
    System.out.println(locations.size() + " examples ran");
  }

  /** Writes a file of tasks for each module, and returns where each example begins. */
  private List<String> writeExamples() throws IOException {
    Set<String> notRun =
        Files.readAllLines(PROJECT.resolve("not-run.txt")).stream()
            .map(line -> line.split(":")[0])
            .collect(Collectors.toSet());
    String network = LabHosts.address("node0").replaceFirst("\\d+$", "");
    Files.createDirectory(directory.resolve("examples"));
    List<String> locations = new ArrayList<>();
    for (PlumbModule<?, ?> module : Modules.all()) {
      String file = "examples/" + module.name() + ".yml";
      List<String> examples = examples(module.name());
      List<String> lines = new ArrayList<>();
      for (int i = 0; i < examples.size(); i++) {
        if (!notRun.contains(module.name()) && !notRun.contains(module.name() + "#" + (i + 1))) {
          locations.add(file + ":" + (lines.size() + 1) + ":");
          lines.addAll(examples.get(i).replace(NETWORK, network).lines().toList());
        }
      }
      Files.write(directory.resolve(file), lines);
    }
    return locations;
  }

  private static List<String> examples(String module) throws IOException {
    String page = Files.readString(Path.of("docs/modules", module + ".md"));
    String tasks = page.replaceFirst("(?s).*## Examples\n\n```yaml\n(.*)```\n", "$1");
    return List.of(tasks.split("\n\n(?=- )"));
  }

  private static String field(Value result, String name) {
    return ((Value.Entries) result).get(name).orElseThrow().toString();
  }

  private void copyProject() throws IOException {
    try (Stream<Path> files = Files.walk(PROJECT)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = directory.resolve(PROJECT.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    Files.copy(PROGRAMS, directory.resolve("files").resolve(PROGRAMS.getFileName()));
  }
}
