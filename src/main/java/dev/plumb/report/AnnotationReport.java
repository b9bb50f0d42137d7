package dev.plumb.report;

import static dev.plumb.value.Value.object;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Results as annotations that a code review shows beside the lines of the playbook: failures, and
 * in a check also pending changes. Equal results of several hosts are one annotation.
 */
public final class AnnotationReport extends FileReport {

  private static final String SARIF_SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";
  private static final int MAX_HOSTS = 10;

  /** The programs that read annotations. */
  public enum Style {
    /** Commands in the log of a GitHub Actions job. */
    GITHUB,
    /** A Code Quality report of GitLab. */
    GITLAB,
    /** SARIF 2.1.0, for code scanning. */
    SARIF
  }

  private record Annotation(Status status, Place place, String title, String text) {

    private String file() {
      return path(place);
    }
  }

  /** Returns the path as the services expect it: relative to the checkout, without {@code ./}. */
  private static String path(Place place) {
    Path file = Path.of(place.source().name()).normalize();
    Path here = Path.of("").toAbsolutePath();
    return (file.startsWith(here) ? here.relativize(file) : file).toString();
  }

  private final Style style;
  private final String version;
  private final Redaction redaction;

  /**
   * Creates a report.
   *
   * @param version the version of plumb
   */
  public AnnotationReport(Style style, Path file, Redaction redaction, String version) {
    super(file, redaction);
    this.style = style;
    this.version = version;
    this.redaction = redaction;
  }

