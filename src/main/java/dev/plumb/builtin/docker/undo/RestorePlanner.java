package dev.plumb.builtin.docker.undo;

import dev.plumb.change.Change;
import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plans the way from the containers of now to former ones. No step removes a volume. */
final class RestorePlanner {

  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final ShellScript POST = ShellScript.of(RestorePlanner.class, "create-object.sh");
  private static final ShellScript WITH_IMAGE =
      ShellScript.of(RestorePlanner.class, "with-image.sh");
  private static final ShellScript REMOVE =
      ShellScript.of(RestorePlanner.class, "remove-container.sh");

  /** As compose does. The other container is started even if this one does not get well. */
  private static final String AWAIT_HEALTH =
      """
      # wait for the health of
      for _ in $(seq 120); do
        [ "$(docker inspect --type container --format '{{.State.Health.Status}}' -- "$1")" = starting ] || break
        sleep 1
      done
      """;

  private final Containers now;
  private final Containers former;
  private final Set<String> tagged;
  private final List<Change> changes = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final Set<String> newNetworks = new HashSet<>();
  private final Set<String> replaced = new HashSet<>();

  /**
   * @param tagged the IDs of the former containers whose images get their names back
   */
  RestorePlanner(Containers now, Containers former, Set<String> tagged) {
    this.now = now;
    this.former = former;
    this.tagged = tagged;
    former
        .networks()
        .forEach((name, network) -> {
          // compose has the digest of a network's settings in a label.
          JsonView present = now.networks().get(name);
          if (present == null || !present.map("Labels").equals(network.map("Labels"))) {
            newNetworks.add(name);
          }
        });
    for (SavedContainer each : former.inOrder()) {
      if (now.named(each.name()).filter(each::isReachableFrom).isEmpty()
          || each.shared().anyMatch(replaced::contains)
          || each.networks().stream().anyMatch(newNetworks::contains)) {
        replaced.add(each.name());
      }
    }
  }

  /** Returns the former containers that must be made again. */
  List<SavedContainer> replaced() {
    return former.inOrder().stream().filter(each -> replaced.contains(each.name())).toList();
  }

  List<Change> changes() {
    for (SavedContainer added : now.inOrder().reversed()) {
      if (former.named(added.name()).isEmpty()) {
        changes.add(Change.of(added.name(), "present", "absent"));
        run(REMOVE.command(added.name()));
      }
    }
    newNetworks.stream().sorted().forEach(this::createNetwork);
    former.inOrder().forEach(this::restoreSettings);
    for (String network : now.networks().keySet()) {
      if (!former.networks().containsKey(network)) {
        changes.add(Change.of("network " + network, "present", "absent"));
        run(Command.of("docker", "network", "rm", "--", network));
      }
    }
    former.inOrder().forEach(this::restoreState);
    return changes.isEmpty() ? changes : Change.withSteps(changes, steps);
  }

  private void createNetwork(String name) {
    boolean exists = now.networks().containsKey(name);
    changes.add(Change.of("network " + name, exists ? "other settings" : "absent", "as before"));
    if (exists) {
      now.inOrder().reversed().stream()
          .filter(each -> each.networks().contains(name))
          .forEach(each -> run(REMOVE.command(each.name())));
      run(Command.of("docker", "network", "rm", "--", name));
    }
    run(
        post(
            "/networks/create",
            former.networks().getOrDefault(name, new JsonView(Value.Entries.EMPTY)).json()));
  }

  private void restoreSettings(SavedContainer container) {
    String name = container.name();
    Optional<SavedContainer> present = now.named(name);
    if (replaced.contains(name)) {
      changes.add(
          Change.of(
              name,
              present
                  .map(each ->
                      each.image().equals(container.image()) ? "other settings" : "other image")
                  .orElse("absent"),
              "as before"));
      // The present one keeps running if docker rejects the request.
      String temporary = name + ".plumb-new";
      run(REMOVE.command(temporary));
      run(
          WITH_IMAGE.around(
              post("/containers/create?name=" + temporary, container.creation()),
              container.image(),
              container.imageName(),
              tagged.contains(container.id()) ? "keep" : ""));
      container.networksInOrder().stream()
          .skip(container.networksAtCreation())
          .forEach(network -> connect(container, network, temporary));
      run(REMOVE.command(name));
      run(Command.of("docker", "rename", "--", temporary, name));
    } else if (!present.orElseThrow().settings().equals(container.settings())) {
      changes.add(Change.of(name, "other settings", "as before"));
      run(post("/containers/" + name + "/update", container.limits()));
      present.get().networks().stream()
          .filter(network -> !container.hasEndpointOf(present.get(), network))
          .forEach(
              network -> run(Command.of("docker", "network", "disconnect", "--", network, name)));
      container.networks().stream()
          .filter(network -> !container.hasEndpointOf(present.get(), network))
          .forEach(network -> connect(container, network, name));
    }
  }

  private void connect(SavedContainer container, String network, String name) {
    run(
        post(
            "/networks/" + network + "/connect",
            Value.object("Container", name, "EndpointConfig", container.endpoint(network))));
  }

  private void restoreState(SavedContainer container) {
    String name = container.name();
    String state =
        replaced.contains(name) ? SavedContainer.STOPPED : now.named(name).orElseThrow().state();
    if (state.equals(container.state())) {
      return;
    }
    if (!replaced.contains(name)) {
      changes.add(Change.of(name, state, container.state()));
    }
    if (state.equals(SavedContainer.STOPPED)) {
      former
          .awaited(container, "service_healthy")
          .forEach(need -> run(Command.shell(AWAIT_HEALTH, need.name())));
      run(Command.of("docker", "start", "--", name));
    } else if (state.equals(SavedContainer.PAUSED)) {
      run(Command.of("docker", "unpause", "--", name));
    }
    if (!container.state().equals(SavedContainer.RUNNING)) {
      run(
          Command.of(
              "docker",
              container.state().equals(SavedContainer.PAUSED) ? "pause" : "stop",
              "--",
              name));
    }
  }

  private static Command post(String path, Value body) {
    return POST.command(path).withInput(Bytes.utf8(JsonWriter.write(body)));
  }

  private void run(Command command) {
    steps.add(new Step.Run(command.withTimeout(LIMIT)));
  }
}
