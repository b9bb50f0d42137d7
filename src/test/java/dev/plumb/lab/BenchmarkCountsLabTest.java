package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.process.TestEnvironments;
import dev.plumb.remote.RemoteHost;
import dev.plumb.shell.ShellQuote;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.RemoteProcess;
import dev.plumb.transport.ShellHost;
import dev.plumb.transport.shell.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts what bench/site.yml costs a host. The figures do not depend on the machine or its load.
 *
 * <p>A run with changes lists the services twice, in 53 processes. Seven ask systemd and its
 * journal. The others select the few units to describe, which saves more time than it takes, and
 * the young daemons to wait for.
 */
@OnTheLab
@NewHosts(value = "node0", packages = "strace")
class BenchmarkCountsLabTest {

  private record Counts(int roundTrips, long bytesSent, int processes) {}

  private static final Counts FIRST_RUN = new Counts(6, 158_433, 235);
  private static final Counts IN_SYNC = new Counts(1, 22_429, 34);
  private static final Counts EDITS = new Counts(4, 268_954, 115);
  private static final Counts RECURSE = new Counts(8, 118_648, 161);
  private static final Counts CHANGED_TREE = new Counts(10, 107_927, 115);
  private static final double TOLERANCE = 1.05;

  /** The traced connection makes no new login, which a safe change of the packet filter needs. */
  private static final String PLAIN = "--no-safe --no-validate --keep-undo 0";

  private static final String HOST = "node0";

  /** Has a file for each process. */
  private static final String TRACES = "/run/plumb-test-traces";

  @TempDir Path folder;

  /** Its creation takes processes, but only once in the life of a host. */
  @BeforeEach
  void createStateDirectory() {
    output(HOST, "mkdir -p /var/lib/plumb");
  }

  @Test
  void costsNoMoreThanRecorded() throws Exception {
    Files.copy(Path.of("bench/t.ftl"), folder.resolve("t.ftl"));
    // A host of the tests may lack the cluster's units and packages.
    String playbook =
        Files.readString(Path.of("bench/site.yml"))
            .replace("name: docker", "name: cron")
            .replace("name: containerd", "name: systemd-networkd")
            .replace("etcd-server", "iptables");

    assertAtMost(apply(playbook, 34, PLAIN), FIRST_RUN);
    assertAtMost(apply(playbook, 0, PLAIN), IN_SYNC);
    assertThat(Preparations.during(() -> apply(playbook, 0, PLAIN), folder))
        .as("one for each task")
        .isEqualTo(40);
  }

  @Test
  void writesAFileOnceForManyLines() throws IOException {
    Counts counts =
        apply(
            """
            - hosts: cluster
              gather_facts: false
              tasks:
                - lineinfile: {path: /etc/hosts, line: "10.9.0.1 svc${item}"}
                  loop: ${0..<300}
            """,
            1,
            PLAIN);

    assertThat(output(HOST, "grep -c ' svc' /etc/hosts")).isEqualTo("300");
    assertAtMost(counts, EDITS);
  }

  @Test
  void givesATreeAwayWithFewerProcessesThanItHasEntries() throws IOException {
    output(
        HOST,
        "for d in $(seq 50); do mkdir -p /srv/app/$d && for f in $(seq 6); do echo >/srv/app/$d/$f; done; done");

    Counts counts =
        apply(
            """
            - hosts: cluster
              gather_facts: false
              tasks:
                - file: {path: /srv/app, state: directory, recurse: true, owner: www-data, group: www-data, mode: 'u=rwX,g=rX,o='}
            """,
            1,
            "");

    assertThat(output(HOST, "find /srv/app ! -user www-data -o ! -group www-data -o -perm /007"))
        .isEmpty();
    assertAtMost(counts, RECURSE);
  }

