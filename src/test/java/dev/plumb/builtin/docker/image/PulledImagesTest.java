package dev.plumb.builtin.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.ClientClusterModule;
import dev.plumb.builtin.docker.image.ImageState.Image;
import dev.plumb.builtin.docker.image.ImageState.Images;
import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterHarness;
import dev.plumb.module.ClusterModule;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PulledImagesTest {

  private final ClusterModule<ImageSpec, ImageState> module =
      new ClientClusterModule<>(new DockerImageModule());
  private final Map<HostName, ImageSpec> specs = new TreeMap<>();
  private final Map<HostName, ImageState> states = new TreeMap<>();

  private void hosts(String arguments, Images... hosts) {
    for (int i = 0; i < hosts.length; i++) {
      specs.put(
          new HostName("node" + i),
          ClusterHarness.of(module).read("{name: 'redis:7', source: pull%s}".formatted(arguments)));
      states.put(new HostName("node" + i), hosts[i]);
    }
  }

  private static Images with(String id, String content, String architecture) {
    return new Images(Map.of("redis:7", new Image(id, Map.of(), content)), architecture);
  }

  private static Images with(String id) {
    return with(id, id, "x86_64");
  }

  private List<String> changes() {
    return module.plan(specs, states) instanceof ClusterPlan.Needed<ImageState> needed
        ? needed.changes().stream()
            .map(each -> each.host() + ": " + each.change().describe())
            .toList()
        : List.of();
  }

  @Test
  void namesTheHostThatDiffersFromMost() {
    hosts(", when_hosts_differ: warn", with("new"), with("old"), with("old"));

    assertThat(changes()).isEmpty();
    assertThat(module.warnings(specs, states))
        .map(Diagnostic::detail)
        .singleElement()
        .asString()
        .startsWith(
            "redis:7 is not the same on all hosts:\n    node0 has new, but node1 has old\nTo copy");
  }

  @Test
  void copiesTheMostCommonImageInsteadOfPullingANewerOne() {
    hosts(
        ", when_hosts_differ: copy",
        with("new"),
        with("old"),
        with("old"),
        new Images(Map.of(), "x86_64"),
        new Images(Map.of(), "aarch64"));

    assertThat(changes())
        .containsExactly(
            "node0: image: new -> as on node1",
            "node3: image: absent -> as on node1",
            "node4: image: absent -> pulled");
  }

  @Test
  void acceptsAnotherArchitectureAndAnotherIdOfTheSameContent() {
    hosts(
        ", when_hosts_differ: copy",
        with("a"),
        with("b", "a", "x86_64"),
        with("c", "c", "aarch64"));

    assertThat(changes()).isEmpty();
  }

  @Test
  void comparesNothingByDefault() {
    hosts("", with("new"), with("old"));

    assertThat(changes()).isEmpty();
    assertThat(module.warnings(specs, states)).isEmpty();
  }
}
