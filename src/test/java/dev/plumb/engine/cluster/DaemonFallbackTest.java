package dev.plumb.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.task.Outcome;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.RunsDaemon;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Where a round gets its additional steps. DaemonFallbackLabTest runs them. */
class DaemonFallbackTest {

  private static final Step START = Step.run("start");
  private static final Step.Await SERVING =
      new Step.Await(
          Command.of("ask", "it's me").withEnvironment(Map.of("API", "3")),
          Duration.ofSeconds(60),
          Duration.ofSeconds(1));

  record Spec() {}

  private record Sample(boolean reversible) implements RunsDaemon<Spec, Boolean> {
    @Override
    public Daemon daemon(HostName host, Map<HostName, Spec> specs, Map<HostName, Boolean> states) {
      if (!states.containsKey(host)) {
        throw new IllegalArgumentException("must be probed: " + host);
      }
      return new Daemon(
          "d.service",
          List.of(RemotePath.of("/srv/id")),
          List.of(RemotePath.of("/etc/secret"), RemotePath.of("/usr/bin/d")),
          SERVING,
          reversible);
    }

    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("sample", Spec.class, "Runs d.");
    }

    @Override
    public Probe<Boolean> probe(Spec spec) {
      return Probe.constant(true);
    }

    @Override
    public ClusterPlan<Boolean> plan(Map<HostName, Spec> specs, Map<HostName, Boolean> states) {
      return new ClusterPlan.InSync<>();
    }

    @Override
    public int rounds(int hosts) {
      return 1;
    }
  }

  private static HostChange on(String host, Step... steps) {
    return new HostChange(new HostName(host), Change.of("running", "no", "yes", steps));
  }

  private static List<HostChange> guard(boolean reversible, HostChange... round) {
    Sample module = new Sample(reversible);
    return new DaemonFallback<>(module, Map.of(), probed(module)).guard(List.of(round));
  }

  private static ClusterProgress<Spec, Boolean> probed(Sample module) {
    ClusterProgress<Spec, Boolean> progress = new ClusterProgress<>(module, List.of());
    progress.states().putAll(Map.of(new HostName("a"), true, new HostName("b"), true));
    return progress;
  }

  private static List<String> lines(List<HostChange> round) {
    return round.stream()
        .flatMap(each -> each.change().steps().stream().map(s -> each.host() + ": " + text(s)))
        .toList();
  }

  private static String text(Step step) {
    return step
        + (step instanceof Step.Run(Command command) && command.environment().containsKey("SERVES")
            ? ", serving"
            : "");
  }

  @Test
  void keepsTheFilesBeforeTheFirstStepAndVerifiesThemAfterTheLast() {
    assertThat(lines(guard(true, on("a"), on("a", Step.run("write")), on("a", START), on("a"))))
        .containsExactly(
            "a: run keep the files of d.service",
            "a: run write",
            "a: run start",
            "a: run verify that new files work for d.service, serving");
  }

  @Test
  void seesEachDaemonStayBeforeTheNextStartsAndServeOnlyAfterAllHaveStarted() {
    assertThat(
            lines(guard(true, on("a", START), on("b", START), on("a", SERVING), on("b", SERVING))))
        .startsWith(
            "a: run keep the files of d.service",
            "a: run start",
            "a: run verify that new files work for d.service",
            "b: run keep the files of d.service",
            "b: run start",
            "b: run verify that new files work for d.service",
            "a: run verify that new files work for d.service, serving",
            "a: wait until ask it's me");
  }

  @Test
  void judgesAHostThatItsFailureHasTakenOutOfThePlan() {
    Sample module = new Sample(true);
    ClusterProgress<Spec, Boolean> progress = probed(module);
    DaemonFallback<Spec, Boolean> fallback = new DaemonFallback<>(module, Map.of(), progress);
    HostName host = new HostName("a");
    Outcome failure =
        Outcome.failed(Diagnostic.error("Step failed", "keep the files of d.service"));
    fallback.begins(host);
    progress.isolate(host, failure);

    assertThat(fallback.takeBack(Map.of(host, failure))).containsEntry(host, failure);
    assertThat(fallback.hasUnconfirmed()).isFalse();
  }

  @Test
  void discardsTheCopyIfGoingBackIsUnsafe() {
    assertThat(lines(guard(false, on("a", START, SERVING))))
        .containsExactly(
            "a: run discard the former files of d.service",
            "a: run start",
            "a: wait until ask it's me");
  }

  @Test
  void keepsSettingsButNoProgramAndQuotesTheCondition() {
    Command last =
        ((Step.Run) guard(true, on("a", START)).getFirst().change().steps().getLast()).command();

    assertThat(last.words()).endsWith("d.service", "60", "/srv/id", "/etc/secret");
    assertThat(last.environment()).containsEntry("SERVES", "'env' 'API=3' 'ask' 'it'\\''s me'");
  }
}
