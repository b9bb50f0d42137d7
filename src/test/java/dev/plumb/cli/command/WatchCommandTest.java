package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.Cli;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.tool.watch.WatchServer;
import dev.plumb.tool.watch.Watcher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds of a watcher whose only host is the control machine. */
@Tag("slow")
class WatchCommandTest {

  private static final String PLAYBOOK =
      """
      - hosts: all
        gather_facts: false
        tasks:
          - {name: greeting, copy: {dest: "${playbook_dir}/greeting", content: "${word}"}, notify: greet}
          - name: pages
            copy: {dest: "${playbook_dir}/${item}", content: page}
            loop: [one, two]
            notify: reload
        handlers:
          - {name: greet, shell: "echo greet >>${playbook_dir}/handlers"}
          - {name: reload, shell: "echo reload >>${playbook_dir}/handlers"}
      """;

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final List<AutoCloseable> open = new ArrayList<>();

  @BeforeEach
  void writeProject() throws IOException {
    write("site.yml", PLAYBOOK);
    write("vars.yml", "word: hello\n");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void repairsDriftWithItsHandlersAndLeavesWhatIsPending() throws Exception {
    apply();
    Watcher watcher = watcher("--repair");
    write("two", "edited");
    write("vars.yml", "word: goodbye\n");
    write(
        "site.yml",
        PLAYBOOK
            .replace("[one, two]", "[one, new, two]")
            .replace(
                "  tasks:\n",
                """
                  tasks:
                    - {shell: "touch ${playbook_dir}/ran", register: ran, until: ran.rc == 0}
                    - {shell: "touch ${playbook_dir}/ran", changed_when: false}
                    - {debug: {msg: "${ran.stdout}"}}
                    - {debug: {msg: always}, changed_when: true, notify: greet}
                    - {file: {path: "${playbook_dir}/directory", state: directory}}
                    - {copy: {dest: "${playbook_dir}/directory/file", content: x}}
                """));

    watcher.round();

    assertThat(folder.resolve("two")).as(output()).hasContent("page");
    assertThat(folder.resolve("handlers")).hasContent("reload");
    assertThat(folder.resolve("greeting")).hasContent("hello");
    assertThat(List.of("new", "ran", "directory"))
        .noneMatch(name -> Files.exists(folder.resolve(name)));
    assertThat(get(watcher, "/metrics")).contains("plumb_watch_repairs_total 1.0");
  }

  @Test
  void repairsIncludedTasksAndRunsIncludedHandlers() throws Exception {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - stat: {path: "${playbook_dir}/vars.yml"}
              register: found
            - set_fact: {file: included}
            - include_tasks: "${file}.yml"
              when: found.stat.exists
          handlers:
            - {name: reload, include_tasks: reload.yml}
        """);
    write(
        "included.yml",
        "- {command: {cmd: 'touch ${playbook_dir}/made', creates: '${playbook_dir}/made'}, notify: reload}\n");
    write("reload.yml", "- shell: echo reload >>${playbook_dir}/handlers\n");
    apply();
    Files.delete(folder.resolve("made"));

    watcher("--repair").round();

    assertThat(folder.resolve("made")).as(output()).exists();
    assertThat(folder.resolve("handlers")).hasContent("reload");
  }

  @Test
  void repairsAPlayWhoseBatchesOnlyAnApplyShows() throws Exception {
    write(
        "site.yml",
        """
        - hosts: all
          tasks: [{command: perl -e 'print 1', register: size, changed_when: false}]
        - hosts: all
          serial: ${(hostvars.localhost.size.stdout)!1}
          tasks: [copy: {dest: '${playbook_dir}/one', content: page}]
        """);
    apply();
    Files.delete(folder.resolve("one"));

    watcher("--repair").round();

    assertThat(folder.resolve("one")).as(output()).exists();
  }

  @Test
  void leavesATaskThatTheCheckRejects() throws Exception {
    write(
        "site.yml",
        "- {hosts: all, tasks: [{file: {path: '${playbook_dir}/one', state: directory}}]}\n");
    apply();
    Files.delete(folder.resolve("one"));
    write("one", "data");

    watcher("--repair").round();

    assertThat(folder.resolve("one")).hasContent("data");
    assertThat(output()).contains("Error: ").doesNotContain("Repairing");
  }

  @Test
  void restoresADirectoryAndItsFilesInOneRound() throws Exception {
    write(
        "site.yml",
        """
        - hosts: all
          tasks:
            - file: {path: "${playbook_dir}/directory", state: directory}
            - copy: {dest: "${playbook_dir}/directory/file", content: x}
        """);
    apply();
    Files.delete(folder.resolve("directory/file"));
    Files.delete(folder.resolve("directory"));

    watcher("--repair").round();

    assertThat(folder.resolve("directory/file")).as(output()).hasContent("x");
  }

  @ParameterizedTest
  @CsvSource({
    "copy, from/file, to/file, true",
    "copy, from/, to/, true",
    "template, from/file, to/file, true",
    "copy, from/file, to/file, false",
    "copy, from/, to/, false",
    "template, from/file, to/file, false",
    "assemble, from/, to/file, false"
  })
  void leavesAnEditOfASourceFileToAnApply(
      String module, String src, String dest, boolean applyWritesIt) throws Exception {
    Files.createDirectory(folder.resolve("from"));
    Files.createDirectory(folder.resolve("to"));
    write("from/file", "old\n");
    write("to/file", applyWritesIt ? "other\n" : "old\n");
    write(
        "site.yml",
        "- {hosts: all, tasks: [{%1$s: {src: '${playbook_dir}/%2$s', dest: '${playbook_dir}/%3$s'%4$s}}]}\n"
            .formatted(module, src, dest, module.equals("assemble") ? ", remote_src: false" : ""));
    apply();
    write("from/file", "new\n");

    watcher("--repair").round();

    assertThat(folder.resolve("to/file")).as(output()).hasContent("old");
    assertThat(output()).contains("pending)");
  }

  @Test
  void keepsTheApplyUndoableWithoutAnInventory() throws Exception {
    write(
        "site.yml",
        "- hosts: localhost\n  tasks:\n  - copy: {dest: %s/note, content: x}\n".formatted(folder));
    String site = folder + "/site.yml";
    assertThat(new Cli(environment()).run("apply", site, "--keep-undo", "3")).isZero();
    write("note", "edited");
    watcher(List.of("watch", site, "--repair")).round();
    out.reset();

    assertThat(new Cli(environment()).run("undo", "--list")).isZero();

    assertThat(output()).contains("site.yml").doesNotContain("no former state");
  }

  @Test
  void leavesATaskWhoseHostAndPlaybookHaveChanged() throws Exception {
    apply();
    write("greeting", "edited");
    write("vars.yml", "word: goodbye\n");

    watcher("--repair").round();

    assertThat(folder.resolve("greeting")).hasContent("edited");
    assertThat(output()).contains("(drift and pending)").doesNotContain("Repairing");
  }

  @Test
  void repairsNothingThatIsIgnoredOrWithoutTheOption() throws Exception {
    apply();
    write("greeting", "edited");
    write("one", "edited");

    watcher().round();
    assertThat(folder.resolve("one")).hasContent("edited");
    watcher("--repair", "--ignore", "greeting").round();

    assertThat(folder.resolve("one")).hasContent("page");
    assertThat(folder.resolve("greeting")).hasContent("edited");
  }

  @Test
  void suspendsTheRepairOfATaskThatDriftsAgainAndAgain() throws Exception {
    apply();
    Watcher watcher = watcher("--repair");
    for (int i = 0; i < 4; i++) {
      assertThat(folder.resolve("greeting")).hasContent("hello");
      write("greeting", "theirs");
      watcher.round();
    }

    assertThat(folder.resolve("greeting")).hasContent("theirs");
    assertThat(output()).containsOnlyOnce("Repair suspended: task \"greeting\"");
    assertThat(get(watcher, "/")).contains("Repair suspended", "\"origin\":\"drift\"");
    assertThat(get(watcher, "/metrics"))
        .containsPattern("plumb_watch_repair_suspended\\{host=\"localhost\".*task=\"greeting\"} 1")
        .containsPattern("plumb_task_drift\\{.*task=\"greeting\"} 1");

    apply();
    watcher.round();
    write("greeting", "theirs");
    watcher.round();
    assertThat(folder.resolve("greeting")).hasContent("hello");
  }

  @Test
  void runsItsCommandOnlyWhenTheStateChanges() throws Exception {
    apply();
    Watcher watcher =
        watcher("--on-change", "cat >last.json; echo \"$PLUMB_WATCH_SUMMARY\" >>states; exit 3");

    watcher.round();
    write("greeting", "edited");
    watcher.round();
    assertThat(folder.resolve("last.json")).content().contains("\"origin\" : \"drift\"");
    write("greeting", "edited again");
    watcher.round();
    write("greeting", "hello");
    watcher.round();

    assertThat(folder.resolve("states")).hasContent("1 host with drift\n1 host in sync");
    assertThat(output()).contains("The command of --on-change exited with status 3.");
    assertThat(get(watcher, "/metrics")).contains("plumb_watch_on_change_failures_total 2.0");
  }

  @Test
  void continuesAfterErrorsInTheProject() throws Exception {
    apply();
    Watcher watcher = watcher("--on-change", "cat >last.json");
    watcher.round();

    write("plumb.yml", "forks: many\n");
    assertThat(watcher.round()).isEmpty();
    assertThat(folder.resolve("last.json")).content().startsWith("{\"error\":").contains("--forks");
    write("plumb.yml", "forks: 2\n");
    write("site.yml", PLAYBOOK.replace("content: page", "<b>: page"));
    watcher.round();
    watcher.round();

    assertThat(output()).containsOnlyOnce("Error: Unknown argument");
    assertThat(get(watcher, "/")).contains("This report is outdated", "&lt;b&gt;");
    assertThat(get(watcher, "/metrics")).contains("plumb_watch_project_valid 0.0");
    write("site.yml", PLAYBOOK);
    watcher.round();
    assertThat(get(watcher, "/metrics")).contains("plumb_watch_project_valid 1.0");
  }

  @Test
  void masksSecretsInAllThatItPublishes() throws Exception {
    write("vars.yml", "word: hello\ndb_password: hunter2hunter2\n");
    write(
        "site.yml",
        PLAYBOOK
            .replace("${word}", "${word} ${db_password}")
            .replace("name: greeting", "name: 'for ${db_password}'"));
    apply();
    write("greeting", "edited");
    Watcher watcher = watcher("-D", "--on-change", "cat >last.json");

    watcher.round();

    assertThat(
            List.of(
                output(),
                get(watcher, "/"),
                get(watcher, "/metrics"),
                Files.readString(folder.resolve("last.json"))))
        .allSatisfy(text -> assertThat(text).contains("for ********").doesNotContain("hunter2"));
  }

  @Test
  void leavesTheRecordedRunsAndTheRetryFileOfTheUser() throws Exception {
    apply();
    write(".plumb/retry", "web1\n");

    watcher().round();

    assertThat(folder.resolve(".plumb/retry")).hasContent("web1");
    assertThat(folder.resolve(".plumb/runs").toFile().list()).hasSize(1);
  }

  @Test
  void servesTheReportOnlyUnderANameOfLoopback() throws Exception {
    Watcher watcher = watcher();
    assertThat(get(watcher, "/")).startsWith("HTTP/1.1 503");
    watcher.round();

    assertThat(get(watcher, "/")).startsWith("HTTP/1.1 200");
    assertThat(get(watcher, "/other")).startsWith("HTTP/1.1 404");
    assertThat(get(watcher, "/", "example.com")).startsWith("HTTP/1.1 403");
  }

  @Test
  void writesTheMetricsOfACheckToAFile() throws IOException {
    apply();
    write("one", "edited");

    assertThat(plumb("check", "--report", "prometheus=plumb.prom")).isEqualTo(2);

    assertThat(Files.readString(folder.resolve("plumb.prom")).replace(folder + "/", ""))
        .contains(
            "plumb_run_exit_status{mode=\"check\",playbook=\"site.yml\"} 2.0\n",
            "plumb_host_tasks{host=\"localhost\",mode=\"check\",playbook=\"site.yml\",state=\"drift\"} 1.0\n",
            "plumb_host_tasks{host=\"localhost\",mode=\"check\",playbook=\"site.yml\",state=\"failed\"} 0.0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "--every, 5, must be a time",
    "--every, 0s, must be a time",
    "--listen, localhost, must be a port",
    "--listen, 70000, must be a port",
    "--inventory, missing.yml, Inventory not found"
  })
  void endsAtTheStartForBadInput(String option, String value, String error) {
    assertThat(plumb("watch", option, value)).isEqualTo(5);
    assertThat(output()).contains(error);
  }

  @Test
  void reportsAPortThatIsInUse() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(plumb("watch", "--listen", "" + taken.getLocalPort())).isEqualTo(5);

      assertThat(output()).contains("cannot listen on 127.0.0.1:" + taken.getLocalPort());
    }
  }

  @Test
  void servesTextToAScraperThatPrefersProtobuf() throws Exception {
    Watcher watcher = watcher();
    String headers =
        "localhost\r\nAccept-Encoding: gzip\r\nAccept: application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily";

    assertThat(get(watcher, "/metrics", headers + ",text/plain;version=0.0.4;q=0.5"))
        .contains("text/plain", "plumb_watch_interval_seconds");
    assertThat(get(watcher, "/metrics", headers)).startsWith("HTTP/1.1 406");
  }

  @Test
  void countsAHandlerAsDriftAndListsTheRepair() throws Exception {
    write(
        "site.yml",
        PLAYBOOK.replace(
            "shell: \"echo greet >>${playbook_dir}/handlers\"",
            "file: {path: '${playbook_dir}/handlers', state: touch}"));
    apply();
    write("greeting", "edited");
    Watcher watcher = watcher("--repair");

    watcher.round();

    assertThat(output()).contains("1 host with drift.", "Repairing the drift of 1 task.");
    assertThat(get(watcher, "/"))
        .contains("http-equiv=\"refresh\"", "<h2>Repairs</h2>", "localhost: greeting: changed");
  }

  private void apply() throws IOException {
    assertThat(plumb("apply")).as(output()).isZero();
    write("handlers", "");
    out.reset();
  }

  private int plumb(String command, String... options) {
    return new Cli(environment()).run(words(command, options).toArray(String[]::new));
  }

  private List<String> words(String command, String... options) {
    List<String> words = new ArrayList<>(List.of(command, folder + "/site.yml"));
    words.addAll(List.of("-i", "localhost,", "-c", "local", "-e", "@" + folder + "/vars.yml"));
    // Tests of other checkouts may change this machine as well.
    words.addAll(List.of("--lock-timeout", "600"));
    words.addAll(List.of(options));
    return words;
  }

  private Watcher watcher(String... options) {
    return watcher(words("watch", options));
  }

  private Watcher watcher(List<String> words) {
    WatchCommand command = new WatchCommand(Cli::parse);
    WatchCommand.Options given = command.options(Cli.parse(words), environment());
    WatchedPlaybooks project = command.project(given, environment());
    open.add(project);
    return project.watcher(given);
  }

  private ProcessEnvironment environment() {
    return ProcessEnvironment.of(
        out,
        out,
        ProcessEnvironment.Terminals.NONE,
        Map.of(),
        folder,
        Optional.empty(),
        Prompter.NONE);
  }

  private static String get(Watcher watcher, String path) throws IOException {
    return get(watcher, path, "localhost");
  }

  private static String get(Watcher watcher, String path, String host) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (WatchServer server = new WatchServer(new InetSocketAddress(loopback, 0), watcher);
        Socket socket = new Socket(loopback, server.port())) {
      socket
          .getOutputStream()
          .write(
              "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n"
                  .formatted(path, host)
                  .getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
