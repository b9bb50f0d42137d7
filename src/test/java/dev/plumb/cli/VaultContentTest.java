package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is encrypted comes back byte for byte, and no host gets it encrypted by accident. */
@Tag("slow")
class VaultContentTest {

  private static final VaultPassword PASSWORD = new VaultPassword("default", Secret.of("old pw"));

  private static final String SOPS =
      """
      db_password: ENC[AES256_GCM,data:c2VjcmV0,iv:AAAA,tag:BBBB,type:str]
      sops:
        mac: ENC[AES256_GCM,data:CCCC,iv:DDDD,tag:EEEE,type:str]
      """;

  @TempDir private Path folder;
  private Project project;

  @BeforeEach
  void writePasswords() {
    project = new Project(folder);
    project.write("old", "old pw\n");
    project.write("new", "new pw\n");
  }

  private int vault(String... words) {
    List<String> all = new ArrayList<>(List.of("vault", "--vault-password-file", "old"));
    all.addAll(List.of(words));
    return project.plumb(all.toArray(String[]::new));
  }

  private int run(String command, String tasks) {
    return project.run(command, tasks, "--vault-password-file", "old");
  }

  private static byte[] binary(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private static String encrypted(String text) {
    return Vault.encrypt(text, PASSWORD);
  }

  /** The last size is more than a playbook may have once it is encrypted. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 16, 2000, 9_000_000})
  void restoresEveryByte(int size) throws IOException {
    project.write("store", binary(size));

    assertThat(vault("encrypt", "store")).isZero();
    assertThat(vault("view", "store")).isZero();
    assertThat(Bytes.of(project.printed()).sha256()).isEqualTo(Bytes.of(binary(size)).sha256());
    assertThat(vault("rekey", "store", "--new-vault-password-file", "new")).isZero();
    assertThat(vault("decrypt", "store", "--vault-password-file", "new")).isZero();
    assertThat(Files.mismatch(project.file("store"), Path.of(project.write("same", binary(size)))))
        .isEqualTo(-1);
  }

  @Test
  void refusesContentThatItCouldNotRestore() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(project.path("dump"), "rw")) {
      file.setLength(Ciphertext.MAX_VAULT_CONTENT + 1);
    }

    assertThat(vault("encrypt", "dump")).isEqualTo(5);

    assertThat(project.output()).contains("dump has more than 100 MiB.");
    assertThat(project.file("dump")).hasSize(Ciphertext.MAX_VAULT_CONTENT + 1);
  }

  @Test
  void editsBinaryContent() throws IOException {
    project.write("store", Vault.encrypt(Bytes.of(new byte[] {-1, 0, -128}), PASSWORD));
    byte[] editor = SavedForm.CLEAN.of("#!/bin/sh\nprintf '\\376' >>\"$1\"\n");
    project.variables.put("EDITOR", project.program("editor", editor));

    assertThat(vault("edit", "store")).isZero();

    assertThat(vault("decrypt", "store", "--output", "-")).isZero();
    assertThat(project.printed()).containsExactly(-1, 0, -128, -2);
  }

  @Test
  void createsTheDirectoriesOfANewFile() throws IOException {
    byte[] editor = SavedForm.CLEAN.of("#!/bin/sh\nprintf a >>\"$1\"\n");
    project.variables.put("EDITOR", project.program("editor", editor));

    assertThat(vault("create", "group_vars/all/vault.yml")).isZero();
    assertThat(vault("edit", "group_vars/all/vault.yml")).isZero();

    assertThat(vault("view", "group_vars/all/vault.yml")).isZero();
    assertThat(project.printed()).containsExactly('a', 'a');
  }

  @Test
  void startsNoEditorIfItCannotCreateTheDirectory() {
    project.write("group_vars", "a file");
    project.variables.put("EDITOR", "touch " + project.path("started"));

    assertThat(vault("create", "group_vars/all/vault.yml")).isEqualTo(5);

    assertThat(project.output()).contains("cannot be created or is not writable.");
    assertThat(project.file("started")).doesNotExist();
  }

  @Test
  void changesNoFileIfOneOfThemFails() {
    String first = encrypted("a");
    project.write("first", first);
    project.write("second", "not encrypted");

    assertThat(vault("rekey", "first", "second", "--new-vault-password-file", "new")).isEqualTo(5);

    assertThat(project.file("first")).hasContent(first);
  }

  @Test
  void refusesANewPasswordWithATypingError() {
    project.write("plain", "text");
    project.typed.addAll(List.of("secret", "secert"));

    assertThat(project.plumb("vault", "encrypt", "plain")).isEqualTo(5);

    assertThat(project.output()).contains("The two passwords differ.");
    assertThat(project.file("plain")).hasContent("text");
  }

  @Test
  void refusesAnIdThatTheHeaderCannotHold() {
    project.write("plain", "text");

    assertThat(project.plumb("vault", "encrypt", "plain", "--vault-id", "a\nb@old")).isEqualTo(5);

    assertThat(project.file("plain")).hasContent("text");
  }

  @Test
  void opensWhatWasEncryptedWithTheByteOrderMarkOfThePasswordFile() {
    project.write("old", SavedForm.NOTEPAD.of("old pw\n"));
    project.write(
        "f", Vault.encrypt("text", new VaultPassword("default", Secret.of("\uFEFFold pw"))));

    assertThat(vault("view", "f")).isZero();

    assertThat(project.output()).isEqualTo("text");
  }

  @Test
  void deliversBinaryContentInEveryWay() {
    String store = Vault.encrypt(Bytes.of(binary(2000)), PASSWORD);
    project.write("files/tree/store", store);
    project.write("vars.yml", "inline: !vault |\n" + store.indent(2));

    int status =
        run(
            "apply",
            """
            - include_vars: vars.yml
            - copy: {src: tree/store, dest: "${playbook_dir}/file"}
            - copy: {src: tree, dest: "${playbook_dir}/"}
            - copy: {content: "${inline}", dest: "${playbook_dir}/value"}
            - assemble: {src: tree, remote_src: false, dest: "${playbook_dir}/assembled"}
            """);

    assertThat(status).as(project::output).isZero();
    for (String name : List.of("file", "tree/store", "value", "assembled")) {
      assertThat(project.file(name)).hasBinaryContent(binary(2000));
    }
  }

  @ParameterizedTest
  @EnumSource
  void decryptsAFileInEverySavedForm(SavedForm form) {
    project.write("secret", form.of(encrypted("käse-secret\n")));
    project.write("tree/secret", form.of("\n" + encrypted("käse-secret\n")));
    project.write("vars.yml", form.of(encrypted("fromVars: käse-secret\n")));
    project.write("hosts.ini", form.of(encrypted("localhost fromIni=käse-secret\n")));
    project.write("hosts", form.of(encrypted("all: {vars: {fromYaml: käse-secret}}\n")));
    project.write("outer.ftl", "<#include 'secret'>");
    project.write("run.sh", form.of(encrypted("#!/bin/sh\necho käse-secret\n")));

    int status =
        project.run(
            "apply",
            """
            - file: {path: "${playbook_dir}/out", state: directory}
            - include_vars: vars.yml
            - script: run.sh
              register: script
            - copy: {src: secret, dest: "${playbook_dir}/out/copied"}
            - copy: {src: tree/, dest: "${playbook_dir}/out"}
            - template: {src: secret, dest: "${playbook_dir}/out/rendered"}
            - template: {src: outer.ftl, dest: "${playbook_dir}/out/included"}
            - copy:
                dest: ${playbook_dir}/out/values
                content: ${file('secret')} ${template('secret')?trim} ${password('secret')} ${fromVars} ${fromIni} ${fromYaml} ${script.stdout?trim}
            """,
            "--vault-password-file",
            "old",
            "--diff",
            "-i",
            project.path("hosts.ini"),
            "-i",
            project.path("hosts"));

    assertThat(status).as(project::output).isZero();
    assertThat(project.output()).doesNotContain("käse-secret");
    for (String name : List.of("copied", "secret", "rendered", "included")) {
      assertThat(project.file("out/" + name)).hasBinaryContent(SavedForm.CLEAN.of("käse-secret\n"));
    }
    assertThat(project.file("out/values"))
        .hasBinaryContent(SavedForm.CLEAN.of("käse-secret ".repeat(7).strip()));
    assertThat(vault("encrypt", "secret")).isEqualTo(5);
    assertThat(vault("view", "secret")).isZero();
  }

  @Test
  void decryptsValuesInTheFormOfJson() throws IOException {
    String value =
        "{\"__ansible_vault\": \"" + encrypted("top-secret").replace("\n", "\\n") + "\"}";
    project.write("vars.json", "{\"a\": " + value + "}");
    String list = "{\"_meta\": {\"hostvars\": {\"h\": {\"b\": " + value + "}}}, \"all\": [\"h\"]}";
    String script =
        project.program("inventory", SavedForm.CLEAN.of("#!/bin/sh\ncat <<'E'\n" + list + "\nE\n"));

    int status =
        project.run(
            "check",
            "- assert: {that: \"a + b == 'top-secrettop-secret'\"}",
            "--vault-password-file",
            "old",
            "-e",
            "@vars.json",
            "-i",
            script);

    assertThat(status).as(project::output).isZero();
  }

  @Test
  void failsInAFunctionWithoutThePassword() {
    project.write("secret", encrypted("text"));

    assertThat(project.run("check", "- debug: {msg: \"${file('secret')}\"}")).isNotZero();

    assertThat(project.output())
        .contains("\"secret\" cannot be decrypted", "--vault-password-file")
        .doesNotContain("$ANSIBLE_VAULT");
  }

  @Test
  void refusesAnEncryptedValueWithoutItsTag() {
    project.write("vars.yml", "a: |\n" + encrypted("text").indent(2));

    assertThat(run("check", "- include_vars: vars.yml")).isNotZero();

    assertThat(project.output()).contains("vars.yml:2:3", "is encrypted, but lacks its tag");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include_vars: db.yml",
        "copy: {src: db.yml, dest: /nonexistent}",
        "template: {src: db.yml, dest: /nonexistent}",
        "script: db.yml",
        "debug: {msg: \"${file('db.yml')}\"}",
      })
  void reportsFilesOfOtherPrograms(String task) {
    project.write("db.yml", SOPS);

    assertThat(run("check", "- " + task)).isIn(3, 5);
    assertThat(project.output()).containsPattern("db.yml\"? is encrypted by sops");

    project.write("db.yml", "\0GITCRYPT\0\377".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(run("check", "- " + task)).isIn(3, 5);
    assertThat(project.output()).containsPattern("db.yml\"? is encrypted by git-crypt");
  }

  @Test
  void refusesGroupVariablesOfSops() {
    project.write("group_vars/all/db.sops.yaml", SOPS);

    assertThat(run("check", "- debug: {msg: '${db_password}'}")).isEqualTo(5);

    assertThat(project.output()).contains("db.sops.yaml\" is encrypted by sops");
  }

  @Test
  void deliversCiphertextOnRequest() {
    project.write("db.yml", SOPS);

    assertThat(run("apply", "- copy: {src: db.yml, dest: '${playbook_dir}/out', decrypt: false}"))
        .isZero();

    assertThat(project.file("out")).hasContent(SOPS);
  }

  @Test
  void refusesAnEncryptedFileInTheContextOfAnImage() {
    project.write("image/Dockerfile", "FROM scratch\nCOPY key /\n");
    project.write("image/key", encrypted("text"));

    assertThat(run("check", "- docker_image: {name: app, source: build, build: {path: image}}"))
        .isIn(3, 5);

    assertThat(project.output()).contains("image/key is encrypted. Exclude it in .dockerignore");
  }

  @Test
  void showsNoDifferenceOfAFileThatIsTooLargeToMask() {
    project.write("big", encrypted("first line\n".repeat(24_000) + "last-secret\n"));

    project.run(
        "check",
        "- copy: {src: big, dest: '${playbook_dir}/out'}",
        "--vault-password-file",
        "old",
        "--diff");

    assertThat(project.output()).contains("would change").doesNotContain("last-secret", "+****");
  }

  private int withTwoIds(String line) throws IOException {
    project.write("plain", "a");
    project.write("of-dev", Vault.encrypt("a", new VaultPassword("dev", Secret.of("old pw"))));
    project.write("of-prod", Vault.encrypt("a", new VaultPassword("prod", Secret.of("new pw"))));
    project.variables.put(
        "EDITOR", project.program("editor", SavedForm.CLEAN.of("#!/bin/sh\nprintf b >>\"$1\"\n")));
    return project.plumb(("vault " + line + " --vault-id dev@old --vault-id prod@new").split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          edit of-prod,                                     of-prod, prod, new, ab
          edit of-dev,                                      of-dev,  dev,  old, ab
          create made --encrypt-vault-id prod,              made,    prod, new, b
          encrypt plain ./plain --encrypt-vault-id prod,    plain,   prod, new, a
          encrypt plain --encrypt-vault-id dev --output to, to,      dev,  old, a
          rekey of-prod of-dev --new-vault-id next@new,     of-dev,  next, new, a
          """)
  void encryptsForTheRightOneOfSeveralIds(
      String line, String file, String id, String password, String text) throws IOException {
    assertThat(withTwoIds(line)).as(project::output).isZero();

    assertThat(project.file(file)).content().startsWith("$ANSIBLE_VAULT;1.2;AES256;" + id + "\n");
    assertThat(project.plumb("vault", "view", file, "--vault-password-file", password)).isZero();
    assertThat(project.output()).isEqualTo(text);
  }

  @Test
  void encryptsAValueForTheNamedId() throws IOException {
    assertThat(withTwoIds("encrypt-string a --encrypt-vault-id prod")).isZero();
    assertThat(project.output()).contains(";AES256;prod\n");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          encrypt plain,                               Several vault passwords
          create made,                                 Several vault passwords
          encrypt-string a,                            Several vault passwords
          encrypt plain --encrypt-vault-id test,       No vault password
          create plain --encrypt-vault-id dev,         File exists
          encrypt plain of-dev --encrypt-vault-id dev, Already encrypted
          decrypt of-dev plain,                        Not encrypted
          decrypt of-dev of-prod --output made,        only one FILE
          """)
  void writesNothingForADoubtfulRequest(String line, String problem) throws IOException {
    assertThat(withTwoIds(line)).isEqualTo(5);

    assertThat(project.output()).contains(problem);
    assertThat(project.file("plain")).hasContent("a");
    assertThat(project.file("of-dev")).content().startsWith("$ANSIBLE_VAULT");
    assertThat(project.file("made")).doesNotExist();
  }
}
