package dev.plumb.engine.session;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.trace.MeteredHost;
import dev.plumb.engine.trace.Purpose;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The session with one host: sends probes and steps, many in one round trip, and caches the probes
 * of upcoming tasks. Any thread may call it, and waits while another does: tasks of several hosts
 * may be delegated to one. It takes only prepared calls, so nothing renders a task or gathers facts
 * while others wait. It does run the pure functions of modules that build and read a probe.
 */
public final class HostSession {

  private final HostName host;
  private final Machine machine;
  private final MeteredHost remote;
  private final Optional<Target> target;

  private final StepRunner runner;
  private final HostLock lock;
  private final AtomicInteger globalStepCount;
  private final QuestionSender sender;
  private final ProbeCache<CallKey> cached = new ProbeCache<>();
  private final EarlyChanges early = new EarlyChanges();
  private final PiggybackedProbes piggybacked = new PiggybackedProbes();
  private final PrefetchedAnswers prefetched;
  private final OutsideChanges.View outside;
  private final Map<RunAs, Reading<?>> firstReadings = new HashMap<>();
  private final Set<RunAs> firstAsked = new HashSet<>();
  private Optional<Probe<?>> firstProbe = Optional.empty();

  /**
   * @param target empty if the connection variables of the host are invalid
   * @param globalStepCount how often steps ran on any host of the run; a probe of a cluster module
   *     is valid until the next one
   */
  HostSession(
      HostName host,
      MeteredHost remote,
      Optional<Target> target,
      Machine machine,
      StepRunner runner,
      AtomicInteger globalStepCount,
      HostLock.Settings lock,
      SlowHosts slowHosts,
      PrefetchedAnswers prefetched,
      OutsideChanges.View outside) {
    this.outside = outside;
    this.host = host;
    this.remote = remote;
    this.target = target;
    this.machine = machine;
    this.runner = runner;
    this.lock = new HostLock(host, remote, runner, lock);
    this.globalStepCount = globalStepCount;
    this.sender = new QuestionSender(host, remote, runner, slowHosts, prefetched);
    this.prefetched = prefetched;
  }

  /** Returns whether the host is the control machine. */
  public boolean isLocal() {
    return target.filter(to -> to.kind() == Target.Kind.LOCAL).isPresent();
  }

  public Optional<Target> target() {
    return target;
  }

  /** See {@link RemoteHost#loginKey}. */
  public Optional<String> loginKey() {
    return remote.loginKey();
  }

  /** See {@link RemoteHost#hasTypedLogin}. */
  public boolean hasTypedLogin() {
    return remote.hasTypedLogin();
  }

  /** Returns whether the run has used an answer of the host, which its check may have got. */
  public synchronized boolean isReached() {
    return roundTrips() > 0 || prefetched.hasUsedInherited();
  }

  public int roundTrips() {
    return remote.roundTrips();
  }

  /** Returns what measures the requests of this session. */
  public MeteredHost meter() {
    return remote;
  }

  /** Ends the connection, and discards what was probed with the permissions of its login. */
  public synchronized void reset() {
    runner.connections().close(remote);
    invalidate();
  }

  /** Lets the next task that becomes another user start a new shell. */
  public synchronized void renewShells() {
    remote.renewShells();
  }

  /** Returns what earlier tasks of a check would change. */
  public PendingChanges pendingChanges() {
    return machine.pendingChanges;
  }

  public Machine machine() {
    return machine;
  }

  /** Sends a probe with the next request that only reads, for a later {@link #query}. */
  public synchronized void prefetch(RunAs as, Probe<?> probe) {
    prefetched.add(as, probe.questions());
  }

  synchronized void inherit(HostSession ofCheck) {
    prefetched.inherit(ofCheck.prefetched);
  }

  /** Adds a probe to the first probes of each user, for {@link #firstReading}. */
  public synchronized void readWithFirstProbes(Probe<?> probe) {
    firstProbe = Optional.of(probe);
  }

  /** Returns that reading once, whatever steps have run since; sends the probe if necessary. */
  public synchronized Reading<?> firstReading(Cause cause, RunAs as, Probe<?> probe) {
    firstAsked.add(as);
    Reading<?> reading = firstReadings.remove(as);
    if (reading != null) {
      return reading;
    }
    firstProbe.ifPresent(_ -> prefetched.remember(as, probe.questions()));
    return query(cause, as, probe);
  }

