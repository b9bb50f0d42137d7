package dev.plumb.protect;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.outage.ServiceCommands;
import dev.plumb.module.outage.ServiceList;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.protect.outage.ServiceWatch;
import dev.plumb.protect.undo.UndoRecorder;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The services that had shown an earlier apply that they work, and died after its last look. */
public final class LateDeaths {
  private LateDeaths() {}

  /** Warns of those that are still down. It costs a request only if such a process has ended. */
  public static void name(EngineRun run) {
    TaskContext context = run.shared().tasks();
    List<HostRun> reachable =
        run.shared().hosts().all().stream().filter(host -> !host.isUnreachable()).toList();
    Map<DriftTracker.Owner, List<String>> ended =
        context.applied().ended(Set.copyOf(EngineRun.names(reachable)));
    if (!ended.isEmpty() && !context.interruption().isRequested()) {
      context
          .executor()
          .runUntilBlocked(
              List.copyOf(ended.keySet()),
              owner -> name(run, owner, ended.getOrDefault(owner, List.of())));
    }
  }

  /**
   * @param lines each has a process, the name of a unit or that of a container after a slash, and
   *     the ID of a run
   */
  private static void name(EngineRun run, DriftTracker.Owner owner, List<String> lines) {
    TaskContext context = run.shared().tasks();
    HostName host = owner.session().target().orElseThrow().host();
    Optional<String> newer = ServiceWatch.adviceIfNewer(lines);
    if (newer.isPresent()) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Saved state unreadable",
                  Place.NONE,
                  "An earlier run has left the file young in plumb's directory on %s. %s"
                      .formatted(host, newer.get())));
      return;
    }
    Map<String, String> runs = new HashMap<>();
    lines.stream()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3)
        .forEach(words -> runs.put(words[1].replaceFirst("^/", "container "), words[2]));
    try {
      if (owner
              .session()
              .queryNow(Cause.SERVICES, owner.as(), Probe.output(ServiceCommands.list().unshared()))
          instanceof Reading.Observed<String>(String output)) {
        for (ServiceList now : ServiceList.parse(output).stream().toList()) {
          now.services().values().stream()
              .filter(each ->
                  runs.containsKey(each.title())
                      && !run.feature(OutageCheck.class).hasReported(host, each.title()))
              .filter(
                  each -> (each.isDead() && !each.endedCleanly()) || each.isUnsteady(now.time()))
              .forEach(each ->
                  context
                      .events()
                      .warn(warning(host, each, runs.getOrDefault(each.title(), ""), context)));
        }
        if (!context.mode().check()) {
          run.feature(UndoRecorder.class)
              .endWith(owner, new Step.Run(ServiceCommands.forgetYoung(lines)));
        }
      }
    } catch (UnreachableException _) {
      // The note stays for the next run.
    }
  }

  private static Diagnostic warning(
      HostName host, ServiceStatus service, String run, TaskContext context) {
    String text =
        "%s on %s worked when an earlier apply last looked at it, and %s. If that apply is the cause, correct the project and apply again. This takes it back:"
            .formatted(
                service.title(),
                host,
                service.isDead()
                    ? "has failed since (" + service.ending() + ")"
                    : "keeps restarting");
    return Diagnostic.warning(
        "Service went down",
        Place.NONE,
        context.events().masked(Redaction.withoutControls(text))
            + "\n    "
            + Redaction.withoutControls("plumb undo %s --limit %s".formatted(run, host)));
  }
}
