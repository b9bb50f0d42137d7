package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.builtin.docker.service.SwarmServiceState.Service;
import dev.plumb.host.text.JsonView;
import dev.plumb.json.JsonWriter;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.Map;

/** The steps that change and await a service. */
final class ServiceSteps {

  private static final ShellScript RUNS = ShellScript.of(ServiceSteps.class, "service-runs.sh");

  private static final ShellScript POST = ShellScript.of(ServiceSteps.class, "service-post.sh");
  private static final ShellScript WAIT = ShellScript.of(ServiceSteps.class, "service-wait.sh");

  private ServiceSteps() {}

  static Step create(SwarmServiceSpec spec, Value.Entries serviceSpec) {
    return post(spec, "/services/create", serviceSpec);
  }

  static Step update(SwarmServiceSpec spec, Service service, Value.Entries serviceSpec) {
    return post(
        spec,
        "/services/%s/update?version=%d".formatted(service.id(), service.version()),
        serviceSpec);
  }

  private static Step post(SwarmServiceSpec spec, String path, Value.Entries serviceSpec) {
    String image =
        new JsonView(serviceSpec).object("TaskTemplate").object("ContainerSpec").text("Image");
    return new Step.Run(
        spec.api()
            .limited(
                Command.shell("# docker API: POST\n" + EngineApi.FUNCTION + POST.text(), path)
                    .withEnvironment(Map.of("REGISTRY", registry(image)))
                    .withInput(Bytes.utf8(JsonWriter.write(serviceSpec)))));
  }

  /** Returns the name under which docker keeps the login for an image. */
  static String registry(String image) {
    String first = image.substring(0, Math.max(0, image.indexOf('/')));
    return first.matches("localhost|[\\w-]*[.:][\\w.:-]*")
            && !first.matches("(index\\.)?docker\\.io")
        ? first
        : "https://index.docker.io/v1/";
  }

  static Step remove(Service service) {
    return Step.run("docker", "service", "rm", service.id());
  }

  /**
   * Waits for the tasks, and fails with what they report at the end of the time, which a plan
   * cannot know in advance.
   *
   * @param updated whether an update was just begun, which docker may pause or roll back
   */
  static Step requireTasks(SwarmServiceSpec spec, boolean updated) {
    return new Step.Run(
        WAIT.command(
                spec.name(),
                Long.toString(Math.max(1, spec.waitTimeout().toSeconds())),
                updated ? "updated" : "created")
            .withTimeout(spec.waitTimeout().plusMinutes(2)));
  }

  static Step.Await awaitTasks(SwarmServiceSpec spec) {
    return new Step.Await(
        Command.shell("# all tasks run of\n" + RUNS.text() + "runs \"$1\"\n", spec.name()),
        spec.waitTimeout(),
        Duration.ofSeconds(1));
  }
}
