package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file gives the result of its clean form, or a message that names the cause. */
class SavedFormsTest {

  @TempDir private Path folder;
  private Project project;

  @BeforeEach
  void createProject() {
    project = new Project(folder);
  }

  @ParameterizedTest
  @EnumSource
  void readsEveryKindOfFile(SavedForm form) {
    VaultPassword password = new VaultPassword("default", Secret.of("pass wörd"));
    project.write("password", form.of("pass wörd\n"));
    project.write("plumb.yaml", form.of("vault_password_file: password\nlock_timeout: 600\n"));
    project.write("hosts.ini", form.of("[web]\nhere ini=ä\nthere\n[web:vars]\nsection=ä\n"));
    project.write("hosts.json", form.of("{\n\t\"all\": {\"vars\": {\"json\":\t\"ä\"}}\n}\n"));
    project.write("hosts", form.of("all:\n  vars:\n    bare: ä\n"));
    project.write("limit", form.of("here\n"));
    project.write("group_vars/web.yml", form.of("grouped: ä\n"));
    project.write("extra.yml", form.of("extra: ä\n"));
    project.write("secret.yml", Vault.encrypt(Bytes.of(form.of("hidden: ä\n")), password));
    project.write("roles/r/defaults/main.yml", form.of("fallback: ä\n"));
    project.write("key.pub", form.of("key ä\n"));
    project.write("stored", form.of("stored-password\n"));
    project.write("part.ftl", form.of("part ä"));
    project.write("run.ftl", form.of("#!/bin/sh\necho <#include 'part.ftl'>\n"));
    project.write("run.sh", form.of("#!/bin/sh\nprintf %s ä\n"));
    project.write("bare.sh", form.of("printf %s ä\n"));
    project.write(
        "site.yml",
        form.of(
            """
            - hosts: web
              gather_facts: false
              vars_files: [secret.yml]
              roles: [r]
              tasks:
                - {script: run.sh, register: a}
                - {script: {cmd: bare.sh, executable: /bin/sh}, register: b}
                - template: {src: run.ftl, dest: "${playbook_dir}/rendered"}
                - copy:
                    dest: ${playbook_dir}/${inventory_hostname}
                    content: |
                      ${ini}${section}${json}${bare}${grouped}${extra}${hidden}${fallback}${a.stdout}${b.stdout}
                      ${file('key.pub')} ${password('stored')}
            """));

    int status =
        project.plumb(
            "apply",
            project.path("site.yml"),
            "-c",
            "local",
            "-e",
            "@extra.yml",
            "--limit",
            "@limit",
            "-i",
            project.path("hosts.ini"),
            "-i",
            project.path("hosts.json"),
            "-i",
            project.path("hosts"));

    assertThat(status).as(project::output).isZero();
    assertThat(project.file("here"))
        .hasBinaryContent(SavedForm.CLEAN.of("ääääääääää\nkey ä stored-password\n"));
    assertThat(project.file("rendered"))
        .hasBinaryContent(SavedForm.CLEAN.of("#!/bin/sh\necho part ä\n"));
    assertThat(project.file("there")).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CLEAN")
  void namesWhyAProgramOfTheControlMachineCannotStart(SavedForm form) throws IOException {
    String program = project.program("program.sh", form.of("#!/bin/sh\necho '{}'\n"));
    String cause = form == SavedForm.CRLF ? "CRLF line endings" : "byte order mark or is UTF-16";

    assertThat(project.plumb("inventory", "list", "-i", program)).isEqualTo(5);
    assertThat(project.output()).contains(cause);
    assertThat(project.plumb("vault", "view", "x", "--vault-password-file", program)).isEqualTo(5);
    assertThat(project.output()).contains(cause);
  }

  @Test
  void namesTheLineThatIsInAnotherEncoding() {
    String file =
        project.write("latin", "a: 1\nb: München\n".getBytes(StandardCharsets.ISO_8859_1));
    String cause = "is not UTF-8 text, from line 2 on. Save it as UTF-8.";

    for (String option : List.of("-e=@", "-i=", "--limit=@", "--vault-password-file=")) {
      assertThat(project.run("check", "- debug:", option + file)).isEqualTo(5);
      assertThat(project.output()).as(option).contains(cause);
    }
    for (String task :
        List.of("template: {src: latin, dest: /x}", "debug: {msg: \"${file('latin')}\"}")) {
      assertThat(project.run("check", "- " + task)).isIn(3, 5);
      assertThat(project.output()).as(task).contains(cause);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM", "UTF-32LE"})
  void refusesUtf32AndUnmarkedUtf16(String encoding) {
    Charset charset = Charset.forName(encoding);
    VaultPassword password = new VaultPassword("default", Secret.of("word"));
    project.write("password", "word\n");
    project.write("shop.ftl", "# Настройки\nport=${1 + 1}\n".getBytes(charset));
    project.write("run.sh", "#!/bin/sh\ntouch out\n".getBytes(charset));
    project.write("hidden", Vault.encrypt(Bytes.utf8("a"), password).getBytes(charset));
    project.write("extra.yml", "a: 1\n".getBytes(charset));

    Map.of(
            "shop.ftl", "template: {src: shop.ftl, dest: '${playbook_dir}/out'}",
            "run.sh", "script: run.sh",
            "hidden", "copy: {src: hidden, dest: '${playbook_dir}/out'}",
            "extra.yml", "include_vars: extra.yml")
        .forEach((file, task) -> {
          assertThat(project.run("apply", "- " + task, "--vault-password-file=password"))
              .as(project::output)
              .isIn(3, 5);
          assertThat(project.output())
              .containsPattern(file + "\"? is not UTF-8 text, from line 1 on. Save it as UTF-8");
          assertThat(project.file("out")).doesNotExist();
        });
  }

  @Test
  void namesALateLineOfALongFile() {
    project.write("long", ("ab\n".repeat(9000) + "ü\n").getBytes(StandardCharsets.ISO_8859_1));

    assertThat(project.run("check", "- template: {src: long, dest: /x}")).isIn(3, 5);

    assertThat(project.output()).contains("from line 9001 on");
  }

  @Test
  void runsAScriptThatCarriesBinaryData() {
    project.write(
        "run.sh",
        "#!/bin/sh\necho ran >\"$1\"; exit\n\0\u00ff\r\n".getBytes(StandardCharsets.ISO_8859_1));

    assertThat(project.run("apply", "- script: run.sh ${playbook_dir}/out"))
        .as(project::output)
        .isZero();

    assertThat(project.file("out")).hasContent("ran");
  }

  @Test
  void givesATemplateLfUnlessTheTaskNamesAnotherLineEnd() {
    project.write("t.ftl", "a\r\nb\n");

    int status =
        project.run(
            "apply",
            """
            - template: {src: t.ftl, dest: "${playbook_dir}/plain"}
            - template: {src: t.ftl, dest: "${playbook_dir}/lf", newline_sequence: "\\n"}
            - template: {src: t.ftl, dest: "${playbook_dir}/crlf", newline_sequence: "\\r\\n"}
            """);

    assertThat(status).as(project::output).isZero();
    assertThat(project.file("plain")).content().isEqualTo("a\nb\n");
    assertThat(project.file("lf")).content().isEqualTo("a\nb\n");
    assertThat(project.file("crlf")).content().isEqualTo("a\r\nb\r\n");
  }

  @Test
  void copiesEveryFileAsItIs() {
    project.write("file", SavedForm.POWERSHELL.of("#!/bin/sh\n"));

    assertThat(project.run("apply", "- copy: {src: file, dest: '${playbook_dir}/out'}")).isZero();

    assertThat(project.file("out")).hasBinaryContent(SavedForm.POWERSHELL.of("#!/bin/sh\n"));
  }

  @Test
  void separatesTheWordsOfAnInventoryAtPastedSpaces() {
    String hosts =
        project.write(
            "hosts.ini", "[web]~\n~~here~a=1~b=x~y\n[web:vars]\nc~=~2~\n".replace('~', '\u00A0'));

    int status =
        project.run("check", "- debug: {msg: '${inventory_hostname}|${a + c}|${b}|'}", "-i", hosts);

    assertThat(status).as(project::output).isZero();
    assertThat(project.output()).contains("here|3|x\u00A0y|");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=1\u00A0b=2", "a='1'\u00A0b=2"})
  void namesAPastedSpaceBetweenPairs(String pairs) {
    assertThat(project.run("check", "- debug:", "-e", pairs)).isEqualTo(5);

    assertThat(project.output()).contains("no-break space (U+00A0)");
  }

  @Test
  void refusesArgumentsAndVariablesThatTheLocaleCouldNotDecode() {
    assertThat(project.run("check", "- debug:", "-e", "city=M\uFFFDnchen")).isEqualTo(5);
    assertThat(project.output()).contains("has bytes that are no text in the locale");

    project.variables.put("CITY", "M\uFFFDnchen");
    assertThat(project.run("check", "- debug: {msg: \"${env('CITY')}\"}")).isIn(3, 5);
    assertThat(project.output()).contains("has bytes that are no text in the locale");
  }

  @Test
  void refusesASecondFileOfSettings() {
    project.write("plumb.yml", "");
    project.write("plumb.yaml", "forks: 1\n");

    assertThat(project.run("check", "- debug:")).isEqualTo(5);

    assertThat(project.output()).contains("plumb.yml has a plumb.yaml beside it.");
  }

  @Test
  void findsTypographicQuotesInVariables() {
    String hosts = project.write("hosts.ini", "here a=‘x’\n");
    project.write("group_vars/all.yml", "b: [„x“]\nquoted: '“x”'\nblock: |-\n  “x”\nsome: a “x”\n");
    String site = project.write("site.yml", "- {hosts: all, tasks: []}\n");

    assertThat(project.plumb("lint", site, "-i", hosts)).isEqualTo(5);

    assertThat(project.output()).contains("hosts.ini:1:6", "all.yml:1:5", "2 errors");
  }

  @Test
  void convertsWhatJsonAllows() {
    project.write(
        "in/site.yml", SavedForm.POWERSHELL.of("- hosts:\tall\n  vars: {a: \"{{ b }}\\/c\"}\n"));

    assertThat(project.plumb("convert", project.path("in"), "--output", project.path("out")))
        .as(project::output)
        .isZero();

    assertThat(project.file("out/site.yml")).content().contains("{a: \"${b}/c\"}");
  }
}