  private List<Command> firstQuestions(RunAs as) {
    return firstAsked.contains(as) ? List.of() : firstProbe.map(Probe::questions).orElse(List.of());
  }

  /** Keeps the answers to {@link #firstQuestions}, which are the last, and returns the others. */
  private List<Exec> withoutFirstAnswers(RunAs as, List<Exec> answers) {
    int others = answers.size() - firstQuestions(as).size();
    if (others < answers.size()) {
      firstAsked.add(as);
      firstReadings.put(as, firstProbe.orElseThrow().read(answers.subList(others, answers.size())));
    }
    return answers.subList(0, others);
  }

  /** Sends a probe of plumb itself, even if it was sent ahead. */
  public synchronized <T> Reading<T> queryNow(Cause cause, RunAs as, Probe<T> probe) {
    return probe.read(sender.ask(Purpose.of(cause), as, probe.questions()));
  }

  /** Adds a probe to the next request of its user. */
  public synchronized void piggyback(RunAs as, Probe<?> probe) {
    piggybacked.add(as, probe);
  }

  /** Discards the reading of a piggybacked probe. */
  public synchronized void discardPiggybacked(RunAs as) {
    piggybacked.discard(as);
  }

  /** Returns the reading of a piggybacked probe; sends it now if it was not sent yet. */
  public synchronized Reading<?> piggybacked(Cause cause, RunAs as, Probe<?> probe) {
    return piggybacked.reading(as).orElseGet(() -> piggybacked.read(as, query(cause, as, probe)));
  }

  public synchronized boolean isCached(ModuleCall<?, ?> call) {
    return cached.contains(new CallKey(call), validSince(call))
        || prefetched.find(call).isPresent();
  }

  /** Returns the cached state of an upcoming call, if it could be read. */
  @SuppressWarnings("unchecked") // The key holds an equal call, so the reading is of its type.
  public synchronized <S extends Record, T> Optional<T> cachedState(ModuleCall<S, T> call) {
    Reading<?> reading =
        cached
            .peek(new CallKey(call))
            .or(() -> prefetched.find(call).map(answers -> call.probe().read(results(answers))))
            .orElse(null);
    return reading instanceof Reading.Observed<?>(Object state)
        ? Optional.of((T) state)
        : Optional.empty();
  }

  /** Returns whether a change of the task was made in the request of an earlier one. */
  public synchronized boolean hasEarlyChange(TaskInstance instance) {
    return early.contains(instance);
  }

  private int validSince(ModuleCall<?, ?> call) {
    return call.dependsOnOtherHosts() ? globalStepCount.get() : 0;
  }

  /** Invalidates the cache, after a step of a cluster module. */
  public synchronized void invalidate() {
    cached.invalidate(0);
    prefetched.invalidate();
  }

  /** Returns how many upcoming calls to probe together with the next one. */
  public synchronized int lookaheadSize() {
    return cached.window().size();
  }

  /**
   * Returns how many upcoming calls to probe after the steps of a call.
   *
   * @param early how many changes of upcoming tasks are sent with them
   */
  public synchronized int lookaheadSizeAfter(ModuleCall<?, ?> call, int early) {
    return cached.window().sizeAfterSteps(early, call.instance().task().neverChanges());
  }

  /** Returns a number that changes whenever the cached states become invalid. */
  public synchronized int cacheVersion() {
    return cached.version();
  }

  /** Returns the reading of the call that runs now, if that needs no request. */
  @SuppressWarnings("unchecked") // The key holds an equal call, so the state is of its type.
  public synchronized <S extends Record, T> Optional<Reading<T>> takeKnown(ModuleCall<S, T> call) {
    remote.enter(call.instance());
    switch (outside.take()) {
      case ALL -> cached.discard(_ -> true);
      case REMOTE -> cached.discard(key -> !key.call().module().hasInertProbe());
      case NONE -> {}
    }
    runner.setStreamUser(host, remote, call.runAs());
    if (!call.hasQuestions()) {
      return Optional.of(call.probe().read(List.of()));
    }
    cached.window().countProbe();
    Optional<Object> planned = early.plannedState(call);
    if (planned.isPresent()) {
      return Optional.of(Reading.of((T) planned.get()));
    }
    return take(call, validSince(call)).or(() -> readPrefetched(call));
  }

