package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input without end or of other users, and output of hosts that is meant for the terminal. */
class HostileInputTest {

  @TempDir private Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void writeInventory() throws IOException {
    // Tests of other checkouts may change this machine as well.
    write("plumb.yml", "lock_timeout: 600\n");
    write("hosts.yml", "all: {hosts: {here: {ansible_connection: local}}}\n");
    write("site.yml", "- hosts: all\n  gather_facts: false\n  tasks: [{debug: {msg: hi}}]\n");
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private int plumb(String... words) throws IOException {
    // Tests of other checkouts may change this machine as well.
    if (!Files.exists(folder.resolve("plumb.yml"))) {
      write("plumb.yml", "lock_timeout: 600\n");
    }
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(
            TestEnvironments.of(stream, stream, false, Map.of(), folder, Optional.of(folder)))
        .run(words);
  }

  private String said() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dev/zero", "FIFO", "HUGE"})
  void namesAnInputWithoutEnd(String file) throws Exception {
    String input = file.startsWith("/") ? file : path(file);
    if (file.equals("FIFO")) {
      assertThat(new ProcessBuilder("mkfifo", input).start().waitFor()).isZero();
    } else if (file.equals("HUGE")) {
      try (RandomAccessFile huge = new RandomAccessFile(input, "rw")) {
        huge.setLength(100_000_000);
      }
    }
    assertThat(plumb("check", input, "-i", path("hosts.yml"))).isEqualTo(5);
    assertThat(plumb("check", path("site.yml"), "-i", input)).isEqualTo(5);
    assertThat(plumb("check", path("site.yml"), "-i", path("hosts.yml"), "-e", "@" + input))
        .isEqualTo(5);
    assertThat(said().split(file.equals("FIFO") ? "Not a file" : "File too large", -1)).hasSize(4);
    assertThat(said().split("\n  " + input, -1)).hasSizeGreaterThanOrEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({
    "'${''x''?left_pad(2000000000)}', left_pad",
    "'<#list 1..100000000 as i>xxxxxxxxxx</#list>', list",
    "'<#assign s=''x''><#list 1..25 as i><#assign s=s+s></#list>', assigns a string",
    "NESTED, ((",
  })
  void namesATemplateWithoutEnd(String template, String quoted) throws IOException {
    String text =
        template.replace("NESTED", "${" + "(".repeat(20_000) + "1" + ")".repeat(20_000) + "}");
    write("site.yml", "- hosts: all\n  tasks:\n    - debug:\n        msg: \"" + text + "\"\n");
    assertThat(plumb("check", path("site.yml"), "-i", path("hosts.yml"))).isEqualTo(5);
    assertThat(said()).contains("Template too large", "site.yml:4:", quoted);
  }

  @Test
  void namesAVariableThatGrowsWithoutEnd() throws IOException {
    StringBuilder vars = new StringBuilder("    v0: " + "x".repeat(100) + "\n");
    for (int i = 1; i < 40; i++) {
      vars.append("    v%1$d: \"${v%2$d}${v%2$d}\"\n".formatted(i, i - 1));
    }
    write("site.yml", "- hosts: all\n  vars:\n" + vars + "  tasks: [{debug: {msg: '${v39}'}}]\n");
    assertThat(plumb("check", path("site.yml"), "-i", path("hosts.yml"))).isEqualTo(5);
    assertThat(said()).contains("Template too large", "site.yml:");
  }

  @Test
  void showsControlCharactersAsText() throws IOException {
    write(
        "site.yml",
        """
        - hosts: all
          gather_facts: false
          tasks:
            - command: printf '\\033]0;title\\007 \\033]52;c;eA==\\007 \\033[2J \\302\\233 \\177 a\\rb'
              register: r
            - debug: {msg: "${r.stdout}"}
            - debug: {msg: "x"}
              loop: ["${r.stdout}"]
            - copy: {dest: FILE, content: "${r.stdout}"}
            - shell: printf '\\033]0;title\\007' >&2; exit 1
        """
            .replace("FILE", path("made")));
    for (String format : new String[] {"json", "jsonl", "junit", "markdown", "html"}) {
      plumb(
          "apply",
          path("site.yml"),
          "-i",
          path("hosts.yml"),
          "-vv",
          "--diff",
          "--report",
          format + "=" + path(format));
      assertThat(Files.readString(folder.resolve(format)))
          .doesNotContainPattern("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f]");
    }
    assertThat(said())
        .contains("\\u001b]0;title\\u0007")
        .doesNotContainPattern("[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f]");
  }

  @Test
  void refusesSettingsThatOthersCanWrite() throws IOException {
    Path program = write("inv.sh", "#!/bin/sh\ntouch " + path("ran") + "\necho '{}'\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    write("plumb.yml", "inventory: ./inv.sh\nvault_password_file: ./inv.sh\n");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(plumb("check", path("site.yml"))).isEqualTo(5);
    assertThat(folder.resolve("ran")).doesNotExist();
    assertThat(said()).startsWith("Error: Unsafe settings").contains("chmod o-w");

    out.reset();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(plumb("check", path("site.yml"))).isEqualTo(5);
    assertThat(folder.resolve("ran")).doesNotExist();
    assertThat(said()).contains("plumb.yml:1:12", "\"inventory\" could make plumb run");
  }

  @Test
  void warnsWhenHostKeysAreNotChecked() throws IOException {
    write("away.yml", "all: {hosts: {a: {ansible_host: 127.0.0.1, ansible_port: 1}}}\n");
    assertThat(plumb("facts", "all", "-i", path("away.yml"), "--host-keys", "off")).isEqualTo(4);
    assertThat(said()).containsOnlyOnce("Warning: Host keys are not checked");
  }

  @Test
  void keepsTheStatusAndTheOtherReportsWhenOneCannotBeWritten() throws IOException {
    assertThat(
            plumb(
                "check",
                path("site.yml"),
                "-i",
                path("hosts.yml"),
                "--report",
                "json=/dev/full",
                "--report",
                "html=" + path("page")))
        .isZero();
    assertThat(folder.resolve("page")).exists();
    assertThat(said()).contains("Error: The report /dev/full cannot be written: No space left");
  }

  @Test
  void printsWhatATaskWithoutAPlaybookReturns() throws IOException {
    assertThat(plumb("run", "here", "-i", path("hosts.yml"), "-a", "echo hello")).isZero();
    assertThat(said()).startsWith("here | changed | rc=0 >>\nhello\n");
    out.reset();
    assertThat(
            plumb(
                "run",
                "here",
                "-i",
                path("hosts.yml"),
                "-m",
                "shell",
                "-a",
                "echo no; echo err >&2; exit 3"))
        .isEqualTo(3);
    assertThat(said()).startsWith("here | failed | rc=3 >>\nno\nerr\n");
    out.reset();
    assertThat(plumb("run", "here", "-i", path("hosts.yml"), "-m", "stat", "-a", "path=/etc"))
        .isZero();
    assertThat(said()).startsWith("here | ok => {\n").contains("\"isdir\" : true");
    out.reset();
    assertThat(plumb("run", "here", "-i", path("hosts.yml"), "-m", "setup")).isZero();
    assertThat(said()).startsWith("here | ok => {\n").contains("\"ansible_hostname\" : ");
  }
}