  @Override
  OutputStream redacted(OutputStream target, Redaction secrets) {
    return style == Style.GITHUB
        ? RedactedStream.forAnnotations(target, secrets)
        : super.redacted(target, secrets);
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    List<Annotation> all = new ArrayList<>(annotations(run));
    // The others are failed results.
    ended.outages().stream()
        .map(Outage::problem)
        .filter(problem -> !problem.isError())
        .forEach(problem ->
            all.add(
                new Annotation(
                    Status.CHANGED, problem.place(), problem.summary(), problem.detail())));
    String text =
        switch (style) {
          case GITHUB -> all.stream().map(AnnotationReport::github).collect(Collectors.joining());
          case GITLAB -> JsonWriter.pretty(gitlab(all));
          case SARIF -> JsonWriter.pretty(sarif(all));
        };
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private static List<Annotation> annotations(RunRecord run) {
    return ReviewOrder.of(run.results()).stream()
        .filter(group -> isAnnotated(group.result(), run.isCheck()))
        .map(AnnotationReport::annotation)
        .toList();
  }

  private static boolean isAnnotated(TaskResult result, boolean check) {
    boolean pending = result.status() == Status.CHANGED || result.status() == Status.UNKNOWN;
    return !result.ignored() && (check || !pending);
  }

  private static Annotation annotation(EqualResults.Group group) {
    TaskResult result = group.result();
    String what = result.status() == Status.CHANGED ? "would change" : result.status().toString();
    return new Annotation(
        result.status(),
        result.place(),
        result.label() + ": " + what,
        "On "
            + names(group.hosts())
            + group.arrow()
            + "\n"
            + String.join("\n", Markup.details(group)));
  }

  private static String names(List<HostName> hosts) {
    return hosts.stream()
            .map(HostName::value)
            .sorted()
            .limit(MAX_HOSTS)
            .collect(Collectors.joining(", "))
        + (hosts.size() > MAX_HOSTS ? " and %d more".formatted(hosts.size() - MAX_HOSTS) : "");
  }

  private static String github(Annotation annotation) {
    String level =
        switch (annotation.status()) {
          case CHANGED -> "warning";
          case UNKNOWN -> "notice";
          default -> "error";
        };
    return github(
        level, annotation.file(), annotation.place(), annotation.title(), annotation.text());
  }

  /** Returns a problem as a line that GitHub shows beside the source line. */
  public static String github(Diagnostic problem) {
    return github(
        problem.isError() ? "error" : "warning",
        problem.place().source().name(),
        problem.place(),
        problem.summary(),
        problem.detail());
  }

  private static String github(String level, String file, Place at, String title, String text) {
    return "::%s file=%s,line=%d,col=%d,title=%s::%s\n"
        .formatted(level, property(file), at.line(), at.column(), property(title), escaped(text));
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  private static String property(String text) {
    return escaped(text).replace(":", "%3A").replace(",", "%2C");
  }

  /** GitLab keeps one finding for each fingerprint. A line in it would change with each edit. */
  private static Value gitlab(List<Annotation> all) {
    Map<String, Integer> counts = new HashMap<>();
    List<Value> findings = new ArrayList<>();
    for (Annotation annotation : all) {
      String first = fingerprint(annotation);
      int count = counts.merge(first, 1, Integer::sum);
      findings.add(
          gitlab(annotation, count == 1 ? first : Bytes.utf8(first + count).sha256().hex()));
    }
    return Value.list(findings);
  }

  private static Value gitlab(Annotation annotation, String fingerprint) {
    String severity =
        switch (annotation.status()) {
          case CHANGED -> "minor";
          case UNKNOWN -> "info";
          default -> "major";
        };
    return object(
        "description",
        annotation.title() + "\n" + annotation.text(),
        "check_name",
        annotation.status().toString(),
        "fingerprint",
        fingerprint,
        "severity",
        severity,
        "location",
        object(
            "path", annotation.file(),
            "lines", object("begin", Math.max(1, annotation.place().line()))));
  }

  private static String fingerprint(Annotation annotation) {
    return Bytes.utf8(annotation.file() + "\n" + annotation.title() + "\n" + annotation.text())
        .sha256()
        .hex();
  }

  private Value sarif(List<Annotation> all) {
    Value rules =
        Value.list(
            all.stream().map(Annotation::status).distinct().map(AnnotationReport::rule).toList());
    Value driver = object("name", "plumb", "version", version, "rules", rules);
    Value results = Value.list(all.stream().map(this::result).toList());
    return object(
        "$schema",
        SARIF_SCHEMA,
        "version",
        "2.1.0",
        "runs",
        List.of(object("tool", object("driver", driver), "results", results)));
  }

  /** Returns a rule with the texts that GitHub requires. */
  private static Value rule(Status status) {
    Value text = object("text", "A task with the status \"" + status + "\"");
    return object(
        "id", status.toString(),
        "shortDescription", text,
        "fullDescription", text,
        "help", text);
  }

  private static String uri(String file) {
    StringBuilder uri = new StringBuilder(file.startsWith("/") ? "file://" : "");
    for (byte b : Bytes.utf8(file).toArray()) {
      boolean isPlain = b > 0 && (Character.isLetterOrDigit(b) || "/-._~".indexOf(b) >= 0);
      uri.append(
          isPlain ? Character.toString(b) : "%" + HexFormat.of().withUpperCase().toHexDigits(b));
    }
    return uri.toString();
  }

  private Value result(Annotation annotation) {
    String level =
        switch (annotation.status()) {
          case CHANGED -> "warning";
          case UNKNOWN -> "note";
          default -> "error";
        };
    Value region =
        object(
            "startLine", Math.max(1, annotation.place().line()),
            "startColumn", Math.max(1, annotation.place().column()));
    String uri = uri(annotation.file());
    // Single braces are placeholders. With double ones, a secret would no longer be recognized.
    String text =
        redaction
            .mask(annotation.title() + "\n" + annotation.text())
            .replace("{", "{{")
            .replace("}", "}}");
    return object(
        "ruleId", annotation.status().toString(),
        "level", level,
        "message", object("text", text),
        "locations",
            Value.list(
                List.of(
                    object(
                        "physicalLocation",
                        object("artifactLocation", object("uri", uri), "region", region)))),
        "partialFingerprints", object("plumb/v1", fingerprint(annotation)));
  }
}
