package dev.plumb.protect.undo;

import dev.plumb.module.Resource;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.FileState;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Orders the items of a host: the last change first, but no entry while it has no directory. */
public final class UndoOrder {
  private final List<RestoreCall> calls;
  private final NavigableMap<String, Integer> paths = new TreeMap<>();
  private final Set<Integer> begun = new HashSet<>();
  private final List<RestoreCall> ordered = new ArrayList<>();

  private UndoOrder(List<RestoreCall> calls) {
    this.calls = calls;
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).item() instanceof FormerFile file) {
        paths.put(file.path(), i);
      }
    }
  }

  public static List<RestoreCall> of(Map<RunAs, UndoLog> logs) {
    List<Map.Entry<UndoLog.Position, RestoreCall>> all = new ArrayList<>();
    logs.forEach((as, log) ->
        log.items()
            .forEach(item ->
                all.add(
                    Map.entry(
                        item.position(), new RestoreCall(as, item.restoration(), item.secret())))));
    all.sort(
        Map.Entry.comparingByKey(
            Comparator.comparingLong(UndoLog.Position::batch)
                .thenComparingInt(UndoLog.Position::index)
                .reversed()));
    List<RestoreCall> lastFirst = all.stream().map(Map.Entry::getValue).toList();
    Set<String> removed = new HashSet<>();
    for (RestoreCall call : lastFirst) {
      if (call.item() instanceof FormerFile file
          && file.after().filter(after -> after.mode() == 0).isPresent()) {
        removed.add(file.path().substring(file.path().lastIndexOf('/') + 1));
      }
    }
    UndoOrder order =
        new UndoOrder(
            // Containers return after their files, and after those that they need.
            Stream.concat(
                    lastFirst.stream()
                        .filter(call -> !call.makesContainers())
                        .sorted(Comparator.comparing(call -> revives(call, removed))),
                    lastFirst.reversed().stream().filter(RestoreCall::makesContainers))
                .filter(call -> call.repeated().isEmpty())
                .toList());
    IntStream.range(0, order.calls.size()).forEach(order::add);
    // A restart may need an earlier one, so these keep the order of the run.
    lastFirst.reversed().stream()
        .filter(call -> call.repeated().isPresent())
        .forEach(order.ordered::add);
    Set<Resource> stopped =
        order.calls.stream().flatMap(call -> call.stopped().stream()).collect(Collectors.toSet());
    return order.ordered.stream()
        .filter(call -> call.repeated().filter(stopped::contains).isEmpty())
        .toList();
  }

  /**
   * A removed unit may need the port or the alias of a successor that the run has started before.
   */
  private static boolean revives(RestoreCall call, Set<String> removedFiles) {
    return call.item() instanceof Restoration.OfThing(_, Thing unit)
        && !unit.isAbsent()
        && List.of(Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE).contains(unit.kind())
        && removedFiles.contains(unit.name().replaceFirst("@.+\\.", "@."));
  }

  private FormerFile file(int index) {
    return (FormerFile) calls.get(index).item();
  }

  private void add(int index) {
    RestoreCall call = calls.get(index);
    if (!begun.add(index)) {
      return;
    }
    if (!(call.item() instanceof FormerFile file)) {
      ordered.add(call);
      return;
    }
    PathHistory.parents(file.path())
        .flatMap(parent -> Stream.ofNullable(paths.get(parent)))
        .filter(parent ->
            file(parent).before().isDirectory()
                && !file(parent).after().map(FileState::isDirectory).orElse(false))
        .forEach(this::add);
    Set<String> emptied = new HashSet<>();
    if (!file.before().isDirectory()) {
      paths
          .subMap(file.path() + "/", file.path() + "0")
          .forEach((below, position) -> {
            add(position);
            if (file(position).before().mode() == 0) {
              emptied.add(below.substring(file.path().length() + 1));
            }
          });
    }
    ordered.add(
        new RestoreCall(
            call.as(),
            new FormerFile(
                file.path(),
                file.before(),
                file.after(),
                file.written(),
                emptied,
                file.showsText(),
                file.keptAt()),
            call.secret()));
  }
}
