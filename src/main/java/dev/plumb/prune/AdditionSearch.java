package dev.plumb.prune;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.PlayRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.Ledger;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.engine.vars.Moment;
import dev.plumb.module.Resource;
import dev.plumb.project.playbook.Play;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.Coverage;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Target;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.restore.place.Census;
import dev.plumb.restore.place.Places;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import dev.plumb.value.Samples;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds what no task declares in the exclusive places of a run's hosts. Thread-safe once it is
 * prepared.
 */
final class AdditionSearch {

  private final EngineRun run;
  private final TaskContext context;
  private final boolean listsUsual;

  private final Map<HostName, List<Play>> playsOfHosts = new HashMap<>();

  /** The user who reads the places of each host that has some. */
  private final Map<HostName, RunAs> readers = new ConcurrentHashMap<>();

  private final Map<HostName, List<String>> problems = new ConcurrentHashMap<>();
  private final Set<List<Object>> onlyListed = ConcurrentHashMap.newKeySet();
  private final Queue<Places> usualPlaces = new ConcurrentLinkedQueue<>();
  private final Queue<Addition> leftoverMembers = new ConcurrentLinkedQueue<>();
  private final MissingPlaces missing = new MissingPlaces();
  private final Map<HostName, Places> exclusive = new ConcurrentHashMap<>();

  /**
   * @param listsUsual whether it also lists the usual places, which are no drift
   */
  AdditionSearch(EngineRun run, boolean listsUsual) {
    this.run = run;
    this.context = run.shared().tasks();
    this.listsUsual = listsUsual;
  }

  /** Lets the first request to each host read its places. */
  void prepare(List<PlayRun> plays) {
    plays.forEach(play ->
        play.hosts()
            .forEach(host ->
                playsOfHosts
                    .computeIfAbsent(host.name(), _ -> new ArrayList<>())
                    .add(play.target().play())));
    for (HostRun host : plays.stream().flatMap(play -> play.hosts().stream()).distinct().toList()) {
      List<Places> known = new ArrayList<>();
      boolean isKnownLater = false;
      try {
        places(host, Moment.EARLY).ifPresent(known::add);
      } catch (UnknownValueException _) {
        isKnownLater = true;
      }
      if (isKnownLater || !known.isEmpty()) {
        context.applied().ownership().dateAllEntries();
      }
      if (listsUsual) {
        known.add(Places.USUAL);
      }
      if (!known.isEmpty()
          && context.preparer().looksAhead()
          && context.applied().findsLeftovers()) {
        RunAs as = reader(host);
        HostSession session = context.sessions().session(host.name(), lastPlay(host.name()));
        session.prefetch(RunAs.LOGIN, Census.LoginAccount.PROBE);
        known.forEach(each -> session.prefetch(as, probe(each, as)));
      }
    }
  }

  private RunAs reader(HostRun host) {
    return readers.computeIfAbsent(
        host.name(),
        name -> becomesRoot(host, plays(name)) ? RunAs.user(UserName.ROOT) : RunAs.LOGIN);
  }

  /** A host that a task has added has the plays of the run as they have turned out. */
  private List<Play> plays(HostName host) {
    List<Play> known = playsOfHosts.get(host);
    return known != null
        ? known
        : run.plays().stream()
            .filter(play -> EngineRun.names(play.hosts()).contains(host))
            .map(play -> play.target().play())
            .toList();
  }

  private Optional<Places> places(HostRun host, Moment moment) {
    return plays(host.name()).stream()
        .flatMap(play ->
            context
                .expressions()
                .variable(Places.VARIABLE, play, host.vars(), moment)
                .filter(value -> !(value instanceof Value.Null))
                .map(value ->
                    Places.read(value, (value.place().known() ? value.place() : play.place())))
                .stream())
        .reduce(Places::and);
  }

  /** plumb uses no more privileges than the playbook does. */
  private boolean becomesRoot(HostRun host, List<Play> plays) {
    return plays.stream()
        .anyMatch(play ->
            Stream.concat(
                    Stream.of(play.become()),
                    play.tasks().stream()
                        .filter(task -> task.inherited().options().delegateTo().isEmpty())
                        .map(task -> task.inherited().become()))
                .distinct()
                .anyMatch(become ->
                    context
                        .expressions()
                        .becomesRoot(become, play, host.vars(), run.options().connection())));
  }

