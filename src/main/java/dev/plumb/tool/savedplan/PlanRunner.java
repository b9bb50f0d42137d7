package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.Language;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.module.TaskModule;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.HostName;
import java.util.List;

/** The runs that saving and applying a plan consist of, with the options of the command line. */
public interface PlanRunner {

  RunOptions options();

  ProcessEnvironment environment();

  /** Returns the project's language, which decides how its connection settings are read. */
  Language language();

  /**
   * Checks the playbooks as a plan needs it, reports the check and returns its exit status.
   *
   * @param recorders receive the events as well
   */
  int check(
      List<Playbook> playbooks, LiveInventory inventory, RunHooks hooks, List<EventSink> recorders);

  /** Checks the playbooks as a plan needs it, without a report. */
  Event.RunEnded checkSilently(List<Playbook> playbooks, LiveInventory inventory, RunHooks hooks);

  /** Runs the playbooks, reports the run and returns its exit status. */
  int run(List<Playbook> playbooks, LiveInventory inventory, RunHooks hooks);

  /** Runs a module that no playbook can name on some hosts, without a report. */
  Event.RunEnded runSilently(
      TaskModule<?, ?> module,
      String arguments,
      List<HostName> hosts,
      LiveInventory inventory,
      EventSink recorder);
}
