package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.engine.event.Status;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.prune.UndeclaredThings;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.tool.adopt.CheckedHost.Call;
import dev.plumb.value.Content;
import dev.plumb.value.Redaction;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the undeclared things to adopt, and makes their tasks. */
final class UndeclaredTasks {

  /** The tasks by the names of their things. */
  final Map<String, List<NewTask>> tasks = new LinkedHashMap<>();

  final List<Verdict> refusals = new ArrayList<>();

  /** The named paths that a task may declare. Which one is known only after the check. */
  private final List<String> doubtful = new ArrayList<>();

  private final CheckedHost host;
  private final UndeclaredThings found;
  private final WorkingTree tree;
  private final Redaction redaction;
  private final Selection selection;
  private final PathTasks paths;
  private final AccessTasks access;

  UndeclaredTasks(
      CheckedHost host,
      UndeclaredThings found,
      WorkingTree tree,
      Secrets secrets,
      Selection selection,
      boolean isAnsible) {
    this.selection = selection;
    this.host = host;
    this.found = found;
    this.tree = tree;
    this.redaction = secrets.redaction();
    // plumb uses no more privileges than the playbook does.
    RunAs root = RunAs.user(UserName.ROOT);
    RunAs as =
        Stream.concat(
                    found.all().stream().map(each -> each.owner().as()),
                    host.calls().stream()
                        .filter(call -> call.ended().target().isPresent())
                        .map(call -> call.call().runAs()))
                .anyMatch(root::equals)
            ? root
            : RunAs.LOGIN;
    this.paths = new PathTasks(host, as, secrets, selection, tree);
    this.access = new AccessTasks(host, as, secrets, isAnsible, names(Thing.MEMBERSHIP));
  }

  void examineNeeds(MissingThings missing) {
    tasks.forEach((thing, own) -> missing.examineTasks(thing, own, paths.as()));
  }

  boolean becomesRoot() {
    return !paths.as().equals(RunAs.LOGIN);
  }

  private Set<String> names(String kind) {
    return found.all().stream()
        .map(Candidate::now)
        .filter(thing -> thing.kind().equals(kind))
        .map(Thing::name)
        .collect(Collectors.toSet());
  }

  /**
   * @param takesUsual whether all in the usual places is wanted, not only drift
   */
  void select(boolean takesUsual) {
    // The search lists the last line of a crontab first, and its variables must precede its jobs.
    for (Candidate each : found.all().reversed()) {
      Addition addition = each.addition().orElseThrow();
      Thing thing = addition.thing();
      String name = thing.describe();
      boolean isNamed =
          selection.names(
              name,
              thing.name(),
              addition.kind() + " " + thing.name(),
              thing.file(),
              addition.text(),
              thing.isPath() ? RemotePath.of(thing.file()).name() : "");
      // A leftover comes from an edit of the project.
      boolean isWanted = each.isForeign() && (takesUsual || found.drift().contains(each));
      if (isNamed || (selection.isEmpty() && isWanted)) {
        add(name, () -> tasksOf(each, addition, isNamed));
      }
    }
    for (String path : selection.unused()) {
      if (path.startsWith("/") && !Wildcards.areIn(path)) {
        add(path, () -> tasksOf(path));
      } else if (path.matches("user [\\w.-]+")
          && !host.manages(Resource.of(Resource.USER, path.substring("user ".length())))) {
        // The usual places have no system accounts.
        add(path, () -> access.account(path.substring("user ".length())));
      } else {
        refusals.add(Verdict.refused(path, "No drift and no undeclared thing has this name."));
      }
    }
    requireAccounts();
  }

  private void add(String name, Supplier<List<NewTask>> maker) {
    try {
      List<NewTask> made = maker.get();
      if (made.stream()
          .flatMap(task -> task.args().values().stream())
          .anyMatch(value -> redaction.hasSecret(value.toString()))) {
        throw new NotAdoptableException(
            "Its task would have a secret. Declare it yourself, with a variable.");
      }
      if (!made.isEmpty()) {
        tasks.put(name, made);
      }
    } catch (NotAdoptableException e) {
      refusals.add(Verdict.refused(name, e.why()));
    }
  }

  private List<NewTask> tasksOf(Candidate candidate, Addition addition, boolean isNamed) {
    Thing thing = addition.thing();
    if (!isNamed && candidate.guess().isPresent()) {
      throw new NotAdoptableException(
          "The project may declare it: %s. To adopt it, name it."
              .formatted(candidate.guess().get().text()));
    }
    if (!isNamed && thing.detail().equals(Thing.SHARED_NUMBER)) {
      throw new NotAdoptableException("It has the uid of root. To adopt it, name it.");
    }
    for (Call call : host.calls()) {
      if (call.ended().result().status() == Status.CHANGED
          && call.ended().changes().stream().anyMatch(change -> removes(call, change, addition))) {
        throw new NotAdoptableException(
            "A task would remove it again. Edit " + placeOf(call) + ".");
      }
    }
    return thing.isPath()
        ? paths.of(RemotePath.of(thing.file()), addition.directory())
        : access.of(addition);
  }

