package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.Origin;
import dev.plumb.module.Findings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** What was applied to each thing of a host, and the labels that follow from it. */
final class ApplyHistory {

  /** How a declaration relates to what was last applied to its things. */
  enum Standing {
    CURRENT,
    /** A later apply may have changed what it manages. */
    DOUBTFUL,
    /** Its last apply failed or was killed. */
    UNFINISHED,
    REPLACED,
    NEVER_APPLIED
  }

  private final List<AppliedCall> entries;
  private final int trusted;
  private final NavigableMap<String, List<Integer>> byThing = new TreeMap<>();
  private final Map<String, Integer> latest = new HashMap<>();
  private final Set<String> applied = new HashSet<>();
  private final Map<LastApplied, Set<String>> ofRuns = new HashMap<>();

  /**
   * @param trusted unknown applies may have followed the entries before this index
   */
  ApplyHistory(List<AppliedCall> entries, int trusted) {
    this.entries = entries;
    this.trusted = trusted;
    for (int i = 0; i < entries.size(); i++) {
      AppliedCall entry = entries.get(i);
      // A failed attempt to restore a declaration does not take its earlier apply back.
      if (entry.state() != AppliedCall.State.BEGUN || !latest.containsKey(entry.digest())) {
        latest.put(entry.digest(), i);
      }
      if (entry.state() != AppliedCall.State.UNDONE) {
        applied.add(entry.digest());
      }
      ofRuns.computeIfAbsent(entry.by(), _ -> new HashSet<>()).add(entry.digest());
      for (Claim claim : entry.declaration().claims()) {
        byThing.computeIfAbsent(claim.thing(), _ -> new ArrayList<>()).add(i);
      }
    }
  }

  boolean contains(Declaration declaration) {
    return latest.containsKey(declaration.digest());
  }

  boolean hasSlowDigestNear(Declaration declaration) {
    return near(declaration).stream()
        .anyMatch(i -> entries.get(i).digest().startsWith(Digests.SLOW));
  }

  /** Returns the entries of the same things, and of the paths above and below them. */
  private BitSet near(Declaration declaration) {
    BitSet near = new BitSet();
    for (Claim claim : declaration.claims()) {
      String thing = claim.thing();
      byThing.getOrDefault(thing, List.of()).forEach(near::set);
      if (thing.startsWith(Claim.FILE)) {
        for (int end = thing.indexOf('/'); end >= 0; end = thing.indexOf('/', end + 1)) {
          byThing
              .getOrDefault(thing.substring(0, Math.max(end, Claim.FILE.length() + 1)), List.of())
              .forEach(near::set);
        }
      }
      if (claim.extent() == Claim.Extent.TREE) {
        byThing
            .subMap(claim.below(), claim.below() + Character.MAX_VALUE)
            .values()
            .forEach(each -> each.forEach(near::set));
      }
    }
    return near;
  }

  Standing standing(Declaration now) {
    Integer index = latest.get(now.digest());
    if (index == null) {
      return Standing.NEVER_APPLIED;
    }
    AppliedCall own = entries.get(index);
    if (index < trusted) {
      return Standing.DOUBTFUL;
    }
    if (own.state() == AppliedCall.State.BEGUN) {
      return Standing.UNFINISHED;
    }
    if (own.state() == AppliedCall.State.UNDONE) {
      return Standing.REPLACED;
    }
    Standing standing = Standing.CURRENT;
    BitSet near = near(own.declaration());
    for (int i = near.nextSetBit(index + 1); i >= 0; i = near.nextSetBit(i + 1)) {
      Standing after = after(own, withFindings(i));
      standing = after.compareTo(standing) > 0 ? after : standing;
    }
    return standing;
  }

