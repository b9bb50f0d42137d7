package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.PassedTests;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.HostTests;
import dev.plumb.engine.task.RunHosts;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.task.TestRun;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the tests of a playbook with their earlier results, and records them for the next apply.
 */
public final class Regressions {

  private static final ShellScript FOREIGN = ShellScript.of(Regressions.class, "foreign-hosts.sh");

  /**
   * A test that has ended the run on a host, although it used to pass.
   *
   * @param isRepeatable false if its failure after an undo would show nothing, since it may name
   *     the new release
   * @param isCertain whether no third party can be the cause
   */
  record Regression(TaskInstance test, boolean isRepeatable, boolean isCertain) {}

  /** Whom a test asks, as far as its arguments show. */
  private enum Server {
    OWN,
    FOREIGN,
    UNKNOWN
  }

  private final TaskContext context;
  private final RunHosts all;
  private final Map<HostRun, Regression> found = new ConcurrentHashMap<>();
  private final Map<HostRun, Boolean> passes = new ConcurrentHashMap<>();

  /** The hosts whose test no longer fails in the same way, or cannot show that. */
  private final Set<HostRun> closed = ConcurrentHashMap.newKeySet();

  private Optional<EngineRun> preflight = Optional.empty();

  Regressions(EngineRun run) {
    this.all = run.shared().hosts();
    this.context = run.shared().tasks();
  }

  /** Sets the check before a safe apply, which sees the hosts as they were. */
  public void compareWith(EngineRun check) {
    preflight = Optional.of(check);
  }

  private static HostRun tester(HostRun host) {
    return host.tests().proxy().orElse(host);
  }

  private void forEachTester(List<HostRun> hosts, Consumer<HostRun> work) {
    context
        .executor()
        .runUntilBlocked(
            hosts.stream()
                .map(Regressions::tester)
                .distinct()
                .filter(host -> !host.isUnreachable())
                .toList(),
            work);
  }

  /** Examines the failures of some hosts. */
  void find(List<HostRun> hosts) {
    Map<HostName, List<DriftTracker.Owner>> owners =
        hosts.isEmpty() ? Map.of() : context.applied().owners();
    forEachTester(
        hosts,
        host ->
            find(host, owners.getOrDefault(host.name(), List.of()))
                .ifPresent(test -> found.put(host, test)));
  }

  private Optional<Regression> find(HostRun host, List<DriftTracker.Owner> owners) {
    List<TestRun> runs = host.tests().failure();
    if (runs.isEmpty()) {
      return Optional.empty();
    }
    TestRun test = runs.getLast();
    PassedTests last = context.applied().passedTests(host.name(), owners);
    List<ModuleCall<?, ?>> calls = runs.stream().flatMap(each -> each.calls().stream()).toList();
    boolean isSame =
        !calls.isEmpty()
            && calls.stream()
                .allMatch(call -> last.of(call.instance().task()).contains(TestRun.question(call)));
    if (test.calls().stream().anyMatch(call -> before(host, call).orElse(false))) {
      return Optional.of(
          new Regression(test.instance(), true, server(host, calls) != Server.FOREIGN));
    }
    Set<String> passed = last.of(test.instance().task());
    // A new question beside all former ones is a new test. One in their place may name the release.
    boolean hasPassed =
        !Collections.disjoint(passed, test.failed())
            || !host.tests().after(PassedTests.NONE).of(test.instance().task()).containsAll(passed);
    boolean failedAlready =
        isSame && calls.stream().noneMatch(call -> before(host, call).orElse(true));
    boolean mayWork = !calls.isEmpty() && host.tests().hasAnswered();
    return !hasPassed || failedAlready
        ? Optional.empty()
        : Optional.of(server(host, calls))
            .filter(server -> server != Server.FOREIGN)
            .map(server ->
                new Regression(
                    test.instance(),
                    isSame || (server == Server.UNKNOWN && mayWork),
                    server == Server.OWN && !mayWork));
  }

  Optional<Regression> of(HostRun host) {
    return Optional.ofNullable(found.get(tester(host)));
  }

  private Optional<Boolean> before(HostRun host, ModuleCall<?, ?> call) {
    return preflight
        .flatMap(check -> check.host(host.name()))
        .flatMap(checked -> checked.tests().hasPassed(call));
  }

  /** Returns whether a test has failed that asks only other machines. */
  static boolean hasFailedElsewhere(HostRun host) {
    return server(
            host,
            tester(host).tests().failure().stream().flatMap(each -> each.calls().stream()).toList())
        == Server.FOREIGN;
  }

