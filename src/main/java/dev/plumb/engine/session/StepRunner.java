package dev.plumb.engine.session;

import dev.plumb.module.internal.ConcurrentSteps;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs the steps of requests on the hosts of a run. Consecutive steps go in one round trip; a
 * {@link Step.Pipe}, a {@link Step.Save}, a {@link Step.Ask} and a {@link Step.Reconnect} split the
 * request. Any thread may call it.
 */
final class StepRunner {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** The rule "limit" of ufw refuses the sixth connection within 30 seconds. */
  private static final int MAX_PAUSE_SECONDS = 7;

  private static final int MAX_IDLE_CONNECTIONS = 2000;

  private final IdleConnections connections = new IdleConnections(MAX_IDLE_CONNECTIONS);
  private final Map<HostName, StreamHost> streamHosts = new ConcurrentHashMap<>();
  private final Map<StreamSource.CommandOutput, SharedOutput> sharedOutputs = new HashMap<>();
  private final Connector connector;
  private final HostExecutor executor;
  private final Interruption interruption;

  /** A host that a stream may come from, and the user that its last task ran as. */
  private record StreamHost(RemoteHost remote, RunAs runAs) {}

  StepRunner(Connector connector, HostExecutor executor, Interruption interruption) {
    this.connector = connector;
    this.executor = executor;
    this.interruption = interruption;
  }

  /** Sets the user that produces streams on a host: the user of its last task. */
  void setStreamUser(HostName host, RemoteHost remote, RunAs runAs) {
    streamHosts.put(host, new StreamHost(remote, runAs));
  }

  boolean isInterrupted() {
    return interruption.isRequested();
  }

  void pause(Duration time) {
    executor.pause(time);
  }

  IdleConnections connections() {
    return connections;
  }

  private void begin(RemoteHost remote) {
    connections.begin(remote);
    interruption.register(remote);
  }

  private void end(RemoteHost remote) {
    interruption.unregister(remote);
    connections.end(remote);
  }

  /** Sends requests that the host can take as they are, in one round trip. */
  List<Reply> send(RemoteHost remote, List<Request> requests) {
    executor.beforeBlocking();
    begin(remote);
    try {
      return remote.send(requests);
    } finally {
      end(remote);
    }
  }

  /** Runs a request with any steps, up to the first that fails. */
  Reply run(RemoteHost remote, Request request) {
    if (request.steps().size() == 1
        && request.steps().getFirst()
            instanceof Step.Await(Command condition, Duration timeout, _, Duration delay)
        && condition.words().equals(List.of("true"))
        && delay.compareTo(timeout) <= 0) {
      // A mere pause needs no host, which may be changing its address meanwhile.
      pause(delay);
      return new Reply(List.of(Exec.Exited.of(0, "", "")), List.of());
    }
    List<Exec> done = new ArrayList<>();
    List<Step> batch = new ArrayList<>();
    for (int i = 0; i < request.steps().size(); i++) {
      Step step = request.steps().get(i);
      boolean isResumable =
          step instanceof Step.Run(Command command)
              && command.environment().containsKey(ResumableStep.JOB);
      if (!step.splitsRequest() && !isResumable) {
        batch.add(step);
        continue;
      }
      done.addAll(sendBatch(remote, new Request(request.runAs(), batch, List.of())).steps());
      if (!failed(done) && step instanceof Step.Run resumable) {
        done.add(runResumable(remote, request.runAs(), resumable));
      }
      if (!failed(done) && step instanceof Step.Pipe pipe) {
        done.add(pipe(remote, request.runAs(), pipe));
      }
      if (!failed(done) && step instanceof Step.Save save) {
        done.add(save(remote, request.runAs(), save));
      }
      if (!failed(done) && step instanceof Step.Ask(String text, boolean hidden)) {
        executor.beforeBlocking();
        done.add(Exec.Exited.of(0, connector.ask(text, hidden), ""));
      }
      if (!failed(done) && step instanceof Step.Reconnect reconnect) {
        // Without further steps, which must not be repeated with it.
        boolean isLast = i == request.steps().size() - 1;
        Request alone =
            new Request(
                request.runAs(),
                List.of(new Step.Run(reconnect.command())),
                isLast ? request.questions() : List.of());
        Reply reply = sendOverNewConnection(remote, alone, reconnect);
        done.addAll(reply.steps());
        if (isLast) {
          return new Reply(done, reply.answers());
        }
      }
      if (failed(done)) {
        return new Reply(done, List.of());
      }
      batch.clear();
    }
    Reply last = sendBatch(remote, new Request(request.runAs(), batch, request.questions()));
    done.addAll(last.steps());
    return new Reply(done, last.answers());
  }

  private static boolean failed(List<Exec> done) {
    return !done.isEmpty() && !done.getLast().exitedWithZero();
  }

  private Reply sendBatch(RemoteHost remote, Request request) {
    return request.steps().isEmpty() && request.questions().isEmpty()
        ? new Reply(List.of(), List.of())
        : send(remote, List.of(request)).getFirst();
  }