  @Test
  void replacesTheFilesOfATreeInOneStream() throws IOException {
    output(HOST, "mkdir /srv/www && for n in $(seq 150); do echo old >/srv/www/$n; done");
    Path site = Files.createDirectory(folder.resolve("site"));
    for (int i = 1; i <= 150; i++) {
      Files.writeString(site.resolve(Integer.toString(i)), "new\n");
    }

    Counts counts =
        apply(
            """
            - hosts: cluster
              gather_facts: false
              tasks:
                - copy: {src: site/, dest: /srv/www}
            """,
            1,
            "");

    assertThat(output(HOST, "cat /srv/www/* | uniq -c").strip()).isEqualTo("150 new");
    assertAtMost(counts, CHANGED_TREE);
  }

  private static void assertAtMost(Counts found, Counts limit) {
    assertThat(found)
        .as("%s, and at most 5 %% more", limit)
        .matches(counts ->
            isWithin(counts.roundTrips(), limit.roundTrips())
                && isWithin(counts.bytesSent(), limit.bytesSent())
                && isWithin(counts.processes(), limit.processes()));
  }

  /** A count far below its limit is a broken measurement, or a limit to lower. */
  private static boolean isWithin(long count, long limit) {
    return count > limit / 2 && count <= limit * TOLERANCE;
  }

  private Counts apply(String playbook, int changed, String options) throws IOException {
    Path site = Files.writeString(folder.resolve("site.yml"), playbook);
    Path inventory = Files.writeString(folder.resolve("hosts.ini"), "[cluster]\n" + HOST + "\n");
    output(HOST, "rm -rf %1$s && mkdir %1$s".formatted(TRACES));
    TracedConnection connection = new TracedConnection();
    List<RemoteHost> hosts = new CopyOnWriteArrayList<>();
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    new Cli(
            TestEnvironments.of(out, out, false, Map.of(), folder, Optional.empty())
                .withConnections((target, _) -> {
                  hosts.add(
                      new ShellHost(target, connection, Timeouts.DEFAULT, new OutputMemory()));
                  return hosts.getLast();
                }))
        .run("apply %s -i %s %s".formatted(site, inventory, options).split(" "));

    assertThat(printed.toString(StandardCharsets.UTF_8))
        .contains(" changed=%d unknown=0 skipped=0 failed=0".formatted(changed));
    connection.processes.forEach(process -> process.onExit().join());
    return new Counts(
        hosts.stream().mapToInt(RemoteHost::roundTrips).sum(),
        connection.bytesSent.get(),
        Integer.parseInt(output(HOST, "ls %s | wc -l".formatted(TRACES))));
  }

  /**
   * Starts the first shell below strace, which sees its descendants and nothing else. A second
   * shell only watches a command that is slow, which depends on the load.
   */
  private static final class TracedConnection implements HostConnection {

    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final AtomicLong bytesSent = new AtomicLong();

    @Override
    public RemoteProcess start(List<String> words, byte[] input) throws IOException {
      String line = ShellQuote.line(words);
      boolean isCounted = processes.isEmpty();
      if (isCounted) {
        bytesSent.addAndGet(line.length());
        line = "strace -ff --seccomp-bpf -e trace=exit_group -o %s/of %s".formatted(TRACES, line);
      }
      Process process =
          new ProcessBuilder("lab/lab", "--name", LabHosts.NAME, "ssh", HOST, "exec " + line)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      processes.add(process);
      OutputStream counted =
          new FilterOutputStream(process.getOutputStream()) {
            @Override
            public void write(int oneByte) throws IOException {
              bytesSent.incrementAndGet();
              super.write(oneByte);
            }
          };
      return new RemoteProcess() {
        @Override
        public OutputStream input() {
          return isCounted ? counted : process.getOutputStream();
        }

        @Override
        public InputStream output() {
          return process.getInputStream();
        }

        @Override
        public String errors() {
          return "";
        }

        @Override
        public void close() {
          closeInput(process);
        }
      }.withInput(input);
    }

    private static void closeInput(Process process) {
      try {
        process.getOutputStream().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean discardLost() {
      return false;
    }

    @Override
    public String loginUser() {
      return "root";
    }

    @Override
    public boolean answers() {
      return true;
    }

    @Override
    public void close() {
      processes.forEach(TracedConnection::closeInput);
    }

    @Override
    public void abort() {
      processes.forEach(Process::destroy);
    }
  }
}
