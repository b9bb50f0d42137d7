package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.fleet.SharedRun.Part;
import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.fleet.result.MergedEvents;
import dev.plumb.fleet.result.RunTotals;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import io.nats.client.api.ObjectMeta;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A run whose units the workers of a fleet take. A run has one submission at a time; if its process
 * is lost, another one can continue the run.
 */
public final class Submission implements AutoCloseable {

  private static final int BUNDLE_PIECE = 128 * 1024;

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  private final Project project;
  private final String run;
  private final String url;
  private final Bus bus;
  private final List<Segment> segments;
  private final SharedRun shared;
  private final UnitSender sender;
  private final SignOfLife presence;
  private final Answers answers;

  /** The number of segments that lost submissions began. */
  private final int begunBefore;

  private final RunTotals totals;
  private final AtomicInteger interrupts = new AtomicInteger();
  private volatile Optional<String> canceller = Optional.empty();

  private Submission(
      Bus bus,
      FleetMember member,
      Project project,
      List<Segment> segments,
      FleetKey key,
      SharedRun shared) {
    this.bus = bus;
    this.project = project;
    this.segments = segments;
    this.totals = new RunTotals(project.hosts());
    this.url = member.url();
    this.shared = shared;
    this.sender = new UnitSender(bus, project, shared.plan(), key);
    this.run = shared.plan().unit().run();
    this.presence =
        new SignOfLife(
            bus,
            SignOfLife.ofRun(run),
            member,
            Map.of(
                "command", Value.text(project.command()),
                "part", Value.number(1),
                "parts", Value.number(segments.size()),
                "hosts", Value.number(0),
                "ended", Value.number(0)));
    // From here on, no other submission can add to them.
    shared.readSegments();
    this.begunBefore = shared.segments().size();
    bus.onCommand(cancelSubject(run), this::cancel);
    this.answers = new Answers(bus, run, shared.plan().key());
  }

  /**
   * Sends the project's files to the broker.
   *
   * @param run identifies the run
   * @throws BadInputException if the fleet cannot run the playbooks
   */
  public static Submission create(FleetMember member, Project project, String run) {
    Bundle files = project.bundle();
    List<Segment> segments = project.segments();
    FleetKey key = member.submitterKey();
    RunKey runKey = RunKey.create();
    Bus bus = Broker.connect(member);
    try {
      Recipients workers = Recipients.of(bus, member);
      segments.forEach(segment -> workers.require(segment, project));
      SealedUnit plan =
          new SealedUnit(project.plan(run, member.version()), runKey, workers.keys(runKey));
      byte[] encrypted = runKey.encrypt(files.archive().toArray(), "bundle");
      ObjectMeta object = ObjectMeta.builder(run).chunkSize(bus.pieceSize(BUNDLE_PIECE)).build();
      bus.ask(() -> bus.bundles().put(object, new ByteArrayInputStream(encrypted)));
      SharedRun shared = SharedRun.create(bus, plan, key, member, project.command());
      return new Submission(bus, member, project, segments, key, shared);
    } catch (Bus.RefusedRequestException e) {
      bus.close();
      throw new BadInputException("Broker refuses the run", e.explain("the project's files"));
    } catch (BadInputException | BrokerLostException e) {
      bus.close();
      throw e;
    }
  }

  /**
   * Continues a run that lost its submission.
   *
   * @param project the run's own, from {@link LostRun}
   * @throws BadInputException if the run ended, or another process continues it
   */
  public static Submission resume(FleetMember member, Project project, String run) {
    List<Segment> segments = project.segments();
    FleetKey key = member.submitterKey();
    Bus bus = Broker.connect(member);
    try {
      return new Submission(bus, member, project, segments, key, SharedRun.find(bus, member, run));
    } catch (Bus.RefusedRequestException _) {
      bus.close();
      throw SharedRun.refused(run, "Another process waits for its end.");
    } catch (BadInputException | BrokerLostException e) {
      bus.close();
      throw e;
    }
  }

  /** Returns where a submission is asked to end its run. */
  static String cancelSubject(String run) {
    return "plumb.cancel." + run;
  }

  private void cancel(String who) {
    canceller = Optional.of(who);
    interrupt();
  }

  /**
   * Runs all plays, or those before an interruption.
   *
   * @param note takes lines for people
   * @return the last event, which is not published
   */
  public Event.RunEnded run(EventSink out, Consumer<String> note) {
    long began = System.nanoTime();

    MergedEvents events = new MergedEvents(out, this::hostsOfDividedPlay);
    for (int i = 0; i < segments.size() && interrupts.get() == 0; i++) {
      presence.describe("part", Value.number(i + 1));
      int last = segments.get(i).end() - 1;
      boolean hadFailed = totals.hasFailedHost(last);
      run(i, events, out, note);
      if (totals.stopAfter(last, hadFailed)) {
        break;
      }
    }
    events.end(!project.words().getFirst().equals("check"));
    canceller.ifPresent(who ->
        out.accept(
            new Event.Warned(
                Diagnostic.warning("Run cancelled", Place.NONE, "Cancelled by " + who + "."))));
    return totals.end(Duration.ofNanos(System.nanoTime() - began), interrupts.get() > 0);
  }

