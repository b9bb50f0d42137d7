package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Containers after an undo, with the real docker, compose and registry. {@code
 * -Dplumb.containerd=true} selects that image store.
 */
@OnTheLab(
    hosts = "node1",
    packages = {"docker.io", "busybox-static", "docker-registry"})
@Tag("long")
class ContainerUndoLabTest {

  private static final String HOST = "node1";
  private static final String IMAGE = "localhost:5000/shop";
  private static final String SECRET = "hunter2hunter2";

  /** The image "bad" ends at once, and so does the variable MODE or a file with that word. */
  private static final String SERVICE =
      "image: '%s:%%s', restart: always, stop_signal: SIGKILL, volumes: [/anonymous, '/srv/shop/conf:/conf']"
          .formatted(IMAGE);

  @TempDir Path folder;

  @BeforeAll
  static void install() {
    if (Boolean.getBoolean("plumb.containerd")) {
      NewerDocker.useContainerdStore(HOST);
    }
    output(
        HOST,
        """
        set -e
        echo '{version: 0.1, storage: {inmemory: {}}, http: {addr: "localhost:5000"}}' >/etc/docker/registry/config.yml
        systemctl restart docker-registry; systemctl start docker
        """);
    output(
        HOST,
        """
        set -e; cd $(mktemp -d); mkdir bin; cp /bin/busybox bin; chroot . /bin/busybox --install -s /bin
        for tag in good bad; do
          echo "echo $tag \\$MODE \\$(cat /conf/*) | grep bad && exit 1; exec sleep 1d" >run
          tar c bin run | docker import -c 'CMD ["sh", "/run"]' - %s:$tag
        done
        """
            .formatted(IMAGE));
  }

  @AfterEach
  void remove() {
    output(
        HOST,
        "docker ps -aq -f name=shop | xargs -r docker rm -fv; docker network ls -qf name=shop | xargs -r docker network rm; rm -rf /srv/shop");
  }

  private LabHosts.Ran plumb(String... words) {
    return LabHosts.launch(folder, words);
  }

