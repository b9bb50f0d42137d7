package dev.plumb.engine;

import static dev.plumb.engine.ThingModule.get;
import static dev.plumb.engine.ThingModule.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.event.TaskResult;
import dev.plumb.remote.Command;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.TransportObserver;
import dev.plumb.report.terminal.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which task is charged for a request that has the probes of several. */
class SharedRequestTest {

  @TempDir Path folder;

  /** A host that reports a day for the probe of the thing "slow", and a second for others. */
  private static final class TimedHost implements RemoteHost {
    private TransportObserver observer = TransportObserver.NONE;
    private int roundTrips;

    @Override
    public void observe(TransportObserver other) {
      observer = other;
    }

    @Override
    public List<Reply> send(List<Request> requests) {
      roundTrips++;
      Request request = requests.getFirst();
      observer.timed(
          request,
          List.of(),
          request.questions().stream()
              .map(question ->
                  question.equals(get("slow")) ? Duration.ofDays(1) : Duration.ofSeconds(1))
              .toList());
      return List.of(
          new Reply(List.of(), Collections.nCopies(request.questions().size(), is("1"))));
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int roundTrips() {
      return roundTrips;
    }

    @Override
    public void abort() {}

    @Override
    public void close() {}
  }

  @Test
  void chargesEachTaskForItsOwnProbe() {
    EngineFixture run = new EngineFixture(folder, _ -> new TimedHost());
    Profile profile = new Profile();
    run.hooks = RunHooks.NONE.withTraces(List.of(profile));

    run.run(
        """
        - hosts: all
          tasks:
            - {name: first, thing: {name: a, value: '1'}}
            - {name: slow, thing: {name: slow, value: '1'}}
            - {name: last, thing: {name: b, value: '1'}}
        """,
        "all: {hosts: {node: }}",
        RunOptions.Mode.CHECK,
        options -> options);

    assertThat(run.summary("node").roundTrips()).isEqualTo(1);
    assertThat(run.results().get(0).duration()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    assertThat(run.results().subList(1, 3))
        .extracting(TaskResult::duration)
        .containsExactly(Duration.ofDays(1), Duration.ofSeconds(1));
    assertThat(String.join("\n", profile.lines(Duration.ofDays(2))).replaceAll(" +", " "))
        .containsSubsequence(
            "86400.000 s 0.000 s \"slow\"",
            " 1.000 s 0.000 s \"first\"",
            " 1.000 s 0.000 s \"last\"");
  }
}
