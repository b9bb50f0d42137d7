package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's smallest module has no footprint. It must cost other tasks no protection. */
class WithoutFootprintTest {

  private Project project;

  @BeforeEach
  void writeModules(@TempDir Path folder) {
    project = new Project(folder);
    project.write(
        "modules/flag.yml",
        """
        doc: Sets a flag.
        args: {at: {doc: The file., example: /a}}
        probes: {now: {file: "${at}"}}
        properties:
          flag: {now: now, wanted: '"on"', steps: [run: [sh, -c, 'echo on >"$0"', "${at}"]]}
        """);
    project.write(
        "modules/speed.yml",
        """
        doc: Sets the speed.
        args: {to: {doc: The speed., example: low}}
        probes: {now: {command: [echo, low]}}
        properties: {speed: {now: now, wanted: to, steps: [run: [echo, "${to}"]]}}
        """);
  }

  private int run(String command, String tasks, String... options) {
    return project.run(command, tasks.replace("DIR", project.path("")), options);
  }

  @Test
  void letsASafeApplyRejectALaterEditBeforeAnyChange() {
    Needs.mounts();
    project.write("conf", "good\n");
    String tasks =
        """
        - flag: {at: DIR/flag}
        - lineinfile: {path: DIR/conf, line: bad, validate: "false %s"}
        """;

    assertThat(run("apply", tasks, "--safe")).as(project::output).isEqualTo(3);
    assertThat(project.output()).contains("Validation failed");
    assertThat(project.file("flag")).doesNotExist();
  }

  @Test
  void leavesTheChangesOfOtherThingsKnown() {
    String tasks =
        """
        - flag: {at: DIR/a}
        - copy: {dest: DIR/b, content: b}
        - flag: {at: DIR/c}
        - speed: {to: high}
        """;

    assertThat(run("check", tasks)).as(project::output).isEqualTo(2);
    assertThat(project.output()).contains("changed=4 unknown=0");
  }

  @Test
  void makesAReaderOfItsFileUnknown() {
    assertThat(run("check", "- flag: {at: DIR/a}\n- stat: {path: DIR/a}\n  register: a"))
        .isEqualTo(2);
    assertThat(project.output()).contains("changed=1 unknown=1");
  }

  @Test
  void isUnknownAfterAChangeOfWhatItsProbeFinds() {
    assertThat(run("check", "- speed: {to: high}\n- speed: {to: low}")).isEqualTo(2);
    assertThat(project.output()).contains("changed=1 unknown=1");
  }
}
