package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.TwinRuns;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.InterruptHandler;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.tool.twin.BaseFaults;
import dev.plumb.tool.twin.TwinReport;
import dev.plumb.tool.twin.TwinTrial;
import dev.plumb.tool.twin.Twins;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb test --base}. The user's process only starts lab/lib/twins.sh. That runs the same
 * command once for each stage, in a view of the control machine, and they share the files of one
 * directory.
 */
record TwinCommand(ParseResult given, ProcessEnvironment environment) {
  static final String BASE = "--base";

  /** The hidden option that names the stage of a process. */
  static final String STAGE = "--twin-stage";

  /** Where the stages see their common directory. */
  private static final Path SHARED = Path.of("/dev/plumb-twins");

  private static final String VARIABLES = "tests/vars.yml";

  /** Returns the project's settings for a stage, and the variables of the test. */
  List<String> defaults(List<String> settings) {
    List<String> words = new ArrayList<>(settings);
    // A fork has no vault password, and a program that prints it cannot reach its store.
    for (int at = words.size() - 2; at >= 0; at--) {
      if (Set.of("--vault-password-file", "--vault-id").contains(words.get(at))
          && !isPlainFile(words.get(at + 1).replaceFirst("^[^/]*@", ""))) {
        words.subList(at, at + 2).clear();
      }
    }
    // The base gets its own variables, and those of the working tree.
    boolean isBase = Flags.text(given, STAGE).filter(stage -> stage.startsWith("base")).isPresent();
    for (Path file : List.of(beside(VARIABLES), isBase ? SHARED.resolve("vars.yml") : SHARED)) {
      if (Files.isRegularFile(file)) {
        words.addAll(List.of("--extra-vars", "@" + file));
      }
    }
    return words;
  }

  private boolean isPlainFile(String name) {
    Path file =
        Path.of(name.replaceFirst("^~/", environment.variables().getOrDefault("HOME", "") + "/"));
    return Files.isRegularFile(file) && !Files.isExecutable(file);
  }

  private Path playbook() {
    return Path.of(Flags.positionals(given).getFirst());
  }

  private Path beside(String file) {
    return playbook().resolveSibling(file);
  }

  private String revision() {
    return Flags.text(given, BASE).orElseThrow();
  }

  /** Starts the test, and returns its exit status. */
  int start(List<LabSystem> systems) {
    for (String option : List.of("--disturb", "--connection")) {
      if (Flags.has(given, option)) {
        throw Flags.invalid(option, "cannot be combined with " + BASE);
      }
    }
    if (systems.size() > 1) {
      throw Flags.invalid("--release", "must name one release with " + BASE);
    }
    if (!Files.isRegularFile(playbook())) {
      throw Flags.invalid(BASE, "requires a playbook, but %s is none".formatted(playbook()));
    }
    List<ReportFile> reports = reporting().files();
    TestCommand.requireRoot(given.originalArgs(), "");
    List<String> words = new ArrayList<>(List.of("--name", lab(), "twins"));
    words.addAll(List.of("--base", revision()));
    words.addAll(systems.getFirst().options());
    words.addAll(List.of("--vars", beside(VARIABLES).toString(), "--subject", subject()));
    reports.stream()
        .filter(report -> !report.isPrinted())
        .forEach(report -> words.addAll(List.of("--result", report.path().toString())));
    if (Flags.has(given, "--keep")) {
      words.add("--keep");
    }
    words.add("--");
    words.addAll(program());
    words.addAll(given.originalArgs());
    return LabScript.runOwn(words, environment);
  }

  private ReportOptions reporting() {
    return ReportOptions.ofFiles(Flags.all(given, "--report"), environment).forReview();
  }

  /** A project keeps its lab, because the kept state has the addresses of the twins in it. */
  private String lab() {
    String own = environment.variables().getOrDefault("PLUMB_LAB", "");
    return (own.isEmpty() ? "" : own.substring(0, Math.min(own.length(), 16)) + "-")
        + "twins-"
        + Bytes.utf8(environment.workingDirectory().toString()).sha256().hex().substring(0, 8);
  }

  /** Returns a digest of all in the command that the state after the base depends on. */
  private String subject() {
    List<Object> parts = new ArrayList<>(List.of(ProcessEnvironment.version(), playbook()));
    given.matchedOptions().stream()
        .filter(
            option ->
                !Set.of(BASE, "--report", "--keep", "--color", "--ignore")
                    .contains(option.longestName()))
        .forEach(option -> parts.add(option.longestName() + option.originalStringValues()));
    return Bytes.utf8(parts.toString()).sha256().hex();
  }

