package dev.plumb.engine.predict;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one plan depends on and changes: the footprint of its task, narrowed by what the probe found
 * and by what the plan expects.
 */
public final class Impact {

  private final TaskInstance task;
  private final Footprint footprint;
  private final List<FileText> texts;
  private final Findings before;
  private final Findings after;
  private final Map<RemotePath, Set<Aspect>> changed = new LinkedHashMap<>();
  private final List<Change> changes;
  private final boolean onlyReads;
  private final List<Command> questions;
  private final Optional<Object> file;
  private final Optional<?> state;

  private <S extends Record, T> Impact(
      ModuleCall<S, T> call, TaskModule<S, T> module, Optional<T> state, Plan<T> plan) {
    S spec = call.spec();
    changes =
        switch (plan) {
          case Plan.Needed<T>(var needed, _) -> needed;
          case Plan.Action<T>(var actions, _) -> actions;
          default -> List.of();
        };
    task = call.instance();
    this.state = state;
    file = state.orElse(null) instanceof FoundFile at ? at.fileIdentity() : Optional.empty();
    texts = changes.stream().flatMap(change -> change.file().stream()).toList();
    before = state.map(found -> module.findings(spec, found)).orElse(Findings.NONE);
    after =
        plan instanceof Plan.Needed<T>(_, T expected)
            ? module.findings(spec, expected)
            : Findings.NONE;
    footprint =
        state.map(found -> module.footprint(spec, found)).orElseGet(() -> module.footprint(spec));
    onlyReads = call.hasReadOnlyModule() || module.onlyReads(spec);
    questions = isUndeclared() ? call.questions() : List.of();
    if (hasChanges() || state.isEmpty()) {
      findChanged(state.isPresent());
    }
  }

  /** Returns the impact of a plan for a state. */
  public static <S extends Record, T> Impact of(
      ModuleCall<S, T> call, TaskModule<S, T> module, T state, Plan<T> plan) {
    return new Impact(call, module, Optional.of(state), plan);
  }

  /** Returns the impact of a task that may do all that its footprint allows. */
  public static <S extends Record, T> Impact unknown(
      ModuleCall<S, T> call, TaskModule<S, T> module) {
    return new Impact(call, module, Optional.empty(), Plan.inSync());
  }

  private void findChanged(boolean isPlanned) {
    List<PathUse> uses = footprint.paths().stream().filter(PathUse::changes).toList();
    for (PathUse use : uses) {
      Set<Aspect> aspects = EnumSet.noneOf(Aspect.class);
      aspects.addAll(isPlanned ? compare(use) : possible(use));
      boolean redirects =
          (use.access() == PathUse.Access.LINK || use.access() == PathUse.Access.REMOVES)
              && aspects.contains(Aspect.EXISTENCE);
      if (use.tree() || redirects) {
        aspects.add(Aspect.FILES_BELOW);
      }
      add(use.path(), aspects);
    }
    for (FileText text : texts) {
      if (!changed.containsKey(text.path())) {
        add(text.path(), Set.of(Aspect.PART_OF_CONTENT));
      }
    }
    if (changed.isEmpty() && footprint.resources().stream().noneMatch(ResourceUse::manages)) {
      // The findings do not show all metadata: an SELinux context, for example.
      uses.forEach(use -> add(use.path(), Set.of(Aspect.PERMISSIONS)));
    }
  }

  private void add(RemotePath path, Set<Aspect> aspects) {
    if (!aspects.isEmpty()) {
      changed.computeIfAbsent(path, _ -> EnumSet.noneOf(Aspect.class)).addAll(aspects);
    }
  }

