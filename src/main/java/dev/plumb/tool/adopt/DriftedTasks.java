package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.host.files.FileEntry;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.PlacesContents;
import dev.plumb.project.playbook.Task;
import dev.plumb.tool.adopt.CheckedHost.Call;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides on each difference that the check has found in a declared thing. */
record DriftedTasks(
    SourceUsers users,
    WorkingTree tree,
    Secrets secrets,
    Selection selection,
    MissingThings missing) {

  List<Verdict> adopt() {
    List<Verdict> verdicts = new ArrayList<>();
    for (Call call : users.host().calls()) {
      TaskResult result = call.ended().result();
      for (int i = 0; i < result.differences().size(); i++) {
        decide(call, call.ended().changes().get(i), result.differences().get(i))
            .filter(verdict -> !verdicts.contains(verdict))
            .ifPresent(verdicts::add);
      }
    }
    return verdicts;
  }

  private Optional<Verdict> decide(Call call, Change change, TaskResult.PropertyChange shown) {
    TaskResult result = call.ended().result();
    // A restart only follows from the drift that notifies it.
    if (call.call().instance().isHandler() && change.file().isEmpty()) {
      return Optional.empty();
    }
    String path = call.call().noLog() ? "" : pathOf(call, change);
    String thing =
        change.file().isPresent() && !path.isEmpty()
            ? path
            : (path.isEmpty() ? result.label() : path) + ", " + shown.property();
    boolean isNamed =
        selection.names(
            path,
            thing,
            result.task(),
            result.label(),
            change.file().map(file -> file.path().value()).orElse(""));
    boolean isWholeFile =
        change.file().isPresent()
            && call.call().spec() instanceof PlacesContents
            && call.ended().target().isPresent();
    Origin origin = shown.origin();
    if (!isNamed && !selection.isEmpty()) {
      return Optional.empty();
    }
    // Without a record, only the user knows which side is the newer one.
    boolean isInDoubt =
        origin == Origin.NONE || (origin == Origin.PENDING && shown.lastApplied().isEmpty());
    if (!isNamed && origin != Origin.DRIFT && origin != Origin.BOTH) {
      // UncomparedTasks has the other previews.
      boolean differs =
          change.before().equals(Change.UNKNOWN)
              ? isWholeFile && mayExist(call, change)
              : isWholeFile
                  ? !change.before().equals(ChangeWords.ABSENT)
                  : origin == Origin.NONE && !path.isEmpty();
      return Optional.of(
              new Verdict(
                  thing,
                  Verdict.Kind.LEFT,
                  "It differs, but no record shows that the host has changed. "
                      + (isWholeFile
                          ? "To adopt it, name it."
                          : "See the task at " + tree.shown(result.place()) + ".")))
          .filter(_ -> isInDoubt && differs);
    }
    // Only the user knows whether a changed variable follows the host, as a refusal advises.
    boolean followsHost =
        origin == Origin.BOTH
            && isWholeFile
            && shown
                .lastApplied()
                .filter(last ->
                    new DriftedFile(users, tree, secrets, call, change)
                        .hasEditsSince(last.commit()))
                .isPresent();
    if (origin != Origin.DRIFT && !isInDoubt && !(followsHost && selection.has(path))) {
      return Optional.of(
          Verdict.refused(
              thing,
              "The project has changed since the last apply, and the host's state would revert that. See the task at %s.%s"
                  .formatted(
                      tree.shown(result.place()),
                      followsHost
                          ? "\nIf you have only taken over a value or a line of the host, name the file."
                          : "")));
    }
    try {
      List<Path> sources =
          isWholeFile
              ? new DriftedFile(users, tree, secrets, call, change).adopt(selection, missing)
              : List.of();
      return Optional.of(
          sources.isEmpty()
              ? Verdict.refused(thing, placeToEdit(call, change, shown))
              : Verdict.adopted(
                  thing, sources.stream().map(tree::shown).collect(Collectors.joining(", "))));
    } catch (NotAdoptableException e) {
      return Optional.of(Verdict.refused(thing, e.why()));
    }
  }

  /** A preview does not show whether the host has the file at all. */
  private boolean mayExist(Call call, Change change) {
    try {
      return !(HostFile.ask(
              users.host().host().session(),
              call.call().runAs(),
              FileEntry.probe(change.file().orElseThrow().path().value()))
          instanceof FileEntry.Missing);
    } catch (NotAdoptableException _) {
      return true;
    }
  }

  /** Returns the file of a change, or else the first path that its task changes. */
  private static String pathOf(Call call, Change change) {
    if (change.file().isPresent()) {
      return change.file().get().path().value();
    }
    int space = change.property().lastIndexOf(' ');
    return call.call().footprint().paths().stream()
        .filter(use -> use.changes() && use.access() != PathUse.Access.AFFECTS)
        // A copy names the file in its destination first, in case that is a directory.
        .reduce((first, next) -> first.path().parent().equals(next.path()) ? next : first)
        // The copy of a directory names its entries before their properties.
        .map(use ->
            use.tree() && space > 0
                ? use.path() + "/" + change.property().substring(0, space)
                : use.path().value())
        .orElse("");
  }

  private String placeToEdit(Call call, Change change, TaskResult.PropertyChange shown) {
    Task task = call.call().instance().task();
    String property = change.property().substring(change.property().lastIndexOf(' ') + 1);
    Optional<Value> argument =
        task.args() instanceof Value.Entries args
            ? (change.file().isPresent()
                    ? Stream.of("content", "line", "block", "replace", "value", "job", "key", "src")
                    : Stream.of(property, "state"))
                .flatMap(name -> args.get(name).stream())
                .findFirst()
            : Optional.of(task.args());
    boolean isEncrypted =
        change.file().isPresent()
            && call.call().spec() instanceof PlacesContents
            && call.ended().target().isPresent()
            && task.args() instanceof Value.Entries args
            && args.get("src").isPresent();
    String place =
        tree.shown(
            argument
                .map(Value::place)
                .filter(each -> each.known())
                .orElse(task.location().place()));
    if (isEncrypted) {
      return "Its source, which %s names, is encrypted. Edit it with \"plumb vault edit\"."
          .formatted(place);
    }
    return "%splumb rewrites no YAML. Edit %s.%s"
        .formatted(
            change.file().isPresent() || change.before().equals(Change.UNKNOWN)
                ? ""
                : "The host has %s, the project %s. ".formatted(shown.before(), shown.after()),
            place,
            argument.map(new VariablePlaces(users.host(), call, tree)::variables).orElse(""));
  }
}
