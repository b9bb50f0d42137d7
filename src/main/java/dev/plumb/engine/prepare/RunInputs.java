package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.EarlyRead;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.PlayVariables;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private final IdentityHashMap<Play, PlayVariables> playVars = new IdentityHashMap<>();
  private final IdentityHashMap<Play, Value.Entries> inUse = new IdentityHashMap<>();
  private volatile boolean filesMayDiffer;

  RunInputs(RunVars run, LocalFiles files) {
    this.run = run;
    this.files = files;
  }

  /** Returns a number that grows with each change. */
  public int version() {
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

  /** Returns whether the facts that a module returns can hide variables. */
  public boolean injectsFacts() {
    return run.setting("inject_facts_as_vars")
        .filter(on -> on.toString().equals("false"))
        .isEmpty();
  }

  /** Adds the variables of an included role that the rest of its play sees. */
  void addRoleVariables(Play play, Value.Entries defaults, Value.Entries vars) {
    if (!defaults.map().isEmpty() || !vars.map().isEmpty()) {
      run.addRoleVariables(play, defaults, vars);
      version.incrementAndGet();
    }
  }

  /** Adds the roles of included tasks to those that the rest of their play lists. */
  void addPublicRoles(Play play, List<Task> tasks) {
    if (run.roleNames().add(play, tasks)) {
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
    filesMayDiffer = true;
    files.forgetChanged();
    version.incrementAndGet();
  }

  /** Notes a file of the control machine that a task of a check would change. */
  public void addPendingFile(String path) {
    files.addPending(Path.of(path));
    forgetLocalFiles();
  }

  /**
   * @throws UnknownValueException if an earlier task of a check would change one of the files
   */
  void requireKnown(EarlyRead<?> read) {
    if (filesMayDiffer) {
      read.files().forEach(files::requireKnown);
    }
  }

  /** Returns whether a task has changed files since they were read. */
  public boolean isOutdated(EarlyRead<?> read) {
    return filesMayDiffer && read.hasChanged();
  }

  /**
   * Reads the {@code vars_files} of a play again if they have changed.
   *
   * @throws BadInputException with all their problems
   */
  public synchronized void refreshVariables(Play play) {
    if (!filesMayDiffer || play.varsFiles().isEmpty()) {
      return;
    }
    PlayVariables read = playVars.getOrDefault(play, play.varsFiles().get());
    if (read.files().hasChanged()) {
      read = read.files().readAgain();
      playVars.put(play, read);
    }
    Map<String, Value> known = new LinkedHashMap<>(read.vars().map());
    known.replaceAll((_, value) -> unlessPending(value));
    Value.Entries vars = Value.map(known);
    if (!vars.equals(inUse.put(play, vars))) {
      run.setPlayVars(play, vars);
      version.incrementAndGet();
    }
  }

  private Value unlessPending(Value value) {
    try {
      if (value.place().known()) {
        files.requireKnown(Path.of(value.place().source().name()));
      }
      return value;
    } catch (UnknownValueException e) {
      return new Value.Unknown(String.valueOf(e.getMessage()), value.place());
    }
  }

  /** Returns the warnings about the variables that were read since the last call. */
  public List<Diagnostic> takeWarnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    run.takeWarnings(warnings);
    return warnings;
  }

  /** Returns whether an earlier task of a check would change one of the files. */
  public boolean isPending(EarlyRead<?> read) {
    try {
      requireKnown(read);
      return false;
    } catch (UnknownValueException _) {
      return true;
    }
  }
}
