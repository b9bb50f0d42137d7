package dev.plumb.protect.undo;

import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.HasCommandLine;
import dev.plumb.module.internal.Observes;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.module.outage.ServiceStatus;
import dev.plumb.protect.outage.TaskEffect;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.RestoreModule;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A call whose steps a run has sent, without the contents of its files. */
final class MadeChange {

  /** How sure it is that something stays which former files may not fit. */
  enum Lasting {
    NO,
    /** A command with {@code changed_when: false}. */
    HIDDEN,
    /** Such as the data of a container, or a change on another host. */
    PERHAPS,
    YES
  }

  private static final Pattern PATH = Pattern.compile("(?<![\\w:/.])/[\\w.@+-]+(/[\\w.@+-]+)+");

  final TaskInstance task;
  final TaskKind kind;
  final String description;
  final String commandLine;
  final HostName machine;
  final long batch;
  final boolean hasGuard;
  final boolean isCommand;
  final boolean isOfPrune;
  final boolean startsService;

  /** Whether an undo restores something of it, apart from a restart. */
  final boolean isRestorable;

  final List<String> markers;
  final List<ServiceOrder> orders;
  final List<PathUse> paths;
  final Set<String> things;

  /** The paths that it needs or reads. */
  final Set<String> inputs = new HashSet<>();

  /** Those of them of which it may read all that is below. */
  final Set<String> trees = new HashSet<>();

  /** By path: the content, target or commit that it has left, where that is known. */
  final Map<String, String> left = new HashMap<>();

  /** What an undo of it adds to the record. */
  final List<String> recordLines = new ArrayList<>();

  Lasting lasting = Lasting.NO;

  /** Whether the files of other hosts may not fit it either, as after a change of a database. */
  boolean reachesOthers;

  /** Whether an undo may neither restore nor repeat it. */
  boolean mayBeLeftOut;

  boolean hasSecret;

  boolean hasEnded;

  /** Whether its task has ended, and has not counted as changed. */
  boolean isVoid;

  /** Whose log has it. */
  DriftTracker.@Nullable Owner owner;

  MadeChange(
      ModuleCall<?, ?> call,
      HostName host,
      String description,
      long batch,
      UndoScope scope,
      List<String> markers,
      List<Step> steps) {
    this.task = call.instance();
    this.kind = TaskKind.of(call);
    this.description = description;
    this.commandLine = call.commandLine();
    this.machine = call.delegate().orElse(host);
    this.batch = batch;
    this.markers = markers;
    this.hasGuard = call.hasQuestions();
    this.isCommand =
        task.task().has(ModuleTrait.TAKES_COMMAND_LINE) || call.module() instanceof OpaqueModule;
    this.startsService =
        scope.things().stream()
            .anyMatch(each ->
                each.before().kind().equals(Resource.RUNNING_SERVICE)
                    && each.before().isAbsent()
                    && !each.after().isAbsent());
    this.isOfPrune = call.module() instanceof RestoreModule;
    this.things =
        scope.things().stream().map(each -> each.before().id()).collect(Collectors.toSet());
    this.isRestorable =
        !scope.paths().isEmpty()
            || scope.things().stream()
                .anyMatch(each -> !each.before().kind().equals(UndoScope.REPEATED));
    Footprint footprint = call.outputs();
    this.paths =
        Stream.concat(footprint.paths().stream(), scope.paths().stream())
            .filter(use -> use.changes() && use.access() != PathUse.Access.AFFECTS)
            .toList();
    this.orders = new ArrayList<>(TaskEffect.ordersOf(call, steps));
    footprint.resources().stream()
        .filter(ResourceUse::manages)
        .map(ResourceUse::resource)
        .filter(each ->
            each.kind().equals(Resource.RUNNING_SERVICE)
                || each.kind().equals(Resource.ENABLED_SERVICE))
        .forEach(unit ->
            orders.add(
                new ServiceOrder(
                    ServiceStatus.Kind.UNIT,
                    true,
                    Set.of(ServiceStatus.stem(unit.name())),
                    false)));
    for (Step step : steps) {
      if (step instanceof Step.Write write) {
        left.put(write.path().value(), write.content().sha256().hex());
      }
    }
    paths.forEach(
        use -> use.linkTarget().ifPresent(target -> left.put(use.path().value(), target.value())));
    if (call.spec() instanceof RestoreModule.Spec spec) {
      left.putAll(states(spec.item()));
    }
    addInputs(call, footprint, steps);
  }

  /** Returns what an item of an undo leaves, in the form of {@link #left}. */
  static Map<String, String> states(Restoration item) {
    return switch (item) {
      case FormerFile file -> {
        String content = file.before().content();
        yield Map.of(
            file.path(),
            file.before().isFile() || content.isEmpty()
                ? content
                : PathThings.target(file.path(), content));
      }
      case Restoration.OfThing(_, Thing former) ->
          former.kind().equals(UndoScope.CHECKOUT)
              ? Map.of(former.name(), former.value())
              : Map.of(former.id(), "");
      case Restoration.Refusal _ -> Map.of();
    };
  }

  private <S extends Record> void addInputs(
      ModuleCall<S, ?> call, Footprint footprint, List<Step> steps) {
    boolean isLink = paths.stream().anyMatch(use -> use.access() == PathUse.Access.LINK);
    for (PathUse use : footprint.paths()) {
      if (!use.changes()) {
        (isLink || use.access() == PathUse.Access.READS ? trees : inputs).add(use.path().value());
      }
    }
    Observes.of(call.module()).inputs(call.spec()).forEach(path -> inputs.add(path.value()));
    if (call.spec() instanceof HasCommandLine spec) {
      PATH.matcher(spec.commandLine()).results().forEach(found -> trees.add(found.group()));
      steps.forEach(step -> {
        if (step instanceof Step.Run(Command command)) {
          command.folder().filter(PATH.asMatchPredicate()).ifPresent(trees::add);
        }
      });
    }
    inputs.addAll(trees);
  }

  /** Returns whether it has changed a path, or a directory above. */
  boolean has(String path) {
    return paths.stream()
        .anyMatch(use ->
            use.path().value().equals(path) || (use.tree() && path.startsWith(use.path() + "/")));
  }
}
