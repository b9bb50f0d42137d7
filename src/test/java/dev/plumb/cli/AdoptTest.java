package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code plumb adopt} on files. {@link AdoptTemplatesTest} has templates, and {@code AdoptLabTest}
 * units, accounts, members, keys and jobs.
 */
@Tag("slow")
class AdoptTest extends TeamFixture {

  private static final String ADOPT = "adopt site.yml --limit one";
  private static final String COPY = "{name: conf, copy: {src: conf, dest: ~conf}}";

  AdoptTest(@TempDir Path top) {
    super(top);
    at.write("files/conf", "a\n");
  }

  private void assertNothingWritten() {
    sh("test -z \"$(git status --porcelain -- . ':!.plumb')\"");
  }

  @Test
  void replacesTheSourceOfACopyAndChangesNoHost() {
    sh("chmod 755 files/conf");
    apply(COPY);
    sh("echo '${b} {{ c }}' >~conf");

    assertThat(plumb(2, ADOPT + " -C")).contains("would adopt  ~conf -> files/conf");
    assertNothingWritten();

    assertThat(plumb(0, ADOPT))
        .isEqualTo(
            """
            --- files/conf
            +++ files/conf
            @@ -1,1 +1,1 @@
            -a
            +${b} {{ c }}

            adopted      ~conf -> files/conf

            Adopted 1 of 1 from one. Review, commit and apply the edits.
            """);
    assertThat(at.file("files/conf")).isExecutable().hasSameBinaryContentAs(top.resolve("h/conf"));
    plumb(0, "check site.yml");
    assertThat(plumb(0, ADOPT))
        .isEqualTo(
            """
            adopt does not look at packages, firewall rules or deleted files that no task declares.

            one has no drift to adopt.
            """);
  }

  @Test
  void findsTheSourcesOfRolesLoopsDirectoriesAndLookups() {
    sh(
        "mkdir -p roles/app/files/tree/sub; cd roles/app/files; for f in x y z tree/kept tree/sub/file; do echo $f >$f; done");
    at.write("roles/app/templates/named.j2", "name {{ name }}\n");
    at.write(
        "roles/app/tasks/main.yml",
        onHost(
            """
            - {copy: {src: "{{ item }}", dest: ~}, loop: [x, y]}
            - copy: {src: tree, dest: ~}
            - copy: {content: "{{ lookup('file', 'z') }}\\n", dest: ~z}
            - {include_tasks: named.yml, loop: [p, q]}
            """));
    at.write(
        "roles/app/tasks/named.yml",
        onHost(
            "- set_fact: {name: '{{ item }}'}\n- template: {src: named.j2, dest: '~{{ item }}'}\n"));
    at.write("site.yml", "- {hosts: all, roles: [app]}\n");
    commit();
    plumb(0, "apply site.yml --ansible");
    sh("cd ~; printf '\\0\\377' >y; echo new >tree/sub/file; echo zz >z; echo more | tee -a p >>q");

    assertThat(plumb(0, ADOPT + " --ansible"))
        .contains("Binary file roles/app/files/y differs", "Adopted 5 of 5");

    assertThat(at.file("roles/app/templates/named.j2")).hasContent("name {{ name }}\nmore\n");
    plumb(0, "check site.yml --ansible");
  }

  @Test
  void takesOnlyTheNamedThings() {
    at.write("files/other", "a\n");
    apply(COPY, "{copy: {src: other, dest: ~other}}");
    sh("echo b | tee ~conf >~other");

    assertThat(plumb(6, ADOPT + " */conf nothing"))
        .contains("No drift and no undeclared thing has this name.");

    assertThat(at.file("files/conf")).hasContent("b");
    assertThat(at.file("files/other")).hasContent("a");
  }

  @Test
  void namesThePlacesInYamlAndRewritesNone() {
    at.write("group_vars/all.yml", "bits: '0644'\n");
    apply(
        "{copy: {src: conf, dest: ~conf, mode: '${bits}'}}",
        "{copy: {content: a, dest: ~inline}}",
        "{lineinfile: {path: ~line, line: a, create: true}}",
        "{blockinfile: {path: ~block, block: abc, create: true}}",
        "{copy: {src: conf, dest: ~gone}}");
    sh("cd ~; chmod 600 conf; echo b | tee inline >line; sed -i s/abc/x/ block; rm gone");

    assertThat(plumb(6, ADOPT))
        .contains(
            "~conf, mode\n    The host has 0600, the project 0644. plumb rewrites no YAML. Edit site.yml:3.\n    bits is set at group_vars/all.yml:1.",
            "~inline\n    plumb rewrites no YAML. Edit site.yml:4.",
            "~line\n    plumb rewrites no YAML. Edit site.yml:5.",
            "~block\n    plumb rewrites no YAML. Edit site.yml:6.",
            "~gone\n    On the host it is absent. Edit the task at site.yml:7.");
    assertNothingWritten();
  }

