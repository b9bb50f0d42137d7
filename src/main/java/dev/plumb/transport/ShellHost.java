package dev.plumb.transport;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.Target;
import dev.plumb.remote.TransportObserver;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.shell.Script;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.transport.shell.StreamedScript;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.value.UserName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A host with one long-lived shell for each user, over any {@link HostConnection}.
 *
 * <p>When a command times out, a second shell kills its processes; later questions are still
 * answered. If that fails, the shell is closed, and unanswered questions end as {@link Exec.Lost}.
 */
public class ShellHost implements RemoteHost {

  private static final RunAs ROOT = RunAs.user(new UserName("root"));

  /** What PAM and a login shell read when sudo or su starts a session. */
  private static final List<String> SESSION_FILES =
      List.of(
          "/etc/environment",
          "/etc/default/locale",
          "/etc/security/limits",
          "pam_env",
          "/etc/profile",
          "/.profile",
          "/.bash");

  private final Target target;
  private final HostConnection link;
  private final Timeouts limits;
  private final OutputMemory memory;
  private final ShellStarter starter;
  private final Map<RunAs, Shell> shells = new ConcurrentHashMap<>();
  private final Set<ShellProcess> streams = ConcurrentHashMap.newKeySet();
  private final AtomicInteger roundTrips = new AtomicInteger();
  private volatile int roundTripsOfEarlierRuns;

  /** The shells that have had no request since the current run began. */
  private final Set<Shell> ofEarlierRun = ConcurrentHashMap.newKeySet();

  private final Set<Release> abandoned = ConcurrentHashMap.newKeySet();

  private volatile TransportObserver observer = TransportObserver.NONE;

  /** A shell of root that takes no more requests, but keeps the lock of the host. */
  private volatile Optional<Shell> lockHolder = Optional.empty();

  /** Ends a shell of an earlier connection. */
  private record Release(RunAs user, Command command) {}

  public ShellHost(Target target, HostConnection link, Timeouts limits, OutputMemory memory) {
    this.target = target;
    this.link = link;
    this.limits = limits;
    this.memory = memory;
    this.starter = new ShellStarter(target, link, limits, () -> roundTripsOfRun() > 0);
  }

  private int roundTripsOfRun() {
    return roundTrips.get() - roundTripsOfEarlierRuns;
  }

  @Override
  public void beginRun() {
    roundTripsOfEarlierRuns = roundTrips.get();
    ofEarlierRun.clear();
    ofEarlierRun.addAll(shells.values());
  }

  @Override
  public List<Reply> send(List<Request> requests) {
    boolean forOneShell =
        requests.size() > 1
            && requests.stream().allMatch(request -> request.steps().isEmpty())
            && requests.stream().map(request -> userOf(request.runAs())).distinct().count() == 1;
    for (Request request : requests) {
      if (!request.steps().stream().allMatch(Step.Lock.class::isInstance)) {
        endIdleShells(userOf(request.runAs()));
      }
    }
    List<Reply> replies =
        starter.withTerminalIfRequired(
            () -> forOneShell ? askTogether(requests) : sendOnce(requests, observer));
    if (shells.keySet().stream().anyMatch(user -> !user.equals(RunAs.LOGIN))
        && requests.stream()
            .flatMap(request -> request.steps().stream())
            .anyMatch(ShellHost::mayChangeSessions)) {
      renewShells();
    }
    return replies;
  }

  private static boolean mayChangeSessions(Step step) {
    String named =
        switch (step) {
          case Step.Write write -> write.path().value();
          case Step.Run(Command command) -> String.join(" ", command.words());
          default -> "";
        };
    return SESSION_FILES.stream().anyMatch(named::contains);
  }

  /**
   * Ends the shells of ordinary users before steps of another user. A shell keeps the groups that
   * it started with, and prevents the removal of its user and the unmounting of its directory.
   */
  private void endIdleShells(RunAs busy) {
    for (RunAs user : List.copyOf(shells.keySet())) {
      if (!user.equals(RunAs.LOGIN) && !user.equals(ROOT) && !user.equals(busy)) {
        Optional.ofNullable(shells.remove(user)).ifPresent(shell -> shell.exit(limits.grace()));
      }
    }
  }

