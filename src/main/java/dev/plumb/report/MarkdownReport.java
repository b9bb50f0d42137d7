package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.NotUndone;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.Outage;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.report.MarkdownPage.Part;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run for a reviewer: a comment in a pull request, or the summary of a CI job. What needs
 * attention comes first, equal results of several hosts are one entry, and unknown results are
 * folded.
 */
public final class MarkdownReport extends FileReport {

  /** The largest comment that GitHub accepts, in characters. */
  public static final int DEFAULT_LIMIT = 65_536;

  /** The summary of the warnings that say what a test has left out. */
  public static final String UNTESTED = "Not tested";

  /** The same for what is new or edited, which the reviewer must read. */
  public static final String UNTESTED_CHANGE = "Change not tested";

  private static final int MAX_HOSTS = 20;

  private final int limit;

  /**
   * Creates a report.
   *
   * @param limit its largest length in characters, at least 1,000
   */
  public MarkdownReport(Path file, Redaction redaction, int limit) {
    super(file, redaction);
    this.limit = limit;
  }

  /** The parts of the report, in their order. */
  private enum Section {
    OUTAGES,
    NOT_UNDONE,
    FAILED_VALIDATIONS,
    FAILURES,
    NOT_VALIDATED,
    CHANGE_NOT_TESTED,
    NOT_TESTED,
    RESTARTS_AND_REMOVALS,
    NEW_ACCESS,
    CHANGES,
    LEFTOVERS,
    UNKNOWN_UNTIL_APPLIED;

    String title() {
      return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static Section of(TaskResult result) {
      if (result.problem().isPresent() && !result.ignored()) {
        return result.problem().get().summary().equals(ValidationResult.FAILURE)
            ? FAILED_VALIDATIONS
            : FAILURES;
      }
      if (result.status() == Status.UNKNOWN) {
        return UNKNOWN_UNTIL_APPLIED;
      }
      if (ReviewOrder.isDisruptive(result)) {
        return RESTARTS_AND_REMOVALS;
      }
      return ReviewOrder.givesAccess(result) ? NEW_ACCESS : CHANGES;
    }
  }

