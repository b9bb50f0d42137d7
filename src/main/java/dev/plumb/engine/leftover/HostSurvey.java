package dev.plumb.engine.leftover;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.AppliedTasks;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.drift.LedgerEntry;
import dev.plumb.engine.drift.RecordUsers;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.Resource;
import dev.plumb.playbook.Task;
import dev.plumb.reversal.PathThings;
import dev.plumb.reversal.Restoration;
import dev.plumb.reversal.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the leftovers of one host after its tasks have run.
 *
 * @param named what the user wants removed although it goes only by name
 */
public record HostSurvey(
    HostName host,
    Coverage coverage,
    AppliedTasks applied,
    ProjectCheckout checkout,
    ModuleRegistry modules,
    List<String> named,
    List<String> forgotten,
    Consumer<Diagnostic> warn) {
  private static final List<String> UNIT_STATES =
      List.of(Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE);

  /** In the order of their removal, which is after all else. */
  private static final List<String> ONLY_BY_NAME =
      List.of(Resource.USER, Resource.GROUP, Resource.PACKAGE);

  /** The tasks of a run, as {@link UnreachedTasks} takes them. */
  public record Tasks(List<Task> own, List<Task> others, boolean lacksHosts) {}

  /** Returns whether the last item of a loop may be gone, so that no task has led to a record. */
  public boolean mayHaveMissedRecords() {
    return coverage.owners.isEmpty() && coverage.hasEmptyLoop;
  }

  /** Includes the records of users that no task runs as. */
  public void addAllRecords(HostSession session) {
    RecordUsers.with(
            "managed",
            session,
            as ->
                warn.accept(
                    Diagnostic.warning(
                        "Leftovers unknown",
                        Place.NONE,
                        "On %s, plumb cannot become %s to read that record.".formatted(host, as))))
        .forEach(as -> coverage.owners.add(new AppliedTasks.Owner(session, as)));
    coverage.owners.stream()
        .flatMap(owner -> applied.problem(owner).stream())
        .findFirst()
        .ifPresent(
            problem -> {
              coverage.hasUnusableRecord = true;
              warn.accept(problem);
            });
  }

  private Map<Ledger, AppliedTasks.Owner> ledgers() {
    Map<Ledger, AppliedTasks.Owner> ledgers = new LinkedHashMap<>();
    coverage.owners.forEach(owner -> ledgers.putIfAbsent(applied.ledger(owner), owner));
    return ledgers;
  }

  private boolean isOwn(String key) {
    return applied.ownership().owners(host).contains(Ledger.ownerOf(key));
  }

  private List<String> undeclared(Ledger ledger) {
    return ledger.keysOf(applied.ownership().owners(host)).stream()
        .filter(key -> !coverage.things.contains(Ledger.thingOf(key)))
        .toList();
  }

  private Optional<UnreachedTasks> unreached(Supplier<Tasks> tasks) {
    return ledgers().keySet().stream().allMatch(ledger -> undeclared(ledger).isEmpty())
        ? Optional.empty()
        : Optional.of(tasks.get())
            .map(all -> new UnreachedTasks(coverage, all.own(), all.others(), all.lacksHosts()));
  }

  /** Gives up the things that the playbook no longer declares, if they are not its to remove. */
  public void release(Supplier<Tasks> tasks) {
    unreached(tasks)
        .ifPresent(unreached -> ledgers().keySet().forEach(ledger -> release(ledger, unreached)));
  }

  private void release(Ledger ledger, UnreachedTasks unreached) {
    synchronized (ledger) {
      for (String key : undeclared(ledger)) {
        Map<String, LedgerEntry> all = ledger.of(Ledger.thingOf(key));
        LedgerEntry own = Objects.requireNonNull(all.get(key));
        if ((own.made().isEmpty() || all.size() > 1)
            && unreached.of(own) == UnreachedTasks.Verdict.DROPPED) {
          ledger.remove(key);
        }
      }
    }
  }

  /** Returns the leftovers in the order of their removal, also those that are gone already. */
  public List<Candidate> find(Supplier<Tasks> tasks) {
    List<Candidate> found = new ArrayList<>();
    Map<String, List<String>> children = new HashMap<>();
    unreached(tasks)
        .ifPresent(
            unreached -> {
              Set<String> kept = new HashSet<>(coverage.paths);
              Map<AppliedTasks.Owner, List<Candidate>> byOwner = new LinkedHashMap<>();
              ledgers()
                  .forEach(
                      (ledger, owner) ->
                          byOwner.put(owner, candidates(ledger, owner, unreached, kept)));
              List.copyOf(kept).stream()
                  .filter(path -> path.startsWith("/"))
                  .forEach(
                      path ->
                          Stream.iterate(
                                  RemotePath.of(path),
                                  each -> !each.value().equals("/"),
                                  RemotePath::parent)
                              .forEach(each -> kept.add(each.value())));
              kept.remove("");
              byOwner.forEach(
                  (owner, all) ->
                      found.addAll(
                          inspect(
                              owner,
                              all.stream()
                                  .filter(
                                      each ->
                                          !(each.made().isPath() ? kept : coverage.writtenWhole)
                                              .contains(each.made().file()))
                                  .toList(),
                              kept,
                              children)));
            });
    found.replaceAll(each -> each.isNamed(forgotten) ? each.forgotten() : each);
    return settle(found, children);
  }

  /**
   * @param kept gets the files of all things that are no candidates
   */
  private List<Candidate> candidates(
      Ledger ledger, AppliedTasks.Owner owner, UnreachedTasks unreached, Set<String> kept) {
    Set<String> ofOthers =
        ledgers().keySet().stream()
            .flatMap(each -> each.keys().stream())
            .filter(key -> !isOwn(key))
            .map(Ledger::thingOf)
            .collect(Collectors.toSet());
    Set<String> undeclared = Set.copyOf(undeclared(ledger));
    List<Candidate> found = new ArrayList<>();
    for (String key : ledger.keys()) {
      LedgerEntry entry = Objects.requireNonNull(ledger.of(Ledger.thingOf(key)).get(key));
      UnreachedTasks.Verdict verdict =
          undeclared.contains(key) && !ofOthers.contains(Ledger.thingOf(key))
              ? unreached.of(entry)
              : UnreachedTasks.Verdict.DECLARED;
      if (verdict == UnreachedTasks.Verdict.DECLARED) {
        kept.add(entry.file());
        if (entry.uses().stream().anyMatch(TaskUse::writesWhole)
            && (undeclared.contains(key) || !isOwn(key))) {
          coverage.writtenWhole.add(entry.file());
        }
      } else if (entry.made().isPresent()) {
        Candidate candidate =
            new Candidate(
                owner, key, entry, entry.made().get().with(Thing.UNKNOWN), Optional.empty());
        found.add(
            verdict == UnreachedTasks.Verdict.DOUBTFUL
                ? unlessNamed(
                    candidate,
                    "a task that is skipped, pending or depends on results may declare it")
                : candidate);
      }
    }
    return found;
  }

  private Candidate unlessNamed(Candidate candidate, String why) {
    return candidate.isNamed(named) ? candidate : candidate.staying(why + "; name it with --also");
  }

  /** Probes the candidates of a record in one round trip. */
  private List<Candidate> inspect(
      AppliedTasks.Owner owner,
      List<Candidate> all,
      Set<String> kept,
      Map<String, List<String>> children) {
    if (all.isEmpty()) {
      return all;
    }
    if (applied.problem(owner).isPresent()) {
      coverage.hasUnusableRecord = true;
      warn.accept(applied.problem(owner).get());
      return List.of();
    }
    List<String> paths = List.copyOf(kept);
    Probe<List<Optional<List<Long>>>> identities =
        Probe.all(
            paths.stream()
                .flatMap(
                    path ->
                        Stream.of(
                            PathThings.identity(path, false), PathThings.identity(path, true)))
                .toList());
    Probe<List<Candidate>> probe =
        Probe.combine(
            RecordUsers.TRUSTED,
            identities,
            Probe.all(all.stream().map(this::probe).toList()),
            (_, declared, seen) -> {
              Map<List<Long>, Set<String>> names = new HashMap<>();
              IntStream.range(0, declared.size())
                  .forEach(
                      i ->
                          declared
                              .get(i)
                              .ifPresent(
                                  id ->
                                      names
                                          .computeIfAbsent(id, _ -> new TreeSet<>())
                                          .add(paths.get(i / 2))));
              seen.forEach(
                  each ->
                      children.merge(
                          each.candidate().made().file(), each.children(), (one, _) -> one));
              return seen.stream()
                  .map(
                      each ->
                          each.identity().map(names::get).orElse(Set.of()).stream()
                              .filter(path -> !path.equals(each.candidate().made().file()))
                              .findFirst()
                              .map(
                                  other ->
                                      each.candidate()
                                          .staying("it is also " + other + ", which is declared"))
                              .orElse(each.candidate()))
                  .toList();
            });
    return switch (owner.session().queryNow(RoundTrip.Cause.LAST_APPLIED, owner.as(), probe)) {
      case Reading.Observed<List<Candidate>>(var seen) -> seen;
      case Reading.Unreadable<List<Candidate>>(String why) -> {
        coverage.hasUnusableRecord = true;
        warn.accept(Diagnostic.warning("Leftovers unknown", Place.NONE, "On " + host + ": " + why));
        yield List.of();
      }
    };
  }

  private record Seen(Candidate candidate, Optional<List<Long>> identity, List<String> children) {}

  private Probe<Seen> probe(Candidate candidate) {
    Thing made = candidate.made();
    Candidate listed = candidate.staying("plumb does not remove such things");
    Probe<Candidate> state =
        new Restoration.OfThing(made, made.with(Thing.ABSENT))
            .find(modules)
            .map(probe -> probe.map(found -> judged(candidate.with(found.thing()))))
            .orElseGet(
                () ->
                    made.kind().equals(Thing.HOME)
                        ? PathThings.identity(made.name(), true)
                            .map(id -> listed.with(made.with(Thing.presence(id.isPresent()))))
                        : Probe.constant(listed));
    Probe<Seen> seen =
        Probe.combine(
            state,
            made.file().isEmpty()
                ? Probe.constant(Optional.<List<Long>>empty())
                : PathThings.identity(made.file(), made.isInFile()),
            made.value().equals(PathThings.DIRECTORY)
                ? PathThings.children(made.file())
                : Probe.constant(List.<String>of()),
            Seen::new);
    return new Probe<>(
        seen.questions(),
        answers ->
            seen.read(answers) instanceof Reading.Observed<Seen> known
                ? known
                : Reading.of(
                    new Seen(candidate.staying("it cannot be read"), Optional.empty(), List.of())));
  }

  private Candidate judged(Candidate candidate) {
    Thing made = candidate.made();
    Thing now = candidate.now();
    if (made.value().equals(Thing.UNKNOWN)) {
      return candidate.staying("plumb does not know its content");
    }
    if (!applied.ownership().isUnchanged(made, now)
        || (made.isPath() && !made.detail().isEmpty() && !made.detail().equals(now.detail()))) {
      return candidate.staying("it has changed since");
    }
    boolean isUsed =
        made.isPath()
            ? coverage.needed.stream()
                .anyMatch(
                    path ->
                        path.endsWith("/")
                            ? made.file().startsWith(path)
                            : path.equals(made.file()))
            : coverage.editedVaguely.contains(made.file())
                || (!made.kind().equals(Thing.LINE)
                    && coverage.lines.stream()
                        .anyMatch(
                            line ->
                                line.file().equals(made.file())
                                    && now.value().lines().anyMatch(line.name()::equals)));
    return isUsed
        ? unlessNamed(candidate, "a task may rely on it")
        : ONLY_BY_NAME.contains(made.kind())
            ? unlessNamed(candidate, "it goes only by name")
            : applied.hasGap(candidate.owner())
                ? unlessNamed(candidate, "an older plumb has applied something since")
                : checkout.lacksRevision(candidate.entry().revision())
                    ? unlessNamed(candidate, "this checkout may lack the changes that applied it")
                    : candidate;
  }

  /** Decides about the things that depend on others: directories, files with parts, and units. */
  private List<Candidate> settle(List<Candidate> found, Map<String, List<String>> children) {
    found.sort(
        Comparator.comparingInt(HostSurvey::rank)
            .thenComparing(each -> each.made().describe(), Comparator.reverseOrder()));
    Set<String> withParts =
        found.stream()
            .filter(
                each ->
                    each.made().isInFile()
                        && !each.goes()
                        && !each.now().isAbsent()
                        && (!each.made().module().isEmpty() || each.isNamed(forgotten)))
            .map(each -> each.made().file())
            .collect(Collectors.toSet());
    Set<String> removed = new HashSet<>();
    found.replaceAll(
        each -> {
          String path = each.made().file();
          if (!each.made().isPath()) {
            return each;
          }
          Candidate settled =
              !withParts.contains(path)
                      && children.getOrDefault(path, List.of()).stream()
                          .allMatch(name -> removed.contains(path + "/" + name))
                  ? each
                  : each.staying("it has other content");
          if (settled.goes()) {
            removed.add(path);
          }
          return settled;
        });
    found.replaceAll(
        each ->
            each.made().isInFile() && removed.contains(each.made().file())
                ? each.with(each.now().with(Thing.ABSENT))
                : UNIT_STATES.contains(each.made().kind())
                        && removed.stream()
                            .noneMatch(
                                path ->
                                    path.contains("/systemd/")
                                        && path.endsWith("/" + each.made().name()))
                    ? unlessNamed(each, "its unit file stays")
                    : each);
    return found;
  }

  private static int rank(Candidate candidate) {
    Thing thing = candidate.made();
    return UNIT_STATES.contains(thing.kind())
        ? 0
        : ONLY_BY_NAME.contains(thing.kind())
            ? 3 + ONLY_BY_NAME.indexOf(thing.kind())
            : thing.isPath() ? 2 : 1;
  }
}
