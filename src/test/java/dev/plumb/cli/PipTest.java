package dev.plumb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real pip, with a package in four versions and a private place for installations. */
@Tag("long")
class PipTest {

  private final Project project;

  PipTest(@TempDir Path folder) {
    project = new Project(folder);
  }

  @BeforeEach
  void writeWheels() throws IOException {
    Needs.programs("pip3");
    for (String version : new String[] {"1.0", "1.5", "1.5+own", "2.0"}) {
      String info = "gen_pip-" + version + ".dist-info/";
      Map<String, String> files =
          Map.of(
              "METADATA", "Metadata-Version: 2.1\nName: gen_pip\nVersion: " + version + "\n",
              "WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
              "RECORD", info + "RECORD,,\n");
      Path wheel = Path.of(project.path("gen_pip-" + version + "-py3-none-any.whl"));
      try (var zip = new ZipOutputStream(Files.newOutputStream(wheel))) {
        for (Map.Entry<String, String> file : files.entrySet()) {
          zip.putNextEntry(new ZipEntry(info + file.getKey()));
          zip.write(file.getValue().getBytes(UTF_8));
        }
      }
    }
  }

  private String run(int status, String command, String... tasks) {
    StringBuilder play = new StringBuilder();
    for (String arguments : tasks) {
      play.append(
          """
          - pip: {%s, break_system_packages: true}
            environment: {PIP_NO_INDEX: '1', PIP_FIND_LINKS: '%s', PIP_USER: '1', PYTHONUSERBASE: '%s'}
          """
              .formatted(arguments, project.path(""), project.path("user")));
    }
    assertThat(project.run(command, play.toString())).as(project::output).isEqualTo(status);
    return project.output();
  }

  @Test
  void predictsOneInstallationForTwoSpellings() {
    assertThat(run(2, "check", "name: Gen_Pip==1.0", "name: gen-pip, version: '1.0'"))
        .contains("changed=1");
  }

  @Test
  void listsAPackageAsALeftoverOnlyIfNoSpellingRemains() {
    run(0, "apply", "name: Gen_Pip");

    assertThat(run(0, "apply", "name: gen.pip")).contains("changed=0").doesNotContain("leftover");
    assertThat(run(0, "apply", "name: other, state: absent")).contains("1 leftover");
  }

  @Test
  void installsTheNewestVersionBelowALimit() {
    run(0, "apply", "name: gen-pip<2, state: latest");

    run(0, "check", "name: gen-pip==1.5");
  }

  @Test
  void upgradesAPinnedVersionToItsLocalBuild() {
    run(0, "apply", "name: '" + project.path("gen_pip-1.5-py3-none-any.whl") + "'");

    assertThat(run(0, "apply", "name: gen-pip==1.5, state: latest")).contains("changed=1");
    run(0, "check", "name: gen-pip==1.5+own");
  }

  @Test
  void upgradesAsFarAsTheLimitsAllow() {
    run(0, "apply", "name: gen-pip==1.0");
    run(0, "check", "name: gen-pip==1.0, state: latest");

    run(2, "check", "name: gen-pip<2, state: latest");
    run(0, "apply", "name: gen-pip<2, state: latest");
    run(0, "check", "name: gen-pip==1.5");
    run(0, "check", "name: Gen.Pip<2, state: latest");
    run(2, "check", "name: gen-pip<3, state: latest");
  }
}