  /**
   * @param tasks the last line is a handler if it begins with its name
   */
  private LabHosts.Ran apply(String tasks, String... more) throws IOException {
    if (tasks.contains("compose")) {
      NewerDocker.installCompose(HOST);
    }
    Files.writeString(
        folder.resolve("plumb.yml"), "keep_undo: 5\ninventory: " + LabHosts.inventory());
    Files.writeString(
        folder.resolve("site.yml"),
        "- hosts: %s\n  gather_facts: false\n  tasks:\n  - file: {path: /srv/shop/conf, state: directory}\n%s"
            .formatted(
                HOST, tasks.replace("- {name: deploy", "handlers:\n- {name: deploy").indent(2)));
    return plumb(
        Stream.concat(Stream.of("apply", "site.yml"), Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void checksTheHealthOfAnImageWithoutAShellAlsoAfterAnUndo() throws IOException {
    output(HOST, "tar -C /bin -c busybox | docker import - bare; docker network create shop");
    String task =
        """
        - docker_container: {name: shop, image: bare, state: healthy, command: [/busybox, sleep, 1d], stop_signal: SIGKILL, env: {MODE: '%s'},
            volumes: [/anonymous], networks: [{name: shop, aliases: [www]}], healthcheck: {test: [CMD, /busybox, 'true'], interval: 1s}}
        """;
    apply(task.formatted("a \"b\"")).endedWith(0);
    plumb("check", "site.yml").endedWith(0);
    String before = state();
    apply(task.formatted("c")).endedWith(0);

    plumb("undo", "last").endedWith(0);

    assertThat(state()).isEqualTo(before);
    assertThat(output(HOST, "docker inspect -f '{{json .Config.Healthcheck}}' shop"))
        .isEqualTo("{\"Test\":[\"CMD\",\"/busybox\",\"true\"],\"Interval\":1000000000}");
  }

  @Test
  void keepsTheShellForAHealthCheckThatNamesABuiltIn() throws IOException {
    apply(
            "- docker_container: {name: shop, image: '%s:good', state: healthy, healthcheck: {test: [CMD, exit, '0'], interval: 1s}}"
                .formatted(IMAGE))
        .endedWith(0);
  }

  /** Prints what must be the same after an undo. */
  private static String state() {
    return output(
        HOST,
        """
        for name in $(docker ps -a -f name=shop --format '{{.Names}}' | sort); do
          docker inspect -f '{{.Name}} {{.State.Status}} {{.Image}} {{.Config.Image}} {{.Config.Env}} {{.HostConfig.RestartPolicy}} {{.HostConfig.Memory}} {{.HostConfig.PortBindings}}{{range $name, $_ := .NetworkSettings.Networks}} {{$name}}{{end}}' $name
          docker inspect -f '{{range .Mounts}}{{println .Destination .Source}}{{end}}' $name | sort
        done
        docker network ls -f name=shop --format '{{.Name}}'
        """);
  }

  /** Applies both, and returns the output of the second. */
  private String takesBack(String good, String bad) throws IOException {
    apply(good).endedWith(0);
    String before = state();

    String out = apply(bad, "--safe", "-vv").endedWith(3).out();

    assertThat(out)
        .contains(HOST + " is undone.", "went down, and runs again.")
        .doesNotContain(SECRET);
    assertThat(state()).isEqualTo(before);
    return out;
  }

  private static String file(String name, String content) {
    return "- {copy: {dest: /srv/shop/%s, content: \"%s\"}}\n".formatted(name, content);
  }

  private static String notifying(String task) {
    return task.replaceFirst("}\n$", ", notify: deploy}\n");
  }

  private static String project(String tag, String more) {
    return file(
        "compose.yml",
        "services: {web: {%s, env_file: web.env}%s}".formatted(SERVICE.formatted(tag), more));
  }

  private static void publish(String tag) {
    output(
        HOST,
        """
        now=$(docker images -q %1$s:latest); docker tag %1$s:%2$s %1$s:latest; docker push -q %1$s:latest
        docker tag ${now:-%1$s:%2$s} %1$s:latest
        """
            .formatted(IMAGE, tag));
  }

  @ParameterizedTest
  @ValueSource(strings = {"- {", "- {name: deploy, "})
  void bringsAProjectBackAfterAChangeOfItsVariables(String start) throws IOException {
    String up = start + "docker_compose_v2: {project_src: /srv/shop}}";
    String good = file("web.env", "TOKEN=" + SECRET);
    String bad = file("web.env", "MODE=bad");
    boolean isHandler = start.contains("deploy");

    takesBack(
        project("good", "") + (isHandler ? notifying(good) : good) + up,
        project("good", "") + (isHandler ? notifying(bad) : bad) + up);

    assertThat(
            apply(project("good", "") + good + "- docker_compose_v2: {project_src: /srv/shop}")
                .endedWith(0)
                .count("changed"))
        .isZero();
  }

  @Test
  void bringsBackTheServicesThatAProjectHad() throws IOException {
    String up =
        file("web.env", "A=1")
            + "- docker_compose_v2: {project_src: /srv/shop, remove_orphans: true}";
    String other = ", %s: {image: '" + IMAGE + ":good', stop_signal: SIGKILL, %s}";

    takesBack(
        project("good", other.formatted("sidecar", "network_mode: 'service:web'")) + up,
        project("bad", other.formatted("added", "networks: [back]") + "}\\nnetworks: {back: {}")
            + up);
  }

  @Test
  void runsComposeForAContainerThatACommandHasReplaced() throws IOException {
    String up = file("web.env", "A=1") + "- command: {cmd: docker compose up -d, chdir: /srv/shop}";
    apply(project("good", "") + up).endedWith(0);
    String before = state();

    assertThat(apply(project("bad", "") + up, "--safe").endedWith(3).out()).contains("runs again.");

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void runsComposeAfterAFailedTestBesideAnUndeclaredCommand() throws IOException {
    String up =
        """
        - command: {cmd: docker compose up -d --build, chdir: /srv/shop}
        - command: docker exec shop-web-1 sh -c 'test $A = 1'
          changed_when: false
          check_mode: false
        """;
    apply(project("good", "") + file("web.env", "A=1") + up).endedWith(0);

    String shown =
        apply(project("good", "") + file("web.env", "A=2") + up, "--safe").endedWith(3).out();

    assertThat(output(HOST, "docker exec shop-web-1 sh -c 'echo $A'")).as(shown).isEqualTo("1");
  }

  @Test
  void bringsAProjectBackWhoseTaskHasFailed() throws IOException {
    String up =
        file("web.env", "A=1")
            + "- docker_compose_v2: {project_src: /srv/shop, wait: true, wait_timeout: 20}";
    String database =
        ", db: {image: '%s:%%s', stop_signal: SIGKILL, healthcheck: {test: 'true', interval: 1s}}, app: {image: '%<s:good', stop_signal: SIGKILL, environment: {V: %%<s}, depends_on: {db: {condition: service_healthy}}}"
            .formatted(IMAGE);

    takesBack(
        project("good", database.formatted("good")) + up,
        project("good", database.formatted("bad")) + up);
  }

  @Test
  void doesNotRepeatTheDefinitionOfAHandler() throws IOException {
    String up =
        "- {name: deploy, docker_compose_v2: {project_name: shop, definition: {services: {web: {%s}}}}}";

    takesBack(
        notifying(file("version", "1")) + up.formatted(SERVICE.formatted("good")),
        notifying(file("version", "2")) + up.formatted(SERVICE.formatted("bad")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"recreate: always", "state: restarted"})
  void restartsAProjectWithItsRestoredFiles(String how) throws IOException {
    String files = project("good", "") + file("web.env", "A=1");
    String up = "- {name: deploy, docker_compose_v2: {project_src: /srv/shop, %s}}".formatted(how);

    takesBack(
        files + notifying(file("conf/a", "good")) + up,
        files + notifying(file("conf/a", "bad")) + up);
  }

  @Test
  void runsComposeAgainForFilesThatItCopies() throws IOException {
    String tasks =
        file(
                "compose.yml",
                "services: {web: {image: '%s:good', restart: always, stop_signal: SIGKILL, configs: [{source: a, target: /conf/a}], environment: {V: %%1$s}}}\\nconfigs: {a: {content: %%1$s}}"
                    .formatted(IMAGE))
            + "- docker_compose_v2: {project_src: /srv/shop}";

    takesBack(tasks.formatted("good"), tasks.formatted("bad"));

    assertThat(output(HOST, "docker exec shop-web-1 cat /conf/a")).isEqualTo("good");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker_compose_v2: {project_name: shop, pull: always, definition: {services: {web: {image: '%s', restart: always, stop_signal: SIGKILL}}}}",
        "docker_container: {name: shop, pull: always, image: '%s', restart_policy: always, stop_timeout: 0}"
      })
  void runsTheImageThatATagNamedBeforeAPull(String task) throws IOException {
    String tasks = "- " + task.formatted(IMAGE + ":latest");
    publish("good");
    apply(tasks).endedWith(0);
    apply(tasks).endedWith(0);
    String before = state();
    assertThat(plumb("undo", "last", "--check").out()).contains("present -> absent");
    publish("bad");

    assertThat(apply(tasks, "--safe").endedWith(3).out()).contains(HOST + " is undone.");

    assertThat(state()).isEqualTo(before);
    output(HOST, "docker tag %s:good %<s:latest".formatted(IMAGE));
  }

  @Test
  @Tag("gate")
  void takesEachChangeOfAContainerBackInTurn() throws IOException {
    output(HOST, "docker network create shop-a; docker network create shop-b");
    String task =
        "- docker_container: {name: shop, image: '%s:good', stop_timeout: 0, volumes: [/anonymous], published_ports: ['8391:80'], %%s}"
            .formatted(IMAGE);
    String first =
        task.formatted(
            "env: {TOKEN: "
                + SECRET
                + "}, networks: [{name: shop-a}, {name: shop-b, aliases: [web]}]");
    String none = state();
    apply(first).endedWith(0);
    output(HOST, "docker exec shop touch /anonymous/data");
    String one = state();
    apply(task.formatted("env: {TOKEN: other}, networks: [{name: shop-a}]")).endedWith(0);
    String two = state();
    apply("- docker_container: {name: shop, state: absent}").endedWith(0);
    String[] ids =
        output(HOST, "ls -t /var/lib/plumb/undo | head -n 3 | cut -d . -f 1").split("\n");

    assertThat(plumb("undo", ids[1]).endedWith(6).out()).contains("Changed since");
    plumb("undo", ids[0]).endedWith(0);
    assertThat(state()).isEqualTo(two);
    assertThat(plumb("undo", ids[1], "-vv", "--diff").endedWith(0).out()).doesNotContain(SECRET);
    assertThat(state()).isEqualTo(one);
    assertThat(output(HOST, "docker exec shop ls /anonymous")).isEqualTo("data");
    assertThat(plumb("undo", ids[1]).endedWith(0).out()).contains("Nothing to restore");
    assertThat(apply(first).endedWith(0).count("changed")).isZero();
    plumb("undo", ids[2]).endedWith(0);
    assertThat(state()).isEqualTo(none);
  }

  @Test
  void keepsAContainerWhoseChangeWasInPlace() throws IOException {
    output(HOST, "docker network create shop-a; docker network create shop-b");
    String task =
        "- docker_container: {name: shop, image: '" + IMAGE + ":good', stop_timeout: 0, %s}";
    apply(task.formatted("networks: [{name: shop-a}]")).endedWith(0);
    String before = state() + output(HOST, "docker ps -q -f name=shop");
    apply(task.formatted("networks: [{name: shop-b}], restart_policy: always")).endedWith(0);

    plumb("undo", "last").endedWith(0);

    assertThat(state() + output(HOST, "docker ps -q -f name=shop")).isEqualTo(before);
  }

  @Test
  void bringsARemovedProjectBackUnlessItsVolumesAreGone() throws IOException {
    String files = project("good", "") + file("web.env", "A=1");
    String task = "- docker_compose_v2: {project_src: /srv/shop, %s}";
    apply(files + task.formatted("state: present")).endedWith(0);
    String before = state();
    apply(files + task.formatted("state: absent")).endedWith(0);

    plumb("undo", "last").endedWith(0);

    assertThat(state()).isEqualTo(before);
    apply(files + task.formatted("state: absent")).endedWith(0);
    output(HOST, "docker volume ls -qf dangling=true | xargs docker volume rm");
    assertThat(plumb("undo", "last").endedWith(6).out()).contains("needs the volume");
  }

  @Test
  void keepsTheFormerImageThroughAPrune() throws IOException {
    String tasks =
        """
        - {shell: 'printf "FROM %s:%s\\nLABEL built=here" | docker build -t shop-built -', changed_when: false}
        - docker_container: {name: shop, image: shop-built, restart_policy: always, stop_signal: SIGKILL}
        - {command: docker image prune -f, changed_when: false}
        """;

    takesBack(tasks.formatted(IMAGE, "good"), tasks.formatted(IMAGE, "bad"));
  }
}
