package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.fleet.Attempt;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dplumb.hosts=10000} simulates more hosts. */
@Tag("process")
@Tag("long")
class ManyFleetHostsTest {

  private static final int HOSTS = Integer.getInteger("plumb.hosts", 1000);
  private static final int TASKS = 3;

  /** Reports a result for each task and host of a unit, without doing anything. */
  private static Event.RunEnded simulate(Attempt attempt) {
    EventSink events = attempt.events(new Redaction());
    List<HostName> hosts =
        List.of(attempt.unit().hosts().split(",")).stream().map(HostName::new).toList();
    SortedMap<HostName, HostSummary> summaries = new TreeMap<>();
    events.accept(new Event.PlayStarted("all", Place.NONE, hosts));
    for (int task = 0; task < TASKS; task++) {
      events.accept(new Event.TaskStarted("t" + task, "command", Place.NONE));
      for (HostName host : hosts) {
        events.accept(new Event.TaskEnded(changed("t" + task, host), false));
        summaries.put(host, new HostSummary(0, TASKS, 0, 0, 0, 0, false, 1));
      }
    }
    return new Event.RunEnded(summaries, Duration.ZERO, false);
  }

  private static TaskResult changed(String task, HostName host) {
    return new TaskResult(
        "all",
        task,
        "command",
        host,
        Optional.empty(),
        Status.CHANGED,
        Place.NONE,
        Duration.ZERO,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Excuse.NONE,
        false,
        Map.of());
  }

  @Test
  @Timeout(300)
  void aSubmitterNeedsLittleMemory(@TempDir Path folder) throws Exception {
    TestFleet fleet = new TestFleet(folder);
    try {
      StringBuilder inventory = new StringBuilder("all:\n  hosts:\n");
      for (int i = 0; i < HOSTS; i++) {
        inventory.append("    h").append(i).append(":\n");
      }
      fleet.write("hosts.yml", inventory.toString());
      fleet.write("site.yml", "- {hosts: all, gather_facts: false, tasks: [{command: 'true'}]}\n");
      fleet.startWorker(ManyFleetHostsTest::simulate);

      Process submitter =
          fleet.startPlumb(List.of("-Xmx64m"), fleet.applyWords("--fleet", fleet.url));

      int status = submitter.waitFor();
      String output = Files.readString(folder.resolve("process.log"));
      assertThat(status).as(output).isZero();
      assertThat(output).contains(HOSTS + " hosts changed");
    } finally {
      fleet.close();
    }
  }
}
