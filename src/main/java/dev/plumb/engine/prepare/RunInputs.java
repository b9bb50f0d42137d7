package dev.plumb.engine.prepare;

import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.inventory.Inventory;
import dev.plumb.playbook.Play;
import dev.plumb.value.Value;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Changes what the tasks of a run are prepared from, and counts these changes, after which prepared
 * tasks are outdated. Thread-safe.
 */
public final class RunInputs {

  private final RunVars run;
  private final LocalFiles files;
  private final AtomicInteger version = new AtomicInteger();

  RunInputs(RunVars run, LocalFiles files) {
    this.run = run;
    this.files = files;
  }

  int version() {
    return version.get();
  }

  /** Returns a number that grows after each change of {@code hostvars}. */
  int hostVarsVersion() {
    return run.hostVarsVersion();
  }

  /** Adds names of variables that tasks set. */
  public void addVariableNames(Set<String> names) {
    if (run.addNames(names)) {
      version.incrementAndGet();
    }
  }

  /** Adds the variables of an included role that the rest of its play sees. */
  void addRoleVariables(Play play, Value.Entries defaults, Value.Entries vars) {
    if (!defaults.map().isEmpty() || !vars.map().isEmpty()) {
      run.addRoleVariables(play, defaults, vars);
      version.incrementAndGet();
    }
  }

  public Inventory inventory() {
    return run.inventory();
  }

  /** Replaces the inventory after tasks have changed it. */
  public void setInventory(Inventory changed) {
    run.setInventory(changed);
    version.incrementAndGet();
  }

  /** Discards what was read from files of the control machine, which a task may have changed. */
  public void forgetLocalFiles() {
    files.forgetChanged();
    version.incrementAndGet();
  }
}