  private Standing after(AppliedCall own, AppliedCall later) {
    boolean changed = later.state() != AppliedCall.State.KEPT;
    // What the same run found in sync afterwards agrees with the declaration.
    if (later.digest().equals(own.digest()) || (!changed && later.by().equals(own.by()))) {
      return Standing.CURRENT;
    }
    // The entry of the apply that was taken back decides.
    if (later.state() == AppliedCall.State.UNDONE && applied.contains(later.digest())) {
      return Standing.CURRENT;
    }
    Declaration ours = own.declaration();
    Declaration theirs = later.declaration();
    boolean together = ofRuns.getOrDefault(own.by(), Set.of()).contains(later.digest());
    if (ours.any(
        theirs, (one, other) -> one.contradicts(other) && !keepsPermissions(one, ours, theirs))) {
      boolean replaces =
          ours.any(
              theirs,
              (one, other) ->
                  one.contradicts(other)
                      && one.thing().equals(other.thing())
                      && (one.extent() != Claim.Extent.TREE || !one.value().isEmpty())
                      && one.part().startsWith(other.part()));
      return replaces && !together && later.state() != AppliedCall.State.BEGUN
          ? Standing.REPLACED
          : Standing.DOUBTFUL;
    }
    // Another version of the playbook has something new for the thing, and lacks this declaration.
    boolean mayBeEdit =
        later.by().playbook().equals(own.by().playbook())
            && ours.any(theirs, (one, other) -> one.thing().equals(other.thing()));
    return !together && (mayBeEdit || (changed && ours.any(theirs, Claim::mayOverlap)))
        ? Standing.DOUBTFUL
        : Standing.CURRENT;
  }

  /** Tasks that edit one file often all set its mode. */
  private static boolean keepsPermissions(Claim claim, Declaration ours, Declaration theirs) {
    String key = Declaration.PERMISSIONS + claim.thing();
    return claim.extent() == Claim.Extent.EXACT
        && List.of("mode/", "owner/", "group/").contains(claim.part())
        && ours.found().containsKey(key)
        && Objects.equals(ours.found().get(key), theirs.found().get(key));
  }

  /** Returns the last apply of any part that a declaration manages. */
  Optional<AppliedCall> last(Declaration now) {
    return last(now, entry -> isOfPart(entry, now));
  }

  private static boolean isOfPart(AppliedCall entry, Declaration now) {
    return entry.digest().equals(now.digest()) || now.any(entry.declaration(), Claim::contradicts);
  }

  /** Returns the last apply that a declaration would replace, unless it was taken back. */
  Optional<AppliedCall> lastInEffect(Declaration now) {
    return last(
        now,
        entry ->
            (contains(now) ? isOfThing(entry, now) : isOfPart(entry, now))
                && (entry.digest().equals(now.digest()) || !isTakenBack(entry)));
  }

  /** A prune leaves such an entry too, but from a later commit than the apply's. */
  private boolean isTakenBack(AppliedCall entry) {
    return latest(entry.digest())
            .filter(last -> last.state() == AppliedCall.State.UNDONE)
            .isPresent()
        && near(entry.declaration()).stream()
            .mapToObj(entries::get)
            .filter(other -> other.digest().equals(entry.digest()))
            .allMatch(other -> other.by().commit().equals(entry.by().commit()));
  }

  /** Returns the last apply of any part of the things of a declaration. */
  Optional<AppliedCall> lastOfThing(Declaration now) {
    return last(now, entry -> isOfThing(entry, now));
  }

  /** Returns whether another declaration was applied to the things of this one. */
  boolean hasOtherOfThing(Declaration now) {
    return last(now, entry -> isOfThing(entry, now) && !entry.digest().equals(now.digest()))
        .isPresent();
  }

  private static boolean isOfThing(AppliedCall entry, Declaration now) {
    return now.any(
        entry.declaration(),
        (one, other) -> one.thing().equals(other.thing()) || one.contradicts(other));
  }

