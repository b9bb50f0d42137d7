package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Narrows the logs of a host to a {@link UndoSelection}. Without one, they stay whole. */
final class SelectedItems {

  private final Optional<UndoSelection> selection;
  private final Map<Long, List<MadeChange>> byBatch;
  private final List<MadeChange> others;
  private final Set<String> left = new LinkedHashSet<>();
  private final Set<MadeChange> kept = new HashSet<>();
  private final Set<String> stopped = new HashSet<>();
  private boolean isPartial;

  SelectedItems(HostChanges made, Optional<UndoSelection> selection) {
    this.selection = selection;
    this.byBatch = made.all.stream().collect(Collectors.groupingBy(each -> each.batch));
    this.others =
        made.all.stream()
            .filter(each -> selection.filter(some -> !some.changes().contains(each)).isPresent())
            .toList();
  }

  /** Removes the items that stay. */
  void narrow(UndoLog log) {
    if (selection.isEmpty()) {
      return;
    }
    NavigableSet<String> staying = new TreeSet<>();
    log.items()
        .removeIf(item -> {
          boolean stays = stays(item, selection.get());
          if (stays && item.restoration() instanceof FormerFile file) {
            staying.add(file.path());
          } else if (stays
              && item.restoration() instanceof Restoration.OfThing(Thing unit, _)
              && unit.kind().equals(Resource.RUNNING_SERVICE)
              && unit.isAbsent()) {
            stopped.add(unit.name());
          }
          return stays;
        });
    // A directory stays with what stays in it, and no restart may start what stays stopped.
    log.items()
        .removeIf(item ->
            item.restoration() instanceof FormerFile file
                ? !file.before().isDirectory()
                    && !staying.subSet(file.path() + "/", file.path() + "0").isEmpty()
                : item.restoration() instanceof Restoration.OfThing(Thing thing, _)
                    && thing.kind().equals(UndoScope.REPEATED)
                    && stopped.contains(thing.name()));
  }

  private boolean stays(UndoLog.Item item, UndoSelection some) {
    Restoration restoration = item.restoration();
    List<MadeChange> ofBatch = byBatch.getOrDefault(item.position().batch(), List.of());
    List<MadeChange> own =
        ofBatch.size() == 1
            ? ofBatch
            : ofBatch.stream().filter(each -> has(each, restoration)).toList();
    List<MadeChange> makers = own.isEmpty() ? ofBatch : own;
    boolean isRestart =
        restoration instanceof Restoration.OfThing(Thing thing, _)
            && thing.kind().equals(UndoScope.REPEATED);
    boolean mustStay =
        some.protects(restoration)
            || others.stream()
                .anyMatch(each ->
                    each.kind == TaskKind.PERMANENT
                        && (makers.contains(each) || has(each, restoration)));
    boolean isSelected =
        makers.isEmpty()
            ? some.is(UndoSelection.Extent.WHOLE)
            : makers.stream().anyMatch(some.changes()::contains);
    if (isSelected && isSharedDirectory(restoration, makers)) {
      kept.addAll(makers);
      return true;
    }
    if (!isRestart && (mustStay || !isSelected)) {
      kept.addAll(makers);
      isPartial |= !mustStay;
      makers.stream().limit(1).forEach(each -> left.add(each.description));
      if (makers.isEmpty()) {
        left.add(item.secret() ? "(hidden)" : restoration.describe());
      }
    }
    return mustStay || !isSelected;
  }

  /** A service that keeps its changes may use a new directory, which harms nobody. */
  private boolean isSharedDirectory(Restoration item, List<MadeChange> makers) {
    return item instanceof FormerFile file
        && file.before().mode() == 0
        && others.stream().anyMatch(each -> each.isRestorable)
        && !makers.isEmpty()
        && makers.stream()
            .flatMap(each -> each.paths.stream())
            .allMatch(use -> use.access() == PathUse.Access.DIRECTORY);
  }

  private static boolean has(MadeChange change, Restoration item) {
    return item instanceof FormerFile file
        ? change.has(file.path())
        : item instanceof Restoration.OfThing(Thing thing, _) && change.things.contains(thing.id());
  }

  /** Returns whether a description of what cannot be taken back is about a selected change. */
  boolean concerns(String stays) {
    return selection.filter(some -> !some.is(UndoSelection.Extent.WHOLE)).isEmpty()
        || others.stream()
            .noneMatch(each -> !each.description.isEmpty() && stays.startsWith(each.description));
  }

  /** Returns the lines for the record, without those of the changes that stay. */
  String recordLines(UndoLog log) {
    String lines = log.recordLines();
    for (MadeChange change : kept) {
      for (String own : change.recordLines) {
        lines = lines.replace(own, "");
      }
    }
    return lines;
  }

  /** Returns the markers of the handlers that the changes which stay have notified. */
  Set<String> markers() {
    return Stream.concat(others.stream(), kept.stream())
        .flatMap(each -> each.markers.stream())
        .collect(Collectors.toSet());
  }

  /** Describes the tasks whose changes stay. */
  Set<String> left() {
    return left;
  }

  /** Returns the units that a task has stopped, and that stay so. */
  Set<String> stopped() {
    return stopped;
  }

  boolean isPartial() {
    return isPartial;
  }
}