  private <S extends Record, T> Optional<Reading<T>> readPrefetched(ModuleCall<S, T> call) {
    return prefetched
        .find(call)
        .map(answers -> {
          prefetched.used(call);
          remote.answeredAhead(
              call,
              results(answers),
              answers.stream().map(PrefetchedAnswers.Answer::time).toList());
          return call.probe().read(results(answers));
        });
  }

  private static List<Exec> results(List<PrefetchedAnswers.Answer> answers) {
    return answers.stream().map(PrefetchedAnswers.Answer::result).toList();
  }

  /** Returns the reading of the probe that followed the steps of a call, if it is still cached. */
  public synchronized <S extends Record, T> Optional<Reading<T>> takeReprobed(
      ModuleCall<S, T> call) {
    return take(call, 0);
  }

  @SuppressWarnings("unchecked") // As above.
  private <S extends Record, T> Optional<Reading<T>> take(ModuleCall<S, T> call, int since) {
    return cached.take(new CallKey(call), since).map(reading -> (Reading<T>) reading);
  }

  /**
   * Probes a call in one round trip.
   *
   * @param upcoming the calls to probe as well, whose readings are cached
   */
  public synchronized <S extends Record, T> Reading<T> probe(
      ModuleCall<S, T> call, List<ModuleCall<?, ?>> upcoming) {
    List<ModuleCall<?, ?>> calls = new ArrayList<>();
    calls.add(call);
    calls.addAll(upcoming);
    try {
      query(calls);
    } catch (UnreachableException e) {
      if (!e.isOnlyForUser()) {
        throw e;
      }
      // The user of a later task may not exist yet.
      calls.removeIf(other -> !other.runAs().equals(call.runAs()));
      query(calls);
    }
    return take(call, 0).orElseThrow();
  }

  /** Sends a further probe of a call. It may contact other hosts, so it is never sent ahead. */
  public synchronized <T> Reading<T> probeFurther(ModuleCall<?, T> call, Probe<T> further) {
    Probe<T> probe = call.withEnvironment(further);
    List<Command> questions = probe.questions();
    if (questions.isEmpty()) {
      return probe.read(List.of());
    }
    RunAs as = call.runAs();
    Optional<List<PrefetchedAnswers.Answer>> checked = prefetched.takeInherited(as, questions);
    if (checked.isPresent()) {
      return probe.read(results(checked.get()));
    }
    Purpose purpose =
        new Purpose(
            remote.causeOfProbe(call),
            Optional.of(call),
            new IdentityHashMap<>(),
            Map.of(as, Collections.nCopies(questions.size(), call)));
    return probe.read(sender.ask(purpose, as, questions));
  }

  private void query(List<ModuleCall<?, ?>> calls) {
    Map<RunAs, ProbeBatch> byUser = new LinkedHashMap<>();
    calls.forEach(call -> byUser.computeIfAbsent(call.runAs(), _ -> new ProbeBatch()).add(call));
    List<Request> requests = new ArrayList<>();
    byUser.forEach((as, asked) -> {
      List<Command> questions = new ArrayList<>(asked.questions());
      piggybacked.pending(as).ifPresent(probe -> questions.addAll(probe.questions()));
      questions.addAll(firstQuestions(as));
      requests.add(Request.ask(as, questions));
    });
    int asOf = globalStepCount.get();
    Map<RunAs, List<ModuleCall<?, ?>>> owners = new HashMap<>();
    byUser.forEach((as, asked) -> owners.put(as, asked.callsOfQuestions()));
    ModuleCall<?, ?> first = calls.getFirst();
    Purpose purpose =
        new Purpose(
            remote.causeOfProbe(first), Optional.of(first), new IdentityHashMap<>(), owners);
    boolean isLate = purpose.cause() != Cause.FIRST_PROBES;
    List<Reply> replies = sender.ask(purpose, requests);
    if (isLate) {
      calls.forEach(prefetched::remember);
      byUser.keySet().forEach(as -> prefetched.remember(as, firstQuestions(as)));
      byUser
          .keySet()
          .forEach(as ->
              piggybacked
                  .pending(as)
                  .ifPresent(probe -> prefetched.remember(as, probe.questions())));
    }
    int next = 0;
    for (Map.Entry<RunAs, ProbeBatch> entry : byUser.entrySet()) {
      List<Exec> endings = withoutFirstAnswers(entry.getKey(), replies.get(next++).answers());
      int used = entry.getValue().read(endings, cached, asOf);
      RunAs as = entry.getKey();
      piggybacked
          .pending(as)
          .ifPresent(
              probe -> piggybacked.read(as, probe.read(endings.subList(used, endings.size()))));
    }
  }