  private static Probe<Census.Replies> probe(Places places, RunAs as) {
    return Census.probe(places, !as.equals(RunAs.LOGIN));
  }

  /**
   * Finds the places of a host that has reached its end. If it has some, returns the record to
   * compare them with.
   */
  Optional<DriftTracker.Owner> begin(HostRun host) {
    try {
      places(host, Moment.NOW).ifPresent(found -> exclusive.put(host.name(), found));
    } catch (UnknownValueException e) {
      addProblem(host, Places.VARIABLE + " is not known: " + e.getMessage());
    } catch (BadInputException e) {
      addProblem(host, e.diagnostics().getFirst().detail());
    }
    return exclusive.containsKey(host.name()) || listsUsual
        ? Optional.of(new DriftTracker.Owner(host.session(), reader(host)))
        : Optional.empty();
  }

  /** Returns the leftovers of a host together with its additions, after {@link #begin}. */
  List<Candidate> addTo(
      List<Candidate> leftovers, HostRun host, HostSurvey survey, boolean removes) {
    Optional<Places> places = Optional.ofNullable(exclusive.get(host.name()));
    if (places.isEmpty() && !listsUsual) {
      return leftovers;
    }
    RunAs as = reader(host);
    Map<String, Candidate> all = new LinkedHashMap<>();
    leftovers.forEach(each ->
        all.put(
            all.containsKey(Ledger.thingOf(each.key()))
                ? each.key() + all.size()
                : Ledger.thingOf(each.key()),
            each));
    if (places.isPresent()) {
      Places named = places.get();
      named.directories().forEach(Coverage.of(host)::listTreesAround);
      census(host, named, as, why -> addProblem(host, why))
          .ifPresent(census -> {
            new CensusMerge(run, host, survey, as, named, census, all).add(removes);
            missing.put(host.name(), census.missing());
          });
    }
    if (listsUsual) {
      Places excepting = places.orElse(Places.USUAL);
      census(
              host,
              Places.USUAL,
              as,
              why ->
                  context
                      .events()
                      .warn(
                          Diagnostic.warning(
                              "Undeclared things unknown",
                              Place.NONE,
                              "On "
                                  + host.name()
                                  + ", "
                                  + context.events().withoutSecrets(why)
                                  + ".")))
          .ifPresent(census -> {
            Map<String, Candidate> more = new LinkedHashMap<>(all);
            new CensusMerge(run, host, survey, as, excepting, census, more).add(false);
            // A prune would remove these once their group is exclusive.
            more.values().stream()
                .filter(each -> !each.isForeign() && each.now().kind().equals(Thing.MEMBERSHIP))
                .forEach(each -> each.addition().ifPresent(leftoverMembers::add));
            more.keySet().removeAll(all.keySet());
            more.values().forEach(each -> onlyListed.add(List.of(host.name(), each.key())));
            all.putAll(more);
            usualPlaces.add(census.present());
          });
    }
    return List.copyOf(all.values());
  }

  private void addProblem(HostRun host, String why) {
    problems.computeIfAbsent(host.name(), _ -> new ArrayList<>()).add(why);
  }

  private Optional<Census> census(HostRun host, Places places, RunAs as, Consumer<String> problem) {
    HostSession session = host.session();
    Reading<String> login =
        session
            .known(RunAs.LOGIN, Census.LoginAccount.PROBE)
            .orElseGet(() ->
                session.query(
                    RoundTrip.Cause.LATER_PROBES, RunAs.LOGIN, Census.LoginAccount.PROBE));
    Optional<String> key =
        session.target().filter(target -> target.kind() == Target.Kind.SSH).isPresent()
            ? session.loginKey()
            : Optional.of("");
    switch (login.flatMap(
        account ->
            session
                .query(RoundTrip.Cause.LATER_PROBES, as, probe(places, as))
                .map(answers -> Census.of(answers, Census.LoginAccount.of(account, key))))) {
      case Reading.Observed<Census>(Census census) -> {
        census.problems().forEach(problem);
        return Optional.of(census);
      }
      case Reading.Unreadable<Census>(String why) -> {
        problem.accept(why);
        return Optional.empty();
      }
    }
  }