  private static boolean removes(Call call, Change change, Addition addition) {
    Thing thing = addition.thing();
    if (thing.kind().equals(Thing.MEMBERSHIP)) {
      Resource user = Resource.of(Resource.USER, thing.address().getFirst());
      return change.property().equals("groups")
          && !List.of(change.after().split("[^\\w.-]+", -1)).contains(thing.address().getLast())
          && call.call().footprint().resources().stream()
              .anyMatch(use -> use.resource().equals(user));
    }
    return change
            .file()
            .filter(file -> file.path().value().equals(addition.file()))
            .map(file ->
                file.after() instanceof Content.Inline(var text)
                    && !text.utf8().contains(addition.text()))
            .orElse(false)
        || (thing.isPath()
            && call.uses(use ->
                use.access() == PathUse.Access.REMOVES && use.path().contains(thing.file())));
  }

  /** Returns the tasks for a file outside of the places; none if it is {@link #doubtful}. */
  private List<NewTask> tasksOf(String name) {
    RemotePath path;
    try {
      path = RemotePath.of(name);
    } catch (IllegalArgumentException e) {
      throw new NotAdoptableException("The path " + e.getMessage() + ".");
    }
    Optional<Call> declaring =
        paths
            .declaring(path)
            .or(() ->
                host.calls().stream()
                    .filter(call ->
                        call.uses(use ->
                            use.tree()
                                && use.access() == PathUse.Access.WRITES
                                && use.mayChange(path)))
                    .findFirst());
    if (declaring.isPresent()) {
      throw new NotAdoptableException(
          "The task at %s manages it or its directory, and finds no difference in it."
              .formatted(placeOf(declaring.get())));
    }
    if (found.mayDeclare().test(path.value())) {
      doubtful.add(name);
      return List.of();
    }
    List<NewTask> made = paths.of(path, "");
    if (made.getLast().order() == NewTask.Order.DIRECTORY) {
      throw new NotAdoptableException(
          "It is a directory without drift or undeclared things. Name its files.");
    }
    return made;
  }

  /**
   * Refuses the paths that a task may declare.
   *
   * @param places those of the tasks for files that the check could not compare
   */
  void refuseUncompared(List<String> places) {
    String why =
        "Another playbook declares it, or a task that this check has not run%s."
            .formatted(places.isEmpty() ? "" : ", such as " + String.join(" or ", places));
    doubtful.forEach(path -> refuse(path, why));
  }

  /** Returns the memberships, keys and jobs of the adopted accounts that were not selected. */
  List<String> leftOfAccounts() {
    Set<String> accounts =
        found.all().stream()
            .map(Candidate::now)
            .filter(
                thing -> thing.kind().equals(Resource.USER) && tasks.containsKey(thing.describe()))
            .map(Thing::name)
            .collect(Collectors.toSet());
    return found.all().stream()
        .map(each -> each.addition().orElseThrow())
        .filter(each ->
            accounts.contains(
                each.thing().kind().equals(Thing.MEMBERSHIP)
                    ? each.thing().address().getFirst()
                    : each.owner()))
        .map(each -> each.thing().describe())
        .filter(name -> !tasks.containsKey(name))
        .toList();
  }

  private String placeOf(Call call) {
    return tree.shown(call.ended().result().place());
  }

  /**
   * On a new host, the tasks would fail without the account, or create it with other properties.
   */
  void requireAccounts() {
    for (Candidate each : found.all()) {
      String account = each.now().name();
      if (each.now().kind().equals(Resource.USER) && !tasks.containsKey(each.now().describe())) {
        for (String thing : List.copyOf(tasks.keySet())) {
          if (tasks.getOrDefault(thing, List.of()).stream()
              .anyMatch(task -> needs(task, account))) {
            refuse(
                thing,
                "It needs the account %s, which is undeclared too. Adopt that with it."
                    .formatted(account));
          }
        }
      }
    }
  }

  private static boolean needs(NewTask task, String account) {
    return Stream.of("owner", "user", task.order() == NewTask.Order.MEMBER ? "name" : "user")
        .anyMatch(argument -> account.equals(task.args().get(argument)));
  }

  void refuse(String thing, String why) {
    tasks.remove(thing);
    refusals.add(Verdict.refused(thing, why));
  }
}
