package dev.plumb.host.systemd;

import dev.plumb.change.Change;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/**
 * One host's daemon, for {@link RollingRestart}.
 *
 * @param writes what brings its files to what is asked for
 * @param restart why a running one must be restarted
 * @param healthy whether it serves
 * @param isLeader whether it leads the others: it comes last
 * @param whileStopped what is to be done between stop and start
 * @param serving how to see that it serves
 * @param expected what is to be found once all is done
 */
public record RollingMember<T>(
    HostName host,
    UnitName unit,
    ServiceState service,
    List<Change> writes,
    Optional<RestartReason> restart,
    boolean healthy,
    boolean isLeader,
    List<Step> whileStopped,
    Step.Await serving,
    T expected) {

  // The reasons with this property or new value are shown as a restart of the process.
  static final String UP_TO_DATE = "up to date";
  static final String AS_DECLARED = "as declared";

  /** One property of the running daemon that is not as asked for. */
  public record RestartReason(String property, String before, String after) {
    public static RestartReason startedBefore(RemotePath changed) {
      return new RestartReason(UP_TO_DATE, "started before " + changed + " changed", "yes");
    }

    /** Returns the reason if the daemon accepts connections without answering them. */
    public static Optional<RestartReason> ifHanging(boolean hangs) {
      return hangs ? Optional.of(new RestartReason("answering", "no", "yes")) : Optional.empty();
    }
  }

  public RollingMember {
    writes = List.copyOf(writes);
    whileStopped = List.copyOf(whileStopped);
  }
}
