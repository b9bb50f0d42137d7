package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several roles have a handler "restart". Only the role web notifies it. */
@Tag("slow")
class HandlerNamesakesTest extends TeamFixture {

  HandlerNamesakesTest(@TempDir Path top) {
    super(top);
    sh("touch ~log");
    notifying("restart");
    handler("web", "web", "");
    handler("db", "db", "");
    handler("same", "web", "");
    handler("mute", "mute", ", when: false");
    handler("patch", "patch", "");
    for (String role : List.of("db", "mute")) {
      at.write("roles/" + role + "/tasks/main.yml", "- {ping: , notify: restart}");
    }
  }

  private void notifying(String name) {
    at.write(
        "roles/web/tasks/main.yml",
        onHost("- {copy: {dest: ~web.conf, content: x}, notify: '" + name + "'}"));
  }

  private void handler(String role, String word, String keywords) {
    at.write(
        "roles/" + role + "/handlers/main.yml",
        onHost("- {name: restart, shell: echo %s >>~log%s}".formatted(word, keywords)));
  }

  private String restarted() throws IOException {
    return Files.readString(top.resolve("h/log")).strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roles: [web, db]                                              | web | false |
          roles: [web, db]                                              | db  | true  | --ansible
          roles: [web, mute]                                            | web | false |
          roles: [web, db], handlers: [{name: restart, ping: }]         | ''  | false |
          roles: [web], tasks: [{include_role: {name: "${'patch'}"}}]   | web | false |
          roles: [db, web]                                              | web | false |
          roles: [web, same]                                            | web | false |
          roles: [web, {role: db, when: false}]                         | web | false |
          roles: [web, {role: same, when: false}]                       | web | false |
          roles: [web, {role: same, when: false}]                       | ''  | true  | --ansible
          roles: [web], tasks: [{import_role: {name: db}, when: false}] | web | false |
          roles: [web], tasks: [{include_role: {name: db}, when: false}] | web | false |
          """)
  void prefersThePlaysHandlerAndThenThatOfTheNotifyingRole(
      String play, String expected, boolean warns, String option) throws IOException {
    at.write("site.yml", "- {hosts: all, " + play + "}");
    String line = "apply site.yml" + (option == null ? "" : " " + option);

    assertThat(plumb(0, line).contains("Handler replaced")).as(at::output).isEqualTo(warns);

    assertThat(restarted()).isEqualTo(expected);
    assertThat(plumb(0, line)).doesNotContain("Warning");
  }

  @Test
  void refusesAHandlerThatMayBeMeantAsAReplacement() throws IOException {
    at.write("site.yml", "- {hosts: all, roles: [web, patch]}");
    assertThat(plumb(3, "apply site.yml")).contains("    notify: \"web : restart\"");
    assertThat(files()).containsExactly("log");
    notifying("web : restart");

    assertThat(plumb(0, "apply site.yml")).doesNotContain("Warning");

    assertThat(restarted()).isEqualTo("web");
  }
}
