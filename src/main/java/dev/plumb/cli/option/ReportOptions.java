package dev.plumb.cli.option;

import dev.plumb.process.ColorMode;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.report.terminal.AdHocReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * How a run is reported.
 *
 * @param verbosity how often {@code -v} is given
 * @param isForReview whether a check prints each result in full
 * @param asksForDiffs whether the command line does, and not only a setting
 * @param adHoc the format of results, for a task without a playbook
 */
public record ReportOptions(
    List<ReportFile> files,
    int verbosity,
    boolean profile,
    boolean live,
    boolean isBringUp,
    boolean isForReview,
    boolean asksForDiffs,
    Differences differences,
    Optional<AdHocReport.Format> adHoc) {

  /** Accompanies a {@code --diff} that a setting has added. */
  static final String DIFF_BY_SETTING = "--diff-by-setting";

  /**
   * The differences that count in a check.
   *
   * @param driftOnly whether only those count that hosts have caused
   * @param ignored patterns of the names of tasks that do not count
   */
  public record Differences(boolean driftOnly, List<String> ignored) {

    /** Returns whether all differences count. */
    public boolean all() {
      return !driftOnly && ignored.isEmpty();
    }
  }

  /** Declares the options of a check. */
  public static void declareDifferences(CommandSpec spec) {
    Flags.flag(spec, "Omit changes of the playbook that were not applied yet.", "--drift-only");
    Flags.values(spec, "TASK", "Ignore the differences of a task; * matches any text.", "--ignore");
  }

  public static void declare(CommandSpec spec) {
    Flags.flag(spec, "Show the changed lines of files.", "-D", "--diff");
    spec.addOption(
        OptionSpec.builder(DIFF_BY_SETTING).type(boolean.class).arity("0").hidden(true).build());
    Flags.flag(
        spec,
        "Also show tasks that are ok or skipped, and work in progress; -vv adds each command, -vvv the connection.",
        "-v",
        "--verbose");
    Flags.flag(spec, "Show where the time went, and the cause of each round trip.", "--profile");
    Flags.flag(
        spec, "Print each line of a command's output while it runs, with its host.", "--live");
    Flags.value(spec, "WHEN", "Use colours: auto (default), always or never.", "--color");
    Flags.flag(spec, "The same as --color never.", "--no-color");
    Flags.values(
        spec,
        "FORMAT=FILE",
        "Write a report; - is standard output. Formats: " + ReportFile.FORMATS + ".",
        "--report");
    Flags.value(spec, "FORMAT", "Print a report in this format: --report FORMAT=-.", "--format");
  }

  public static ReportOptions read(ParseResult given, ProcessEnvironment environment) {
    Flags.text(given, "--color")
        .filter(name -> ColorMode.parse(name).isEmpty())
        .ifPresent(name -> {
          throw Flags.invalid("--color", "must be auto, always or never, but is \"" + name + "\"");
        });
    return new ReportOptions(
        Stream.concat(
                Flags.all(given, "--report").stream(),
                Flags.text(given, "--format").map(format -> format + "=-").stream())
            .map(text -> ReportFile.parse(text, environment))
            .toList(),
        Flags.count(given, "--verbose"),
        Flags.has(given, "--profile"),
        Flags.has(given, "--live"),
        given.commandSpec().name().equals("up"),
        Flags.has(given, "--diff") || List.of("plan", "show").contains(given.commandSpec().name()),
        Flags.has(given, "--diff") && !Flags.has(given, DIFF_BY_SETTING),
        new Differences(Flags.has(given, "--drift-only"), Flags.all(given, "--ignore")),
        Optional.empty());
  }

  /** Returns options with only these reports, each as {@code FORMAT=FILE}. */
  public static ReportOptions ofFiles(List<String> files, ProcessEnvironment environment) {
    return new ReportOptions(
        files.stream().map(text -> ReportFile.parse(text, environment)).toList(),
        0,
        false,
        false,
        false,
        false,
        false,
        new Differences(false, List.of()),
        Optional.empty());
  }

  public ReportOptions forReview() {
    return new ReportOptions(
        files, verbosity, profile, live, isBringUp, true, asksForDiffs, differences, adHoc);
  }

  public ReportOptions withAdHoc(AdHocReport.Format format) {
    return new ReportOptions(
        files,
        verbosity,
        profile,
        live,
        isBringUp,
        isForReview,
        asksForDiffs,
        differences,
        Optional.of(format));
  }
}
