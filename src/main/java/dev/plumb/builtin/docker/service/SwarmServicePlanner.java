package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.service.ServiceOptions.Attachment;
import dev.plumb.builtin.docker.service.SwarmServiceSpec.Mode;
import dev.plumb.builtin.docker.service.SwarmServiceState.Managed;
import dev.plumb.builtin.docker.service.SwarmServiceState.Service;
import dev.plumb.change.Change;
import dev.plumb.change.ClusterPlan;
import dev.plumb.change.HostChange;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.NewThing;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans one service of one swarm, on one of its managers. */
final class SwarmServicePlanner {

  private final SwarmServiceSpec spec;
  private final HostName manager;
  private final Managed found;
  private final Map<HostName, SwarmServiceState> states;
  private final List<ServiceField> fields;

  SwarmServicePlanner(
      SwarmServiceSpec spec,
      HostName manager,
      Managed found,
      Map<HostName, SwarmServiceState> states) {
    this.spec = spec;
    this.manager = manager;
    this.found = found;
    this.states = states;
    this.fields = ServiceFields.of(spec, found.ids());
  }

  ClusterPlan<SwarmServiceState> plan() {
    if (spec.state() == Presence.ABSENT) {
      return found
          .service()
          .map(service ->
              needed(
                  List.of(Change.of("service", "present", "absent", ServiceSteps.remove(service))),
                  Optional.empty()))
          .orElseGet(ClusterPlan.InSync::new);
    }
    if (spec.imageOfManager().isPresent() && !found.ids().containsKey(SwarmServiceState.IMAGE)) {
      return new ClusterPlan.Blocked<>(
          Diagnostic.error(
              "Image not found",
              "The manager %s has no image %s. Build or pull it first: module docker_image."
                  .formatted(manager, spec.imageOfManager().get())),
          true);
    }
    for (Attachment network : spec.attachments()) {
      if (!found.ids().containsKey(network.name())) {
        return new ClusterPlan.Blocked<>(
            Diagnostic.error(
                "No such network",
                "The swarm has no network %s. Create it first: module docker_network with \"driver: overlay\"."
                    .formatted(network.name())),
            true);
      }
    }
    for (StoredFile file : spec.storedFiles()) {
      if (file.id().isEmpty() && !found.ids().containsKey(file.key())) {
        return new ClusterPlan.Blocked<>(
            Diagnostic.error(
                "No such secret or config",
                "The swarm has no %s. Create it first:\n    docker %s create %s FILE"
                    .formatted(file.key(), file.kind().toLowerCase(Locale.ROOT), file.name())),
            true);
      }
    }
    return found.service().map(this::planExisting).orElseGet(this::planMissing);
  }

  private ClusterPlan<SwarmServiceState> planMissing() {
    if (spec.image().isEmpty()) {
      return new ClusterPlan.Blocked<>(
          Diagnostic.error(
              "Service has no image",
              "The service %s does not exist. To create it, set \"image\".".formatted(spec.name())),
          true);
    }
    Value.Entries wanted = declaredIn(Value.object("Name", spec.name(), "Mode", newMode()));
    return changes(
        List.of(
            new NewThing()
                .with("image", spec.image())
                .with(
                    "ports",
                    spec.publish().orElse(List.of()).stream()
                        .map(port ->
                            port.publishedPort().map(outer -> outer + ":").orElse("")
                                + port.targetPort())
                        .toList())
                .describe(Change.of("service", "absent", "present"))),
        List.of(ServiceSteps.create(spec, wanted)),
        wanted,
        false);
  }

