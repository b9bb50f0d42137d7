package dev.plumb.tool.adopt;

import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.tool.adopt.Prerequisite.Kind;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what adopted units and jobs need, and the host has although no task declares it. */
final class MissingThings {

  private static final ShellScript ORIGINS = ShellScript.of(MissingThings.class, "origins.sh");

  /**
   * @param name of an account or a group, or a path
   * @param pack the package that has installed it; empty if none has
   */
  private record Found(String neededBy, Kind kind, String name, String pack) {
    boolean isAccount() {
      return kind == Kind.USER || kind == Kind.GROUP;
    }

    String thing() {
      return isAccount() ? module() + " " + name : name;
    }

    String module() {
      return kind == Kind.USER ? Resource.USER : Resource.GROUP;
    }
  }

  private final CheckedHost host;
  private final Predicate<String> mayDeclare;
  private final List<Found> found = new ArrayList<>();
  private final Map<String, String> problems = new LinkedHashMap<>();

  /**
   * @param mayDeclare whether the project may declare a path, also in another playbook
   */
  MissingThings(CheckedHost host, Predicate<String> mayDeclare) {
    this.host = host;
    this.mayDeclare = mayDeclare;
  }

  /** Examines what the new tasks of a thing need. The host must still be connected. */
  void examineTasks(String thing, List<NewTask> tasks, RunAs as) {
    List<Prerequisite> all = new ArrayList<>();
    for (NewTask task : tasks) {
      task.source()
          .ifPresent(text -> all.addAll(Prerequisite.ofFile(task.text("dest"), text.utf8())));
      if (task.order() == NewTask.Order.JOB) {
        all.addAll(
            task.module().equals("cron")
                ? Prerequisite.ofJob(task.text("user"), task.text("job"))
                : Prerequisite.ofFile(task.text("path"), task.text("line")));
      }
    }
    examine(thing, all, as);
  }

  void examine(String thing, List<Prerequisite> prerequisites, RunAs as) {
    List<Prerequisite> wanted =
        prerequisites.stream()
            .filter(each -> each.name().matches("\\P{Cntrl}+"))
            .distinct()
            .toList();
    if (wanted.isEmpty()) {
      return;
    }
    try {
      String[] arguments = wanted.stream().map(Prerequisite::argument).toArray(String[]::new);
      List<String> lines =
          HostFile.ask(
                  host.host().session(), as, Probe.output(ORIGINS.command(arguments).inEnglish()))
              .lines()
              .toList();
      for (int i = 0; i < Math.min(lines.size(), wanted.size()); i++) {
        String[] fields = (lines.get(i) + "\t").split("\t", -1);
        Found each = new Found(thing, wanted.get(i).kind(), fields[0], fields[1]);
        if (!fields[0].equals("-") && !isDeclared(each)) {
          found.add(each);
        }
      }
    } catch (NotAdoptableException e) {
      problems.put(thing, e.why());
    }
  }

  private boolean isDeclared(Found each) {
    if (each.isAccount()) {
      // An account usually brings the group of its name.
      return host.manages(Resource.of(each.module(), each.name()))
          || host.manages(Resource.of(Resource.USER, each.name()));
    }
    RemotePath path;
    try {
      path = RemotePath.of(each.name());
    } catch (IllegalArgumentException _) {
      return false;
    }
    return host.manages(Resource.of(Resource.PACKAGE, each.pack()))
        || host.calls().stream().anyMatch(call -> call.uses(use -> makes(use, path)))
        || mayDeclare.test(path.value());
  }

  private static boolean makes(PathUse use, RemotePath path) {
    return use.changes()
        && use.access() != PathUse.Access.ADJUSTS
        && use.access() != PathUse.Access.REMOVES
        && (use.mayChange(path) || path.contains(use.path().value()));
  }

  /**
   * Adds to a report what its adopted things need and the new tasks do not bring.
   *
   * @param tasks all new ones
   */
  void addTo(AdoptionReport report, Collection<NewTask> tasks) {
    Set<String> adopted = report.adopted();
    Set<String> decided = report.things();
    Map<String, List<Found>> byThing =
        found.stream()
            .filter(each -> adopted.contains(each.neededBy()) && !decided.contains(each.thing()))
            .filter(each -> tasks.stream().noneMatch(task -> brings(task, each)))
            .collect(Collectors.groupingBy(Found::thing, LinkedHashMap::new, Collectors.toList()));
    byThing.forEach((thing, all) -> {
      Found first = all.getFirst();
      String users = all.stream().map(Found::neededBy).distinct().collect(Collectors.joining(", "));
      if (!first.pack().isEmpty()) {
        report.notes.add(
            "No task names the package %s, whose %s is needed by %s."
                .formatted(first.pack(), thing, users));
      } else if (first.kind() != Kind.GROUP || !byThing.containsKey("user " + first.name())) {
        report.verdicts.add(
            new Verdict(
                thing,
                Verdict.Kind.MISSING,
                "It is needed by %s, and no task declares it. %s".formatted(users, remedy(first))));
      }
    });
    problems.forEach((thing, why) -> {
      if (adopted.contains(thing)) {
        report.notes.add("plumb cannot tell what %s needs. %s".formatted(thing, why));
      }
    });
  }

  private static String remedy(Found missing) {
    return switch (missing.kind()) {
      case USER -> "Unless a package makes it, adopt it as '%s'.".formatted(missing.thing());
      case GROUP -> "Unless a package makes it, declare it with the module group.";
      case PATH, PROGRAM, HOME -> "Name a file to adopt it, or add the task that makes it.";
    };
  }

  private static boolean brings(NewTask task, Found each) {
    return each.isAccount()
        ? task.order() == (each.kind() == Kind.USER ? NewTask.Order.ACCOUNT : NewTask.Order.GROUP)
            && task.text("name").equals(each.name())
        : (task.text("dest") + task.text("path") + "/").startsWith(each.name() + "/");
  }
}
