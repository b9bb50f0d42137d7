package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one host does must not depend on the other hosts of the run. */
class SeveralLocalHostsTest {

  private final Project project;

  SeveralLocalHostsTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", mode: '0750'"})
  void createsDirectoriesBelowOneNewParent(String mode) throws IOException {
    // A slow disk makes the hosts meet.
    project.program(
        "bin/mkdir",
        "#!/bin/sh\nsleep 0.3\nexec /bin/mkdir \"$@\"\n".getBytes(StandardCharsets.UTF_8));
    String task =
        """
        - file: {path: "%s/${inventory_hostname}", state: directory%s}
          environment: {PATH: "%s:/usr/bin:/bin"}
        """
            .formatted(project.path("new/stage"), mode, project.path("bin"));

    assertThat(project.run("apply", task, "-i", "a,b,c,d")).as(project::output).isZero();

    assertThat(project.file("new").toFile().list()).containsExactly("stage");
    assertThat(project.file("new/stage").toFile().list()).containsOnly("a", "b", "c", "d");
    for (String path : mode.isEmpty() ? List.<String>of() : List.of("new", "new/stage/d")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(project.file(path))))
          .isEqualTo("rwxr-x---");
    }
  }

  private void includeRoles(String ofA, String ofB) {
    for (String role : List.of("base", "database", "app")) {
      project.write(
          "roles/" + role + "/tasks/main.yml",
          """
          - shell: echo %1$s >>%2$s.${inventory_hostname}
          - {shell: echo %1$s >>%2$s.once, run_once: true}
          """
              .formatted(role, project.path("order")));
    }
    project.write("host_vars/a.yml", "wanted: " + ofA);
    project.write("host_vars/b.yml", "wanted: " + ofB);
    String task = "- {include_role: {name: '${item}'}, loop: '${wanted}'}";
    assertThat(project.run("apply", task, "-i", "a,b")).as(project::output).isZero();
  }

  @Test
  void runsTheRolesOfEachHostInItsOrderAndACommonOneTogether() {
    includeRoles("[base, app]", "[database, app]");

    assertThat(project.file("order.a")).hasContent("base\napp");
    assertThat(project.file("order.b")).hasContent("database\napp");
    assertThat(project.file("order.once")).hasContent("base\ndatabase\napp");
  }

  @Test
  void runsRolesInOppositeOrders() {
    includeRoles("[base, app]", "[app, base]");

    assertThat(project.file("order.a")).hasContent("base\napp");
    assertThat(project.file("order.b")).hasContent("app\nbase");
  }
}
