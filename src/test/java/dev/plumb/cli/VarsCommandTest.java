package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VarsCommandTest {
  @Test
  void printsTheValueAndAllDefinitions(@TempDir Path folder) {
    Project project = new Project(folder);
    String hosts = project.write("hosts.yml", "web:\n  hosts: {a: }\n  vars: {port: 1}\n");
    project.write(
        "group_vars/web.yml",
        "db_password: hunter2hunter2\nport: 2\nurl: ${db_password}:${port}\n");
    project.write("roles/app/defaults/main.yml", "port: 0\n");
    project.write("roles/app/tasks/main.yml", "- ping:\n");
    String site = project.write("site.yml", "- hosts: web\n  vars: {port: 3}\n  roles: [app]\n");

    assertThat(project.plumb("vars", "a", "port", "-i", hosts, "--playbook", site))
        .as(project.output())
        .isZero();
    assertThat(project.output())
        .isEqualTo(
            """
            Play "web" at site.yml:1:3
            port = 3
              set at    site.yml:2:16 (play): 3
              overrides group_vars/web.yml:2:7 (inventory): 2
              overrides hosts.yml:3:16 (inventory): 1
              overrides roles/app/defaults/main.yml:1:7 (role defaults): 0
            """);
    assertThat(project.plumb("vars", "a", "-i", hosts)).isZero();
    assertThat(project.output()).contains("url = \"********:2\"").doesNotContain("hunter2");
    assertThat(project.plumb("vars", "a", "prot", "-i", hosts)).isEqualTo(5);
  }
}
