package dev.plumb.protect.health;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.task.HostRun;
import dev.plumb.project.playbook.Become;
import dev.plumb.project.playbook.Inherited;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Rollout;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The plays that ask the sites of a run's hosts, unless the health playbook does that itself. */
final class SitePlays {

  private static final String MODULE = "web_health";

  private final EngineRun run;

  /** For each host, a task whose connection and user see the most there. */
  private final Map<HostName, TaskInstance> ways = new LinkedHashMap<>();

  SitePlays(EngineRun run) {
    this.run = run;
  }

  /** Finds the hosts. The servers of the control machine are left alone. */
  void begin() {
    boolean isAsked =
        run.hooks().health().stream()
            .flatMap(each -> each.plays().stream())
            .flatMap(Play::writtenTasks)
            .anyMatch(task -> task.module().equals(MODULE));
    if (isAsked || !run.options().records().has(RecordOptions.Safeguard.SITES)) {
      return;
    }
    for (PlayRun play : plays()) {
      List<TaskInstance> own =
          play.target().tasks().stream()
              .filter(each -> each.task().inherited().options().delegateTo().isEmpty())
              .toList();
      own.stream()
          .filter(SitePlays::becomesRoot)
          .findFirst()
          .or(() -> own.stream().findFirst())
          .ifPresent(way ->
              play.hosts().stream()
                  .map(HostRun::name)
                  .filter(host -> isRemote(host, way.play()))
                  .forEach(host ->
                      ways.merge(
                          host,
                          way,
                          (first, next) ->
                              becomesRoot(first) && !becomesRoot(next) ? first : next)));
    }
  }

  /** A prune and an undo run no play. */
  private List<PlayRun> plays() {
    try {
      return run.plays().isEmpty() ? run.resolvePlays() : run.plays();
    } catch (BadInputException _) {
      return List.of();
    }
  }

  private boolean isRemote(HostName host, Play play) {
    try {
      return run.shared()
          .tasks()
          .sessions()
          .session(host, play)
          .target()
          .filter(target -> target.kind() == Target.Kind.SSH)
          .isPresent();
    } catch (BadInputException | UnknownValueException _) {
      // Its tasks report that.
      return false;
    }
  }

  private static boolean becomesRoot(TaskInstance instance) {
    Become become = instance.task().inherited().become();
    return become.become().orElse(null) instanceof Value.Bool(boolean truth, _)
        && truth
        && become.user().map(Value::toString).orElse("root").equals("root");
  }

  /**
   * @param only the hosts to ask; empty for all
   */
  List<Playbook> of(Optional<List<HostName>> only) {
    Map<TaskInstance, List<HostName>> hosts = new LinkedHashMap<>();
    only.orElse(List.copyOf(ways.keySet())).stream()
        .distinct()
        .forEach(host ->
            Optional.ofNullable(ways.get(host))
                .ifPresent(way -> hosts.computeIfAbsent(way, _ -> new ArrayList<>()).add(host)));
    return hosts.entrySet().stream()
        .map(each -> new Playbook("", List.of(play(each.getKey(), each.getValue()))))
        .toList();
  }

  private Play play(TaskInstance way, List<HostName> hosts) {
    Play own = way.play();
    Inherited keywords = way.task().inherited();
    Become become = becomesRoot(way) ? keywords.become() : own.become();
    Task task =
        Task.plain(MODULE, Value.nothing(), Place.NONE, run.modules(), Set.of(), "")
            .named("site", Inherited.NONE.reaching(keywords.connection(), become));
    return new Play(
        "sites",
        own.place(),
        Value.text(hosts.stream().map(HostName::value).collect(Collectors.joining(","))),
        own.vars(),
        List.of(),
        false,
        own.become(),
        Rollout.DEFAULT,
        own.roleDefaults(),
        own.roleVars(),
        List.of(task),
        List.of(),
        own.varsFiles());
  }
}
