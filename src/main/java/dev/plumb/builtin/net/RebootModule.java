package dev.plumb.builtin.net;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Reconnects;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reboots the host and waits until it is back. */
public final class RebootModule implements TaskModule<RebootModule.Spec, String> {

  record Spec(
      @Arg(
              doc = "How long to wait for the host, in seconds.",
              example = "300",
              defaultValue = "600")
          Duration rebootTimeout,
      @Arg(
              doc = "The time to wait before the reboot, in seconds.",
              example = "30",
              defaultValue = "0")
          Duration preRebootDelay,
      @Arg(
              doc = "The time to wait before connecting again, in seconds.",
              example = "30",
              defaultValue = "0")
          Duration postRebootDelay,
      @Arg(
              doc = "A line for sh that must succeed after the reboot.",
              example = "systemctl is-system-running --wait",
              defaultValue = "true")
          String testCommand,
      @Arg(
              doc = "The line for sh that reboots the host.",
              example = "systemctl kexec",
              defaultValue = "systemctl reboot || reboot")
          String rebootCommand,
      @Arg(
              doc = "The message to users that are logged in.",
              example = "Back in five minutes",
              defaultValue = "Reboot initiated by plumb")
          String msg,
      @Arg(
              doc = "Directories that are searched first for the programs of reboot_command.",
              example = "[/lib/molly-guard]")
          List<String> searchPaths,
      @Arg(
              doc =
                  "A line for sh whose output differs after a reboot. Default: the kernel's boot ID.",
              example = "uptime -s")
          Optional<String> bootTimeCommand,
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: the timeout of the connection applies to each attempt.",
              example = "5")
          Optional<Duration> connectTimeout)
      implements Reconnects, StatesEffects {

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.add(HostEffect.Kind.REBOOT, "");
    }
  }

  // The answer must arrive before the host goes down.
  private static final String REBOOT =
      """
      # reboot
      { wall "$3" || :; } </dev/null >/dev/null 2>&1
      PATH=${SEARCH_PATHS:+$SEARCH_PATHS:}$PATH setsid /bin/sh -c 'sleep "$1"; eval "$2"' sh "$1" "$2" </dev/null >/dev/null 2>&1 &
      """;

  // A connection that still reaches the old system is cut when that goes down, and made again.
  private static final String IS_BACK =
      """
      # wait for the reboot
      if [ "$BOOT_TIME_COMMAND" ]; then
        while [ "$(/bin/sh -c "$BOOT_TIME_COMMAND" | cksum | tr ' ' -)" = "$1" ]; do sleep 1; done
      else
        while [ "$(cat /proc/sys/kernel/random/boot_id)" = "$1" ] && [ "$(stat -c %Y /proc/1)" = "$2" ]; do sleep 1; done
      fi
      i=0
      until /bin/sh -c "$3"; do
        i=$((i + 1))
        [ "$i" -lt "$4" ] || exit 1
        sleep 1
      done
      """;

  private static final String QUERY =
      """
      # boot id
      cat /proc/sys/kernel/random/boot_id && stat -c %Y /proc/1
      """;

  /** The kinds of resources that a host may lose or regain at a boot. */
  private static final List<String> VOLATILE =
      List.of(
          Resource.RUNNING_SERVICE,
          "container",
          "compose project",
          "iptables rule",
          "iptables chain",
          "firewalld setting",
          "kernel module",
          "kernel parameter",
          "mount",
          "network link",
          "network namespace",
          "supervisor program");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("reboot", Spec.class, "Reboots the host and waits until it is back.")
        .with(ModuleTrait.STOPS_HOST);
  }

  @Override
  public Footprint footprint(Spec spec) {
    Footprint all = Footprint.NONE.with(Footprint.Reach.OTHER_FILES);
    for (String kind : VOLATILE) {
      all = all.affects(Resource.all(kind));
    }
    return all;
  }

  /** The id of the running system, and when its first process started: containers share the id. */
  @Override
  public Probe<String> probe(Spec spec) {
    return Probe.output(
        spec.bootTimeCommand()
            .map(line ->
                Command.shell(
                    "# boot time\nboot=$(/bin/sh -c \"$1\") || exit\n/bin/sh -c \"$1\" | cksum | tr ' ' -",
                    line))
            .orElse(Command.shell(QUERY)));
  }

  @Override
  public Plan<String> plan(Spec spec, String boot) {
    String[] ids = boot.split("\\s+");
    long seconds = spec.rebootTimeout().toSeconds();
    Step reboot =
        new Step.Run(
            Command.shell(
                    REBOOT,
                    String.valueOf(spec.preRebootDelay().toSeconds() + 1),
                    spec.rebootCommand(),
                    spec.msg())
                .withEnvironment(
                    spec.searchPaths().isEmpty()
                        ? Map.of()
                        : Map.of("SEARCH_PATHS", String.join(":", spec.searchPaths()))));
    Step back =
        new Step.Reconnect(
            Command.shell(
                    IS_BACK,
                    ids[0],
                    ids[ids.length - 1],
                    spec.testCommand(),
                    String.valueOf(seconds))
                .withTimeout(spec.rebootTimeout())
                .withEnvironment(
                    spec.bootTimeCommand()
                        .map(line -> Map.of("BOOT_TIME_COMMAND", line))
                        .orElse(Map.of())),
            spec.preRebootDelay().plus(spec.postRebootDelay()).plusSeconds(3),
            spec.rebootTimeout());
    return new Plan.Action<>(
        List.of(Change.of("system", "running", "rebooted", reboot, back)),
        Plan.CheckVerdict.CHANGES);
  }

  @Override
  public Map<String, Value> result(Spec spec, String boot, List<Exec> ran) {
    return Map.of("rebooted", Value.bool(!ran.isEmpty()));
  }
}