  private static List<HostName> hostsOf(SortedMap<Integer, Part> units) {
    return units.values().stream().flatMap(part -> part.hosts().stream()).toList();
  }

  private Optional<List<HostName>> hostsOfDividedPlay(int unit) {
    for (int i = 0; i < shared.segments().size(); i++) {
      SortedMap<Integer, Part> units = shared.segments().get(i);
      if (units.containsKey(unit) && segments.get(i).undivided().isEmpty()) {
        return Optional.of(hostsOf(units));
      }
    }
    return Optional.empty();
  }

  private void run(int number, MergedEvents events, EventSink out, Consumer<String> note) {
    Segment segment = segments.get(number);
    List<HostName> left =
        number < begunBefore
            ? hostsOf(shared.segments().get(number))
            : project.hosts(segment).stream().filter(totals::isActive).toList();
    segment
        .undivided()
        .filter(_ -> left.size() > 1)
        .ifPresent(reason -> note.accept("One worker runs all hosts, because " + reason + "."));
    // Until the hosts are divided, no unit has them.
    SortedMap<Integer, Part> units = new TreeMap<>(Map.of(-1, new Part("", left)));
    Diagnostic lost;
    try {
      requirePresence();
      if (number >= begunBefore) {
        shared.begin(sender.divide(segment, left));
      }
      units = shared.segments().get(number);
      await(number, events, units);
      lost = withoutResult("No worker finished their tasks.", "Run plumb again.");
    } catch (Bus.RefusedRequestException e) {
      lost =
          e.isConflict()
              ? resumable()
              : withoutResult(e.explain("a part of the run"), "Then run plumb again.");
    } catch (BrokerLostException _) {
      lost = resumable();
    }
    if (interrupts.get() == 0
        && !left.isEmpty()
        && !events.ended().keySet().containsAll(units.keySet())) {
      out.accept(new Event.Warned(lost));
    }
    units.forEach((unit, part) ->
        totals.add(
            part.hosts(), Optional.ofNullable(events.ended().get(unit)), interrupts.get() > 0));
  }

  private Diagnostic resumable() {
    return withoutResult(
        bus.silence() + ".",
        "Continue the run:\n    plumb fleet resume %s --fleet %s".formatted(run, url));
  }

  private void requirePresence() {
    if (interrupts.get() == 0 && presence.isLost()) {
      throw new BrokerLostException(new IOException("the connection was lost"));
    }
  }

  private static Diagnostic withoutResult(String why, String advice) {
    return Diagnostic.error(
        "Hosts without a result",
        Place.NONE,
        "%s What was done on the hosts shown as unreachable is unknown. %s".formatted(why, advice));
  }

  /** Waits until each unit has ended, or its zone has no worker any more. */
  private void await(int number, MergedEvents events, SortedMap<Integer, Part> units) {
    SortedMap<Integer, Part> open = new TreeMap<>(units);
    open.keySet().removeAll(events.ended().keySet());
    while (number < begunBefore && !open.isEmpty() && !answers.isComplete()) {
      answers.addTo(events);
      open.keySet().removeAll(events.ended().keySet());
    }
    if (number < begunBefore - 1) {
      // The lost submission has given up the others.
      return;
    }
    open.forEach((unit, part) -> sender.send(segments.get(number), unit, part));
    int all = hostsOf(units).size();
    presence.describe("hosts", Value.number(all));
    Map<String, Long> seen = new HashMap<>();
    long looked = 0;
    while (!open.isEmpty() && interrupts.get() < 2) {
      presence.describe("ended", Value.number(all - hostsOf(open).size()));
      requirePresence();
      answers.addTo(events);
      open.keySet().removeAll(events.ended().keySet());
      if (System.nanoTime() - looked > BETWEEN_LOOKS.toNanos()) {
        looked = System.nanoTime();
        giveUp(open, seen);
      }
    }
  }

  /**
   * Removes the units of zones that have had no worker for too long.
   *
   * @param seen when each zone had a worker, in nanoseconds
   */
  private void giveUp(SortedMap<Integer, Part> open, Map<String, Long> seen) {
    long now = System.nanoTime();
    for (String zone : open.values().stream().map(Part::zone).distinct().toList()) {
      long last = seen.getOrDefault(zone, now);
      if (bus.hasWorker(zone)) {
        last = now;
      } else if (now - last > bus.patience().toNanos()) {
        open.values().removeIf(part -> part.zone().equals(zone));
        bus.withdrawUnits(zone, run);
      }
      seen.put(zone, last);
    }
  }

  /**
   * Stops the workers, which then report what they did; called again, does not wait for that. Any
   * thread may call it.
   */
  public void interrupt() {
    interrupts.incrementAndGet();
    end();
  }

  /** Ends the run for all workers, unless another submission may continue it. */
  private void end() {
    if (!presence.isLost()) {
      try {
        shared.end();
      } catch (BrokerLostException _) {
        // Then the run can be continued or cancelled.
      }
    }
    presence.close();
  }

  @Override
  public void close() {
    end();
    bus.close();
  }
}
