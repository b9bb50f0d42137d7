package dev.plumb.cli.status;

import dev.plumb.host.text.JsonView;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The state of the cluster on one screen. Ages are measured by the clocks of the hosts. */
public final class StatusText {

  private static final long DAY = 86_400;

  private final JsonView status;
  private final Map<String, JsonView> hosts = new LinkedHashMap<>();
  private final long now;
  private final List<String> lines = new ArrayList<>();

  private StatusText(JsonView status) {
    this.status = status;
    JsonView all = status.object("hosts");
    all.json().map().keySet().forEach(name -> hosts.put(name, all.object(name)));
    this.now = hosts.values().stream().mapToLong(host -> seconds(host, "time")).max().orElse(0);
  }

  /** Returns the lines for a result of {@link ClusterStatus#json}. */
  public static List<String> of(JsonView status) {
    StatusText text = new StatusText(status);
    text.addTable();
    text.addSummary();
    return text.lines.stream().map(Redaction::withoutControls).map(String::stripTrailing).toList();
  }

  private void addTable() {
    List<List<String>> columns = new ArrayList<>();
    columns.add(Stream.concat(Stream.of("host"), hosts.keySet().stream()).toList());
    columns.add(column("state", host -> host.text("state")));
    hosts.values().stream()
        .flatMap(host -> host.map("roles").keySet().stream())
        .distinct()
        .forEach(part -> columns.add(column(part, host -> host.object("roles").text(part))));
    columns.add(column("free disk", StatusText::leastFree));
    List<Integer> widths =
        columns.stream()
            .map(cells -> cells.stream().mapToInt(String::length).max().orElse(0))
            .toList();
    for (int row = 0; row <= hosts.size(); row++) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns.size(); i++) {
        String cell = columns.get(i).get(row);
        line.append(cell).repeat(' ', widths.get(i) + 2 - cell.length());
      }
      lines.add(line.toString());
    }
    lines.add("");
  }

  private List<String> column(String title, Function<JsonView, String> cell) {
    return Stream.concat(
            Stream.of(title),
            hosts.values().stream().map(cell).map(text -> text.isEmpty() ? "-" : text))
        .toList();
  }

  private static String leastFree(JsonView host) {
    return host.objects("disks").stream()
        .map(disk -> disk.number("free"))
        .min(Long::compare)
        .map(free -> String.format(Locale.ROOT, "%.1f GiB", free / (double) (1 << 30)))
        .orElse("");
  }

  private void addSummary() {
    String notebook = status.text("notebook");
    List<String> urls =
        hosts.values().stream()
            .filter(host -> !host.text("url").isEmpty())
            .map(StatusText::address)
            .toList();
    add(
        "Notebook",
        Stream.concat(
            Stream.of(notebook.isEmpty() ? "not found" : "runs on " + notebook),
            urls.isEmpty()
                ? Stream.of("No proxy serves it. To bring it back, run: plumb up")
                : urls.stream()));
    add(
        "Files",
        hosts.entrySet().stream()
            .filter(host -> !host.getValue().object("files").text("role").isEmpty())
            .map(host -> host.getKey() + ": " + files(host.getValue().object("files"))));
    add(
        "Set aside",
        hosts.values().stream()
            .flatMap(host -> host.object("files").texts("set_aside").stream())
            .distinct());
    JsonView backup = status.object("last_backup");
    add(
        "Last backup",
        Stream.of(
            backup.json().map().isEmpty()
                ? "none recorded"
                : age(backup, "time") + ", " + backup.text("file")));
    JsonView members = status.object("members");
    add(
        "Members",
        members.json().map().keySet().stream()
            .map(part -> part + ": " + String.join(", ", members.texts(part))));
    add("Certificates", certificates());
    add("Crashes", crashes());
    add(
        "Also running",
        hosts.entrySet().stream()
            .filter(host -> !host.getValue().texts("other_containers").isEmpty())
            .map(host ->
                host.getKey()
                    + ": "
                    + String.join(", ", host.getValue().texts("other_containers"))));
    add(
        "Stand-ins",
        hosts.values().stream()
            .map(host -> String.join(" and ", host.texts("stand_ins")))
            .filter(names -> !names.isEmpty())
            .distinct()
            .map(names -> "the lab's own programs run in place of " + names));
    List<String> problems = status.texts("problems");
    add(
        "Problems",
        problems.isEmpty()
            ? Stream.of("none")
            : problems.stream().flatMap(String::lines).filter(line -> !line.isBlank()));
  }

  private static String address(JsonView host) {
    String problem = host.text("url_problem");
    return host.text("url") + (problem.isEmpty() ? "" : " does not answer from here: " + problem);
  }

  private Stream<String> crashes() {
    List<String> all = new ArrayList<>();
    hosts.forEach((name, host) ->
        host.object("crashes")
            .json()
            .map()
            .forEach((what, count) ->
                all.add("%s: %s, %s in the last hour".formatted(name, what, count))));
    return all.stream();
  }

  private String files(JsonView files) {
    String copy =
        switch (files.text("role")) {
          case "writer" -> "live";
          case "standby" ->
              seconds(files, "copied") == 0
                  ? "no complete copy"
                  : "copy of " + age(files, "copied");
          default -> "unknown";
        };
    return copy
        + (seconds(files, "snapshot") == 0 ? "" : "; snapshot of " + age(files, "snapshot"));
  }

  /** Returns the earliest end of each kind. */
  private Stream<String> certificates() {
    Map<String, Long> ends = new TreeMap<>();
    hosts.values().stream()
        .flatMap(host -> host.objects("certificates").stream())
        .forEach(one -> ends.merge(one.text("name"), seconds(one, "ends"), Math::min));
    return ends.entrySet().stream()
        .map(end ->
            "%s: until %s".formatted(end.getKey(), LocalDate.ofEpochDay(end.getValue() / DAY)));
  }

  private void add(String title, Stream<String> texts) {
    String label = title;
    for (String text : texts.toList()) {
      lines.add("%-14s%s".formatted(label, text));
      label = "";
    }
  }

  private String age(JsonView object, String key) {
    long age = Math.max(0, now - seconds(object, key));
    if (age < 120) {
      return age + " s ago";
    }
    if (age < 7200) {
      return age / 60 + " min ago";
    }
    return age < 2 * DAY ? age / 3600 + " h ago" : age / DAY + " days ago";
  }

  /** Returns a Unix time, which can have a fraction, or 0. */
  static long seconds(JsonView object, String key) {
    return object.json().get(key).orElse(null) instanceof Value.Num time
        ? time.number().longValue()
        : 0;
  }
}
