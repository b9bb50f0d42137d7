package dev.plumb.builtin.pkg.pip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipModuleTest {

  private final ModuleHarness<PipModule.Spec, PipState> pip =
      ModuleHarness.of(new PipModule()).withReadOnly("/bin/sh");

  private static PipState installed(Map<String, String> versions) {
    return new PipState(true, versions, Map.of(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Docker         | 5.0       | true
          docker==5      | 5.0.0     | true
          docker==5.0.*  | 5.0.1     | true
          docker==5.0.*  | 5.1       | false
          docker>=5,<7   | 6.1       | true
          docker>=5,<7   | 7         | false
          docker>=5,!=5.1| 5.1       | false
          docker~=5.1    | 5.9       | true
          docker~=5.1    | 6.0       | false
          docker[ssh]>4.9| 4.10      | true
          docker>=2.0    | 2.0rc1    | false
          docker<2       | 2.0rc1    | false
          docker<2.0rc2  | 2.0rc1    | true
          docker>=2.9    | 2.9.post0 | true
          docker~=2.9    | 2.9.post0 | true
          docker<3       | 2.9.post0 | true
          docker>2.9     | 2.9.post0 | false
          docker==2.9    | 2.9.post0 | false
          docker==2.9.post0 | 2.9.post0 | true
          docker==2.1    | 2.1+cpu   | true
          docker==2.1+gpu| 2.1+cpu   | false
          """)
  void comparesVersions(String requirement, String version, boolean accepted) {
    assertThat(PipRequirement.of(requirement).name()).isEqualTo("docker");
    assertThat(PipRequirement.of(requirement).accepts(version)).isEqualTo(accepted);
  }

  @Test
  void readsWhatIsInstalled() {
    assertThat(
            PipState.parse(
                Exec.Exited.of(
                    0,
                    "file\n# x\na>=1  # y\n\n\0[{\"name\": \"Foo_Bar\", \"version\": \"1.2\"}]\n\0",
                    "")))
        .isEqualTo(
            Reading.of(
                new PipState(
                    true, Map.of("foo-bar", "1.2"), Map.of(), Optional.of(List.of("a>=1")))));
    assertThat(PipState.parse(Exec.Exited.of(0, "\0", "")))
        .isEqualTo(Reading.of(new PipState(false, Map.of(), Map.of(), Optional.empty())));
  }

  @Test
  void readsLimitsInOneText() {
    assertThat(pip.read("name: 'docker>=5,<7,requests'").packages())
        .containsExactly("docker>=5,<7", "requests");
  }

  /** Packages come from the index of the task, and so do their newest versions. */
  @Test
  void asksTheSameIndexForNewerVersions() {
    PipModule.Spec spec =
        pip.read(
            "{name: a, state: latest, extra_args: '-q --index-url=https://i.example/ --pre -f"
                + " /d'}");

    assertThat(PipState.probe(spec).questions().getFirst().words())
        .endsWith("", "--index-url=https://i.example/", "--pre", "-f", "/d");
  }

  @Test
  void installsWhatIsMissing() {
    pip.plan(
            "{name: ['docker>=5', requests], extra_args: --no-cache-dir}",
            installed(Map.of("docker", "4.1", "requests", "2.0")))
        .needs(
            """
            docker>=5: 4.1 -> installed
              run pip  install --no-cache-dir docker>=5
            """);
    pip.plan("{name: docker, version: 5.0}", installed(Map.of("docker", "5.0"))).isInSync();
    pip.plan("{name: docker, state: absent}", installed(Map.of("docker", "5.0")))
        .needs(
            """
            docker: 5.0 -> absent
              run pip  uninstall -y docker
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a         | ''                | true
          a>=1      | ''                | true
          a==1.0    | ''                | false
          b<2       | ''                | false
          a<3       | A:2.0, 1.0        | true
          a<2       | A:2.0, 1.0, 0.9   | false
          a<2       | A:2.0, 1.5, 1.0   | true
          a==1.0.*  | A:2.0, 1.5, 1.0   | false
          a<2       | A:                | true
          a<2       | A:2.0, 0.9        | false
          a<2       | A:2.0.post1, 2.0rc1, 1.0 | false
          a>=1.0    | A:1.0.post1       | true
          a>=1.0    | A:1!0.1           | true
          a<2       | A:2.0, 1.0.post1, 1.0 | true
          a<2       | A:2.0, 1.0+own1, 1.0  | true
          a!=1.5    | A:1.5.post1, 1.0  | true
          a!=1.5    | A:1.5, 1.0        | false
          a>=1.0b1,<2 | A:2.0, 1.0      | true
          """)
  void upgradesOnlyToAVersionWithinTheLimits(String name, String versions, boolean upgrades) {
    String answer =
        """
        \0[{"name": "A", "version": "1.0"}, {"name": "b", "version": "1.0"}]
        \0[{"name": "A", "version": "1.0", "latest_version": "2.0"}]
        %s\0\
        """
            .formatted(versions.isEmpty() ? "" : "#versions " + versions + "\n");
    var found = (Reading.Observed<PipState>) PipState.parse(Exec.Exited.of(0, answer, ""));

    assertThat(pip.plan("{state: latest, name: '" + name + "'}", found.state()).plan())
        .isInstanceOf(upgrades ? Plan.Needed.class : Plan.InSync.class);
  }

  @Test
  void createsAVirtualEnvironment() {
    pip.plan(
            "{requirements: /r.txt, virtualenv: /v}",
            new PipState(false, Map.of(), Map.of(), Optional.of(List.of("a==1"))))
        .needs(
            """
            virtual environment: absent -> present
              run virtual environment /v \s
            a==1: absent -> installed
              run pip /v/bin/pip install -r /r.txt
            """);
  }

  @Test
  void runsPipForAUrl() {
    pip.plan("name: 'git+https://example.com/x.git'", installed(Map.of()))
        .acts(
            Plan.CheckVerdict.CHANGES,
            """
            git+https://example.com/x.git: absent -> installed
              run pip  install git+https://example.com/x.git
            """);
  }

  @Test
  void needsPipAndTheFile() {
    PipState none = new PipState(false, Map.of(), Map.of(), Optional.empty());
    pip.plan("name: a", none).isBlocked("No pip on the host").fixableByEarlierTask();
    pip.plan("requirements: /r.txt", installed(Map.of()))
        .isBlocked("File does not exist")
        .fixableByEarlierTask();
  }

  @Test
  void letsPipDecideAboutMarkersAndExtras() {
    String task = "{name: ['old; python_version < \"3\"', 'web[tls]']}";
    pip.plan(
            task,
            new PipState(
                true, Map.of("web", "1"), Map.of(), Optional.empty(), Optional.of(true), List.of()))
        .isInSync();
    assertThat(
            pip.plan(
                    "{name: ['web[tls]']}",
                    new PipState(
                        true,
                        Map.of("web", "1"),
                        Map.of(),
                        Optional.empty(),
                        Optional.of(false),
                        List.of()))
                .plan())
        .isInstanceOf(Plan.Needed.class);
  }

  @Test
  void readsRequirementsWithHashesAndSettings() {
    assertThat(
            PipState.parse(
                Exec.Exited.of(
                    0,
                    "file\n--no-index\na==1 \\\n  --hash=sha256:00 \\\n  --hash=sha256:11\n\0[]\0\0met\n",
                    "")))
        .isEqualTo(
            Reading.of(
                new PipState(
                    true,
                    Map.of(),
                    Map.of(),
                    Optional.of(List.of("a==1")),
                    Optional.of(true),
                    List.of())));
  }
}
