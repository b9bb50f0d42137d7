package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.run.DependentTasks;
import dev.plumb.lab.GeneratedTasks.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generated playbooks, each on a new host: an apply changes what a check reports as changed, and
 * nothing else but what it reports as unknown. For more of them: {@code -Dplumb.playbooks=100}.
 */
@OnTheLab
@NewHosts("node0")
@Tag("long")
class CheckPredictionsLabTest {

  private static final List<String> SYSTEM =
      List.of(
          "group: {name: TEXT}",
          "group: {name: TEXT, state: absent}",
          "user: {name: TEXT, group: users}",
          "user: {name: TEXT, groups: [TEXT], append: true}",
          "user: {name: TEXT, state: absent, remove: true}",
          "file: {path: DIRECTORY, state: directory, owner: TEXT, mode: \"0755\"}",
          "file: {path: /home/TEXT, state: absent}",
          "cron: {name: TEXT, job: cat FILE}",
          "cron: {name: TEXT, state: absent}",
          "service: {name: cron, state: stopped, enabled: false}",
          "service: {name: cron, state: started, enabled: true}",
          "apt: {name: tree, update_cache: true}",
          "apt: {name: tree, state: absent}",
          "sysctl: {name: net.ipv4.ip_default_ttl, value: \"64\"}",
          "sysctl: {name: net.ipv4.ip_default_ttl, state: absent}",
          "iptables: {chain: FORWARD, comment: TEXT, jump: ACCEPT}",
          "iptables: {chain: FORWARD, comment: TEXT, jump: ACCEPT, state: absent}");

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("plumb.playbooks", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void matchWhatAnApplyChanges(int seed, @TempDir Path folder) throws IOException {
    List<String> generated = new DependentTasks(folder, Path.of("/srv"), seed).next(16, SYSTEM);
    String tasks =
        IntStream.range(0, generated.size())
            .mapToObj(
                i -> "- {name: '%d', ignore_errors: true, %s}\n".formatted(i, generated.get(i)))
            .collect(Collectors.joining());

    Map<String, Outcome> check = GeneratedTasks.run("check", folder, "node0", tasks);
    Map<String, Outcome> apply = GeneratedTasks.run("apply", folder, "node0", tasks);

    assertThat(check).hasSameSizeAs(generated);
    check.values().removeIf(outcome -> outcome.status().equals("unknown"));
    assertThat(GeneratedTasks.differences("check", check, "apply", apply)).as(tasks).isEmpty();
  }
}
