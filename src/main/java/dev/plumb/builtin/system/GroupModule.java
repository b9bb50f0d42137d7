package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.NewThing;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages groups. */
public final class GroupModule
    implements TaskModule<GroupModule.Spec, GroupModule.State>,
        Reversible<GroupModule.Spec, GroupModule.State>,
        Restorer,
        Creation.Source<GroupModule.Spec, GroupModule.State> {

  record Spec(
      @Arg(doc = "The name of the group.", example = "etcd") UserName name,
      @Arg(doc = "The group ID. Left unchanged by default.", example = "900") Optional<Integer> gid,
      @Arg(doc = "Whether another group may have the same ID.") boolean nonUnique,
      @Arg(doc = "Whether a new group gets an ID from the range of system groups." + Creation.DOC)
          boolean system,
      @Arg(
              doc =
                  "Whether only /etc/group counts. A group from a directory service is then absent, and cannot be created.")
          boolean local,
      @Arg(doc = "Whether the group must exist.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "With state absent: whether to delete a group that is the primary one of a user.")
          boolean force,
      @Arg(
              doc = "The smallest ID for a new group. Default: /etc/login.defs." + Creation.DOC,
              example = "2000")
          Optional<Integer> gidMin,
      @Arg(
              doc = "The largest ID for a new group. Default: /etc/login.defs." + Creation.DOC,
              example = "2999")
          Optional<Integer> gidMax)
      implements StatesEffects {
    Spec {
      UserSpec.requireName(name);
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "group " + name);
    }
  }

  sealed interface State {
    record Absent() implements State {}

    /**
     * @param gid empty only in the expected state, when the host chooses the ID
     */
    record Present(Optional<Integer> gid) implements State {}

    /** The task asks for a local account, and only a directory service has the name. */
    record NotLocal() implements State {}

    /** Another group has the requested ID. */
    record TakenId(String owner) implements State {}

    /** The group must be absent, but is the primary one of a user. */
    record Primary(String user) implements State {}
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("group", Spec.class, "Manages groups.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of(Resource.GROUP, spec.name()), spec.state())
                .with("gid", spec.gid()))
        .with(
            spec.gid().stream()
                .map(_ ->
                    ResourceUse.of(
                        ResourceUse.Access.AFFECTS,
                        Resource.of(Resource.GROUP, spec.name()).number())))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    return footprint(spec).storedIn(RemotePath.of("/etc/group"));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return spec.local()
        ? LocalAccounts.probe(
            anywhere(spec),
            "group",
            spec.name(),
            spec.state() == Presence.ABSENT ? new State.Absent() : new State.NotLocal())
        : anywhere(spec);
  }

  private static Probe<State> anywhere(Spec spec) {
    Probe<State> group =
        Probe.of(
            new CommandBuilder("getent", "group", spec.name().value())
                .add(uniqueId(spec).map(String::valueOf).stream().toArray(String[]::new))
                .build(),
            getent -> parse(spec, getent));
    return spec.state() == Presence.ABSENT && !spec.force()
        ? group.and(Probe.output("cat", "/etc/passwd"), GroupModule::withUsers)
        : group;
  }

  private static State withUsers(State group, String passwd) {
    String gid =
        group instanceof State.Present(Optional<Integer> id) ? id.orElseThrow().toString() : "none";
    return passwd
        .lines()
        .map(line -> line.split(":"))
        .filter(fields -> fields.length > 3 && fields[3].equals(gid))
        .<State>map(fields -> new State.Primary(fields[0]))
        .findFirst()
        .orElse(group);
  }

  private static Optional<Integer> uniqueId(Spec spec) {
    return spec.gid().filter(_ -> spec.state() == Presence.PRESENT && !spec.nonUnique());
  }

  static Reading<State> parse(Spec spec, Exec.Exited getent) {
    if (!getent.succeeded() && !UserProbe.isNotFound(getent)) {
      return UserProbe.unreadable("the group", getent);
    }
    List<List<String>> entries =
        getent.out().lines().map(line -> List.of(line.split(":", -1))).toList();
    if (entries.stream().anyMatch(entry -> entry.size() < 3 || !entry.get(2).matches("\\d+"))) {
      return UserProbe.unreadable("the group", getent);
    }
    return Reading.of(
        entries.isEmpty()
            ? new State.Absent()
            : UserProbe.otherOwner(entries, spec.name().value(), uniqueId(spec))
                .<State>map(State.TakenId::new)
                .orElseGet(() ->
                    new State.Present(Optional.of(Integer.valueOf(entries.getFirst().get(2))))));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    String name = spec.name().value();
    State wanted =
        spec.state() == Presence.ABSENT ? new State.Absent() : new State.Present(spec.gid());
    return switch (state) {
      case State.NotLocal _ -> LocalAccounts.cannotCreate("group", spec.name());
      case State.TakenId(String owner) ->
          Plan.blocked(UserProbe.takenId("group", spec.gid().orElseThrow(), owner));
      case State.Primary(String user) ->
          Plan.blocked(
              "Group in use",
              "The group %s is the primary group of the user %s. Remove or change the user first."
                  .formatted(name, user));
      case State.Absent _ when spec.state() == Presence.ABSENT -> Plan.inSync();
      case State.Absent _ ->
          Plan.of(
              List.of(
                  new NewThing()
                      .with("gid", spec.gid())
                      .with(spec.system(), "system group")
                      .describe(Change.of("group", "absent", "present", add(spec)))),
              wanted);
      case State.Present _ when spec.state() == Presence.ABSENT ->
          Plan.of(
              List.of(
                  Change.of(
                      "group",
                      "present",
                      "absent",
                      new CommandBuilder("groupdel")
                          .addIf(spec.force(), "-f")
                          .add("--", name)
                          .uninterruptedStep())),
              wanted);
      case State.Present(Optional<Integer> gid) ->
          Plan.converge(
                  "gid",
                  gid,
                  spec.gid().or(() -> gid),
                  new CommandBuilder("groupmod")
                      .option("-g", spec.gid())
                      .addIf(spec.nonUnique(), "-o")
                      .add("--", name)
                      .uninterruptedStep())
              .map(State.Present::new);
    };
  }

  @Override
  public List<Creation> creations(Spec spec, State found) {
    return AccountCreations.ofGroup(spec, found);
  }

  private static Step add(Spec spec) {
    String range = spec.system() ? "SYS_GID" : "GID";
    return new CommandBuilder("groupadd")
        .option("-K", spec.gidMin().map(id -> range + "_MIN=" + id))
        .option("-K", spec.gidMax().map(id -> range + "_MAX=" + id))
        .addIf(spec.system(), "-r")
        .option("-g", spec.gid())
        .addIf(spec.nonUnique(), "-o")
        .add("--", spec.name().value())
        .uninterruptedStep();
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("name", Value.text(spec.name().value()));
    result.put("state", Value.text(state instanceof State.Present ? "present" : "absent"));
    result.put("system", Value.bool(spec.system()));
    if (state instanceof State.Present(Optional<Integer> gid)) {
      gid.ifPresent(number -> result.put("gid", Value.number(number)));
    }
    return result;
  }

  @Override
  public List<Thing> things(Spec spec, State found) {
    return List.of(
        Thing.named(name(), Resource.GROUP, spec.name(), !(found instanceof State.Absent)));
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    return ProbedCall.restoring(left, this, Value.object("name", left.name(), "state", "absent"));
  }

  @Override
  public String reversal() {
    return "An undo cannot take it back. A prune removes groups only by name.";
  }
}