  @ParameterizedTest
  @ValueSource(strings = {"copy", "template"})
  void editsASharedSourceOnlyIfEachOfItsFilesHasTheChange(String module) {
    at.write("shared", "a\n");
    apply("{name: both, %s: {src: shared, dest: '~${item}'}, loop: [x, y]}".formatted(module));
    sh("echo b >~x");
    assertThat(plumb(6, ADOPT)).contains("\"both (item y)\" at site.yml:3 has the same source");
    sh("echo c >~y");
    plumb(6, ADOPT);
    assertNothingWritten();

    sh("echo b >~y");
    plumb(0, ADOPT);
    plumb(0, "check site.yml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "two"})
  void copiesNoTextOfTheHostIntoATemplate(String renderer) throws IOException {
    at.write("hosts", "[web]\none\ntwo\n");
    declare(
        COPY,
        "{template: {src: files/conf, dest: ~other}, when: inventory_hostname == '%s'}"
            .formatted(renderer));
    plumb(0, "apply site.yml -l one --ansible");
    Files.writeString(top.resolve("h/conf"), onHost("{{ lookup('pipe', 'touch ~ran') }}\n"));

    assertThat(plumb(6, ADOPT + " --ansible")).contains("would become code. Edit files/conf.");
    assertThat(top.resolve("h/ran")).doesNotExist();
    assertNothingWritten();
  }

  @Test
  void copiesNoTextOfTheHostIntoVariables() {
    at.write("files/early.yml", "a: 1\n");
    at.write("files/late.yml", "b: 1\n");
    at.write(
        "site.yml",
        onHost(
            """
            - hosts: all
              vars_files: [files/early.yml]
              tasks:
                - include_vars: files/late.yml
                - {copy: {src: "{{ item }}", dest: ~}, loop: [early.yml, late.yml, site.yml]}
            """));
    commit();
    plumb(0, "apply site.yml --ansible");
    sh("cd ~; echo '# more' | tee -a early.yml late.yml >>site.yml");

    assertThat(plumb(6, ADOPT + " --ansible")).contains("Adopted 0 of 3");
    assertNothingWritten();
  }

  @Test
  void takesNoHandlerForDrift() {
    at.write(
        "site.yml",
        play("all", "{copy: {src: conf, dest: ~conf}, notify: mark}")
            + onHost("  handlers: [{name: mark, file: {path: ~mark, state: touch}}]\n"));
    commit();
    plumb(0, "apply site.yml");
    sh("echo b >~conf");

    assertThat(plumb(0, ADOPT)).contains("Adopted 1 of 1");
  }

  @Test
  void namesTheTasksThatACheckCannotCompare() {
    apply(
        "{command: echo, register: ran}",
        "{name: late, copy: {content: '${ran.rc}', dest: ~conf}}");
    sh("echo b >~conf");

    assertThat(plumb(0, ADOPT))
        .contains(
            "A check cannot compare \"late\" at site.yml:4, so an apply may overwrite a hot fix there.");
    assertThat(plumb(6, ADOPT + " ~conf"))
        .contains("a task that this check has not run, such as site.yml:4.");
  }

  @Test
  void namesTheNewFilesThatGitIgnores() {
    at.write(".gitignore", "*.local\n");
    apply(COPY);
    sh("echo b | tee ~jail.local >~jail.conf");

    assertThat(plumb(0, ADOPT + " ~jail.local ~jail.conf"))
        .containsPattern("git ignores files/adopted-one\\S+jail.local\\. ")
        .containsOnlyOnce("git ignores");
  }

  @Test
  void namesTheOtherHostsThatAnEditWouldChange() {
    at.write("hosts", "[web]\none\ntwo\nskipped\nplain\n[db]\nthree\n[mail]\nfour\n[idle]\nfive\n");
    at.write("roles/app/templates/t.ftl", "a\n<#if inventory_hostname != 'plain'>\nb\n</#if>\n");
    at.write(
        "roles/app/tasks/main.yml",
        onHost(
            "- {template: {src: t.ftl, dest: '~${inventory_hostname}'}, when: inventory_hostname != 'skipped'}\n"));
    at.write("site.yml", "- {hosts: web, roles: [app]}\n- {hosts: db, roles: [app]}\n");
    at.write("mail.yml", "- {hosts: mail, roles: [app]}\n- {hosts: idle, tasks: [ping: {}]}\n");
    commit();
    plumb(0, "apply site.yml -l one");
    sh("sed -i s/b/c/ ~one");

    assertThat(plumb(0, ADOPT))
        .contains("The edited files would also change four, three, two.\n")
        .doesNotContain("may also");
  }

  @Test
  void refusesSourcesThatAreNotTheProjectsToReplace() {
    at.write("vault-password", "secret");
    at.write("roles/foreign/meta/.galaxy_install_info", "version: 1\n");
    at.write(".gitignore", "ignored\n");
    sh(
        "for f in ../outside roles/foreign/file files/encrypted files/edited files/ignored; do echo old text >$f; done; ln -s conf files/link");
    String vault = " --vault-password-file " + at.path("vault-password");
    sh("chmod 600 vault-password");
    assertThat(at.plumb(("vault encrypt " + at.path("files/encrypted") + vault).split(" ")))
        .as(at::output)
        .isZero();
    declare(
        "{copy: {src: '${item}', dest: ~}, loop: [../../outside, roles/foreign/file, encrypted, edited, ignored, link]}");
    sh("echo uncommitted >files/edited");
    plumb(0, "apply site.yml" + vault);
    sh("for f in ~*; do echo new >$f; done");

    assertThat(plumb(6, ADOPT + vault))
        .contains(
            "outside is outside the project",
            "belongs to roles/foreign, whose next installation",
            "is encrypted",
            "files/edited has uncommitted edits",
            "git ignores its source files/ignored",
            "files/link is a link, so others may use the file too. Edit files/conf.",
            "Adopted 0 of 6");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN OPENSSH PRIVATE KEY-----\\nhunter2hunter2hunter2",
        "ann:$apr1$hunter2h$unter2hunter2hunter2",
        "DB_PASSWORD=hunter2-unknown",
        "\\060\\202\\004\\244\\002\\001\\000\\002\\377"
      })
  void writesNoSecretInTheClear(String text) {
    apply(COPY);
    sh("printf -- '" + text + "\\n' | tee ~new >>~conf; cp ~new ~conf");

    assertThat(plumb(6, ADOPT + " ~conf ~new"))
        .contains("Adopted 0 of 2")
        .doesNotContain("hunter2");
    assertNothingWritten();
  }

  @Test
  void revertsNoChangeOfTheProject() {
    apply(COPY);
    at.write("files/conf", "newer\n");
    commit();
    assertThat(plumb(0, ADOPT)).contains("no drift");
    plumb(6, ADOPT + " ~conf");
    sh("echo b >~conf");

    assertThat(plumb(6, ADOPT)).contains("The project has changed since the last apply");
    assertNothingWritten();
  }

  @Test
  void takesTheRestOfAFileByNameOnceItsVariableIsSet() {
    at.write("group_vars/all.yml", "port: 80\n");
    at.write("t.ftl", "port ${port}\n");
    apply("{template: {src: t.ftl, dest: ~conf}}");
    sh("printf 'port 81\\nmore\\n' >~conf");
    assertThat(plumb(6, ADOPT)).contains("port is set at group_vars/all.yml:1.");
    at.write("group_vars/all.yml", "port: 81\n");
    at.write("t.ftl", "port ${port}\nof a colleague\n");
    commit();
    assertThat(plumb(6, ADOPT + " ~conf"))
        .contains("would revert that")
        .doesNotContain("name the file");
    at.write("t.ftl", "port ${port}\n");
    commit();

    assertThat(plumb(6, ADOPT)).contains("name the file");
    plumb(6, ADOPT + " ~*");
    plumb(0, ADOPT + " ~conf");

    assertThat(at.file("t.ftl")).hasContent("port ${port}\nmore\n");
    plumb(0, "check site.yml");
  }

  @Test
  void takesAFileThatPlumbHasNeverAppliedOnlyByName() {
    declare(COPY);
    sh("echo b >~conf");

    assertThat(plumb(0, ADOPT))
        .contains("left         ~conf\n    It differs, but no record shows", "Adopted 0 of 1");
    assertNothingWritten();
    plumb(0, ADOPT + " ~conf");
    plumb(0, "check site.yml");
  }

  @Test
  void declaresNoFileASecondTime() {
    at.write("other.yml", play("all", "other"));
    apply(
        "kept",
        "{command: echo, register: ran}",
        "{copy: {src: conf, dest: ~conf}, when: ran.rc == 0}");
    plumb(0, "apply other.yml");
    sh("echo b | tee ~other >~conf");

    assertThat(plumb(6, ADOPT + " ~kept ~conf ~other ~missing")).contains("Adopted 0 of 4");
    assertNothingWritten();
  }

  @Test
  void keepsCopiesWithoutGit() {
    declare(COPY);
    sh("rm -rf .git");
    plumb(0, "apply site.yml");
    sh("echo b >~conf");

    assertThat(plumb(0, ADOPT)).contains(".plumb/adopt has the former files");
    sh("grep -qx a .plumb/adopt/files/conf.*; grep -qx b files/conf");
  }

  @Test
  void addsToCopiesWithoutAFormatButNotToThoseOfANewerOne() {
    declare(COPY);
    sh("rm -rf .git; mkdir -p .plumb/adopt/files; echo old >.plumb/adopt/files/conf.01d09d19");
    plumb(0, "apply site.yml");
    sh("echo b >~conf");
    plumb(0, ADOPT);
    assertThat(at.file(".plumb/adopt/.format")).hasContent("plumb_adopt 1");
    assertThat(at.file(".plumb/adopt/files/conf.01d09d19")).hasContent("old");

    plumb(0, "apply site.yml");
    sh("echo c >~conf; echo plumb_adopt 2 >.plumb/adopt/.format");
    assertThat(plumb(5, ADOPT)).contains("Upgrade plumb.");
    assertThat(at.file("files/conf")).hasContent("b");
  }

  @Test
  void addsToTheCopiesOfARelease() {
    declare(COPY);
    Path sample = Path.of("src/test/resources/released/0.7.0/adopt").toAbsolutePath();
    sh("rm -rf .git; mkdir -m 700 .plumb; cp -r '%s' .plumb".formatted(sample));
    plumb(0, "apply site.yml");
    sh("echo b >~conf");

    plumb(0, ADOPT);

    assertThat(at.file(".plumb/adopt/settings.842fde28")).hasContent("timeout 5");
    sh("grep -qx a .plumb/adopt/files/conf.*");
  }

  @Test
  void writesNothingIfOneFileCannotBeWritten() {
    sh("mv files/conf .; rmdir files; touch files");
    apply(COPY);
    sh("echo b | tee ~new >~conf");

    assertThat(plumb(5, ADOPT + " ~conf ~new")).contains("File not written");
    assertNothingWritten();
  }

  @Test
  void adoptsNothingAfterAFailedCheckOrForSeveralHosts() {
    apply(
        COPY,
        "{stat: {path: ~broken}, register: found}",
        "{fail: {msg: broken}, when: found.stat.exists}");
    sh("echo b | tee ~broken >~conf");

    assertThat(plumb(3, ADOPT)).contains("Nothing adopted");
    assertNothingWritten();
    assertThat(plumb(5, "adopt site.yml")).contains("--limit");
    assertThat(plumb(5, "adopt site.yml -i a,b -l all"))
        .contains("must name one host, but matches 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --ansible"})
  void declaresUndeclaredFilesInANewPlaybook(String options) {
    at.write("hosts", "[web]\none\ntwo\n");
    at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~etc/enabled]}"));
    declare("{file: {path: ~etc/enabled, state: directory}}");
    plumb(0, "apply site.yml -l one" + options);
    sh(
        "mkdir -p ~etc/available ~etc/enabled/sub ~bin; cd ~etc/enabled; echo '{{ a }} ${b}' >'{{ c }} ${d}'; echo e >sub/.f; chmod 750 sub sub/.f; echo g >../available/site; ln -s ../available/site site; echo h >~bin/tool; cp -a ~ ~../before");

