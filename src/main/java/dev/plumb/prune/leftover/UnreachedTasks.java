package dev.plumb.prune.leftover;

import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.prepare.PassedTasks;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostDependence;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Task;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tasks that a run has not reached on a host, and what they may declare. Not thread-safe. */
public final class UnreachedTasks {
  /** The arguments by which modules name their thing. */
  private static final List<String> TARGETS = List.of("dest", "path", "name");

  /** Why a task may declare more than the run has seen. */
  public enum Cause {
    UNKNOWN("cannot be checked"),
    CONDITIONAL("runs only sometimes"),
    SKIPPED("is skipped"),
    VARYING_LOOP("depends on results or other hosts"),
    OTHER_PLAY("is for other hosts, which no apply has confirmed");

    private final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  /**
   * @param item empty if it stands for all
   */
  public record Gap(TaskInstance instance, Optional<Value> item, Cause cause) {
    KeepRule.Reason reason() {
      return (cause == Cause.OTHER_PLAY ? KeepRule.PLAY_LEFT : KeepRule.TASK_NOT_RUN)
          .because(instance.task().name(), cause.text);
    }

    boolean mayRunLater() {
      return cause == Cause.UNKNOWN || cause == Cause.CONDITIONAL;
    }
  }

  private final Set<TaskInstance> ended = new HashSet<>();
  private final Set<TaskInstance> usingOtherHosts = new HashSet<>();
  private final List<Gap> gaps = new ArrayList<>();

  /** What may set other values in the next run, and with other hosts. */
  private final PassedTasks varying = new PassedTasks();

  private final PassedTasks ofOtherHosts = new PassedTasks();
  boolean isProbed;
  boolean hasEmptyLoop;

  UnreachedTasks() {
    ofOtherHosts.addVariable(HostDependence.PLAY_HOSTS);
  }

  /** Notes the end of an item, or of a task without a loop. */
  public void itemEnded(
      TaskInstance instance,
      PreparedTask prepared,
      Optional<Value> item,
      boolean isSkipped,
      boolean failed) {
    if (!isProbed || failed) {
      Cause skip =
          Collections.disjoint(varying.variables(), prepared.dependence().taskVars())
              ? Cause.SKIPPED
              : Cause.CONDITIONAL;
      gaps.add(new Gap(instance, item, isSkipped ? skip : Cause.UNKNOWN));
      varying.add(instance.potential());
    }
    isProbed = false;
  }

  /**
   * @param items how many of them have ended
   */
  public void taskEnded(TaskInstance instance, PreparedTask prepared, int items) {
    ended.add(instance);
    if (!Collections.disjoint(varying.variables(), prepared.dependence().taskVarsOfLoop())) {
      gaps.add(new Gap(instance, Optional.empty(), Cause.VARYING_LOOP));
    }
    if (!Collections.disjoint(varying.variables(), prepared.dependence().taskVars())) {
      varying.add(instance.potential());
    }
    instance.task().registeredNames().forEach(varying::addVariable);
    hasEmptyLoop |=
        prepared.items().isEmpty()
            && !instance.task().has(ModuleTrait.PRINTS_MESSAGE)
            && !instance.task().has(ModuleTrait.SETS_VARIABLES);
    prepared.items().stream()
        .skip(items)
        .forEach(item -> gaps.add(new Gap(instance, item.item(), Cause.CONDITIONAL)));
    if (prepared.usesHostVars()
        || !Collections.disjoint(ofOtherHosts.variables(), prepared.dependence().taskVars())) {
      ofOtherHosts.add(instance.potential());
      usingOtherHosts.add(instance);
    }
  }

  public boolean varies(String variable) {
    return varying.variables().contains(variable);
  }

  public Set<TaskInstance> ended() {
    return ended;
  }

  /**
   * @param lacksHosts whether hosts were left out or have failed, which can shorten loops
   */
  public Stream<Gap> gaps(boolean lacksHosts) {
    return Stream.concat(
        gaps.stream(),
        usingOtherHosts.stream()
            .filter(_ -> lacksHosts)
            .map(each -> new Gap(each, Optional.empty(), Cause.VARYING_LOOP)));
  }