  private Set<Aspect> compare(PathUse use) {
    Findings.Entry found = before.paths().get(use.path());
    Findings.Entry expected = after.paths().get(use.path());
    Set<Aspect> aspects = possible(use);
    if (found == null) {
      return aspects;
    }
    if (expected == null) {
      // An action expects nothing.
      if (found.type() == Findings.Type.MISSING) {
        aspects.add(Aspect.EXISTENCE);
      } else if (use.access() == PathUse.Access.CREATES) {
        return Set.of(Aspect.PERMISSIONS);
      }
      return aspects;
    }
    boolean sameContent = found.content().equals(expected.content());
    if (found.type() != expected.type() || (found.type() == Findings.Type.LINK && !sameContent)) {
      return Set.of(Aspect.EXISTENCE);
    }
    aspects.clear();
    if (!sameContent) {
      aspects.add(use.access() == PathUse.Access.EDITS ? Aspect.PART_OF_CONTENT : Aspect.CONTENT);
    }
    if (!found.permissions().equals(expected.permissions())
        || use.access() == PathUse.Access.ADJUSTS) {
      aspects.add(Aspect.PERMISSIONS);
    }
    return aspects;
  }

  /** Returns what a use of a path may change, whatever is there. */
  private static Set<Aspect> possible(PathUse use) {
    Set<Aspect> aspects =
        switch (use.access()) {
          case NEEDS, READS -> EnumSet.noneOf(Aspect.class);
          case EDITS -> EnumSet.of(Aspect.PART_OF_CONTENT);
          case ADJUSTS -> EnumSet.of(Aspect.PERMISSIONS);
          case WRITES, CREATES, DIRECTORY, LINK, REMOVES, AFFECTS -> EnumSet.of(Aspect.EXISTENCE);
        };
    if (use.changes() && !use.permissions().isEmpty()) {
      aspects.add(Aspect.PERMISSIONS);
    }
    return aspects;
  }

  /** Returns whether the changes of other tasks can go in the same request. */
  public static <S extends Record, T> boolean canBeGrouped(
      ModuleCall<S, T> call, TaskModule<S, T> module) {
    return module.footprint(call.spec()).reach() == Footprint.Reach.NOTHING_ELSE;
  }

  TaskInstance task() {
    return task;
  }

  public Footprint footprint() {
    return footprint;
  }

  /** Returns the state that the plan was made for. */
  public Optional<?> state() {
    return state;
  }

  /** Returns the changes of the plan. */
  public List<Change> changes() {
    return changes;
  }

  boolean hasChanges() {
    return !changes.isEmpty();
  }

  private boolean isUndeclared() {
    return footprint.reach() == Footprint.Reach.UNDECLARED;
  }

  boolean mayChangeWithoutFootprint() {
    return isUndeclared() && (hasChanges() || (state.isEmpty() && !onlyReads));
  }

  /** Returns the questions of a module without a footprint. */
  List<Command> questions() {
    return questions;
  }

  /** Returns the arguments of the steps, and the paths that the {@link #questions} name. */
  List<String> named() {
    List<String> named = new ArrayList<>();
    for (Command question : questions) {
      UnplannedTasks.words(question.arguments())
          .filter(word -> word.startsWith("/"))
          .forEach(named::add);
    }
    for (Step step : steps()) {
      if (step instanceof Step.Run(Command command)) {
        named.addAll(command.arguments());
      } else if (step instanceof Step.Write write) {
        named.add(write.path().value());
      }
    }
    return named;
  }

  /** Returns the new texts of files. */
  public List<FileText> texts() {
    return texts;
  }

  Map<RemotePath, Set<Aspect>> changedPaths() {
    return changed;
  }

  /** Returns the paths that the task creates, each with whether it is a directory. */
  Map<RemotePath, Boolean> provided() {
    Map<RemotePath, Boolean> provided = new LinkedHashMap<>();
    for (PathUse use : footprint.paths()) {
      boolean keeps =
          switch (use.access()) {
            case DIRECTORY, LINK -> true;
            // Without a plan, it is not known whether the path is the file or its directory.
            case WRITES, EDITS, CREATES -> hasChanges();
            case NEEDS, READS, REMOVES, ADJUSTS, AFFECTS -> false;
          };
      if (keeps && changed.getOrDefault(use.path(), Set.of()).contains(Aspect.EXISTENCE)) {
        provided.put(use.path(), use.access() == PathUse.Access.DIRECTORY || readsBelow(use));
      }
    }
    return provided;
  }

