package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A picture of what connects hosts: each task that is planned for several hosts at once, such as a
 * cluster's membership, with its hosts. Colours show where a host differs.
 */
public final class GraphReport extends FileReport {

  private static final int ROW = 44;
  private static final int BOX_HEIGHT = 30;
  private static final int NAME_WIDTH = 330;
  private static final int COLUMN = 250;
  private static final int BOX_WIDTH = 226;
  private static final int CHARACTER_WIDTH = 7;

  // Mermaid draws nothing beyond these.
  private static final int MAX_EDGES = 500;
  private static final int MAX_CHARACTERS = 50_000;

  /** The languages of the picture. */
  public enum Style {
    DOT,
    MERMAID,
    SVG
  }

  /**
   * The picture.
   *
   * @param hosts with their worst status
   * @param clusters the members by the name of a task
   */
  private record Graph(Map<HostName, Status> hosts, Map<String, Map<HostName, Member>> clusters) {}

  /**
   * A host in a cluster.
   *
   * @param details how it differs: what was found, and what is declared
   */
  private record Member(Status status, String details) {

    static Member of(TaskResult result) {
      return new Member(
          shown(result),
          result.differences().isEmpty()
              ? result.problem().map(Diagnostic::summary).or(result::message).orElse("as declared")
              : result.differences().stream()
                  .map(TaskResult.PropertyChange::describe)
                  .collect(Collectors.joining("\n")));
    }

    Member worse(Member other) {
      return GraphReport.worse(status, other.status) == status ? this : other;
    }
  }

  private final Style style;
  private final Predicate<String> connectsHosts;
  private boolean withoutClusters;

