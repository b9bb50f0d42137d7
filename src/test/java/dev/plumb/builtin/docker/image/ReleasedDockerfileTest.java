package dev.plumb.builtin.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ClusterHarness;
import dev.plumb.remote.StateFolder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasedDockerfileTest {

  @ParameterizedTest
  @ValueSource(strings = {"0.5.0", "0.7.0"})
  void readsTheDockerfileThatAReleaseHasKept(String release) throws Exception {
    ImageSpec spec =
        ClusterHarness.of(new DockerImageModule()).read("{name: 'team/app:1', source: pull}");
    String place =
        StateFolder.find("/dockerfiles")
            + """
            mkdir -p "$d" && cp src/test/resources/released/%s/dockerfiles/team+app "$d/$0" && "$@"
            rm "$d/$0"
            """
                .formatted(release);
    // Not every system can check out a file with the colon of the stored name.
    List<String> words = new ArrayList<>(List.of("sh", "-c", place, "team+app:1"));
    words.addAll(KeptDockerfile.probe(spec).questions().getFirst().words());

    byte[] read = new ProcessBuilder(words).start().getInputStream().readAllBytes();

    assertThat(read)
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("FROM scratch\nCOPY Dockerfile /\n");
  }
}
