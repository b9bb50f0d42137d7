package dev.plumb.engine;

import static dev.plumb.engine.ThingModule.done;
import static dev.plumb.engine.ThingModule.get;
import static dev.plumb.engine.ThingModule.is;
import static dev.plumb.engine.ThingModule.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.HostLeases;
import dev.plumb.engine.vars.LockOptions;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ScriptedHost;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a run locks a host, and what it does if another run has the lock. */
class LockingTest {

  private static final Step LOCK =
      new Step.Lock("20260102-030405-000-me@here", "me@here, run 20260102-030405-000");
  private static final Exec BUSY = lockedSince("20270101");
  private static final Exec OUTDATED = Exec.Exited.of(Step.Lock.OUTDATED, "", "");

  private static final String PLAYBOOK =
      """
      - hosts: all
        tasks:
          - {name: a, thing: {name: a, value: '1'}}
          - {name: b, thing: {name: b, value: '1'}}
      """;

  private static Exec lockedSince(String time) {
    return Exec.Exited.of(Step.Lock.BUSY, time + "-anna anna@ws1, process 7\n", "");
  }

  @TempDir private Path folder;
  private EngineFixture run;
  private ScriptedHost node;

  @BeforeEach
  void oneHost() {
    run = new EngineFixture(folder);
    node = run.host("node");
  }

  private Event.RunEnded apply(int timeout) {
    return apply(timeout, HostLeases.NONE);
  }

  private Event.RunEnded apply(int timeout, HostLeases leases) {
    ConnectionOptions none = ConnectionOptions.NONE;
    LockOptions lock = new LockOptions(Duration.ofSeconds(timeout), () -> "me@here", leases);
    return run.run(
        PLAYBOOK,
        RunOptions.Mode.APPLY,
        options ->
            new RunOptions(
                options.mode(),
                options.limit(),
                options.tags(),
                options.extraVars(),
                options.forks(),
                options.diff(),
                options.forceHandlers(),
                new ConnectionOptions(
                    none.local(),
                    none.timeout(),
                    none.user(),
                    none.keys(),
                    none.password(),
                    none.become(),
                    none.becomeUser(),
                    none.becomePassword(),
                    none.hostKeys(),
                    Optional.of(lock))));
  }

  @Test
  void locksNothingWithoutAChange() {
    node.expect(get("a"), is("1")).expect(get("b"), is("1"));

    apply(0);

    assertThat(node.roundTrips()).isEqualTo(1);
  }

  @Test
  void locksTogetherWithTheFirstChange() {
    node.expect(get("a"), is("1")).expect(get("b"), is("0"));
    node.expect(LOCK, done()).expect(put("b", "1"), done()).expect(get("b"), is("1"));

    apply(0);

    assertThat(run.statuses()).containsExactly("node a ok", "node b changed");
    assertThat(node.roundTrips()).isEqualTo(2);
  }

  @Test
  void probesAgainAfterAnotherRun() {
    node.expect(get("a"), is("0")).expect(get("b"), is("0"));
    node.expect(LOCK, OUTDATED);
    node.expect(get("a"), is("1")).expect(get("b"), is("1"));

    apply(0);

    assertThat(run.statuses()).containsExactly("node a ok", "node b ok");
  }

  @Test
  void waitsForAnotherRun() {
    node.expect(get("a"), is("0")).expect(get("b"), is("0"));
    node.expect(LOCK, BUSY).expect(LOCK, OUTDATED);
    node.expect(get("a"), is("1")).expect(get("b"), is("1"));

    apply(60);

    assertThat(run.statuses()).containsExactly("node a ok", "node b ok");
    assertThat(run.events())
        .filteredOn(Event.HostBusy.class::isInstance)
        .last()
        .hasToString("HostBusy[host=node, doing=waiting for the lock of anna@ws1, process 7]");
  }

  /** Otherwise two runs could wait for each other. */
  @ParameterizedTest
  @CsvSource({"20250101, true", "20270101, false"})
  void releasesItsOtherHostsWhileItWaitsForAnEarlierRun(String begin, boolean released) {
    ScriptedHost other = run.host("other");
    other.expect(get("a"), is("0")).expect(get("b"), is("1"));
    other.expect(LOCK, done()).expect(put("a", "1"), done()).expect(get("a"), is("1"));
    other.expect(get("b"), is("1"));
    node.expect(get("a"), is("1")).expect(get("b"), is("0"));
    node.expect(LOCK, lockedSince(begin)).expect(LOCK, OUTDATED).expect(get("b"), is("1"));

    apply(60);

    assertThat(run.statuses())
        .containsExactlyInAnyOrder("node a ok", "other a changed", "node b ok", "other b ok");
    assertThat(other.abandoned()).isEqualTo(released);
  }

  @Test
  void showsItsLeaseToTheHost() {
    Step fenced =
        new Step.Lock(
            "20260102-030405-000-me@here",
            "me@here, run 20260102-030405-000",
            Optional.of(new Step.Lock.Fence(new HostName("node"), 7)));
    node.expect(get("a"), is("0")).expect(get("b"), is("1"));
    node.expect(fenced, Exec.Exited.of(Step.Lock.FENCED, "", ""));

    apply(0, _ -> new HostLeases.Lease(7, Optional.empty()));

    assertThat(run.statuses()).containsExactly("node a locked");
  }

  @Test
  void changesNothingWithoutALease() {
    node.expect(get("a"), is("0")).expect(get("b"), is("1"));

    apply(0, _ -> new HostLeases.Lease(0, Optional.of("anna@ws1")));

    assertThat(run.statuses()).containsExactly("node a locked");
  }

  @Test
  void waitsForALease() {
    Iterator<Optional<String>> refusals =
        List.of(Optional.of("anna@ws1"), Optional.<String>empty()).iterator();
    node.expect(get("a"), is("0")).expect(get("b"), is("1"));
    node.expect(LOCK, done()).expect(put("a", "1"), done()).expect(get("a"), is("1"));
    node.expect(get("b"), is("1"));

    apply(60, _ -> new HostLeases.Lease(0, refusals.next()));

    assertThat(run.statuses()).containsExactly("node a changed", "node b ok");
  }

  @Test
  void leavesALockedHostAndContinuesWithTheOthers() {
    ScriptedHost other = run.host("other");
    other.expect(get("a"), is("1")).expect(get("b"), is("1"));
    node.expect(get("a"), is("0")).expect(get("b"), is("1")).expect(LOCK, BUSY);

    apply(0);

    assertThat(run.statuses())
        .containsExactlyInAnyOrder("node a locked", "other a ok", "other b ok");
    assertThat(run.summary("node").locked()).isTrue();
    assertThat(
            run.results().stream()
                .flatMap(result -> result.problem().stream())
                .map(Diagnostic::detail))
        .containsExactly(
            """
            node is being changed by anna@ws1, process 7.
            To wait for that run, set or raise --lock-timeout SECONDS. If it no longer exists, remove its lock:
                plumb unlock node\
            """);
  }
}
