package dev.plumb.engine.session;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.vars.HostLeases;
import dev.plumb.engine.vars.LockOptions;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The lock of a run on one host. It is taken together with the first change and belongs to the
 * user's shell, so it ends with the connection. Used by one thread at a time.
 */
public final class HostLock {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /**
   * What the locks of a run have in common.
   *
   * @param options empty if the run takes no locks
   * @param run identifies the run
   * @param waiting called with the reason while a host is waited for
   */
  public record Settings(
      Optional<LockOptions> options, String run, BiConsumer<HostName, String> waiting) {

    private Step.Lock step(LockOptions lock, Optional<Step.Lock.Fence> fence) {
      String holder = lock.holder().get();
      return new Step.Lock(
          (run + "-" + holder).replaceAll("[^A-Za-z0-9@.]+", "-"), holder + ", run " + run, fence);
    }
  }

  private final HostName host;
  private final RemoteHost remote;
  private final StepRunner runner;
  private final Settings settings;

  HostLock(HostName host, RemoteHost remote, StepRunner runner, Settings settings) {
    this.host = host;
    this.remote = remote;
    this.runner = runner;
    this.settings = settings;
  }

  /**
   * Runs a request whose steps change the host.
   *
   * @throws HostLockedException if another run has the lock, or had it since the host was probed
   */
  Reply run(Request request) {
    if (settings.options().isEmpty()) {
      return runner.run(remote, request);
    }
    // A login as root also excludes runs that change the host as other users.
    runner.connections().begin(remote);
    try {
      if (request.runAs().user().filter(user -> !user.value().equals("root")).isPresent()) {
        Reply _ = acquire(RunAs.LOGIN);
      }
      return send(request, settings.options().get());
    } finally {
      runner.connections().end(remote);
    }
  }

  /**
   * Takes the lock unless the run has it.
   *
   * @throws HostLockedException as {@link #run} does
   */
  Reply acquire(RunAs as) {
    return settings.options().isPresent() && !runner.connections().hasLock(remote, as)
        ? send(new Request(as, List.of(), List.of()), settings.options().get())
        : new Reply(List.of(), List.of());
  }

  private Reply send(Request request, LockOptions options) {
    // Sent with every change: the shell that had the lock may be gone.
    Step.Lock lock = settings.step(options, fence(options));
    List<Step> steps = new ArrayList<>(List.of(lock));
    steps.addAll(request.steps());
    Reply reply = runner.run(remote, new Request(request.runAs(), steps, request.questions()));
    Exec taken = reply.steps().getFirst();
    if (status(taken) == Step.Lock.BUSY) {
      taken = retry(request.runAs(), lock, taken, options.timeout());
    }
    if (status(taken) == Step.Lock.FENCED) {
      throw new HostLockedException(host, "a worker that has a later lease on it");
    }
    if (status(taken) != 0 && status(taken) != Step.Lock.OUTDATED) {
      return new Reply(List.of(taken), List.of());
    }
    runner.connections().addLock(remote, request.runAs());
    if (status(taken) == Step.Lock.OUTDATED) {
      throw new HostLockedException.OutdatedProbesException(host);
    }
    return new Reply(reply.steps().subList(1, reply.steps().size()), reply.answers());
  }

  /** Waits until the run has a lease on the host, and returns its fence, if it needs one. */
  private Optional<Step.Lock.Fence> fence(LockOptions options) {
    long deadline = System.nanoTime() + options.timeout().toNanos();
    HostLeases.Lease lease = options.leases().take(host);
    while (lease.refusal().isPresent()) {
      if (System.nanoTime() >= deadline || runner.isInterrupted()) {
        throw new HostLockedException(host, lease.refusal().get());
      }
      settings.waiting().accept(host, "waiting for " + lease.refusal().get());
      runner.pause(RETRY_INTERVAL);
      lease = options.leases().take(host);
    }
    return lease.fence() == 0
        ? Optional.empty()
        : Optional.of(new Step.Lock.Fence(host, lease.fence()));
  }

  /**
   * Waits until the other run ends. What it did makes all probes outdated.
   *
   * <p>Two runs could each have a host that the other waits for. So the later one releases its
   * other hosts while it waits. Runs are ordered by their names, which begin with the time.
   */
  private Exec retry(RunAs as, Step.Lock lock, Exec busy, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    Exec last = busy;
    while (last instanceof Exec.Exited exited && exited.status() == Step.Lock.BUSY) {
      String holder = exited.out().substring(exited.out().indexOf(' ') + 1).strip();
      if (System.nanoTime() >= deadline || runner.isInterrupted()) {
        throw new HostLockedException(host, holder);
      }
      if (exited.out().compareTo(lock.run()) < 0) {
        runner.connections().releaseLocks();
      }
      settings.waiting().accept(host, Event.HostBusy.WAITS_FOR_LOCK + holder);
      runner.pause(RETRY_INTERVAL);
      Request again = new Request(as, List.of(lock), List.of());
      last = runner.send(remote, List.of(again)).getFirst().steps().getFirst();
    }
    return last;
  }

  private static int status(Exec taken) {
    return taken instanceof Exec.Exited exited ? exited.status() : -1;
  }
}