  /** Lets the host resolve the addresses of some calls. */
  private static Server server(HostRun host, List<ModuleCall<?, ?>> calls) {
    List<String> names =
        new ArrayList<>(calls.stream().flatMap(Regressions::addresses).distinct().toList());
    String own = host.session().target().map(Target::address).orElse("");
    boolean namesHost = names.removeAll(List.of(own, host.name().value()));
    if (names.isEmpty()) {
      return namesHost ? Server.OWN : Server.UNKNOWN;
    }
    Command question =
        FOREIGN.command(Stream.concat(Stream.of(own), names.stream()).toArray(String[]::new));
    try {
      if (host.session().queryNow(RoundTrip.Cause.LATER_PROBES, RunAs.LOGIN, Probe.output(question))
          instanceof Reading.Observed<String>(String foreign)) {
        if (foreign.lines().count() == names.size() && !namesHost) {
          return Server.FOREIGN;
        }
        // The loopback address of a delegate is its own.
        if (foreign.isEmpty() && calls.stream().allMatch(call -> call.delegate().isEmpty())) {
          return Server.OWN;
        }
      }
    } catch (UnreachableException _) {
      // The undo reports it.
    }
    return Server.UNKNOWN;
  }

  private static Stream<String> addresses(ModuleCall<?, ?> call) {
    return call.spec() instanceof AsksServers spec ? spec.servers().stream() : Stream.empty();
  }

  /** Returns whether a test that used to pass has ended the run on a host, and may still fail. */
  boolean isOpen(HostRun host) {
    return of(host).isPresent() && !closed.contains(tester(host));
  }

  /** Repeats the failed tests after an undo, and names those that still fail. */
  void repeat(List<HostRun> hosts) {
    Consumer<HostRun> repeat =
        host ->
            of(host)
                .ifPresent(test -> {
                  if (test.isRepeatable() && failsAlike(host, test)) {
                    closed.remove(host);
                  } else {
                    closed.add(host);
                  }
                });
    all.takeBack(
        () -> context.feature(UndoRecorder.class).without(() -> forEachTester(hosts, repeat)));
  }

  /**
   * Returns whether the failed test of a host passes after an undo; empty unless it was repeated.
   */
  public Optional<Boolean> passesAgain(HostRun host) {
    return Optional.ofNullable(passes.get(tester(host)));
  }

  private boolean failsAlike(HostRun host, Regression broken) {
    context.events().publishBusy(host.name(), "repeating the failed test");
    HostTests.Repetition result = host.tests().repeatFailure();
    passes.put(host, result == HostTests.Repetition.PASSES);
    if (result == HostTests.Repetition.PASSES || context.interruption().isRequested()) {
      return false;
    }
    boolean isAlike = result == HostTests.Repetition.FAILS_ALIKE;
    // Reports print the undo now, and so before this warning.
    context.events().publish(new Event.TaskStarted("undo", "undo", Place.NONE));
    context
        .events()
        .warn(
            Diagnostic.warning(
                "Test still fails",
                broken.test().task().location().place().withoutText(),
                "\"%s\" still fails on %s after the undo. %s"
                    .formatted(
                        context.expressions().name(broken.test(), host.vars()),
                        host.name(),
                        isAlike
                            ? "Unless it expects the new release, the cause is elsewhere, or a change that no undo takes back."
                            : "It gets another answer now, so it may only expect the new release.")));
    return isAlike;
  }

  /** Records what has passed on some hosts. An undo of the run brings the former results back. */
  public void record(List<HostRun> hosts) {
    DriftTracker applied = context.applied();
    Map<HostName, List<DriftTracker.Owner>> owners = applied.owners();
    for (HostRun host : hosts) {
      if (host.tests().isEmpty() || host.isUnreachable()) {
        continue;
      }
      List<DriftTracker.Owner> own = owners.getOrDefault(host.name(), List.of());
      PassedTests last = applied.passedTests(host.name(), own);
      PassedTests now = host.tests().after(last);
      for (DriftTracker.Owner owner : now.equals(last) ? List.<DriftTracker.Owner>of() : own) {
        applied.record(owner, host.name(), now);
        context
            .feature(UndoRecorder.class)
            .note(owner, applied.linesOf(host.name(), last), host.name(), Set.of());
      }
    }
  }
}
