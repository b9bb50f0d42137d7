package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.protect.Reversals;
import dev.plumb.prune.RecordReview;
import dev.plumb.value.Redaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb record}. */
public final class RecordCommand implements Subcommand<RecordCommand.Options> {

  /** The options of the command. */
  public record Options(PlaybookCommand.Options run, List<String> adopted, List<String> dropped) {}

  @Override
  public Usage usage() {
    return new Usage("record", "Show what plumb has made on hosts, and which playbook holds it.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1..*", "PLAYBOOK", "Playbooks, as they are applied.");
    Flags.values(
        spec,
        "HOLDER",
        "Take over the things of this ID, former playbook, host or inventory.",
        "--adopt");
    Flags.values(spec, "HOLDER", "Delete this holder from the record; its things stay.", "--drop");
    HostOptions.declare(spec);
    HostOptions.declareFleet(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    boolean edits = Flags.has(given, "--adopt") || Flags.has(given, "--drop");
    return new Options(
        PlaybookCommand.read(
            Flags.positionals(given),
            edits ? RunOptions.Mode.APPLY : RunOptions.Mode.CHECK,
            given,
            environment),
        Flags.all(given, "--adopt"),
        Flags.all(given, "--drop"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    return LoadedProject.run(options.run(), environment, project -> runOnHosts(options, project));
  }

  private static int runOnHosts(Options options, LoadedProject project) {
    HostOptions hosts = options.run().hosts();
    ProcessEnvironment environment = project.runner().environment();
    Queue<RecordReview.Holding> found = new ConcurrentLinkedQueue<>();
    List<Diagnostic> problems = new ArrayList<>();
    Event.RunEnded ended =
        new Reversals(project.engine(problems::add))
            .review(
                project.playbooks(),
                project.allHosts(),
                project.inventory(),
                hosts.run(),
                RunHooks.NONE.recording(Wiring.checkout(project.playbooks(), hosts, environment)),
                new RecordReview(options.adopted(), options.dropped(), found::add)::visit);
    found.stream()
        .sorted(
            Comparator.comparing(RecordReview.Holding::host)
                .thenComparing(RecordReview.Holding::who))
        .flatMap(each -> lines(each, options).stream())
        .forEach(line ->
            environment
                .out()
                .println(Redaction.withoutControls(environment.redaction().filter(line))));
    if (found.isEmpty() && problems.isEmpty()) {
      environment.out().println("The hosts have recorded nothing.");
    }
    List<String> unknown =
        Stream.concat(options.adopted().stream(), options.dropped().stream())
            .filter(name -> found.stream().noneMatch(each -> each.names().contains(name)))
            .toList();
    unknown.forEach(name ->
        problems.add(
            Diagnostic.error(
                "No such holder",
                "\"%s\" is no ID of another holder, and no former playbook, host or inventory. Without options, the command lists the holders."
                    .formatted(name))));
    environment.printProblems(problems.stream().distinct().toList());
    ExitStatus status = ExitStatus.of(ended, RunOptions.Mode.APPLY);
    return (status == ExitStatus.DONE && !unknown.isEmpty() ? ExitStatus.BAD_INPUT : status)
        .number();
  }

  private static List<String> lines(RecordReview.Holding holding, Options options) {
    String heading =
        "%s, as %s: %s [%s]".formatted(holding.host(), holding.user(), holding.who(), holding.id());
    if (!Collections.disjoint(holding.names(), options.adopted())) {
      return List.of("Adopted on " + heading);
    }
    if (!Collections.disjoint(holding.names(), options.dropped())) {
      return List.of("Dropped on " + heading);
    }
    List<String> lines = new ArrayList<>();
    if (options.adopted().isEmpty() && options.dropped().isEmpty()) {
      lines.add(heading);
      holding.made().forEach(thing -> lines.add("  " + thing));
      if (holding.existing() > 0) {
        lines.add("  " + "resources that existed before plumb managed them: " + holding.existing());
      }
    }
    return lines;
  }
}
