package dev.plumb.report.terminal;

import static dev.plumb.report.TaskResults.difference;
import static dev.plumb.report.TaskResults.host;
import static dev.plumb.report.TaskResults.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.TaskResults;
import dev.plumb.report.TextStyle;
import dev.plumb.value.HostName;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TerminalReportTest {

  private static final TaskResults INSTALL = new TaskResults("install etcd", "apt");
  private static final TaskResults UNIT = new TaskResults("write the unit", "template");
  private static final HostSummary STEADY = new HostSummary(40, 0, 0, 0, 0, 0, false, 2);

  @Test
  void showsOnlyTheRecapOfAnInSyncRun() {
    assertThat(
            text(
                "apply",
                false,
                play("node0", "node10"),
                INSTALL.starts(),
                INSTALL.ends("node0", Status.OK),
                INSTALL.says("node10", Status.SKIPPED, "when is false"),
                ended(Map.of(host("node0"), STEADY, host("node10"), STEADY))))
        .isEqualTo(
            """
            Applied in 0.4 s: 2 hosts in sync.
            node0  : ok=40 changed=0 unknown=0 skipped=0 failed=0
            node10 : ok=40 changed=0 unknown=0 skipped=0 failed=0
            """);
  }

  @Test
  void printsAWaitForALockOnce() {
    Event waits = new Event.HostBusy(host("node0"), "waiting for the lock of anna@ws1");

    assertThat(text("apply", false, play("node0"), INSTALL.starts(), waits, waits))
        .containsOnlyOnce("node0  waiting for the lock of anna@ws1");
  }

  @Test
  void namesHostTaskAndPropertyOfEachChange() {
    assertThat(
            text(
                "apply",
                false,
                play("node0", "node1"),
                UNIT.starts(),
                UNIT.ends(
                    "node0",
                    Status.CHANGED,
                    difference("content", "12 bytes", "20 bytes", "-a", "+b"),
                    difference("mode", "0644", "0600"))))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0, node1
            changed      node0         write the unit
                content: 12 bytes -> 20 bytes
                  -a
                  +b
                mode: 0644 -> 0600
            """);
  }

  @Test
  void reportsWouldChangeInACheckAndWhyATaskIsUnknown() {
    assertThat(
            text(
                "check",
                false,
                play("node0"),
                INSTALL.starts(),
                INSTALL.ends("node0", Status.CHANGED, difference("state", "absent", "present")),
                UNIT.starts(),
                UNIT.says("node0", Status.UNKNOWN, "/etc/etcd is known after apply"),
                ended(Map.of(host("node0"), new HostSummary(0, 1, 1, 0, 0, 0, false, 1)))))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0
            would change  node0  install etcd
                state: absent -> present
            unknown       node0  write the unit: /etc/etcd is known after apply

            Checked in 0.4 s: 1 host would change.
            node0 : ok=0 changed=1 unknown=1 skipped=0 failed=0
            """);
  }

  @Test
  void showsOkTasksAndStartedWorkWhenVerbose() {
    assertThat(
            text(
                "apply",
                true,
                play("node0"),
                INSTALL.starts(),
                new Event.HostBusy(host("node0"), "etcd: absent -> 3.4"),
                INSTALL.ends("node0", Status.OK),
                INSTALL.says("node0", Status.SKIPPED, "when is false")))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0
            ...          node0  etcd: absent -> 3.4
            ok           node0  install etcd  [apt site.yml:14:7]
            skipped      node0  install etcd  [apt site.yml:14:7]
                when is false
            """);
  }

  @Test
  void alwaysShowsDebugMessages() {
    assertThat(
            text(
                "apply",
                false,
                play("node0"),
                new TaskResults("show it", "debug").says("node0", Status.OK, "one\ntwo")))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0
            ok           node0  show it
                one
                two
            """);
  }

  @Test
  void showsItemsAndNotTheirSum() {
    assertThat(
            text(
                "apply",
                false,
                play("node0"),
                INSTALL.starts(),
                INSTALL.item("node0", Status.OK, "etcd-client"),
                INSTALL.item(
                    "node0",
                    Status.CHANGED,
                    "etcd-server",
                    difference("state", "absent", "present")),
                INSTALL.ends("node0", Status.CHANGED, difference("state", "absent", "present"))))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0
            changed      node0  install etcd (item etcd-server)
                state: absent -> present
            """);
  }

  @Test
  void printsTheWholeProblemOfAFailureAndCountsWhatIsRare() {
    assertThat(
            text(
                "apply",
                false,
                play("node0"),
                INSTALL.starts(),
                INSTALL.fails(
                    "node0", Status.FAILED, Diagnostic.error("Command failed", "It said no.")),
                ended(Map.of(host("node0"), new HostSummary(1, 0, 0, 0, 1, 2, true, 1)))))
        .isEqualTo(
            """
            Play "Bring up etcd" on node0
            failed       node0  install etcd

            Error: Command failed

              It said no.

            Applied in 0.4 s: 1 host failed.
            node0 : ok=1 changed=0 unknown=0 skipped=0 failed=1 refused=2 unreachable=1
            """);
  }

  @Test
  void countsRescuedFailuresSeparately() {
    Event.TaskEnded failed =
        INSTALL.fails("node0", Status.FAILED, Diagnostic.error("Command failed", "It said no."));
    HostSummary counts = new HostSummary(1, 0, 0, 0, 0, 0, false, 1);

    assertThat(
            text(
                "apply",
                false,
                play("node0"),
                new Event.TaskEnded(failed.result().with(Excuse.RESCUED), false),
                new Event.RunEnded(
                    new TreeMap<>(Map.of(new HostName("node0"), counts)),
                    Duration.ZERO,
                    false,
                    List.of(),
                    List.of())))
        .contains("rescued      node0  install etcd\n")
        .contains("node0 : ok=1 changed=0 unknown=0 skipped=0 failed=0 rescued=1\n");
  }

  @Test
  void marksIgnoredFailures() {
    TaskResult ignored =
        INSTALL
            .fails("node0", Status.FAILED, Diagnostic.error("Command failed", "It said no."))
            .result()
            .with(Excuse.IGNORED);
    assertThat(text("apply", false, play("node0"), new Event.TaskEnded(ignored, false)))
        .contains("ignored      node0  install etcd\n");
  }

  @Test
  void countsTheHostsOfALargePlay() {
    String[] many = new String[300];
    for (int i = 0; i < many.length; i++) {
      many[i] = "node" + i;
    }
    assertThat(text("apply", true, play(many)))
        .isEqualTo("Play \"Bring up etcd\" on 300 hosts (node0-node299)\n");
  }

  @Test
  void explainsTheStateAfterAnInterrupt() {
    assertThat(
            text(
                "apply",
                false,
                new Event.RunEnded(
                    new TreeMap<>(Map.of(host("node0"), STEADY)), Duration.ofMillis(3210), true)))
        .isEqualTo(
            """
            Interrupted after 3.2 s. Completed changes are kept; the next run continues from here.
            node0 : ok=40 changed=0 unknown=0 skipped=0 failed=0
            """);
  }

  @Test
  void printsWarnings() {
    assertThat(
            text(
                "apply",
                false,
                new Event.Warned(Diagnostic.warning("Old key", Place.NONE, "Use the new one."))))
        .isEqualTo("\nWarning: Old key\n\n  Use the new one.\n");
  }

  @Test
  void printsEqualResultsOnceInTheOrderOfThePlay() {
    TaskResult.PropertyChange mode = difference("mode", "0644", "0600");
    Diagnostic full = Diagnostic.error("Disk full", "No space is left on /var.");
    assertThat(
            text(
                "check",
                false,
                play("web1", "web2", "web3", "web4", "db1"),
                UNIT.starts(),
                UNIT.ends("web4", Status.CHANGED, mode),
                UNIT.fails("db1", Status.FAILED, full),
                UNIT.ends("web2", Status.CHANGED, mode),
                UNIT.fails("web3", Status.FAILED, full),
                UNIT.ends("web1", Status.CHANGED, difference("mode", "0755", "0600"))))
        .isEqualTo(
            """
            Play "Bring up etcd" on 5 hosts (web1-web4, db1)
            would change  web1                      write the unit
                mode: 0755 -> 0600
            would change  web2, web4                write the unit
                mode: 0644 -> 0600
            failed        web3, db1                 write the unit

            Error: Disk full

              No space is left on /var.

            """);
  }

  @Test
  void printsErrorsOnceThatDifferOnlyInTheirHosts() {
    assertThat(
            text(
                "apply",
                false,
                play("web1", "web10"),
                INSTALL.starts(),
                INSTALL.fails("web1", Status.UNREACHABLE, refused("web1 (10.0.0.1, port 22)")),
                INSTALL.fails("web10", Status.UNREACHABLE, refused("web10 (10.0.0.2, port 22)")),
                UNIT.starts()))
        .isEqualTo(
            """
            Play "Bring up etcd" on web1, web10
            unreachable  web1, web10  install etcd

            Error: Connection refused

              web1 (10.0.0.1, port 22) refused the connection.

              This is the error of web1. The errors of the other hosts name them instead.

            """);
  }

  private static Diagnostic refused(String host) {
    return Diagnostic.error("Connection refused", host + " refused the connection.");
  }

  @Test
  void printsAFailureOnceHoweverMuchFollows() {
    Event[] events = new Event[30];
    events[0] = play("node0", "node1", "node2");
    events[1] =
        INSTALL.fails("node0", Status.FAILED, Diagnostic.error("Command failed", "It said no."));
    events[2] =
        INSTALL.fails("node1", Status.FAILED, Diagnostic.error("Rescued", "It was handled."));
    for (int i = 3; i < 29; i++) {
      events[i] = new TaskResults("task " + i, "file").ends("node2", Status.CHANGED);
    }
    HostSummary failed = new HostSummary(0, 0, 0, 0, 1, 0, false, 1);
    events[29] = ended(Map.of(host("node0"), failed, host("node1"), STEADY, host("node2"), STEADY));
    assertThat(text("apply", false, events)).containsOnlyOnce("Command failed");
  }

  @Test
  void summarizesManyHosts() {
    Map<HostName, HostSummary> hosts = new TreeMap<>();
    for (int i = 100; i < 300; i++) {
      hosts.put(host("web" + i), STEADY);
    }
    for (int i = 120; i < 130; i++) {
      hosts.put(host("web" + i), new HostSummary(3, 1, 0, 0, 0, 0, false, 2));
    }
    hosts.put(host("web200"), new HostSummary(3, 0, 0, 0, 0, 0, true, 2));
    assertThat(text("check", false, ended(hosts)))
        .isEqualTo(
            """
            Checked in 0.4 s: 10 hosts would change, 189 in sync; 1 unreachable.
            10 hosts (web120-web129) : ok=3 changed=1 unknown=0 skipped=0 failed=0
            web200                   : ok=3 changed=0 unknown=0 skipped=0 failed=0 unreachable=1
            """);
  }

  private static Event.RunEnded ended(Map<HostName, HostSummary> hosts) {
    SortedMap<HostName, HostSummary> sorted = new TreeMap<>(hosts);
    return new Event.RunEnded(sorted, Duration.ofMillis(410), false);
  }

  private static String text(String mode, boolean verbose, Event... events) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
    TerminalReport report =
        new TerminalReport(new PlainScreen(out), TextStyle.PLAIN, verbose, ChangeDetail.DIFFS);
    report.accept(new Event.RunStarted("run", mode, Instant.EPOCH));
    for (Event event : events) {
      report.accept(event);
    }
    report.flush();
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
