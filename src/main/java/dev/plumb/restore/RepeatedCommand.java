package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A command that has only restarted a program, or that its author calls repeatable. An undo runs it
 * again.
 *
 * @param task describes the task that has run it
 * @param key identifies that task in other runs, if variables decide its command; else empty
 */
public record RepeatedCommand(String task, Command command, String key) {

  private static final String MODULE = "command";

  public UndoScope.Transition transition() {
    Thing again =
        new Thing(
            MODULE,
            UndoScope.REPEATED,
            task,
            "",
            List.of(
                Words.join(command.words()),
                command.folder().orElse(""),
                command.timeout().map(limit -> Long.toString(limit.toMillis())).orElse(""),
                key),
            Thing.PRESENT,
            Words.join(
                command.environment().entrySet().stream()
                    .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
                    .toList()));
    return new UndoScope.Transition(again, again.with(Thing.ABSENT, ""));
  }

  /** Returns the command of an item, if it has one that is not damaged. */
  public static Optional<RepeatedCommand> of(Restoration item) {
    if (!(item instanceof Restoration.OfThing(_, Thing thing)) || !thing.module().equals(MODULE)) {
      return Optional.empty();
    }
    try {
      List<String> pairs = Words.split(thing.detail());
      Map<String, String> environment = new TreeMap<>();
      for (int i = 0; i < pairs.size(); i += 2) {
        environment.put(pairs.get(i), pairs.get(i + 1));
      }
      List<String> address = thing.address();
      return Optional.of(
          new RepeatedCommand(
              thing.name(),
              new Command(
                  Words.split(address.get(0)),
                  false,
                  environment,
                  Optional.of(address.get(1)).filter(text -> !text.isEmpty()),
                  Bytes.EMPTY,
                  Optional.of(address.get(2))
                      .filter(text -> !text.isEmpty())
                      .map(text -> Duration.ofMillis(Long.parseLong(text)))),
              address.size() > 3 ? address.get(3) : ""));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  /** Returns the item of an undo that runs it. */
  public Restoration item() {
    return new Restoration.OfThing(transition().after(), transition().before());
  }

  Probe<Restorer.Found> probe() {
    Change run = Change.of("command", "run", "run again", new Step.Run(command));
    return Probe.constant(
        new Restorer.Found(
            transition().after(),
            new Plan.Action<>(List.of(run), Plan.CheckVerdict.CHANGES),
            new UndoScope(List.of(), List.of(transition()), true)));
  }
}
