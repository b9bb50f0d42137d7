package dev.plumb.builtin.docker.service;

import dev.plumb.builtin.docker.EngineApi;
import dev.plumb.builtin.docker.service.SwarmServiceState.Service;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.Value;
import java.time.Duration;

/** The steps that change and await a service. */
final class ServiceSteps {

  /**
   * Succeeds when no update is under way and all tasks have run for three seconds: a task that
   * fails at once also has the state "running" for a moment.
   */
  private static final String RUNS =
      """
      tasks() {
        docker service ps --filter desired-state=running --format '{{.ID}} {{.CurrentState}}' "$1" | cut -d ' ' -f 1,2 | sort
      }
      update() {
        docker service inspect --format '{{with .UpdateStatus}}{{.State}}{{end}}' "$1"
      }
      runs() {
        case $(update "$1") in updating | rollback_started) return 1 ;; esac
        before=$(tasks "$1")
        desired=$(docker service ls --filter "name=$1" --format '{{.Name}} {{.Replicas}}' | sed -n "s|^$1 [0-9]*/\\\\([0-9]*\\\\).*|\\\\1|p")
        [ "$(echo "$before" | grep -c ' Running$')" = "$desired" ] && sleep 3 && [ "$(tasks "$1")" = "$before" ] &&
          case $(update "$1") in updating | rollback_started) return 1 ;; esac
      }
      """;

  private ServiceSteps() {}

  static Step create(Value.Entries serviceSpec) {
    return EngineApi.post("/services/create", serviceSpec);
  }

  static Step update(Service service, Value.Entries serviceSpec) {
    return EngineApi.post(
        "/services/%s/update?version=%d".formatted(service.id(), service.version()), serviceSpec);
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
        Command.shell(
                """
                # wait for the tasks of
                %send=$(($(date +%%s) + $2))
                reason="do not run after $2 s"
                while [ "$(date +%%s)" -lt "$end" ]; do
                  runs "$1"
                  status=$?
                  case $3/$(update "$1") in
                    updated/paused) reason='failed, and docker paused the update'; break ;;
                    updated/rollback_*) reason='failed, and docker rolled the update back'; break ;;
                  esac
                  [ $status != 0 ] || exit 0
                  sleep 1
                done
                {
                  echo "Tasks of the service $1 $reason. They report:"
                  docker service ps --no-trunc --format '{{.CurrentState}}{{with .Node}} on {{.}}{{end}} {{.Error}}' "$1" | head -n 6
                  echo "To read their output, run: docker service logs $1"
                } >&2
                exit 1
                """
                    .formatted(RUNS),
                spec.name(),
                Long.toString(Math.max(1, spec.waitTimeout().toSeconds())),
                updated ? "updated" : "created")
            .withTimeout(spec.waitTimeout().plusMinutes(2)));
  }

  static Step.Await awaitTasks(SwarmServiceSpec spec) {
    return new Step.Await(
        Command.shell("# all tasks run of\n" + RUNS + "runs \"$1\"\n", spec.name()),
        spec.waitTimeout(),
        Duration.ofSeconds(1));
  }
}