  /** Returns how the steps of a call ended, if they were sent with the batch of an earlier call. */
  public synchronized Optional<StepResults> takeEarlyResults(ModuleCall<?, ?> call) {
    return early
        .take(call)
        .map(ended ->
            new StepResults(
                ended.change().steps(), ended.steps(), true, true, Map.of(), remote.redaction()));
  }

  /**
   * Sends the steps and probes of a batch, and returns how the steps of its own call ended. The
   * session keeps the rest for the upcoming calls.
   *
   * @throws HostLockedException if another run changes the host, or did so after it was probed;
   *     none of the steps ran
   */
  public StepResults send(Batch batch) {
    return send(batch, Batch.Frame.NONE);
  }

  /** As {@link #send(Batch)}, with bookkeeping in the same request. */
  public synchronized StepResults send(Batch batch, Batch.Frame whole) {
    ModuleCall<?, ?> call = batch.call();
    // A task that another host delegates here may have changed what the group is planned on.
    List<EarlyChange<?, ?>> group =
        batch.group().cacheVersion() == cached.version() ? batch.group().changes() : List.of();
    // The last steps confirm the whole batch.
    Batch.Frame frame =
        group.size() == batch.group().changes().size()
            ? whole
            : new Batch.Frame(whole.before(), List.of());
    cached.invalidate(group.size());
    cached.window().resizeAfterSteps(group.size(), call.instance().task().neverChanges());
    prefetched.invalidate();
    List<CallSteps> ofCalls = new ArrayList<>(List.of(batch.steps()));
    group.forEach(change -> ofCalls.add(change.steps()));
    FoldedSteps steps = new FoldedSteps(ofCalls);
    ProbeBatch probes = new ProbeBatch();
    batch.probes().forEach(probes::add);
    List<Command> questions = new ArrayList<>(probes.questions());
    if (!questions.isEmpty()) {
      questions.addAll(firstQuestions(call.runAs()));
    }
    // These steps count as run before the probes that follow them; steps of others that end
    // meanwhile do not.
    int asOf = globalStepCount.get() + 1;
    Purpose purpose = purpose(batch, group, steps, probes);
    remote.follow(call, batch.steps().own());
    Reply reply =
        remote.within(
            purpose,
            () -> run(call, new Request(call.runAs(), frame.around(steps.steps()), questions)));
    boolean hasCompletedFrame = reply.steps().size() == whole.around(steps.steps()).size();
    List<Exec> answers =
        QuestionSender.isLost(List.of(reply))
            ? sender.ask(purpose, call.runAs(), questions)
            : reply.answers();
    // Without answers if a step failed.
    if (answers.size() == questions.size()) {
      probes.read(
          answers.isEmpty() ? answers : withoutFirstAnswers(call.runAs(), answers), cached, asOf);
    }
    List<Exec> own =
        early.add(
            group,
            steps.unfold(frame.within(reply.steps(), steps.steps().size())),
            batch.steps().all().size());
    return new StepResults(
        batch.steps(),
        own,
        !group.isEmpty(),
        hasCompletedFrame,
        frame.results(reply.steps(), steps.steps().size()),
        remote.redaction());
  }