  /** Returns whether the new text of a file does not depend on the old one. */
  public boolean writesWhole(RemotePath file) {
    return footprint.paths().stream()
        .anyMatch(use -> use.access() == PathUse.Access.WRITES && use.mayChange(file));
  }

  /** Returns whether the plan changes a resource; empty if the findings do not show it. */
  Optional<Boolean> changes(Resource resource) {
    Object found = before.resources().get(resource);
    Object expected = after.resources().get(resource);
    return found == null || expected == null
        ? Optional.empty()
        : Optional.of(!found.equals(expected));
  }

  /** Returns whether the plan creates a directory at a path. */
  boolean createsDirectory(PathUse use) {
    return changed.getOrDefault(use.path(), Set.of()).contains(Aspect.EXISTENCE)
        && use.access() == PathUse.Access.DIRECTORY;
  }

  /** Returns whether what is at a path now may be gone afterwards. */
  boolean takesAway(PathUse use) {
    return switch (use.access()) {
      case REMOVES, LINK, AFFECTS ->
          changed.getOrDefault(use.path(), Set.of()).contains(Aspect.EXISTENCE)
              && !creates(use.path());
      default -> false;
    };
  }

  /** Returns whether the probe found nothing at a path. */
  boolean foundNothing(PathUse use) {
    Findings.Entry found = before.paths().get(use.path());
    return found != null
        ? found.type() == Findings.Type.MISSING
        : use.access() == PathUse.Access.REMOVES;
  }

  /** Returns whether the result of the task depends on what is below a path. */
  boolean readsBelow(PathUse use) {
    return use.tree()
        && Stream.of(before, after)
            .map(findings -> findings.paths().get(use.path()))
            .noneMatch(entry -> entry != null && entry.type() == Findings.Type.FILE);
  }

  /** Returns the paths that the plan changes. */
  public Set<RemotePath> paths() {
    return changed.keySet();
  }

  /** Returns whether the probe found a regular file in place of the directory of a path. */
  boolean isBelowFile(PathUse use) {
    return before.paths().entrySet().stream()
        .anyMatch(found ->
            found.getValue().type() == Findings.Type.FILE
                && use.path().value().startsWith(found.getKey().value() + "/"));
  }

  /** Returns the identity of the file that the probe found. */
  Optional<Object> file() {
    return file;
  }

  Set<RemotePath> probedPaths() {
    return before.paths().keySet();
  }

  public List<Step> steps() {
    return changes.stream().flatMap(change -> change.steps().stream()).toList();
  }

  /** Returns whether its steps change only what tasks share, as a reload of systemd does. */
  boolean leavesOwnThings() {
    return !isUndeclared()
        && changed.isEmpty()
        && footprint.resources().stream()
            .filter(ResourceUse::manages)
            .noneMatch(use -> changes(use.resource()).orElse(true));
  }

  /** Returns what the plan leaves at a path, if its module shows that. */
  public Optional<Findings.Entry> expected(RemotePath path) {
    return Optional.ofNullable(after.paths().get(path));
  }

  public boolean creates(RemotePath path) {
    return Findings.Entry.MISSING.equals(before.paths().get(path));
  }

  public boolean changesOnlyPermissions(RemotePath path) {
    return Set.of(Aspect.PERMISSIONS).equals(changed.get(path));
  }

  /** Returns the resources that the task manages and may change. */
  public List<Resource> changedResources() {
    return footprint.resources().stream()
        .filter(ResourceUse::manages)
        .map(ResourceUse::resource)
        .filter(resource -> changes(resource).orElse(true))
        .toList();
  }

  /** Returns whether the plan may install something, and does not only update the package lists. */
  public boolean installsPackages() {
    return footprint.reach() == Footprint.Reach.INSTALLS_PACKAGES && !Housekeeping.isAll(changes);
  }
}
