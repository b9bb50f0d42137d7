package dev.plumb.prune;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** How far a {@link Replacement} has got in an apply. Not thread-safe. */
final class Rename {

  final Replacement replacement;
  final SuccessorWatch watch;

  /** Whether the leftovers are known to collide with their successors before these are loaded. */
  final boolean isRejected;

  /** The successors that are units, with the instances that tasks have started. */
  final Set<String> units;

  /** Those that have run beside the leftovers, and so can stay when these return. */
  final Set<String> spared = new HashSet<>();

  /** Those that have failed beside them. */
  final Set<String> suspects = new HashSet<>();

  /** Whether the task of a successor has had its turn. */
  boolean isReached;

  boolean isGone;

  /** The last removal of the leftovers, also if they are back. */
  Optional<HostPrune> removal = Optional.empty();

  Rename(SuccessorWatch watch, boolean isRejected) {
    this.replacement = watch.replacement();
    this.watch = watch;
    this.isRejected = isRejected;
    this.units = new TreeSet<>(replacement.units());
  }

  Optional<SuccessorWatch.Sight> look() {
    return watch.watch(units, Duration.ZERO);
  }

  /** Returns the successors that run, and have never been seen to fail. */
  List<String> running() {
    return look().stream()
        .flatMap(sight -> sight.running().stream())
        .filter(unit -> !suspects.contains(unit))
        .toList();
  }

  /** Returns whether the leftovers are gone, and no successor is missing or stopped. */
  boolean isComplete() {
    return isGone
        && look().filter(sight -> sight.hasFiles() && sight.ended().isEmpty()).isPresent();
  }
}
