package dev.plumb.builtin.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.image.DockerImageBuildModule.State;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.FileMode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Modules {@code docker_image_pull} and {@code docker_image_build}. */
class DockerImageModulesTest {

  private static final OneImage ABSENT = new OneImage.Found(Optional.empty(), "");
  private static final OneImage PRESENT =
      new OneImage.Found(Optional.of("sha256:1"), "linux/amd64");

  @Nested
  class Pulling {

    private final ModuleHarness<DockerImagePullModule.Spec, OneImage> pull =
        ModuleHarness.of(new DockerImagePullModule());

    @Test
    void pullsAMissingImage() {
      for (String when : List.of("always", "not_present")) {
        pull.plan("{name: app, tag: '1.2', pull: " + when + "}", ABSENT)
            .acts(CheckVerdict.DUE, "image: absent -> pulled\n  run docker pull -- app:1.2");
      }
    }

    @Test
    void pullsANewerImage() {
      pull.plan("name: r:5000/app", PRESENT)
          .acts(
              CheckVerdict.UNKNOWN,
              "image: present -> newest\n  run docker pull -- r:5000/app:latest");
      pull.plan("{name: app, pull: not_present}", PRESENT).isInSync();
    }

    @Test
    void pullsTheImageOfAnotherPlatform() {
      String args = "{name: app, pull: not_present, platform: linux/%s}";

      pull.plan(args.formatted("amd64"), PRESENT).isInSync();
      pull.plan(args.formatted("arm64"), PRESENT)
          .acts(
              CheckVerdict.DUE,
              "image: linux/amd64 -> pulled\n  run docker pull --platform linux/arm64 -- app:latest");
    }

    @Test
    void isBlockedWithoutDocker() {
      pull.plan("name: app", new OneImage.Unavailable(new DockerInspection.Stopped()))
          .isBlocked("dockerd is not running")
          .fixableByEarlierTask();
    }

    @Test
    void readsAnImage() {
      String shown =
          """
          [{"Id": "sha256:1", "Os": "linux", "Architecture": "arm64", "Variant": "v8"}]
          """;

      assertThat(
              pull.module()
                  .probe(pull.read("name: app"))
                  .read(List.of(Exec.Exited.of(0, shown, ""))))
          .isEqualTo(Reading.of(new OneImage.Found(Optional.of("sha256:1"), "linux/arm64/v8")));
      assertThat(
              pull.module()
                  .probe(pull.read("name: app"))
                  .read(List.of(Exec.Exited.of(1, "[]", "Error: No such image: app:latest"))))
          .isEqualTo(Reading.of(ABSENT));
    }
  }

  @Nested
  class Building {

    private static final FileEntry DOCKERFILE =
        new FileEntry.Regular(FileAttributes.ofNewFile(FileMode.of("0644")));

    private final ModuleHarness<DockerImageBuildModule.Spec, State> build =
        ModuleHarness.of(new DockerImageBuildModule());

    @Test
    void buildsAMissingImage() {
      build
          .plan(
              "{name: app, path: /srv/app, args: {A: '1'}, pull: true, labels: {b: c}}",
              new State(ABSENT, DOCKERFILE))
          .acts(
              CheckVerdict.DUE,
              """
              image: absent -> built
                run docker build --tag app:latest --file /srv/app/Dockerfile --pull --label b=c --build-arg A -- /srv/app
              """);
    }

    @Test
    void buildsAgainIfAsked() {
      State found = new State(PRESENT, DOCKERFILE);

      build.plan("{name: app, path: /srv/app}", found).isInSync();
      build
          .plan("{name: app, path: /srv/app, rebuild: always, dockerfile: a/b}", found)
          .acts(
              CheckVerdict.UNKNOWN,
              """
              image: present -> built
                run docker build --tag app:latest --file /srv/app/a/b -- /srv/app
              """);
    }

    @Test
    void isBlockedWithoutADockerfile() {
      build
          .plan("{name: app, path: /srv/app}", new State(ABSENT, new FileEntry.Missing()))
          .isBlocked("File does not exist")
          .fixableByEarlierTask();
    }
  }
}
