package dev.plumb.lab;

import static dev.plumb.lab.InterruptionCase.FILES;
import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.plumb.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Interrupts each task of {@code interruptions.yml} at seeded moments. The next apply must leave
 * the host as an undisturbed one does.
 *
 * <p>Properties: {@code plumb.cases}, a regular expression; {@code plumb.seed}; {@code
 * plumb.moments}; {@code plumb.signal}; and {@code plumb.keep}, which takes the prepared host of a
 * lab that is up.
 */
@OnTheLab(
    hosts = "node1",
    packages = {
      "git",
      "zip",
      "unzip",
      "gpg",
      "acl",
      "locales",
      "python3-venv",
      "busybox-static",
      "postgresql",
      "mariadb-server",
      "docker.io",
      "debconf-utils"
    })
@Tag("long")
class InterruptionsLabTest {

  private static final String HOST = "node1";
  private static final int MOMENTS = Integer.getInteger("plumb.moments", 2);
  private static final String SIGNAL = System.getProperty("plumb.signal", "TERM");
  private static final String FUNCTIONS =
      ". /root/interruptions.sh; . /root/interruptions-programs.sh; ";

  @TempDir static Path folder;

  @BeforeAll
  static void prepare() throws Exception {
    for (String name : List.of("interruptions.sh", "interruptions-programs.sh", "cut.pl")) {
      output(
          HOST,
          "cat >/root/" + name + " <<'END'\n" + Files.readString(FILES.resolve(name)) + "END");
    }
    output(HOST, FUNCTIONS + "set -e; [ -x /srv/given/cgi-bin/post ] || prepare");
    Files.createDirectories(folder.resolve("tree/a"));
    for (int i = 0; i < 200; i++) {
      Files.writeString(folder.resolve("tree/" + (i % 2 == 0 ? "a/f" : "f") + i), "" + i);
    }
    Files.writeString(folder.resolve("job.sh"), "#!/bin/sh\nsleep 0.1; touch /srv/cut/ran\n");
    Files.writeString(
        Files.createDirectory(folder.resolve("image")).resolve("Dockerfile"),
        "FROM cut-base\nCOPY Dockerfile /\nLABEL cut=1\n");
    ProcessBuilder tar = new ProcessBuilder("tar", "-cf", "tree.tar", "tree");
    assertThat(tar.directory(folder.toFile()).start().waitFor()).isZero();
  }

  @TestFactory
  Stream<DynamicTest> finishesWhatWasCutOff() throws IOException {
    Path inventory = LabHosts.inventory();
    return InterruptionCase.all().stream()
        .filter(one -> one.name().matches(System.getProperty("plumb.cases", ".*")))
        .map(one -> DynamicTest.dynamicTest(one.name(), () -> run(one, inventory)));
  }

  private static void run(InterruptionCase one, Path inventory) throws IOException {
    one.field("skip").ifPresent(reason -> abort(one.name() + ": " + reason));
    try (LabShell shell = new LabShell(HOST)) {
      new Campaign(one, inventory, shell).run();
    }
  }

  private record Campaign(InterruptionCase of, Path inventory, LabShell shell) {

    void run() throws IOException {
      try {
        onHost("set -e; rm -f /run/cut-given.tar; need " + field("needs", ""));
        if (of.field("given").isPresent()) {
          writePlaybook(field("given", ""));
          apply().endedWith(0);
        }
        writePlaybook(of.task());
        interrupt(of.name());
      } catch (AssertionError failure) {
        // The summary comes only after all cases.
        System.out.println(of.name() + " failed: " + failure.getMessage());
        throw failure;
      } finally {
        shell.run(FUNCTIONS + field("after", ":"));
      }
    }

    private static void writePlaybook(String task) throws IOException {
      Files.writeString(
          folder.resolve("play.yml"),
          "- hosts: %s\n  gather_facts: false\n  tasks:\n    - %s\n".formatted(HOST, task));
    }

    private void interrupt(String name) throws IOException {
      onHost(begin(0));
      apply().endedWith(0);
      List<String> expected = state();
      int length = Integer.parseInt(expected.removeFirst());
      Random random = new Random(Long.getLong("plumb.seed", 1) + name.hashCode());
      int failed = 0;
      for (int i = 0, attempts = 0; i < MOMENTS; attempts++) {
        assertThat(attempts).as("attempts to interrupt %s", name).isLessThan(4 * MOMENTS + 4);
        // One moment in each equal part of the task.
        int moment = 1 + (int) ((i + random.nextDouble()) * length / MOMENTS);
        onHost(begin(moment));
        LabHosts.Ran first = apply();
        LabHosts.Ran second = apply("--lock-timeout", "120");
        List<String> found = state();
        String cut = found.removeFirst();
        String story =
            "%s, %s at %d of %d:%n%s%nThen:%n%s"
                .formatted(name, SIGNAL, moment, length, first.out(), second.out());
        assertThat(second.status()).as(story).isZero();
        assertThat(differences(expected, found)).as(story).isEmpty();
        if (cut.equals("cut")) {
          i++;
          failed += first.succeeded() ? 0 : 1;
        } else {
          // The task was faster this time.
          length = Math.min(Integer.parseInt(cut), length * 3 / 4);
        }
      }
      System.out.printf(
          "%s: %d moments, %d of which failed the first apply%n", name, MOMENTS, failed);
    }

    private static List<String> differences(List<String> expected, List<String> found) {
      return Stream.concat(
              expected.stream()
                  .filter(line -> !found.contains(line))
                  .map(line -> "-" + line)
                  .limit(8),
              found.stream()
                  .filter(line -> !expected.contains(line))
                  .map(line -> "+" + line)
                  .limit(8))
          .toList();
    }

    private String begin(int moment) {
      return """
      rm -rf /srv/cut /run/plumb/lock; mkdir /srv/cut; cd /srv/cut
      { %s; } >/dev/null 2>&1
      cd /; setsid perl /root/cut.pl %s %d %s </dev/null >/run/cut 2>&1 &
      """
          .formatted(field("before", ":"), SIGNAL, moment, field("moments", "time"));
    }

    /** Returns the output of cut.pl, and the state of the host. */
    private List<String> state() throws IOException {
      String line =
          """
          timeout 60 sh -c 'until [ -s /run/cut ]; do sleep 0.1; done' || echo 'no change was made'
          cat /run/cut; state '%s'; cd /srv/cut; { %s; } 2>&1; :
          """
              .formatted(field("random", "^$"), field("state", ":"));
      return new ArrayList<>(onHost(line).lines().toList());
    }

    private String onHost(String text) throws IOException {
      return shell.run(FUNCTIONS + text).endedWith(0).out();
    }

    private LabHosts.Ran apply(String... more) {
      List<String> words =
          new ArrayList<>(List.of("apply", folder + "/play.yml", "-i", inventory.toString()));
      words.addAll(List.of(more));
      ByteArrayOutputStream said = new ByteArrayOutputStream();
      int status =
          InProcess.run(
              new PrintStream(said, true, StandardCharsets.UTF_8), words.toArray(String[]::new));
      return new LabHosts.Ran(status, said.toString(StandardCharsets.UTF_8));
    }

    private String field(String key, String otherwise) {
      return of.field(key).orElse(otherwise);
    }
  }
}
