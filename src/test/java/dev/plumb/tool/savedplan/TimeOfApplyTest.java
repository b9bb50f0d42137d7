package dev.plumb.tool.savedplan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A time that a plan does not show is the time of its apply. */
class TimeOfApplyTest {

  private static final String NOW = "{{ now(utc=true).isoformat() }}Z";
  private static final String DATE = "{{ lookup('pipe', 'date -u +%FT%T.%NZ') }}";
  private static final String FACT = "{{ ansible_date_time.iso8601_micro }}";
  private static final String DEPLOY = "- {command: 'true', register: it}\n";

  private final PlanProject project;

  TimeOfApplyTest(@TempDir Path folder) throws IOException {
    project = new PlanProject(folder);
  }

  /** Returns a task whose arguments no plan shows. */
  private static String stamp(String file, String time) {
    return "- copy: {dest: \"DIR/%s\", content: \"%s{{ it.stdout }}\"}\n".formatted(file, time);
  }

  /** Returns a time between the plan and its apply. */
  private Instant planAndApply(String tasks) throws IOException {
    assertThat(project.plan(tasks)).as(project::output).isEqualTo(2);
    Instant approved = Instant.now();
    assertThat(project.apply("--allow-unknown")).as(project::output).isZero();
    return approved;
  }

  @ParameterizedTest
  @ValueSource(strings = {NOW, DATE, FACT})
  void stampsADeploymentBesideAShownCentury(String time) throws IOException {
    String shown =
        "- {copy: {dest: DIR/century, content: '{{ time[:2] }}'}, vars: {time: \"%s\"}}\n"
            .formatted(time);

    Instant approved = planAndApply(shown + DEPLOY + stamp("out", time));

    assertThat(Instant.parse(project.read("out"))).isAfter(approved);
  }

  @ParameterizedTest
  @ValueSource(strings = {NOW, DATE})
  void readsAClockTwiceBesideAnotherThatIsShown(String time) throws IOException {
    Instant approved =
        planAndApply(
            "- file: {path: 'DIR/%s', state: directory}\n- set_fact: {start: \"%s\"}\n"
                    .formatted(FACT, time)
                + DEPLOY
                + stamp("start", "{{ start }}")
                + stamp("end", time));

    assertThat(Instant.parse(project.read("start")))
        .isAfter(approved)
        .isBefore(Instant.parse(project.read("end")));
  }

  @ParameterizedTest
  @ValueSource(strings = {NOW, DATE, FACT})
  void givesKnownAndUnknownTasksOneDirectory(String time) throws IOException {
    planAndApply(
        "- file: {path: \"DIR/%s\", state: directory}\n".formatted(time)
            + DEPLOY
            + stamp(time + "/out", "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- copy: {dest: DIR/out, content: '{{ release }}'}",
        "- copy: {dest: DIR/out, content: '{{ hostvars.a.release }}'}",
        "- copy: {dest: DIR/out, content: '{{ vars.release }}'}",
        "- set_fact: {other: '{{ release }}'}\n- copy: {dest: DIR/out, content: '{{ other }}'}",
        "- {copy: {dest: DIR/out, content: '{{ item }}'}, loop: ['{{ release }}']}",
        "- {copy: {dest: DIR/out, content: '{{ release }}'}, when: it.rc == 0}",
        "- template: {dest: DIR/out, src: DIR/release.j2}"
      })
  void keepsATimeThatItShowsThroughAVariable(String tasks) throws IOException {
    project.write("release.j2", "{{ release }}");

    Instant approved =
        planAndApply("- set_fact: {release: '%s'}\n".formatted(NOW) + DEPLOY + tasks);

    assertThat(Instant.parse(project.read("out"))).isBefore(approved);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ansible_facts.release", "ansible_facts['release']"})
  void keepsATimeThatItShowsThroughAFact(String fact) throws IOException {
    Instant approved =
        planAndApply(
            "- set_fact: {release: '%s', cacheable: true}\n".formatted(NOW)
                + "- copy: {dest: DIR/out, content: \"{{ %s }}\"}".formatted(fact));

    assertThat(Instant.parse(project.read("out"))).isBefore(approved);
  }
}
