package dev.plumb.protect.undo;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How far the undo of a host has got. */
final class UndoProgress {
  final Set<String> remaining = new LinkedHashSet<>();
  final Set<String> cured = new HashSet<>();
  Optional<String> lastUndone = Optional.empty();
  Optional<String> whyKept = Optional.empty();
  boolean isUnfinished;
  boolean isAttempted;
  boolean isPartial;
  boolean isRedone;
  boolean hasFailedTask;
  boolean isJudged;
  boolean isExamined;
  @Nullable UndoChoice choice;

  boolean isBack() {
    return lastUndone.isPresent() && !isUnfinished && !isPartial;
  }
}
