package dev.plumb.engine.trace;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.event.RunTrace;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.TransportObserver;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A host whose round trips are measured and passed to the traces of the run. A request has the
 * commands of many tasks, so it also keeps account of the time that one task waited for others.
 * Thread-safe as far as its host is.
 */
public final class MeteredHost implements RemoteHost {

  private record Times(List<Duration> steps, List<Duration> questions) {}

  /** A step or question that ran, with what describes it on demand. */
  private record Ran(
      boolean isStep,
      Optional<ModuleCall<?, ?>> call,
      Duration time,
      Supplier<RoundTrip.Text> text) {}

  private final HostName name;
  private final RemoteHost remote;
  private final Tracing tracing;
  private final CommandText texts;
  private final Map<Request, Times> times = Collections.synchronizedMap(new IdentityHashMap<>());
  private final Map<TaskInstance, Duration> corrections = new ConcurrentHashMap<>();
  private final Map<TaskInstance, String> deferred = new ConcurrentHashMap<>();

  /** Empty between the requests of the session, when only another host's stream can use it. */
  private volatile Optional<Purpose> purpose = Optional.empty();

  private volatile Optional<TaskInstance> current = Optional.empty();

  /** Standard output and standard error of the steps that are shown while they run. */
  private final IdentityHashMap<Step, List<OutputLines>> followed = new IdentityHashMap<>();

  private volatile boolean hasSent;
  private volatile boolean ranSteps;

  public MeteredHost(HostName name, RemoteHost remote, Tracing tracing) {
    this.name = name;
    this.remote = remote;
    this.tracing = tracing;
    this.texts = new CommandText(tracing.redaction());
    remote.observe(
        new TransportObserver() {
          @Override
          public boolean follows(Step step) {
            return followed.containsKey(step);
          }

          @Override
          public void printed(Step step, boolean isError, Bytes piece) {
            Objects.requireNonNull(followed.get(step)).get(isError ? 1 : 0).add(piece);
          }

          @Override
          public void connecting(String step) {
            for (RunTrace trace : tracing.traces()) {
              trace.connecting(name, tracing.redaction().apply(step));
            }
          }

          @Override
          public void timed(Request request, List<Duration> steps, List<Duration> questions) {
            times.put(request, new Times(steps, questions));
          }
        });
  }

  /** Sets the task that causes the following requests. */
  public void enter(TaskInstance task) {
    current = Optional.of(task);
  }

  /** Records why a task could not be probed ahead. */
  public void deferred(TaskInstance task, String reason) {
    if (tracing.isOn()) {
      deferred.put(task, reason);
    }
  }

  /** Returns why the probe of a call needs a request of its own. */
  public RoundTrip.Cause causeOfProbe(ModuleCall<?, ?> call) {
    Task task = call.instance().task();
    if (!hasSent) {
      return RoundTrip.Cause.FIRST_PROBES;
    }
    if (task.inherited().options().delegateTo().isPresent() || ConnectionVars.leadElsewhere(task)) {
      return RoundTrip.Cause.DELEGATED_PROBES;
    }
    if (deferred.containsKey(call.instance())) {
      return RoundTrip.Cause.DEFERRED_PROBES;
    }
    return ranSteps ? RoundTrip.Cause.PROBES_AFTER_STEPS : RoundTrip.Cause.LATER_PROBES;
  }

  /** Does work whose requests have one purpose. The session must be locked. */
  public <T> T within(Purpose why, Supplier<T> work) {
    Optional<Purpose> outer = purpose;
    purpose = Optional.of(why);
    try {
      return work.get();
    } finally {
      purpose = outer;
    }
  }

  /**
   * Returns what to add to the time that a task took: its commands that ran during other tasks,
   * less the commands of others and the connection that it waited for.
   *
   * @param ended whether the task has ended, so that it starts at zero if it runs again
   */
  public Duration correction(TaskInstance task, boolean ended) {
    return Objects.requireNonNullElse(
        ended ? corrections.remove(task) : corrections.get(task), Duration.ZERO);
  }