  /** Returns how this process was started: the launcher could rebuild plumb in each view. */
  private List<String> program() {
    try {
      List<String> words =
          List.of(
              new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), StandardCharsets.UTF_8)
                  .split("\0", -1));
      int main = words.indexOf("dev.plumb.cli.Main");
      return main > 0
          ? words.subList(0, main + 1)
          : List.of(environment.home().orElseThrow().resolve("plumb").toString());
    } catch (IOException _) {
      throw new BadInputException("Linux required", "Twins are containers, which need Linux.");
    }
  }

  /** Runs one stage, and returns its exit status. */
  int runStage(String stage) {
    HostOptions hosts = HostOptions.read(given, Mode.APPLY, environment);
    try {
      return runStage(stage, hosts).number();
    } catch (BadInputException e) {
      unread(hosts).ifPresent(environment.err()::println);
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ExitStatus runStage(String stage, HostOptions hosts) throws IOException {
    Instant began = Instant.now();
    ModuleRegistry modules = RunModules.registry(List.of(playbook()), hosts.project(), environment);
    List<Playbook> playbooks = read(playbook(), hosts, modules);
    Path verify = beside("tests/verify.yml");
    List<Playbook> verification = Files.exists(verify) ? read(verify, hosts, modules) : List.of();
    boolean isBase = stage.startsWith("base");
    Twins twins = stage.equals("choose") ? Twins.NONE : twins();
    TwinRuns runs =
        new TwinRuns(
            playbook(), hosts, modules, twins, isBase ? revision() : "the change", environment);
    if (stage.equals("choose")) {
      TwinRuns.Chosen chosen = runs.choose(playbooks, lines("edited"));
      Files.write(SHARED.resolve("twins"), chosen.twins());
      Files.write(SHARED.resolve("left-out"), chosen.untested());
      return ExitStatus.DONE;
    }
    BaseFaults faults = new BaseFaults(isBase ? List.of() : lines("faults"));
    TwinReport report = new TwinReport(twins.names());
    TwinTrial trial =
        new TwinTrial(
            runs,
            twins,
            new TwinTrial.Base(revision(), faults, isBase),
            Flags.all(given, "--ignore"),
            report);
    try (InterruptHandler _ =
        InterruptHandler.listen(runs::interrupt, environment.err()::println)) {
      if (stage.equals("base-apply")) {
        trial.prepare(playbooks);
      } else if (!trial.run(playbooks, verification) && isBase) {
        Files.write(SHARED.resolve("settled"), List.of());
      }
    }
    if (isBase) {
      if (stage.equals("base-test")) {
        Files.write(SHARED.resolve("faults"), faults.lines());
      }
      return report.isInterrupted() ? ExitStatus.INTERRUPTED : ExitStatus.DONE;
    }
    lines("left-out")
        .forEach(
            file ->
                report.untestedChange(
                    file + " concerns only hosts without a twin. Name them with --limit."));
    if (!lines("edited").isEmpty()) {
      report.noteIfUnchanged();
    }
    trial.nameHostsWithoutTwin();
    unread(hosts).ifPresent(report::untested);
    lines("notes").forEach(report::untested);
    ExitStatus status = runs.report(report, revision(), playbooks, reporting(), began);
    environment
        .err()
        .println(
            status != ExitStatus.DONE
                ? "Test failed."
                : report.hasUntestedChange()
                    ? "Test passed, but a part of the change may be untested."
                    : "Test passed.");
    return status;
  }

  private Optional<String> unread(HostOptions hosts) {
    return Optional.of(hosts.vault().unread())
        .filter(files -> !files.isEmpty())
        .map(
            files ->
                "Without a vault password, the secrets of %s are left out. Only %s can replace them."
                    .formatted(String.join(", ", files), beside(VARIABLES)));
  }

  private List<Playbook> read(Path file, HostOptions hosts, ModuleRegistry modules) {
    return new VarsPrompts(environment.prompter(), environment.redaction())
        .resolve(
            Wiring.playbooks(
                List.of(file),
                modules,
                hosts.vault(),
                hosts.project(),
                hosts.run().extraVars(),
                new LocalControllerAccess(environment, hosts.vault())),
            hosts.run().extraVars().keySet());
  }

  private static Twins twins() throws IOException {
    Map<HostName, String> addresses = new LinkedHashMap<>();
    for (String line : lines("addresses")) {
      String[] fields = line.split("\t", 2);
      addresses.put(new HostName(fields[0]), fields[1]);
    }
    return new Twins(addresses, SHARED.resolve("key").toString());
  }

  private static List<String> lines(String name) throws IOException {
    Path file = SHARED.resolve(name);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
