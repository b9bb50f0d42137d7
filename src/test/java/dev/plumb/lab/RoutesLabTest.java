package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.on;
import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.InProcess;
import dev.plumb.engine.MarkModule;
import dev.plumb.engine.Route;
import dev.plumb.engine.RouteExceptions;
import dev.plumb.lab.LabHosts.Ran;
import dev.plumb.module.PlumbModule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The rows of {@code RoutesTest} that need a real host, and plumb's own modules on their routes.
 * Each change goes to node0, to which node1 delegates.
 */
@OnTheLab(
    hosts = {"node0", "node1"},
    packages = {"docker.io", "busybox-static"})
class RoutesLabTest {

  private static final String SUDOERS = "/etc/sudoers.d/zz-routes";
  private static final String SSHD = "/etc/ssh/sshd_config.d/routes.conf";
  private static final String PASSWORD = "vars: {ansible_become_password: plumb-lab}";
  private static final String RELOAD = "systemctl reload ssh";

  private static final String RESET =
      """
      rm -rf %s /etc/cron.d/routes /mnt/* /var/lib/plumb
      if rm /etc/ssh/sshd_config.d/routes*; then %s; sleep 1; fi
      """
          .formatted(SUDOERS, RELOAD);

  @TempDir Path folder;

  /** The jar only lists the modules, since plumb runs within the tests' process. */
  @BeforeEach
  void addModules() throws IOException {
    Path file = folder.resolve("marks.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new ZipEntry("META-INF/services/" + PlumbModule.class.getName()));
      for (PlumbModule<?, ?> module : MarkModule.kinds()) {
        jar.write((module.getClass().getName() + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.writeString(folder.resolve("plumb.yml"), "modules: marks.jar\n");
  }

  @AfterEach
  void resetHost() {
    output("node0", RESET);
  }

  static Stream<Arguments> cells() {
    return RouteExceptions.LAB_ROWS.stream()
        .flatMap(row -> Stream.of(Route.values()).map(route -> Arguments.of(row, route)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cells")
  void holdsUnlessItIsAnException(String row, Route route) {
    RouteExceptions.verify(
        row,
        route,
        switch (row) {
          case "LoginProtection" -> () -> keepsTheLogin(route, "--safe");
          case "Login without --safe" -> () -> keepsTheLogin(route, "--no-safe");
          case "allow_lockout" -> () -> endsTheLoginOnPurpose(route);
          case "Validations" -> () -> writesNoRejectedFile(route);
          case "Postponement" -> () -> continuesAtADeadService(route);
          default -> throw new IllegalArgumentException(row);
        });
  }

  private static String forbidSudo() {
    return "{path: %s, line: 'deploy ALL=(ALL) !ALL'}".formatted(SUDOERS);
  }

  private void keepsTheLogin(Route route, String mode) throws IOException {
    assertThat(apply(route, forbidSudo(), mode).endedWith(6).out())
        .contains("Change locks plumb out");
    output("deploy@node0", "sudo -n true");
  }

  private void endsTheLoginOnPurpose(Route route) throws IOException {
    apply(route, forbidSudo() + ", allow_lockout: true", "--safe").endedWith(0);
    on("deploy@node0", "sudo -n true").endedWith(1);
  }

  private void writesNoRejectedFile(Route route) throws IOException {
    Ran run =
        apply(
            route, "{path: /etc/cron.d/routes, line: '@daily duke true', by: transfer}", "--safe");

    assertThat(run.endedWith(3).out()).contains("no such user: duke");
    output("node0", "test ! -e /etc/cron.d/routes");
  }

  /** A module needs the service with which its name begins. */
  private void continuesAtADeadService(Route route) throws IOException {
    output(
        "node0",
        """
        printf '[Service]\\nExecStartPre=/bin/false\\nExecStart=/bin/true\\n' >/etc/systemd/system/mark.service
        ! systemctl start mark
        """);
    try {
      assertThat(apply(route, "{path: /mnt/missing/x}", "--safe").out())
          .contains("postponed, because mark.service is down", "the play goes on");
    } finally {
      output("node0", "systemctl reset-failed mark");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node0 | admin  | --safe    | " + PASSWORD,
        "node0 | deploy | --no-safe | port: 2222",
        "node0 | deploy | --no-safe | become_flags: -H",
        "node1 | deploy | --safe    | delegate_to: node0"
      })
  void restoresTheSettingsOfSshdAfterABlock(String host, String user, String mode, String keyword)
      throws IOException {
    output(
        "node0",
        "printf 'Port 22\\nPort 2222\\n' >/etc/ssh/sshd_config.d/routes-ports.conf; " + RELOAD);

    Ran run = apply(host, user, sshd("AllowUsers root amdin", keyword), mode);

    assertThat(run.endedWith(6).out()).contains("Change locks plumb out");
    output(user + "@node0", "test ! -e " + SSHD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"node0 | admin | " + PASSWORD, "node1 | deploy | delegate_to: node0"})
  void keepsAHarmlessSettingOfSshd(String host, String user, String keyword) throws IOException {
    Ran run = apply(host, user, sshd("MaxAuthTries 5", keyword), "--safe");

    assertThat(run.endedWith(0).out()).doesNotContain("Warning");
    assertThat(output(user + "@node0", "cat " + SSHD)).isEqualTo("MaxAuthTries 5");
  }

  @Test
  void keepsAFileOfTheOnlyTaskThatHasThePassword() throws IOException {
    String tasks =
        "tasks: [{command: 'true'}, {copy: {dest: /mnt/x, content: x}, become: true, %s}]"
            .formatted(PASSWORD);

    Ran run = apply("node0", "admin", tasks, "--safe");

    assertThat(run.endedWith(0).out()).doesNotContain("Warning");
    assertThat(output("node0", "cat /mnt/x")).isEqualTo("x");
  }

  @Test
  void letsABlockEndItsLoginOnPurpose() throws IOException {
    apply("node0", "admin", sshd("DenyUsers admin", PASSWORD + ", allow_lockout: true"), "--safe")
        .endedWith(0);

    on("admin@node0", "true").endedWith(255);
  }

  @ParameterizedTest
  @CsvSource({"deploy, --safe", "deploy, --no-safe", "admin, --safe"})
  void letsABootstrapAsRootForbidTheLoginOfRoot(String user, String mode) throws IOException {
    String asRoot = "vars: {ansible_user: root, ansible_port: 22}";
    try {
      apply("node0", user, sshd("DenyUsers root", asRoot), mode).endedWith(0);

      on("node0", "true").endedWith(255);
    } finally {
      output("deploy@node0", "sudo sh -c '" + RESET + "'");
    }
  }

  @Test
  void warnsIfOnlyTheLoginOfABlockIsLeft() throws IOException {
    String block = sshd("DenyUsers deploy", "vars: {ansible_user: root, ansible_port: 22}");

    Ran run = apply("node0", "deploy", "pre_tasks: [{ping: {}}]\n" + block);

    assertThat(run.endedWith(0).out()).contains("Login has changed", "ansible_user: root");
  }

  @Test
  void letsABlockWithItsOwnPasswordMoveThePort() throws IOException {
    Ran moved = apply("node0", "admin", sshd("Port 2222", PASSWORD), "--safe");
    Ran back =
        apply(
            "node0",
            "root",
            sshd("Port 22", "allow_lockout: true"),
            "-e",
            "ansible_port=2222",
            "-e",
            "ansible_ssh_extra_args=-oHostKeyAlias=" + LabHosts.address("node0"));

    moved.endedWith(0);
    back.endedWith(0);
  }

  @Test
  void startsAServiceOnlyOnTheDelegate() throws IOException {
    onBoth(
        "printf '[Service]\\nExecStart=/bin/sleep 1d\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/till.service");

    apply("node1", "root", "tasks: [{rolling_service: {name: till}, delegate_to: node0}]")
        .endedWith(0);

    assertThat(onBoth("systemctl is-active till || :")).containsExactly("active", "inactive");
  }

  @Test
  void removesAnImageOnlyOnTheDelegate() throws IOException {
    onBoth("tar -c /etc/hostname | docker import - routes:1");

    Ran run =
        apply(
            "node1",
            "root",
            "tasks: [{docker_image: {name: 'routes:1', state: absent}, delegate_to: node0}]");

    assertThat(run.endedWith(0).out()).contains("node1 -> node0");
    assertThat(onBoth("docker images -q routes | wc -l")).containsExactly("0", "1");
  }

  @Test
  void createsOneNetworkOnOneHostInAnsibleContent() throws IOException {
    String tasks =
        """
        tasks:
          - community.docker.docker_network: {name: "once-{{ item }}"}
            run_once: true
            loop: [a, b]
            loop_control: {break_when: "item == 'a'"}
        """;

    apply("node0:node1", "root", tasks, "--ansible").endedWith(0);

    assertThat(onBoth("docker network ls -f name=once --format '{{.Name}}'"))
        .containsExactly("once-a", "");
  }

  @Test
  void reachesTheCorrectionOfADeadDockerOnOneHost() throws IOException {
    String tasks =
        """
        tasks:
          - docker_network: {name: kept}
          - docker_image: {name: 'kept:1', source: local}
          - when: inventory_hostname == 'node0'
            block:
              - copy: {dest: /etc/default/docker, content: ""}
              - service: {name: docker, state: started}
        """;
    onBoth("tar -c /etc/hostname | docker import - kept:1");
    output(
        "node0",
        """
        set -e; docker network create kept; mkdir -p /etc/systemd/system/docker.service.d
        printf '[Unit]\\nStartLimitIntervalSec=0\\n[Service]\\nRestart=no\\n' >/etc/systemd/system/docker.service.d/routes.conf
        systemctl daemon-reload; echo DOCKER_OPTS=--misspelt >/etc/default/docker
        systemctl restart docker || systemctl stop docker.socket
        """);
    try {
      Ran run = apply("node0:node1", "root", tasks, "--safe");

      assertThat(run.endedWith(0).out()).contains("postponed, because docker.service is down");
      assertThat(onBoth("docker network ls -f name=kept --format '{{.Name}}'"))
          .containsExactly("kept", "kept");
    } finally {
      output("node0", ": >/etc/default/docker; systemctl start docker");
    }
  }

  private static List<String> onBoth(String line) {
    return List.of(output("node0", line), output("node1", line));
  }

  /** Returns a block with some keywords that gives sshd a setting. */
  private static String sshd(String setting, String keywords) {
    return """
    tasks:
      - {become: true, %s, block: [
          {copy: {dest: %s, content: "%s\\n", mode: "0644"}},
          {service: {name: ssh, state: reloaded}}]}
    """
        .formatted(keywords, SSHD, setting);
  }

  /** Logs in as deploy, so that a lockout leaves the login of root. */
  private Ran apply(Route route, String arguments, String mode) throws IOException {
    String play =
        "become: true\npost_tasks: [{debug: {msg: \"the play ${'goes'} on\"}}]\n"
            + route.tasks(route.module() + ": " + arguments, "/mnt/leader");
    return apply(route == Route.DELEGATE ? "node1" : "node0", "deploy", play, mode);
  }

  private Ran apply(String hosts, String user, String play, String... options) throws IOException {
    String head =
        "- hosts: %s\n  gather_facts: false\n  vars: {ansible_user: %s, deputy: node0}\n"
            .formatted(hosts, user);
    Path site = Files.writeString(folder.resolve("site.yml"), head + play.indent(2));
    List<String> words =
        new ArrayList<>(
            List.of(
                "apply", site.toString(), "--settle", "0", "-i", LabHosts.inventory().toString()));
    words.addAll(List.of(options));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status =
        InProcess.runIn(
            folder,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            words.toArray(String[]::new));
    return new Ran(status, out.toString(StandardCharsets.UTF_8));
  }
}
