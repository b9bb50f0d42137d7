package dev.plumb.engine.leftover;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.playbook.Loop;
import dev.plumb.playbook.Role;
import dev.plumb.playbook.Task;
import dev.plumb.reversal.Thing;
import dev.plumb.value.Value;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides whether a task that a run did not reach on a host may still declare a thing. */
final class UnreachedTasks {
  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.*?}}|\\$\\{.*?}");

  /** From the weakest to the strongest. */
  enum Verdict {
    DROPPED,
    DOUBTFUL,
    DECLARED
  }

  /**
   * @param items the values of its item; empty if it stands for all
   */
  private record Gap(Task task, List<String> keys, Set<String> items, boolean isUnknown) {}

  private final List<Gap> gaps = new ArrayList<>();
  private final Set<String> reached = new HashSet<>();

  /** The keys of the tasks without any gap. Tasks with the same text share a key. */
  private final Set<String> complete = new HashSet<>();

  private final Set<String> elsewhere = new HashSet<>();
  private final Set<String> uncertain = new HashSet<>();

  /**
   * @param own the tasks and handlers of the host's plays
   * @param others the tasks of all other plays
   * @param lacksHosts whether hosts were left out or have failed, which can shorten loops
   */
  UnreachedTasks(Coverage coverage, List<Task> own, List<Task> others, boolean lacksHosts) {
    Set<Object> uses = new HashSet<>();
    for (TaskInstance instance : coverage.ended) {
      uses.add(use(instance.task()));
      reached.addAll(TaskUse.keys(instance.task()));
      if (coverage.unsettled.contains(instance)
          || (lacksHosts && coverage.usingOtherHosts.contains(instance))) {
        uncertain.addAll(TaskUse.keys(instance.task()));
      }
    }
    own.stream()
        .filter(task -> !uses.contains(use(task)))
        .forEach(task -> gaps.add(new Gap(task, TaskUse.keys(task), Set.of(), false)));
    coverage.unreached.forEach(
        each ->
            gaps.add(
                new Gap(
                    each.instance().task(),
                    TaskUse.keys(each.instance().task()),
                    TaskUse.itemValues(each.instance(), each.item()),
                    each.isUnknown())));
    Set<Place> withGap =
        gaps.stream().map(gap -> gap.task().location().place()).collect(Collectors.toSet());
    coverage.ended.stream()
        .map(TaskInstance::task)
        .filter(task -> !withGap.contains(task.location().place()))
        .forEach(task -> complete.addAll(TaskUse.keys(task)));
    others.forEach(task -> elsewhere.addAll(TaskUse.keys(task)));
  }

  /** A role that a play names twice with the same values runs once. */
  private static Object use(Task task) {
    return List.of(
        task.location().place().toString(),
        task.inherited().vars(),
        task.location().role().map(Role::params));
  }

  Verdict of(LedgerEntry entry) {
    return entry.uses().stream()
        .map(use -> of(use, entry.made()))
        .max(Comparator.naturalOrder())
        .orElse(Verdict.DECLARED);
  }

  private Verdict of(TaskUse use, Optional<Thing> thing) {
    boolean isGone = Collections.disjoint(reached, use.keys());
    boolean doubtful = shares(use, uncertain) || (isGone && shares(use, elsewhere));
    for (Gap gap : gaps) {
      if (shares(use, gap.keys())) {
        boolean fits = gap.items().isEmpty() || gap.items().containsAll(use.marks());
        if (fits
            && !hasOtherItems(gap, use)
            && (Collections.disjoint(complete, use.keys())
                || (use.keys().size() > 1 && gap.keys().equals(use.keys())))) {
          return Verdict.DECLARED;
        }
        doubtful |= fits || !Collections.disjoint(gap.items(), use.marks());
      } else if (gap.task().include().isPresent()) {
        // It may bring the task, or the value that the task had.
        doubtful |= isGone || gap.isUnknown();
      } else if (gap.task().module().equals(use.module())) {
        doubtful |=
            (isGone && gap.isUnknown())
                || thing.filter(each -> mayName(gap, each, isGone)).isPresent();
      }
    }
    return doubtful ? Verdict.DOUBTFUL : Verdict.DROPPED;
  }

  /** Tasks with the same arguments can differ in the lists that they loop over. */
  private static boolean hasOtherItems(Gap gap, TaskUse use) {
    List<String> written = new ArrayList<>();
    Optional<Value> literal =
        gap.task().loop().map(Loop::over).filter(Value.Items.class::isInstance);
    literal.ifPresent(list -> list.forEachScalar(value -> written.add(value.toString())));
    return gap.items().isEmpty()
        && literal.isPresent()
        && !use.marks().isEmpty()
        && written.stream().noneMatch(TEMPLATE.asPredicate())
        && Collections.disjoint(written, use.marks());
  }

  private static boolean shares(TaskUse use, Collection<String> keys) {
    return !Collections.disjoint(use.keys(), keys) || !Collections.disjoint(use.includes(), keys);
  }

  /** A task that was renamed, edited and skipped at once can only be recognized by its text. */
  private static boolean mayName(Gap gap, Thing thing, boolean isGone) {
    List<String> texts = new ArrayList<>(gap.items());
    gap.task()
        .args()
        .forEachScalar(
            value -> {
              String pattern = TEMPLATE.matcher(value.toString()).replaceAll("*");
              texts.add(pattern);
              texts.addAll(List.of(pattern.split("[ =]")));
            });
    return texts.stream()
        .anyMatch(
            text ->
                text.equals(thing.name())
                    || (!thing.address().isEmpty()
                        && !text.isEmpty()
                        && thing.address().getLast().equals(text))
                    || (isGone
                        && text.contains("*")
                        && !text.contains("[")
                        && (!text.equals("*") || gap.items().isEmpty())
                        && Wildcards.match(text, thing.name())));
  }
}
