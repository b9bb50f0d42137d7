package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.vars.KeptValues;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The time and the random values of a plan. The file has no random value and no seed: they are
 * keyed digests of a public number, so only the plan's key gives them. Thread-safe.
 */
final class PlanValues implements KeptValues {

  /** A call of date that reads no file. */
  private static final Pattern DATE =
      Pattern.compile(
          "\\s*(TZ=\\S+\\s+)?(/usr)?(/bin/)?date(?!.*\\s(-u?[rf]|--(ref|f)))(\\s[^;&|`$<>\n]*)?\\s*");

  private static final String NOW = "the time";

  private final PlanKey key;
  private final String nonce;
  private final Instant time;
  private final Map<String, Value> hostTimes = new ConcurrentSkipListMap<>();

  /** The outputs of date, by the digests of their commands. */
  private final Map<String, Value> dates = new ConcurrentSkipListMap<>();

  private final ClockUses uses = new ClockUses();
  private Predicate<String> isStopped = _ -> true;
  private volatile boolean hasRunPrograms;

  private PlanValues(PlanKey key, String nonce, Instant time) {
    this.key = key;
    this.nonce = nonce;
    this.time = time;
  }

  static PlanValues fresh(PlanKey key) {
    return new PlanValues(key, UUID.randomUUID().toString(), Instant.now());
  }

  /** Reads what {@link #stored} has returned. */
  static PlanValues read(Value.Entries stored, PlanKey key) {
    PlanValues values =
        new PlanValues(
            key,
            stored.get("nonce").orElseThrow().toString(),
            Instant.parse(stored.get("time").orElseThrow().toString()));
    values.hostTimes.putAll(((Value.Entries) stored.get("hosts").orElseThrow()).map());
    values.dates.putAll(((Value.Entries) stored.get("dates").orElseThrow()).map());
    return values;
  }

  Value.Entries stored() {
    return Value.map(
        new TreeMap<>(
            Map.of(
                "nonce", Value.text(nonce),
                "time", Value.text(time.toString()),
                "hosts", Value.map(hostTimes),
                "dates", Value.map(dates))));
  }

  /** Returns the same random values with the present time. */
  PlanValues atPresent() {
    return new PlanValues(key, nonce, Instant.now());
  }

  /** Returns whether a template has run a program whose result the plan does not keep. */
  boolean hasRunPrograms() {
    return hasRunPrograms;
  }

  ClockUses uses() {
    return uses;
  }

  /** Returns the values for the apply, in which each clock runs that no known call depends on. */
  PlanValues forApply() {
    PlanValues values = read(stored(), key);
    values.isStopped = uses.ofKnownCalls()::contains;
    return values;
  }

  @Override
  public Optional<Instant> time(Place task) {
    return isKept(task, NOW) ? Optional.of(time) : Optional.empty();
  }

  private boolean isKept(Place task, String clock) {
    uses.addClock(task, clock);
    return isStopped.test(clock);
  }

  @Override
  public void noteVariable(Place task, String name) {
    uses.addVariable(task, name);
  }

  @Override
  public Value timeOf(HostName host, Value gathered) {
    return hostTimes.computeIfAbsent(host.value(), _ -> gathered);
  }

  @Override
  public RandomGenerator random(String purpose) {
    // No other digest of a plan is of a text with this beginning.
    String seed = key.digest("\0random " + nonce + " " + purpose);
    AtomicLong count = new AtomicLong();
    return () ->
        HexFormat.fromHexDigitsToLong(
            key.digest("\0random " + seed + count.getAndIncrement()), 0, 16);
  }

  @Override
  public String output(Place task, String command, Supplier<String> run) {
    if (DATE.matcher(command).matches()) {
      return isKept(task, "the output of " + command)
          ? dates.computeIfAbsent(key.digest(command), _ -> Value.text(run.get())).toString()
          : run.get();
    }
    hasRunPrograms = true;
    return run.get();
  }

  @Override
  public void notePlugin() {
    hasRunPrograms = true;
  }
}
