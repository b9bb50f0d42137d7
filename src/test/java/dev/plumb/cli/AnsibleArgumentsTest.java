package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arguments that only Ansible content follows. */
class AnsibleArgumentsTest {
  private final Project project;

  AnsibleArgumentsTest(@TempDir Path directory) {
    project = new Project(directory);
    project.variables.put("HOME", project.path("home"));
  }

  private void play(String text) {
    assertThat(
            project.plumb(
                "apply",
                "--ansible",
                "-i",
                "localhost,",
                "-c",
                "local",
                project.write("site.yml", "- hosts: all\n" + text.indent(2))))
        .as(project::output)
        .isZero();
  }

  @Test
  void addsCacheableVariablesToTheGatheredFacts() {
    play(
        """
        tasks:
          - set_fact: {colour: red, cacheable: true}
          - assert: {that: ansible_facts.colour == 'red' and ansible_facts.system == 'Linux'}
        """);
  }

  @Test
  void runsNoLocalFactsThatTheSubsetExcludes() throws IOException {
    project.program(
        "facts/a.fact",
        ("#!/bin/sh\ntouch " + project.path("ran")).getBytes(StandardCharsets.UTF_8));

    play(
        """
        gather_subset: ['!local']
        fact_path: '{{ playbook_dir }}/facts'
        tasks:
          - setup: {gather_subset: '!all,!min', fact_path: '{{ playbook_dir }}/facts'}
          - assert: {that: ansible_system == 'Linux' and ansible_local is undefined}
        """);

    assertThat(project.file("ran")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "package: {name: sed, use: homebrew} | names homebrew",
        "service: {name: a, use: runit} | does not support",
        "package_facts: {manager: portage} | lists any: portage"
      })
  void takesNoOtherManagerThanTheNamedOne(String task, String problem) {
    assertThat(project.run("check", "- " + task, "--ansible")).isEqualTo(3);
    assertThat(project.output()).contains(problem);
    assertThat(project.run("check", "- " + task)).isIn(3, 5);
    assertThat(project.output()).contains(problem);
  }

  @Test
  void sendsAPasswordOnlyIfTheServerAsksOrTheTaskInsists() throws IOException {
    Needs.programs("curl");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean hasLogin = exchange.getRequestHeaders().containsKey("Authorization");
          exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
          exchange.sendResponseHeaders(
              !hasLogin && exchange.getRequestURI().getPath().equals("/asks") ? 401 : 200, 0);
          exchange
              .getResponseBody()
              .write(String.valueOf(hasLogin).getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    try {
      play(
          """
          tasks:
            - get_url:
                url: http://127.0.0.1:%d/{{ item }}
                dest: '{{ playbook_dir }}/{{ item }}'
                use_proxy: false
                url_username: reader
                url_password: sesame
                force_basic_auth: "{{ item == 'insists' }}"
              loop: [open, asks, insists]
          """
              .formatted(server.getAddress().getPort()));
    } finally {
      server.stop(0);
    }

    assertThat(project.file("open")).hasContent("false");
    assertThat(project.file("asks")).hasContent("true");
    assertThat(project.file("insists")).hasContent("true");
  }
}
