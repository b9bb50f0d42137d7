package dev.plumb.engine;

import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.FileText;
import dev.plumb.change.HostChange;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ConcurrentSteps;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Keeps a file of one line. Each kind of module does so with the same probe and the same step. */
public abstract class MarkModule {

  /** The name of the script that reads a file; the path follows it. */
  static final String READ = "read-mark";

  /** The name of the script that writes a file; the path and the line follow it. */
  static final String WRITE = "write-mark";

  /** How the file is written. */
  public enum Way {
    COMMAND,
    /** As {@code copy} does, so that a validator can know the content. */
    TRANSFER,
    /** By a command that runs whatever the probe finds. */
    ACTION
  }

  public record Spec(
      @Arg(doc = "The file.", example = "/a") RemotePath path,
      @Arg(doc = "Its line.", defaultValue = "marked") String line,
      @Arg(doc = "How to write it.", defaultValue = "command") Way by) {}

  private final Route route;

  private MarkModule(Route route) {
    this.route = route;
  }

  public static List<PlumbModule<?, ?>> kinds() {
    return List.of(new OnOneHost(), new OnEachHost(), new OnQuorum());
  }

  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(route.module(), Spec.class, "Keeps a line in a file.");
  }

  public Probe<String> probe(Spec spec) {
    return Probe.of(
        Command.of("sh", "-c", "[ ! -e \"$1\" ] || cat \"$1\"", READ, spec.path().value()),
        answer ->
            answer.succeeded()
                ? Reading.of(answer.out().strip())
                : Reading.unreadable(answer.err()));
  }

  public boolean hasInertProbe() {
    return true;
  }

  private static Change change(Spec spec, String found) {
    Content content = new Content.Inline(Bytes.utf8(spec.line() + "\n"));
    Step step =
        spec.by() == Way.TRANSFER
            ? Step.Write.of(spec.path(), content, Optional.of(FileMode.of("0644")))
            : ConcurrentSteps.run(
                Command.of(
                    "sh", "-c", "echo \"$2\" >\"$1\"", WRITE, spec.path().value(), spec.line()));
    return Change.of("content", found.isEmpty() ? "absent" : found, spec.line(), step)
        .withFileText(
            new FileText(spec.path(), Optional.of(new Content.Inline(Bytes.utf8(found))), content));
  }

  /** A task module. It sets the fact {@code mark} if it finds the line "fact". */
  public static final class OnOneHost extends MarkModule implements TaskModule<Spec, String> {
    public OnOneHost() {
      super(Route.OWN_TURN);
    }

    @Override
    public Plan<String> plan(Spec spec, String found) {
      List<Change> changes = List.of(change(spec, found));
      if (spec.by() == Way.ACTION) {
        return new Plan.Action<>(changes, Plan.CheckVerdict.CHANGES);
      }
      return found.equals(spec.line()) ? Plan.inSync() : Plan.of(changes, spec.line());
    }

    @Override
    public Footprint footprint(Spec spec) {
      return Footprint.NONE.writes(spec.path()).with(Footprint.Reach.NOTHING_ELSE);
    }

    @Override
    public Map<String, Value> facts(Spec spec, String found) {
      return found.equals("fact") ? Map.of("mark", Value.text("set")) : Map.of();
    }
  }

  /** A cluster module, which changes all hosts in one round. */
  public abstract static class Together extends MarkModule implements ClusterModule<Spec, String> {
    private Together(Route route) {
      super(route);
    }

    @Override
    public ClusterPlan<String> plan(Map<HostName, Spec> specs, Map<HostName, String> states) {
      return round(
          specs, states, (spec, found) -> spec.by() != Way.ACTION && !found.equals(spec.line()));
    }

    @Override
    public ClusterPlan<String> planActions(
        Map<HostName, Spec> specs, Map<HostName, String> states) {
      return round(specs, states, (spec, _) -> spec.by() == Way.ACTION);
    }

    private static ClusterPlan<String> round(
        Map<HostName, Spec> specs, Map<HostName, String> states, BiPredicate<Spec, String> isDue) {
      List<HostChange> changes = new ArrayList<>();
      Map<HostName, String> expected = new TreeMap<>(states);
      states.forEach((host, found) -> {
        Spec spec = Objects.requireNonNull(specs.get(host));
        if (isDue.test(spec, found)) {
          changes.add(new HostChange(host, change(spec, found)));
          expected.put(host, spec.line());
        }
      });
      return changes.isEmpty()
          ? new ClusterPlan.InSync<>()
          : new ClusterPlan.Needed<>(changes, expected);
    }

    @Override
    public int rounds(int hosts) {
      return hosts;
    }
  }

  public static final class OnEachHost extends Together implements IndependentHosts {
    public OnEachHost() {
      super(Route.INDEPENDENT_HOSTS);
    }
  }

  public static final class OnQuorum extends Together {
    public OnQuorum() {
      super(Route.QUORUM);
    }
  }
}