  /**
   * A gap with its arguments, rendered as far as possible.
   *
   * @param beginnings of the targets that cannot be rendered
   * @param openPaths of those among them that are paths
   * @param isOpen whether any argument cannot be rendered
   */
  public record Preview(
      Gap gap,
      List<String> keys,
      Set<String> items,
      Set<String> texts,
      List<String> beginnings,
      List<OpenPath> openPaths,
      boolean isOpen) {

    public static Preview of(Gap gap, Function<Value, Optional<Value>> render) {
      Task task = gap.instance().task();
      Set<String> texts = new HashSet<>();
      List<Value> open = new ArrayList<>();
      task.args()
          .forEachScalar(each -> {
            Optional<Value> rendered = render.apply(each);
            rendered.orElse(each).forEachScalar(part -> texts.add(part.toString()));
            if (rendered.isEmpty()) {
              open.add(each);
            }
          });
      Stream<Value> paths =
          Stream.of(task.args())
              .filter(args -> args.toString().matches("(?s)(.* )?(dest|path)=.*"));
      Stream<Value> targets = Stream.of(task.args());
      if (task.args() instanceof Value.Entries args) {
        targets = TARGETS.stream().flatMap(name -> args.get(name).stream());
        paths = TARGETS.stream().limit(2).flatMap(name -> args.get(name).stream());
      } else {
        List.copyOf(texts).forEach(text -> Collections.addAll(texts, text.split("[ =]")));
      }
      return new Preview(
          gap,
          TaskUse.keys(task),
          TaskUse.itemValues(gap.instance(), gap.item()),
          texts,
          targets
              .filter(each -> render.apply(each).isEmpty())
              .map(each -> task.language().beforeTemplate(each.toString()))
              .toList(),
          paths
              .filter(each -> render.apply(each).isEmpty())
              .map(each ->
                  new OpenPath(
                      task.language()
                          .beforeTemplate(
                              each.toString().replaceFirst("(?s).*\\b(dest|path)=", "")),
                      OpenPath.endOf(each.toString())))
              .toList(),
          !open.isEmpty());
    }

    /** Modules such as sudoers and cron keep their files in a directory of their name. */
    private boolean hasModuleOf(Addition addition) {
      String module = gap.instance().task().module().replaceFirst(".*\\.", "");
      return addition.thing().isPath()
          ? addition.thing().file().startsWith("/etc/" + module + ".d/")
          : module.equals(addition.thing().module());
    }

    private boolean writesWhole() {
      Value args = gap.instance().task().args();
      return Stream.of("src", "content", "url")
          .anyMatch(name ->
              args instanceof Value.Entries entries
                  ? entries.get(name).isPresent()
                  : texts.contains(name));
    }

    /** Returns whether its arguments name something in an exclusive place. */
    boolean names(Addition addition) {
      Thing thing = addition.thing();
      if (thing.isPath()) {
        RemotePath path = RemotePath.of(thing.file());
        boolean hasName =
            texts.contains(path.name())
                || texts.stream().anyMatch(text -> text.endsWith("/" + path.name()));
        return texts.contains(thing.file())
            || (hasName
                && (hasModuleOf(addition)
                    || texts.contains(path.parent().value())
                    || texts.contains(path.parent() + "/")));
      }
      if (thing.module().equals(Resource.USER)) {
        return hasModuleOf(addition)
            && thing.address().stream()
                .allMatch(name ->
                    texts.stream().anyMatch(text -> List.of(text.split("[, ]+")).contains(name)));
      }
      boolean hasFile = texts.contains(addition.source());
      return (hasFile && writesWhole())
          || ((hasFile || hasModuleOf(addition))
              && texts.stream().anyMatch(text -> text.contains(addition.text())));
    }

    /** Returns whether it writes a text that cannot be rendered into the file that lists it. */
    boolean mayList(Addition addition) {
      return isOpen && !addition.source().isEmpty() && texts.contains(addition.source());
    }

    /** Returns whether what cannot be rendered may name it. */
    boolean mayName(Addition addition) {
      String file = addition.file();
      boolean isFetched = texts.stream().anyMatch(text -> text.contains("://"));
      return gap.instance().potential().includes()
          || ((isOpen || isFetched) && hasModuleOf(addition))
          || (!addition.thing().module().equals(Resource.USER)
              && openPaths.stream().anyMatch(path -> path.mayLeadTo(file)));
    }

    /** Returns whether it is the task and the item that have declared a thing. */
    boolean hasDeclared(LedgerEntry entry) {
      boolean hasMoreItems =
          gap.instance().potential().includes()
              || (gap.item().isEmpty() && gap.instance().task().loop().isPresent());
      return entry.uses().stream()
          .filter(use ->
              !Collections.disjoint(use.keys(), keys)
                  || !Collections.disjoint(use.includes(), keys))
          .anyMatch(use ->
              items.isEmpty()
                  || items.containsAll(use.marks())
                  || (hasMoreItems
                      && (gap.item().isEmpty() || !Collections.disjoint(items, use.marks()))));
    }

    /**
     * @param isConfirmed whether an apply, which knows all results and hosts, has lacked the thing
     */
    boolean mayDeclare(LedgerEntry entry, boolean isConfirmed) {
      Thing thing = entry.made().orElse(null);
      if (gap.cause() == Cause.OTHER_PLAY) {
        return !isConfirmed && hasDeclared(entry);
      }
      if (thing == null || gap.instance().isHandler()) {
        // A handler that restarts a service is no reason to keep it.
        return hasDeclared(entry)
            && (thing == null || !Dependencies.UNIT_STATES.contains(thing.kind()));
      }
      boolean hasModule =
          entry.uses().stream()
              .anyMatch(use -> use.module().equals(gap.instance().task().module()));
      boolean isUnknown = gap.cause() == Cause.UNKNOWN && !isConfirmed;
      return hasDeclared(entry)
          || names(thing, hasModule)
          || (isUnknown && mayReach(thing, hasModule));
    }

    /** Returns whether what is known of its target allows a thing. */
    private boolean mayReach(Thing thing, boolean hasModule) {
      return gap.instance().potential().includes()
          || beginnings.stream()
              .anyMatch(
                  start -> start.startsWith("/") ? thing.file().startsWith(start) : hasModule);
    }

    private boolean names(Thing thing, boolean hasModule) {
      return texts.contains(thing.name())
          || (hasModule && thing.address().reversed().stream().limit(1).anyMatch(texts::contains));
    }
  }
}