  @Override
  void write(RunRecord run, Event.RunEnded ended, OutputStream out) throws IOException {
    Optional<TwinSummary> test = subject().test();
    MarkdownPage page = new MarkdownPage();
    page.begin(
        fixed(
            "# plumb %s: %s\n"
                .formatted(
                    run.started().mode(),
                    test.map(each -> each.verdict().toString())
                        .orElseGet(() -> verdict(run, ended)))));
    if (test.isPresent()) {
      addTest(test.get(), run, ended, page);
    } else {
      page.begin(overview(run, ended));
      sections(run, ended, run.results()).forEach((section, found) -> add(section, found, page));
    }
    out.write(page.within(limit).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * @param kind is the same for the results of one task, and for the notes of one section
   */
  private record Entry(Object kind, Part part) {}

  private static Part fixed(String text) {
    return (_, _) -> text;
  }

  private Part overview(RunRecord run, Event.RunEnded ended) {
    List<String> about =
        new ArrayList<>(subject().parts(text -> "<code>" + cell(text) + "</code>"));
    if (!run.started().id().isEmpty()) {
      about.add("run " + run.started().id());
    }
    StringBuilder page = new StringBuilder("\n" + String.join(", ", about) + "\n");
    if (run.isCheck()) {
      addEffects(run, page);
    }
    if (!run.validations().isEmpty()) {
      page.append('\n').append(RunSummary.ofValidations(run.validations())).append('\n');
    }
    if (ended.hosts().isEmpty()) {
      return fixed(page.toString());
    }
    StringBuilder hosts = new StringBuilder();
    addHosts(run, ended, hosts);
    List<String> table = hosts.toString().lines().toList();
    return ended.hosts().size() <= MAX_HOSTS
        ? fixed(page.append(hosts).toString())
        : (cut, _) -> page + String.join("\n", cut.lines(table)) + "\n";
  }

  /** Shows the change and what it has done, and folds all that the base has too. */
  private void addTest(TwinSummary test, RunRecord run, Event.RunEnded ended, MarkdownPage page) {
    if (!test.newSources().isEmpty()) {
      page.begin(fixed("\n<p><b>" + Markup.escape(test.newSourcesSentence()) + "</b></p>\n"));
    }
    page.begin((_, repeats) ->
        test.edits().isEmpty()
            ? "\nThe change adds or edits no task, template, file or variable.\n"
            : list("The change edits", repeats.lines(test.edits())));
    Map<Boolean, List<TaskResult>> byRoutine =
        run.results().stream()
            .collect(
                Collectors.partitioningBy(result ->
                    result.problem().isEmpty() && test.routine().contains(result.place())));
    List<Part> folded = new ArrayList<>();
    sections(run, ended, byRoutine.getOrDefault(false, List.of()))
        .forEach((section, texts) -> {
          if (section == Section.NOT_TESTED || section == Section.NOT_VALIDATED) {
            fold(section.title(), texts, folded);
          } else {
            add(section, texts, page);
          }
        });
    if (!test.lacks().isEmpty()) {
      page.add((_, repeats) -> list("The twins lack", repeats.lines(test.lacks())));
    }

    AlreadyShown shown = new AlreadyShown();
    fold(
        "Changes on every run",
        ReviewOrder.of(byRoutine.getOrDefault(true, List.of())).stream()
            .map(group -> entry(group, shown))
            .toList(),
        folded);
    folded.forEach(page::add);
    page.add(details(Markup.escape(verdict(run, ended)), List.of(overview(run, ended))));
  }

  private static void fold(String title, List<Entry> entries, List<Part> folded) {
    if (!entries.isEmpty()) {
      folded.add(details("%s (%d)".formatted(title, entries.size()), parts(entries)));
    }
  }

  private static Part details(String summary, List<Part> body) {
    return (cut, repeats) ->
        "\n<details><summary>%s</summary>\n%s\n</details>\n"
            .formatted(summary, MarkdownPage.join(body, cut, repeats));
  }

  /** Joins the neighbours of one kind. */
  private static List<Part> parts(List<Entry> entries) {
    List<List<Part>> runs = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (i == 0 || !entries.get(i).kind().equals(entries.get(i - 1).kind())) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(entries.get(i).part());
    }
    return runs.stream().map(MarkdownPage::repeated).toList();
  }

  /** Returns a paragraph of a text between two pieces of HTML. Its first line always stays. */
  private static Entry paragraph(String before, String text, String after) {
    List<String> lines = List.of(Markup.escape(text).split("\n", -1));
    return new Entry(
        "",
        (cut, _) ->
            cut.lines(lines.subList(1, lines.size())).stream()
                .map("<br>"::concat)
                .collect(
                    Collectors.joining("", "\n<p>" + before + lines.getFirst(), after + "</p>\n")));
  }

  /** Within HTML, no text is Markdown. */
  private static String list(String heading, List<String> lines) {
    return lines.stream()
        .map(line -> "<li>" + Markup.escape(line).replace('\n', ' ') + "</li>\n")
        .collect(Collectors.joining("", "\n<p><b>" + heading + "</b></p>\n<ul>\n", "</ul>\n"));
  }

  private static void addEffects(RunRecord run, StringBuilder page) {
    List<String> effects = EffectSummary.of(run.results());
    if (!effects.isEmpty()) {
      page.append(list(EffectSummary.HEADING, effects));
    }
  }

  private static String verdict(RunRecord run, Event.RunEnded ended) {
    if (ended.hosts().isEmpty()) {
      return run.results().isEmpty() ? "no hosts" : "failed";
    }
    long leftovers = Leftover.count(Leftover.select(run.leftovers(), true));
    return (ended.interrupted() ? "interrupted; " : "")
        + RunSummary.of(ended, run.isCheck())
        + count(
            run.validations().stream()
                .filter(each -> !each.reason().isEmpty())
                .map(ValidationResult::validator)
                .distinct()
                .count(),
            "not validated")
        + count(run.untested(UNTESTED_CHANGE).size(), "of the change not tested")
        + count(run.untested(UNTESTED).size(), "not tested")
        + (leftovers == 0 ? "" : leftovers == 1 ? "; 1 leftover" : "; " + leftovers + " leftovers");
  }

  private static List<Entry> paragraphs(List<Diagnostic> notes) {
    return notes.stream()
        .map(note ->
            paragraph(
                "",
                note.detail(),
                note.place().known() ? " (" + Markup.escape(note.place().toString()) + ")" : ""))
        .toList();
  }

  private static String count(long number, String what) {
    return number == 0 ? "" : "; " + number + " " + what;
  }

  private static void addHosts(RunRecord run, Event.RunEnded ended, StringBuilder page) {
    page.append("\n| host | ok | changed | unknown | skipped | failed | refused | |\n")
        .append("| --- | --- | --- | --- | --- | --- | --- | --- |\n");
    boolean many = ended.hosts().size() > MAX_HOSTS;
    ended
        .hosts()
        .forEach((host, counts) -> {
          if (!many || !isInSync(counts)) {
            page.append(row(host.value(), counts));
          }
        });
    addDelegates(run, page);
    long inSync = ended.hosts().values().stream().filter(MarkdownReport::isInSync).count();
    if (many && inSync > 0) {
      page.append("\n").append(inSync).append(" more hosts are in sync.\n");
    }
    names("Stopped because other hosts failed", ended.stopped(), page);
    names("Not attempted because other hosts failed", ended.notAttempted(), page);
  }

  /** Adds a row for each host on which other hosts' tasks act. Their own rows count them too. */
  private static void addDelegates(RunRecord run, StringBuilder page) {
    Map<HostName, List<TaskResult>> delegated =
        run.results().stream()
            .filter(result -> result.scope().delegate().isPresent())
            .collect(Collectors.groupingBy(TaskResult::target, TreeMap::new, Collectors.toList()));
    delegated.forEach((target, results) -> {
      if (results.stream().anyMatch(Markup::isNotable)) {
        page.append(
            "| %s | %d | %d | %d | %d | %d | %d | delegated by %s |\n"
                .formatted(
                    cell(target.value()),
                    tasks(results, Status.OK),
                    tasks(results, Status.CHANGED),
                    tasks(results, Status.UNKNOWN),
                    tasks(results, Status.SKIPPED),
                    tasks(results, Status.FAILED),
                    tasks(results, Status.REFUSED),
                    cell(who(results.stream().map(TaskResult::host).distinct().toList()))));
      }
    });
  }

  /** Counts the items of a loop as one, as the other rows do. */
  private static long tasks(List<TaskResult> results, Status status) {
    return results.stream()
        .filter(result -> result.status() == status && !result.ignored())
        .map(result -> List.of(result.host(), result.place(), result.scope().includeItems()))
        .distinct()
        .count();
  }

  private static boolean isInSync(HostSummary counts) {
    return !counts.isUnfinished() && counts.changed() + counts.unknown() == 0;
  }

  private static Map<Section, List<Entry>> sections(
      RunRecord run, Event.RunEnded ended, List<TaskResult> results) {
    Map<Section, List<Entry>> sections = new EnumMap<>(Section.class);
    AlreadyShown shown = new AlreadyShown();
    ReviewOrder.of(results).stream()
        .sorted(Comparator.comparing(group -> Section.of(group.result())))
        .forEach(group ->
            sections
                .computeIfAbsent(Section.of(group.result()), _ -> new ArrayList<>())
                .add(entry(group, shown)));
    sections.put(
        Section.NOT_VALIDATED,
        byText(
            run.validations().stream().filter(each -> !each.reason().isEmpty()),
            ValidationResult::host,
            each -> each.validator() + ": " + each.reason()));
    sections.put(Section.CHANGE_NOT_TESTED, paragraphs(run.untested(UNTESTED_CHANGE)));
    sections.put(Section.NOT_TESTED, paragraphs(run.untested(UNTESTED)));
    sections.put(
        Section.LEFTOVERS,
        byText(
            run.leftovers().stream(),
            Leftover::host,
            each -> (each.undeclared().isPresent() ? "undeclared " : "") + each.describe()));
    sections.put(Section.OUTAGES, byText(ended.outages().stream(), Outage::host, Outage::explain));
    sections.put(
        Section.NOT_UNDONE,
        byText(
            ended.notUndone().stream(),
            NotUndone::host,
            each ->
                "Keeps changes, because %s. %s"
                    .formatted(each.reason(), NotUndone.advice(List.of(each)))));
    return sections;
  }

  private static void add(Section section, List<Entry> entries, MarkdownPage page) {
    List<Part> parts = parts(entries);
    if (!parts.isEmpty()) {
      page.add(
          (cut, repeats) -> "\n## " + section.title() + "\n" + parts.getFirst().text(cut, repeats));
      parts.stream().skip(1).forEach(page::add);
    }
  }

  /** Returns a paragraph for each text, with its hosts. Within HTML, no text is Markdown. */
  private static <T> List<Entry> byText(
      Stream<T> things, Function<T, HostName> host, Function<T, String> text) {
    Map<String, List<HostName>> hosts =
        things.collect(
            Collectors.groupingBy(
                text, LinkedHashMap::new, Collectors.mapping(host, Collectors.toList())));
    return hosts.entrySet().stream()
        .map(each -> paragraph("<b>" + who(each.getValue()) + "</b> ", each.getKey(), ""))
        .toList();
  }

  private static String who(List<HostName> hosts) {
    return hosts.size() > 3
        ? hosts.size() + " hosts"
        : Markup.escape(
            hosts.stream().map(HostName::value).sorted().collect(Collectors.joining(", ")));
  }

  private static Entry entry(EqualResults.Group group, AlreadyShown shown) {
    TaskResult result = group.result();
    String headline =
        "<b>%s</b> %s: %s%s"
            .formatted(
                who(group.hosts()) + Markup.escape(group.arrow()),
                result.ignored() ? result.excuse() : result.status(),
                Markup.escape(result.label()).replace("\n", " "),
                result.place().known()
                    ? " (" + Markup.escape(result.place().toString()) + ")"
                    : "");
    List<String> details = new ArrayList<>(result.declared().orElse("").lines().toList());
    details.addAll(Markup.details(group, shown));
    Set<String> changes = new HashSet<>();
    for (TaskResult.PropertyChange change : result.differences()) {
      changes.add(change.describe());
      // The message explains what the change only counts.
      String explanation = result.message().orElse("").lines().findFirst().orElse("");
      if (explanation.startsWith(change.property() + ": ") && details.remove(explanation)) {
        String explained =
            explanation
                + (change.origin() == Origin.NONE ? "" : " (" + change.origin().text() + ")");
        Collections.replaceAll(details, change.describe(), explained);
        changes.add(explained);
      }
    }
    return new Entry(
        List.of(result.place(), result.task()),
        (cut, _) -> text(result, headline, cut.details(details, changes)));
  }

  private static String text(TaskResult result, String headline, List<String> details) {
    if (details.isEmpty()) {
      return "\n<p>" + headline + "</p>\n";
    }
    String fence = fence(details);
    String open = result.status() == Status.UNKNOWN ? "" : " open";
    return "\n<details%s><summary>%s</summary>\n\n%sdiff\n%s\n%s\n\n</details>\n"
        .formatted(open, headline, fence, String.join("\n", details), fence);
  }

  private static String row(String host, HostSummary counts) {
    return "| %s | %d | %d | %d | %d | %d | %d | %s |\n"
        .formatted(
            cell(host),
            counts.ok(),
            counts.changed(),
            counts.unknown(),
            counts.skipped(),
            counts.failed(),
            counts.refused(),
            counts.unreachable() ? "unreachable" : counts.locked() ? "locked" : "");
  }

  private static void names(String title, List<?> hosts, StringBuilder page) {
    if (!hosts.isEmpty()) {
      page.append("\n").append(title).append(": ");
      page.append(cell(String.join(", ", hosts.stream().map(Object::toString).toList())))
          .append("\n");
    }
  }

  /** A fence with more backticks than any row of them in the lines. */
  private static String fence(List<String> lines) {
    String fence = "```";
    while (String.join("\n", lines).contains(fence)) {
      fence += "`";
    }
    return fence;
  }

  private static String cell(String text) {
    return text.replaceAll("[\\\\`*_{}\\[\\]<>#|~&]", "\\\\$0").replace("\n", " ");
  }
}
