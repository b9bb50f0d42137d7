package dev.plumb.engine.task;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.CallSteps;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.Interactive;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Serves the program of an {@link Interactive} module with the session and the variables of its
 * call.
 */
record Interaction(HostCall<?, ?> onHost, boolean isProbe) implements Interactive.Services {
  static <S extends Record, T> Reading<T> of(
      Interactive<S, T> module, HostCall<S, T> onHost, boolean isProbe) {
    return module.interact(onHost.call().spec(), isProbe, new Interaction(onHost, isProbe));
  }

  @Override
  public Exec run(Command command) {
    ModuleCall<?, ?> call = onHost.call();
    List<Step> steps = call.withEnvironment(List.of(new Step.Run(command)));
    if (!isProbe) {
      return onHost
          .session()
          .send(new Batch(call, CallSteps.withoutMarkers(steps), Batch.Group.NONE, List.of()))
          .ended()
          .getLast();
    }
    Probe<Exec> probe = Probe.of(((Step.Run) steps.getFirst()).command(), Reading::of);
    return switch (onHost.session().queryNow(Cause.ACTION, call.runAs(), probe)) {
      case Reading.Observed<Exec>(Exec ended) -> ended;
      case Reading.Unreadable<Exec>(String why) -> new Exec.Unread(Optional.empty(), why);
    };
  }

  @Override
  public Value variable(Value path) {
    try {
      return render("{{ [X] if X is defined else [] }}", path);
    } catch (BadInputException e) {
      if (render("{{ X is mapping }}", path).equals(Value.bool(true))) {
        return Value.nothing();
      }
      throw e;
    }
  }

  @Override
  public Value names(Value path) {
    return render("{{ X | list }}", path);
  }

  /** The keys are passed as data, because a host may have chosen them. */
  private Value render(String template, Value path) {
    ModuleCall<?, ?> call = onHost.call();
    Map<String, Value> local = new HashMap<>(call.loopVars());
    local.put("plumb_path", path);
    String variable =
        IntStream.range(0, ((Value.Items) path).list().size())
            .mapToObj(i -> "[plumb_path[" + i + "]]")
            .collect(Collectors.joining("", "vars", ""));
    String text = template.replace("X", variable);
    Place place =
        Place.of(new SourceText("the variables of a plugin", text).in(Language.JINJA2), 1, 1);
    return onHost
        .task()
        .context()
        .expressions()
        .render(
            new Value.Text(text, true, place), call.instance(), onHost.task().host().vars(), local);
  }

  @Override
  public boolean showsDiff() {
    return onHost.task().context().mode().diffs(onHost.call().instance());
  }

  @Override
  public Value.Entries keywords() {
    ModuleCall<?, ?> call = onHost.call();
    return Value.object(
        "name",
        onHost.task().context().expressions().name(call.instance(), onHost.task().host().vars()),
        "delegate_to",
        call.instance()
            .task()
            .inherited()
            .options()
            .delegateTo()
            .map(_ -> call.delegate().orElse(onHost.task().host().vars().host())));
  }

  @Override
  public Optional<Value> login() {
    ModuleCall<?, ?> call = onHost.call();
    return onHost
        .session()
        .target()
        .filter(
            _ -> call.instance().task().has(ModuleTrait.USES_OWN_HOST) && call.delegate().isEmpty())
        .map(target ->
            Value.object(
                "transport",
                target.kind().name().toLowerCase(Locale.ROOT),
                "address",
                target.address(),
                "port",
                target.login().port(),
                "remote_user",
                target.login().user(),
                "key",
                target.login().keys().stream().findFirst(),
                "password",
                target.login().password().map(Secret::reveal),
                "become_user",
                call.runAs().user().map(UserName::value)));
  }
}
