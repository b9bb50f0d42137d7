package dev.plumb.host.files;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.ArgReader;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Effect;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A module for files that also sets their SELinux context and attributes. */
public final class LabelledModule<S extends Record & LabelledModule.Labelled, T>
    implements TaskModule<S, LabelledModule.Found<T>>,
        DecoratedModule<S, LabelledModule.Found<T>, T>,
        ChangesFiles<S> {

  /** The arguments of such a module. */
  public interface Labelled {
    FileLabels labels();

    /** Whether everything below the path gets the context as well. */
    default boolean labelsTree() {
      return false;
    }

    /** Whether the task works on a host with SELinux if it asks for a context. */
    default boolean canSetContext() {
      return true;
    }
  }

  /**
   * What the host has.
   *
   * @param contexts the different contexts, in order; none of a missing file, and absent if the
   *     task asks for none or the host has no SELinux
   * @param attributes one text with the settable letters of {@code lsattr}; none of a missing file,
   *     and absent if the task asks for none
   */
  public record Found<T>(T file, Optional<List<String>> contexts, Optional<List<String>> attributes)
      implements FoundFile {

    @Override
    public Optional<Object> fileIdentity() {
      return file instanceof FoundFile found ? found.fileIdentity() : Optional.empty();
    }

    private boolean isMissing() {
      return contexts.equals(Optional.of(List.of())) || attributes.equals(Optional.of(List.of()));
    }
  }

  private static final String FIND =
      FileErrors.EXISTS
          + """
          p=$1
          [ -z "$2" ] || [ ! -d "$p" ] || p=${p%/}/$2
          """;

  private static final String CONTEXTS =
      "# SELinux context\n[ -e /sys/fs/selinux/enforce ] || { echo disabled; exit 0; }\n"
          + FIND
          + """
          exists "$p" || exit 0
          case $3 in
            tree) c=$(find "$p" -printf '%Z\\n') || exit ;;
            follow) c=$(stat -L -c %C -- "$p") || exit ;;
            *) c=$(stat -c %C -- "$p") || exit ;;
          esac
          printf '%s\\n' "$c" | sort -u
          """;

  private static final String ATTRIBUTES =
      "# file attributes\n"
          + FIND
          + """
          exists "$p" || exit 0
          [ -z "$3" ] || p=$(readlink -f -- "$p") || exit
          l=$(lsattr -d -- "$p") || exit
          printf '%s\\n' "${l%% *}"
          """;

  private final TaskModule<S, T> module;
  private final ChangesFiles<S> files;

  /**
   * @param module the module that does everything else
   */
  public <M extends TaskModule<S, T> & ChangesFiles<S>> LabelledModule(M module) {
    this.module = module;
    this.files = module;
  }

  @Override
  public TaskModule<S, T> inner() {
    return module;
  }

  @Override
  public T innerState(Found<T> found) {
    return found.file();
  }

  @Override
  public ModuleInfo<S> info() {
    return module.info();
  }

  @Override
  public boolean hasInertProbe() {
    return module.hasInertProbe();
  }

  @Override
  public ArgReader<S> argReader() {
    return module.argReader();
  }

  @Override
  public Set<ModuleTrait> traits(Value args) {
    return module.traits(args);
  }

  @Override
  public List<ChangedPath> targets(S spec) {
    return files.targets(spec);
  }

  @Override
  public Footprint footprint(S spec) {
    return module.footprint(spec);
  }

  @Override
  public Footprint footprint(S spec, Found<T> found) {
    return module.footprint(spec, found.file());
  }

  @Override
  public Findings findings(S spec, Found<T> found) {
    return module.findings(spec, found.file());
  }

  @Override
  public Probe<Found<T>> probe(S spec) {
    return labelled(spec, module.probe(spec));
  }

  @Override
  public Probe<Found<T>> probeWithoutResult(S spec) {
    return labelled(spec, module.probeWithoutResult(spec));
  }

  @Override
  public Probe<Found<T>> probePromisedReadOnly(S spec) {
    return labelled(spec, module.probePromisedReadOnly(spec));
  }

  @Override
  public boolean onlyReads(S spec) {
    return module.onlyReads(spec);
  }

  private Probe<Found<T>> labelled(S spec, Probe<T> probe) {
    if (targets(spec).isEmpty()) {
      return probe.map(state -> new Found<>(state, Optional.empty(), Optional.empty()));
    }
    return Probe.combine(
        probe,
        spec.labels().hasContext()
            ? question(spec, CONTEXTS, spec.labelsTree() ? "tree" : "", LabelledModule::parse)
            : Probe.constant(Optional.empty()),
        spec.labels().attributes().isPresent()
            ? question(spec, ATTRIBUTES, "", LabelledModule::parseAttributes)
            : Probe.constant(Optional.empty()),
        Found::new);
  }

  private <A> Probe<A> question(
      S spec, String script, String scope, Function<Exec.Exited, Reading<A>> parser) {
    ChangedPath path = targets(spec).getFirst();
    return Probe.of(
        Command.shell(
            script,
            path.path().value(),
            path.nameInFolder().orElse(""),
            scope.isEmpty() && path.follow() ? "follow" : scope),
        parser);
  }

  static Reading<Optional<List<String>>> parseAttributes(Exec.Exited answer) {
    return answer.succeeded()
        ? Reading.of(Optional.of(answer.out().lines().map(ChattrFlags::settable).toList()))
        : Reading.unreadable("The file attributes could not be read: " + answer.err().strip());
  }

  static Reading<Optional<List<String>>> parse(Exec.Exited answer) {
    List<String> lines = answer.out().lines().filter(line -> !line.isBlank()).toList();
    return answer.succeeded()
        ? Reading.of(lines.equals(List.of("disabled")) ? Optional.empty() : Optional.of(lines))
        : Reading.unreadable("The SELinux context could not be read: " + answer.err().strip());
  }

  @Override
  public Found<T> withPendingTexts(
      S spec, Found<T> found, Function<RemotePath, Optional<Bytes>> pending) {
    return new Found<>(
        module.withPendingTexts(spec, found.file(), pending), found.contexts(), found.attributes());
  }

  @Override
  public Found<T> withPrerequisites(S spec, Found<T> found, EarlierTasks earlier) {
    return new Found<>(
        module.withPrerequisites(spec, found.file(), earlier),
        found.contexts(),
        found.attributes());
  }

  @Override
  public Plan<Found<T>> plan(S spec, Found<T> found) {
    return labelled(spec, found, module.plan(spec, found.file()));
  }

  @Override
  public Plan<Found<T>> recheck(S spec, Found<T> after) {
    return labelled(spec, after, module.recheck(spec, after.file()));
  }

  private Plan<Found<T>> labelled(S spec, Found<T> found, Plan<T> plan) {
    if (found.contexts().isPresent() && spec.labels().options().contains("_default")) {
      return Plan.failed(
          "Default SELinux context is not supported",
          "plumb cannot look up the context \"_default\". To restore it, run restorecon.");
    }
    if (found.contexts().isPresent() && !spec.canSetContext()) {
      return Plan.failed(
          "SELinux context of a directory is not supported",
          "The module sets the context of single files only. For a directory, add a task \"file\" with \"recurse: true\".");
    }
    return switch (plan) {
      case Plan.InSync<T> _ ->
          found.isMissing()
              ? Plan.inSync()
              : Plan.of(labelled(spec, found, List.of()), after(spec, found.file(), found));
      case Plan.Needed<T>(List<Change> changes, T file) ->
          Plan.of(labelled(spec, found, changes), after(spec, file, found));
      case Plan.Action<T>(List<Change> changes, Plan.CheckVerdict verdict) ->
          new Plan.Action<>(labelled(spec, found, changes), verdict);
      default -> plan.map(file -> new Found<>(file, found.contexts(), found.attributes()));
    };
  }

  private static <S extends Labelled, T> Found<T> after(S spec, T file, Found<T> found) {
    FileLabels labels = spec.labels();
    return new Found<>(
        file,
        found.contexts().map(now -> each(now, labels::appliedTo)),
        found.attributes().map(now -> each(now, labels.attributes().orElseThrow()::appliedTo)));
  }

  /** A missing file has neither a context nor attributes before it is created. */
  private static List<String> each(List<String> now, UnaryOperator<String> applied) {
    return now.isEmpty()
        ? List.of(applied.apply(""))
        : now.stream().map(applied).distinct().toList();
  }

  /** Adds the changes of the labels. A replaced file may have lost them. */
  private List<Change> labelled(S spec, Found<T> found, List<Change> others) {
    List<Change> changes = new ArrayList<>(others);
    Found<T> after = after(spec, found.file(), found);
    found.contexts().ifPresent(now -> setContext(spec, now, after, changes));
    // At last: an immutable file has everything else by then.
    found.attributes().ifPresent(now -> setAttributes(spec, now, after, changes));
    return changes;
  }

  private void setContext(S spec, List<String> now, Found<T> found, List<Change> changes) {
    List<String> after = found.contexts().orElseThrow();
    ChangedPath path = targets(spec).getFirst();
    Step step =
        FileCommands.label(
            path.path(),
            path.follow(),
            path.nameInFolder(),
            spec.labelsTree(),
            spec.labels().options());
    String wanted = now.isEmpty() ? spec.labels().described() : String.join(", ", after);
    add(changes, "SELinux context", String.join(", ", now), wanted, List.of(step));
  }

  private void setAttributes(S spec, List<String> now, Found<T> found, List<Change> changes) {
    String before = String.join("", now);
    String after = found.attributes().orElseThrow().getFirst();
    String locking = ChattrFlags.locking(before);
    if (!changes.isEmpty() && !locking.isEmpty()) {
      Change first = changes.removeFirst();
      List<Step> steps = new ArrayList<>(List.of(attributes(spec, List.of("-" + locking))));
      steps.addAll(first.steps());
      changes.addFirst(first.as(first.property(), steps));
    }
    List<String> options =
        ChattrFlags.options(
            changes.isEmpty() ? before : before.replaceAll("[" + after + " ]", ""), after);
    add(
        changes,
        "attributes",
        before.isEmpty() ? "none" : before,
        after.isEmpty() ? "none" : after,
        options.isEmpty() ? List.of() : List.of(attributes(spec, options)));
  }

  private Step attributes(S spec, List<String> options) {
    ChangedPath path = targets(spec).getFirst();
    return FileCommands.attributes(path.path(), path.follow(), path.nameInFolder(), options);
  }

  /** Adds a change; without a difference its steps belong to the last change, if there is one. */
  private static void add(
      List<Change> changes, String property, String before, String after, List<Step> steps) {
    if (!before.equals(after)) {
      changes.add(
          Change.of(
              property, before.isEmpty() ? "absent" : before, after, steps.toArray(Step[]::new)));
    } else if (!changes.isEmpty()) {
      Change last = changes.removeLast();
      List<Step> all = new ArrayList<>(last.steps());
      all.addAll(steps);
      changes.add(last.as(last.property(), all));
    }
  }

  @Override
  public Map<String, Value> result(S spec, Found<T> found, List<Exec> ran) {
    return module.result(spec, found.file(), ran);
  }

  @Override
  public Map<String, Value> result(S spec, Found<T> before, Found<T> found, List<Exec> ran) {
    return module.result(spec, before.file(), found.file(), ran);
  }

  @Override
  public Map<String, Value> facts(S spec, Found<T> found) {
    return module.facts(spec, found.file());
  }

  @Override
  public List<Effect> effects(S spec) {
    return module.effects(spec);
  }
}
