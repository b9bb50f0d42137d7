package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.module.Argument;
import dev.plumb.module.PathUse;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.SpecVariants;
import dev.plumb.module.TaskModule;
import dev.plumb.project.catalog.Modules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Private stays private, for each module that writes files: modes, diffs and backups. */
@Tag("slow")
class PrivateFilesTest {

  /** Each makes ~out/f of the variable "word", or of ~in, whose files have the same word. */
  private static final List<String> CREATIONS =
      List.of(
          "archive: {path: ~in, dest: ~out/f",
          "archive: {path: '~in/*', dest: ~out/f, format: tar",
          "assemble: {src: ~in, dest: ~out/f",
          "blockinfile: {path: ~out/f, create: true, block: 'a {{ word }}'",
          "copy: {content: 'a {{ word }}', dest: ~out/f",
          "copy: {src: ~in/f, dest: ~out/f, remote_src: true",
          "copy: {src: ~in/f, dest: ~out/, remote_src: true",
          "copy: {src: ~in/f, dest: ~out/f",
          "copy: {src: ~in/, dest: ~out/",
          "fetch: {src: ~in/f, dest: ~out/f, flat: true",
          "get_url: {url: 'file://~in/f', dest: ~out/f",
          "ini_file: {path: ~out/f, section: a, option: b, value: '{{ word }}'",
          "lineinfile: {path: ~out/f, create: true, line: 'a {{ word }}'",
          "template: {src: ~one.j2, dest: ~out/f",
          "template: {src: ~many/, dest: ~out/",
          "yum_repository: {name: f, file: f, reposdir: ~out, description: a, baseurl: 'http://a', password: '{{ word }}'");

  /** Each changes ~out/f, and has no secret itself. */
  private static final List<String> EDITS =
      List.of(
          "assemble: {src: ~in, dest: ~out/f",
          "blockinfile: {path: ~out/f, block: a",
          "copy: {content: a, dest: ~out/f",
          "copy: {src: ~in/f, dest: ~out/f",
          "copy: {src: ~in/, dest: ~out/",
          "copy: {src: ~in/f, dest: ~out/f, remote_src: true",
          "ini_file: {path: ~out/f, section: a, option: b, value: c",
          "known_hosts: {path: ~out/f, name: a, key: a ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl",
          "lineinfile: {path: ~out/f, line: a",
          "pam_limits: {dest: ~out/f, domain: a, limit_type: soft, limit_item: nofile, value: 9",
          "pamd: {path: ~out, name: f, type: auth, control: required, module_path: a.so, new_control: optional",
          "replace: {path: ~out/f, regexp: required, replace: optional",
          "synchronize: {src: ~in/, dest: ~out/, perms: false",
          "template: {src: ~one.j2, dest: ~out/f",
          "xml: {path: ~out/f, xpath: /a/b, value: c");

  /** They choose a private mode themselves. */
  private static final String MAKE_PRIVATE_FILES =
      "authorized_key docker_login openssh_keypair openssl_privatekey";

  /**
   * Other accounts must read their files: a web server the hashes, each user of apt its lists, for
   * which a secret is refused.
   */
  private static final String MAKE_PUBLIC_FILES =
      "apt_key apt_repository file hostname htpasswd locale_gen modprobe mount openssl_csr selinux sysctl x509_certificate";

  /** The archive, the repository, the server or the program decides what the files are. */
  private static final String PASS_FILES_ON = "command git script shell unarchive uri";

  /** Their directory is fixed, so they have a test of their own. */
  private static final String WRITE_JOBS = "cron cronvar";

