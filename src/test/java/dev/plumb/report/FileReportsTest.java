package dev.plumb.report;

import static dev.plumb.report.TaskResults.difference;
import static dev.plumb.report.TaskResults.host;
import static dev.plumb.report.TaskResults.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.report.AnnotationReport.Style;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** The reports for CI servers and people that are written beside the json one. */
class FileReportsTest {

  private static final TaskResults TASK = new TaskResults("a <b> & \"c\"", "copy");

  @TempDir Path folder;

  private Path file;

  @BeforeEach
  void nameTheFile() {
    file = folder.resolve("report");
  }

  private String told(EventSink report, String mode) throws IOException {
    report.accept(new Event.RunStarted("r-1", mode, Instant.parse("2026-01-02T03:04:05Z")));
    report.accept(play("node0", "node1"));
    report.accept(TASK.starts());
    report.accept(TASK.ends("node0", Status.OK));
    report.accept(
        TASK.item(
            "node0", Status.CHANGED, "one", difference("content", "a", "b", "-old", "+```new")));
    report.accept(TASK.ends("node0", Status.CHANGED));
    report.accept(TASK.says("node0", Status.UNKNOWN, "known after apply"));
    report.accept(
        TASK.fails(
            "node1", Status.FAILED, Diagnostic.error("Command failed", "It said \u0007no.")));
    report.accept(TASK.fails("node1", Status.UNREACHABLE, Diagnostic.error("Gone", "Not there.")));
    report.accept(
        new Event.RunEnded(
            new TreeMap<>(
                Map.of(
                    host("node0"), new HostSummary(1, 1, 1, 0, 0, 0, false, 2),
                    host("node1"), new HostSummary(0, 0, 0, 0, 1, 0, true, 2))),
            Duration.ofMillis(410),
            false,
            List.of(),
            List.of(host("node2"))));
    return Files.readString(file);
  }

  private Document xml(String mode) throws Exception {
    told(new JUnitReport(file, new Redaction()), mode);
    return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
  }

  private static String suite(Document xml, int index) {
    Element suite = (Element) xml.getElementsByTagName("testsuite").item(index);
    return "%s tests=%s failures=%s errors=%s skipped=%s"
        .formatted(
            suite.getAttribute("name"),
            suite.getAttribute("tests"),
            suite.getAttribute("failures"),
            suite.getAttribute("errors"),
            suite.getAttribute("skipped"));
  }

  @Test
  void writesAJUnitTestCaseForEachTask() throws Exception {
    Document xml = xml("apply");

    assertThat(suite(xml, 0)).isEqualTo("node0 tests=3 failures=0 errors=0 skipped=1");
    assertThat(suite(xml, 1)).isEqualTo("node1 tests=2 failures=1 errors=1 skipped=0");
    Element failure = (Element) xml.getElementsByTagName("failure").item(0);
    assertThat(failure.getAttribute("message")).isEqualTo("Command failed");
    assertThat(failure.getTextContent()).isEqualTo("Command failed\nIt said no.");
    assertThat(((Element) failure.getParentNode()).getAttribute("name")).isEqualTo("a <b> & \"c\"");
  }

  @Test
  void reportsDriftAsAJUnitFailureInACheck() throws Exception {
    Document xml = xml("check");

    assertThat(suite(xml, 0)).isEqualTo("node0 tests=3 failures=1 errors=0 skipped=1");
    Element failure = (Element) xml.getElementsByTagName("failure").item(0);
    assertThat(failure.getAttribute("message")).isEqualTo("would change");
    assertThat(failure.getTextContent()).isEqualTo("content: a -> b\n-old\n+```new");
  }

