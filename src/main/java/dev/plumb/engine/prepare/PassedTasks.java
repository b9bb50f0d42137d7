package dev.plumb.engine.prepare;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** The sum of what tasks may have done that an analysis has passed. Not thread-safe. */
public final class PassedTasks {
  private final Set<String> variables = new HashSet<>();
  private boolean maySetAny;
  private boolean mayNotify;

  /** Adds a task. The caller adds the tasks that it includes, or else an unknown one. */
  public void add(TaskPotential task) {
    variables.addAll(task.variables());
    maySetAny |= task.computesNames();
    mayNotify |= task.mayNotify();
  }

  /** Adds a task that may set any variable. */
  public void addUnknown() {
    maySetAny = true;
  }

  public void addVariable(String name) {
    variables.add(name);
  }

  /** Returns a view of the variables whose names are known. */
  public Set<String> variables() {
    return Collections.unmodifiableSet(variables);
  }

  public boolean maySetAny() {
    return maySetAny;
  }

  public boolean mayNotify() {
    return mayNotify;
  }
}
