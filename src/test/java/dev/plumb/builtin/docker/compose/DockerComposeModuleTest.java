package dev.plumb.builtin.docker.compose;

import static dev.plumb.builtin.EffectsOfPlans.effects;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.compose.ComposeProject.Container;
import dev.plumb.builtin.docker.compose.ComposeProject.Known;
import dev.plumb.builtin.docker.compose.ComposeProject.Service;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DockerComposeModuleTest {

  private final ModuleHarness<ComposeSpec, ComposeProject> compose =
      ModuleHarness.of(new DockerComposeModule());

  private static final Container WEB = new Container("1", "web", "a1", "Up");
  private static final Container JOB = new Container("2", "job", "b2", "Exited (0)");

  private static Known project(Container... containers) {
    return new Known(
        new TreeMap<>(Map.of("web", new Service("a1", 1), "job", new Service("b2", 1))),
        List.of(containers),
        containers.length == 0 ? 0 : 1,
        0,
        new TreeMap<>());
  }

  @Test
  void startsWhatDoesNotRunWithTheSettingsOfTheFiles() {
    compose
        .plan("project_src: /srv/web", project())
        .needs(
            """
            job: absent -> running
              run docker compose --project-directory /srv/web up --detach --
            web: absent -> running
            """);
    compose
        .plan(
            "{project_src: /srv/web, services: [web], remove_orphans: true}",
            project(
                new Container("1", "web", "old", "Up"), JOB, new Container("3", "gone", "c", "Up")))
        .needs(
            """
            gone: not in the files -> absent
              run docker compose --project-directory /srv/web up --detach --remove-orphans -- web
            web: other settings -> running
            """);
    compose.plan("{project_src: /srv/web, services: [web]}", project(WEB)).isInSync();
    compose
        .plan("{project_src: /srv/web, services: [web], scale: {web: 2}}", project(WEB))
        .needs(
            """
            web: 1 of 2 -> running
              run docker compose --project-directory /srv/web up --detach --scale web=2 -- web
            """);
  }

  @Test
  void takesAnOlderContainerForTheSame() {
    assertThat(listed(WEB, "Up 1 minute"))
        .isEqualTo(listed(WEB, "Up 2 minutes"))
        .isNotEqualTo(listed(new Container("9", "web", "a1", "Up"), "Up 1 minute"));
  }

  private static Known listed(Container container, String status) {
    return project(container)
        .with(
            new ComposeListing(
                Optional.of(ComposeListing.readContainers("{\"Status\":\"" + status + "\"}")),
                Optional.empty()));
  }

  @Test
  void acceptsAfterwardsThatAContainerHasDoneItsWork() {
    DockerComposeModule module = new DockerComposeModule();
    ComposeSpec spec = compose.read("project_src: /srv/web");

    assertThat(module.plan(spec, project(WEB, JOB)).toString()).contains("job");
    assertThat(module.recheck(spec, project(WEB, JOB)).toString()).doesNotContain("job");
  }

  @Test
  void leavesACompletedServiceThatAnotherWaitsFor() {
    String answer =
        """
        {"name": "web", "services": {"job": {}, "web": {"depends_on": {"job": {"condition": "%s"}}}}}
        \0job b2
        web a1
        \0web 1 web a1 Up 2 hours
        web 2 job b2 Exited (%d) 2 hours ago
        \0web
        """;
    String args = "project_src: /srv/web";
    String again =
        "job: stopped -> running\n  run docker compose --project-directory /srv/web up --detach --\n";

    compose.plan(args, read(answer.formatted("service_completed_successfully", 0))).isInSync();
    compose.plan(args, read(answer.formatted("service_completed_successfully", 1))).needs(again);
    compose.plan(args, read(answer.formatted("service_started", 0))).needs(again);
  }

  @Test
  void stopsAndRemoves() {
    compose
        .plan("{project_src: /srv/web, state: stopped, timeout: 5}", project(WEB, JOB))
        .needs(
            """
            web: running -> stopped
              run docker compose --project-directory /srv/web up --no-start --timeout 5 --
              run docker compose --project-directory /srv/web stop --timeout 5 --
            """);
    compose
        .plan("{project_src: /srv/web, state: absent, remove_volumes: true}", project(WEB))
        .needs(
            """
            project: present -> absent
              run docker compose --project-directory /srv/web down --volumes
            """);
    compose.plan("{project_src: /srv/web, state: absent}", project()).isInSync();
  }

  @Test
  void removesTheVolumesThatAnInterruptedRemovalLeft() {
    String answer =
        """
        {"name": "web", "volumes": {"data": {"name": "web_data"}, "old": {"name": "web_old", "external": true}}}
        \0\0\0web web_old
        web web_undeclared
        """;
    String args = "{project_src: /srv/web, state: absent, remove_volumes: true}";

    compose.plan(args, read(answer)).isInSync();
    compose.plan(args.replace("true", "false"), read(answer + "web web_data\n")).isInSync();
    compose
        .plan(args, read(answer + "web web_data\n"))
        .needs(
            """
            project: present -> absent
              run docker compose --project-directory /srv/web down --volumes
            """);
  }

  @Test
  void renamesTheContainerOfAnInterruptedReplacement() {
    String answer =
        """
        {"name": "web", "services": {"app": {}, "db": {"container_name": "0123456789ab_db"}}}
        \0app a1
        db b2
        \0web 1 app a1 Up 3 seconds
        web 2 db b2 Up 3 seconds
        \0web app 2597baabdef7_web-app-1
        web db 0123456789ab_db
        """;

    compose
        .plan("project_src: /srv/web", read(answer))
        .needs(
            """
            app: half replaced -> running
              run docker compose --project-directory /srv/web up --detach --
              run restore the name of 2597baabdef7_web-app-1
            """);
    compose.plan("{project_src: /srv/web, services: [db]}", read(answer)).isInSync();
  }

  private static ComposeProject read(String answer) {
    return ((Reading.Observed<ComposeProject>) ComposeProject.parse(Exec.Exited.of(0, answer, "")))
        .state();
  }

  @Test
  void needsComposeAndReadableFiles() {
    compose
        .plan("project_src: /srv/web", new ComposeProject.NoCompose())
        .isBlocked("Docker Compose is not installed")
        .fixableByEarlierTask();
    compose
        .plan("project_src: /srv/web", new ComposeProject.Invalid("no configuration file provided"))
        .isBlocked("Project cannot be read")
        .fixableByEarlierTask();
    compose.rejects(
        "definition: {services: {}}",
        "Invalid arguments: The module docker_compose_v2 needs \"project_name\" with"
            + " \"definition\".");
  }

  @Test
  void readsTheAnswerOfComposeAndDocker() {
    String answer =
        """
        {"name": "web", "services": {"job": {"deploy": {"replicas": 2}}, "web": {"image": "x"}}}
        \0job b2
        web a1
        \0web 1 web a1 Up 3 seconds
        other 7 web a1 Up 3 seconds
        web 2 job b2 Exited (0) 1 second ago
        \0web
        other
        """;

    assertThat(ComposeProject.parse(Exec.Exited.of(0, answer, "")))
        .isEqualTo(
            Reading.of(
                new Known(
                    new TreeMap<>(Map.of("web", new Service("a1", 1), "job", new Service("b2", 2))),
                    List.of(WEB, JOB),
                    1,
                    0,
                    new TreeMap<>(),
                    ComposeListing.NONE,
                    new ComposeProject.Sources(List.of(), List.of("x"), List.of()),
                    Optional.empty())));
    assertThat(ComposeProject.parse(Exec.Exited.of(126, "", "")))
        .isEqualTo(Reading.of(new ComposeProject.NoCompose()));
  }

  @Test
  void readsTheListsOfOldAndNewVersions() {
    String web =
        "{\"Name\":\"web-1\",\"Labels\":\"a=b=c\",\"Networks\":\"x,y\",\"Publishers\":null}";
    assertThat(ComposeListing.readContainers(web))
        .isEqualTo(ComposeListing.readContainers("[" + web + "]"))
        .containsExactly(
            Value.object(
                "Name",
                "web-1",
                "Labels",
                Map.of("a", "b=c"),
                "Networks",
                List.of("x", "y"),
                "Publishers",
                List.of(),
                "Names",
                List.of("web-1")));
    assertThat(ComposeListing.readImages("{\"web-1\":{\"Tag\":\"a\"}}"))
        .isEqualTo(ComposeListing.readImages("[{\"Tag\":\"a\"}]"))
        .hasSize(1);
  }

  @Test
  void countsABuildAsAChangeOnRequest() {
    assertThat(
            compose
                .module()
                .plan(
                    compose.read(
                        "{project_src: /a, services: [web], build: always, ignore_build_events: false}"),
                    project(WEB)))
        .isInstanceOf(Plan.Needed.class);
  }

  @Test
  void statesWhichServicesAreReplacedAndRemoved() {
    Known outdated =
        project(new Container("1", "web", "old", "Up"), JOB, new Container("3", "gone", "c", "Up"));

    assertThat(effects(compose, "{project_src: /web, remove_orphans: true}", outdated))
        .containsExactly(
            "removes service gone of compose project /web",
            "replaces service web of compose project /web");
    assertThat(effects(compose, "project_src: /web", project())).isEmpty();
  }
}
