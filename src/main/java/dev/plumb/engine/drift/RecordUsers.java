package dev.plumb.engine.drift;

import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.HostSession;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the users of a host that have records, whether or not a task still runs as them. */
public final class RecordUsers {
  private static final ShellScript USERS = ShellScript.of(RecordUsers.class, "record-users.sh");

  /** Fails if another user could have written the record. */
  public static final Probe<String> TRUSTED =
      Probe.output(ShellScript.of(RecordUsers.class, "trust-record.sh").command());

  private RecordUsers() {}

  /**
   * Returns the login user, and the others that have a file or directory of plumb.
   *
   * @param denied gets those that plumb cannot become
   */
  public static List<RunAs> with(String name, HostSession session, Consumer<RunAs> denied) {
    List<RunAs> found = new ArrayList<>(List.of(RunAs.LOGIN));
    List<RunAs> usable = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      try {
        if (session.queryNow(
                RoundTrip.Cause.LAST_APPLIED,
                found.get(i),
                Probe.output(USERS.command(name))
                    .map(
                        names -> names.lines().map(user -> RunAs.user(UserName.of(user))).toList()))
            instanceof Reading.Observed<List<RunAs>>(var others)) {
          others.stream().filter(other -> !found.contains(other)).forEach(found::add);
        }
        usable.add(found.get(i));
      } catch (UnreachableException e) {
        if (i == 0) {
          throw e;
        }
        denied.accept(found.get(i));
      }
    }
    return usable;
  }

  /**
   * The runs that a user's record shows changes of.
   *
   * @param beforeGap the IDs of those that an apply of an older plumb has followed
   */
  public record Changers(List<LastApplied> runs, Set<String> beforeGap) {}

  public static Changers changers(HostSession session, RunAs as) {
    RecordDirectory stored =
        RecordDirectory.of(session.queryNow(RoundTrip.Cause.LAST_APPLIED, as, RecordProbe.WHOLE));
    List<AppliedCall> entries = stored.file().entries();
    return new Changers(
        entries.stream()
            .filter(entry ->
                entry.state() == AppliedCall.State.CHANGED
                    || entry.state() == AppliedCall.State.BEGUN)
            .map(AppliedCall::by)
            .distinct()
            .toList(),
        entries.stream()
            .limit(stored.hasNewerNotes() ? entries.size() : stored.file().trusted())
            .filter(entry -> entry.state() != AppliedCall.State.KEPT)
            .map(entry -> entry.by().run())
            .collect(Collectors.toSet()));
  }
}
