package dev.plumb.host.lockout;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A change that may cut the connection it is made over: the host makes it by itself, and takes it
 * back after a time unless it is confirmed over a new connection.
 */
public final class ConfirmedChange {

  /** Until the change is made: the answer that it will be has to get through before. */
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(3);

  /** What a host needs to end a slow change and take it back, and a client to find out. */
  private static final Duration CONFIRM_MARGIN = Duration.ofSeconds(40);

  private static final String FOLDER = "/run/plumb-trial";

  /** How long a probe waits for the end of another run's trial. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  private static final ShellScript FUNCTIONS =
      ShellScript.of(ConfirmedChange.class, "confirmed-change-functions.sh");

  private static final String SAVE =
      "# note for the way back\n"
          + FUNCTIONS.text()
          + """
          umask 077
          shift
          # The trial of the task before may not have noticed its confirmation yet.
          waited=0
          while [ -d "$trial/decided" ] && watched && [ $waited -lt 60 ]; do sleep 1; waited=$((waited + 1)); done
          if watched; then echo "another trial is under way on this host" >&2; exit 1; fi
          rm -rf "$trial" && mkdir -p "$trial" || exit
          exec "$@" >"$trial/before"
          """;

  private static final ShellScript WATCH =
      ShellScript.of(ConfirmedChange.class, "confirmed-change-watch.sh")
          .with("QUICK", String.valueOf(RECONNECT_DELAY.toMillis() / 10 - 10));

  // The watcher's text holds no single quote.
  private static final String START =
      "# try\n"
          + FUNCTIONS.text()
          + """
          umask 077
          shift
          cat >"$trial/change" && read -r now _ </proc/uptime || exit
          echo "${now%.*}" >"$trial/began"
          PLUMB_BEGAN=${now%.*}${now#*.} setsid /bin/sh -c 'WATCH' plumb-trial "$trial" "$@" </dev/null >/dev/null 2>&1 &
          echo $! >"$trial/pid"
          """
              .replace("WATCH", WATCH.text());

  private static final ShellScript CONFIRM =
      ShellScript.of(ConfirmedChange.class, "confirmed-change-confirm.sh")
          .with("AGAIN", String.valueOf(Step.Reconnect.AGAIN));

  private static final String SETTLED =
      "# end of a change on trial\n"
          + FUNCTIONS.text()
          + """
          waited=0
          while watched && [ ! -e "$trial/confirmed" ]; do
            if [ $waited -ge "$2" ]; then
              echo "An unconfirmed change of an earlier run is pending, and the host will roll it back. Run plumb again then." >&2
              exit 1
            fi
            sleep 1
            waited=$((waited + 1))
          done
          """;

  private ConfirmedChange() {}

  /**
   * Returns a probe that first waits for the end of a trial, such as that of a run that has failed:
   * a change that the host will take back must not count as its state.
   */
  public static <T> Probe<T> afterTrial(Probe<T> probe) {
    Command settled =
        Command.shell(SETTLED, FOLDER, String.valueOf(MAX_WAIT.toSeconds()))
            // Not multipliedBy(), which initializes BigDecimal.
            .withTimeout(MAX_WAIT.plus(MAX_WAIT));
    return Probe.output(settled).and(probe, (_, state) -> state);
  }

  /**
   * The steps of a trial. The commands have no secrets in their environment: it becomes arguments.
   *
   * @param save prints what is needed to go back
   * @param change makes the change
   * @param undo goes back; reads what {@code save} printed
   * @param time how long the host waits for the confirmation
   */
  public static List<Step> steps(Command save, Command change, Command undo, Duration time) {
    List<String> saving = new ArrayList<>(List.of(FOLDER));
    saving.addAll(words(save));
    List<String> starting =
        new ArrayList<>(
            List.of(
                FOLDER, String.valueOf(time.toSeconds()), String.valueOf(words(change).size())));
    starting.addAll(words(change));
    starting.addAll(words(undo));
    return List.of(
        new Step.Run(Command.shell(SAVE, saving.toArray(String[]::new))),
        new Step.Run(
            Command.shell(START, starting.toArray(String[]::new)).withInput(change.input())),
        new Step.Reconnect(CONFIRM.command(FOLDER), RECONNECT_DELAY, time.plus(CONFIRM_MARGIN)));
  }

  private static List<String> words(Command command) {
    List<String> words = new ArrayList<>();
    if (!command.environment().isEmpty()) {
      words.add("env");
      command.environment().forEach((name, value) -> words.add(name + "=" + value));
    }
    words.addAll(command.words());
    return words;
  }
}
