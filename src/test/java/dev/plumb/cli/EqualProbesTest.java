package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Equal probes share a process, unless a task could tell. */
class EqualProbesTest {
  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
    project.variables.put("XDG_CACHE_HOME", project.path(".cache"));
    project.write(
        "modules/counted.yml",
        """
        doc: Counts its probes.
        probes:
          count: {command: [sh, -c, 'echo >>"$0"; wc -l <"$0"', "%s"]}
        properties:
          count: {now: count, wanted: count, steps: [{run: ["false"]}]}
        footprint: []
        """
            .formatted(project.path("count")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stdout  | command: cat UUID, changed_when: false, check_mode: false, environment: {LANGUAGE: ""}
          content | slurp: {src: UUID}
          count   | counted: {}
          """)
  void givesEachItemItsOwnAnswer(String key, String task) {
    String tasks =
        """
        - {stat: {path: /}, register: root}
        - {%s, loop: [a, b, c], register: all, when: root.stat.exists}
        - assert: {that: 'unique(all.results?map(each -> each.%s))?size == 3'}
        """
            .formatted(task.replace("UUID", "/proc/sys/kernel/random/uuid"), key);

    assertThat(project.run("apply", tasks)).as(project::output).isZero();
    // This run sends the questions of the first one ahead.
    assertThat(project.run("apply", tasks)).as(project::output).isZero();
  }

  @Test
  void asksOnceForCallsThatOnlyCompare() {
    assertThat(project.run("check", "- {counted: {}, loop: [a, b, c]}"))
        .as(project::output)
        .isZero();
    assertThat(project.file("count")).hasSize(1);
  }

  @Test
  void keepsTheMarkFromTheCommand() {
    String tasks =
        """
        - {command: printenv, changed_when: false, check_mode: false, register: all}
        - assert: {that: ['all.stdout?contains("PATH=")', '!all.stdout?contains("UNSHARED")']}
        """;

    assertThat(project.run("check", tasks)).as(project::output).isZero();
  }

  @Test
  void sendsEachRequest() throws IOException {
    Needs.programs("curl");
    AtomicInteger requests = new AtomicInteger();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(requests.incrementAndGet() == 3 ? 503 : 200, -1);
          exchange.close();
        });
    server.start();
    try {
      String task =
          "- {uri: {url: 'http://127.0.0.1:%d/'}, loop: [a, b, c]}"
              .formatted(server.getAddress().getPort());

      assertThat(project.run("apply", task, "--no-safe")).as(project::output).isEqualTo(3);
      assertThat(requests).hasValue(3);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void runsTheGuardOfEachItem() {
    String task =
        "- {command: {cmd: 'false', unless: 'echo >>%s'}, loop: [a, b, c]}"
            .formatted(project.path("count"));

    assertThat(project.run("check", task)).as(project::output).isZero();
    assertThat(project.file("count")).hasSize(3);
  }
}
