package dev.plumb.host.lockout;

import dev.plumb.remote.Command;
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

  /** What a host needs to take a change back, and a client to find out. */
  private static final Duration CONFIRM_MARGIN = Duration.ofSeconds(20);

  private static final String FOLDER = "/run/plumb-trial";

  /** How long a probe waits for the end of another run's trial. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  /*
   * The directory of a trial holds: before and change, the inputs; pid, of the watcher; made or failed, when
   * the change has ended; seen, when every connection from now on is newer than the change; and decided.
   * The first to create the directory "decided" decides, so that the last second cannot go both ways.
   * A confirmation then creates "confirmed".
   */
  private static final String FUNCTIONS =
      """
      d=$1
      if [ ! -w /run ]; then
        read -r x </proc/sys/kernel/hostname
        d=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/${1##*/}.$x
      fi
      watched() { read -r p 2>/dev/null <"$d/pid" && grep -qsF plumb-trial "/proc/$p/cmdline"; }
      """;

  private static final String SAVE =
      "# note for the way back\n"
          + FUNCTIONS
          + """
      umask 077
      shift
      # The trial of the task before may not have noticed its confirmation yet.
      i=0
      while [ -d "$d/decided" ] && watched && [ $i -lt 60 ]; do sleep 1; i=$((i + 1)); done
      if watched; then echo "another trial is under way on this host" >&2; exit 1; fi
      rm -rf "$d" && mkdir -p "$d" || exit
      exec "$@" >"$d/before"
      """;

  /*
   * Its three words are followed by those of the change, as many as the third states, and those of the
   * undo. "$began" is the uptime, in hundredths of a second, before the client began to wait. A change that
   * ends within that wait is older than the first connection. A slower one needs a further connection, and
   * gets more time for it.
   *
   * A shutdown takes the change back: it may be stored in a file.
   */
  private static final String WATCH =
      """
      d=$1 t=$2 n=$3 began=$PLUMB_BEGAN
      shift 3
      undo() { ( shift "$n"; exec "$@" ) <"$d/before"; rm -f "$d/before" "$d/change"; }
      change() {
        m=$(($# - n)) i=0
        while [ $i -lt "$n" ]; do set -- "$@" "$1"; shift; i=$((i + 1)); done
        shift "$m"
        "$@" <"$d/change" >"$d/output" 2>&1
      }
      sleep 1
      ending=
      trap ending=yes HUP INT TERM
      if ! change "$@"; then
        undo "$@"
        : >"$d/failed"
        exit
      fi
      read -r now x </proc/uptime
      if [ $((${now%.*}${now#*.} - began)) -lt QUICK ]; then : >"$d/seen"; else t=$((t + 15)); fi
      : >"$d/made"
      i=0
      while [ $i -lt "$t" ] && [ ! -d "$d/decided" ] && [ -z "$ending" ]; do sleep 1; i=$((i + 1)); done
      trap "" HUP INT TERM
      if mkdir "$d/decided" 2>/dev/null; then undo "$@"; else mv "$d" "$d.$$" && rm -rf "$d.$$"; fi
      """
          .replace("QUICK", String.valueOf(RECONNECT_DELAY.toMillis() / 10 - 10));

  // The watcher's text holds no single quote.
  private static final String START =
      "# try\n"
          + FUNCTIONS
          + """
      umask 077
      shift
      cat >"$d/change" && read -r now x </proc/uptime || exit
      echo "${now%.*}" >"$d/began"
      PLUMB_BEGAN=${now%.*}${now#*.} setsid /bin/sh -c 'WATCH' plumb-trial "$d" "$@" </dev/null >/dev/null 2>&1 &
      echo $! >"$d/pid"
      """
              .replace("WATCH", WATCH);

  // It may be repeated. Only a confirmed trial removes its directory.
  private static final String CONFIRM =
      "# confirm\n"
          + FUNCTIONS
          + """
      if [ ! -d "$d/decided" ] && watched; then
        if [ -e "$d/seen" ]; then
          if mkdir "$d/decided" 2>/dev/null; then true >"$d/confirmed"; exit 0; fi
        elif [ -e "$d/made" ]; then
          : >"$d/seen"
          exit AGAIN
        else
          read -r began <"$d/began" && read -r now x </proc/uptime || exit
          [ $((${now%.*} - began)) -gt 600 ] || exit AGAIN
          echo "The change has not ended within 10 minutes. The host rolls it back when it ends." >&2
          exit 1
        fi
      fi
      if [ -e "$d/confirmed" ] || [ ! -d "$d" ]; then exit 0; fi
      if [ -e "$d/failed" ]; then cat "$d/output" >&2; rm -rf "$d"; exit 1; fi
      if [ -d "$d/decided" ]; then
        echo "The host has taken the change back, or is about to: no new connection came through in time." >&2
      else
        echo "The process that makes the change on the host was killed. Run plumb again." >&2
      fi
      exit 1
      """
              .replace("AGAIN", String.valueOf(Step.Reconnect.AGAIN));

  private static final String SETTLED =
      "# end of a change on trial\n"
          + FUNCTIONS
          + """
      i=0
      while watched && [ ! -e "$d/confirmed" ]; do
        if [ $i -ge "$2" ]; then
          echo "An unconfirmed change of an earlier run is pending, and the host will roll it back. Run plumb again then." >&2
          exit 1
        fi
        sleep 1
        i=$((i + 1))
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
            .withTimeout(MAX_WAIT.multipliedBy(2));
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
        new Step.Reconnect(
            Command.shell(CONFIRM, FOLDER), RECONNECT_DELAY, time.plus(CONFIRM_MARGIN)));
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