  @Test
  void writesNotableResultsAsMarkdown() throws IOException {
    assertThat(
            told(new MarkdownReport(file, new Redaction(), MarkdownReport.DEFAULT_LIMIT), "check"))
        .isEqualTo(
            """
            # plumb check: 1 host would change; 1 failed

            playbook <code>site.yml</code>, run r-1

            | host | ok | changed | unknown | skipped | failed | refused | |
            | --- | --- | --- | --- | --- | --- | --- | --- |
            | node0 | 1 | 1 | 1 | 0 | 0 | 0 |  |
            | node1 | 0 | 0 | 0 | 0 | 1 | 0 | unreachable |

            Not attempted because other hosts failed: node2

            ## Failures

            <details open><summary><b>node1</b> failed: a &lt;b&gt; &amp; &quot;c&quot; (site.yml:14:7)</summary>

            ```diff
            Command failed
            It said \\u0007no.
            ```

            </details>

            <details open><summary><b>node1</b> unreachable: a &lt;b&gt; &amp; &quot;c&quot; (site.yml:14:7)</summary>

            ```diff
            Gone
            Not there.
            ```

            </details>

            ## Changes

            <details open><summary><b>node0</b> changed: a &lt;b&gt; &amp; &quot;c&quot; (item one) (site.yml:14:7)</summary>

            ````diff
            content: a -> b
            -old
            +```new
            ````

            </details>

            ## Unknown until applied

            <details><summary><b>node0</b> unknown: a &lt;b&gt; &amp; &quot;c&quot; (site.yml:14:7)</summary>

            ```diff
            known after apply
            ```

            </details>
            """);
  }

  @Test
  void truncatesMarkdownThatIsTooLongForAComment() throws IOException {
    MarkdownReport report = new MarkdownReport(file, new Redaction(), MarkdownReport.DEFAULT_LIMIT);
    report.accept(new Event.RunStarted("r-1", "check", Instant.EPOCH));
    for (int i = 0; i < 20; i++) {
      report.accept(
          TASK.ends(
              "node" + i,
              Status.CHANGED,
              difference("content", "a", "b", "+" + i + "x".repeat(6000))));
    }
    report.accept(new Event.RunEnded(new TreeMap<>(), Duration.ZERO, false));

    assertThat(Files.readString(file))
        .hasSizeLessThanOrEqualTo(MarkdownReport.DEFAULT_LIMIT)
        .contains(IntStream.range(0, 20).mapToObj("<b>node%d</b>"::formatted).toList())
        .contains(
            "(1 more line)",
            "</details>\n\n**Truncated:** the longest details are shortened here. SHA-256 of");
  }

  @Test
  void writesErrorsOnceThatDifferOnlyInTheirHosts() throws IOException {
    for (FileReport report :
        List.of(
            new MarkdownReport(file, new Redaction(), MarkdownReport.DEFAULT_LIMIT),
            new AnnotationReport(Style.SARIF, file, new Redaction(), "1"))) {
      report.accept(new Event.RunStarted("r-1", "check", Instant.EPOCH));
      for (String host : List.of("web1", "web2", "web10")) {
        Diagnostic gone = Diagnostic.error("Connection refused", host + " refused it.");
        report.accept(TASK.fails(host, Status.UNREACHABLE, gone));
      }
      report.accept(new Event.RunEnded(new TreeMap<>(), Duration.ZERO, false));

      assertThat(Files.readString(file).split("Connection refused", -1)).hasSize(2);
      assertThat(file).content().contains("web1, web10, web2", "This is the error of web1.");
    }
  }

  @Test
  void drawsClustersAndTheirHosts() throws Exception {
    String dot =
        told(new GraphReport(GraphReport.Style.DOT, file, new Redaction(), _ -> true), "check");
    assertThat(dot)
        .contains(
            "\"node0\" [color=\"#b26a00\"];",
            "\"a <b> & \\\"c\\\" (item one)\" -- \"node0\" [color=\"#b26a00\","
                + " label=\"changed\"];");
    assertThat(
            told(
                new GraphReport(GraphReport.Style.MERMAID, file, new Redaction(), _ -> true),
                "check"))
        .startsWith("graph LR\n  h0[\"node0\"]\n")
        .contains("  c0([\"a #lt;b> & #quot;c#quot;\"])\n", "  c0 -- unreachable --- h1\n");
    told(new GraphReport(GraphReport.Style.SVG, file, new Redaction(), _ -> true), "check");
    Document svg = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    // Two hosts, three members, and the background.
    assertThat(svg.getElementsByTagName("rect").getLength()).isEqualTo(6);
    assertThat(file).content().contains("node0: changed\ncontent: a -&gt; b", ">Gone</text>");
    assertThat(
            told(
                new GraphReport(GraphReport.Style.DOT, file, new Redaction(), _ -> false), "check"))
        .doesNotContain("--");
  }