  private static Purpose purpose(
      Batch batch, List<EarlyChange<?, ?>> group, FoldedSteps steps, ProbeBatch probes) {
    ModuleCall<?, ?> call = batch.call();
    List<Step> own = batch.steps().own();
    Cause cause =
        !own.isEmpty() && own.stream().allMatch(Step.Await.class::isInstance)
            ? Cause.WAIT
            : call.hasQuestions() ? Cause.CHANGE : Cause.ACTION;
    IdentityHashMap<Step, ModuleCall<?, ?>> ofSteps = new IdentityHashMap<>();
    for (int i = 0; i < steps.steps().size(); i++) {
      int position = steps.callOf(i);
      ofSteps.put(steps.steps().get(i), position == 0 ? call : group.get(position - 1).call());
    }
    return new Purpose(
        cause, Optional.of(call), ofSteps, Map.of(call.runAs(), probes.callsOfQuestions()));
  }

  /** Runs a request, under the lock if it changes the host. */
  private Reply run(ModuleCall<?, ?> call, Request request) {
    runner.setStreamUser(host, remote, call.runAs());
    boolean locks =
        !call.instance().task().neverChanges()
            && !request.steps().stream().allMatch(Step::leavesHostUnchanged);
    try {
      return locks ? locked(() -> lock.run(request)) : runner.run(remote, request);
    } finally {
      globalStepCount.incrementAndGet();
      outside.addSteps(
          call.mayReachOtherHosts()
              || request.steps().stream()
                  .anyMatch(step -> step.leavesHostUnchanged() || step.splitsRequest()));
    }
  }

  /** Runs steps of plumb's own bookkeeping, which leave the cache valid and depend on no probe. */
  public synchronized List<Exec> executeBookkeeping(Cause cause, RunAs as, List<Step> steps) {
    Request request = new Request(as, steps, List.of());
    prefetched.invalidate();
    Supplier<Reply> work = () -> locked(() -> lock.run(request));
    try {
      return remote.within(Purpose.of(cause), work).steps();
    } catch (HostLockedException.OutdatedProbesException _) {
      return remote.within(Purpose.of(cause), work).steps();
    }
  }

  /** Runs bookkeeping that other runs may run at the same time; returns how the last step ended. */
  public Exec executeWithoutLock(Cause cause, RunAs as, List<Step> steps) {
    return executeEachWithoutLock(cause, as, steps).getLast();
  }

  /** As {@link #executeWithoutLock}, and returns how each step has ended. */
  public synchronized List<Exec> executeEachWithoutLock(Cause cause, RunAs as, List<Step> steps) {
    Request request = new Request(as, steps, List.of());
    return remote.within(Purpose.of(cause), () -> runner.run(remote, request)).steps();
  }

  /**
   * Locks the host before a change that depends on the state of several hosts.
   *
   * @throws HostLockedException as {@link #send} does
   */
  public synchronized void lock(RunAs as) {
    Reply _ = remote.within(Purpose.of(Cause.LOCK), () -> locked(() -> lock.acquire(as)));
  }

  /** Discards all probes if another run changed the host after them. */
  private Reply locked(Supplier<Reply> work) {
    try {
      return work.get();
    } catch (HostLockedException e) {
      cached.invalidate(0);
      prefetched.invalidate();
      piggybacked.clear();
      throw e;
    }
  }

  /** Sends a probe of plumb itself, unless it was sent ahead. */
  public synchronized <T> Reading<T> query(Cause cause, RunAs as, Probe<T> probe) {
    List<Command> questions = probe.questions();
    int epoch = prefetched.epoch();
    boolean wasCertain = prefetched.isCertain(as, questions);
    List<Exec> answers =
        prefetched
            .take(as, questions)
            .map(HostSession::results)
            .orElseGet(() -> sender.ask(Purpose.of(cause), as, questions));
    if (!wasCertain
        && (cause == Cause.FACTS || cause == Cause.PATH || cause == Cause.HANDLER_MARKERS)) {
      prefetched.remember(as, questions);
    }
    if (cause == Cause.PATH) {
      prefetched.keep(as, questions, answers, epoch);
    }
    return probe.read(answers);
  }

  /** Returns the reading of a part of an earlier lookup of a path, until the next step or wait. */
  public synchronized <T> Optional<Reading<T>> known(RunAs as, Probe<T> probe) {
    return prefetched
        .find(as, probe.questions())
        .map(answers -> {
          prefetched.remember(as, probe.questions());
          return probe.read(results(answers));
        });
  }
}