  /**
   * Creates a report.
   *
   * @param connectsHosts whether the module of this name is planned for all hosts at once
   */
  public GraphReport(Style style, Path file, Redaction redaction, Predicate<String> connectsHosts) {
    super(file, redaction);
    this.style = style;
    this.connectsHosts = connectsHosts;
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    Graph graph = new Graph(new TreeMap<>(), new LinkedHashMap<>());
    ended.hosts().keySet().forEach(host -> graph.hosts().put(host, Status.OK));
    for (TaskResult result : run.results()) {
      graph.hosts().merge(result.host(), shown(result), GraphReport::worse);
      if (connectsHosts.test(result.module()) && result.status() != Status.SKIPPED) {
        graph
            .clusters()
            .computeIfAbsent(result.title(), _ -> new TreeMap<>())
            .merge(result.host(), Member.of(result), Member::worse);
      }
    }
    withoutClusters = graph.clusters().isEmpty();
    String text =
        switch (style) {
          case DOT -> dot(graph);
          case MERMAID -> mermaid(graph);
          case SVG -> svg(graph);
        };
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns whether the picture is written and shows only hosts. */
  public boolean isWithoutClusters() {
    return withoutClusters;
  }

  private static Status shown(TaskResult result) {
    return result.ignored() || result.status() == Status.SKIPPED ? Status.OK : result.status();
  }

  private static Status worse(Status one, Status other) {
    List<Status> order = List.of(Status.OK, Status.UNKNOWN, Status.CHANGED);
    // All others are failures.
    boolean higher = order.contains(one) && order.indexOf(one) <= order.indexOf(other);
    return higher || !order.contains(other) ? other : one;
  }

  private static String color(Status status) {
    return switch (status) {
      case OK, SKIPPED -> "#2e7d32";
      case CHANGED -> "#b26a00";
      case UNKNOWN -> "#5a3fa0";
      case FAILED, REFUSED, UNREACHABLE, LOCKED -> "#b00020";
    };
  }

  private static String dot(Graph graph) {
    StringBuilder text = new StringBuilder("graph plumb {\n  rankdir=LR;\n  node [shape=box];\n");
    graph
        .hosts()
        .forEach((host, status) ->
            text.append("  %s [color=\"%s\"];\n".formatted(quoted(host.value()), color(status))));
    graph
        .clusters()
        .forEach((name, hosts) -> {
          text.append("  %s [shape=ellipse];\n".formatted(quoted(name)));
          hosts.forEach((host, member) ->
              text.append(
                  "  %s -- %s [color=\"%s\", label=\"%s\"];\n"
                      .formatted(
                          quoted(name),
                          quoted(host.value()),
                          color(member.status()),
                          member.status())));
        });
    return text.append("}\n").toString();
  }

  private static String quoted(String name) {
    return "\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  /** Of too many hosts, equal ones share a box; if that is not enough, some are left out. */
  private static String mermaid(Graph graph) {
    String text =
        mermaid(graph, graph.hosts().keySet().stream().map(host -> List.of(host)).toList());
    if (isDrawn(text)) {
      return text;
    }
    Map<List<Object>, List<HostName>> equal = new LinkedHashMap<>();
    graph
        .hosts()
        .forEach((host, status) -> {
          List<Object> looks = new ArrayList<>(List.of(status));
          graph
              .clusters()
              .values()
              .forEach(
                  members -> looks.add(Optional.ofNullable(members.get(host)).map(Member::status)));
          equal.computeIfAbsent(looks, _ -> new ArrayList<>()).add(host);
        });
    List<List<HostName>> boxes = new ArrayList<>(equal.values());
    boxes.sort(Comparator.comparing(box -> graph.hosts().get(box.getFirst()) == Status.OK));
    text = mermaid(graph, boxes);
    for (int shown = boxes.size() / 2; !isDrawn(text); shown /= 2) {
      text =
          (shown == 0 ? "graph LR\n" : mermaid(graph, boxes.subList(0, shown)))
              + "  more[\"Too large for Mermaid. The reports dot and svg have all hosts.\"]\n";
    }
    return text;
  }

  private static String mermaid(Graph graph, List<List<HostName>> boxes) {
    StringBuilder text = new StringBuilder("graph LR\n");
    for (int i = 0; i < boxes.size(); i++) {
      List<HostName> box = boxes.get(i);
      Status status = graph.hosts().getOrDefault(box.getFirst(), Status.OK);
      String more = box.size() > 1 ? " and %d more".formatted(box.size() - 1) : "";
      text.append("  h%d[\"%s\"]\n".formatted(i, entity(box.getFirst().value()) + more));
      text.append("  style h%d stroke:%s\n".formatted(i, color(status)));
    }
    int cluster = 0;
    for (Map.Entry<String, Map<HostName, Member>> each : graph.clusters().entrySet()) {
      text.append("  c%d([\"%s\"])\n".formatted(cluster, entity(each.getKey())));
      for (int i = 0; i < boxes.size(); i++) {
        Member member = each.getValue().get(boxes.get(i).getFirst());
        if (member != null) {
          text.append("  c%d -- %s --- h%d\n".formatted(cluster, member.status(), i));
        }
      }
      cluster++;
    }
    return text.toString();
  }

  private static boolean isDrawn(String mermaid) {
    return mermaid.length() <= MAX_CHARACTERS
        && mermaid.lines().filter(line -> line.contains(" --- h")).count() < MAX_EDGES;
  }

  private static String entity(String text) {
    return text.replace("#", "#35;").replace("\"", "#quot;").replace("<", "#lt;");
  }

  /** A column for each host, and a row for each cluster with a line through its members. */
  private static String svg(Graph graph) {
    List<HostName> hosts = List.copyOf(graph.hosts().keySet());
    StringBuilder text = new StringBuilder();
    text.append(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" font-family=\"sans-serif\" font-size=\"13\">\n<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n"
            .formatted(left(hosts.size()), top(graph.clusters().size() + 1)));
    graph
        .hosts()
        .forEach((host, status) ->
            box(host.value(), host + ": " + status, status, hosts.indexOf(host), 0, text));
    int row = 1;
    for (Map.Entry<String, Map<HostName, Member>> cluster : graph.clusters().entrySet()) {
      text.append(label(cluster.getKey(), NAME_WIDTH, 10, row));
      List<Integer> columns = cluster.getValue().keySet().stream().map(hosts::indexOf).toList();
      int middle = top(row) + BOX_HEIGHT / 2;
      text.append(
          "<line x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\" stroke=\"#888\" stroke-width=\"2\"/>\n"
              .formatted(left(columns.getFirst()), middle, left(columns.getLast()), middle));
      for (Map.Entry<HostName, Member> each : cluster.getValue().entrySet()) {
        Member member = each.getValue();
        String title = each.getKey() + ": " + member.status() + "\n" + member.details();
        int column = hosts.indexOf(each.getKey());
        box(member.details(), title, member.status(), column, row, text);
      }
      row++;
    }
    return text.append("</svg>\n").toString();
  }

  private static int left(int column) {
    return 10 + NAME_WIDTH + column * COLUMN;
  }

  private static int top(int row) {
    return 10 + row * ROW;
  }

  private static void box(
      String name, String title, Status status, int column, int row, StringBuilder text) {
    text.append(
        "<g><title>%s</title><rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\" fill=\"white\" stroke=\"%s\" stroke-width=\"2\"/>%s</g>\n"
            .formatted(
                Markup.escape(title),
                left(column),
                top(row),
                BOX_WIDTH,
                BOX_HEIGHT,
                color(status),
                label(name, BOX_WIDTH, left(column) + 10, row)));
  }

  private static String label(String text, int width, int x, int row) {
    String line = text.lines().findFirst().orElse("");
    int most = width / CHARACTER_WIDTH - 2;
    return "<text x=\"%d\" y=\"%d\">%s</text>"
        .formatted(
            x,
            top(row) + BOX_HEIGHT / 2 + 5,
            Markup.escape(line.length() > most ? line.substring(0, most - 1) + "…" : line));
  }
}