  @TempDir private Path folder;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(folder);
    project.write("in/f", "plain\n");
    project.write("one.j2", "a ${word}\n");
    // So many files are sent as one archive.
    for (String name : "a b c d e f g h i j k l".split(" ")) {
      project.write("many/" + name + ".j2", name.equals("f") ? "a ${word}\n" : "b\n");
    }
    Files.createDirectory(project.file("out"));
  }

  static List<String> creations() {
    return CREATIONS;
  }

  static List<String> edits() {
    return EDITS;
  }

  static Stream<String> backups() {
    return Stream.concat(
            EDITS.stream(),
            Stream.of(
                CREATIONS.getFirst(), "get_url: {url: 'file://~in/f', dest: ~out/f, force: true"))
        .filter(task ->
            Modules.all().stream()
                .filter(module -> task.startsWith(module.name() + ":"))
                .flatMap(module -> module.argReader().args().stream())
                .anyMatch(arg -> arg.name().equals("backup")));
  }

  private String run(int status, String command, String tasks, String... options) {
    boolean isAnsible = List.of(options).contains("--ansible");
    String text = ("- " + tasks).replace("~", folder + "/");
    assertThat(
            project.run(
                command,
                isAnsible ? text : text.replaceAll("\\{\\{ (\\w+) }}", "\\${$1}"),
                options))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  private void chmod(String name, int mode) throws IOException {
    Files.setAttribute(project.file(name), "unix:mode", mode);
  }

  private String mode(String name) throws IOException {
    Path file = project.file(Files.exists(project.file(name)) ? name : name + ".repo");
    return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
  }

  /** Returns a task whose variable and source are secret. */
  private String secretly(String task) throws IOException {
    Needs.programs("curl");
    project.write("in/f", "hush\n");
    chmod("in/f", 0600);
    return "{" + task + "}, vars: {word: '{{ db_password }}', db_password: hush}}";
  }

  private void encrypt(String name, String text) {
    String file = project.write(name, text);
    String password = project.write("password", "the password of the vault\n");
    project.write("plumb.yml", "vault_password_file: " + password + "\n");
    assertThat(project.plumb("vault", "encrypt", file, "--vault-password-file", password)).isZero();
  }

  @Test
  void coversEachModuleThatWritesFiles() {
    List<String> named =
        Stream.of(CREATIONS.stream(), EDITS.stream())
            .flatMap(tasks -> tasks.map(task -> task.substring(0, task.indexOf(':'))))
            .toList();
    List<String> exempt =
        List.of(
            String.join(" ", MAKE_PRIVATE_FILES, MAKE_PUBLIC_FILES, PASS_FILES_ON, WRITE_JOBS)
                .split("\\s+"));

    assertThat(
            Modules.all().stream()
                .filter(PrivateFilesTest::writesFiles)
                .map(PlumbModule::name)
                .filter(name -> !named.contains(name)))
        .containsExactlyInAnyOrderElementsOf(exempt);
  }

  private static <S extends Record> boolean writesFiles(PlumbModule<S, ?> module) {
    List<String> args = module.argReader().args().stream().map(Argument::name).toList();
    if (args.contains("backup") || args.containsAll(List.of("mode", "owner"))) {
      return true;
    }
    return module instanceof TaskModule<S, ?> alone
        && SpecVariants.of(module).stream()
            .flatMap(spec -> alone.footprint(spec).paths().stream())
            .map(PathUse::access)
            .anyMatch(
                Set.of(PathUse.Access.WRITES, PathUse.Access.EDITS, PathUse.Access.CREATES)
                    ::contains);
  }

  @ParameterizedTest
  @MethodSource("creations")
  void createsAPrivateFileAsPlanned(String task) throws IOException {
    String tasks = "copy: {content: a, dest: ~first}\n- " + secretly(task);

    assertThat(run(2, "plan", tasks, "-o", project.path("plan")))
        .contains("mode: absent -> 0600, because ")
        .doesNotContain("hush");
    assertThat(project.plumb("apply", "--plan", project.path("plan"))).as(project::output).isZero();
    assertThat(mode("out/f")).isEqualTo("600");
    run(0, "check", tasks);
  }

  @ParameterizedTest
  @MethodSource("creations")
  void createsAPrivateFileAmongOtherChanges(String task) throws IOException {
    run(
        0,
        "apply",
        "copy: {content: a, dest: ~first}\n- "
            + secretly(task)
            + "\n- copy: {content: a, dest: ~last}",
        "--no-safe");

    assertThat(List.of(mode("first"), mode("out/f"), mode("last")))
        .containsExactly("644", "600", "644");
    if (task.contains("many")) {
      assertThat(mode("out/g")).isEqualTo("644");
    }
  }

  @ParameterizedTest
  @MethodSource("creations")
  void obeysADeclaredMode(String task) throws IOException {
    assertThat(run(0, "apply", secretly(task + ", mode: '0664'"))).doesNotContain("Warning");

    assertThat(mode("out/f")).isEqualTo("664");
  }

  @ParameterizedTest
  @MethodSource("creations")
  void leavesAFileWithoutASecretPublic(String task) throws IOException {
    Needs.programs("curl");
    run(0, "apply", "{" + task.replace("password:", "username:") + "}, vars: {word: plain}}");

    assertThat(mode("out/f")).isEqualTo("644");
  }

  @ParameterizedTest
  @MethodSource("creations")
  void keepsTheModeOfAnExistingFile(String task) throws IOException {
    project.write(task.startsWith("yum") ? "out/f.repo" : "out/f", "[old]\n");

    run(0, "apply", secretly(task));

    assertThat(mode("out/f")).isEqualTo("644");
  }

  @ParameterizedTest
  @MethodSource("creations")
  void keepsTheModeOfAnsibleOnAHost(String task) throws IOException {
    project.write("one.j2", "a {{ word }}\n");
    project.write("many/f.j2", "a {{ word }}\n");

    run(0, "apply", secretly(task), "--ansible");

    assertThat(mode("out/f")).isEqualTo(task.startsWith("fetch") ? "600" : "644");
  }

  private String edit(String task) {
    project.write(
        "out/f",
        task.startsWith("xml")
            ? "<a>\n<hush/>\n<b>old</b>\n</a>\n"
            : "# hush\nauth required a.so\n");
    return "{" + task + "}, vars: {word: plain}, register: done}";
  }

  @ParameterizedTest
  @MethodSource("edits")
  void showsTheLinesOfAPublicFileOnly(String task) throws IOException {
    String tasks = edit(task);
    chmod("out/f", 0640);

    String plan =
        run(
            2,
            "plan",
            tasks,
            "-o",
            project.path("plan"),
            "--report",
            "markdown=" + project.path("md"));

    assertThat(plan).contains("(no lines of out/f: other users cannot read it)");
    assertThat(plan + run(0, "apply", tasks, "-D", "-vvv")).doesNotContain("hush");
    try (Stream<Path> runs = Files.walk(project.file(".plumb"))) {
      assertThat(
              Stream.concat(
                  runs.filter(Files::isRegularFile), Stream.of("plan", "md").map(project::file)))
          .allSatisfy(file ->
              assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                  .doesNotContain("hush"));
    }
    chmod("out/f", 0644);
    assertThat(run(2, "check", edit(task), "-D")).contains("hush");
  }

  @ParameterizedTest
  @MethodSource("backups")
  void keepsABackupAwayFromTheFile(String task) throws IOException {
    Needs.programs("curl");
    String show = "\n- copy: {content: '${done.backup_file}', dest: ~name}";

    run(0, "apply", edit(task + ", backup: true") + show);

    Path backup = Path.of(Files.readString(project.file("name")));
    assertThat(project.file("out").toFile().list()).containsExactly("f");
    assertThat(backup).content().contains("hush");
    assertThat(backup.toString()).contains("/plumb/backups" + project.path("out/f."));
    assertThat(Files.getAttribute(backup.getParent(), "unix:mode")).isEqualTo(040700);
    Files.delete(backup);
  }

  @ParameterizedTest
  @CsvSource({"out, 2", "sites-enabled, 1"})
  void keepsABackupOfAnsibleContentBesideAFileUnlessNginxLoadsIt(String directory, int files) {
    project.write(directory + "/f", "old");

    run(
        0,
        "apply",
        "copy: {content: a, dest: ~%s/f, backup: true}".formatted(directory),
        "--ansible");

    assertThat(project.file(directory).toFile().list()).hasSize(files);
  }

  @Test
  void protectsWhatAVaultHasButNoWordThatIsThereToo() throws IOException {
    encrypt("vault.yml", "login: admin\ngossip: correct-horse\n");
    encrypt("tree/sealed", "a\n");
    project.write("tree/page", "Ask the admin.\n");
    project.write("page.j2", "Ask the admin, ${inventory_hostname}.\n");

    String output =
        run(
            0,
            "apply",
            """
            include_vars: ~vault.yml
            - copy: {src: ~tree/, dest: ~out/}
            - template: {src: ~page.j2, dest: ~out/rendered}
            - copy: {content: "${'admin' + 'istrator'}", dest: ~out/longer}
            - copy: {content: "${gossip}", dest: ~out/gossip}
            """);

    assertThat(output).contains("Warning: New file is private", "mode: \"0600\"");
    assertThat(List.of(mode("out/sealed"), mode("out/gossip"))).containsOnly("600");
    assertThat(List.of(mode("out/page"), mode("out/rendered"), mode("out/longer")))
        .containsOnly("644");
  }

  @Test
  void protectsAPrivateKeyByItsForm() throws IOException {
    project.write("key", "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqMIIEvQIB\n");
    project.write("script", "grep -e '-----BEGIN PRIVATE KEY-----' $1\n");

    assertThat(run(0, "apply", "{copy: {src: '~${item}', dest: ~out/}, loop: [key, script]}"))
        .doesNotContain("Warning");

    assertThat(List.of(mode("out/key"), mode("out/script"))).containsExactly("600", "644");
  }

  @Test
  void takesTheModesOfAPrivateCheckoutForNoSign() throws IOException {
    project.write("site.yml", "");
    chmod("site.yml", 0600);
    chmod("in/f", 0600);

    run(0, "apply", "copy: {src: ~in/f, dest: ~out/f}");

    assertThat(mode("out/f")).isEqualTo("644");
  }

  @Test
  void protectsWhatComesOfAClosedDirectoryUnlessItIsInstalled() throws IOException {
    chmod("in", 0700);

    run(
        0,
        "apply",
        """
        archive: {path: ~in/f, dest: ~out/packed}
        - fetch: {src: ~in/f, dest: ~out/fetched, flat: true}
        - copy: {src: ~in, dest: ~out/, remote_src: true}
        - copy: {src: ~in/f, dest: ~out/installed, remote_src: true}
        """);

    assertThat(
            List.of(mode("out/packed"), mode("out/fetched"), mode("out/in"), mode("out/installed")))
        .containsExactly("600", "600", "700", "644");
  }

  @Test
  void letsTheGroupOfAClosedDirectoryRead() throws IOException {
    Needs.root();
    Files.setAttribute(project.file("out"), "unix:gid", 1);
    chmod("out", 0750);
    Files.createDirectory(project.file("out/below"));

    run(0, "apply", secretly("copy: {content: '{{ word }}', dest: ~out/below/f"));

    assertThat(mode("out/below/f")).isEqualTo("644");
  }

  @Test
  void letsTheNamedAccountReadAndRefusesToLockOutAnother() throws IOException {
    Needs.root();
    Files.setAttribute(project.file("out"), "unix:uid", 1);
    String task = "copy: {content: '{{ word }}', dest: ~out/";

    assertThat(run(3, "apply", "copy: {content: a, dest: ~first}\n- " + secretly(task + "f")))
        .contains("Missing mode", "its directory belongs to daemon");
    assertThat(project.file("first")).doesNotExist();

    assertThat(
            run(
                0,
                "apply",
                secretly(task + "a, owner: daemon") + "\n- " + secretly(task + "b, group: daemon")))
        .doesNotContain("Warning");
    chmod("out", 0750);
    run(0, "apply", secretly(task + "f"));
    assertThat(List.of(mode("out/a"), mode("out/b"), mode("out/f")))
        .containsExactly("600", "640", "644");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "synchronize: {src: ~tree/, dest: ~out/",
        "copy: {src: ~tree/f, dest: ~out/f, mode: preserve"
      })
  void refusesToGiveADecryptedFileTheModeOfItsCiphertext(String task) throws IOException {
    encrypt("tree/f", "hush\n");
    chmod("tree/f", 0644);

    assertThat(run(3, "apply", task + "}")).contains("the mode of its encrypted source");

    assertThat(project.file("out")).isEmptyDirectory();
    run(0, "apply", "synchronize: {src: ~tree/, dest: ~out/, rsync_opts: [--chmod=Fo-r]}");
    assertThat(mode("out/f")).isEqualTo("640");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"cron: {name: a, job: 'run {{ word }}'", "cronvar: {name: A, value: '{{ word }}'"})
  void plansAPrivateFileForAJobWithASecret(String task) throws IOException {
    Needs.root();

    assertThat(run(2, "check", secretly(task + ", user: root, cron_file: plumb-test")))
        .contains("mode: absent -> 0600, because it has a secret")
        .doesNotContain("Warning");
  }

  @Test
  void givesAFetchedFileAnEditedMode() throws IOException {
    String task = "fetch: {src: ~in/f, dest: ~out/f, flat: true, mode: %s}";
    run(0, "apply", task.formatted("'0644'"));

    assertThat(run(0, "apply", task.formatted("go="))).contains("mode: 0644 -> 0600");
    run(0, "check", task.formatted("go="));
    assertThat(mode("out/f")).isEqualTo("600");
  }

  @ParameterizedTest
  @CsvSource({"'', -v, 700", "'', --ansible, 700", "', perms: false', -v, 755"})
  void closesTheMirrorOfAPrivateDirectory(String more, String option, String mode)
      throws IOException {
    chmod("in", 0700);
    String task = "synchronize: {src: ~in/, dest: ~out/%s}".formatted(more);

    run(0, "apply", task, option);

    assertThat(mode("out")).isEqualTo(mode);
    run(0, "check", task, option);
  }

  @Test
  void refusesAnArgumentThatOnlyRsyncFollows() {
    assertThat(run(3, "apply", "synchronize: {src: ~in/, dest: ~out/, times: true}"))
        .contains("cannot follow: times");
    assertThat(project.file("out")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"700", "750", "755", "600", "400", "'{{ bits }}'"})
  void refusesADecimalModeThatOpensAFile(String mode) {
    assertThat(
            run(
                5,
                "apply",
                "{copy: {content: a, dest: ~out/f, mode: %s}, vars: {bits: 750}}".formatted(mode),
                "--ansible"))
        .containsOnlyOnce("Mode is a decimal number");
    assertThat(project.file("out")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "420}, 644",
    "493}, 755",
    "511}, 777",
    "0764}, 764",
    "644}, 1204",
    "'750} # noqa: decimal-mode', 1356"
  })
  void obeysAnotherNumber(String written, String mode) throws IOException {
    run(0, "apply", "copy: {content: a, dest: ~out/f, mode: " + written, "--ansible");

    assertThat(mode("out/f")).isEqualTo(mode);
  }

  @Test
  void showsWhoGetsAccessAndWhatATaskAsksFor() throws IOException {
    project.write("out/.ssh/authorized_keys", "ssh-ed25519 AAAA hush\n");
    project.write("out/f", "DB_PASSWORD=hush\nport 1\n");
    chmod("out", 0700);

    assertThat(
            run(
                2,
                "check",
                """
                lineinfile: {path: ~out/.ssh/authorized_keys, line: ssh-ed25519 BBBB intern}
                - copy: {content: "intern ALL=(ALL) ALL\\n", dest: /etc/sudoers.d/plumb-test, mode: '0440', parents: true}
                - {lineinfile: {path: ~out/f, line: port 2}, diff: true}
                - {copy: {content: "a ${aws_secret_access_key}", dest: ~public, mode: '0644'}, vars: {aws_secret_access_key: hush2}}
                """,
                "-D"))
        .contains("+ssh-ed25519 BBBB intern", "+intern ALL=(ALL) ALL", "+port 2", "+a ********")
        .doesNotContain("hush");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          path: ~out/f, mode: '0640'                | 640
          path: ~out/f, owner: daemon               | 600
          path: ~out/f, group: daemon               | 640
          path: ~out, owner: daemon, recurse: true  | 600
          """)
  void leavesTheReaderToALaterTask(String later, String mode) throws IOException {
    Needs.root();
    Files.setAttribute(project.file("out"), "unix:uid", 1);
    String tasks =
        secretly("copy: {content: '{{ word }}', dest: ~out/f")
            + "\n- copy: {content: a, dest: ~other}\n- file: {%s}".formatted(later);

    assertThat(run(0, "apply", tasks))
        .contains("because it has a secret")
        .doesNotContain("Warning");
    assertThat(mode("out/f")).isEqualTo(mode);
    run(0, "check", tasks);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file: {path: ~out/f, owner: root}",
        "file: {path: ~out, mode: '0755'}",
        "{file: {path: ~out/f, mode: '0640'}, when: false}"
      })
  void refusesToLockOutAReaderThatNoLaterTaskNames(String later) throws IOException {
    Needs.root();
    Files.setAttribute(project.file("out"), "unix:uid", 1);

    assertThat(
            run(
                3,
                "apply",
                secretly("copy: {content: '{{ word }}', dest: ~out/f") + "\n- " + later))
        .contains("Missing mode");
    assertThat(project.file("out")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apt_repository: {repo: 'deb https://a:{{ word }}@apt.invalid/ b c', filename: plumb-test",
        "deb822_repository: {name: plumb-test, uris: 'https://a:{{ word }}@apt.invalid/', suites: b, components: c"
      })
  void refusesAPasswordInAListThatEachUserOfAptReads(String task) throws IOException {
    Needs.root();
    Needs.programs("apt-get");

    assertThat(run(6, "check", secretly(task))).contains("Missing mode", "/etc/apt/auth.conf.d");
    run(2, "check", secretly(task + ", mode: '0644'"));
    run(
        2,
        "check",
        secretly(task)
            + "\n- file: {path: /etc/apt/sources.list.d/plumb-test.%s, mode: '0640'}"
                .formatted(task.startsWith("apt") ? "list" : "sources"));
    run(2, "check", secretly(task), "--ansible");
    run(2, "check", task.replace("a:{{ word }}@", "") + "}");
  }
}
