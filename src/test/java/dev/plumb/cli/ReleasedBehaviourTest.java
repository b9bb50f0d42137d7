package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.remote.Command;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where 0.1.0 and Ansible differ, a plumb project keeps the first and Ansible content gets the
 * second.
 */
class ReleasedBehaviourTest {

  private Project project;

  @BeforeEach
  void createProject(@TempDir Path folder) {
    project = new Project(folder);
  }

  private void applies(boolean ansible, String tasks) {
    String[] options = ansible ? new String[] {"--ansible"} : new String[0];
    assertThat(project.run("apply", tasks.replace("DIR", project.path("")), options))
        .as(project::output)
        .isZero();
  }

  private String mode(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(project.file(file)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void managesFiles(boolean ansible) throws IOException {
    project.write("tree/sub/a", "a\n");
    project.write("app.ini", "[s]\nk = 1\nk = 2\n");

    applies(
        ansible,
        """
        - shell: mkdir -p DIR/dest/sub && chmod 777 DIR/dest DIR/dest/sub
        - copy: {src: tree/, dest: DIR/dest/, directory_mode: "0700"}
        - copy: {src: tree/sub/a, dest: DIR/parent/, directory_mode: "0700"}
        - ini_file: {path: DIR/app.ini, section: s, option: k, value: "3", exclusive: false}
        - {stat: {path: DIR/app.ini}, register: found}
        - debug: {var: found.stat}
        """);

    assertThat(mode("dest")).isEqualTo("rwxrwxrwx");
    assertThat(mode("dest/sub")).isEqualTo(ansible ? "rwxrwxrwx" : "rwx------");
    assertThat(mode("parent")).isEqualTo(ansible ? "rwx------" : "rwxr-xr-x");
    assertThat(project.file("app.ini"))
        .hasContent(ansible ? "[s]\nk = 1\nk = 2\nk = 3" : "[s]\nk = 3\nk = 2");
    assertThat(project.output().contains("mimetype")).isEqualTo(ansible);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void includesVariablesOfARole(boolean ansible) {
    project.write(
        "roles/r/tasks/main.yml",
        "- include_vars: both.yml\n- include_vars: debian.yml\n- debug: {var: '[place, system]'}\n");
    project.write("roles/r/tasks/both.yml", "place: beside-tasks\n");
    project.write("roles/r/vars/both.yml", "place: in-vars\n");
    project.write("roles/r/tasks/debian.yml", "- ping:\n");
    project.write("roles/r/vars/debian.yml", "system: bookworm\n");

    applies(ansible, "- import_role: {name: r}");

    assertThat(project.output()).contains("in-vars", "bookworm");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sendsRequests(boolean ansible) throws IOException {
    assumeTrue(
        LocalModuleRunner.run(Command.shell("command -v curl")).exitedWithZero(),
        "curl is not installed");
    project.write("home/.netrc", "default login a password b\n");
    Files.createDirectory(project.file("files"));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", ReleasedBehaviourTest::sendLogin);
    server.start();
    try {
      applies(
          ansible,
          """
          - environment: {HOME: DIR/home}
            block:
              - get_url: {url: URL/login.txt, dest: DIR/files/}
              - get_url: {url: "URL/download?id=7", dest: DIR/home/}
              - get_url: {url: URL/login.gz, dest: DIR/packed}
              - uri: {url: URL/login, dest: DIR/netrc}
              - uri: {url: URL/login, dest: DIR/asked, use_netrc: true}
              - uri: {url: URL/login, dest: DIR/basic, user: a, password: b, force_basic_auth: false}
              - uri: {url: URL/login, dest: DIR/later, user: a, password: b, negotiate_auth: true}
          """
              .replace("URL", "http://127.0.0.1:" + server.getAddress().getPort()));
    } finally {
      server.stop(0);
    }

    String login = "Basic YTpi";
    assertThat(project.file(ansible ? "files/named.txt" : "files/login.txt"))
        .hasContent(ansible ? login : "none");
    assertThat(Files.readAllBytes(project.file("packed"))[0])
        .as("gzip begins with 0x1f")
        .isEqualTo((byte) (ansible ? 'B' : 0x1f));
    assertThat(project.file("netrc")).hasContent(ansible ? login : "none");
    assertThat(project.file("asked")).hasContent(login);
    assertThat(project.file("basic")).hasContent("none");
    assertThat(project.file("later")).hasContent("none");
  }

  /** Returns the login of the request, compressed and with a file name. */
  private static void sendLogin(HttpExchange exchange) throws IOException {
    String login = exchange.getRequestHeaders().getFirst("Authorization");
    exchange.getResponseHeaders().add("Content-Disposition", "attachment; filename=named.txt");
    exchange.getResponseHeaders().add("Content-Encoding", "gzip");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream body = new GZIPOutputStream(exchange.getResponseBody())) {
      body.write(Bytes.utf8(Objects.requireNonNullElse(login, "none")).toArray());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void findsFilesPastAnUnreadableDirectory(boolean ansible) throws IOException {
    // For root, every directory is readable.
    project.program(
        "bin/find",
        Bytes.utf8("#!/bin/sh\necho \"find: '/x': Permission denied\" >&2\nexit 1\n").toArray());
    String task =
        "- {find: {paths: /x}, environment: {PATH: '%s:/usr/bin:/bin'}}"
            .formatted(project.path("bin"));

    int status = ansible ? project.run("check", task, "--ansible") : project.run("check", task);

    assertThat(status == 0).as(project::output).isEqualTo(ansible);
    assertThat(project.output().contains("Permission denied")).isEqualTo(!ansible);
  }

  @Test
  void refusesAUrlForAModuleThatCannotDownload() {
    String task = "- copy: {src: 'http://127.0.0.1:1/a', dest: /nonexistent/a, remote_src: true}";

    assertThat(project.run("check", task)).isEqualTo(5);
    assertThat(project.output()).contains("must be a path on the host, but was a URL");
  }

  @Test
  void acceptsTheNameChangedMeaningAsARule() {
    String site =
        project.write("site.yml", "- hosts: all\n  tasks:\n    - ping: # noqa: changed-meaning\n");

    for (String option : new String[] {"--skip-rule", "--fail-on-rule"}) {
      assertThat(project.plumb("lint", site, "--strict", option, "changed-meaning"))
          .as(project::output)
          .isZero();
    }
  }

  @Test
  void explainsAnEscapedCommandAndAProxyButNoByteOrderMark() {
    project.write("marked.ftl", "\uFEFFa\n");

    applies(
        false,
        """
        - template: {src: marked.ftl, dest: DIR/marked}
        - debug: {msg: "::notice::done"}
        - block: [uri: {url: "http://127.0.0.1:1/", method: POST}]
          environment: {HTTP_PROXY: "http://127.0.0.1:1", http_proxy: ""}
          rescue: [meta: noop]
        """);

    assertThat(project.file("marked")).hasContent("a");
    assertThat(project.output())
        .contains("Warning: Command for a CI runner escaped", "HTTP_PROXY is set")
        .doesNotContain("order mark");
  }

  @Test
  void validatesTheArgumentVariables() {
    String task =
        "- validate_argument_spec: {argument_spec: {port: {type: int}}, variables: {port: [%s]}}";

    assertThat(project.run("check", task.formatted("80"))).as(project::output).isZero();
    assertThat(project.run("check", task.formatted("eighty"))).isEqualTo(5);
  }

  @Test
  void hasTheKeySkippedOnlyForASkippedTask() {
    String tasks =
        """
        - {ping: {}, register: ran}
        - {ping: {}, register: left, when: false}
        - assert: {that: ["!(ran.skipped!false)", "!(ran.skipped??)", "left.skipped"]}
        """;

    assertThat(project.run("check", tasks)).as(project::output).isZero();
    assertThat(project.run("check", tasks + "- {ping: {}, when: ran.skipped}")).isNotZero();
    assertThat(project.output()).contains("ran.skipped!");
  }

  @Test
  void rejectsTheNamedClassesOfJavaAsPythonDoes() {
    String task = "- replace: {path: /nonexistent/a, regexp: '\\p{Upper}', replace: x}";

    assertThat(project.run("apply", task)).as(project::output).isEqualTo(5);
    assertThat(project.output()).contains("a range such as [A-Z]", "Nothing was sent");
  }

  @Test
  void masksTheSecretsOfAnInventoryButNoNames() {
    String password = project.write("password", "for the test\n");
    String hosts =
        project.write(
            "hosts.ini", "[secret]\nweb app_token=secret other_port=80 url=db://me:plain@db/\n");
    String vars = project.write("host_vars/web.yml", "other: encrypted-value\npin_password: x1z\n");
    assertThat(project.plumb("vault", "encrypt", vars, "--vault-password-file", password)).isZero();

    assertThat(project.plumb("inventory", "list", "-i", hosts, "--vault-password-file", password))
        .isZero();
    assertThat(project.output())
        .contains(
            "\"secret\" : {",
            "\"app_token\" : \"********\"",
            "80",
            "pin_password",
            "--show-secrets")
        .doesNotContain("encrypted-value", "x1z", "plain");
  }

  @Test
  void printsALoginPasswordOnlyOnRequest() {
    String hosts = project.write("hosts.ini", "web ansible_become_password=plain-value\ndb\n");

    assertThat(project.plumb("inventory", "host", "web", "-i", hosts)).isZero();
    assertThat(project.output()).doesNotContain("plain-value");
    assertThat(project.plumb("inventory", "host", "web", "-i", hosts, "--show-secrets")).isZero();
    assertThat(project.output()).contains("plain-value");
    assertThat(project.plumb("inventory", "host", "db", "-i", hosts)).isZero();
    assertThat(project.output()).doesNotContain("masked");
  }
}
