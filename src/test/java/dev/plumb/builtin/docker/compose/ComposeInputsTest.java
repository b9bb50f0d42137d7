package dev.plumb.builtin.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ComposeInputsTest {

  @Test
  void findsTheFilesOfEachFormOfEnvFile() {
    String text =
        """
        services:
          a:
            env_file: a.env # or comment.env
            volumes: [./nginx.conf:/etc/nginx.conf]
          b:
            env_file:
            - "with space.env"
            - path: ../b.env
              required: false
            image: b
          c: {env_file: [/etc/c.env, d.env]}
        """;

    assertThat(ComposeInputs.namedIn(text.replace("\n", "\r\n")))
        .contains("a.env", "with space.env", "../b.env", "/etc/c.env", "d.env")
        .doesNotContain(".", "comment.env", "b")
        .noneMatch(name -> name.contains("nginx"));
  }

  @Test
  void takesADirectoryWhereANameIsNotKnown() {
    assertThat(ComposeInputs.namedIn("env_file: /etc/app/${STAGE}.env")).contains("/etc/app/");
    assertThat(ComposeInputs.namedIn("env_file: *common")).contains(".");
    assertThat(ComposeInputs.namedIn("include: [../other.yml]")).contains(".", "../other.yml");
  }
}