  @Test
  void annotatesLinesForGitHub() throws IOException {
    assertThat(told(new AnnotationReport(Style.GITHUB, file, new Redaction(), "1"), "check"))
        .isEqualTo(
            """
            ::error file=site.yml,line=14,col=7,title=a <b> & "c"%3A failed::On node1%0ACommand failed%0AIt said \\u0007no.
            ::error file=site.yml,line=14,col=7,title=a <b> & "c"%3A unreachable::On node1%0AGone%0ANot there.
            ::warning file=site.yml,line=14,col=7,title=a <b> & "c" (item one)%3A would change::On node0%0Acontent: a -> b%0A-old%0A+```new
            ::notice file=site.yml,line=14,col=7,title=a <b> & "c"%3A unknown::On node0%0Aknown after apply
            """);
    assertThat(told(new AnnotationReport(Style.GITHUB, file, new Redaction(), "1"), "apply"))
        .startsWith("::error")
        .hasLineCount(2);
  }

  @Test
  void annotatesLinesForGitLabAndCodeScanning() throws IOException {
    told(new AnnotationReport(Style.GITLAB, file, new Redaction(), "1"), "check");
    assertThat(file)
        .content()
        .contains("\"check_name\": \"failed\"", "\"path\": \"site.yml\"", "\"begin\": 14");
    told(new AnnotationReport(Style.SARIF, file, new Redaction(), "1"), "check");
    assertThat(file)
        .content()
        .contains("\"uri\": \"site.yml\"", "\"startLine\": 14", "\"level\": \"error\"");
  }

  @Test
  void writesOnePageOfHtml() throws IOException {
    String page = told(new HtmlReport(file, new Redaction(), "1.0.0", "ann@desk", _ -> 3), "apply");

    assertThat(page)
        .startsWith("<!DOCTYPE html>\n")
        .contains(
            "\"sentence\":\"1 host changed; 1 failed\"",
            "\"by ann@desk\",\"exit status 3\"",
            "\"not attempted because other hosts failed: node2\"",
            "{\"name\":\"node1\",\"counts\":[0,0,0,0,1,0,2],\"note\":\"unreachable\"}",
            "\"name\":\"a \\u003cb> & \\\"c\\\"\",\"module\":\"copy\",\"at\":\"site.yml:14:7\","
                + "\"seconds\":0.01,\"cells\":\"cf\"}",
            "{\"task\":0,\"item\":\"one\",\"status\":\"changed\",\"hosts\":\"0\","
                + "\"lines\":[\"content: a -> b\",\"-old\",\"+```new\"]}")
        .doesNotContain("<b>", "http://", "https://");
    assertThat(page.split("<script", -1)).hasSize(3);
  }

  @Test
  void writesALineForEachEventAsItHappens() throws IOException {
    JsonLinesReport report =
        new JsonLinesReport(file, new Redaction(), "1.0.0", _ -> 3, () -> Instant.EPOCH);
    report.accept(new Event.RunStarted("r-1", "apply", Instant.parse("2026-01-02T03:04:05Z")));

    assertThat(Files.readString(file))
        .isEqualToIgnoringNewLines(
            "{\"time\":\"1970-01-01T00:00:00Z\",\"event\":\"run_started\",\"id\":\"r-1\",\"mode\":\"apply\","
                + "\"started\":\"2026-01-02T03:04:05Z\",\"plumb\":\"1.0.0\"}");

    report.accept(play("node0"));
    report.accept(TASK.starts());
    report.accept(TASK.ends("node0", Status.OK));
    report.accept(
        new Event.RunEnded(
            new TreeMap<>(Map.of(host("node0"), new HostSummary(1, 0, 0, 0, 0, 0, false, 2))),
            Duration.ofMillis(410),
            false));

    assertThat(Files.readAllLines(file).subList(1, 5))
        .containsExactly(
            "{\"time\":\"1970-01-01T00:00:00Z\",\"event\":\"play_started\",\"play\":\"Bring up"
                + " etcd\",\"at\":\"site.yml:1:3\",\"hosts\":[\"node0\"]}",
            "{\"time\":\"1970-01-01T00:00:00Z\",\"event\":\"task_started\",\"task\":\"a <b> &"
                + " \\\"c\\\"\",\"at\":\"site.yml:14:7\",\"module\":\"copy\"}",
            "{\"time\":\"1970-01-01T00:00:00Z\",\"event\":\"task_ended\",\"play\":\"Bring up"
                + " etcd\",\"task\":\"a <b> & \\\"c\\\"\",\"module\":\"copy\","
                + "\"host\":\"node0\",\"item\":null,\"status\":\"ok\",\"at\":\"site.yml:14:7\",\"seconds\":0.010,"
                + "\"changes\":[],\"message\":null}",
            "{\"time\":\"1970-01-01T00:00:00Z\",\"event\":\"run_ended\",\"seconds\":0.410,\"exit_status\":3,\"interrupted\":false,\"hosts\":"
                + "{\"node0\":{\"ok\":1,\"changed\":0,\"unknown\":0,\"skipped\":0,\"failed\":0,\"refused\":0,"
                + "\"unreachable\":false,\"round_trips\":2}}}");
  }