  @Override
  public void renewShells() {
    endIdleShells(RunAs.LOGIN);
    Shell root = shells.remove(ROOT);
    if (root != null && root.releaseCommand().isPresent() && lockHolder.isEmpty()) {
      lockHolder = Optional.of(root);
    } else if (root != null) {
      root.close();
    }
  }

  /**
   * Asks the questions of several requests in one script. A login as root serves both the login
   * user and root, and its shell would answer two scripts one after the other.
   */
  private List<Reply> askTogether(List<Request> requests) {
    List<Command> questions = new ArrayList<>();
    requests.forEach(request -> questions.addAll(request.questions()));
    TransportObserver ofEach =
        new TransportObserver() {
          @Override
          public void timed(Request all, List<Duration> steps, List<Duration> times) {
            List<List<Duration>> parts = split(times, requests);
            for (int i = 0; i < parts.size(); i++) {
              observer.timed(requests.get(i), List.of(), parts.get(i));
            }
          }
        };
    Reply reply =
        sendOnce(List.of(Request.ask(requests.getFirst().runAs(), questions)), ofEach).getFirst();
    return split(reply.answers(), requests).stream()
        .map(answers -> new Reply(List.of(), answers))
        .toList();
  }

  /** Splits a list with an element for each question of the requests. */
  private static <T> List<List<T>> split(List<T> all, List<Request> requests) {
    List<List<T>> parts = new ArrayList<>();
    int from = 0;
    for (Request request : requests) {
      parts.add(all.subList(from, from + request.questions().size()));
      from += request.questions().size();
    }
    return parts;
  }

  private List<Reply> sendOnce(List<Request> requests, TransportObserver timing) {
    Map<RunAs, List<Integer>> byUser = new LinkedHashMap<>();
    Reply[] replies = new Reply[requests.size()];
    for (int i = 0; i < replies.length; i++) {
      Request request = requests.get(i);
      replies[i] = new Reply(List.of(), List.of());
      if (!request.steps().isEmpty() || !request.questions().isEmpty()) {
        byUser.computeIfAbsent(userOf(request.runAs()), _ -> new ArrayList<>()).add(i);
      }
    }
    if (!byUser.isEmpty()) {
      Map<RunAs, Shell> used = open(List.copyOf(byUser.keySet()), first(requests, byUser));
      roundTrips.incrementAndGet();
      exchange(requests, byUser, used, replies, timing);
      tidyUp();
    }
    return List.of(replies);
  }

  /**
   * Removes what interruptions left. A shell of an earlier connection keeps the lock if the host
   * never learns that the connection has ended: a new packet filter may drop the last packet.
   */
  private void tidyUp() {
    shells.forEach((user, shell) -> {
      if (shell.isUsable() && shell.takeUntidy()) {
        runUnreported(shell, ShellLoop.TIDY);
      }
    });
    if (abandoned.isEmpty() || shells.values().stream().noneMatch(Shell::isUsable)) {
      return;
    }
    for (Release release : List.copyOf(abandoned)) {
      abandoned.remove(release);
      Shell shell = shells.get(release.user());
      if (shell != null && shell.isUsable()) {
        runUnreported(shell, release.command());
        continue;
      }
      try (Shell other = starter.startGreeted(release.user())) {
        runUnreported(other, release.command());
      } catch (IOException | Shell.StartException _) {
        // The next run reports the lock, if it remains.
      }
    }
  }

  /** Runs a command whose failure must not fail the task that happens to precede it. */
  private void runUnreported(Shell shell, Command command) {
    Script script = Script.of(Request.ask(RunAs.LOGIN, List.of(command)), starter.nonce(), limits);
    try {
      Shell.Exchange _ = shell.exchange(() -> script, limits, memory, (_, _, _) -> {});
    } catch (Shell.StartException _) {
      // The next request starts another shell.
    }
  }

  private void abandonShells() {
    shells.forEach(this::abandon);
    lockHolder.ifPresent(shell -> abandon(ROOT, shell));
    lockHolder = Optional.empty();
  }

  private void abandon(RunAs user, Shell shell) {
    shell.releaseCommand().ifPresent(command -> abandoned.add(new Release(user, command)));
    shell.close();
  }

