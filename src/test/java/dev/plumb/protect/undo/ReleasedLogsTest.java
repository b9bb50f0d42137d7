package dev.plumb.protect.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.undo.ContainerUndo;
import dev.plumb.change.Plan;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.remote.Exec;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Restorer;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a release has stored on hosts with docker and systemd. */
class ReleasedLogsTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released", name));
  }

  @Test
  void readsTheContainerThatAHandlerHasReplaced() throws IOException {
    UndoLog log = UndoLog.read(sample("0.6.0/container.log"), "/undo", false);

    assertThat(log.stays()).isEmpty();
    assertThat(log.handlers()).containsEntry("node1", Set.of());
    assertThat(log.items())
        .map(item -> item.restoration().describe())
        .containsExactlyInAnyOrder(
            "/srv/shop.conf", "state of container shop", "restart of container shop");
  }

  @Test
  void readsAReplacedImageAndARestart() throws IOException {
    UndoLog log = UndoLog.read(sample("0.7.0/container.log"), "/undo", false);

    assertThat(log.stays()).containsExactly("\"an image\" (command)");
    assertThat(log.items())
        .map(item -> item.restoration().describe())
        .containsExactlyInAnyOrder(
            "/srv/image/Dockerfile",
            "state of container shop",
            "restart of container shop",
            "restart of \"a restart\" (command)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.6.0", "0.7.0"})
  void findsNothingToDoForTheContainerThatItsUndoHasMade(String release) throws IOException {
    assertThat(undoOf(release, sample(release + "/restored-container.json")))
        .isEqualTo(Plan.inSync());
  }

  private static Plan<?> undoOf(String release, String inspected) throws IOException {
    Restoration.OfThing saved =
        UndoLog.read(sample(release + "/container.log"), "/undo", false).items().stream()
            .map(UndoLog.Item::restoration)
            .filter(each -> each.describe().equals("state of container shop"))
            .map(Restoration.OfThing.class::cast)
            .findFirst()
            .orElseThrow();
    Reading<Restorer.Found> found =
        ContainerUndo.of(saved.left())
            .restore(saved.left(), saved.desired())
            .read(List.of(new Exec.Exited(0, Bytes.utf8(inspected + "\0[]\0\0\0"), Bytes.EMPTY)));
    return ((Reading.Observed<Restorer.Found>) found).state().plan();
  }

  @ParameterizedTest
  @CsvSource({"0.6.0, 20270102-075353-152", "0.7.0, 20270105-050205-340"})
  void readsTheServicesOfADueComparison(String release, String run) throws IOException {
    String[] parts = sample(release + "/due").split("\n", 5);

    assertThat(SavedRun.read(parts[1], parts[2]).id()).isEqualTo(run);
    assertThat(ServiceList.parse(parts[4]).orElseThrow().services().values())
        .map(ServiceStatus::title)
        .contains("ssh.service");
  }

  @Test
  void advisesAnUpgradeForANewerLabel() throws IOException {
    String newer =
        sample("0.6.0/restored-container.json")
            .replace("restored\": \"", "restored\": \"plumb_restored 2 ");

    assertThat(undoOf("0.6.0", newer))
        .isInstanceOf(Plan.Refused.class)
        .asString()
        .contains("Upgrade plumb");
  }
}
