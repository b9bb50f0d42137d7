package dev.plumb.cli.run;

import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.Language;
import dev.plumb.engine.RecordOptions;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.EffectSummary;
import dev.plumb.tool.savedplan.PlanRunner;
import dev.plumb.tool.savedplan.PlanUse;
import dev.plumb.tool.savedplan.PlannedRun;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Saves, applies and shows plans with the options and reports of the command line. */
public record SavedPlans(PlaybookRunner runner) implements PlanRunner {

  /** Does with a plan what the command asks for, and returns the exit status. */
  public int run(PlanUse use, List<Playbook> playbooks, Supplier<LiveInventory> inventory) {
    PlannedRun run = new PlannedRun(this, playbooks, inventory);
    return switch (use) {
      case PlanUse.Save save -> run.save(save);
      case PlanUse.Apply apply -> run.apply(apply);
      case PlanUse.Show show -> show(show, runner.reporting(), environment());
    };
  }

  @Override
  public int run(List<Playbook> playbooks, LiveInventory inventory, RunHooks hooks) {
    return runner.run(playbooks, inventory, hooks, List.of());
  }

  /** Prints a plan, also one that can no longer be applied. */
  public static int show(
      PlanUse.Show plan, ReportOptions reporting, ProcessEnvironment environment) {
    PlanUse.Show.Check check = plan.read(environment);
    PastRun.report(
        check.timeline(), new RunAuthor(check.version(), () -> ""), reporting, environment);
    return ExitStatus.DONE.number();
  }

  @Override
  public RunOptions options() {
    return runner.hosts().run();
  }

  @Override
  public ProcessEnvironment environment() {
    return runner.environment();
  }

  @Override
  public int check(
      List<Playbook> playbooks,
      LiveInventory inventory,
      RunHooks hooks,
      List<EventSink> recorders) {
    List<EventSink> sinks = new ArrayList<>(recorders);
    sinks.add(new EffectSummary());
    return runner.with(runner.hosts().forPlan()).run(playbooks, inventory, hooks, sinks);
  }

  @Override
  public Event.RunEnded checkSilently(
      List<Playbook> playbooks, LiveInventory inventory, RunHooks hooks) {
    return runner.with(runner.hosts().forPlan()).runSilently(playbooks, inventory, _ -> {}, hooks);
  }

  @Override
  public Event.RunEnded runSilently(
      TaskModule<?, ?> module,
      String arguments,
      List<HostName> hosts,
      LiveInventory inventory,
      EventSink recorder) {
    ModuleRegistry modules = new ModuleRegistry(List.of(new SetupModule(), module));
    String pattern = hosts.stream().map(HostName::value).collect(Collectors.joining(","));
    Playbook playbook =
        SingleTask.playbook(pattern, module.info().name(), arguments, modules, language(), "");
    return runner
        .with(modules)
        .with(runner.hosts().with(options().with(RecordOptions.NONE)))
        .runSilently(List.of(playbook), inventory, recorder, RunHooks.NONE);
  }

  @Override
  public Language language() {
    return runner.hosts().project().language();
  }
}