  /** Returns the first request of a single user: of several, none may start work before others. */
  private Optional<Request> first(List<Request> requests, Map<RunAs, List<Integer>> byUser) {
    Map.Entry<RunAs, List<Integer>> only = byUser.entrySet().iterator().next();
    return byUser.size() > 1 || starter.mayAsk(only.getKey())
        ? Optional.empty()
        : Optional.of(requests.get(only.getValue().getFirst()));
  }

  @Override
  public StreamedProcess stream(RunAs as, Command command) {
    return starter.withTerminalIfRequired(() -> streamOnce(as, command));
  }

  private StreamedProcess streamOnce(RunAs as, Command command) {
    RunAs user = userOf(as);
    discardShellsIf(link.discardLost());
    Shell shell;
    try {
      shell = startDedicated(user);
    } catch (IOException _) {
      // As in open: nothing was sent yet.
      link.close();
      discardShellsIf(link.discardLost());
      try {
        shell = startDedicated(user);
      } catch (IOException e) {
        throw new UnreachableException(ConnectErrors.connectionLost(target, e));
      }
    }
    roundTrips.incrementAndGet();
    Shell busy = shell;
    ShellProcess running =
        shell.stream(
            new StreamedScript(starter.nonce(), command),
            command.timeout().orElse(limits.step()),
            () -> killJob(user, busy, 0, false));
    streams.removeIf(ShellProcess::isClosed);
    streams.add(running);
    return running;
  }

  /** Starts a shell for a single use. */
  private Shell startDedicated(RunAs user) throws IOException {
    Shell shell = starter.start(user, Optional.empty());
    starter.awaitGreeting(user, shell);
    return shell;
  }

  private RunAs userOf(RunAs as) {
    boolean isLogin = as.user().map(user -> user.value().equals(link.loginUser())).orElse(true);
    return isLogin ? RunAs.LOGIN : as;
  }

  private Map<RunAs, Shell> open(List<RunAs> users, Optional<Request> first) {
    discardShellsIf(link.discardLost());
    try {
      return openShells(users, first);
    } catch (IOException _) {
      // The connection was lost some time ago. Only questions can have been sent, which a new one
      // may repeat.
      link.close();
      discardShellsIf(link.discardLost());
    }
    try {
      return openShells(users, first);
    } catch (IOException e) {
      throw new UnreachableException(ConnectErrors.connectionLost(target, e));
    }
  }

  private void discardShellsIf(boolean newConnection) {
    if (newConnection) {
      abandonShells();
      shells.clear();
    }
  }

  private Map<RunAs, Shell> openShells(List<RunAs> users, Optional<Request> first)
      throws IOException {
    Map<RunAs, Shell> used = new LinkedHashMap<>();
    for (RunAs user : users) {
      Shell shell = shells.get(user);
      if (shell == null || !shell.isUsable()) {
        shell = starter.start(user, first);
        shells.put(user, shell);
      }
      used.put(user, shell);
    }
    // A single shell gets its script before it greets. Of several, none may start work until
    // all have greeted: a failure is an exception, which discards all replies.
    for (Map.Entry<RunAs, Shell> entry : used.entrySet()) {
      Shell shell = entry.getValue();
      if ((used.size() > 1 || starter.mayAsk(entry.getKey())) && !shell.hasGreeted()) {
        starter.awaitGreeting(entry.getKey(), shell);
      }
    }
    return used;
  }

