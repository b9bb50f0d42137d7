package dev.plumb.protect.undo;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.session.HostLockedException;
import dev.plumb.module.internal.StoredFormat;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps on each host what a guarded run needs to judge it, from its first change until it has done
 * so. If the run is lost in between, the next one takes that over. Thread-safe.
 *
 * <p>Format 1 of the file "due", beside the log, has a line each for the format, the run's header,
 * its details and the health checks that have passed. The list of services follows.
 */
public final class DueComparisons {

  private static final String FORMAT = "plumb_due 1";
  private static final ShellScript KEEP = ShellScript.of(DueComparisons.class, "keep-due.sh");
  private static final ShellScript READ = ShellScript.of(DueComparisons.class, "read-due.sh");
  private static final ShellScript DROP = ShellScript.of(DueComparisons.class, "drop-due.sh");
  private static final ShellScript FILTER =
      ShellScript.of(DueComparisons.class, "restore-filter.sh");

  /**
   * What an earlier run has left to do on a host.
   *
   * @param passed the health checks that passed before it
   * @param services as they were listed before its first change
   */
  public record Due(DriftTracker.Owner owner, SavedRun run, List<String> passed, String services) {
    public HostName host() {
      return owner.session().target().orElseThrow().host();
    }
  }

  private record Kept(DriftTracker.Owner owner, String directory) {}

  private final UndoRecorder undo;
  private final DriftTracker applied;
  private final Set<Kept> own = ConcurrentHashMap.newKeySet();
  private final Set<Kept> adopted = ConcurrentHashMap.newKeySet();
  private final Set<Kept> seen = ConcurrentHashMap.newKeySet();

  public DueComparisons(UndoRecorder undo, DriftTracker applied) {
    this.undo = undo;
    this.applied = applied;
  }

  /** Returns a command that prints the same list of services as another one, and also keeps it. */
  public Command keeping(DriftTracker.Owner owner, Command listing, Collection<String> passed) {
    Optional<SavedRun> run = undo.recorded();
    if (run.isEmpty()) {
      return listing;
    }
    String directory = run.get().directory(owner.session());
    own.add(new Kept(owner, directory));
    // The name in place of $0 keeps the script of the list out of -vv.
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", KEEP.text(), "list the services", directory));
    words.addAll(listing.words());
    Command keep =
        Command.of(words)
            .withEnvironment(listing.environment())
            .withInput(
                Bytes.ofLines(
                    List.of(
                        FORMAT,
                        run.get().header(),
                        run.get().details(),
                        String.join(" ", passed))));
    return listing.timeout().map(keep::withTimeout).orElse(keep);
  }

  /**
   * Returns what earlier runs of the project have left on some hosts, the latest first, and each
   * only once. It costs a request only if there is something.
   */
  public List<Due> find(Set<HostName> hosts, Consumer<Diagnostic> warn) {
    List<Due> found = new ArrayList<>();
    applied
        .due(hosts)
        .forEach((owner, names) ->
            names.stream()
                .filter(name ->
                    isOfProject(name, owner) && !name.startsWith(applied.author().run() + "."))
                .map(name -> new Kept(owner, name))
                .filter(seen::add)
                .forEach(kept -> read(kept, warn).ifPresent(found::add)));
    found.sort(Comparator.comparing((Due due) -> due.run().id()).reversed());
    return found;
  }

  private boolean isOfProject(String directory, DriftTracker.Owner owner) {
    return directory.matches("[0-9a-z][0-9a-z.-]*")
        && applied.checkout().identities().stream()
            .anyMatch(id -> directory.endsWith("." + id + SavedRun.hostSuffix(owner.session())));
  }

