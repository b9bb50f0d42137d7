package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Leftover;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.report.AlreadyShown;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.EffectSummary;
import dev.plumb.report.EqualResults;
import dev.plumb.report.RunSummary;
import dev.plumb.report.TextStyle;
import dev.plumb.report.WarningKinds;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports a run on the terminal while it proceeds: an entry for each notable result of a task.
 * Equal results of many hosts are one entry, printed when the task has ended on all. The recap
 * comes last.
 */
public final class TerminalReport implements EventSink {

  /** A check of a new host would create hundreds of things. */
  private static final int MAX_DETAILED_CREATIONS = 3;

  private final Screen screen;
  private final TextStyle style;
  private final boolean verbose;
  private boolean isBrief;
  private Optional<BringUpSteps> steps = Optional.empty();
  private final DiagnosticPrinter printer;

  private final EqualResults results = new EqualResults();
  private final AlreadyShown shown = new AlreadyShown();
  private final FoldedResults unknowns = new FoldedResults();
  private final UnmatchedPatterns patterns = new UnmatchedPatterns();
  private boolean isForReview;
  private final ChangeDetail detail;
  private final Optional<WarningKinds> kinds;
  private int creationCount;

  private final Map<Excuse, Map<HostName, Integer>> excused = new EnumMap<>(Excuse.class);
  private final Set<Diagnostic> warnings = new HashSet<>();

  /**
   * The hosts and places of running loops, whose summaries are not shown. In a fleet, hosts are at
   * different tasks.
   */
  private final Set<List<Object>> withItems = new HashSet<>();

  /** A wait is announced at each attempt, but printed once. */
  private final Set<Event.HostBusy> lockWaits = new HashSet<>();

  private final List<ValidationResult> validations = new ArrayList<>();

  private boolean check;

  /** Those of an apply, which the recap sums up. */
  private final List<Leftover> briefLeftovers = new ArrayList<>();

  /** The last lines of the report. */
  private String suggestion = "";

  /** Whether the last line is not empty. */
  private boolean lastLineHasText;

  /** The heading of the current play until the play has something to show, then empty. */
  private String heading = "";

  private String lastHeading = "";

  private int hostWidth;
  private Optional<AnsibleRecap> otherRecap = Optional.empty();
  private Optional<EffectSummary> effects = Optional.empty();
  private Optional<DriftAdvice> advice = Optional.empty();

  /**
   * Creates a report.
   *
   * @param verbose whether to show tasks that are ok or skipped, and work in progress
   */
  public TerminalReport(Screen screen, TextStyle style, boolean verbose, ChangeDetail detail) {
    this.screen = screen;
    this.style = style;
    this.verbose = verbose;
    this.printer = new DiagnosticPrinter(style);
    this.detail = detail;
    this.kinds = verbose ? Optional.empty() : Optional.of(new WarningKinds(printer));
  }

  @Override
  public synchronized void accept(Event event) {
    screen.onEvent(event);
    switch (event) {
      case Event.RunStarted started -> check = started.isCheck();
      case Event.PlayStarted play -> startPlay(play);
      case Event.TaskStarted _ -> flush();
      case Event.HostBusy busy -> {
        if (busy.waitsForLock() ? lockWaits.add(busy) : verbose) {
          print(List.of(columns(Status.OK, "...", busy.host().value()) + busy.doing()));
        }
      }
      case Event.TaskEnded ended -> endTask(ended.result(), ended.isItem());
      case Event.LeftoversFound found when found.isBrief() ->
          briefLeftovers.addAll(found.leftovers());
      case Event.LeftoversFound found -> {
        printLeftovers(
            Leftover.select(found.leftovers(), true),
            "leftover",
            "Leftovers, which the playbook made and no longer declares (see plumb prune)");
        found
            .removal()
            .ifPresent(command ->
                print(
                    command.isEmpty() || !showsAll()
                        ? List.of(
                            "To remove the accounts for good, name them in a prune with --also.")
                        : List.of("To remove the accounts for good:", "    " + command)));
        printLeftovers(
            Leftover.select(found.leftovers(), false),
            "undeclared",
            "Undeclared things, which no task declares and no package owns");
        found
            .suggestion()
            .ifPresent(variable ->
                suggestion =
                    (Leftover.select(found.leftovers(), false).isEmpty()
                            ? "The usual places have nothing undeclared. "
                            : "")
                        + "To have each check report additions there as drift, set this variable for these hosts."
                        + (variable.contains("\n  except:")
                            ? " A prune removes what you delete from \"except\".\n"
                            : "\n")
                        + variable.indent(4));
      }
      case Event.Validated validated -> validations.addAll(validated.validations());
      case Event.Warned warned -> {
        // Several hosts may cause the same one.
        if (warnings.add(warned.warning()) && (verbose || !patterns.add(warned.warning()))) {
          // A warning of the whole run can be about the results before it.
          if (check && !warned.warning().place().known()) {
            flush();
            printUnknowns();
          }
          printWarning(warned.warning());
        }
      }
      case Event.RunEnded ended -> endRun(ended);
    }
  }