  private Optional<AppliedCall> last(Declaration now, Predicate<AppliedCall> wanted) {
    BitSet near = near(now);
    for (int i = near.length() - 1; i >= 0; i = near.previousSetBit(i - 1)) {
      if (wanted.test(entries.get(i))) {
        return Optional.of(entries.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns what labels the differences of a declaration. */
  Function<Change, Origin> origins(Declaration now) {
    Standing standing = standing(now);
    Optional<AppliedCall> before =
        last(
            now,
            entry ->
                entry.state() != AppliedCall.State.BEGUN
                    && now.any(entry.declaration(), Claim::isSamePart));
    Map<String, String> left = left(now);
    // Another playbook may have taken over only a part, so that the rest can still drift.
    boolean isShared =
        standing == Standing.REPLACED
            && last(now)
                .filter(entry ->
                    !entry
                        .by()
                        .playbook()
                        .equals(entries.get(latest.getOrDefault(now.digest(), 0)).by().playbook()))
                .isPresent();
    boolean changedByOther =
        before
            .filter(entry ->
                entry.state() == AppliedCall.State.CHANGED && !entry.digest().equals(now.digest()))
            .isPresent();
    boolean wasManaged =
        last(
                now,
                entry ->
                    entry.state() != AppliedCall.State.BEGUN
                        && now.any(entry.declaration(), Claim::contradicts))
            .isPresent();
    return change -> {
      Optional<Boolean> moved = hasMoved(left, now, change);
      return switch (standing) {
        // A file that is as another task left it differs because of that task.
        case CURRENT ->
            changedByOther && change.file().isPresent() && !moved.orElse(true)
                ? Origin.NONE
                : Origin.DRIFT;
        case DOUBTFUL -> Origin.NONE;
        case UNFINISHED -> moved.orElse(true) ? Origin.NONE : Origin.PENDING;
        case REPLACED, NEVER_APPLIED ->
            wasManaged && moved.orElse(false)
                ? Origin.BOTH
                : isShared && moved.isEmpty() ? Origin.NONE : Origin.PENDING;
      };
    };
  }

  /** Returns whether a declaration has a file, which is as its last apply left it. */
  boolean hasFileAsLeft(Declaration now) {
    return standing(now) == Standing.CURRENT
        && now.found().containsValue(Findings.Type.FILE.name())
        && left(now).entrySet().containsAll(now.found().entrySet());
  }

  /** Returns the latest finding of each aspect, back to a change whose result is not recorded. */
  private Map<String, String> left(Declaration now) {
    Map<String, String> left = new HashMap<>();
    BitSet near = near(now);
    for (int i = near.length() - 1; i >= 0; i = near.previousSetBit(i - 1)) {
      AppliedCall entry = withFindings(i);
      if (entry.state() != AppliedCall.State.BEGUN
          && now.any(entry.declaration(), Claim::isSamePart)) {
        entry.declaration().found().forEach(left::putIfAbsent);
        if ((entry.state() != AppliedCall.State.KEPT && entry.declaration().found().isEmpty())
            || left.keySet().containsAll(now.found().keySet())) {
          break;
        }
      }
    }
    return left;
  }

  /** A run records a change again once it has the findings. */
  private AppliedCall withFindings(int index) {
    AppliedCall entry = entries.get(index);
    AppliedCall again = entries.get(latest.getOrDefault(entry.digest(), index));
    return again.state() == AppliedCall.State.CHANGED && again.by().equals(entry.by())
        ? again
        : entry;
  }

  /** Returns whether the host differs from what an apply left; empty if that is not known. */
  private static Optional<Boolean> hasMoved(
      Map<String, String> left, Declaration now, Change change) {
    Optional<Boolean> moved = Optional.empty();
    for (Map.Entry<String, String> finding : now.found().entrySet()) {
      char aspect = finding.getKey().charAt(0);
      String was = left.get(finding.getKey());
      boolean isContent = aspect == Declaration.WRITTEN || aspect == Declaration.EDITED;
      if (was != null
          && was.startsWith(Digests.SLOW) == finding.getValue().startsWith(Digests.SLOW)
          && (aspect == Declaration.TYPE || isContent == change.file().isPresent())) {
        if (!was.equals(finding.getValue())) {
          return Optional.of(true);
        }
        moved = aspect == Declaration.TYPE ? moved : Optional.of(false);
      }
    }
    // Texts can be as vague as "present", so only three different ones show that both have moved.
    String made = left.get(Declaration.MADE + Digests.fast(change.property()));
    return made == null || made.equals(Digests.fast(change.after()))
        ? moved
        : Optional.of(!made.equals(Digests.fast(change.before())));
  }

  Optional<AppliedCall> latest(String digest) {
    return Optional.ofNullable(latest.get(digest)).map(entries::get);
  }

  boolean isAppliedFrom(int index, String digest) {
    return latest.getOrDefault(digest, -1) >= index;
  }

  /** Returns whether another declaration was applied to a part that this one manages. */
  boolean hasOtherOfPart(Declaration now, String part) {
    return last(
            now,
            entry ->
                !entry.digest().equals(now.digest())
                    && entry.state() != AppliedCall.State.BEGUN
                    && now.any(
                        entry.declaration(),
                        (one, other) -> one.isSamePart(other) && one.part().equals(part)))
        .isPresent();
  }
}
