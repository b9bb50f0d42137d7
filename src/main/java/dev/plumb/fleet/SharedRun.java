package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.FleetMember;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the broker has of a run, so that another submission can continue it: the plan, and for each
 * segment the units into which the first submission that reached it divided its hosts. Each of
 * these decisions is made once, so all submissions of a run do the same.
 */
final class SharedRun {

  /** The user's file with the keys of submitters whose runs this user continues. */
  private static final String SUBMITTERS = "fleet.submitters";

  /** A part of a segment's hosts, all of one zone. */
  record Part(String zone, List<HostName> hosts) {}

  private final Bus bus;
  private final SealedUnit plan;

  /** For each segment that was begun, its units by their numbers. */
  private final List<SortedMap<Integer, Part>> segments = new ArrayList<>();

  private int units;

  private SharedRun(Bus bus, SealedUnit plan) {
    this.bus = bus;
    this.plan = plan;
  }

  /**
   * Begins a run.
   *
   * @param plan all its plays as one unit
   * @param member describes the submitter to people
   */
  static SharedRun create(
      Bus bus, SealedUnit plan, FleetKey submitter, FleetMember member, String command) {
    byte[] body = plan.body();
    Value.Entries entry =
        Value.object(
            "name", member.name(),
            "version", member.version(),
            "command", command,
            "submitter", submitter.publicKey(),
            "signature", submitter.sign(body),
            "body", new String(body, StandardCharsets.UTF_8));
    bus.ask(() -> bus.runs().put(plan.unit().run(), utf8(JsonWriter.write(entry))));
    return new SharedRun(bus, plan);
  }

  /**
   * Reads a run that has not ended.
   *
   * @throws BadInputException if it does not exist, or this user may not continue it
   */
  static SharedRun find(Bus bus, FleetMember member, String run) {
    Value.Entries entry =
        bus.find(bus.runs(), run)
            .flatMap(SignOfLife::read)
            .orElseThrow(() -> refused(run, "It has ended, or never began."));
    byte[] body = utf8(text(entry, "body"));
    List<String> trusted =
        Stream.of("fleet.key.pub", SUBMITTERS)
            .flatMap(file -> FleetKey.listed(member.file(file)).stream())
            .toList();
    String submitter = text(entry, "submitter");
    if (!FleetKey.isSigned(body, submitter, text(entry, "signature"), trusted)) {
      throw refused(
          run,
          "You would sign its tasks, but the key of its submitter is not in the file %s. If you trust %s, add it:\n    %s"
              .formatted(member.file(SUBMITTERS), text(entry, "name"), submitter));
    }
    SharedRun found =
        new SharedRun(
            bus,
            SealedUnit.decrypt(
                body, FleetKey.at(member.file(Worker.KEY), FleetKey.DECRYPTS, member.name())));
    if (!found.plan.unit().run().equals(run)) {
      throw refused(run, "The broker has another run under its name.");
    }
    if (found.plan.unit().expires().isBefore(InstantSource.system().instant())) {
      throw refused(run, "It began too long ago.");
    }
    return found;
  }

  static BadInputException refused(String run, String why) {
    return new BadInputException(
        "Run cannot be continued", "The run %s cannot be continued. %s".formatted(run, why));
  }

  private static String text(Value.Entries entry, String field) {
    return entry.get(field).map(Value::toString).orElse("");
  }

  private static byte[] utf8(String text) {
    return Bytes.utf8(text).toArray();
  }

  private String entry(int segment) {
    return plan.unit().run() + "." + segment;
  }

  /** Reads what lost submissions have begun. */
  void readSegments() {
    Optional<byte[]> next = segment(0);
    while (next.isPresent()) {
      add(
          plan.key()
              .decrypt(next.get(), entry(segments.size()))
              .flatMap(json -> JsonReader.readObject(new String(json, StandardCharsets.UTF_8)))
              .flatMap(object -> object.get("parts"))
              .map(parts -> ((Value.Items) parts).list().stream().map(SharedRun::part).toList())
              .orElseThrow(() -> refused(plan.unit().run(), "The broker has damaged it.")));
      next = segment(segments.size());
    }
  }

  private Optional<byte[]> segment(int number) {
    return bus.find(bus.runs(), entry(number))
        .flatMap(found -> Optional.ofNullable(found.getValue()));
  }

  private static Part part(Value value) {
    Value.Entries fields = (Value.Entries) value;
    return new Part(
        text(fields, "zone"),
        ((Value.Items) fields.get("hosts").orElseThrow())
            .list().stream().map(host -> new HostName(host.toString())).toList());
  }

  private void add(List<Part> parts) {
    SortedMap<Integer, Part> numbered = new TreeMap<>();
    parts.forEach(part -> numbered.put(units++, part));
    segments.add(numbered);
  }

  /** Returns all plays as one unit. */
  SealedUnit plan() {
    return plan;
  }

  /** Returns for each segment that was begun its units, by their numbers. */
  List<SortedMap<Integer, Part>> segments() {
    return segments;
  }

  /**
   * Begins the next segment.
   *
   * @throws Bus.RefusedRequestException if another submission has begun it
   */
  void begin(List<Part> parts) {
    Value json =
        Value.object(
            "parts",
            parts.stream()
                .map(part ->
                    Value.object(
                        "zone",
                        part.zone(),
                        "hosts",
                        part.hosts().stream().map(HostName::value).toList()))
                .toList());
    String entry = entry(segments.size());
    byte[] encrypted = plan.key().encrypt(utf8(JsonWriter.write(json)), entry);
    try {
      bus.ask(() -> bus.runs().create(entry, encrypted));
    } catch (Bus.RefusedRequestException e) {
      // The request may have been repeated after it succeeded.
      if (segment(segments.size()).filter(found -> Arrays.equals(found, encrypted)).isEmpty()) {
        throw e;
      }
    }
    add(parts);
  }

  /** Ends the run for all workers. */
  void end() {
    end(bus, plan.unit().run());
    bus.ask(() -> bus.bundles().delete(plan.unit().run()));
  }

  /** Ends a run for all workers. */
  static void end(Bus bus, String run) {
    bus.ask(() -> {
      bus.runs().delete(run);
      return true;
    });
  }
}