  private void printWarning(Diagnostic warning) {
    if (kinds.isEmpty() || warning.isError()) {
      print(printer.lines(warning));
      return;
    }
    List<String> lines = kinds.get().add(warning);
    if (!lines.isEmpty()) {
      // The next warning may continue this entry.
      printKeepingEntry(lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines);
    }
  }

  /** Prints the warnings that wait for the end of the run. A question must not come before them. */
  public synchronized void flushWarnings() {
    kinds
        .map(WarningKinds::take)
        .filter(lines -> !lines.isEmpty())
        .ifPresent(this::printKeepingEntry);
  }

  /** Prints the results that wait for equal ones. */
  public void flush() {
    FoldedResults creations = new FoldedResults();
    boolean isShort = check && !verbose && !isForReview;
    for (EqualResults.Group group :
        !verbose ? results.take(each -> ResultText.visible(each, detail)) : results.take()) {
      TaskResult result = group.result();
      if (isShort
          && result.status() == Status.UNKNOWN
          && result.differences().stream().allMatch(change -> change.diff().isEmpty())) {
        unknowns.add(group, result.message().flatMap(text -> text.lines().findFirst()).orElse(""));
      } else if (isShort
          && ResultText.wouldCreate(result)
          && ++creationCount > MAX_DETAILED_CREATIONS) {
        creations.add(group, "");
      } else {
        if (result.problem().isPresent()) {
          printUnknowns();
        }
        printFolded(creations);
        printGroup(group);
      }
    }
    printFolded(creations);
  }

  /** They wait for the end of their play, where those with one cause can share a line. */
  private void printUnknowns() {
    printFolded(unknowns);
  }

  private void printFolded(FoldedResults folded) {
    for (FoldedResults.Line line : folded.take()) {
      print(
          List.of(
              columns(
                      line.result().status(),
                      ResultText.word(line.result(), check),
                      HostLabel.of(line.hosts()) + line.result().scope().arrow())
                  + line.text()));
    }
  }

  /** Prints each result with all its properties, as a reviewer needs them. */
  public void forReview() {
    isForReview = true;
  }

  /** Prints a line for each play in place of its changes, unless all results are wanted. */
  public void sumUp(BringUpSteps plays) {
    steps = Optional.of(plays).filter(_ -> !verbose && detail != ChangeDetail.DIFFS);
  }

  private void printStep() {
    steps
        .flatMap(BringUpSteps::take)
        .ifPresent(step -> {
          heading = "";
          print(
              List.of(
                  "%s  %5s s  %s on %s"
                      .formatted(
                          style.status(Status.CHANGED, "changed"),
                          TextStyle.seconds(step.duration()),
                          step.play(),
                          HostLabel.of(step.hosts()))));
        });
  }

