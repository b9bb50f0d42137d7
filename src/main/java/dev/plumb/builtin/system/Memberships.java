package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.UserName;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The supplementary groups of a user, as an undo restores them: each one by itself. */
final class Memberships {
  static final String KIND = Thing.MEMBERSHIP;

  private Memberships() {}

  static Thing thing(UserName user, String group, Set<String> groups) {
    return new Thing(
        "user",
        KIND,
        user + " in " + group,
        "",
        List.of(user.value(), group),
        Thing.presence(groups.contains(group)),
        "");
  }

  static UndoScope undoScope(UserName user, Set<String> before, Set<String> after) {
    Set<String> all = new TreeSet<>(before);
    all.addAll(after);
    UndoScope scope = UndoScope.NOTHING;
    for (String group : all) {
      Thing thing = thing(user, group, before);
      scope = scope.and(thing, thing.with(Thing.presence(after.contains(group))));
    }
    return scope;
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    String user = left.address().get(0);
    String group = left.address().get(1);
    boolean joins = !desired.isAbsent();
    Change change =
        Change.of(
            ChangeWords.MEMBER,
            joins ? ChangeWords.NO : ChangeWords.YES,
            joins ? ChangeWords.YES : ChangeWords.NO,
            new CommandBuilder("gpasswd")
                .add(joins ? "-a" : "-d", user, "--", group)
                .uninterruptedStep());
    Probe<Restorer.Found> membership =
        Probe.<Boolean>of(
                Command.of("getent", "group", group),
                getent ->
                    getent.succeeded() || UserProbe.isNotFound(getent)
                        ? Reading.of(
                            List.of(getent.out().strip().replaceFirst(".*:", "").split(","))
                                .contains(user))
                        : UserProbe.unreadable("the group", getent))
            .map(isMember ->
                Restorer.Found.of(left.with(Thing.presence(isMember)), desired, change));
    if (!joins) {
      return membership;
    }
    // A group can list a name without an account. That grants nothing, and gpasswd cannot add it.
    return membership.and(
        Probe.<Boolean>of(
            Command.of("getent", "passwd", "--", user),
            getent ->
                getent.succeeded() || UserProbe.isNotFound(getent)
                    ? Reading.of(getent.succeeded())
                    : UserProbe.unreadable("the user", getent)),
        (found, exists) ->
            exists ? found : new Restorer.Found(found.thing(), Plan.inSync(), UndoScope.NOTHING));
  }
}
