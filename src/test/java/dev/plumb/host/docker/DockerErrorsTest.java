package dev.plumb.host.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerErrorsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?",
        "failed to connect to the docker API at unix:///var/run/docker.sock; check if the path is correct and if the daemon is running: dial unix /var/run/docker.sock: connect: no such file or directory"
      })
  void recognizesAStoppedDaemon(String error) {
    assertThat(DockerInspection.unavailability(Exec.Exited.of(1, "", error)))
        .contains(new DockerInspection.Stopped());
  }

  @Test
  void doesNotTakeADenialForAStoppedDaemon() {
    String error =
        "permission denied while trying to connect to the docker API at unix:///var/run/docker.sock";

    assertThat(DockerInspection.unavailability(Exec.Exited.of(1, "", error))).isEmpty();
  }
}
