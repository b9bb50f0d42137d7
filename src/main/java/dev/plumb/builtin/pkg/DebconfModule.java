package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/** Sets the answer to a question that a package asks when it is installed. */
public final class DebconfModule implements TaskModule<DebconfModule.Spec, DebconfModule.State> {

  record Spec(
      @Arg(doc = "The package.", example = "tzdata", aliases = "pkg") String name,
      @Arg(
              doc = "The question.",
              example = "tzdata/Areas",
              aliases = {"selection", "setting"})
          String question,
      @Arg(doc = "The type of the answer.", example = "select") String vtype,
      @Arg(
              doc = "The answer; for the type multiselect also a list.",
              example = "Europe",
              aliases = "answer")
          Answer value,
      @Arg(doc = "Whether the question is asked again anyway.") boolean unseen) {

    Spec {
      if (!(name + question + vtype).matches("[\\w./+:-]+") || value.value().contains("\n")) {
        throw new IllegalArgumentException(
            "must have names without spaces and a value of one line");
      }
    }

    /** The answer as debconf stores it. */
    String answer() {
      boolean isTrue = value.value().matches("(?i)true|yes");
      boolean isFalse = value.value().matches("(?i)false|no");
      return vtype.equals("boolean") && (isTrue || isFalse)
          ? String.valueOf(isTrue)
          : value.value().strip();
    }
  }

  /** An answer as written; the choices of a list are joined as debconf stores them. */
  record Answer(String value) {
    public static Answer of(Value written) {
      return new Answer(
          written instanceof Value.Items choices
              ? String.join(", ", choices.list().stream().map(Value::toString).toList())
              : written.toString());
    }
  }

  /** The answer; empty without one. Its text is no part of any output if it is a password. */
  record State(Optional<String> answer) {
    @Override
    public String toString() {
      return answer.isPresent() ? "set" : "none";
    }
  }

  private static final String QUERY =
      """
      # debconf answer
      # debconf-show would need root, too, but lists passwords as "(password omitted)".
      a=$(debconf-communicate -fnoninteractive "$1" <<END
      GET $2
      END
      )
      # It ends with the number of its answer: 10 for an unknown question.
      [ "$a" ] || exit 2
      printf '%s\\n' "$a"
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "debconf",
        Spec.class,
        "Sets the answer to a question that a package asks when it is installed.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("debconf answer", spec.question()), true)
                .with("value", spec.value().value()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  /** A purge deletes the answers of a package. */
  @Override
  public Footprint footprint(Spec spec, State found) {
    return footprint(spec).needs(Resource.of(Resource.PACKAGE, spec.name()));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.of(
        AptSteps.whenUnlocked(Command.shell(QUERY, spec.name(), spec.question())),
        DebconfModule::parse);
  }

  /** debconf answers "0 VALUE", or "10 ... doesn't exist". */
  static Reading<State> parse(Exec.Exited answer) {
    String line = answer.out().stripTrailing();
    if (answer.succeeded() && (line.startsWith("0 ") || line.equals("0"))) {
      return Reading.of(new State(Optional.of(line.substring(Math.min(2, line.length())))));
    }
    return answer.succeeded() && line.startsWith("10 ")
        ? Reading.of(new State(Optional.empty()))
        : Reading.unreadable("debconf could not be asked: " + (line + answer.err()).strip());
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    String line =
        "%s %s %s %s\n".formatted(spec.name(), spec.question(), spec.vtype(), spec.answer());
    State wanted = new State(Optional.of(spec.answer()));
    return state.equals(wanted)
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    spec.question(),
                    state.answer().isPresent() ? "another answer" : "none",
                    "set",
                    new Step.Run(
                        AptSteps.whenUnlocked(
                            new CommandBuilder("debconf-set-selections")
                                .addIf(spec.unseen(), "-u")
                                .build()
                                .withInput(Bytes.utf8(line)))))),
            wanted);
  }
}
