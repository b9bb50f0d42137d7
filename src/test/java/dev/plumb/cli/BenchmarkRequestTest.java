package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.transport.shell.Script;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.value.Content;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts what a run of bench/site.yml sends to a host that is in sync. These figures do not depend
 * on the machine. If one grows on purpose, measure with bench/race and raise it.
 */
class BenchmarkRequestTest {

  private static final int BYTES = 20_930;
  private static final int COMMANDS = 18;
  private static final double TOLERANCE = 1.05;

  private static final Path PLAYBOOK = Path.of("bench/site.yml").toAbsolutePath();

  @TempDir private Path folder;

  /** Keeps the requests. Its answers do not matter: the first request depends on none. */
  private static final class RecordingHost implements RemoteHost {
    private final List<List<Request>> sent = new ArrayList<>();

    @Override
    public List<Reply> send(List<Request> requests) {
      sent.add(requests);
      return requests.stream()
          .map(request ->
              new Reply(
                  List.of(),
                  Collections.nCopies(request.questions().size(), Exec.Exited.of(1, "", ""))))
          .toList();
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int roundTrips() {
      return sent.size();
    }

    @Override
    public void abort() {}

    @Override
    public void close() {}
  }

  @Test
  void probesAllTasksInOneSmallRequest() throws IOException {
    Path inventory = Files.writeString(folder.resolve("hosts.ini"), "[cluster]\nnode.invalid\n");
    RecordingHost host = new RecordingHost();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    new Cli(
            TestEnvironments.of(out, out, false, Map.of(), folder, Optional.empty())
                .withConnections((_, _) -> host))
        .run("check", PLAYBOOK.toString(), "-i", inventory.toString(), "-vv");

    String firstRoundTrip = bytes.toString(StandardCharsets.UTF_8).split("] round trip")[1];
    assertThat(firstRoundTrip.lines().filter(line -> line.contains("]   task ")))
        .as("tasks that the first round trip probes")
        .hasSize(40);
    assertThat(host.sent.getFirst()).hasSize(1);
    Script script = Script.of(host.sent.getFirst().getFirst(), "0".repeat(32), Timeouts.DEFAULT);
    assertThat(script.header().length + script.payloads().stream().mapToLong(Content::size).sum())
        .as("bytes sent")
        .isLessThanOrEqualTo((long) (BYTES * TOLERANCE));
    assertThat(script.size())
        .as("commands that the script starts")
        .isLessThanOrEqualTo((int) (COMMANDS * TOLERANCE));
  }
}
