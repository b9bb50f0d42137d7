package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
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
import dev.plumb.report.TwinSummary.Verdict;
import dev.plumb.tool.twin.BaseFaults;
import dev.plumb.tool.twin.ChangedFile;
import dev.plumb.tool.twin.TwinReport;
import dev.plumb.tool.twin.TwinTrial;
import dev.plumb.tool.twin.Twins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One process of {@code plumb test --base}, in a view of the control machine. lab/lib/twins.sh
 * lists the files that the stages share.
 */
record TwinStage(String name, TwinCommand command) {
  /** Where the stages see their common directory. */
  static final Path SHARED = Path.of("/dev/plumb-twins");

  private ProcessEnvironment environment() {
    return command.environment();
  }

  /** Returns its exit status. */
  int run() {
    HostOptions hosts = HostOptions.read(command.given(), Mode.APPLY, environment());
    try {
      return run(hosts).number();
    } catch (BadInputException e) {
      unread(hosts).ifPresent(environment().err()::println);
      throw e;
    }
  }

  private ExitStatus run(HostOptions hosts) {
    Instant began = Instant.now();
    Path playbook = command.playbook();
    ModuleRegistry modules = RunModules.registry(List.of(playbook), hosts.project(), environment());
    Function<Optional<Path>, List<Playbook>> read =
        file -> file.map(found -> read(found, hosts, modules)).orElse(List.of());
    TwinTrial.Playbooks playbooks =
        new TwinTrial.Playbooks(
            read(playbook, hosts, modules),
            read.apply(
                ProjectSettings.health(environment())
                    .filter(file -> !ChangedFile.real(file).equals(ChangedFile.real(playbook)))),
            read.apply(command.files().find("verify")));
    boolean isBase = name.startsWith("base");
    Twins twins =
        name.equals("choose")
            ? Twins.NONE
            : Twins.read(lines("addresses"), lines("twins"), SHARED.resolve("key").toString());
    TwinRuns runs =
        new TwinRuns(
            playbook,
            hosts,
            modules,
            twins,
            isBase ? command.revision() : name.equals("prepare") ? "the twins" : "the change",
            () -> new TreeSet<>(lines("blocked")),
            environment());
    if (name.equals("choose")) {
      TwinRuns.Chosen chosen =
          runs.choose(playbooks.main(), edited().stream().map(ChangedFile::name).toList());
      write("twins", chosen.twins());
      write("peers", chosen.peers());
      write("inventory-hosts", chosen.realHosts());
      return ExitStatus.DONE;
    }
    BaseFaults faults = new BaseFaults(lines("faults"));
    TwinReport report = new TwinReport(twins.names());
    TwinTrial trial =
        new TwinTrial(
            runs,
            twins,
            new TwinTrial.Base(command.revision(), faults, isBase),
            Flags.all(command.given(), "--ignore"),
            report);
    try (InterruptHandler _ =
        InterruptHandler.listen(runs::interrupt, environment().err()::println)) {
      switch (name) {
        case "prepare" -> {
          trial.apply("preparation", read.apply(command.files().find("prepare")));
          report.faults().forEach(runs::say);
          write("unprepared", report.faults());
        }
        case "base-apply" -> trial.apply("apply", playbooks.main());
        case "base-test" -> {
          if (!trial.run(playbooks)) {
            write("settled", List.of());
          }
          trial.findings().examineBase();
        }
        default -> {
          boolean _ = trial.run(playbooks);
          trial.findings().examineChange(edited(), runs.inventoryPaths(), playbooks.main());
          trial.findings().nameHostsWithoutTwin(lines("peers"));
          unread(hosts).ifPresent(report::untested);
          lines("notes").forEach(report::untested);
          report.unprepared(command.files().path("prepare").toString(), lines("unprepared"));
          lines("ignored-sources").forEach(report::lack);
          report.newSources(lines("widened"));
        }
      }
    }
    if (isBase) {
      write("faults", faults.lines());
    }
    if (!name.equals("change")) {
      return report.isInterrupted() ? ExitStatus.INTERRUPTED : ExitStatus.DONE;
    }
    return conclude(
        runs.report(report, command.revision(), playbooks.main(), command.reporting(), began),
        report.summary().verdict());
  }

  private ExitStatus conclude(ExitStatus status, Verdict verdict) {
    environment()
        .err()
        .println(
            switch (verdict) {
              case PASSED -> "Test passed.";
              case FAILED -> "Test failed.";
              case NOT_TESTED ->
                  "Not tested: no fault was found, but a part of the change may be untested.";
            });
    if (status != ExitStatus.DONE || verdict == Verdict.PASSED) {
      return status;
    }
    if (Flags.has(command.given(), TwinCommand.STRICT)) {
      return ExitStatus.TASK_FAILED;
    }
    if (!environment().terminals().err()) {
      // Scripts look for this line.
      environment().err().println("Test passed, but a part of the change may be untested.");
    }
    return status;
  }

  private static List<ChangedFile> edited() {
    Path top = Path.of(text("top"));
    return Stream.of(text("edited").split("\0"))
        .filter(name -> !name.isEmpty())
        .map(name ->
            new ChangedFile(
                name,
                ChangedFile.real(top.resolve(name)),
                Optional.of(SHARED.resolve("former").resolve(name)).filter(Files::exists)))
        .toList();
  }

  private Optional<String> unread(HostOptions hosts) {
    return Optional.of(hosts.vault().unread())
        .filter(files -> !files.isEmpty())
        .map(files ->
            "Without a vault password, the secrets of %s are left out. Only %s can replace them."
                .formatted(String.join(", ", files), command.files().path("vars")));
  }

  private List<Playbook> read(Path file, HostOptions hosts, ModuleRegistry modules) {
    return new VarsPrompts(environment().prompter(), environment().redaction())
        .resolve(
            Wiring.playbooks(
                List.of(file),
                modules,
                hosts.vault(),
                hosts.project(),
                hosts.run().extraVars(),
                new LocalControllerAccess(environment(), hosts.vault())),
            hosts.run().extraVars().keySet());
  }

  private static List<String> lines(String name) {
    return text(name).lines().toList();
  }

  private static String text(String name) {
    Path file = SHARED.resolve(name);
    try {
      return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(String name, List<String> lines) {
    try {
      Files.write(SHARED.resolve(name), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