  private void exchange(
      List<Request> requests,
      Map<RunAs, List<Integer>> byUser,
      Map<RunAs, Shell> used,
      Reply[] replies,
      TransportObserver timing) {
    List<RunAs> users = List.copyOf(byUser.keySet());
    List<Thread> others = new ArrayList<>();
    for (RunAs user : users.subList(1, users.size())) {
      Runnable conversation =
          () -> sendInOrder(user, used.get(user), byUser.get(user), requests, replies, timing);
      others.add(Thread.ofPlatform().daemon().name("plumb-conversation").start(conversation));
    }
    RunAs first = users.getFirst();
    try {
      sendInOrder(first, used.get(first), byUser.get(first), requests, replies, timing);
    } finally {
      others.forEach(ShellHost::join);
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendInOrder(
      RunAs user,
      @Nullable Shell opened,
      @Nullable List<Integer> places,
      List<Request> requests,
      Reply[] replies,
      TransportObserver timing) {
    Shell shell = Objects.requireNonNull(opened);
    for (int place : Objects.requireNonNull(places)) {
      Request request = requests.get(place);
      try {
        if (!shell.isUsable()) {
          shell = starter.startGreeted(user);
        }
        if (request.steps().stream().anyMatch(Step.Lock.class::isInstance)) {
          shell.expectLock();
        }
        boolean beginsRun = ofEarlierRun.remove(shell);
        Shell.Exchange exchange =
            exchange(
                user,
                shell,
                () -> {
                  Script script = Script.of(request, starter.nonce(), limits, timing);
                  // This round trip is counted already.
                  return beginsRun ? script.beginningRun(roundTripsOfRun() > 1) : script;
                });
        replies[place] = exchange.reply();
        timing.timed(request, exchange.stepTimes(), exchange.questionTimes());
        if (!exchange.unanswered().isEmpty()) {
          shell = askAlone(user, shell, request.questions(), exchange, replies, place);
        }
      } catch (IOException e) {
        replies[place] = lost(request, String.valueOf(e.getMessage()));
      } catch (Shell.StartException e) {
        if (!e.connectionLost && places.getFirst() == place) {
          throw starter.failed(user, e);
        }
        replies[place] = lost(request, e.output());
      }
    }
    shells.put(user, shell);
  }

  private Shell.Exchange exchange(RunAs user, Shell shell, Supplier<Script> script)
      throws Shell.StartException {
    return shell.exchange(script, limits, memory, (s, job, when) -> killJob(user, s, job, when));
  }

  /**
   * Asks questions again that others kept from being answered, each in a separate process. One that
   * breaks the shell leaves the rest to the next shell.
   *
   * @return the last shell
   */
  private Shell askAlone(
      RunAs user,
      Shell used,
      List<Command> questions,
      Shell.Exchange first,
      Reply[] replies,
      int place) {
    Shell shell = used;
    List<Integer> open = first.unanswered();
    List<Exec> answers = new ArrayList<>(first.reply().answers());
    try {
      while (!open.isEmpty()) {
        if (!shell.isUsable()) {
          shell = starter.startGreeted(user);
        }
        roundTrips.incrementAndGet();
        Script script =
            Script.alone(open.stream().map(questions::get).toList(), starter.nonce(), limits);
        Shell.Exchange exchange = exchange(user, shell, () -> script);
        for (int i = 0; i < open.size(); i++) {
          answers.set(open.get(i), exchange.reply().answers().get(i));
        }
        open = exchange.unanswered().stream().map(open::get).toList();
      }
    } catch (IOException | Shell.StartException e) {
      Exec lost = new Exec.Lost(String.valueOf(e.getMessage()));
      open.forEach(position -> answers.set(position, lost));
    }
    replies[place] = new Reply(first.reply().steps(), answers);
    return shell;
  }

  private static Reply lost(Request request, String why) {
    Exec lost = new Exec.Lost(why);
    return request.steps().isEmpty()
        ? new Reply(List.of(), Collections.nCopies(request.questions().size(), lost))
        : new Reply(List.of(lost), List.of());
  }

  /** Kills the current job of a shell. A failure here shows in that shell. */
  private void killJob(RunAs user, Shell shell, int job, boolean onlyIfVerbose) {
    try (Shell second = starter.startGreeted(user)) {
      Command kill =
          Command.of(ShellLoop.killCommand(shell.processId(), shell.folder(), job, onlyIfVerbose))
              .withTimeout(limits.grace());
      runUnreported(second, kill);
    } catch (IOException | Shell.StartException _) {
      // The first shell gets more time, and is closed when nothing is received.
    }
  }

  @Override
  public void observe(TransportObserver other) {
    observer = other;
    link.observe(other);
    starter.observe(other);
  }

  @Override
  public boolean hasTypedLogin() {
    return link.hasTypedLogin();
  }

  @Override
  public Optional<String> loginKey() {
    return link.loginKey();
  }

  @Override
  public int roundTrips() {
    return roundTrips.get();
  }

  @Override
  public void abort() {
    // First, or a new firewall would count the closing of each shell against its limit on logins.
    link.abort();
    streams.forEach(ShellProcess::close);
    abandonShells();
  }

  @Override
  public void close() {
    streams.forEach(ShellProcess::close);
    shells.values().forEach(Shell::close);
    lockHolder.ifPresent(Shell::close);
    lockHolder = Optional.empty();
    shells.clear();
    link.close();
  }
}
