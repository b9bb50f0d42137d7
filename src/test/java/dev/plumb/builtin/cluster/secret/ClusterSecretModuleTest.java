package dev.plumb.builtin.cluster.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.cli.InProcess;
import dev.plumb.module.ClusterHarness;
import dev.plumb.value.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSecretModuleTest {

  private static final String ARGS = "{path: /etc/token, hosts: [a, b, c]}";
  private static final SecretFile MISSING = new SecretFile.Missing();

  private final ClusterHarness<ClusterSecretSpec, SecretFile> secret =
      ClusterHarness.of(new ClusterSecretModule());
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @TempDir Path folder;

  private static SecretFile stored(String text, long written) {
    return new SecretFile.Stored(Secret.of(text), "600", written);
  }

  @Test
  void generatesOnOneHostAndCopiesToTheOthers() {
    secret
        .scenario()
        .host("a", ARGS, MISSING)
        .host("b", ARGS, MISSING)
        .plan()
        .leadsTo(
            """
            a: secret: absent -> generated
              run generate a secret in /etc/token 077
            then
            b: secret: absent -> shared
              run store the secret in /etc/token 077 on what read the secret in /etc/token prints on a
            then
            in sync
            """);
  }

  @Test
  void keepsTheSecretOfMostHosts() {
    secret
        .scenario()
        .host("a", ARGS, stored("other", 1))
        .host("b", ARGS, stored("common", 2))
        .host("c", ARGS, stored("common", 3))
        .plan()
        .needs(
            """
            a: secret: different -> shared
              run store the secret in /etc/token 077 on what read the secret in /etc/token prints on b
            """);
  }

  @Test
  void keepsTheOlderSecretInATie() {
    secret
        .scenario()
        .host("a", ARGS, stored("edited", 9))
        .host("b", ARGS, stored("first", 2))
        .plan()
        .needs(
            """
            a: secret: different -> shared
              run store the secret in /etc/token 077 on what read the secret in /etc/token prints on b
            """);
  }

  @Test
  void generatesNoSecretWhileMostHostsAreUnknown() {
    secret
        .scenario()
        .host("a", ARGS, MISSING)
        .unreachable("b", ARGS)
        .plan()
        .isBlocked("Secret may exist on other hosts");
  }

  @Test
  void rejectsDifferentDeclaredSecrets() {
    secret
        .scenario()
        .host("a", "{path: /t, value: one}", MISSING)
        .host("b", "{path: /t, value: two}", MISSING)
        .plan()
        .isBlocked("Hosts declare different secrets");
  }

  @Test
  void rejectsAValueThatItsFileCouldNotHold() {
    assertThatThrownBy(() -> secret.read("{path: /t, value: two words}"))
        .hasMessageContaining("without spaces");
  }

  @Test
  void sharesOneSecretThatNoOutputShows() throws IOException {
    assertThat(plumb("check", "")).as(output()).isEqualTo(2);
    assertThat(folder.resolve("a")).doesNotExist();
    assertThat(plumb("apply", "")).as(output()).isZero();

    String token = Files.readString(folder.resolve("a"));
    assertThat(token).matches("[0-9a-f]{64}\n");
    assertThat(folder.resolve("b")).hasContent(token);
    assertThat(mode("b")).isEqualTo("rw-------");
    assertThat(plumb("check", "")).as(output()).isZero();
    assertThat(output()).contains("token ********").doesNotContain(token.strip());
  }

  @Test
  void replacesALinkAndAnEmptyDirectoryWithoutFollowingThem() throws IOException {
    Path victim = Files.writeString(folder.resolve("victim"), "untouched\n");
    Files.createSymbolicLink(folder.resolve("a"), victim);
    Files.createSymbolicLink(folder.resolve("a.plumb-new"), victim);
    Files.createDirectory(folder.resolve("b"));

    assertThat(plumb("apply", ", value: '-n$(x)\\c', readable: true")).as(output()).isZero();

    assertThat(victim).hasContent("untouched\n");
    assertThat(folder.resolve("a")).hasContent("-n$(x)\\c\n");
    assertThat(folder.resolve("b")).hasContent("-n$(x)\\c\n");
    assertThat(mode("a")).isEqualTo("rw-r--r--");
  }

  @Test
  void keepsAFileThatHoldsSomethingElse() throws IOException {
    Files.writeString(folder.resolve("b"), "two words\n");

    assertThat(plumb("apply", "")).isEqualTo(3);

    assertThat(output()).contains("holds something else than one word");
    assertThat(folder.resolve("b")).hasContent("two words\n");
  }

  private int plumb(String command, String moreArguments) throws IOException {
    Path playbook =
        Files.writeString(
            folder.resolve("site.yml"),
            """
            - hosts: all
              gather_facts: false
              tasks:
                - cluster_secret: {path: '%s/${inventory_hostname}'%s}
                  register: file
                - debug: {msg: 'token ${file.secret}'}
            """
                .formatted(folder, moreArguments));
    return InProcess.run(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        command,
        playbook.toString(),
        "-i",
        "a,b",
        "-c",
        "local",
        "-v",
        "-D",
        "--lock-timeout",
        "60",
        "--keep-runs",
        "0");
  }

  private String mode(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
