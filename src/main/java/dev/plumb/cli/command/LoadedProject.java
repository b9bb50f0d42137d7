package dev.plumb.cli.command;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.RelayedHosts;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.SingleTask;
import dev.plumb.cli.run.UnknownTags;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.Engine;
import dev.plumb.engine.event.Event;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import dev.plumb.process.warm.KeptHosts;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.Reversal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The playbooks and the inventory of a command that does not run their tasks. */
record LoadedProject(PlaybookRunner runner, List<Playbook> playbooks, LiveInventory inventory) {
  static LoadedProject of(
      PlaybookCommand.Options options, List<Path> files, ProcessEnvironment environment) {
    return of(options, options.hosts(), files, environment);
  }

  static LoadedProject of(
      PlaybookCommand.Options options,
      HostOptions hosts,
      List<Path> files,
      ProcessEnvironment environment) {
    ModuleRegistry modules = RunModules.registry(files, hosts.project(), environment);
    List<Playbook> playbooks =
        Wiring.playbooks(
            files,
            modules,
            hosts.vault(),
            hosts.project(),
            hosts.run().extraVars(),
            new LocalControllerAccess(environment, hosts.vault()));
    LiveInventory inventory =
        Inventories.load(
            hosts.inventory(),
            Inventories.DEFAULT,
            files.isEmpty() ? usualPlaybooks(environment) : files,
            hosts.vault(),
            hosts.project(),
            environment);
    Inventories.requireSources(inventory, playbooks);
    UnknownTags.check(playbooks, hosts);
    Inventories.refuseJumpHosts(inventory, hosts, environment);
    return new LoadedProject(
        new PlaybookRunner(hosts, options.reporting(), false, modules, environment),
        new VarsPrompts(environment.prompter(), environment.redaction())
            .resolve(playbooks, hosts.run().extraVars().keySet()),
        inventory);
  }

  /** Until an undo knows the playbook of its run, the variables of the login may be beside any. */
  private static List<Path> usualPlaybooks(ProcessEnvironment environment) {
    return Stream.of("playbooks/site.yml", "site.yml")
        .map(environment.workingDirectory()::resolve)
        .filter(file -> Files.isDirectory(file.resolveSibling("")))
        .toList();
  }

  /** Loads the project and runs a command on it, with {@code --fleet} over relayed connections. */
  static int run(
      PlaybookCommand.Options options,
      ProcessEnvironment environment,
      ToIntFunction<LoadedProject> command) {
    LoadedProject project = of(options, options.playbooks(), environment);
    return RelayedHosts.run(
        options.hosts(),
        project.inventory,
        environment,
        connected -> KeptHosts.during(connected, shared -> project.runIn(shared, command)));
  }

  private int runIn(ProcessEnvironment environment, ToIntFunction<LoadedProject> command) {
    return new PlaybookRunner(
            runner.hosts(), runner.reporting(), false, runner.modules(), environment)
        .showingProgress(own -> command.applyAsInt(new LoadedProject(own, playbooks, inventory)));
  }

  int reverse(Function<Prompter, Reversal> reversal) {
    return runner.reverse(playbooks, inventory, reversal);
  }

  /** Returns an engine without reports. */
  Engine engine(Consumer<Diagnostic> warn) {
    return Wiring.engine(
        runner.modules(),
        event -> {
          if (event instanceof Event.Warned(Diagnostic warning)) {
            warn.accept(warning);
          }
        },
        runner.environment(),
        runner.hosts().vault(),
        runner.hosts().project());
  }

  /** Returns a play without tasks for all hosts within the limit. */
  Play allHosts() {
    return SingleTask.playbook(
            runner.hosts().run().limit().orElse("all"),
            "all hosts",
            List.of(),
            runner.hosts().project().language())
        .plays()
        .getFirst();
  }
}
