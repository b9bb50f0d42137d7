package dev.plumb.lab;

import static dev.plumb.lab.GeneratedTasks.field;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.json.JsonReader;
import dev.plumb.lab.GeneratedTasks.Outcome;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tasks with random arguments, applied by plumb to one host and by Ansible to another: each task
 * has the same status and result, and both hosts end in the same state. Requires Ansible; {@code
 * -Dplumb.seed=N} generates other tasks.
 */
@OnTheLab(
    hosts = {"node1", "node2"},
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
class SameAsAnsibleLabTest {

  private static final String PLUMB = "node1";
  private static final String ANSIBLE = "node2";
  private static final int SEED = Integer.getInteger("plumb.seed", 1);

  /** These need a whole host. The suite {@code differential} compares the other modules. */
  static Stream<String> modules() {
    return GeneratedTasks.modules(Stream.of("service", "dnf", "docker_container", "setup"));
  }

  @AfterEach
  void restore() {
    List.of(PLUMB, ANSIBLE).forEach(GeneratedTasks::restore);
  }

  @ParameterizedTest
  @MethodSource("modules")
  void endsInTheSameState(String module, @TempDir Path folder) throws IOException {
    Stream.of(PLUMB, ANSIBLE)
        .parallel()
        .forEach(host -> {
          GeneratedTasks.prepare(host);
          GeneratedTasks.prepare(host, module);
        });
    GeneratedTasks.linkFiles(folder);
    Random random = new Random(module.hashCode() + SEED);
    String results = GeneratedTasks.results(module);
    List<String> differences = new ArrayList<>();
    List<String> before = differentFacts();
    // The second tasks find what the first ones left.
    for (int round = 1; round <= 2; round++) {
      String tasks = GeneratedTasks.of(module, random);
      Map<String, Outcome> plumb =
          GeneratedTasks.run(
              "apply", folder, PLUMB, tasks + GeneratedTasks.withFreeMarker(results));
      Map<String, Outcome> ansible = ansible(folder, tasks + results);
      differences.add(GeneratedTasks.differences("Ansible", ansible, "plumb", plumb));
      List<String> after = differentFacts();
      for (String fact : after) {
        String task = taskOf(tasks, fact);
        // A failed task returns little, and not the same.
        boolean failed = ansible.containsKey(task) && ansible.get(task).status().equals("failed");
        if (!before.contains(fact) && !(failed && fact.contains(" returns "))) {
          differences.add(fact + "\n  after " + task);
        }
      }
      before.addAll(after);
    }
    assertThat(String.join("\n", differences).strip())
        .as("%s with seed %d", module, SEED)
        .isEmpty();
  }

  /** The facts that only one of the hosts has. */
  private static List<String> differentFacts() {
    String script = GeneratedTasks.text("state.sh");
    List<String> plumb = LabHosts.on(PLUMB, script).out().lines().toList();
    List<String> ansible = LabHosts.on(ANSIBLE, script).out().lines().toList();
    List<String> different = new ArrayList<>();
    plumb.stream().filter(l -> !ansible.contains(l)).forEach(l -> different.add("plumb:   " + l));
    ansible.stream().filter(l -> !plumb.contains(l)).forEach(l -> different.add("Ansible: " + l));
    different.sort(Comparator.comparing(l -> l.substring(9)));
    return different;
  }

  /** The task whose number the fact has. */
  private static String taskOf(String tasks, String fact) {
    Matcher number = Pattern.compile("(?<=[a-z ])[1-3]\\d(?!\\d)").matcher(fact);
    return number.find() ? GeneratedTasks.line(tasks, number.group()) : "?";
  }

  private static Map<String, Outcome> ansible(Path folder, String tasks) throws IOException {
    Path playbook = folder.resolve("ansible.yml");
    Files.writeString(
        playbook, "- hosts: " + ANSIBLE + "\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    Path out = folder.resolve("ansible.json");
    ProcessBuilder process =
        new ProcessBuilder(
                "ansible-playbook", "-i", LabHosts.inventory().toString(), playbook.toString())
            .redirectOutput(out.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    process
        .environment()
        .putAll(
            Map.of(
                "ANSIBLE_STDOUT_CALLBACK", "ansible.posix.json",
                "ANSIBLE_PIPELINING", "True",
                "ANSIBLE_PYTHON_INTERPRETER", "/usr/bin/python3",
                "ANSIBLE_SSH_COMMON_ARGS",
                    "-o UserKnownHostsFile=" + LabHosts.directory().resolve("known_hosts")));
    try {
      process.start().waitFor();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    String text = Files.readString(out);
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    Value report =
        JsonReader.read(text.substring(Math.max(0, text.indexOf("{\n"))))
            .orElseThrow(() -> new AssertionError(text));
    for (Value play : ((Value.Items) field(report, "plays")).list()) {
      for (Value task : ((Value.Items) field(play, "tasks")).list()) {
        Value result = field(field(task, "hosts"), ANSIBLE);
        String status =
            Stream.of("failed", "skipped", "changed")
                .filter(key -> field(result, key).equals(Value.bool(true)))
                .findFirst()
                .orElse("ok");
        outcomes.put(
            GeneratedTasks.line(tasks, field(field(task, "task"), "name").toString()),
            new Outcome(status, field(result, "msg").toString()));
      }
    }
    return outcomes;
  }
}
