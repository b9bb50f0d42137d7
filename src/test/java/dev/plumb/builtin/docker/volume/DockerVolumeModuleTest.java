package dev.plumb.builtin.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.volume.DockerVolumeModule.Volume;
import dev.plumb.module.ModuleHarness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DockerVolumeModuleTest {

  private final ModuleHarness<DockerVolumeModule.Spec, Optional<Volume>> volume =
      ModuleHarness.of(new DockerVolumeModule()).withReadOnly("/bin/sh");

  private static Optional<Volume> found(Map<String, String> options) {
    return Optional.of(new Volume("local", options, Map.of("team", "web", "x", "y")));
  }

  @Test
  void createsAndRemoves() {
    volume
        .plan("{name: data, driver_options: {type: tmpfs}, labels: {team: web}}", Optional.empty())
        .needs(
            """
            volume: absent -> present
              run docker volume create --driver local --opt type=tmpfs --label team=web -- data
            """);
    volume
        .plan("{name: data, state: absent}", found(Map.of()))
        .needs("volume: present -> absent\n  run docker volume rm -- data\n");
    volume.plan("{name: data, state: absent}", Optional.empty()).isInSync();
  }

  /** Its content is lost with it. */
  @Test
  void replacesOnlyWhenAsked() {
    volume.plan("{name: data, labels: {team: web}}", found(Map.of("type", "nfs"))).isInSync();
    String other = "{name: data, driver_options: {type: tmpfs}";
    volume
        .plan(other + "}", found(Map.of("type", "nfs")))
        .isBlocked("Volume has other options")
        .notFixableByEarlierTask();
    volume
        .plan(other + ", recreate: options-changed}", found(Map.of("type", "nfs")))
        .needs(
            """
            volume: other options -> new
              run docker volume rm -- data
              run docker volume create --driver local --opt type=tmpfs -- data
            """);
  }

  @Test
  void keepsAVolumeWithOtherOptionsInAnsibleContent() {
    var spec =
        ModuleHarness.of(volume.module())
            .inAnsibleContent()
            .read("{name: data, driver_options: {type: tmpfs}}");

    volume.plan(spec, found(Map.of("type", "nfs"))).isInSync();
    assertThat(volume.module().result(spec, found(Map.of("type", "nfs")), List.of()).get("msg"))
        .hasToString("The volume has other options, and stays as it is.");
  }
}
