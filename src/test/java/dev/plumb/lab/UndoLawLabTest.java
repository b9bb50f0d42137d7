package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An automatic undo does no harm: two hosts get the same bad release, one of them with {@code
 * --no-safe}. {@code -Dplumb.seed} is the first seed, and {@code -Dplumb.tries} their number.
 */
@OnTheLab(hosts = {"node1", "node2"})
class UndoLawLabTest {

  static IntStream seeds() {
    int first = Integer.getInteger("plumb.seed", 0);
    return IntStream.range(first, first + Integer.getInteger("plumb.tries", 16));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void leavesAHostNoWorseThanAPlainApply(int seed, @TempDir Path project) throws IOException {
    GeneratedRelease release = new GeneratedRelease(seed);
    String playbook = release.playbook();
    Path site = Files.writeString(project.resolve("site.yml"), playbook);
    List.of("node1", "node2").forEach(host -> LabHosts.output(host, release.host()));
    apply(site, "node1,node2", 1, "--safe").endedWith(0);

    apply(site, "node1", 2, "--no-safe");
    String shown = playbook + apply(site, "node2", 2, "--safe").endedWith(3).out();

    List<String> plain = LabHosts.output("node1", release.findings()).lines().toList();
    List<String> safe = LabHosts.output("node2", release.findings()).lines().toList();
    assertThat(safe).as(shown).contains("data").containsAll(plain);
    if (release.hasOnlyBadFiles()) {
      assertThat(safe).as(shown).contains("shop", "agent");
    }
  }

  private static LabHosts.Ran apply(Path site, String hosts, int release, String option) {
    return LabHosts.plumb(
        "apply",
        site.toString(),
        "--limit",
        hosts,
        "-e",
        "release=" + release,
        "--settle",
        "1",
        option);
  }
}