  private ClusterPlan<SwarmServiceState> planExisting(Service service) {
    List<Change> changes = new ArrayList<>();
    fields.forEach(field -> field.difference(service.spec()).ifPresent(changes::add));
    if (!changes.isEmpty() && replaces()) {
      changes.add(Change.of("settings that the task does not name", "as they are", "defaults"));
    }
    Mode mode = service.isGlobal() ? Mode.GLOBAL : Mode.REPLICATED;
    if (spec.mode().isEmpty() && service.isGlobal() && spec.replicas() >= 0) {
      return new ClusterPlan.Blocked<>(
          Diagnostic.error(
              "Service is global",
              "%s has no number of replicas. To remove it and create it again, set \"mode: replicated\"."
                  .formatted(spec.name())),
          false);
    }
    if (spec.mode().orElse(mode) != mode) {
      Map<String, Value> kept = new LinkedHashMap<>(kept(service).map());
      kept.put("Mode", newMode());
      Value.Entries wanted = declaredIn(Value.map(kept));
      changes.addFirst(
          service.isGlobal()
              ? Change.of("mode", "global", "replicated")
              : Change.of("mode", "replicated", "global"));
      return changes(
          changes,
          List.of(ServiceSteps.remove(service), ServiceSteps.create(spec, wanted)),
          wanted,
          false);
    }
    if (!changes.isEmpty()) {
      Value.Entries wanted = declaredIn(kept(service));
      return changes(changes, List.of(ServiceSteps.update(spec, service, wanted)), wanted, true);
    }
    if (spec.waitTimeout().isZero()) {
      return new ClusterPlan.InSync<>();
    }
    if (service.update().equals("paused")) {
      return new ClusterPlan.Blocked<>(
          notRunning(
              service,
              "Update is paused",
              "Correct the service. To try the update again as it is, run on %s:\n    docker service update --force %s"),
          false);
    }
    return service.runs()
        ? new ClusterPlan.InSync<>()
        : new ClusterPlan.Waiting<>(
            manager,
            ServiceSteps.awaitTasks(spec),
            notRunning(
                service,
                "Tasks do not run",
                "To read their output, run on %s:\n    docker service logs %s"));
  }

  private Diagnostic notRunning(Service service, String summary, String remedy) {
    String reports =
        service.problems().isEmpty()
            ? service.desired() == 0 ? " No node meets its constraints." : ""
            : " The others report:\n    " + String.join("\n    ", service.problems());
    return Diagnostic.error(
        summary,
        "%d of %d tasks of the service %s run.%s\n%s"
            .formatted(
                service.running(),
                service.desired(),
                spec.name(),
                reports,
                remedy.formatted(manager, spec.name())));
  }

  private boolean replaces() {
    return AnsibleRule.SERVICE_UPDATE_REPLACES.appliesTo(spec.language())
        && spec.image().isPresent();
  }

  /** Returns what remains of a service in an update. */
  private Value.Entries kept(Service service) {
    return replaces()
        ? Value.object(
            "Name", spec.name(), "Mode", service.spec().get("Mode").orElseGet(this::newMode))
        : service.spec();
  }

  private Value newMode() {
    return spec.mode().orElse(Mode.REPLICATED) == Mode.GLOBAL
        ? Value.object("Global", Map.of())
        : Value.object("Replicated", Value.object("Replicas", 1));
  }

  private Value.Entries declaredIn(Value.Entries base) {
    Value.Entries all = base;
    for (ServiceField field : fields) {
      all = field.setIn(all);
    }
    return all;
  }

  private ClusterPlan<SwarmServiceState> changes(
      List<Change> changes, List<Step> steps, Value.Entries wanted, boolean updated) {
    List<Step> all = new ArrayList<>(steps);
    if (!spec.waitTimeout().isZero()) {
      all.add(ServiceSteps.requireTasks(spec, updated));
    }
    return needed(
        Change.withSteps(changes, all),
        Optional.of(new Service("(new)", 0, wanted, "", 1, 1, List.of())));
  }

  private ClusterPlan<SwarmServiceState> needed(List<Change> changes, Optional<Service> after) {
    Map<HostName, SwarmServiceState> expected = new TreeMap<>(states);
    expected.put(manager, new Managed(found.swarmId(), found.ids(), after));
    return new ClusterPlan.Needed<>(
        changes.stream().map(change -> new HostChange(manager, change)).toList(), expected);
  }
}
