package dev.plumb.cli.doc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.catalog.Modules;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.PlumbModule;
import dev.plumb.playbook.yaml.Decryption;
import dev.plumb.process.TestEnvironments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleExamplesTest {

  private static final String HANDLERS =
      """
        handlers:
          - {name: reload nginx, service: {name: nginx, state: reloaded}}
          - {name: reload sshd, service: {name: ssh, state: reloaded}}
      """;

  @TempDir Path folder;

  @Test
  void areValidTasks() throws IOException {
    List<String> problems = new ArrayList<>();
    for (PlumbModule<?, ?> module : Modules.all()) {
      for (String example : ModuleExamples.of(module)) {
        problems.addAll(problems(example));
      }
    }
    assertThat(problems).isEmpty();
  }

  /** No page would show a manual whose name is misspelled. */
  @Test
  void belongToKnownModules() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/main/resources/dev/plumb/cli/doc/modules"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .isSubsetOf(Modules.all().stream().map(module -> module.name() + ".yml").toList());
    }
  }

  private List<String> problems(String tasks) throws IOException {
    Path playbook = folder.resolve("site.yml");
    Files.writeString(playbook, "- hosts: all\n  tasks:\n" + tasks.indent(4) + HANDLERS);
    ModuleRegistry modules = Wiring.modules();
    return Wiring.engine(
            modules,
            _ -> {},
            TestEnvironments.silent(folder),
            Decryption.NONE,
            ProjectOptions.DEFAULT)
        .staticProblems(
            Wiring.playbooks(
                List.of(playbook), modules, Decryption.NONE, ProjectOptions.DEFAULT, Map.of()))
        .stream()
        .filter(Diagnostic::isError)
        .map(problem -> problem.summary() + ": " + problem.detail() + tasks)
        .toList();
  }
}
