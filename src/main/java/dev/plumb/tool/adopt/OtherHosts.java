package dev.plumb.tool.adopt;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.Moment;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the other hosts that edited files would change. It asks none of them. */
final class OtherHosts {

  final Set<HostName> certain = new TreeSet<>();

  /** Those for which only their facts or the results of their tasks would show it. */
  final Set<HostName> possible = new TreeSet<>();

  /** The files of the plays and their variables, and the templates of the other hosts. */
  final Set<Path> code = new HashSet<>();

  private final HostName own;
  private final Map<Path, Bytes> edits;
  private final Map<Path, String> drafts;
  private final List<TaskInstance> users;

  /**
   * @param users the tasks that use the files on the adopted host
   */
  OtherHosts(HostName own, Map<Path, Bytes> edits, List<TaskInstance> users) {
    this.own = own;
    this.edits = edits;
    this.drafts = SourceUsers.texts(edits);
    this.users = users;
  }

  /** Adds the hosts of the plays of a run. */
  void search(EngineRun run) {
    for (Play play : run.playbooks().stream().flatMap(each -> each.plays().stream()).toList()) {
      code.add(WorkingTree.locate(play.place()));
      play.vars().map().values().forEach(value -> code.add(WorkingTree.locate(value.place())));
      List<TaskInstance> tasks =
          Stream.concat(
                  TaskInstance.of(play, play.tasks()).stream().filter(each -> mayUse(each.task())),
                  users.stream()
                      .filter(each ->
                          each.includedBy().isPresent()
                              && each.play().place().equals(play.place())))
              .toList();
      boolean mayInclude =
          users.stream()
              .anyMatch(user ->
                  !user.play().place().equals(play.place())
                      && play.tasks().stream().anyMatch(task -> mayInclude(task, user)));
      for (HostName host : run.hostsWithoutLimit(play)) {
        for (TaskInstance task : tasks) {
          if (!host.equals(own) && !certain.contains(host)) {
            compare(run, task, host);
          }
        }
        if (mayInclude && !host.equals(own)) {
          possible.add(host);
        }
      }
    }
    possible.removeAll(certain);
  }

  private boolean mayUse(Task task) {
    return task.has(ModuleTrait.RENDERS_TEMPLATE)
        || task.module().matches("(.*\\.)?copy")
        || isUser(task);
  }

  private boolean isUser(Task task) {
    return users.stream().anyMatch(user -> placeOf(user.task()).equals(placeOf(task)));
  }

  /** Playbooks reach one file by different relative paths. */
  private static List<Object> placeOf(Task task) {
    Place place = task.location().place();
    return List.of(WorkingTree.locate(place), place.line(), place.column());
  }

  private static boolean mayInclude(Task task, TaskInstance user) {
    return task.include().isPresent()
        && (user.includes().anyMatch(each -> placeOf(each.task()).equals(placeOf(task)))
            || user.task()
                .location()
                .role()
                .filter(role -> task.args().toString().contains(role.name()))
                .isPresent()
            || task.args()
                .toString()
                .contains(
                    "" + Path.of(user.task().location().place().source().name()).getFileName()));
  }

  private void compare(EngineRun run, TaskInstance task, HostName host) {
    Map<Path, String> read = new HashMap<>();
    List<PreparedTask.Item> before = prepare(run, task, host, Map.of(), read);
    code.addAll(read.keySet());
    boolean readsEdit = read.keySet().stream().map(WorkingTree::real).anyMatch(edits::containsKey);
    List<PreparedTask.Item> after = readsEdit ? prepare(run, task, host, drafts, read) : before;
    boolean isReached = task.includes().allMatch(each -> each.task().inherited().when().isEmpty());
    for (int i = 0; i < before.size(); i++) {
      switch (before.get(i)) {
        case PreparedTask.Item.Skipped _ -> {}
        case PreparedTask.Item.Ready(ModuleCall<?, ?> call) -> {
          boolean copiesEdit = SourceUsers.copies(call.spec(), edits.keySet());
          boolean isEqual =
              i < after.size()
                  && after.get(i) instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> next)
                  && next.spec().equals(call.spec());
          if (copiesEdit || !isEqual) {
            (isReached ? certain : possible).add(host);
          }
        }
        case PreparedTask.Item.Deferred _, PreparedTask.Item.Invalid _ -> {
          if (readsEdit
              || isUser(task.task())
              || edits.keySet().stream()
                  .anyMatch(
                      path -> task.task().args().toString().contains("" + path.getFileName()))) {
            possible.add(host);
          }
        }
      }
    }
  }

  private static List<PreparedTask.Item> prepare(
      EngineRun run,
      TaskInstance task,
      HostName host,
      Map<Path, String> drafts,
      Map<Path, String> read) {
    return CheckedHost.drafting(run, drafts, read)
        .prepare(task, run.vars().host(host), Moment.EARLY.withNotYetSet(run.vars()::isSetByTask))
        .items();
  }
}
