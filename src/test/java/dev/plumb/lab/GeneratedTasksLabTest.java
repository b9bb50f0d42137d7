package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.lab.GeneratedTasks.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tasks with random arguments from a fixed seed: a check predicts what an apply changes, and a
 * second apply changes nothing, however the host spells what the task declares.
 */
@OnTheLab(
    hosts = "node0",
    packages = {
      "acl",
      "git",
      "libcap2-bin",
      "unzip",
      "zip",
      "xz-utils",
      "python3-apt",
      "python3-venv",
      "python3-setuptools"
    })
@Tag("long")
class GeneratedTasksLabTest {

  /** What changes a host in every run. */
  private static final Pattern ALWAYS = Pattern.compile("state: (restarted|reloaded)");

  private static final Outcome NOT_RUN = new Outcome("not run", "");

  @BeforeAll
  static void prepare() {
    GeneratedTasks.prepare("node0");
  }

  /** All but systemd, which is another name of service. */
  static Stream<String> modules() {
    return GeneratedTasks.modules().filter(module -> !module.equals("systemd"));
  }

  /** The suite {@code differential} checks and repeats the tasks of the other modules. */
  static Stream<String> modulesOfWholeHosts() {
    return GeneratedTasks.modules(
        Stream.of("service", "iptables_chain", "dnf", "docker_container", "setup"));
  }

  @AfterEach
  void restore() {
    GeneratedTasks.restore("node0");
  }

  @ParameterizedTest
  @MethodSource("modulesOfWholeHosts")
  void checkPredictsAndASecondRunIsInSync(String module, @TempDir Path folder) throws IOException {
    GeneratedTasks.prepare("node0", module);
    GeneratedTasks.linkFiles(folder);
    Random random = new Random(module.hashCode());
    GeneratedTasks.run("apply", folder, "node0", GeneratedTasks.of(module, random));
    String tasks = GeneratedTasks.of(module, random);

    Map<String, Outcome> check = GeneratedTasks.run("check", folder, "node0", tasks);
    Map<String, Outcome> first = GeneratedTasks.run("apply", folder, "node0", tasks);
    Map<String, Outcome> second = GeneratedTasks.run("apply", folder, "node0", tasks);

    // Many failures only show when a task runs: a download, a validation.
    check
        .keySet()
        .removeIf(task ->
            ALWAYS.matcher(task).find()
                || first.getOrDefault(task, NOT_RUN).status().equals("failed"));
    // Several tasks may name the same package or setting.
    check
        .values()
        .removeIf(outcome ->
            outcome.message() != null
                && outcome.message().matches("(?s).*(earlier task|it depends on).*"));
    assertThat(GeneratedTasks.differences("check", check, "apply", first)).isEmpty();
    second
        .entrySet()
        .removeIf(task ->
            ALWAYS.matcher(task.getKey()).find() || !task.getValue().status().equals("changed"));
    assertThat(second).as("changes of the second run").isEmpty();
  }

  /** A script takes back what the tasks have changed. */
  @ParameterizedTest
  @MethodSource("modules")
  void labelsNoChangeOfTheHostAsPending(String module, @TempDir Path folder) throws IOException {
    GeneratedTasks.prepare("node0", module);
    GeneratedTasks.linkFiles(folder);
    Random random = new Random(module.hashCode());
    String tasks = GeneratedTasks.of(module, random);
    Map<String, Outcome> applied = GeneratedTasks.run("apply", folder, "node0", tasks);
    Map<String, Outcome> settled = GeneratedTasks.run("check", folder, "node0", tasks);
    GeneratedTasks.restore("node0");
    GeneratedTasks.reset("node0");
    GeneratedTasks.prepare("node0", module);

    Map<String, Outcome> changed = GeneratedTasks.run("check", folder, "node0", tasks);

    // A failed task was not applied, and one that always acts is always pending.
    changed
        .keySet()
        .removeIf(task ->
            applied.getOrDefault(task, NOT_RUN).status().equals("failed")
                || settled.getOrDefault(task, NOT_RUN).status().equals("changed"));
    changed.values().removeIf(outcome -> !outcome.status().equals("changed"));
    System.out.println(module + ": " + changed.size() + " tasks differ");
    changed
        .values()
        .removeIf(outcome -> Collections.disjoint(outcome.origins(), Set.of("pending", "both")));
    assertThat(changed).isEmpty();
  }
}
