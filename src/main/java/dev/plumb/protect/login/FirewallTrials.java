package dev.plumb.protect.login;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.internal.RestorableFirewall;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Changes of a firewall that the present login cannot confirm: a later task may allow its port, or
 * sshd's handler may move it. A later login decides. If the run is lost before, a process on the
 * host does.
 */
final class FirewallTrials {

  private static final String START =
      """
      # watch the firewall
      (umask 077 && cat >"/run/$2") || exit
      setsid /bin/sh -c "$1" plumb-firewall "$2" "$3" "$4" </dev/null >/dev/null 2>&1 &
      """;

  private static final String END =
      """
      # stop watching the firewall
      rm -f "/run/$1"
      [ ! -e "/var/lib/plumb/$1" ] || { rm "/var/lib/plumb/$1"; exit 1; }
      """;

  private static final ShellScript WATCH =
      ShellScript.of(FirewallTrials.class, "firewall-watch.sh");

  private final String name = "plumb-firewall-" + UUID.randomUUID();
  private final RestorableFirewall firewall;
  private final Bytes settings;
  private final ModuleCall<?, ?> first;

  private FirewallTrials(RestorableFirewall firewall, Bytes settings, ModuleCall<?, ?> first) {
    this.firewall = firewall;
    this.settings = settings;
    this.first = first;
  }

  /** Saves the settings before a call. Returns nothing if they are unreadable. */
  static Optional<FirewallTrials> begin(
      HostSession session, ModuleCall<?, ?> call, RestorableFirewall firewall) {
    Probe<Exec.Exited> save = Probe.of(firewall.saveAll(), Reading::of);
    return session.queryNow(Cause.LOGIN_GUARD, call.runAs(), save)
                instanceof Reading.Observed<Exec.Exited>(var saved)
            && saved.succeeded()
        ? Optional.of(new FirewallTrials(firewall, saved.stdout(), call))
        : Optional.empty();
  }

  /** Returns whether the rules seem to block the session's login once a call has run. */
  static boolean blocks(HostSession session, ModuleCall<?, ?> call) {
    return call.spec() instanceof RestorableFirewall firewall
        && session
            .queryNow(Cause.LOGIN_GUARD, call.runAs(), Probe.holds(firewall.wouldAdmit()))
            .equals(Reading.of(false));
  }

  boolean beganWith(ModuleCall<?, ?> call) {
    return first.equals(call);
  }

  TaskInstance task() {
    return first.instance();
  }

  Step rollback() {
    return new Step.Run(
        Command.shell(firewall.restoreScript()).withInput(settings).uninterrupted());
  }

  /** Ends the watching on the host. Returns false if the host has restored the settings. */
  boolean end(HostSession session) {
    return session
        .executeWithoutLock(
            Cause.LOGIN_GUARD, first.runAs(), List.of(new Step.Run(Command.shell(END, name))))
        .exitedWithZero();
  }

  /** Lets a further request on the open connection confirm the trials among some steps. */
  List<Step> onSameConnection(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    // For each change, because the run may have connected again since the last one.
    all.add(
        new Step.Run(
            Command.shell(
                    START, WATCH.text(), name, firewall.admitsScript(), firewall.restoreScript())
                .withInput(settings)));
    all.addAll(Trials.onSameConnection(steps));
    return all;
  }
}