  private Exec runResumable(RemoteHost remote, RunAs as, Step.Run step) {
    ResumableStep job = new ResumableStep(step.command());
    Exec first = sendBatch(remote, new Request(as, List.of(step), List.of())).steps().getFirst();
    Exec last = first;
    long deadline = System.nanoTime() + job.patience().toNanos();
    while (last instanceof Exec.Lost && System.nanoTime() <= deadline && !isInterrupted()) {
      pauseAfter(last);
      last =
          reconnect(remote, new Request(as, List.of(job.resume()), List.of())).steps().getFirst();
    }
    if (last instanceof Exec.Lost) {
      return first;
    }
    Reply _ = attempt(remote, new Request(as, List.of(job.remove()), List.of()));
    return job.result(last).orElse(first);
  }

  /**
   * sshd adds five seconds of penalty for each rejected login, and blocks an address at fifteen.
   */
  private void pauseAfter(Exec attempt) {
    executor.pause(
        attempt instanceof Exec.Lost(String why) && LoginRejection.isOfCredentials(why)
            ? Duration.ofSeconds(MAX_PAUSE_SECONDS)
            : RETRY_INTERVAL);
  }

  /** Sends a request over a new connection. If none is made, its first step is lost. */
  Reply reconnect(RemoteHost remote, Request request) {
    // Closing the old connection properly would wait for a host that may be unreachable.
    remote.abort();
    return attempt(remote, request);
  }

  private Reply attempt(RemoteHost remote, Request request) {
    try {
      return send(remote, List.of(request)).getFirst();
    } catch (UnreachableException e) {
      return new Reply(List.of(new Exec.Lost(e.reason().summary())), List.of());
    }
  }

  private Reply sendOverNewConnection(
      RemoteHost remote, Request request, Step.Reconnect reconnect) {
    executor.pause(reconnect.delay());
    long deadline = System.nanoTime() + reconnect.timeout().toNanos();
    int repetitions = 0;
    while (true) {
      Reply reply = reconnect(remote, request);
      Exec ending = reply.steps().getFirst();
      if (interruption.isRequested()) {
        return reply;
      }
      if (ending instanceof Exec.Exited exited && exited.status() == Step.Reconnect.AGAIN) {
        executor.pause(Duration.ofSeconds(Math.min(2L * ++repetitions, MAX_PAUSE_SECONDS)));
        deadline = System.nanoTime() + reconnect.timeout().toNanos();
      } else if (ending instanceof Exec.Lost && System.nanoTime() <= deadline) {
        pauseAfter(ending);
      } else {
        return reply;
      }
    }
  }

  /**
   * Runs a program on a host with a stream as its input.
   *
   * @throws UnreachableException when that host cannot be connected to
   */
  private Exec pipe(RemoteHost remote, RunAs runAs, Step.Pipe pipe) {
    executor.beforeBlocking();
    return switch (pipe.source()) {
      case StreamSource.Archive archive ->
          copy(remote, runAs, pipe.command(), StreamCopier.from(archive));
      case StreamSource.CommandOutput output -> {
        StreamHost source = streamHosts.get(output.host());
        if (source == null) {
          throw new IllegalStateException(
              "A step reads a stream from " + output.host() + ", which the task does not run on.");
        }
        connections.begin(source.remote());
        try {
          Exec end =
              copy(
                  remote,
                  runAs,
                  pipe.command(),
                  () ->
                      ConcurrentSteps.isMarked(pipe)
                          ? joinOrStart(source, output)
                          : alone(source, output));
          yield end.equals(SharedOutput.FELL_BEHIND) && !isInterrupted()
              ? copy(remote, runAs, pipe.command(), () -> alone(source, output))
              : end;
        } finally {
          connections.end(source.remote());
        }
      }
    };
  }

  private Exec save(RemoteHost remote, RunAs runAs, Step.Save save) {
    executor.beforeBlocking();
    begin(remote);
    try (StreamedProcess source = remote.stream(runAs, save.command())) {
      return FileSaver.save(save, source.output(), source::waitFor);
    } finally {
      end(remote);
    }
  }

  private Exec copy(
      RemoteHost remote, RunAs runAs, Command command, Supplier<StreamCopier.Source> start) {
    StreamCopier.Source source;
    try {
      source = start.get();
    } catch (UnreachableException e) {
      // Not the host that the step runs on: that one stays reachable.
      return new Exec.Unread(Optional.empty(), e.reason().detail());
    }
    try {
      return copy(remote, runAs, command, source);
    } finally {
      source.cancel();
    }
  }

  private synchronized StreamCopier.Source joinOrStart(
      StreamHost host, StreamSource.CommandOutput output) {
    return Optional.ofNullable(sharedOutputs.get(output))
        .flatMap(SharedOutput::join)
        .orElseGet(() -> {
          SharedOutput started = start(host, output);
          sharedOutputs.put(output, started);
          return started.join().orElseThrow();
        });
  }

  private static StreamCopier.Source alone(StreamHost host, StreamSource.CommandOutput output) {
    return start(host, output).join().orElseThrow();
  }

  private static SharedOutput start(StreamHost host, StreamSource.CommandOutput output) {
    return new SharedOutput(
        host.remote().stream(host.runAs(), output.command()),
        output.command() + " on " + output.host());
  }

  private Exec copy(RemoteHost remote, RunAs runAs, Command command, StreamCopier.Source source) {
    begin(remote);
    try (StreamedProcess program = remote.stream(runAs, command)) {
      return StreamCopier.copy(program, source);
    } finally {
      end(remote);
    }
  }
}
