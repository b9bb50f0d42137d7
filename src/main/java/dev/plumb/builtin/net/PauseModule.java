package dev.plumb.builtin.net;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.module.internal.TimedResult;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Waits for a time, or for an answer of the person who runs plumb. */
public final class PauseModule
    implements TaskModule<PauseModule.Spec, PauseModule.None>,
        TimedResult<PauseModule.Spec>,
        ChangesNothing {

  record Spec(
      @Arg(doc = "The time to wait, in seconds.", example = "10") Optional<Duration> seconds,
      @Arg(doc = "The time to wait, in minutes.", example = "2") Optional<Integer> minutes,
      @Arg(
              doc =
                  "The question to ask, once for all hosts. The registered variable has the answer"
                      + " as \"user_input\". An apply needs a terminal for it. With a time, the"
                      + " question is not asked. Default without a time: Press Enter to continue.",
              example = "Delete the old release? (yes/no)")
          Optional<String> prompt,
      @Arg(
              doc = "Whether the answer is visible. A hidden one is masked in all output.",
              defaultValue = "true")
          boolean echo) {

    Spec {
      if (seconds.isPresent() && minutes.isPresent()) {
        throw new IllegalArgumentException("must have \"seconds\" or \"minutes\", not both");
      }
    }

    Optional<Duration> time() {
      return seconds.or(() -> minutes.map(m -> Duration.ofMinutes(m)));
    }
  }

  /** Nothing is probed. */
  enum None {
    NOTHING
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "pause",
        Spec.class,
        "Waits for a time, or for an answer of the person who runs plumb. A check does neither.");
  }

  @Override
  public Set<ModuleTrait> traits(Value args) {
    boolean waits =
        args instanceof Value.Entries given
            ? given.get("seconds").isPresent() || given.get("minutes").isPresent()
            : args.toString().matches("(?s).*\\b(seconds|minutes)=.*");
    return waits ? Set.of() : Set.of(ModuleTrait.ASKS_USER);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Probe<None> probe(Spec spec) {
    return Probe.constant(None.NOTHING);
  }

  @Override
  public Plan<None> plan(Spec spec, None state) {
    return spec.time()
        .<Plan<None>>map(time ->
            new Plan.Waiting<>(
                new Step.Await(
                    Command.of("true"), time.plusSeconds(30), Duration.ofSeconds(1), time),
                Diagnostic.error(
                    "Pause was interrupted", "The host did not answer after the pause."),
                true))
        .orElseGet(() ->
            new Plan.Waiting<>(
                new Step.Ask(spec.prompt().orElse("Press Enter to continue"), !spec.echo()),
                Diagnostic.error("not asked in a check", "The question was not answered."),
                true));
  }

  @Override
  public Map<String, Value> result(Spec spec, None state, List<Exec> ran) {
    String answer =
        spec.time().isEmpty() && !ran.isEmpty() && ran.getFirst() instanceof Exec.Exited typed
            ? typed.out()
            : "";
    return Map.of("user_input", Value.text(answer), "echo", Value.bool(spec.echo()));
  }

  @Override
  public Map<String, Value> times(Spec spec, Map<String, Value> result, Span span) {
    if (!result.containsKey("user_input")) {
      return Map.of();
    }
    boolean inSeconds = spec.seconds().isPresent();
    double time = Math.round(span.taken().toMillis() / (inSeconds ? 10.0 : 600.0)) / 100.0;
    return Value.object(
            "start",
            Span.text(span.start()),
            "stop",
            Span.text(span.end()),
            "delta",
            Value.number(span.taken().toSeconds()),
            "stdout",
            "Paused for " + time + (inSeconds ? " seconds" : " minutes"))
        .map();
  }
}
