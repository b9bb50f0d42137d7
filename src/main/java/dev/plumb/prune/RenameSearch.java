package dev.plumb.prune;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.protect.validate.Validations;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.restore.Thing;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The replaced leftovers of each host, as silent checks find them before an apply.
 *
 * @param listed the records as they were when the leftovers were listed
 * @param rejected those that a validator does not accept beside their successors
 */
record RenameSearch(
    DriftTracker listed,
    Map<HostName, List<Replacement>> found,
    Map<HostName, List<Replacement>> rejected) {

  /** How much more a certain rejection counts than a doubtful one. */
  private static final int CERTAIN = 1000;

  /** Empty if there are none, or a check ends with an error, which the run reports itself. */
  static Optional<RenameSearch> of(EngineRun run, Prune prune) {
    Map<HostName, List<Candidate>> leftovers = new TreeMap<>();
    EngineRun check =
        run.beside(
            run.playbooks(), run.options().checking(ProbeOptions.Goal.PRUNE), hooks(run), _ -> {});
    if (!completes(check, search -> leftovers.putAll(search.find(Optional.of(prune))))) {
      return Optional.empty();
    }
    leftovers.values().forEach(all -> all.replaceAll(prune::mayForget));
    leftovers
        .entrySet()
        .removeIf(each ->
            Replacement.among(each.getValue(), check.host(each.getKey()).orElseThrow()).isEmpty());
    if (leftovers.isEmpty()) {
      return Optional.empty();
    }
    ProjectChecks checks =
        new ProjectChecks(
            _ -> check, (other, hosts) -> other.check(hosts, run.options(), hooks(run)));
    prune.project().others().get().forEach(other -> checks.consult(other, leftovers));
    Map<HostName, List<Replacement>> found = new TreeMap<>();
    leftovers.forEach(
        (host, all) -> found.put(host, Replacement.among(all, check.host(host).orElseThrow())));
    return Optional.of(
        new RenameSearch(check.shared().tasks().applied(), found, rejected(run, found)));
  }

  private static boolean completes(EngineRun check, Consumer<LeftoverSearch> atEnd) {
    try {
      Event.RunEnded _ = Leftovers.search(check, Optional.empty(), atEnd).run(List.of());
      return true;
    } catch (BadInputException _) {
      return false;
    } finally {
      check.inventory().forgetAdditions();
    }
  }

  private static RunHooks hooks(EngineRun run) {
    return RunHooks.NONE.recording(run.shared().tasks().applied().checkout());
  }

  /** Lets the validators judge each host with and without the former files of each task. */
  private static Map<HostName, List<Replacement>> rejected(
      EngineRun run, Map<HostName, List<Replacement>> found) {
    Map<HostName, List<Replacement>> gone = only(found, each -> !each.hasUnit());
    Map<HostName, Integer> withBoth = gone.isEmpty() ? Map.of() : objections(run, Map.of());
    gone.keySet().retainAll(withBoth.keySet());
    if (gone.isEmpty()) {
      return gone;
    }
    Map<HostName, Integer> least = new HashMap<>(objections(run, gone));
    List<List<Object>> tasks =
        gone.values().stream().flatMap(List::stream).map(Replacement::task).distinct().toList();
    for (List<Object> task : tasks) {
      Map<HostName, List<Replacement>> fewer = only(gone, each -> !each.task().equals(task));
      Map<HostName, Integer> now = fewer.isEmpty() ? withBoth : objections(run, fewer);
      for (HostName host : List.copyOf(gone.keySet())) {
        int count = now.getOrDefault(host, 0);
        // If a safe apply refuses the host either way, it must show the error that no prune
        // repairs.
        if (count <= least.getOrDefault(host, 0)
            && (count < CERTAIN || !run.options().records().safe())) {
          least.put(host, count);
          gone.put(host, fewer.getOrDefault(host, List.of()));
        }
      }
    }
    return gone;
  }

  private static Map<HostName, List<Replacement>> only(
      Map<HostName, List<Replacement>> all, Predicate<Replacement> wanted) {
    Map<HostName, List<Replacement>> some = new TreeMap<>(all);
    some.replaceAll((_, own) -> own.stream().filter(wanted).toList());
    some.values().removeIf(List::isEmpty);
    return some;
  }

  /** Counts by host the validators that do not pass without some leftovers. */
  private static Map<HostName, Integer> objections(
      EngineRun run, Map<HostName, List<Replacement>> gone) {
    Stage stage =
        Stage.of(
            _ -> false,
            sink -> {
              EngineRun check =
                  run.beside(run.playbooks(), run.options().validating(), hooks(run), sink);
              hide(gone, check);
              boolean _ = completes(check, _ -> {});
            });

    return stage.validations().stream()
        .filter(each -> each.result() != ValidationResult.Kind.PASSED)
        .collect(
            Collectors.toMap(
                ValidationResult::host,
                each -> each.result() == ValidationResult.Kind.FAILED ? CERTAIN : 1,
                Integer::sum));
  }

  /** Takes leftovers out of the view of a check's validators, at the tasks that replace them. */
  static void hide(Map<HostName, List<Replacement>> gone, EngineRun check) {
    Map<HostName, CallInterceptor> hosts = new HashMap<>();
    check.attach(new Interception(hosts));
    gone.forEach((name, all) -> {
      List<Replacement> due = new ArrayList<>(all);
      hosts.put(
          name,
          (call, attempt) -> {
            due.stream()
                .filter(each -> each.isOf(call.instance()))
                .flatMap(each -> each.leftovers().stream())
                .map(Candidate::now)
                .filter(Thing::isPath)
                .forEach(old ->
                    check
                        .feature(Validations.class)
                        .addRemoval(
                            call.instance(),
                            check.host(name).orElseThrow(),
                            RemotePath.of(old.file())));
            due.removeIf(each -> each.isOf(call.instance()));
            return attempt.get();
          });
    });
  }
}