  private void startPlay(Event.PlayStarted play) {
    printStep();
    flush();
    printUnknowns();
    withItems.clear();
    results.startPlay(play.hosts());
    String hosts = HostLabel.of(play.hosts());
    hostWidth =
        Math.max(
            hosts.length(),
            play.hosts().stream().mapToInt(host -> host.value().length()).max().orElse(0));
    kinds.ifPresent(WarningKinds::endEntry);
    heading = style.bold("Play \"" + play.play() + "\" on " + hosts);
    if (!verbose && !check && heading.equals(lastHeading)) {
      heading = "";
    }
    if (verbose) {
      printHeading();
    }
  }

  private void printHeading() {
    if (!heading.isEmpty()) {
      List<String> lines = lastLineHasText ? List.of("", heading) : List.of(heading);
      lastHeading = heading;
      heading = "";
      printKeepingEntry(lines);
    }
  }

  private void endTask(TaskResult result, boolean isItem) {
    List<Object> loop = List.of(result.host(), result.place());
    boolean sumOfItems = !isItem && withItems.remove(loop);
    if (isItem) {
      withItems.add(loop);
    }
    if (result.ignored()) {
      excused
          .computeIfAbsent(result.excuse(), _ -> new HashMap<>())
          .merge(result.host(), 1, Integer::sum);
    }
    if (steps.filter(each -> each.covers(result)).isPresent()) {
      return;
    }
    if (!sumOfItems && isShown(result)) {
      if (result.status() == Status.OK && steps.filter(BringUpSteps::isFirst).isPresent()) {
        heading = "";
      }
      results.add(result);
    }
  }

  private boolean isShown(TaskResult result) {
    return switch (result.status()) {
      case OK -> verbose || (result.printsMessage() && result.message().isPresent());
      case SKIPPED -> verbose;
      case CHANGED, UNKNOWN, FAILED, REFUSED, UNREACHABLE, LOCKED -> true;
    };
  }

  /**
   * Prints only the task's line for what an apply creates, since a bring-up creates hundreds of
   * things.
   */
  public TerminalReport withoutNewProperties() {
    isBrief = true;
    return this;
  }

  private void printGroup(EqualResults.Group group) {
    TaskResult result = group.result();
    List<String> lines = new ArrayList<>();
    lines.add(headline(group));
    // The changes and the message of a failure would only repeat its problem.
    boolean failed = result.problem().isPresent();
    if (verbose || !failed) {
      (isBrief && !verbose && !check && ResultText.isNew(result)
              ? List.<String>of()
              : ResultText.changes(result, style, verbose, detail, shown))
          .forEach(line -> lines.add("    " + line));
    }
    if (!failed
        && (verbose
            || check
            || result.status() != Status.CHANGED
            || result.printsMessage()
            || result.hasCause(ResultCause.Kind.CONSEQUENCE))) {
      result.message().ifPresent(text -> text.lines().forEach(line -> lines.add("    " + line)));
    }
    // The playbook expects such a failure.
    boolean isExpected = result.excuse() == Excuse.IGNORED && !verbose;
    group
        .problem()
        .filter(_ -> isExpected)
        .ifPresent(problem ->
            lines.add(
                "    "
                    + problem.summary()
                    + ": "
                    + problem.detail().lines().findFirst().orElse("").replaceFirst(":$", "")));
    group
        .problem()
        .filter(_ -> !isExpected)
        .map(problem -> verbose ? problem : withoutTask(problem, result))
        .map(problem -> ResultText.wrapped(problem, screen.columns(), 2))
        .ifPresent(problem -> lines.addAll(printer.lines(problem, screen.columns())));
    print(lines);
  }

  /**
   * The headline names the task, which causes a host's trouble only by its choice of a delegate.
   */
  private static Diagnostic withoutTask(Diagnostic problem, TaskResult result) {
    if (!problem.place().equals(result.place())) {
      return problem;
    }
    boolean isOfHost =
        (result.status() == Status.UNREACHABLE || result.status() == Status.LOCKED)
            && result.scope().delegate().isEmpty();
    return new Diagnostic(
        problem.severity(),
        problem.summary(),
        isOfHost ? Place.NONE : problem.place().withoutText(),
        isOfHost ? "" : problem.context(),
        problem.detail());
  }

