package dev.plumb.engine.session;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.hook.QuestionMemory;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.trace.MeteredHost;
import dev.plumb.engine.trace.Tracing;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The sessions with the hosts of a run and with those that tasks are delegated to. Any thread. */
public final class HostSessions {

  /** How long a host may take to answer a probe before it is reported. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final RunVars vars;
  private final ConnectionVars connectionVars;
  private final Connector connector;
  private final StepRunner runner;

  private final HostLock.Settings lock;
  private final SlowHosts slowHosts;
  private final Tracing tracing;
  private final Optional<QuestionMemory> memory;
  private final Set<HostName> withSession = ConcurrentHashMap.newKeySet();
  private final AtomicInteger globalStepCount = new AtomicInteger();
  private final OutsideChanges outside = new OutsideChanges();
  private final AtomicInteger waitCount = new AtomicInteger();
  private final AtomicLong roomForAnswers = new AtomicLong();
  private final Map<HostName, FactsAccess> forFacts = new ConcurrentHashMap<>();
  private final Map<List<Object>, Machine> machines = new ConcurrentHashMap<>();
  private final Map<Target, HostSession> byTarget = new ConcurrentHashMap<>();
  private final Map<HostName, Object> delegationLocks = new ConcurrentHashMap<>();
  private final Map<Target, SharedConnection> connections = new ConcurrentHashMap<>();

  private final Map<Target, Target> moved = new ConcurrentHashMap<>();

  public HostSessions(
      RunVars vars,
      ConnectionVars connectionVars,
      Connector connector,
      HostExecutor executor,
      Interruption interruption,
      HostLock.Settings lock,
      Tracing tracing,
      Optional<QuestionMemory> memory) {
    this.memory = memory;
    this.tracing = tracing;
    this.vars = vars;
    this.connectionVars = connectionVars;
    this.connector = connector;
    this.runner = new StepRunner(connector, executor, interruption);

    this.lock = lock;
    this.slowHosts = new SlowHosts(lock.waiting(), PATIENCE);
  }

  /**
   * Returns the session that the variables of a host lead to in a play. A host with invalid
   * connection variables is unreachable.
   */
  public HostSession session(HostName host, Play play) {
    try {
      return open(host, play);
    } catch (BadInputException e) {
      return invalid(host, e);
    }
  }

  /** Returns the session for a task that has its own connection variables. */
  public HostSession session(ModuleCall<?, ?> call, HostName host) {
    TaskInstance instance = call.instance();
    try {
      return to(
          connectionVars.target(
              vars.host(host), instance.play(), Optional.of(instance.task()), call.loopVars()));
    } catch (BadInputException e) {
      return invalid(host, e);
    }
  }

  /**
   * Returns the session that the variables of a host lead to in a play.
   *
   * @throws BadInputException when a connection variable is invalid
   */
  public HostSession open(HostName host, Play play) {
    Target target = connectionVars.target(vars.host(host), play, Optional.empty(), Map.of());
    if (target.kind() == Target.Kind.SSH) {
      vars.host(host).loginUser(target.login().user().orElse(""));
    }
    return to(target);
  }

  /** Returns the SSH login that the variables of a host name now, if they name a valid one. */
  public Optional<Target> declaredLogin(HostName host, Play play) {
    try {
      return Optional.of(connectionVars.target(vars.host(host), play, Optional.empty(), Map.of()))
          .filter(target -> target.kind() == Target.Kind.SSH);
    } catch (BadInputException _) {
      return Optional.empty();
    }
  }

  /** Logs in beside the open sessions, and returns the summary of the error if that fails. */
  public Optional<String> tryLogin(Target target, RunAs as, TransportObserver observer) {
    return switch (runBeside(target, as, Step.run("true"), observer)) {
      case Exec.Exited _ -> Optional.empty();
      case Exec.Lost(String why) -> Optional.of(why);
      case Exec.Killed _, Exec.TimedOut _, Exec.Unread _ -> Optional.of("No answer");
    };
  }

  /** Runs a step over a login of its own. It is lost if there is none. */
  public Exec runBeside(Target target, RunAs as, Step step, TransportObserver observer) {
    try (RemoteHost remote = connector.to(moved.getOrDefault(target, target))) {
      remote.observe(observer);
      return runner.reconnect(remote, new Request(as, List.of(step), List.of())).steps().getFirst();
    }
  }

  /** Sends all that is still meant for a login to the address to which its host has moved. */
  public void redirect(Target former, Target next) {
    moved.put(former, next);
    Optional.ofNullable(connections.get(former))
        .ifPresent(each -> each.replace(connector.to(next)));
  }

