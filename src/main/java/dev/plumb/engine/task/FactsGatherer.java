package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.UnrenderedArgs;
import dev.plumb.engine.session.HostExecutor;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.HostSessions;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.PythonFact;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.TaskModule;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gathers the facts of hosts when a variable uses one. Any thread may call it. */
public final class FactsGatherer implements RunVars.FactsSource {

  /**
   * Roles look into the home of each user. Without names, getent would list a whole directory
   * service. A user whom this misses is looked up alone.
   */
  private static final Probe<Map<String, String>> LOCAL_HOMES =
      new Probe<>(
          List.of(
              Command.shell(
                  "# home directories\nset -f; getent passwd root $(grep -o '^[a-zA-Z_][^:]*' /etc/passwd | head -n 500) | cut -d: -f1,6")),
          answers ->
              Reading.of(
                  answers.getFirst() instanceof Exec.Exited listed
                      ? listed
                          .out()
                          .lines()
                          .map(line -> line.split(":", 2))
                          .filter(fields -> fields.length == 2)
                          .collect(
                              Collectors.toMap(
                                  fields -> fields[0],
                                  fields -> fields[1].strip(),
                                  (first, _) -> first))
                      : Map.of()));

  private static final String ENVIRONMENT = "ansible_env";

  private final TaskModule<?, ?> module;
  private final RunVars vars;
  private final HostSessions sessions;
  private final HostExecutor executor;
  private final boolean isConcurrent;
  private final AtomicReference<@Nullable HostVars> firstOther = new AtomicReference<>();

  /**
   * @param module the module that gathers facts
   * @param isConcurrent whether its probe may run beside others
   */
  public FactsGatherer(
      TaskModule<?, ?> module,
      RunVars vars,
      HostSessions sessions,
      HostExecutor executor,
      boolean isConcurrent) {
    this.isConcurrent = isConcurrent;
    this.module = module;
    this.vars = vars;
    this.sessions = sessions;
    this.executor = executor;
  }

  @Override
  public void gather(HostVars host, Play play, boolean own) {
    if (own) {
      host.gatherFacts(() -> facts(module, host, play));
      return;
    }
    // The facts of a second host suggest a template that lists all hosts.
    firstOther.compareAndSet(null, host);
    List<HostVars> wanted = host.equals(firstOther.get()) ? List.of(host) : vars.awaitingFacts();
    executor.runConcurrently(wanted, each -> gatherIfReachable(each, play));
  }

  /** Adds the facts to the next request to a host, if a task is known to use them. */
  public void prefetch(HostVars host, Play play) {
    if (host.needsFactsBeforeChange()) {
      HostSessions.FactsAccess access = sessions.forFacts(host.host(), play);
      access.session().prefetch(access.as(), probe(module, Place.NONE));
    }
  }

  @Override
  public String home(HostVars host, Play play, String user) {
    Command question =
        user.equals(HostScope.WORKING_DIRECTORY)
            ? Command.of("pwd")
            : Command.of("sh", "-c", "getent passwd \"${1:-$(id -u)}\" | cut -d: -f6", "sh", user);
    HostSession session = sessions.session(host.host(), play);
    Probe<String> probe = Probe.of(question, answer -> Reading.of(answer.out().strip()));
    if (session.known(RunAs.LOGIN, LOCAL_HOMES).orElse(null)
        instanceof Reading.Observed<Map<String, String>>(var homes)) {
      if (homes.getOrDefault(user, "").startsWith("/")) {
        return homes.getOrDefault(user, "");
      }
    } else if (!user.isEmpty() && !user.equals(HostScope.WORKING_DIRECTORY)) {
      probe = probe.and(LOCAL_HOMES, (own, _) -> own);
    }
    Reading<String> home = session.query(Cause.PATH, RunAs.LOGIN, probe);
    if (home instanceof Reading.Observed<String>(String path) && path.startsWith("/")) {
      return path;
    }
    if (!session.pendingChanges().isEmpty()) {
      throw new UnknownValueException("an earlier task may create the user " + user);
    }
    throw new BadInputException(
        ProblemKind.HOME_NOT_FOUND.summary(),
        "%s has no user \"%s\" with a home directory. Use an absolute path."
            .formatted(host.host(), user));
  }

