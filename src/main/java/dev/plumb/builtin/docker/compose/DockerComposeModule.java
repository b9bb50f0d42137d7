package dev.plumb.builtin.docker.compose;

import dev.plumb.builtin.docker.compose.ComposeProject.Container;
import dev.plumb.builtin.docker.compose.ComposeProject.Known;
import dev.plumb.builtin.docker.compose.ComposeProject.Service;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the containers of a Docker Compose project as its files describe them. */
public final class DockerComposeModule
    implements TaskModule<ComposeSpec, ComposeProject>,
        Reversible<ComposeSpec, ComposeProject>,
        Restorer {

  private static final Duration LIMIT = Duration.ofMinutes(30);

  // "up" does not finish an interrupted replacement, but may have replaced the container again.
  private static final String RENAME =
      """
      # restore the name of
      ! docker container inspect -- "$1" >/dev/null 2>&1 || exec docker rename -- "$1" "${1#*_}"
      """;

  // --no-trunc requires compose 2.23. The probe of the project reports errors.
  private static final String LIST =
      """
      # docker compose ps and images
      trap 'exit 0' EXIT
      %sprintf '%%s' "$PLUMB_COMPOSE" | docker compose "$@" ps --all --format json --no-trunc ||
        printf '%%s' "$PLUMB_COMPOSE" | docker compose "$@" ps --all --format json || exit
      printf '\\0'
      printf '%%s' "$PLUMB_COMPOSE" | docker compose "$@" images --format json || exit
      printf '\\0'
      """
          .formatted(DockerInspection.FAIL_IF_STOPPED);

  /** A line of compose's progress that reports the start of an action. */
  private static final Pattern ACTION =
      Pattern.compile(
          "(?m)^ *(?:(Container|Network|Volume|Image|Service) +)?\"?([^\\s\"]+)\"? +(Creating|Starting|Restarting|Stopping|Killing|Removing|Recreate|Pulling|Building) *$");

  @Override
  public ModuleInfo<ComposeSpec> info() {
    return ModuleInfo.of(
        "docker_compose_v2",
        ComposeSpec.class,
        "Keeps the containers of a Docker Compose project as its files describe them. The host"
            + " needs the plugin compose of docker, version 2 or newer.");
  }

  /** A restart is a change although the containers are the same before and after it. */
  @Override
  public Set<ModuleTrait> traits(Value args) {
    boolean restarts =
        args instanceof Value.Entries given
            && given.get("state").filter(state -> state.toString().equals("restarted")).isPresent();
    return restarts ? Set.of() : Set.of(ModuleTrait.COMPARES_STATES);
  }

  @Override
  public Footprint footprint(ComposeSpec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "compose project",
                        spec.projectName()
                            .or(() -> spec.projectSrc().map(RemotePath::name))
                            .orElse("")),
                    spec.state() != ComposeSpec.State.ABSENT)
                .with("arguments", spec))
        .with(PathUse.Access.NEEDS, spec.projectSrc().stream());
  }

  @Override
  public Footprint footprint(ComposeSpec spec, ComposeProject found) {
    ComposeProject.Sources sources =
        found instanceof Known known ? known.sources() : ComposeProject.Sources.NONE;
    Footprint all =
        footprint(spec)
            .reads(HostInputs.DOCKER)
            .with(
                sources.images().stream().map(name -> ResourceUse.reading(HostInputs.image(name))));
    for (RemotePath file : ComposeInputs.of(spec, sources.files()).toList()) {
      all = all.storedIn(file);
    }
    return all;
  }

  @Override
  public Probe<ComposeProject> probe(ComposeSpec spec) {
    return probeWithoutResult(spec)
        .and(
            Probe.of(
                withDefinition(spec, Command.shell(LIST, options(spec))), ComposeListing::parse),
            (project, listing) -> project instanceof Known known ? known.with(listing) : project);
  }

  @Override
  public Probe<ComposeProject> probeWithoutResult(ComposeSpec spec) {
    return Probe.of(
        withDefinition(spec, ComposeProject.QUERY.command(options(spec))), ComposeProject::parse);
  }

  private static String[] options(ComposeSpec spec) {
    return spec.project(new CommandBuilder("compose")).build().words().stream()
        .skip(1)
        .toArray(String[]::new);
  }

  @Override
  public Map<String, Value> result(ComposeSpec spec, ComposeProject state, List<Exec> ran) {
    List<Value> actions = new ArrayList<>();
    for (Exec step : ran) {
      Matcher line = ACTION.matcher(step instanceof Exec.Exited ended ? ended.err() : "");
      while (line.find()) {
        String what = Objects.requireNonNullElse(line.group(1), "service").toLowerCase(Locale.ROOT);
        actions.add(Value.object("what", what, "id", line.group(2), "status", line.group(3)));
      }
    }
    Map<String, Value> result = new TreeMap<>(Map.of("actions", Value.list(actions)));
    if (state instanceof Known known) {
      known.listing().containers().ifPresent(all -> result.put("containers", Value.list(all)));
      known.listing().images().ifPresent(all -> result.put("images", Value.list(all)));
    }
    return result;
  }

  @Override
  public boolean statesThings() {
    return false;
  }

  @Override
  public Optional<UndoScope> undoScope(
      ComposeSpec spec, ComposeProject before, ComposeProject after) {
    return Optional.of(
        before instanceof Known known && known.saved().isPresent()
            ? ComposeUndo.scope(spec, known, after)
            : UndoScope.IMPOSSIBLE);
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    return ComposeUndo.restore(left, desired);
  }

  @Override
  public String reversal() {
    return "An undo brings the former containers and networks back, with their images, settings and volumes. It removes no volume. A prune only lists what it made.";
  }

  /** In the environment, because it may contain secrets. */
  private static Command withDefinition(ComposeSpec spec, Command command) {
    return spec.definition()
        .map(text -> command.withEnvironment(Map.of("PLUMB_COMPOSE", JsonWriter.write(text))))
        .orElse(command);
  }

  @Override
  public Plan<ComposeProject> plan(ComposeSpec spec, ComposeProject found) {
    return plan(
        spec,
        found,
        container ->
            container.runs()
                || (container.succeeded()
                    && found instanceof Known known
                    && known.sources().jobs().contains(container.service())));
  }

  /** A container may end as soon as its work is done. */
  @Override
  public Plan<ComposeProject> recheck(ComposeSpec spec, ComposeProject after) {
    return spec.alwaysActs() || spec.state() == ComposeSpec.State.RESTARTED
        ? Plan.inSync()
        : plan(spec, after, container -> container.runs() || container.succeeded());
  }

  private static Plan<ComposeProject> plan(
      ComposeSpec spec, ComposeProject found, Predicate<Container> runs) {
    return switch (found) {
      case ComposeProject.Unavailable(DockerInspection why) ->
          Plan.blocked(DockerInspection.explain(why));
      case ComposeProject.NoCompose _ ->
          Plan.blocked(
              "Docker Compose is not installed",
              "docker on the host has no plugin \"compose\". Install it first: the package"
                  + " docker-compose-plugin of Docker, or docker-compose-v2 of Ubuntu.");
      case ComposeProject.Invalid(String why) ->
          Plan.blocked("Project cannot be read", "docker compose reports:\n    " + why);
      case Known project -> plan(spec, project, runs);
    };
  }

  private static Plan<ComposeProject> plan(
      ComposeSpec spec, Known project, Predicate<Container> runs) {
    return switch (spec.state()) {
      case ABSENT ->
          project.containers().isEmpty()
                  && project.networks() == 0
                  && !(spec.removeVolumes() && project.volumes() > 0)
              ? Plan.inSync()
              : Plan.of(
                  List.of(Change.of("project", "present", "absent", step(spec, spec.down()))),
                  new Known(
                      project.services(),
                      List.of(),
                      0,
                      spec.removeVolumes() ? 0 : project.volumes(),
                      new TreeMap<>()));
      case PRESENT -> up(spec, project, differences(spec, project, runs, "running"), true);
      case STOPPED -> {
        SortedMap<String, String> running =
            differences(spec, project, container -> !container.runs(), "stopped");
        yield up(spec, project, running, false);
      }
      case RESTARTED ->
          new Plan.Action<>(
              List.of(
                  Change.of(
                      "containers",
                      project.containers().isEmpty() ? "absent" : "present",
                      ChangeWords.RESTARTED,
                      step(spec, spec.up(true)),
                      step(spec, command(spec, "restart")))),
              Plan.CheckVerdict.CHANGES);
    };
  }

  /**
   * Returns what differs by service.
   *
   * @param fits whether a container has the wanted state
   */
  private static SortedMap<String, String> differences(
      ComposeSpec spec, Known project, Predicate<Container> fits, String wanted) {
    SortedMap<String, String> differences = new TreeMap<>();
    project
        .services()
        .forEach((name, service) -> {
          if (spec.services().isEmpty() || spec.services().contains(name)) {
            List<Container> own =
                project.containers().stream().filter(c -> c.service().equals(name)).toList();
            int number =
                Integer.parseInt(
                    spec.scale().getOrDefault(name, String.valueOf(service.replicas())));
            boolean outdated =
                spec.recreate() != ComposeSpec.Recreate.NEVER
                    && own.stream().anyMatch(c -> !c.hash().equals(service.hash()));
            if (own.size() != number) {
              differences.put(name, own.isEmpty() ? "absent" : own.size() + " of " + number);
            } else if (outdated) {
              differences.put(name, ComposeEffects.OTHER_SETTINGS);
            } else if (!own.stream().allMatch(fits)) {
              differences.put(name, wanted.equals("running") ? "stopped" : "running");
            }
          }
        });
    unrenamed(spec, project)
        .values()
        .forEach(name -> differences.putIfAbsent(name, ComposeEffects.HALF_REPLACED));
    if (spec.removeOrphans()) {
      project.containers().stream()
          .filter(container -> !project.services().containsKey(container.service()))
          .forEach(container -> differences.put(container.service(), "not in the files"));
    }
    return differences;
  }

  private static SortedMap<String, String> unrenamed(ComposeSpec spec, Known project) {
    SortedMap<String, String> chosen = new TreeMap<>(project.unrenamed());
    chosen
        .values()
        .retainAll(spec.services().isEmpty() ? project.services().keySet() : spec.services());
    return chosen;
  }

  private static Plan<ComposeProject> up(
      ComposeSpec spec, Known project, SortedMap<String, String> differences, boolean starts) {
    if (differences.isEmpty() && !spec.alwaysActs()) {
      return Plan.inSync();
    }
    List<Step> steps = new ArrayList<>(List.of(step(spec, spec.up(starts))));
    for (String name : unrenamed(spec, project).keySet()) {
      steps.add(new Step.Run(Command.shell(RENAME, name)));
    }
    if (!starts) {
      steps.add(step(spec, command(spec, "stop")));
    }
    List<Change> changes = new ArrayList<>();
    differences.forEach((service, now) ->
        changes.add(
            Change.of(
                service,
                now,
                !project.services().containsKey(service)
                    ? "absent"
                    : starts ? "running" : "stopped",
                changes.isEmpty() ? steps.toArray(Step[]::new) : new Step[0])));
    if (changes.isEmpty()
        && spec.build() == ComposeSpec.ImagePolicy.ALWAYS
        && !spec.ignoreBuildEvents().orElse(true)) {
      return Plan.of(
          List.of(Change.of("images", "present", "built", steps.toArray(Step[]::new))), project);
    }
    if (!changes.isEmpty() && !spec.alwaysActs()) {
      return Plan.of(changes, expected(spec, project, starts));
    }
    return new Plan.Action<>(
        changes.isEmpty()
            ? List.of(Change.of("project", "present", "newest", steps.toArray(Step[]::new)))
            : changes,
        changes.isEmpty() ? Plan.CheckVerdict.UNKNOWN : Plan.CheckVerdict.DUE);
  }

  private static Known expected(ComposeSpec spec, Known project, boolean starts) {
    List<Container> containers = new ArrayList<>();
    for (Map.Entry<String, Service> service : project.services().entrySet()) {
      String number =
          spec.scale()
              .getOrDefault(service.getKey(), String.valueOf(service.getValue().replicas()));
      for (int i = 0; i < Integer.parseInt(number); i++) {
        containers.add(
            new Container(
                "", service.getKey(), service.getValue().hash(), starts ? "Up" : "Exited"));
      }
    }
    return new Known(
        project.services(),
        containers,
        Math.max(1, project.networks()),
        project.volumes(),
        new TreeMap<>());
  }

  /** Returns a command for the chosen services, which may get a time to stop. */
  private static List<String> command(ComposeSpec spec, String name) {
    return new CommandBuilder(name)
        .option("--timeout", spec.timeout())
        .add("--")
        .add(spec.services().toArray(String[]::new))
        .build()
        .words();
  }

  private static Step step(ComposeSpec spec, List<String> words) {
    Command compose =
        spec.project(new CommandBuilder("docker", "compose"))
            .add(words.toArray(String[]::new))
            .build();
    Command command =
        spec.definition().isEmpty()
            ? compose
            : Command.shell(
                "# compose\nprintf '%s' \"$PLUMB_COMPOSE\" | \"$@\"",
                compose.words().toArray(String[]::new));
    return new Step.Run(withDefinition(spec, command).withTimeout(LIMIT));
  }
}
