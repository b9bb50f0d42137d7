package dev.plumb.module;

import static org.assertj.core.api.Assertions.fail;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Step;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Set;

/** Checks that the footprint of a task contains what its steps change. */
final class FootprintCheck {

  private static final Set<Footprint.Reach> NAME_ALL_FILES =
      Set.of(Footprint.Reach.NAMED_FILES, Footprint.Reach.NOTHING_ELSE);

  private final Footprint footprint;

  FootprintCheck(Footprint footprint) {
    this.footprint = footprint;
  }

  /** Checks what the steps show without being run: the files that they write. */
  void assertCovers(Plan<?> plan) {
    List<Change> changes =
        switch (plan) {
          case Plan.Needed<?>(List<Change> needed, Object _) -> needed;
          case Plan.Action<?>(List<Change> actions, Plan.CheckVerdict _) -> actions;
          default -> List.of();
        };
    for (Change change : changes) {
      change.file().ifPresent(file -> assertCovers(file.path()));
      for (Step step : change.steps()) {
        if (step instanceof Step.Write write) {
          assertCovers(write.path());
        }
      }
    }
  }

  /** Checks a path that a step changes. */
  void assertCovers(RemotePath changed) {
    if (NAME_ALL_FILES.contains(footprint.reach())
        && footprint.paths().stream().noneMatch(use -> use.mayChange(changed))) {
      fail(
          "The steps change %s, but the footprint allows changes only of %s. Add the path to the"
              + " footprint, or Footprint.Reach.OTHER_FILES if the arguments do not show it.",
          changed, footprint.paths().stream().filter(PathUse::changes).map(PathUse::path).toList());
    }
  }

  /** Returns whether a directory leads to a path that may change, so that a step may create it. */
  boolean isParent(RemotePath directory) {
    return footprint.paths().stream()
        .anyMatch(use -> use.changes() && directory.contains(use.path().value()));
  }
}