  @Override
  public String resolve(HostVars host, Play play, RunAs as, String directory) {
    HostSession session = sessions.session(host.host(), play);
    if (session.pendingChanges().redirects(directory)) {
      throw new UnknownValueException("an earlier task changes where " + directory + " leads");
    }
    Command question =
        Command.shell(
            "# cd\n"
                + ShellScript.of(PlacementFunctions.class, "enter.sh").text()
                + "visit \"$1\"; printf %s/ \"$work_dir\"",
            directory);
    return switch (session.query(Cause.PATH, as, Probe.output(question))) {
      case Reading.Observed<String>(String path) -> path;
      case Reading.Unreadable<String>(String why) ->
          throw new BadInputException(ProblemKind.DIRECTORY_NOT_FOUND.summary(), why);
    };
  }

  /** As in Ansible, a host that cannot be asked has no facts for others. */
  private void gatherIfReachable(HostVars host, Play play) {
    synchronized (host) {
      if (!host.awaitsFacts()) {
        // Another host asked meanwhile.
        return;
      }
      try {
        host.gatherFacts(() -> facts(module, host, play));
      } catch (UnreachableException | BadInputException _) {
        host.factsDue(false);
      }
    }
  }

  private <S extends Record, T> Map<String, Value> facts(
      TaskModule<S, T> gatherer, HostVars host, Play play) {
    // The language of the play decides some names; the probe is the same.
    S spec = spec(gatherer, play.place());
    HostSessions.FactsAccess access = sessions.forFacts(host.host(), play);
    return switch (access
        .session()
        .query(Cause.FACTS, access.as(), probe(gatherer, play.place()))) {
      case Reading.Observed<T>(T state) ->
          vars.withKeptTime(
              host.host(),
              PythonFact.select(
                  withEnvironment(gatherer.facts(spec, state), gatherer, access),
                  vars,
                  host,
                  play));
      case Reading.Unreadable<T>(String why) ->
          throw new BadInputException(
              "Facts not gathered", "The facts of " + host.host() + " cannot be read: " + why);
    };
  }

  /**
   * Replaces the environment by that of the play's user, who may not be able to read other facts.
   */
  private <S extends Record, T> Map<String, Value> withEnvironment(
      Map<String, Value> facts, TaskModule<S, T> gatherer, HostSessions.FactsAccess access) {
    if (access.environmentUser().equals(access.as())
        || !(facts.get(HostVars.FACTS) instanceof Value.Entries plain)) {
      return facts;
    }
    S spec =
        gatherer
            .argReader()
            .read(Value.object("gather_subset", "!local"), Place.NONE, UnrenderedArgs.INSTANCE);
    Value found = Value.nothing();
    try {
      if (access
              .session()
              .query(Cause.FACTS, access.environmentUser(), gatherer.probe(spec).sequential())
          instanceof Reading.Observed<T>(T state)) {
        found = gatherer.facts(spec, state).getOrDefault(ENVIRONMENT, found);
      }
    } catch (UnreachableException e) {
      if (!e.isOnlyForUser()) {
        throw e;
      }
      // The other facts must not need a user whom a task has yet to create.
      if (!access.session().pendingChanges().isEmpty()) {
        found =
            new Value.Unknown(
                "an earlier task may create the user " + access.environmentUser(), Place.NONE);
      }
    }
    Map<String, Value> all = new LinkedHashMap<>(facts);
    if (!(found instanceof Value.Null)) {
      all.put(ENVIRONMENT, found);
      all.put(HostVars.FACTS, plain.overriddenBy(Value.object("env", found)));
    }
    return all;
  }

  private <S extends Record, T> Probe<T> probe(TaskModule<S, T> gatherer, Place place) {
    Probe<T> probe = gatherer.probe(spec(gatherer, place));
    return isConcurrent ? probe : probe.sequential();
  }

  private static <S extends Record> S spec(TaskModule<S, ?> gatherer, Place place) {
    return gatherer.argReader().read(Value.map(Map.of()), place, UnrenderedArgs.INSTANCE);
  }

  /** Gathers the facts of a play that no task has used, for the cache. */
  public void gatherUnused(List<HostRun> hosts, Play play) {
    executor.runConcurrently(
        hosts.stream().filter(host -> !host.isFailed()).toList(),
        host -> gatherIfReachable(host.vars(), play));
  }
}