  private Optional<Due> read(Kept kept, Consumer<Diagnostic> warn) {
    String why = "It is damaged.";
    try {
      switch (kept.owner()
          .session()
          .queryNow(
              Cause.SERVICES,
              kept.owner().as(),
              Probe.output(READ.command(kept.directory()).unshared()))) {
        case Reading.Observed<String>(String text) -> {
          String[] parts = (text + "\n").split("\n", 5);
          if (text.isBlank()) {
            // Its run has ended meanwhile.
            return Optional.empty();
          }
          why = StoredFormat.adviceIfNewer("plumb_due", text).orElse(why);
          if (parts.length >= 4 && parts[0].equals(FORMAT)) {
            return Optional.of(
                new Due(
                    kept.owner(),
                    SavedRun.read(parts[1], parts[2]),
                    List.of(parts[3].split(" ")),
                    parts.length > 4 ? parts[4] : ""));
          }
        }
        case Reading.Unreadable<String>(String reason) -> why = reason;
      }
    } catch (IllegalArgumentException _) {
      // The warning follows.
    } catch (UnreachableException _) {
      return Optional.empty();
    }
    warn.accept(
        Diagnostic.warning(
            "Saved state unreadable",
            Place.NONE,
            "An unfinished run has left undo/%s/due in plumb's directory on %s. %s"
                .formatted(
                    kept.directory(), kept.owner().session().target().orElseThrow().host(), why)));
    return Optional.empty();
  }

  /** Makes it this run's job, unless its own run still holds the host or has ended meanwhile. */
  public Optional<Due> adopt(Due due, Consumer<Diagnostic> warn) {
    try {
      due.owner().session().lock(due.owner().as());
    } catch (HostLockedException.OutdatedProbesException _) {
      // This run has the lock now.
    }
    Kept kept = new Kept(due.owner(), due.run().directory(due.owner().session()));
    Optional<Due> still = read(kept, warn);
    still.ifPresent(_ -> adopted.add(kept));
    return still;
  }

  /** Returns the hosts that this run has begun to change. */
  public Set<HostName> hosts() {
    return own.stream().map(DueComparisons::host).collect(Collectors.toSet());
  }

  private static HostName host(Kept kept) {
    return kept.owner().session().target().orElseThrow().host();
  }

  /** Lets the end of the run remove what it has kept or adopted on the hosts that it has judged. */
  public void finish(Predicate<HostName> isJudged) {
    Stream.concat(own.stream(), adopted.stream())
        .filter(kept -> isJudged.test(host(kept)))
        .forEach(kept -> undo.endWith(kept.owner(), new Step.Run(DROP.command(kept.directory()))));
  }

  /** Takes over what a run has left on a host, because it is undone there. */
  public void withdraw(SavedRun run, DriftTracker.Owner owner) {
    adopted.add(new Kept(owner, run.directory(owner.session())));
  }

  /** Loads the packet filter that a host had before the run. Returns whether that differed. */
  public boolean restoreFilter(HostName host) {
    return run(FILTER, host).isPresent();
  }

  /** Returns whether the run has switched off the firewall of a host; empty if that is unknown. */
  public Optional<Boolean> isFirewallOff(HostName host) {
    return run(ShellScript.of(DueComparisons.class, "firewall-off.sh"), host)
        .map(text -> text.contains("off"));
  }

  /** Brings back ufw with its files, or else the mere rules. */
  public boolean restoreFirewall(HostName host) {
    return run(ShellScript.of(DueComparisons.class, "restore-ufw.sh"), host).isPresent()
        || restoreFilter(host);
  }

  /** Runs a script as each user who has kept something. Returns the output, if one succeeds. */
  private Optional<String> run(ShellScript script, HostName host) {
    List<String> outputs = new ArrayList<>();
    try {
      for (Kept kept : own) {
        if (host(kept).equals(host)
            && kept.owner()
                    .session()
                    .executeWithoutLock(
                        Cause.LOGIN_GUARD,
                        kept.owner().as(),
                        List.of(new Step.Run(script.command(kept.directory()).uninterrupted())))
                instanceof Exec.Exited ended
            && ended.succeeded()) {
          outputs.add(ended.out());
        }
      }
    } catch (UnreachableException _) {
      return Optional.empty();
    }
    return outputs.stream().reduce(String::concat);
  }

  /** Restarts dockerd if its rules have vanished. Returns whether they are back, if they had. */
  public Optional<Boolean> restoreDockerRules(HostName host) {
    return run(ShellScript.of(DueComparisons.class, "docker-rules.sh"), host)
        .filter(text -> !text.isBlank())
        .map(text -> text.contains("restarted"));
  }
}
