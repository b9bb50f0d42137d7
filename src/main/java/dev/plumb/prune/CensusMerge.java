package dev.plumb.prune;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.task.HostRun;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Coverage;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.restore.place.Census;
import dev.plumb.restore.place.Places;
import dev.plumb.value.RemotePath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds a census to the candidates of a host, which it has by the identities of their things. */
final class CensusMerge {

  private final EngineRun run;

  private final HostRun host;
  private final HostSurvey survey;
  private final DriftTracker.Owner owner;
  private final Places places;
  private final Census census;
  private final Map<String, Candidate> all;
  private final Set<String> directories = new HashSet<>();
  private final Map<String, List<String>> handlers = new HashMap<>();

  CensusMerge(
      EngineRun run,
      HostRun host,
      HostSurvey survey,
      RunAs as,
      Places places,
      Census census,
      Map<String, Candidate> all) {
    this.run = run;
    this.host = host;
    this.survey = survey;
    this.owner = survey.ownerFor(new DriftTracker.Owner(host.session(), as));
    this.places = places;
    this.census = census;
    this.all = all;
    census.entries().stream()
        .filter(each -> each.kind().equals(PathThings.DIRECTORY))
        .forEach(each -> directories.add(each.thing().file()));
  }

  void add(boolean removes) {
    Set<String> withKnownContent = new HashSet<>();
    // The content of a directory comes first.
    for (Addition each : census.entries().reversed()) {
      List<String> around = directoriesAround(each.thing());
      if ((each.thing().isPath() && withKnownContent.contains(each.thing().file()))
          || !add(each, around, removes)) {
        withKnownContent.addAll(around);
      }
    }
  }

  private List<String> directoriesAround(Thing thing) {
    return thing.isPath()
        ? Stream.iterate(
                RemotePath.of(thing.file()).parent(),
                each -> directories.contains(each.value()),
                RemotePath::parent)
            .map(RemotePath::value)
            .toList()
        : List.of();
  }

  /** Returns whether it is a candidate. */
  private boolean add(Addition addition, List<String> around, boolean removes) {
    if (addition.need() == Addition.Need.KNOWN || places.excepts(addition)) {
      return false;
    }
    Optional<String> leftover =
        addition.ids().stream()
            .limit(
                addition.thing().isPath() || addition.need() == Addition.Need.PRIMARY_GROUP
                    ? 1
                    : Long.MAX_VALUE)
            .filter(all::containsKey)
            .findFirst();
    if (leftover.isPresent()) {
      all.computeIfPresent(leftover.get(), (_, each) -> each.in(addition));
      return true;
    }
    Optional<List<KeepRule.Reason>> doubts = survey.judge(addition, around);
    if (doubts.isPresent()) {
      Thing thing = addition.thing();
      Candidate found =
          Candidate.foreign(
              owner,
              thing,
              Optional.of(addition),
              removes && thing.isPath() ? handlersOf(thing) : List.of());
      for (KeepRule.Reason doubt : doubts.get()) {
        found = found.keptFor(doubt);
      }
      all.put(thing.id(), found);
      if (removes && thing.isPath()) {
        census
            .statesOfUnit(thing)
            .forEach(state ->
                all.putIfAbsent(
                    state.id(), Candidate.foreign(owner, state, Optional.empty(), List.of())));
      }
    }
    return doubts.isPresent();
  }

  /**
   * What reads a directory is told of a removal as it is of each declared entry. Units have nothing
   * in common.
   */
  private List<String> handlersOf(Thing path) {
    return handlers.computeIfAbsent(
        RemotePath.of(path.file()).parent().value(),
        directory ->
            Coverage.of(host).notifiersIn(directory).stream()
                .filter(_ -> !directory.contains("/systemd/"))
                .flatMap(call ->
                    run.plays().stream()
                        .filter(play ->
                            play.hosts().contains(host)
                                && play.target()
                                    .play()
                                    .place()
                                    .equals(call.instance().play().place()))
                        .limit(1)
                        .map(play -> play.handlers().notification(call, host).markers()))
                .reduce((one, other) -> one.stream().filter(other::contains).toList())
                .orElse(List.of()));
  }
}
