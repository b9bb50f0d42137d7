package dev.plumb.builtin.docker.swarm;

import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.builtin.docker.swarm.SwarmState.Member;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.internal.BlockedByHosts;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.IndependentHosts;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.HostName;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Manages the nodes of a docker swarm. */
public final class DockerSwarmModule
    implements BlockedByHosts<SwarmSpec, SwarmState>,
        IndependentHosts,
        Creation.Source<SwarmSpec, SwarmState> {

  @Override
  public ModuleInfo<SwarmSpec> info() {
    return ModuleInfo.of(
        "docker_swarm",
        SwarmSpec.class,
        "Manages hosts as nodes of one docker swarm: founds it, joins, promotes, demotes and removes"
            + " nodes one at a time, replaces wiped ones, and refuses changes that would risk the"
            + " managers' quorum. Each node gets the label plumb.host with its inventory name."
            + " Requires curl on the hosts.");
  }

  @Override
  public Probe<SwarmState> probe(SwarmSpec spec) {
    return SwarmState.probe();
  }

  /** For each host: remove its old node, join, label, change the role; and nodes to prune. */
  @Override
  public SortedMap<HostName, Diagnostic> obstacles(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    return BlockedByHosts.among(
        states,
        state ->
            state instanceof SwarmState.Unavailable(DockerInspection why, boolean _)
                ? Optional.of(DockerInspection.explain(why))
                : Optional.empty());
  }

  /** Ansible's task acts on one node. The arguments that only plumb has describe a whole swarm. */
  @Override
  public boolean hasIndependentHosts(Language language, Value arguments) {
    return AnsibleRule.SWARM_FOR_EACH_HOST.appliesTo(language)
        && !(arguments instanceof Value.Entries named
            && Stream.of("role", "members", "recover_from").anyMatch(named.map()::containsKey));
  }

  @Override
  public int rounds(int hosts) {
    return 50 + 5 * hosts;
  }

  @Override
  public ClusterPlan<SwarmState> plan(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    return new SeparateSwarms(specs, states)
        .plan(DockerSwarmModule::planOne)
        .orElseGet(() -> planOne(specs, states));
  }

  @Override
  public List<Creation> creations(SwarmSpec spec, SwarmState found) {
    if (spec.state() == SwarmSpec.State.ABSENT
        || !(found instanceof SwarmState.Member || found instanceof SwarmState.Outside)) {
      return List.of();
    }
    Creation.Found unknown = Creation.Found.UNKNOWN;
    boolean exists = found instanceof SwarmState.Member;
    return List.of(
        Creation.of("The host is in the swarm already", exists, "It must leave and join again.")
            .with("advertise_addr", spec.advertiseAddr(), unknown)
            .with("listen_addr", spec.listenAddr(), "0.0.0.0:2377", unknown)
            .with("data_path_addr", spec.dataPathAddr(), unknown),
        Creation.of("The swarm exists already", exists, "Only a new swarm takes the value.")
            .with("data_path_port", spec.dataPathPort(), unknown)
            .with("default_addr_pool", spec.defaultAddrPool(), List.of(), unknown)
            .with("subnet_size", spec.subnetSize(), unknown));
  }

  private static ClusterPlan<SwarmState> planOne(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    SwarmView view = new SwarmView(new TreeMap<>(specs), new TreeMap<>(states));
    return obstacle(view)
        .orElseGet(() ->
            view.shared().state() == SwarmSpec.State.JOIN
                ? joinWithTokens(view)
                : planOwnSwarm(view));
  }

  @Override
  public ClusterPlan<SwarmState> planActions(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    return new SeparateSwarms(specs, states)
        .plan(DockerSwarmModule::planActionsOfOne)
        .orElseGet(() -> planActionsOfOne(specs, states));
  }

  private static ClusterPlan<SwarmState> planActionsOfOne(
      Map<HostName, SwarmSpec> specs, Map<HostName, SwarmState> states) {
    boolean renews =
        specs.values().stream()
            .anyMatch(spec -> spec.force() && spec.state() == SwarmSpec.State.PRESENT);
    List<NodeRole> tokens =
        Stream.of(NodeRole.values())
            .filter(role ->
                specs.values().stream()
                    .anyMatch(spec ->
                        role == NodeRole.MANAGER
                            ? spec.rotateManagerToken()
                            : spec.rotateWorkerToken()))
            .toList();
    if (!renews && tokens.isEmpty()) {
      return new ClusterPlan.InSync<>();
    }
    SwarmView view = new SwarmView(new TreeMap<>(specs), new TreeMap<>(states));
    HostName manager = view.guide().orElse(null);
    if (manager == null) {
      return blocked(
              "No manager was reached",
              "Only a manager can renew the swarm or its tokens. Run the task on one.")
          .orElseThrow();
    }
    List<Change> changes = new ArrayList<>();
    if (renews) {
      if (view.member(manager).nodes().stream()
              .filter(node -> node.vote() != SwarmNode.Vote.NONE)
              .count()
          > 1) {
        return ClusterPlan.refused(
            "Swarm has other managers",
            "\"force\" would split the swarm in two. Remove it; to restore a lost quorum, set \"recover_from\".");
      }
      changes.add(
          Change.of(
              "swarm",
              "present",
              "renewed",
              SwarmSteps.recover(view.spec(manager)),
              SwarmSteps.awaitLeader()));
    }
    tokens.forEach(role ->
        changes.add(
            Change.of(role + " token", "present", "rotated", SwarmSteps.rotateToken(role))));
    return new ClusterPlan.Needed<>(
        changes.stream().map(change -> new HostChange(manager, change)).toList(), states);
  }

  /** The settings come last: only a swarm that has a leader takes them. */
  private static ClusterPlan<SwarmState> planOwnSwarm(SwarmView view) {
    ClusterPlan<SwarmState> membership = new SwarmPlanner(view).plan();
    // Ansible does not wait for nodes, and a single one has no quorum to protect.
    if (membership instanceof ClusterPlan.Waiting
        && AnsibleRule.SWARM_DOES_NOT_WAIT.appliesTo(view.shared().language())
        && view.specs().size() == 1
        && view.shared().state() == SwarmSpec.State.PRESENT
        && view.guide().filter(host -> view.member(host).nodes().size() == 1).isPresent()) {
      membership = new ClusterPlan.InSync<>();
    }
    List<SwarmSettings> declared =
        view.specs().values().stream()
            .filter(spec -> spec.state() == SwarmSpec.State.PRESENT && !spec.settings().isEmpty())
            .map(SwarmSpec::settings)
            .distinct()
            .toList();
    if (declared.size() > 1) {
      return blocked(
              "Hosts declare different swarms",
              "The hosts of the task that have settings of the swarm must have the same ones.")
          .orElseThrow();
    }
    // A setting may be why a node is not ready, such as too short a period of heartbeats.
    if (membership instanceof ClusterPlan.Waiting
        && !declared.isEmpty()
        && view.guide().isPresent()
        && planSettings(view, view.guide().get(), declared.getFirst())
            instanceof ClusterPlan.Needed<SwarmState> settings) {
      return settings;
    }
    if (!(membership instanceof ClusterPlan.InSync) || declared.isEmpty()) {
      return membership;
    }
    return view.guide()
        .map(manager -> planSettings(view, manager, declared.getFirst()))
        .orElseGet(() ->
            blocked(
                    "No manager was reached",
                    "Only a manager has the settings of the swarm. Run the task on one.")
                .orElseThrow());
  }

  private static ClusterPlan<SwarmState> planSettings(
      SwarmView view, HostName manager, SwarmSettings settings) {
    Member member = view.member(manager);
    JsonView found = member.swarm().inspection();
    List<Change> changes = settings.differences(found);
    if (changes.isEmpty()) {
      return new ClusterPlan.InSync<>();
    }
    if (!settings.fitTicks(found.object("Spec"))) {
      return blocked(
              "Ticks do not fit",
              "The swarm's \"election_tick\" must be greater than its \"heartbeat_tick\". Set both.")
          .orElseThrow();
    }
    boolean rotates =
        changes.stream()
            .anyMatch(change -> change.property().matches("ca_force_rotate|signing_ca_cert"));
    if (rotates && found.isTrue("RootRotationInProgress")) {
      return new ClusterPlan.Waiting<>(
          manager,
          SwarmSteps.awaitRotation(),
          Diagnostic.error(
              "CA is still being replaced",
              "The last rotation ends when all nodes have new certificates. Start or remove the nodes that are down."));
    }
    Value.Entries desired = settings.setIn(found.object("Spec"));
    Step update =
        SwarmSteps.update(view.spec(manager), found.object("Version").number("Index"), desired);
    Map<HostName, SwarmState> expected = new TreeMap<>(view.states());
    expected.put(manager, member.with(member.swarm().withSettings(desired)));
    // The end of a rotation would invalidate the next update. It needs all nodes.
    boolean waits =
        rotates && member.nodes().stream().allMatch(node -> node.status().equals("ready"));
    return new ClusterPlan.Needed<>(
        Change.withSteps(
                changes, waits ? List.of(update, SwarmSteps.awaitRotation()) : List.of(update))
            .stream()
            .map(change -> new HostChange(manager, change))
            .toList(),
        expected);
  }

  private static Optional<ClusterPlan<SwarmState>> obstacle(SwarmView view) {
    if (view.specs().values().stream()
            .map(spec ->
                List.of(
                    Set.copyOf(spec.members()),
                    spec.prune(),
                    spec.recoverFrom(),
                    spec.state() == SwarmSpec.State.JOIN))
            .distinct()
            .count()
        > 1) {
      return blocked(
          "Hosts declare different swarms",
          "All hosts of the task must have the same \"members\", \"prune\" and \"recover_from\", and"
              + " either all or none of them \"state: join\".");
    }
    SortedMap<HostName, DockerInspection> unavailable = new TreeMap<>();
    for (HostName host : view.states().keySet()) {
      SwarmState state = view.states().get(host);
      if (state instanceof SwarmState.Locked) {
        return blocked(
            "Swarm is locked",
            "The manager %s waits for the key of its data. Run on it:\n    docker swarm unlock"
                .formatted(host));
      }
      if (state instanceof SwarmState.Unavailable(DockerInspection why, boolean hasData)
          && (hasData || !view.leaves(host) || why instanceof DockerInspection.Stopped)) {
        unavailable.put(host, why);
      }
    }
    return unavailable.isEmpty()
        ? Optional.empty()
        : Optional.of(new ClusterPlan.Blocked<>(DockerInspection.explain(unavailable), true));
  }

  private static Optional<ClusterPlan<SwarmState>> blocked(String summary, String detail) {
    return Optional.of(new ClusterPlan.Blocked<>(Diagnostic.error(summary, detail), false));
  }

  private static ClusterPlan<SwarmState> joinWithTokens(SwarmView view) {
    List<HostChange> changes = new ArrayList<>();
    Map<HostName, SwarmState> expected = new TreeMap<>(view.states());
    for (HostName host : view.newcomers()) {
      Step join = SwarmSteps.joinWithToken(view.spec(host));
      changes.add(new HostChange(host, Change.of("swarm", "none", "joined", join)));
      expected.put(host, new Member("(new)", "", false, List.of(), "", List.of()));
    }
    if (!changes.isEmpty()) {
      return new ClusterPlan.Needed<>(changes, expected);
    }
    List<HostName> troubled = view.members(member -> !member.problem().isEmpty());
    if (!troubled.isEmpty()) {
      HostName host = troubled.getFirst();
      Member member = view.member(host);
      return new ClusterPlan.Waiting<>(
          host,
          SwarmSteps.awaitOwnRole(member.manager() ? NodeRole.MANAGER : NodeRole.WORKER),
          Diagnostic.error(
              "Node is not ready",
              "%s is in a swarm, but reports: %s\nCheck that it reaches the managers."
                  .formatted(host, member.problem())));
    }
    return new ClusterPlan.InSync<>();
  }

  @Override
  public List<Secret> secrets(SwarmState state) {
    return state instanceof Member member
        ? List.copyOf(member.swarm().tokens().values())
        : List.of();
  }

  @Override
  public Map<String, Value> result(
      HostName host, SwarmSpec spec, SwarmState state, List<Change> changes) {
    Map<String, Value> result = new LinkedHashMap<>();
    if (AnsibleRule.SWARM_ACTIONS.appliesTo(spec.language())) {
      result.put("actions", Value.texts(List.of(actionInAnsible(spec, state, changes))));
      if (changes.isEmpty()) {
        result.put("diff", Value.object("before", Map.of(), "after", Map.of()));
      }
    } else {
      result.put("actions", Value.texts(changes.stream().map(Change::describe).toList()));
    }
    if (state instanceof Member member) {
      result.put("node_id", Value.text(member.nodeId()));
      result.put("swarm_id", Value.text(member.swarmId()));
      result.put("role", Value.text(member.manager() ? "manager" : "worker"));
      Map<String, Value> tokens = new TreeMap<>();
      member
          .swarm()
          .tokens()
          .forEach((role, token) -> tokens.put(role, Value.text(token.reveal())));
      Map<String, Value> facts = new LinkedHashMap<>(member.swarm().inspection().json().map());
      if (!tokens.isEmpty()) {
        facts.put("JoinTokens", Value.map(tokens));
      }
      result.put("swarm_facts", Value.map(facts));
    }
    return result;
  }

  /** Returns the sentence that Ansible content compares {@code actions} with. */
  private static String actionInAnsible(SwarmSpec spec, SwarmState state, List<Change> changes) {
    return switch (spec.state()) {
      case ABSENT ->
          changes.isEmpty()
              ? "This node is not part of a swarm."
              : "Node has left the swarm cluster";
      case JOIN ->
          changes.isEmpty()
              ? "This node is already part of a swarm."
              : "New node is added to swarm cluster";
      case PRESENT ->
          changes.stream().anyMatch(change -> change.after().matches("founded|renewed"))
              ? "New Swarm cluster created: "
                  + (state instanceof Member member ? member.swarmId() : "")
              : changes.isEmpty() ? "No modification" : "Swarm cluster updated";
    };
  }
}