  private String headline(EqualResults.Group group) {
    TaskResult result = group.result();
    String more = verbose ? style.dim("  [" + result.module() + " " + result.place() + "]") : "";
    return columns(
            result.status(),
            ResultText.word(result, check),
            HostLabel.of(group.hosts()) + group.arrow())
        + result.label()
        + more;
  }

  private String columns(Status status, String word, String hosts) {
    return style.status(status, pad(word, (check ? "would change" : "unreachable").length()))
        + "  "
        + pad(hosts, hostWidth)
        + "  ";
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }

  private void endRun(Event.RunEnded ended) {
    printStep();
    flush();
    printUnknowns();
    heading = "";
    flushWarnings();
    List<String> lines = new ArrayList<>();
    if (lastLineHasText) {
      lines.add("");
    }
    effects.ifPresent(summary -> lines.addAll(summary.paragraph()));
    // Scripts read the last lines.
    advice.ifPresent(answers -> lines.addAll(answers.paragraph(ended)));
    Recap recap = new Recap(ended.hosts(), excused);
    if (otherRecap.isEmpty()) {
      lines.addAll(LeftoverLines.summary(briefLeftovers));
    }
    if (creationCount > MAX_DETAILED_CREATIONS) {
      lines.add("Tasks without details would create something new; -D shows what.");
    }
    // An apply reports each validation that fails.
    if (!validations.isEmpty() && (check || verbose)) {
      lines.add(RunSummary.ofValidations(validations));
    }
    lines.add(style.bold(summary(ended)));
    lines.addAll(
        otherRecap.isPresent() ? otherRecap.get().lines(ended.hosts()) : recap.lines(style));
    lines.addAll(LastLines.of(ended));
    if (!suggestion.isEmpty()) {
      lines.add("");
      lines.addAll(suggestion.lines().toList());
    }
    print(lines);
  }

  private String summary(Event.RunEnded ended) {
    String time = TextStyle.seconds(ended.duration()) + " s";
    if (ended.interrupted()) {
      return "Interrupted after "
          + time
          + "."
          + (check ? "" : " Completed changes are kept; the next run continues from here.");
    }
    String result = RunSummary.of(ended, check);
    return (check ? "Checked in " : "Applied in ")
        + time
        + (result.isEmpty() ? "." : ": " + result + ".");
  }

  private void print(List<String> lines) {
    boolean endsEntry = kinds.filter(WarningKinds::endEntry).isPresent();
    if (endsEntry && heading.isEmpty() && !lines.isEmpty() && !lines.getFirst().isEmpty()) {
      screen.print(List.of(""));
    }
    printKeepingEntry(lines);
  }

  private void printKeepingEntry(List<String> lines) {
    patterns
        .take()
        .ifPresent(line -> screen.print(List.of(style.warning("Warning:") + " " + line)));
    printHeading();
    lastLineHasText = !lines.isEmpty() && !lines.getLast().isEmpty();

    screen.print(lines);
  }

  /** Prints effects before the recap. */
  public void endWith(EffectSummary summary) {
    effects = Optional.of(summary);
  }

  private boolean showsAll() {
    return advice.map(DriftAdvice::showsAll).orElse(true);
  }

  /** Prints the answers to drift before the recap. */
  public void endWith(DriftAdvice answers) {
    advice = Optional.of(answers);
  }

  /** Replaces plumb's own recap. */
  public void endWith(AnsibleRecap recap) {
    otherRecap = Optional.of(recap);
  }

  private void printLeftovers(List<Leftover> leftovers, String word, String title) {
    flush();
    printUnknowns();
    heading = style.bold(title);
    LeftoverLines.of(leftovers, verbose)
        .forEach(line ->
            print(
                List.of(columns(Status.SKIPPED, word, HostLabel.of(line.hosts())) + line.text())));
  }
}
