package dev.plumb.builtin.firewall;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.lockout.ConfirmedChange;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Manages a service, port, source or rule in a zone of firewalld. */
public final class FirewalldModule
    implements TaskModule<FirewalldModule.Spec, FirewalldModule.State> {

  /** The wanted state; present and absent mean enabled and disabled. */
  enum Wanted {
    ENABLED,
    PRESENT,
    DISABLED,
    ABSENT
  }

  record Spec(
      @Arg(doc = "Whether it belongs to the zone.", example = "enabled") Wanted state,
      @Arg(doc = "The zone. Default: the host's default zone.", example = "internal")
          Optional<String> zone,
      @Arg(doc = "A service of firewalld.", example = "https") Optional<String> service,
      @Arg(doc = "A port or a range with its protocol.", example = "8080/tcp")
          Optional<String> port,
      @Arg(doc = "A source network.", example = "192.0.2.0/24") Optional<String> source,
      @Arg(doc = "An interface.", example = "eth1", aliases = "interface") Optional<String> iface,
      @Arg(
              doc = "A rule in firewalld's rich language.",
              example = "rule service name=ftp audit limit value=1/m accept")
          Optional<String> richRule,
      @Arg(doc = "Whether to change the permanent configuration.") boolean permanent,
      @Arg(doc = "Whether to change the running firewall. Default: if not permanent.")
          boolean immediate) {

    Spec {
      if (Stream.of(service, port, source, iface, richRule).filter(Optional::isPresent).count()
          != 1) {
        throw new IllegalArgumentException(
            "must have exactly one of \"service\", \"port\", \"source\", \"interface\" and"
                + " \"rich_rule\"");
      }
      immediate |= !permanent;
    }

    boolean enabled() {
      return state == Wanted.ENABLED || state == Wanted.PRESENT;
    }

    /** The command for {@code add}, {@code remove} or {@code query}. */
    Command command(String verb, boolean inPermanent) {
      CommandBuilder command = new CommandBuilder("firewall-cmd").addIf(inPermanent, "--permanent");
      zone.ifPresent(name -> command.add("--zone=" + name));
      service.ifPresent(name -> command.add("--" + verb + "-service=" + name));
      port.ifPresent(name -> command.add("--" + verb + "-port=" + name));
      source.ifPresent(name -> command.add("--" + verb + "-source=" + name));
      iface.ifPresent(name -> command.add("--" + verb + "-interface=" + name));
      richRule.ifPresent(name -> command.add("--" + verb + "-rich-rule=" + name));
      return command.build();
    }
  }

  record State(boolean running, boolean permanent) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "firewalld", Spec.class, "Manages a service, port, source or rule in a zone of firewalld.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "firewalld setting",
                        List.of(
                            spec.zone(),
                            spec.service(),
                            spec.port(),
                            spec.source(),
                            spec.iface(),
                            spec.richRule())),
                    spec.state() == Wanted.ENABLED || spec.state() == Wanted.PRESENT)
                .with("permanent", spec.permanent())
                .with("immediate", spec.immediate()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return ConfirmedChange.afterTrial(
        Probe.combine(
            spec.immediate() ? query(spec, false) : Probe.constant(spec.enabled()),
            spec.permanent() ? query(spec, true) : Probe.constant(spec.enabled()),
            State::new));
  }

  /** firewall-cmd answers "yes" with status 0 and "no" with status 1. */
  private static Probe<Boolean> query(Spec spec, boolean permanent) {
    return Probe.of(spec.command("query", permanent), FirewalldModule::parse);
  }

  static Reading<Boolean> parse(Exec.Exited answer) {
    // A warning about the zone may precede it.
    String word = answer.out().strip().replaceFirst("(?s).*\n", "");
    return word.equals("yes") || word.equals("no")
        ? Reading.of(word.equals("yes"))
        : Reading.unreadable(
            "firewalld could not be asked: " + (answer.out() + answer.err()).strip());
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    String verb = spec.enabled() ? "add" : "remove";
    List<Change> changes = new ArrayList<>();
    if (state.running() != spec.enabled()) {
      Command change = spec.command(verb, false);
      // Only a further service or port cannot block plumb itself.
      List<Step> steps =
          spec.enabled() && (spec.service().isPresent() || spec.port().isPresent())
              ? List.of(new Step.Run(change))
              : ConfirmedChange.steps(
                  Command.of("true"),
                  change,
                  spec.command(spec.enabled() ? "remove" : "add", false),
                  Duration.ofSeconds(30));
      changes.add(change("running", state.running(), spec.enabled(), steps));
    }
    if (state.permanent() != spec.enabled()) {
      changes.add(
          change(
              "permanent",
              state.permanent(),
              spec.enabled(),
              List.of(new Step.Run(spec.command(verb, true)))));
    }
    return Plan.of(changes, new State(spec.enabled(), spec.enabled()));
  }

  private static Change change(String name, boolean before, boolean after, List<Step> steps) {
    return Change.of(
        name,
        before ? "enabled" : "disabled",
        after ? "enabled" : "disabled",
        steps.toArray(Step[]::new));
  }
}