  /** Applies the rules for additions, which come after the user's names. */
  static Candidate withRules(Candidate found) {
    if (found.addition().isEmpty()) {
      return found;
    }
    // In an exclusive group, the variable has named all members.
    Candidate named =
        found.now().kind().equals(Resource.USER) || mayCarryLogin(found.now())
            ? found.keptBy(KeepRule.ONLY_BY_NAME)
            : found.without(KeepRule.ONLY_BY_NAME);
    return switch (found.addition().get().need()) {
      case NOTHING, KNOWN -> named;
      case SUDO_OF_LOGIN -> named.keptBy(KeepRule.OWN_LOGIN);
      case POSSIBLE_KEY -> found.isForeign() ? named.keptBy(KeepRule.LOGIN_UNKNOWN) : named;
      case PRIMARY_GROUP, OTHER_SOURCE -> named.keptBy(KeepRule.NOT_REMOVABLE);
    };
  }

  /** sshd misses a removed setting only at its next reload, so no verification would notice. */
  private static boolean mayCarryLogin(Thing thing) {
    return thing.isPath() && thing.file().startsWith("/etc/ssh/");
  }

  /** Returns whether a candidate is drift. */
  boolean isDrift(HostName host, Candidate found) {
    return found.isUndeclared() && isExclusive(host, found);
  }

  private boolean isExclusive(HostName host, Candidate found) {
    return !found.now().isAbsent() && !onlyListed.contains(List.of(host, found.key()));
  }

  /** Returns why a check cannot call the exclusive places of a host in sync. */
  List<String> doubts(HostName host, List<Candidate> found) {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    found.stream()
        .filter(each -> isExclusive(host, each))
        .forEach(each ->
            each.guess()
                .ifPresent(reason ->
                    byReason
                        .computeIfAbsent(reason.text(), _ -> new ArrayList<>())
                        .add(each.on(host).name())));
    List<String> all = new ArrayList<>(problems(host));
    byReason.forEach((reason, names) -> all.add(Samples.of(names) + ": " + reason));
    return all;
  }

  /** Returns why some exclusive places of a host could not be read. */
  List<String> problems(HostName host) {
    return problems.getOrDefault(host, List.of());
  }

  /** Returns where the variable of a host is set, or else its last play. */
  Place placeOf(HostName host) {
    return Optional.ofNullable(exclusive.get(host))
        .map(Places::written)
        .orElseGet(() -> lastPlay(host).place())
        .withoutText();
  }

  Play lastPlay(HostName host) {
    return plays(host).getLast();
  }

  void warnOfMissingPlaces() {
    missing.warn(run, this::placeOf);
  }

  /**
   * Returns the variable that would watch the usual places, and with which a prune removes nothing
   * more.
   */
  Optional<String> suggestion(Map<HostName, List<Candidate>> found) {
    if (!listsUsual) {
      return Optional.empty();
    }
    Map<String, String> remarks = new LinkedHashMap<>();
    exclusive.values().stream()
        .flatMap(own -> own.except().stream())
        .sorted()
        .forEach(pattern -> remarks.put(pattern, ""));
    Stream.concat(
            found.values().stream()
                .flatMap(List::stream)
                .filter(Candidate::isForeign)
                .flatMap(each -> each.addition().stream()),
            leftoverMembers.stream())
        .sorted(
            Comparator.comparing((Addition each) -> !each.thing().grantsAccess())
                .thenComparing(each -> each.thing().describe()))
        .forEach(each ->
            remarks.merge(
                context.events().withoutSecrets(each.exception()),
                each.remark(),
                (one, other) -> one.contains(other) ? one : one + "; " + other));
    // The places of only some hosts may have unseen things on the others.
    List<Places> own =
        found.keySet().stream()
            .map(host -> exclusive.getOrDefault(host, Places.USUAL).excepting(List.of()))
            .distinct()
            .toList();
    return Stream.concat(
            usualPlaces.stream(), own.stream().filter(_ -> own.size() == 1 && !exclusive.isEmpty()))
        .reduce(Places::and)
        .map(places -> places.excepting(List.copyOf(remarks.keySet())).asVariable(remarks));
  }
}
