package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.status.ClusterStatus;
import dev.plumb.cli.status.StatusText;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LiveInventory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb status}: checks playbooks/status.yml, and shows what the hosts report there. */
public final class StatusCommand implements Subcommand<StatusCommand.Options> {

  private static final String PLAYBOOK = "playbooks/status.yml";

  /** The options of the command. */
  public record Options(PlaybookCommand.Options run, boolean json) {}

  @Override
  public Usage usage() {
    return new Usage(
        "status",
        "Show the cluster's state, or check a project without one; exit status 2 means problems.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.flag(spec, "Print JSON.", "--json");
    Flags.flag(spec, "Show the cluster on the lab, without starting it.", "--lab");
    Flags.value(
        spec, "NAME", "Name of the lab, if there are several; implies --lab.", "--lab-name");
    HostOptions.declare(spec);
    WarmCommand.declareOption(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    Path playbook =
        environment
            .findFile(PLAYBOOK)
            .orElseThrow(() ->
                new BadInputException(
                    "Playbook not found",
                    PLAYBOOK
                        + " does not exist. Run this command in a project of \"plumb init --cluster\"."));
    return new Options(
        PlaybookCommand.read(List.of(playbook.toString()), Mode.CHECK, given, environment),
        Flags.has(given, "--json"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    ClusterStatus status = new ClusterStatus();
    ExitStatus gathered = ExitStatus.of(gather(options.run(), status, environment), Mode.CHECK);
    if (gathered == ExitStatus.INTERRUPTED) {
      return gathered.number();
    }
    if (!options.json() && status.isEmpty() && !isAboutCluster(options.run(), environment)) {
      return checkProject(options.run(), environment);
    }
    status.tryAddresses();
    if (options.json()) {
      environment.out().println(JsonWriter.readable(status.json().json()));
    } else {
      StatusText.of(status.json()).forEach(environment.out()::println);
    }
    return (gathered == ExitStatus.DONE && !status.problems().isEmpty()
            ? ExitStatus.DIFFERS
            : gathered)
        .number();
  }

  private static boolean isAboutCluster(
      PlaybookCommand.Options run, ProcessEnvironment environment) {
    return run.lab().isPresent() || Files.exists(environment.workingDirectory().resolve(PLAYBOOK));
  }

  private static int checkProject(PlaybookCommand.Options run, ProcessEnvironment environment) {
    Optional<String> playbook = MainPlaybook.find(environment);
    if (playbook.isEmpty()) {
      environment
          .out()
          .println(
              "No host of the inventory is in a cluster. To see whether the hosts are in sync, run:\n    plumb check PLAYBOOK");
      // As for each cluster that is not there.
      return ExitStatus.DIFFERS.number();
    }
    environment
        .out()
        .println("This project has no cluster, so this is a check of " + playbook.get() + ".");
    return new PlaybookCommand.Check().run(run.with(Path.of(playbook.get())), environment);
  }

  private static Event.RunEnded gather(
      PlaybookCommand.Options run, ClusterStatus status, ProcessEnvironment environment) {
    HostOptions hosts = run.hosts();
    ModuleRegistry modules = RunModules.registry(run.playbooks(), hosts.project(), environment);
    LiveInventory inventory = PlaybookCommand.inventory(run, environment);
    Inventories.refuseJumpHosts(inventory, hosts, environment);
    return new PlaybookRunner(hosts, run.reporting(), false, modules, environment)
        .runSilently(
            PlaybookCommand.playbooks(run, modules, environment), inventory, status, RunHooks.NONE);
  }
}
