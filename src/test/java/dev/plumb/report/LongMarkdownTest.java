package dev.plumb.report;

import static dev.plumb.report.TaskResults.difference;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page that is too long still names each change. */
class LongMarkdownTest {

  private final Path file;
  private final MarkdownReport report;

  LongMarkdownTest(@TempDir Path folder) {
    file = folder.resolve("report");
    report = new MarkdownReport(file, new Redaction(), MarkdownReport.DEFAULT_LIMIT);
    report.accept(new Event.RunStarted("r-1", "check", Instant.EPOCH));
  }

  private static TaskResult.PropertyChange content(String diff) {
    return difference("content", "a", "b", diff.split("\n"));
  }

  private void change(String task, String diff) {
    report.accept(new TaskResults(task, "copy").ends("node0", Status.CHANGED, content(diff)));
  }

  private String page(int changedHosts) throws IOException {
    TreeMap<HostName, HostSummary> hosts = new TreeMap<>();
    for (int i = 0; i < changedHosts; i++) {
      hosts.put(new HostName("node" + i), new HostSummary(0, 1, 0, 0, 0, 0, false, 1));
    }
    report.accept(new Event.RunEnded(hosts, Duration.ZERO, false));
    String page = Files.readString(file);
    assertThat(page.length()).isLessThanOrEqualTo(MarkdownReport.DEFAULT_LIMIT);
    return page;
  }

  @Test
  void shortensTheLongestDiffFirst() throws IOException {
    change("dashboard", "+a graph\n".repeat(20_000));
    change("settings", "+a setting\n".repeat(1000));

    assertThat(page(1))
        .contains("dashboard", "+a graph\n".repeat(5000), "settings", "+a setting\n".repeat(1000));
  }

  @Test
  void showsTheOtherFilesOfATree() throws IOException {
    change(
        "tree",
        "--- one (before)\n+++ one (after)\n"
            + "+a graph\n".repeat(20_000)
            + "--- two (before)\n+++ two (after)\n+a setting");

    assertThat(page(1)).contains("+++ one (after)\n+a graph", "+++ two (after)\n+a setting");
  }

  @Test
  void leavesRoomAfterThousandsOfHosts() throws IOException {
    change("settings", "+a setting");

    assertThat(page(3000)).contains("3000 hosts", "+a setting");
  }

  @Test
  void namesTheTaskAfterALongLoop() throws IOException {
    for (int i = 0; i < 5000; i++) {
      report.accept(
          new TaskResults("files", "copy")
              .item("node0", Status.CHANGED, "file" + i, content("+" + i)));
    }
    report.accept(new TaskResults("files", "copy").ends("node0", Status.CHANGED));
    change("settings", "+a setting");

    assertThat(page(1)).contains("file0", "settings", "+a setting");
  }

  @Test
  void namesHundredsOfTasks() throws IOException {
    List<String> tasks = IntStream.range(0, 900).mapToObj("task %d "::formatted).toList();
    tasks.forEach(task -> change(task, "+" + task.repeat(20)));

    assertThat(tasks).allMatch(page(1)::contains);
  }

  @Test
  void countsTheTasksWhoseNamesDoNotFit() throws IOException {
    IntStream.range(0, 3000).forEach(i -> change("task " + i, "+x"));

    assertThat(page(1)).contains("of 3000 entries are missing here");
  }

  @Test
  void namesEachFileOfATreeBeforeItKeepsAnyLines() throws IOException {
    List<String> files =
        IntStream.range(0, 40).mapToObj("/srv/tree/file%d.conf"::formatted).toList();
    report.accept(
        new TaskResults("upload", "copy")
            .ends(
                "node0",
                Status.CHANGED,
                files.stream()
                    .map(name -> difference(name + " content", "a", "b", "+x".repeat(500)))
                    .toArray(TaskResult.PropertyChange[]::new)));
    change(
        "tree",
        String.join(
            "",
            files.stream().map("--- %s (before)\n+++ %<s (after)\n+a line\n"::formatted).toList()));
    IntStream.range(0, 80).forEach(i -> change("site " + i, ("+setting " + i + "\n").repeat(200)));

    String page = page(1);

    assertThat(files)
        .allMatch(name -> page.contains(name + " content") && page.contains(name + " (after)"));
  }
}