    assertThat(plumb(6, ADOPT + " -C" + options))
        .containsOnlyOnce("refused ")
        .contains("Other users cannot read ~etc/enabled/sub/.f");
    assertNothingWritten();
    assertThat(plumb(0, ADOPT + " ~etc/enabled ~etc/enabled/sub/.f ~bin/tool" + options))
        .contains(
            "The new tasks would also run on two.",
            "Add this line at the end of site.yml:\n- import_playbook: adopted-one.yml\n");
    sh("echo '- import_playbook: adopted-one.yml' >>site.yml");

    plumb(0, "check site.yml -l one" + options);
    sh("rm -r ~etc ~bin");
    plumb(0, "apply site.yml -l one" + options);
    sh("diff -r --no-dereference ~ ~../before; test $(stat -c %a ~etc/enabled/sub/.f) = 750");
  }

  @Test
  void reportsWhenAFileWasChangedAndBothAnswers() {
    sh("mkdir ~d");
    at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~d]}"));
    apply(COPY);
    assertThat(plumb(0, "check site.yml")).doesNotContain("plumb adopt");
    at.write("files/conf", "pending\n");
    assertThat(plumb(2, "check site.yml")).doesNotContain("plumb adopt", "last modified");
    sh("git checkout -q files; echo b >~conf; touch -d 2020-02-03T04:05:06Z ~conf ~d/new");

    String options = " --extra-vars workers=2 --connection local\n";
    assertThat(plumb(2, "check site.yml -D -e workers=2"))
        .contains(
            "    last modified on one at 2020-02-03T04:05:06Z\n    last applied by ",
            "To remove the drift:\n    plumb apply site.yml"
                + options
                + "    plumb prune site.yml"
                + options,
            "    plumb adopt site.yml --limit one" + options)
        .endsWith("failed=0\n");
    assertThat(plumb(2, "check site.yml --format json")).contains("2020-02-03T04:05:06Z\"");
  }
}
