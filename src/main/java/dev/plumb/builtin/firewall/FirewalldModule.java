package dev.plumb.builtin.firewall;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.lockout.ConfirmedChange;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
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
          boolean immediate,
      @Arg(doc = "A protocol.", example = "ospf") Optional<String> protocol,
      @Arg(doc = "A type of ICMP to block.", example = "echo-request") Optional<String> icmpBlock,
      @Arg(doc = "Whether the zone accepts only the types of ICMP that it lists.", example = "true")
          Optional<Boolean> icmpBlockInversion,
      @Arg(doc = "Whether the zone masquerades.", example = "true") Optional<Boolean> masquerade,
      @Arg(
              doc = "Whether the zone forwards between its own interfaces and sources.",
              example = "true")
          Optional<Boolean> forward,
      @Arg(
              doc = "A forwarded port: one mapping with port, proto, toport and perhaps toaddr.",
              example = "[{port: 80, proto: tcp, toport: 8080}]")
          List<ForwardedPort> portForward,
      @Arg(
              doc = "The target of the zone: default, ACCEPT, DROP or %%REJECT%%. Only permanent.",
              example = "DROP")
          Optional<String> target,
      @Arg(
              doc = "The time after which the running firewall drops the setting; 0 means never.",
              example = "600")
          Optional<Duration> timeout,
      @Arg(
              doc =
                  "Whether only the permanent configuration is changed while firewalld does not run. In Ansible content, a task that is only permanent needs no daemon.")
          boolean offline,
      Language language)
      implements StatesEffects {

    Spec {
      zone = zone.filter(name -> !name.isEmpty());
      long settings =
          portForward.size()
              + Stream.of(
                      service,
                      port,
                      source,
                      iface,
                      richRule,
                      protocol,
                      icmpBlock,
                      icmpBlockInversion,
                      masquerade,
                      forward,
                      target)
                  .filter(Optional::isPresent)
                  .count();
      if (settings > 1 || (settings == 0 && zone.isEmpty())) {
        throw new IllegalArgumentException(
            "must have one setting, such as \"service\" or \"port\", or only a \"zone\"");
      }
      if ((settings == 0 || target.isPresent() || offline) && !permanent) {
        throw new IllegalArgumentException(
            "must have \"permanent: true\" for a zone, its \"target\", and \"offline\"");
      }
      immediate = (immediate || !permanent) && settings > 0 && target.isEmpty();
      offline |= AnsibleRule.FIREWALLD_WORKS_OFFLINE.appliesTo(language) && !immediate;
    }

    /** A switch that is false turns the state around. */
    boolean enabled() {
      return (state == Wanted.ENABLED || state == Wanted.PRESENT)
          == icmpBlockInversion.or(() -> masquerade).or(() -> forward).orElse(true);
    }

    /** Returns what follows {@code --add-}; nothing for a zone and its target. */
    Optional<String> setting() {
      return Stream.of(
              service.map("service="::concat),
              port.map("port="::concat),
              source.map("source="::concat),
              iface.map("interface="::concat),
              richRule.map("rich-rule="::concat),
              protocol.map("protocol="::concat),
              icmpBlock.map("icmp-block="::concat),
              icmpBlockInversion.map(_ -> "icmp-block-inversion"),
              masquerade.map(_ -> "masquerade"),
              forward.map(_ -> "forward"),
              portForward.stream().findFirst().map(forwarded -> "forward-port=" + forwarded))
          .flatMap(Optional::stream)
          .findFirst();
    }

    /** The command for {@code add}, {@code remove} or {@code query}. */
    Command command(String verb, boolean inPermanent) {
      List<String> words = new ArrayList<>(inPermanent ? List.of("--permanent") : List.of());
      boolean adds = verb.equals("add");
      if (setting().isEmpty() && target.isEmpty()) {
        words.add(
            verb.equals("query")
                ? "--get-zones"
                : (adds ? "--new-zone=" : "--delete-zone=") + zone.orElseThrow());
      } else {
        zone.ifPresent(name -> words.add("--zone=" + name));
        words.add(
            target
                .map(name ->
                    verb.equals("query")
                        ? "--get-target"
                        : "--set-target=" + (adds ? name : "default"))
                .orElseGet(() ->
                    "--"
                        + (adds && iface.isPresent() ? "change" : verb)
                        + "-"
                        + setting().orElseThrow()));
        timeout
            .filter(time -> adds && !inPermanent && time.isPositive())
            .ifPresent(time -> words.add("--timeout=" + time.toSeconds()));
      }
      String[] options = words.toArray(String[]::new);
      return offline
          ? Command.shell(PERHAPS_OFFLINE, options)
          : new CommandBuilder("firewall-cmd").add(options).build();
    }

    /** Returns the steps of a provisional change of the running firewall. */
    List<Step> provisional(Command change) {
      boolean moves = enabled() && iface.isPresent();
      return ConfirmedChange.steps(
          moves ? Command.shell(SAVE_ZONE, iface.orElseThrow()) : Command.of("true"),
          change,
          moves
              ? Command.shell(RESTORE_ZONE, iface.orElseThrow())
              : command(enabled() ? "remove" : "add", false),
          Duration.ofSeconds(30));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      String inZone = zone.map(" in the zone "::concat).orElse("");
      if (!enabled()) {
        effects.add(
            HostEffect.Kind.REMOVE,
            "the firewall's "
                + setting()
                    .or(() -> target.map("target "::concat))
                    .map(what -> what.replaceFirst("=", " ") + inZone)
                    .orElse("zone " + zone.orElse("")));
      } else if (target.equals(Optional.of("ACCEPT"))) {
        effects.add(HostEffect.Kind.OPEN, "all ports" + inZone);
      } else if (service.isPresent()
          || port.isPresent()
          || protocol.isPresent()
          || !portForward.isEmpty()
          || richRule.filter(rule -> List.of(rule.split("\\s+")).contains("accept")).isPresent()
          || zone.equals(Optional.of("trusted"))) {
        setting()
            .ifPresent(
                what -> effects.add(HostEffect.Kind.OPEN, what.replaceFirst("=", " ") + inZone));
      }
    }
  }

  /** A port that the firewall forwards. */
  record ForwardedPort(
      @Arg(doc = "The port or range.", example = "80") String port,
      @Arg(doc = "tcp or udp.", example = "tcp") String proto,
      @Arg(doc = "The new port.", example = "8080") String toport,
      @Arg(doc = "The new address.", example = "192.0.2.8") Optional<String> toaddr) {

    @Override
    public String toString() {
      return "port=%s:proto=%s:toport=%s%s"
          .formatted(port, proto, toport, toaddr.map(":toaddr="::concat).orElse(""));
    }
  }

  // An interface leaves its former zone. Status 2 means that it has none.
  private static final String SAVE_ZONE =
      "firewall-cmd --get-zone-of-interface=\"$1\" || [ $? = 2 ]";
  private static final String RESTORE_ZONE =
      "if read -r zone; then firewall-cmd --zone=\"$zone\" --change-interface=\"$1\"; else firewall-cmd --remove-interface=\"$1\"; fi";

  /** Without the daemon, there is no running firewall to differ from the task. */
  private static final String PERHAPS_OFFLINE =
      """
      # firewall-cmd
      ! firewall-cmd --state >/dev/null 2>&1 || exec firewall-cmd "$@"
      [ "$1" = --permanent ] || { echo offline; exit 0; }
      shift
      # There, --remove-service is an old option that takes no zone.
      for word; do shift; case $word in --remove-service=*) word=--remove-service-from-zone=${word#*=} ;; esac; set -- "$@" "$word"; done
      exec firewall-offline-cmd "$@"
      """;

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
                        List.of(spec.zone(), spec.setting(), spec.target().isPresent())),
                    spec.enabled())
                .with("permanent", spec.permanent())
                .with("immediate", spec.immediate()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    return footprint(spec)
        .storedIn(RemotePath.of("/etc/firewalld"))
        .reads(Resource.of(Resource.RUNNING_SERVICE, "firewalld.service"));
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
    Command query = spec.command("query", permanent);
    if (spec.setting().isEmpty()) {
      // The answer is the target, or all zones.
      String name = spec.target().or(spec::zone).orElseThrow().replace("%", "");
      return Probe.output(query)
          .map(answer ->
              List.of(answer.replace("%", "").split("\\s+")).contains(name)
                  && (spec.enabled() || !name.equals("default")));
    }
    return Probe.of(
        query,
        answer -> answer.out().equals("offline\n") ? Reading.of(spec.enabled()) : parse(answer));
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
              : spec.provisional(change);
      changes.add(change("running", state.running(), spec.enabled(), steps));
    }
    if (state.permanent() != spec.enabled()) {
      changes.add(
          change(
              "permanent",
              state.permanent(),
              spec.enabled(),
              List.of(new Step.Run(spec.command(verb, true).uninterrupted()))));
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
