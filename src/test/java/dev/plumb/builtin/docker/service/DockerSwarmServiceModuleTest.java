package dev.plumb.builtin.docker.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.Recordings;
import dev.plumb.builtin.docker.service.SwarmServiceState.Managed;
import dev.plumb.change.ClusterPlan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.ClusterHarness;
import dev.plumb.remote.Step;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DockerSwarmServiceModuleTest {

  /** The task that made the service of the recording, whose volume's name is too short. */
  private static final String WEB =
      """
      name: web
      image: sha256:15dd38b50a8e7f103aaa733600bc35fe10bfe67e5c6a5c5b4587db5175317b22
      command: sleep
      args: ['9999']
      env: {A: "x y'z", EMPTY: ''}
      mounts: [{source: /etc/hostname, target: /h, readonly: true}, {type: volume, source: v, target: /v}, {type: tmpfs, target: /t}]
      networks: [{name: t1, aliases: [w]}]
      publish: [{published_port: 9000, target_port: 80, mode: host}]
      endpoint_mode: dnsrr
      replicas: 1
      placement: {constraints: ['node.role == manager'], preferences: [{spread: node.labels.plumb.host}], replicas_max_per_node: 1}
      labels: {z: '1', a: ''}
      container_labels: {c: d}
      limits: {cpus: 0.5, memory: 64M}
      reservations: {memory: 8M, cpus: 0}
      restart_config: {condition: on-failure, delay: 0s, max_attempts: 3, window: 1m30s}
      update_config: {delay: 1s, max_failure_ratio: 0.1, order: stop-first, monitor: 2s}
      rollback_config: {parallelism: 0}
      healthcheck: {test: [NONE]}
      logging: {driver: json-file, options: {max-size: 1m}}
      user: nobody
      groups: [audio]
      working_dir: /tmp
      hostname: w
      dns: [127.0.0.53]
      init: false
      read_only: true
      tty: false
      cap_drop: [net_raw]
      stop_signal: SIGKILL
      stop_grace_period: 1s
      """;

  private static final SwarmServiceState EMPTY = new Managed("s", Map.of(), Optional.empty());
  private static final SwarmServiceState WORKER = new SwarmServiceState.NoManager("is a worker");

  private final ClusterHarness<SwarmServiceSpec, SwarmServiceState> service =
      ClusterHarness.of(new DockerSwarmServiceModule());

  private SwarmServiceState recorded() {
    return Recordings.read(service.module().probe(service.read(WEB)), "service-rejected-26");
  }

  private ClusterHarness.Planned<SwarmServiceState> plan(String yaml, SwarmServiceState state) {
    return service.scenario().host("node0", yaml, WORKER).host("node1", yaml, state).plan();
  }

  /** Returns the body of the first request. */
  private static String body(ClusterHarness.Planned<SwarmServiceState> planned) {
    var needed = (ClusterPlan.Needed<SwarmServiceState>) planned.rounds().getFirst();
    return ((Step.Run) needed.changes().getFirst().change().steps().getFirst())
        .command()
        .input()
        .utf8();
  }

  @Test
  void createsOnAManagerAndWaits() {
    var planned = plan("{name: web, image: app, update_config: {delay: 1m30s}}", EMPTY);

    planned
        .describes("service: absent -> present, image app")
        .needs(
            """
            node1: service: absent -> present
              run docker API: POST /services/create
              run wait for the tasks of web 120 created
            """);
    assertThat(body(planned))
        .isEqualTo(
            """
            {"Name":"web","Mode":{"Replicated":{"Replicas":1}},"TaskTemplate":{"ContainerSpec":{"Image":"app:latest"}},"UpdateConfig":{"Parallelism":1,"Delay":90000000000}}\
            """);
  }

  @Test
  void givesTheServiceTheIdOfALocalImage() {
    String task = "{name: web, image: app, local_image: true}";
    String id = "sha256:" + "1".repeat(64);

    assertThat(
            body(
                plan(
                    task, new Managed("s", Map.of(SwarmServiceState.IMAGE, id), Optional.empty()))))
        .contains("\"Image\":\"" + id + "\"");
    plan(task, EMPTY).isBlocked("Image not found").fixableByEarlierTask();
  }

  @Test
  void warnsOnlyOfManagersOfOneSwarmWithAnotherIdOfTheLocalImage() {
    SwarmServiceSpec local = service.read("{name: web, image: app, local_image: true}");
    SwarmServiceState first = withImage("s", "1");

    assertThat(warnings(local, first, withImage("s", "2")))
        .singleElement()
        .asString()
        .contains("app:latest has on node0. It has another one on node1");
    assertThat(List.of(first, withImage("other", "2"), EMPTY, WORKER))
        .allSatisfy(second -> assertThat(warnings(local, first, second)).isEmpty());
    assertThat(warnings(service.read("{name: web, image: app}"), EMPTY, EMPTY)).isEmpty();
  }

  private static SwarmServiceState withImage(String swarm, String id) {
    return new Managed(swarm, Map.of(SwarmServiceState.IMAGE, id), Optional.empty());
  }

  private static List<String> warnings(
      SwarmServiceSpec spec, SwarmServiceState first, SwarmServiceState second) {
    HostName node0 = new HostName("node0");
    HostName node1 = new HostName("node1");
    return new DockerSwarmServiceModule()
        .warnings(Map.of(node0, spec, node1, spec), Map.of(node0, first, node1, second)).stream()
            .map(Diagnostic::detail)
            .toList();
  }

  @Test
  void findsNoDifferenceInWhatDockerStored() {
    plan(WEB + "wait_timeout: 0", recorded()).isInSync();
  }

  @Test
  void namesWhyTasksDoNotRun() {
    var waiting =
        (ClusterPlan.Waiting<SwarmServiceState>) plan(WEB, recorded()).rounds().getFirst();

    assertThat(waiting.timeoutReason().detail())
        .isEqualTo(
            """
            0 of 1 tasks of the service web run. The others report:
                rejected on node0: create v: volume name is too short, names should be at least two alphanumeric characters
            To read their output, run on node1:
                docker service logs web\
            """);
  }

  @Test
  void keepsWhatTheTaskDoesNotNameAndHidesVariables() {
    var planned = plan("{name: web, env: [A=hidden], publish: [], replicas: 0}", recorded());

    planned.needs(
        """
        node1: env: A, EMPTY -> A (new value)
          run docker API: POST /services/hqnacfj9g1155lgkqvpi9rgz2/update?version=28
          run wait for the tasks of web 120 updated
        node1: publish: [{"Protocol":"tcp","PublishMode":"host","PublishedPort":9000,"TargetPort":80}] -> none
        node1: replicas: 1 -> 0
        """);
    assertThat(body(planned))
        .contains("\"Env\":[\"A=hidden\"]", "\"User\":\"nobody\"", "\"Replicas\":0");
  }

  @Test
  void createsAgainForAnotherMode() {
    plan("{name: web, mode: global, wait_timeout: 0}", recorded())
        .needs(
            """
            node1: mode: replicated -> global
              run docker service rm hqnacfj9g1155lgkqvpi9rgz2
              run docker API: POST /services/create
            """);
  }

  @Test
  void doesNotTakeAWorkersViewForAnAbsence() {
    plan("{name: web, state: absent}", WORKER).isBlocked("No manager was reached");
  }

  @Test
  void isBlockedByAMissingNetwork() {
    plan("{name: web, image: app, networks: [t1]}", EMPTY).isBlocked("No such network");
  }

  @Test
  void namesSecretsAndConfigsByTheirIds() {
    var found = new Managed("s", Map.of("secret token", "s1"), Optional.empty());

    assertThat(
            body(
                plan(
                    "{name: web, image: app, hosts: {db: 192.0.2.7}, secrets: [{secret_name: token, mode: '0400'}], configs: [{config_name: site, config_id: c1, filename: /site}]}",
                    found)))
        .contains(
            "\"Hosts\":[\"192.0.2.7 db\"]",
            "{\"SecretID\":\"s1\",\"SecretName\":\"token\",\"File\":{\"GID\":\"0\",\"Mode\":256,\"Name\":\"token\",\"UID\":\"0\"}}",
            "{\"ConfigID\":\"c1\",\"ConfigName\":\"site\",\"File\":{\"GID\":\"0\",\"Mode\":292,\"Name\":\"/site\",\"UID\":\"0\"}}");
    plan("{name: web, image: app, configs: [{config_name: token}]}", found)
        .isBlocked("No such secret or config");
  }

  @Test
  void sendsOnlyTheOptionsOfAMountsType() {
    var planned =
        plan(
            "{name: web, image: app, resolve_image: false, mounts: [{source: /a, target: /a, propagation: rslave},"
                + " {type: volume, source: data, target: /b, no_copy: true, driver_config: {name: local}}, {type: tmpfs, target: /c, tmpfs_size: 1K}]}",
            EMPTY);

    assertThat(body(planned))
        .contains(
            "{\"BindOptions\":{\"Propagation\":\"rslave\"},\"Source\":\"/a\",\"Target\":\"/a\",\"Type\":\"bind\"}",
            "\"Type\":\"volume\",\"VolumeOptions\":{\"DriverConfig\":{\"Name\":\"local\"},\"NoCopy\":true}}",
            "{\"Target\":\"/c\",\"TmpfsOptions\":{\"SizeBytes\":1024},\"Type\":\"tmpfs\"}");
  }

  @Test
  void doesNotWaitInAnsibleContent() {
    assertThat(
            ClusterHarness.of(service.module())
                .inAnsibleContent()
                .read("{name: web}")
                .waitTimeout())
        .isZero();
  }

  @Test
  void removesWhatTheTaskDoesNotNameInAnsibleContent() {
    var planned =
        ClusterHarness.of(service.module())
            .inAnsibleContent()
            .scenario()
            .host("node0", "{name: web, image: other}", recorded())
            .plan();

    assertThat(body(planned))
        .contains("other:latest", "Replicas")
        .doesNotContain("Mounts", "Env", "nobody");
  }
}
