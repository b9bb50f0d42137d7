package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlayKeywordErrorsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"hosts", "hosts: all\n  serial", "hosts: all\n  max_fail_percentage"})
  void refusesAFactThatIsNotGathered(String keyword) {
    String output =
        refusal(
            """
            - %s: "{{ hostvars.here.ansible_facts.processor_count }}"
              tasks: []
            """
                .formatted(keyword));

    assertThat(output).contains("Value not known yet", "site.yml:", "Nothing was sent");
  }

  @Test
  void doesNotDenyTheChangesBeforeAPlayThatBecameInvalid() {
    String output =
        refusal(
            """
            - hosts: all
              gather_facts: false
              tasks:
                - copy: {dest: "{{ playbook_dir }}/made", content: x}
                - add_host: {name: new, groups: added}
            - hosts: "{{ missing if groups.added is defined else 'all' }}"
              tasks: []
            """);

    assertThat(folder.resolve("made")).exists();
    assertThat(output)
        .contains("Undefined variable", "changes remain")
        .doesNotContain("Nothing was sent");
  }

  private String refusal(String playbook) {
    Project project = new Project(folder);
    String site = project.write("site.yml", playbook);
    int status =
        project.plumb(
            "apply", site, "--ansible", "-i", "here,", "-c", "local", "--lock-timeout", "600");
    assertThat(status).as(project.output()).isEqualTo(5);
    return project.output();
  }
}