  @Override
  public List<Reply> send(List<Request> requests) {
    Purpose why = purpose.orElseThrow();
    if (!hasSent && why.cause() == RoundTrip.Cause.FACTS) {
      // The run needs a first request anyway, and this one carries the probes that are sent ahead.
      why = Purpose.of(RoundTrip.Cause.FIRST_PROBES);
    }
    int before = remote.roundTrips();
    times.clear();
    long start = System.nanoTime();
    List<Reply> replies = remote.send(requests);
    Duration time = Duration.ofNanos(System.nanoTime() - start);
    List<Ran> ran = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      addCommands(requests.get(i), replies.get(i), why, ran);
    }
    int count = remote.roundTrips() - before;
    if (count > 0) {
      correct(ran, time);
      publish(why, count, time, ran);
      hasSent = true;
      // Steps hold the contents of files.
      times.keySet().removeIf(request -> !request.steps().isEmpty());
      ranSteps |= why.call().isPresent() && !requests.getFirst().steps().isEmpty();
    }
    return replies;
  }

  /** Returns the time of a question of the last round trip. */
  public Duration timeOfQuestion(Request request, int position) {
    Times took = times.get(request);
    return took == null ? Duration.ZERO : at(took.questions(), position);
  }

  /** Charges a call for the answers that an earlier request has prefetched. */
  public void answeredAhead(ModuleCall<?, ?> call, List<Exec> results, List<Duration> took) {
    List<Command> questions = call.probe().questions();
    List<Ran> ran = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      Command question = questions.get(i);
      Exec result = results.get(i);
      ran.add(
          new Ran(
              false,
              Optional.of(call),
              took.get(i),
              () -> texts.ofQuestion(call.runAs(), question, result, Optional.of(call))));
      corrections.merge(call.instance(), took.get(i), Duration::plus);
    }
    publish(Purpose.of(RoundTrip.Cause.ANSWERED_AHEAD), 0, Duration.ZERO, ran);
  }

  private void addCommands(Request request, Reply reply, Purpose why, List<Ran> ran) {
    Times took = times.getOrDefault(request, new Times(List.of(), List.of()));
    RunAs as = request.runAs();
    for (int i = 0; i < reply.steps().size(); i++) {
      Step step = request.steps().get(i);
      Exec result = reply.steps().get(i);
      List<OutputLines> outputs = followed.remove(step);
      if (outputs != null && result instanceof Exec.Exited(_, Bytes out, Bytes err)) {
        outputs.getFirst().end(out);
        outputs.getLast().end(err);
      }
      Optional<ModuleCall<?, ?>> call = why.ownerOf(step);
      ran.add(new Ran(true, call, at(took.steps(), i), () -> texts.ofStep(as, step, result, call)));
    }
    for (int i = 0; i < reply.answers().size(); i++) {
      Command question = request.questions().get(i);
      Exec result = reply.answers().get(i);
      Optional<ModuleCall<?, ?>> call = why.ownerOfQuestion(as, i);
      ran.add(
          new Ran(
              false,
              call,
              at(took.questions(), i),
              () -> texts.ofQuestion(as, question, result, call)));
    }
  }

  private static Duration at(List<Duration> times, int position) {
    return position < times.size() ? times.get(position) : Duration.ZERO;
  }

  private void correct(List<Ran> ran, Duration time) {
    if (current.isEmpty() || times.isEmpty()) {
      return;
    }
    Duration commands = Duration.ZERO;
    Duration ofOthers = Duration.ZERO;
    for (Ran each : ran) {
      commands = commands.plus(each.time());
      Optional<TaskInstance> task = each.call().map(ModuleCall::instance);
      if (!task.equals(current)) {
        task.ifPresent(other -> corrections.merge(other, each.time(), Duration::plus));
        ofOthers = ofOthers.plus(each.time());
      }
    }
    Duration connecting = hasSent ? Duration.ZERO : time.minus(commands);
    // Not negated(), which initializes BigDecimal.
    corrections.merge(
        current.get(), Duration.ZERO.minus(ofOthers).minus(connecting), Duration::plus);
  }

  private void publish(Purpose why, int count, Duration time, List<Ran> ran) {
    if (!tracing.isOn()) {
      return;
    }
    boolean needsText = tracing.needsText();
    List<RoundTrip.Execution> commands =
        ran.stream()
            .map(each ->
                new RoundTrip.Execution(
                    each.isStep(),
                    each.call().map(call -> source(call.instance())),
                    each.time(),
                    needsText ? Optional.of(each.text().get()) : Optional.empty()))
            .toList();
    Optional<TaskInstance> task =
        switch (why.cause()) {
          // Most of these are sent between tasks, or after the last one.
          case LAST_APPLIED, HANDLER_MARKERS, LOGIN_GUARD, SERVICES, STREAM -> Optional.empty();
          default -> why.call().map(ModuleCall::instance).or(() -> current);
        };
    String detail =
        why.cause() == RoundTrip.Cause.DEFERRED_PROBES
            ? tracing.redaction().apply(task.map(deferred::get).orElse(""))
            : "";
    RoundTrip trip =
        new RoundTrip(name, why.cause(), task.map(this::source), detail, count, time, commands);
    tracing.traces().forEach(trace -> trace.ended(trip));
  }

  private RoundTrip.Source source(TaskInstance instance) {
    Task task = instance.task();
    return new RoundTrip.Source(
        tracing.redaction().apply(task.name().toString()), task.location().place());
  }

  @Override
  public StreamedProcess stream(RunAs as, Command command) {
    Purpose why = purpose.orElse(Purpose.of(RoundTrip.Cause.STREAM));
    long start = System.nanoTime();
    StreamedProcess process = remote.stream(as, command);
    if (!tracing.isOn()) {
      return process;
    }
    // Without its call it is unknown whether the task has no_log.
    Step step =
        new Step.Run(why.call().isPresent() ? command : Command.of("(a stream for another host)"));
    AtomicBoolean published = new AtomicBoolean();
    return new StreamedProcess() {
      @Override
      public OutputStream input() {
        return process.input();
      }

      @Override
      public InputStream output() {
        return process.output();
      }

      @Override
      public Exec waitFor() {
        Exec result = process.waitFor();
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        Exec shown =
            why.call().isEmpty() && result instanceof Exec.Exited exited
                ? Exec.Exited.of(exited.status(), "", "")
                : result;
        if (!published.getAndSet(true)) {
          publish(
              why,
              1,
              time,
              List.of(
                  new Ran(
                      true, why.call(), time, () -> texts.ofStep(as, step, shown, why.call()))));
        }
        return result;
      }

      @Override
      public void close() {
        process.close();
      }
    };
  }

  @Override
  public boolean hasTypedLogin() {
    return remote.hasTypedLogin();
  }

  @Override
  public Optional<String> loginKey() {
    return remote.loginKey();
  }

  @Override
  public int roundTrips() {
    return remote.roundTrips();
  }

  @Override
  public void abort() {
    remote.abort();
  }

  @Override
  public void close() {
    remote.close();
  }

  public Redaction redaction() {
    return tracing.redaction();
  }

  @Override
  public void renewShells() {
    remote.renewShells();
  }

  /**
   * Shows the output of the next steps while they run, if they run a user's command or install
   * packages.
   */
  public void follow(ModuleCall<?, ?> call, List<Step> steps) {
    followed.clear();
    Task task = call.instance().task();
    if (tracing.traces().stream().anyMatch(RunTrace::followsOutput)
        && !call.noLog()
        && task.registeredNames().stream().noneMatch(Redaction::isSecretName)
        && (task.has(ModuleTrait.TAKES_COMMAND_LINE)
            || call.footprint().reach() == Footprint.Reach.INSTALLS_PACKAGES)) {
      Consumer<String> show =
          line -> tracing.traces().forEach(trace -> trace.printed(name, redaction().filter(line)));
      steps.forEach(
          step -> followed.put(step, List.of(new OutputLines(show), new OutputLines(show))));
    }
  }
}
