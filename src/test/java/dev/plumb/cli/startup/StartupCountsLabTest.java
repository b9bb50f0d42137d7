package dev.plumb.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.transport.ssh.OpenSshServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the start of a run must not load; bench/counts has the numbers. It needs the packaged jar
 * and sshd, but no lab host.
 */
@Tag("process")
class StartupCountsLabTest {

  private static final String FROM_THE_CACHE = "source: shared objects file";

  @TempDir private Path folder;
  private OpenSshServer sshd;

  @BeforeEach
  void converge() throws Exception {
    sshd = OpenSshServer.start(Files.createDirectory(folder.resolve("sshd")));
    OpenSshServer.keygen(folder, "key", "-t", "ed25519", "-N", "");
    sshd.authorize(Files.readString(folder.resolve("key.pub")).strip());
    Files.writeString(folder.resolve("app.ftl"), "host=${inventory_hostname}\n");
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          tasks:
            - file: {path: "${base}/app", state: directory, mode: '0755'}
            - copy: {dest: "${base}/app/conf", content: "port=1\\n", mode: '0644'}
            - template: {src: app.ftl, dest: "${base}/app/host", mode: '0644'}
            - lineinfile: {path: "${base}/app/lines", line: one, create: true}
            - command: id -un
              changed_when: false
              check_mode: false
        """);
    // Also creates the cache.
    apply("");
  }

  @AfterEach
  void stop() {
    sshd.close();
  }

  /** Returns the loaded classes, in order, each with its source. */
  private List<String> apply(String jvmOptions, String... more) throws Exception {
    Path loaded = folder.resolve("loaded");
    ProcessBuilder plumb =
        new ProcessBuilder(
                Path.of("plumb").toAbsolutePath().toString(),
                "apply",
                "site.yml",
                "-i",
                "127.0.0.1,",
                "--host-keys",
                "off",
                "--private-key",
                "key",
                "-e",
                "ansible_port=%d base=%s".formatted(sshd.port(), folder))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    plumb.command().addAll(List.of(more));
    // Unlike JAVA_TOOL_OPTIONS, it overrides the launcher's options.
    String options = "-Xlog:class+load:file=%s:none:filecount=0 %s".formatted(loaded, jvmOptions);
    plumb.environment().put("_JAVA_OPTIONS", options);
    plumb.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    Process process = plumb.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return Files.readAllLines(loaded);
  }

  @Test
  void initializesNoExpensiveSubsystem() throws Exception {
    assertNoExpensiveSubsystem();
  }

  /** Each costs 25 ms or more: a table of large numbers, and a search of all jars. */
  private void assertNoExpensiveSubsystem(String... options) throws Exception {
    Path initialized = folder.resolve("initialized");

    apply("-Xlog:class+init:file=" + initialized, options);

    assertThat(Files.readAllLines(initialized))
        .filteredOn(line -> line.contains(" Initializing '"))
        .anyMatch(line -> line.contains("'net/schmizz/sshj/SSHClient'"))
        .filteredOn(line -> line.matches(".*/(BigDecimal|BootstrapLogger[$]DetectBackend)'.*"))
        .isEmpty();
  }

  @Test
  void takesItsLibrariesFromTheCache() throws Exception {
    assertThat(apply("-XX:AOTMode=on"))
        .contains(
            "net.schmizz.sshj.SSHClient " + FROM_THE_CACHE,
            "org.apache.commons.compress.archivers.tar.TarArchiveOutputStream " + FROM_THE_CACHE,
            "dev.plumb.engine.PlayRun " + FROM_THE_CACHE);
  }

  @Test
  void takesTheClassesOfAChangeFromTheCache() throws Exception {
    Files.delete(folder.resolve("app/conf"));
    Files.delete(folder.resolve("app/host"));

    assertThat(apply("-XX:AOTMode=on"))
        .filteredOn(line -> line.matches("dev.plumb.(engine.(lookahead|services)|module.outage).*"))
        .hasSizeGreaterThan(100)
        .filteredOn(line -> !line.endsWith(FROM_THE_CACHE))
        .hasSizeLessThan(20);
  }

  @Test
  void leavesTheStateOfTheControlMachineAloneInTheTraining() throws Exception {
    Needs.programs("strace");
    Path calls = folder.resolve("calls");

    Process training =
        new ProcessBuilder(
                "strace",
                "-f",
                "--seccomp-bpf",
                "-e",
                "trace=openat,mkdir,execve",
                "-o",
                "" + calls,
                "./plumb",
                "train")
            .inheritIO()
            .start();

    assertThat(training.waitFor()).isZero();
    assertThat(Files.readAllLines(calls))
        .as("only a failed restart reads the journal")
        .noneMatch(call -> call.contains("/journalctl\""))
        .filteredOn(call -> call.contains("O_CREAT") || call.contains(" mkdir("))
        .anyMatch(call -> call.contains("/record.lock"))
        .noneMatch(call -> call.matches(".*(/var/lib|/run|/state)/plumb.*"));
  }

  @Test
  void takesJinja2FromASecondCacheWithoutFreeMarker() throws Exception {
    Files.writeString(
        folder.resolve("site.yml"),
        """
        - hosts: all
          tasks:
            - copy: {dest: "{{ base }}/jinja", content: "{{ ansible_system | lower }}", mode: '0644'}
        """);

    assertThat(apply("-XX:AOTMode=on", "--ansible"))
        .contains("dev.plumb.language.jinja.Interpreter " + FROM_THE_CACHE)
        .noneMatch(line -> line.startsWith("freemarker.core.Environment "));
    assertNoExpensiveSubsystem("--ansible");
  }
}
