package dev.plumb.engine;

import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.leftover.Candidate;
import dev.plumb.engine.leftover.HostSurvey;
import dev.plumb.engine.task.EventPublisher;
import dev.plumb.engine.task.HostRun;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.playbook.Playbook;
import dev.plumb.playbook.Task;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares the records of a run's hosts with what its plays have declared. */
record LeftoverSearch(
    List<Playbook> playbooks,
    List<PlayRun> plays,
    PlayContext shared,
    ModuleRegistry modules,
    boolean isLimited) {

  /** Only a host that has reached the end shows what the playbook declares. */
  private List<HostRun> finished() {
    return shared.hosts().all().stream().filter(host -> !host.isFailed()).toList();
  }

  private HostSurvey survey(HostRun host, Optional<Reversal.Prune> prune) {
    AppliedTasks applied = shared.tasks().applied();
    return new HostSurvey(
        host.name(),
        host.coverage(),
        applied,
        applied.checkout(),
        modules,
        prune.map(Reversal.Prune::named).orElse(List.of()),
        prune.map(Reversal.Prune::forgotten).orElse(List.of()),
        shared.tasks().events()::warn);
  }

  private HostSurvey.Tasks tasks(HostRun host) {
    List<PlayRun> own = plays.stream().filter(play -> play.hosts().contains(host)).toList();
    List<Task> tasks = new ArrayList<>();
    for (PlayRun play : own) {
      tasks.addAll(play.target().play().tasks());
      Stream.concat(play.target().tasks().stream(), play.handlers().all().stream())
          .flatMap(each -> each.tasks(host.coverage()::hasEnded))
          .forEach(tasks::add);
    }
    return new HostSurvey.Tasks(
        tasks,
        playbooks.stream()
            .flatMap(playbook -> playbook.plays().stream())
            .filter(
                play ->
                    own.stream()
                        .noneMatch(each -> each.target().play().place().equals(play.place())))
            .flatMap(play -> play.tasks().stream())
            .toList(),
        isLimited || finished().size() < shared.hosts().all().size());
  }

  /** Lets an apply give up what it no longer declares and must not remove. */
  void release() {
    forEach(host -> survey(host, Optional.empty()).release(() -> tasks(host)));
  }

  /**
   * @param prune it also reads the records that no task leads to
   */
  SortedMap<HostName, List<Candidate>> find(Optional<Reversal.Prune> prune) {
    SortedMap<HostName, List<Candidate>> found = new ConcurrentSkipListMap<>();
    forEach(
        host -> {
          HostSurvey survey = survey(host, prune);
          if (prune.isPresent()) {
            TaskRunner.catchingUnreachable(
                shared.tasks(), host, () -> survey.addAllRecords(host.session()));
          } else if (survey.mayHaveMissedRecords()) {
            survey.addAllRecords(host.session());
          }
          found.put(
              host.name(),
              survey.find(() -> tasks(host)).stream()
                  .map(
                      each ->
                          each.owner().session().equals(host.session())
                              ? each
                              : each.staying("the host's last play has another connection"))
                  .toList());
        });
    return found;
  }

  private void forEach(Consumer<HostRun> work) {
    shared
        .tasks()
        .executor()
        .runUntilBlocked(
            finished(),
            host -> {
              try {
                work.accept(host);
              } catch (UnreachableException _) {
                // Its tasks have ended, and leftovers change no status.
              }
            });
  }

  static void publish(SortedMap<HostName, List<Candidate>> found, EventPublisher events) {
    List<Leftover> all = new ArrayList<>();
    found.forEach(
        (host, candidates) ->
            candidates.reversed().stream()
                .filter(each -> !each.now().isAbsent())
                .forEach(each -> all.add(each.on(host))));
    if (!all.isEmpty()) {
      events.publish(new Event.LeftoversFound(all));
    }
  }
}
