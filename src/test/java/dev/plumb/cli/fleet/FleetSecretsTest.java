package dev.plumb.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.Needs;
import dev.plumb.process.Prompter;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class FleetSecretsTest {

  @TempDir private Path folder;
  private final List<String> planted = new ArrayList<>();

  /** Returns a new secret. */
  private String secret() {
    String secret = "planted-%02d-Qx7".formatted(planted.size());
    planted.add(secret);
    return secret;
  }

  @Test
  void showsNoLinesOfAFileThatGitEncryptsOnAWorker() throws Exception {
    Needs.programs("git");
    // In a closed directory, neither file would have lines.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    TestFleet fleet = new TestFleet(folder);
    try {
      fleet.write(".gitattributes", "relay filter=git-crypt\n");
      fleet.write("files/relay", "relay hush\n");
      fleet.write("files/plain", "workers 8\n");
      fleet.write(
          "site.yml",
          """
          - hosts: all
            tasks:
              - copy: {src: "${item}", dest: "${base}/${inventory_hostname}-${item}"}
                loop: [relay, plain]
          """);
      assertThat(new ProcessBuilder("git", "init", "-q", folder.toString()).start().waitFor())
          .isZero();
      fleet.startWorkerProcess(30);

      assertThat(fleet.apply("--fleet", fleet.url, "-D").toString())
          .contains("+workers 8")
          .doesNotContain("hush");
    } finally {
      fleet.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--no-color", "--relay"})
  void workersGetSecretsThatTheBrokerCannotRead(String option) throws Exception {
    TestFleet fleet = new TestFleet(folder);
    try {
      VaultPassword main = new VaultPassword("default", Secret.of(secret()));
      VaultPassword extra = new VaultPassword("extra", Secret.of(secret()));
      Files.writeString(folder.resolve("main"), main.secret().reveal());
      Map<String, String> typed = new HashMap<>();
      typed.put("Vault password (extra): ", extra.secret().reveal());
      typed.put("Login password: ", secret());
      typed.put("Sudo password: ", secret());
      typed.put("Number: ", secret());
      fleet.prompter = answering(typed);
      fleet.write("group_vars/all/vault.yml", encrypted("in_vault: " + secret(), main));
      fleet.write("group_vars/all/extra.yml", encrypted("in_extra: " + secret(), extra));
      fleet.write(
          "group_vars/all/plain.yml",
          "db_password: %s\napi_token: %s\nnested: {secret: %s}\n"
              .formatted(secret(), secret(), secret()));
      fleet.write("files/key.pem", "-----BEGIN PRIVATE KEY-----\n" + secret() + "\n");
      fleet.write("files/vaulted", encrypted(secret(), main));
      fleet.write("templates/t.ftl", secret() + " ${db_password} ${in_extra}\n");
      fleet.write(
          "site.yml",
          """
          - hosts: all
            gather_facts: false
            vars_prompt: [{name: number, prompt: Number, private: true}]
            vars: {play_password: %s}
            tasks:
              - {file: {path: "${base}/${inventory_hostname}", state: directory}}
              - {copy: {src: key.pem, dest: "${base}/${inventory_hostname}/key"}}
              - {copy: {src: vaulted, dest: "${base}/${inventory_hostname}/vaulted"}}
              - {template: {src: t.ftl, dest: "${base}/${inventory_hostname}/t"}}
              - {debug: {msg: "${in_vault} ${in_extra} ${db_password} ${api_token}"}}
              - {debug: {msg: "${play_password} ${number} ${given_password} ${nested.secret}"}}
              - {command: "echo %s", no_log: true}
              - shell: "echo ${in_vault} ${number}; echo ${api_token} >&2; exit 1"
                ignore_errors: true
              - {command: "printf %s", environment: {TOKEN: %s}, no_log: true}
              - copy:
                  dest: "${base}/${inventory_hostname}/all"
                  content: "${in_vault} ${in_extra} ${number} ${given_password}"
          """
              .formatted(secret(), secret(), secret(), secret()));
      String given = secret();
      String alsoGiven = secret();
      fleet.write("more.yml", "from_file_secret: " + secret() + "\n");
      assertThat(planted).hasSize(20);
      fleet.startWorkerProcess(30);

      TestFleet.Result run =
          fleet.apply(
              "--fleet",
              fleet.url,
              option,
              "--report",
              "jsonl=" + folder + "/events",
              "--vault-password-file",
              folder + "/main",
              "--vault-id",
              "extra@prompt",
              "--ask-pass",
              "--ask-become-pass",
              "-e",
              "given_password=" + given,
              "-e",
              "{other_secret: %s}".formatted(alsoGiven),
              "-e",
              "@" + fleet.project + "/more.yml");

      assertThat(run.status()).as(run.output()).isZero();
      assertThat(run.output()).doesNotContain("This run is relayed");
      assertThat(fleet.base.resolve("h1/all"))
          .hasContent(
              String.join(" ", planted.get(5), planted.get(6), typed.get("Number: "), given));
      assertThat(fleet.base.resolve("h2/vaulted")).content().contains(planted.get(11));
    } finally {
      fleet.close();
    }
    assertNoSecret("broker", "broker.log", "process.log", "events");
    assertThatThrownBy(() -> assertNoSecret("base")).hasMessageContaining("lines with secrets");
  }

  private static Prompter answering(Map<String, String> typed) {
    return (text, _) -> Optional.ofNullable(typed.get(text));
  }

  private static String encrypted(String text, VaultPassword password) {
    return Vault.encrypt(text, password);
  }

  /** Searches all files for the secrets, also escaped or in base64. */
  private void assertNoSecret(String... names) throws IOException {
    Redaction secrets = new Redaction();
    planted.forEach(secret -> secrets.register(Secret.of(secret)));
    int searched = 0;
    for (String name : names) {
      try (Stream<Path> files = Files.walk(folder.resolve(name))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          searched += text.length();
          assertThat(text.lines().filter(line -> !secrets.mask(line).equals(line)).toList())
              .as("lines with secrets in %s", file)
              .isEmpty();
        }
      }
    }
    assertThat(searched).isGreaterThan(10_000);
  }
}