  public boolean isInterrupted() {
    return runner.isInterrupted();
  }

  public void pause(Duration time) {
    runner.pause(time);
  }

  /** Where and as which user facts are gathered. */
  public record FactsAccess(HostSession session, RunAs as, RunAs environmentUser) {}

  /** Sets the last play that gathers facts; returns whether the one before had another access. */
  public boolean useForFacts(HostName host, Play play, HostSession session) {
    FactsAccess access =
        new FactsAccess(
            session,
            connectionVars.factsUser(vars.host(host), play),
            connectionVars.environmentUser(vars.host(host), play));
    FactsAccess before = forFacts.put(host, access);
    return before != null && !before.equals(access);
  }

  /** Returns where facts are gathered: a play that only uses them may have another connection. */
  public FactsAccess forFacts(HostName host, Play play) {
    return Optional.ofNullable(forFacts.get(host))
        .orElseGet(() -> new FactsAccess(session(host, play), RunAs.LOGIN, RunAs.LOGIN));
  }

  /** Returns what earlier tasks of a check would change for tasks delegated to localhost. */
  public PendingChanges pendingOnControlMachine() {
    return machine(new HostName("localhost"), Target.Kind.LOCAL, "").pendingChanges;
  }

  private Machine machine(HostName host, Target.Kind kind, String address) {
    return machines.computeIfAbsent(List.of(host, kind, address), _ -> new Machine());
  }

  private HostSession to(Target target) {
    String address = target.kind() == Target.Kind.LOCAL ? "" : target.address();
    Machine machine = machine(target.host(), target.kind(), address);
    return byTarget.computeIfAbsent(
        target, _ -> create(target.host(), connection(target), Optional.of(target), machine));
  }

  private RemoteHost connection(Target target) {
    return connections
        .computeIfAbsent(target, _ -> new SharedConnection(connector.to(target)))
        .use();
  }

  /** Runs a check, whose answers then serve this run until its first step or wait on any host. */
  public void inheritFrom(HostSessions ofCheck, Runnable check) {
    ofCheck.roomForAnswers.set(FirstAnswers.BUDGET);
    check.run();
    if (ofCheck.globalStepCount.get() == 0) {
      ofCheck.byTarget.forEach((target, session) -> to(target).inherit(session));
    }
  }

  /** Returns what gives a stage of this run the same connections. */
  public Connector lender() {
    return new Connector() {
      @Override
      public RemoteHost to(Target target) {
        return connection(target);
      }

      @Override
      public String ask(String text, boolean hidden) {
        return connector.ask(text, hidden);
      }
    };
  }

  private HostSession invalid(HostName host, BadInputException reason) {
    return create(
        host,
        new UnreachableHost(reason.diagnostics().getFirst()),
        Optional.empty(),
        new Machine());
  }

  private HostSession create(
      HostName host, RemoteHost remote, Optional<Target> target, Machine machine) {
    return new HostSession(
        host,
        new MeteredHost(host, remote, tracing),
        target,
        machine,
        runner,
        globalStepCount,
        lock,
        slowHosts,
        // The questions of a host belong to the connection of its first play.
        new PrefetchedAnswers(
            host,
            withSession.add(host) ? memory : Optional.empty(),
            () -> globalStepCount.get() + waitCount.get(),
            new FirstAnswers(roomForAnswers)),
        outside.view(target.<Object>map(HostSessions::endpoint).orElse(host)));
  }

  /**
   * Returns the monitor of the tasks that are delegated to a host. It is not that of a session,
   * which gathering facts takes after that of the host's variables.
   */
  public Object delegationLock(HostName host) {
    return delegationLocks.computeIfAbsent(host, _ -> new Object());
  }

  /** Records that a task has waited for a host to change, which outdates all answers. */
  public void noteWait() {
    waitCount.incrementAndGet();
    outside.addWait();
  }

  /**
   * Records that a task has found what it would have waited for. That may have happened after other
   * probes, if a step has started it.
   */
  public void notePossibleWait() {
    if (globalStepCount.get() > 0) {
      noteWait();
    }
  }

  /** Lets the steps of a task outdate what other sessions have probed ahead. */
  public void endTask() {
    outside.endTask();
  }

  private static Object endpoint(Target target) {
    return target.kind() == Target.Kind.LOCAL
        ? ""
        : List.of(target.address(), target.login().port());
  }

  public HostVars vars(HostName host) {
    return vars.host(host);
  }

  public void closeAll() {
    connections.values().forEach(SharedConnection::close);
  }
}