  private String about(EventSink report, List<Event> events) throws IOException {
    report.accept(new Event.RunStarted("r-1", "check", Instant.EPOCH));
    events.forEach(report::accept);
    report.accept(new Event.RunEnded(new TreeMap<>(), Duration.ZERO, false));
    return Files.readString(file);
  }

  private static Event drift(String task, String playbook, int line, String host) {
    return new Event.TaskEnded(
        new TaskResult(
            "play",
            task,
            "copy",
            host(host),
            Optional.empty(),
            Status.CHANGED,
            Place.of(new SourceText(playbook, ""), line, 7),
            Duration.ZERO,
            List.of(difference("content", "a", "b")),
            Optional.empty(),
            Optional.empty(),
            Excuse.NONE,
            false,
            Map.of()),
        false);
  }

  @Test
  void namesEachCaseOnceAndWithItsHost() throws Exception {
    NodeList cases = xml("check").getElementsByTagName("testcase");

    List<String> names = new ArrayList<>();
    for (int i = 0; i < cases.getLength(); i++) {
      Element one = (Element) cases.item(i);
      names.add(one.getAttribute("classname") + " / " + one.getAttribute("name"));
    }
    assertThat(names)
        .doesNotHaveDuplicates()
        .contains(
            "Bring up etcd on node1 / a <b> & \"c\"",
            "Bring up etcd on node1 / a <b> & \"c\" (line 14)");
  }

  @Test
  void givesGitLabAFingerprintForEachFindingAndARelativePath() throws IOException {
    String playbook = Path.of("site.yml").toAbsolutePath().toString();

    String report =
        about(
            new AnnotationReport(Style.GITLAB, file, new Redaction(), "1"),
            List.of(drift("t", playbook, 6, "a"), drift("t", playbook, 7, "a")));

    assertThat(report.lines().filter(line -> line.contains("fingerprint")))
        .hasSize(2)
        .doesNotHaveDuplicates();
    assertThat(report).contains("\"site.yml\"");
  }

  @Test
  void escapesPathsAndBracesForSarif() throws IOException {
    Redaction secrets = new Redaction();
    secrets.register(Secret.of("pass{word}"));

    String report =
        about(
            new AnnotationReport(Style.SARIF, file, secrets, "1"),
            List.of(drift("{0} pass{word}", "a#1/b c?.yml", 6, "a")));

    assertThat(report).contains("\"a%231/b%20c%3F.yml\"", "{{0}}").doesNotContain("word");
  }

  @Test
  void drawsEqualHostsAsOneBeyondTheLimitsOfMermaid() throws IOException {
    List<Event> events = new ArrayList<>();
    for (String task : List.of("a", "b", "c")) {
      for (int i = 100; i < 270; i++) {
        events.add(drift(task, "site.yml", 6, "n" + i));
      }
    }

    assertThat(
            about(
                new GraphReport(GraphReport.Style.MERMAID, file, new Redaction(), _ -> true),
                events))
        .startsWith("graph LR\n  h0[\"n100 and 169 more\"]\n")
        .hasLineCount(9);
  }
}
