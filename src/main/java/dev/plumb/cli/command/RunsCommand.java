package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PastRun;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.tool.history.RecordedRun;
import dev.plumb.tool.history.Repetitions;
import dev.plumb.tool.history.RunHistory;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb runs}: lists, shows and compares past runs. */
public final class RunsCommand implements Subcommand<RunsCommand.Options> {

  private static final int LISTED = 30;
  private static final String INVENTORY = "--inventory";

  /** The options of the command. */
  public record Options(
      List<String> words, boolean all, List<String> inventories, ReportOptions reporting) {}

  @Override
  public Usage usage() {
    return new Usage("runs", "List who has changed how much, and show or compare runs.");
  }

  @Override
  public List<Verb> verbs() {
    return List.of(
        new Verb("list", "List the latest runs (default)."),
        new Verb("show ID", "Print a run, or make reports of it. The ID last is the latest run."),
        new Verb("diff ID ID", "Compare the results of two runs."));
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.verb(spec, "0..3");
    Flags.flag(spec, "List all runs instead of the latest " + LISTED + ".", "--all");
    Flags.values(
        spec, "FILE", "Consider only the runs of this inventory, also for last.", "-i", INVENTORY);
    ReportOptions.declare(spec);
  }

  /** The project's default inventory must not hide the runs of the others. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return ProjectSettings.asArgumentsWithoutInventory(given, environment);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return new Options(
        Flags.positionals(given),
        Flags.has(given, "--all"),
        Flags.all(given, INVENTORY),
        ReportOptions.read(given, environment));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    RunHistory history = new RunHistory(environment);
    List<String> words = options.words().equals(List.of("list")) ? List.of() : options.words();
    String verb = words.isEmpty() ? "" : words.getFirst();
    if ((words.isEmpty() || verb.equals("diff")) && !options.reporting().files().isEmpty()) {
      throw Flags.invalid("runs", "makes reports only of one run: runs show ID");
    }
    List<String> ids =
        history.ids().stream()
            .filter(id -> isSelected(id, history, options.inventories(), environment))
            .toList();
    Function<String, RecordedRun> read =
        id -> history.read(id.equals(RunHistory.LAST) ? last(ids, options.inventories()) : id);
    if (words.isEmpty()) {
      list(history, ids, options.all(), environment);
    } else if (verb.equals("show") && words.size() == 2) {
      PastRun.report(read.apply(words.get(1)), options.reporting(), environment);
    } else if (verb.equals("diff") && words.size() == 3) {
      diff(read.apply(words.get(1)), read.apply(words.get(2)), environment.out());
    } else if (words.size() == 1) {
      PastRun.report(read.apply(verb), options.reporting(), environment);
    } else {
      throw Flags.invalid("runs", "takes list, show ID, or diff ID ID");
    }
    return ExitStatus.DONE.number();
  }

  /** Returns whether a run has read one of the inventories, or a file in such a directory. */
  private static boolean isSelected(
      String id, RunHistory history, List<String> inventories, ProcessEnvironment environment) {
    if (inventories.isEmpty()) {
      return true;
    }
    List<String> own;
    try {
      own = RunWords.values(history.read(id).command(), INVENTORY);
    } catch (BadInputException _) {
      // A run of a newer plumb may be of this inventory, and is reported where it is read.
      return true;
    }
    Function<String, Path> path = name -> environment.workingDirectory().resolve(name).normalize();
    return (own.isEmpty() ? Inventories.sourcesOrNone(own, Inventories.DEFAULT, environment) : own)
        .stream()
            .map(path)
            .anyMatch(file -> inventories.stream().map(path).anyMatch(file::startsWith));
  }

  private static String last(List<String> ids, List<String> inventories) {
    if (ids.isEmpty() && !inventories.isEmpty()) {
      throw new BadInputException(
          "Unknown run",
          "No recorded run has the inventory %s. To list the runs:\n    plumb runs"
              .formatted(String.join(" or ", inventories)));
    }
    return ids.isEmpty() ? RunHistory.LAST : ids.getFirst();
  }

  private static void list(
      RunHistory history, List<String> ids, boolean all, ProcessEnvironment environment) {
    PrintStream out = environment.out();
    List<RecordedRun> runs = new ArrayList<>();
    int refused = 0;
    for (String id : all ? ids : ids.subList(0, Math.min(LISTED, ids.size()))) {
      try {
        history.find(id).ifPresent(runs::add);
      } catch (BadInputException e) {
        e.diagnostics().forEach(problem -> out.println(problem.detail()));
        refused++;
      }
    }
    if (runs.isEmpty() && refused == 0) {
      out.println("No recorded runs.");
      return;
    }
    (environment.terminals().out() ? RunList.table(runs, environment) : RunList.plain(runs))
        .forEach(out::println);
    if (ids.size() > runs.size() + refused) {
      out.println("and " + (ids.size() - runs.size() - refused) + " earlier runs: --all");
    }
    List<String> repeated = Repetitions.find(runs);
    if (!repeated.isEmpty()) {
      out.println();
      repeated.forEach(out::println);
    }
  }

  private static void diff(RecordedRun one, RecordedRun other, PrintStream out) {
    Map<String, String> before = one.results();
    Map<String, String> after = other.results();
    TreeSet<String> tasks = new TreeSet<>(before.keySet());
    tasks.addAll(after.keySet());
    tasks.removeIf(task -> before.getOrDefault(task, "").equals(after.getOrDefault(task, "")));
    if (tasks.isEmpty()) {
      out.println("Both runs did the same.");
    }
    for (String task : tasks) {
      out.println(task);
      out.println("  - " + before.getOrDefault(task, "ok"));
      out.println("  + " + after.getOrDefault(task, "ok"));
    }
  }
}
